package feed

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/routing"
)

// ConflictError says that a record is not the one the writer had read: someone
// else was faster. Read it again and decide anew.
type ConflictError struct {
	Number   routing.PublicNumber
	Expected Expect
	Current  uint64 // revision of the live record; 0 when there is none
	Since    uint64 // for Any: the store's time after which nothing should have been written
	Gone     bool   // for Any: what was written is a deletion, at revision Current
}

func (e *ConflictError) Error() string {
	if e.Expected == Any {
		did := "changed"
		if e.Gone {
			did = "deleted"
		}
		return fmt.Sprintf("%s: conflict: another writer %s the record at %s, after this operation started at %s. The record was not overwritten; review it and retry if the change is still needed",
			e.Number, did, spellInstant(strconv.FormatUint(e.Current, 10)), spellInstant(strconv.FormatUint(e.Since, 10)))
	}
	is := "there is no record"
	if e.Current != 0 {
		is = fmt.Sprintf("the record is at revision %d", e.Current)
	}
	return fmt.Sprintf("%s: conflict: expected %s, but %s; reload the record and retry", e.Number, e.Expected, is)
}

// AuthorityError refuses to edit routing_authority of an existing number: calls
// would change sides on each edge at another moment.
type AuthorityError struct {
	Number     routing.PublicNumber
	Has, Asked string
}

func (e *AuthorityError) Error() string {
	side := "SIDE"
	if e.Asked == routing.Legacy.String() || e.Asked == routing.SpeakOps.String() {
		side = e.Asked
	}
	return fmt.Sprintf("%s: routing_authority is %s and cannot be changed directly to %s; to move the number, run `cutoverctl switch %[1]s --to %[4]s --reason REASON`",
		e.Number, show(e.Has), show(e.Asked), side)
}

// OverrideError refuses an override that begins before every edge can know it,
// or is over before it begins.
type OverrideError struct {
	Number  routing.PublicNumber
	Problem string
}

func (e *OverrideError) Error() string { return e.Number.String() + ": override: " + e.Problem }

// OperationError says that an operation id was used before for something else.
type OperationError struct {
	Number    routing.PublicNumber
	Operation string
}

func (e *OperationError) Error() string {
	return fmt.Sprintf("%s: operation ID %.80q was already used for a different change; use a new ID", e.Number, e.Operation)
}

// KeyError says that a key in the store does not hold what belongs there.
type KeyError struct{ Key, Problem string }

func (e *KeyError) Error() string {
	return fmt.Sprintf("redis key %.120q: %s; another program wrote this key, so inspect it and then repair or delete it", e.Key, e.Problem)
}

// AwayError says that the store does not answer, or answers that it cannot.
type AwayError struct {
	Address string
	Err     error
}

func (e *AwayError) Error() string {
	if e.Address == sentinelNames {
		if text := adviceOnSentinel(e.Err); text != "" {
			return text
		}
	}
	return fmt.Sprintf("redis at %s: %s", e.Address, advice(e.Err))
}

// adviceOnSentinel is what is wrong between an edge and a master that it has to ask
// Sentinel for; "" when it is what would be wrong with any master. Who of the two it
// was that did not answer, the client's error says by its address alone.
func adviceOnSentinel(err error) string {
	var dial *net.OpError
	switch {
	case errors.Is(err, redis.Nil):
		return "redis: no Sentinel monitors a master with that name; check redis.sentinel_master against the output of SENTINEL MASTERS"
	case errors.Is(err, syscall.ECONNREFUSED) && errors.As(err, &dial) && dial.Addr != nil:
		return fmt.Sprintf("redis at %s (a Sentinel or its master): connection refused; start the server, or check redis.addresses", dial.Addr)
	case redis.HasErrorPrefix(err, "NOAUTH"), redis.HasErrorPrefix(err, "WRONGPASS"):
		return "redis: authentication with the Sentinels or their master failed; check redis.sentinel_username and redis.sentinel_password, or redis.username and redis.password"
	}
	return ""
}

func (e *AwayError) Unwrap() error { return e.Err }

