# What an operator does on the new machine of ./clean-machine. The first step that fails ends it.
set -eEuo pipefail
trap 'echo "FAILED in line $LINENO: $BASH_COMMAND"; journalctl --no-pager -n 30 -u sipedge; tail -n 30 ./*.log; docker-compose logs --tail 30' ERR

printf 'public_number,number_type,porting_state,routing_authority\n+12025550100,local,foc_confirmed,legacy\n' >numbers.csv

# soon COMMAND... repeats it until it succeeds, for two minutes at most.
soon() {
	local end=$((SECONDS + 120))
	until "$@" >soon.log 2>&1; do
		[ $SECONDS -lt $end ]
		sleep 1
	done
}
answers() { curl -fsS "http://127.0.0.1:8080$1"; }

# extend_timeouts CONFIG gives the gateway more time to respond. On a busy host, the emulated machine stalls for seconds.
extend_timeouts() { sed -i 's/authority: legacy,/& no_answer: 20s, progress: 21s, failover_budget: 30s,/' "$1"; }

# call COMMAND... places a call and runs the command while it is up. The caller is stopped meanwhile,
# so it hangs up afterwards however slow the machine is.
call() {
	soon answers /readyz
	rm -f caller.log
	sipp 127.0.0.1:5060 -nostdin -sf uac_answered.xml -i 127.0.0.1 -p 5090 -s +12025550100 -key gateway legacy-a -m 1 -d 5000 \
		-trace_msg -message_file caller.log >/dev/null &
	local caller=$!
	soon grep '^ACK sip:' caller.log
	kill -STOP $caller
	"$@"
	soon answers /readyz
	kill -CONT $caller
	wait $caller
}

# upgrade INSTALLER... is step 2 of the manual's page on upgrades.
upgrade() {
	"$@"
	systemctl kill -s SIGUSR2 sipedge
	systemctl restart sipedge
	"/proc/$(systemctl show --value -p MainPID sipedge)/exe" version | grep '^sipedge 1.1.0 '
}

# package KIND INSTALLER REMOVER
package() {
	echo "== $1"
	$2 ./1.0.0/*."$1"
	sipedge token ops-anna --role operator >token
	grep hash: token >>/etc/sipedge/edge.yaml
	extend_timeouts /etc/sipedge/edge.yaml
	sipedge check --config /etc/sipedge/edge.yaml
	sipedge numbers import --config /etc/sipedge/edge.yaml numbers.csv
	systemctl enable --now sipedge
	soon answers /healthz
	CUTOVERCTL_TOKEN=$(grep -o 'sipedge_.*' token) cutoverctl store init --yes --reason "initial setup"
	call systemctl reload sipedge
	call upgrade $2 ./1.1.0/*."$1"
	$3 sipedge
	[ "$(systemctl show --value -p MainPID sipedge)" = 0 ]
	[ ! -e /usr/bin/sipedge ]
	grep -rl ops-anna /etc/sipedge
	[ "$(grep -rh '"kind":"cdr"' /var/lib/sipedge | wc -l)" = 2 ]

	rm -r /etc/sipedge /var/lib/sipedge
	userdel sipedge
	redis-cli flushall
}

# compose follows the first lines of compose.yaml.
compose() {
	echo "== Docker Compose"
	systemctl stop redis-server
	# There is no registry here, so the image of Redis is made of Debian's program.
	{ echo /usr/bin/redis-server; ldd /usr/bin/redis-server | grep -o '/[^ ]*'; } | tar -ch -T - 2>/dev/null | docker import - redis:7
	docker load -i 1.0.0/*.tar
	export SIPEDGE_IMAGE=sipedge:1.0.0
	mkdir sipedge && chown 65532:65532 sipedge
	docker-compose run -T --rm --no-deps edge init /etc/sipedge/edge-1
	extend_timeouts sipedge/edge-1/edge.yaml
	docker-compose up -d
	soon answers /healthz
	docker-compose exec -T -e CUTOVERCTL_CONFIG=/etc/sipedge/edge-1/cutoverctl.yaml edge cutoverctl store init --yes --reason "initial setup"
	docker-compose exec -T edge sipedge numbers import --config /etc/sipedge/edge-1/edge.yaml /etc/sipedge/edge-1/numbers.csv
	docker load -i 1.1.0/*.tar
	SIPEDGE_IMAGE=sipedge:1.1.0
	call docker-compose up -d
	docker-compose exec -T edge sipedge version | grep '^sipedge 1.1.0 '
	docker-compose down
}

sipp -nostdin -sf uas_answered.xml -i 127.0.0.1 -p 5070 -key gateway legacy-a -aa >gateway.log 2>&1 &
package deb 'dpkg -i' 'dpkg -r'
package rpm 'rpm -U --nodeps' 'rpm -e' # rpm does not know of the shell that dpkg has installed
compose
printf '\nevery step has passed\n' # docker-compose does not end its last line
