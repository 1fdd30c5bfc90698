#!/bin/sh
# After an installation or an upgrade. Nothing is started or restarted: calls may be up.
set -e
# Without a key that lasts, the calls that are up cannot be routed after a restart.
key=${DPKG_ROOT:-}/etc/sipedge/token.key
made=no
if [ ! -e "$key" ]; then
	(umask 027 && od -An -N32 -tx1 /dev/urandom | tr -d ' \n' >"$key")
	made=yes
fi
[ -z "${DPKG_ROOT:-}" ] || exit 0 # installed into a folder
systemd-sysusers sipedge.conf 2>/dev/null ||
	getent passwd sipedge >/dev/null ||
	useradd --system --home-dir /var/lib/sipedge --shell /usr/sbin/nologin sipedge
[ $made = no ] || chgrp sipedge "$key"
[ ! -d /run/systemd/system ] || systemctl daemon-reload
if systemctl is-active --quiet sipedge 2>/dev/null; then
	echo "sipedge goes on with the program it was started with. To restart it and leave calls up:"
	echo "  systemctl kill -s SIGUSR2 sipedge; systemctl restart sipedge"
else
	echo "sipedge is not started. Write /etc/sipedge/edge.yaml (sipedge manual upgrade), then: systemctl enable --now sipedge"
fi
