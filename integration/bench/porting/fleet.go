package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/integration/bench/site"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

const (
	prefix        = "speakops"
	chainKey      = prefix + ":chain:{chain}:"
	token         = "sipedge_token_of_the_porting_benchmark"
	timeout       = 10 * time.Minute      // for any one condition
	retryInterval = 20 * time.Millisecond // at most; the API limits the rate
)

const edgeConfig = `edge: { id: edge-%[1]d, data_dir: "%[2]s", token_keys: [ "key of 32 bytes for a benchmark." ], drain_timeout: 1s }
sip: { listen: [ { transport: udp, address: "%[3]s:%[4]d" } ] }
redis: { addresses: [ "%[3]s:16379" ], writer: { username: default, password: unused } }
trunks: [ { id: carrier, sources: [ "127.0.0.1/32" ], default_country: US } ]
routes:
  - { id: legacy-main, authority: legacy, target: direct_sip, gateways: [ { id: lg1, uri: "sip:%[3]s:15070" } ] }
  - { id: speakops-main, authority: speakops, gateways: [ { id: so1, uri: "sip:%[3]s:15080" } ] }
defaults: { legacy: legacy-main, speakops: speakops-main }
cutover: { require_second_person: false, settle_grace: 1s, prepare_timeout: 60s }
admin: { listen: "%[3]s:%[5]d", tokens: [ { name: bench, role: operator, hash: "%[6]s" } ] }
`

// fleet is three edges, their Redis and two gateways, on a loopback address of their own.
type fleet struct {
	dir, binary, host string

	redis    *site.Process
	edges    [3]*site.Process
	api      [3]*client.Client
	rdb      *redis.Client
	ledger   *ledger.Ledger
	gateways []io.Closer
}

// startFleet starts a fleet whose number table has the given number of blocks.
func startFleet(ctx context.Context, dir, binary string, blocks int) (f *fleet, err error) {
	f = &fleet{dir: dir, binary: binary, host: fmt.Sprintf("127.77.%d.%d", rand.N(256), 1+rand.N(254))}
	if err := os.MkdirAll(dir, 0o750); err != nil {
		return nil, err
	}
	f.rdb = redis.NewClient(&redis.Options{Addr: f.host + ":16379", ReadTimeout: time.Minute})
	if err := f.start(ctx, blocks); err != nil {
		f.close()
		return nil, err
	}
	return f, nil
}

func (f *fleet) start(ctx context.Context, blocks int) (err error) {
	for _, port := range []string{":15070", ":15080"} {
		g, err := answerProbes(f.host + port)
		if err != nil {
			return err
		}
		f.gateways = append(f.gateways, g)
	}
	if f.redis, err = f.spawn("redis", "redis-server", "--bind", f.host, "--port", "16379", "--save", "", "--protected-mode", "no"); err != nil {
		return err
	}
	if f.ledger, err = ledger.New(f.rdb, prefix, ledger.Options{}); err != nil {
		return err
	}
	if err := retry(ctx, "start Redis", func() error { return f.rdb.Ping(ctx).Err() }); err != nil {
		return err
	}
	for i := range f.edges {
		text := fmt.Sprintf(edgeConfig, i+1, f.dataDir(i), f.host, 15061+i, 18081+i, admin.Hash(token))
		if err := os.WriteFile(f.dataDir(i)+".yaml", []byte(text), 0o600); err != nil {
			return err
		}
		if f.api[i], err = client.New(client.Options{Edge: fmt.Sprintf("http://%s:%d", f.host, 18081+i), Token: token, Within: 2 * time.Minute}); err != nil {
			return err
		}
	}
	if err := f.importNumbers(ctx, blocks); err != nil {
		return err
	}
	if _, _, err := f.ledger.Init(ctx, 1, "bench"); err != nil {
		return err
	}
	return f.startEdges(ctx)
}

func (f *fleet) importNumbers(ctx context.Context, blocks int) error {
	var csv strings.Builder
	csv.WriteString("public_number,number_type,porting_state,routing_authority,losing_provider,customer_assignment\n")
	for b := range block(blocks) {
		for _, n := range b.numbers() {
			fmt.Fprintf(&csv, "%s,local,foc_confirmed,legacy,north,%s\n", n, b.customer())
		}
	}
	file := filepath.Join(f.dir, "numbers.csv")
	if err := os.WriteFile(file, []byte(csv.String()), 0o600); err != nil {
		return err
	}
	if out, err := exec.CommandContext(ctx, f.binary, "numbers", "import", "--config", f.dataDir(0)+".yaml", file).CombinedOutput(); err != nil {
		return fmt.Errorf("import numbers: %w\n%s", err, out)
	}
	return nil
}

// spawn starts a process at normal priority: CPU time and counts do not need a quiet machine.
func (f *fleet) spawn(name string, argv ...string) (*site.Process, error) {
	p, err := site.Start(name, f.dir, nil, argv...)
	if err == nil {
		_ = syscall.Setpriority(syscall.PRIO_PGRP, p.PID(), 0)
	}
	return p, err
}

func (f *fleet) dataDir(edge int) string { return filepath.Join(f.dir, fmt.Sprint("edge-", edge+1)) }

// startEdges starts the edges that are not running, and waits until each is ready.
func (f *fleet) startEdges(ctx context.Context) (err error) {
	for i := range f.edges {
		if f.edges[i] != nil && !f.edges[i].Ended() {
			continue
		}
		if f.edges[i], err = f.spawn(fmt.Sprint("edge-", i+1), f.binary, "serve", "--config", f.dataDir(i)+".yaml"); err != nil {
			return err
		}
		var exited error
		err = retry(ctx, "start an edge", func() error {
			if f.edges[i].Ended() {
				log, _ := os.ReadFile(f.edges[i].Log)
				exited = fmt.Errorf("edge %d exited:\n%s", i+1, log)
				return nil
			}
			return f.api[i].Get(ctx, "/readyz", nil, nil)
		})
		if err := errors.Join(err, exited); err != nil {
			return err
		}
	}
	return nil
}

func (f *fleet) stopEdges() {
	for _, e := range f.edges {
		e.StopWith(syscall.SIGUSR2)
	}
}

func (f *fleet) close() {
	f.stopEdges()
	f.redis.Stop()
	for _, c := range append(f.gateways, f.rdb) {
		_ = c.Close()
	}
}

// retry calls try until it succeeds, for at most timeout.
func retry(ctx context.Context, what string, try func() error) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	for began := time.Now(); ; {
		err := try()
		if err == nil {
			return nil
		}
		if sleep(ctx, min(retryInterval, 2*time.Millisecond+time.Since(began)/10)) != nil {
			return fmt.Errorf("%s: %w", what, err)
		}
	}
}

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}
