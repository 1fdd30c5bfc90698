# The contents of the deb and rpm packages built by ./integration/package. STAGE is the directory with the binaries.
name: sipedge
arch: ${GOARCH}
version: ${VERSION}
version_schema: none
section: net
priority: optional
maintainer: The sipedge authors
homepage: https://github.com/speakops/sipedge
description: |
  SIP edge for number porting.
  Routes each inbound call to the provider that currently serves the number,
  and cuts numbers over atomically on every edge. Run "sipedge manual" for
  documentation.

contents:
  - { src: "${STAGE}/sipedge", dst: /usr/bin/sipedge, expand: true, file_info: { mode: 0755 } }
  - { src: "${STAGE}/cutoverctl", dst: /usr/bin/cutoverctl, expand: true, file_info: { mode: 0755 } }
  - { src: integration/packaging/edge.yaml, dst: /etc/sipedge/edge.yaml, type: config|noreplace, file_info: { mode: 0644 } }
  - { src: configs/deploy/sipedge.service, dst: /usr/lib/systemd/system/sipedge.service, file_info: { mode: 0644 } }
  - { src: integration/packaging/sysusers.conf, dst: /usr/lib/sysusers.d/sipedge.conf, file_info: { mode: 0644 } }
  - { src: configs/deploy/sipedge.nft, dst: /usr/share/doc/sipedge/sipedge.nft, file_info: { mode: 0644 } }
  - { src: configs/edge.example.yaml, dst: /usr/share/doc/sipedge/edge.example.yaml, file_info: { mode: 0644 } }
  - { src: cmd/manual/*.md, dst: /usr/share/doc/sipedge/manual/, file_info: { mode: 0644 } }
  - { src: configs/profiles/*.yaml, dst: /usr/share/doc/sipedge/profiles/, file_info: { mode: 0644 } }
  - { src: configs/dashboards/*, dst: /usr/share/doc/sipedge/dashboards/, file_info: { mode: 0644 } }
  - { src: integration/packaging/completion/bash, dst: /usr/share/bash-completion/completions/sipedge, file_info: { mode: 0644 } }
  - { src: integration/packaging/completion/bash, dst: /usr/share/bash-completion/completions/cutoverctl, file_info: { mode: 0644 } }
  - { src: integration/packaging/completion/zsh, dst: /usr/share/zsh/vendor-completions/_sipedge, file_info: { mode: 0644 } }
  - { src: integration/packaging/completion/*.fish, dst: /usr/share/fish/vendor_completions.d/, file_info: { mode: 0644 } }

scripts:
  postinstall: integration/packaging/postinstall.sh
  preremove: integration/packaging/preremove.sh
