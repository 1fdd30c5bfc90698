#!/bin/sh
# Stops the service on removal, but not on upgrade. Configuration and data are kept.
set -e
[ -z "${DPKG_ROOT:-}" ] || exit 0
case "${1:-}" in
	remove | 0) [ ! -d /run/systemd/system ] || systemctl disable --now sipedge || true ;;
esac