// advice turns what a client library says into what is wrong and what to do.
func advice(err error) string {
	text := err.Error()
	var said redis.Error
	if errors.As(err, &said) {
		text = said.Error()
	}
	is := func(prefix string) bool { return strings.HasPrefix(text, prefix) }
	var dns *net.DNSError
	var timeout net.Error
	var certificate *tls.CertificateVerificationError
	var demoted *RoleError
	var succeeded *SucceededError
	var moved *MovedError
	switch {
	case errors.As(err, &succeeded):
		return "the server reports that it is the master, but another server has taken over, so its data may be stale. " +
			"Stop it or make it a replica, then connect to the current master. If you are sure that this server is the current master, restart this edge instead"
	case errors.As(err, &moved):
		return moved.Error()
	case errors.As(err, &demoted):
		return fmt.Sprintf("the server is a replica of %.80s, so its data may be stale; connect to the master, or wait for Sentinel to report the new master", demoted.Master)
	case errors.Is(err, syscall.ECONNREFUSED):
		return "connection refused; start redis-server, or check the address"
	case errors.As(err, &certificate):
		return fmt.Sprintf("the server's certificate is not trusted (%.200s); specify its CA certificate in redis.tls.ca (or in SSL_CERT_FILE for a rediss:// address), "+
			"and use the host name in the certificate", certificate.Err)
	case errors.As(err, &dns):
		return fmt.Sprintf("cannot resolve %.80q; check the address", dns.Name)
	case is("NOAUTH"), is("WRONGPASS"), strings.Contains(text, "invalid username-password"):
		return "authentication failed; check redis.username and redis.password, or create the user on this server (ACL users are not replicated, and are lost on restart unless saved)"
	case is("NOINFO"):
		return fmt.Sprintf("scripts cannot run INFO replication (%.120s), so edges cannot detect a failover and will not accept calls; "+
			"grant this user +info, or use a self-managed Redis or Valkey server (Redis Cloud and Redis Software do not allow INFO in scripts)", strings.TrimPrefix(text, "NOINFO "))
	case is("MOVED"), is("CROSSSLOT"):
		return "the server is a Redis Cluster node; set redis.mode: cluster"
	case strings.Contains(text, "cluster support disabled"):
		return "the server is not a Redis Cluster; set redis.mode to standalone or sentinel"
	case strings.Contains(text, "unknown command"):
		return fmt.Sprintf("a required command is unavailable (%.120s); it may be disabled by a managed service or by rename-command in redis.conf; use a Redis or Valkey server that supports it", text)
	case is("NOPERM"):
		return fmt.Sprintf("permission denied (%.120s); grant the permission or use another user. Edges need +info; see sipedge manual redis for the edge, operator and importer ACL rules", text)
	case is("READONLY"):
		return "the server is a read-only replica; connect to the master"
	case is("TRYAGAIN"):
		return "a Redis Cluster hash slot is migrating to another node; try again shortly"
	case is("LOADING"):
		return "the server is still loading its data; try again shortly"
	case is("OOM"):
		return "the server is out of memory; raise maxmemory (maxmemory-policy must stay noeviction)"
	case is("MISCONF"), is("NOREPLICAS"), is("CLUSTERDOWN"), is("MASTERDOWN"):
		return fmt.Sprintf("the server is not accepting writes (%.160s)", text)
	case errors.Is(err, context.DeadlineExceeded), errors.As(err, &timeout) && timeout.Timeout():
		return "timed out; check that the server is running and reachable from this host"
	}
	return fmt.Sprintf("%.200s; check that the server is running", text)
}

// Reach asks the store for a sign of life, at most for the time given. The error
// is an *AwayError: one sentence with the address and what to do.
func Reach(ctx context.Context, rdb redis.UniversalClient, within time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	done := make(chan error, 1)
	// Not every step of a client ends with its context; this goroutine ends with
	// the client's own timeouts, or when the caller closes it.
	go func() { done <- rdb.Ping(ctx).Err() }()
	select {
	case err := <-done:
		if err != nil {
			return &AwayError{Address(rdb), err}
		}
		return nil
	case <-ctx.Done():
		return &AwayError{Address(rdb), context.Cause(ctx)}
	}
}

// bySentinel is what go-redis calls every master found by Sentinel, and sentinelNames
// what people are told.
const (
	bySentinel    = "FailoverClient"
	sentinelNames = "the Sentinel master"
)

// Address is where a client looks for its store, for people to read.
func Address(rdb redis.UniversalClient) string {
	switch c := rdb.(type) {
	case *redis.Client:
		if c.Options().Addr == bySentinel {
			return sentinelNames
		}
		return c.Options().Addr
	case *redis.ClusterClient:
		return strings.Join(c.Options().Addrs, ", ")
	}
	return "an unknown address"
}

func show(s string) string {
	if s == "" {
		return "empty"
	}
	return fmt.Sprintf("%.40s", strings.ToValidUTF8(printableOnly(s), "?"))
}

func printableOnly(s string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || r == 0x7f {
			return '?'
		}
		return r
	}, s)
}

// isAway tells a store that cannot answer from one that refused.
func isAway(err error) bool {
	var away *AwayError
	return errors.As(err, &away) || errors.Is(err, context.Canceled)
}
