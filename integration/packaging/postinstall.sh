#!/bin/sh
# Runs after an installation or upgrade. Never starts or restarts the service, because calls may be active.
set -e
# A persistent key is required to route active calls after a restart.
key=${DPKG_ROOT:-}/etc/sipedge/token.key
made=no
if [ ! -e "$key" ]; then
	(umask 027 && od -An -N32 -tx1 /dev/urandom | tr -d ' \n' >"$key")
	made=yes
fi
[ -z "${DPKG_ROOT:-}" ] || exit 0 # installing into an alternate root
systemd-sysusers sipedge.conf 2>/dev/null ||
	getent passwd sipedge >/dev/null ||
	useradd --system --home-dir /var/lib/sipedge --shell /usr/sbin/nologin sipedge
[ $made = no ] || chgrp sipedge "$key"
[ ! -d /run/systemd/system ] || systemctl daemon-reload
if systemctl is-active --quiet sipedge 2>/dev/null; then
	echo "sipedge is still running the previous version. To restart it without dropping calls, run:"
	echo "  systemctl kill -s SIGUSR2 sipedge; systemctl restart sipedge"
else
	echo "sipedge is not running. Edit /etc/sipedge/edge.yaml (see sipedge manual upgrade), then run: systemctl enable --now sipedge"
fi
