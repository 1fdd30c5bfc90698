package main

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"net/netip"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"
	"text/template"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/sipedge/admin"
)

type initCmd struct {
	Dir      string         `arg:"" type:"path" placeholder:"DIR" help:"Directory to create."`
	Edge     string         `placeholder:"ID" help:"Edge ID (default: the directory name)."`
	Listen   netip.AddrPort `placeholder:"ADDR" help:"SIP listen address (default: 127.0.0.1:5060)."`
	Admin    netip.AddrPort `placeholder:"ADDR" help:"Listen address for the admin API, console and metrics (default: 127.0.0.1:8080)."`
	Redis    netip.AddrPort `xor:"redis" placeholder:"ADDR" help:"Redis address (default: 127.0.0.1:6379)."`
	Trunk    []string       `xor:"trunk" placeholder:"ADDR,..." help:"Source addresses of the carrier's SIP trunk (default: 127.0.0.1)."`
	Country  string         `xor:"country" placeholder:"US" help:"Country of numbers that the carrier sends without a country code (default: US)."`
	Legacy   string         `xor:"legacy" placeholder:"URI" help:"Legacy provider's gateway (default: sip:127.0.0.1:5070)."`
	Speakops string         `xor:"speakops" placeholder:"URI" help:"SpeakOps gateway (default: sip:127.0.0.1:5080)."`
	Like     string         `xor:"redis,trunk,country,legacy,speakops" type:"existingdir" placeholder:"DIR" help:"Join the fleet of the existing edge in this directory. Copies that edge's keys, users, Redis settings, trunks and routes."`
}

// Help implements kong.HelpProvider.
func (c *initCmd) Help() string {
	return `Creates an edge configuration and its keys, API tokens for an operator and an approver, a Redis configuration with ACL users,
sample numbers and a sample port order, a systemd unit, dashboards and alerts. Then prints the next commands to run.
Existing files are never overwritten.`
}

// Run writes the folder whole, or not at all.
func (c *initCmd) Run(s streams) error {
	if c.Edge == "" {
		c.Edge = filepath.Base(c.Dir)
	}
	if _, err := os.Lstat(c.Dir); !errors.Is(err, fs.ErrNotExist) {
		return badConfig{fmt.Errorf("%s already exists; choose a new directory, or remove this one", c.Dir)}
	}
	write := c.anew
	if c.Like != "" {
		write = c.beside
	}
	files, err := write()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(c.Dir), 0o755); err != nil {
		return err
	}
	part, err := os.MkdirTemp(filepath.Dir(c.Dir), "."+filepath.Base(c.Dir)+"-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(part)
	for name, text := range files {
		at := filepath.Join(part, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(at), 0o700), os.WriteFile(at, text, 0o600)); err != nil {
			return err
		}
	}
	for _, folder := range []string{"data", "redis"} {
		if err := os.Mkdir(filepath.Join(part, folder), 0o700); err != nil {
			return err
		}
	}
	switch edge, _, err := configs.Load(filepath.Join(part, "edge.yaml")); {
	case err != nil:
		return badConfig{errors.New(strings.ReplaceAll(err.Error(), part, c.Dir))}
	case edge.Edge.ID != c.Edge:
		return badConfig{fmt.Errorf("%s/edge.yaml: cannot set edge.id in the copy, because the setting was edited after sipedge init created the file. "+
			"Copy the directory, then change edge.id, edge.data_dir and the listen addresses manually", c.Like)}
	}
	if err := os.Rename(part, c.Dir); err != nil {
		return err
	}
	return c.next(s)
}

// next says what comes now.
func (c *initCmd) next(s streams) error {
	dir := c.Dir
	if strings.ContainsAny(dir, " '\"$`\\&;()") {
		dir = "'" + strings.ReplaceAll(dir, "'", `'\''`) + "'"
	}
	if c.Like != "" {
		_, err := fmt.Fprintf(s.Out, "%s is ready. Next:\n\n  sipedge serve --config %s/edge.yaml\n  cutoverctl edges\n", c.Dir, dir)
		return err
	}
	_, err := fmt.Fprintf(s.Out, `%s is ready. Next:

  redis-server %[2]s/redis.conf
  sipedge serve --config %[2]s/edge.yaml
  export CUTOVERCTL_CONFIG=%[2]s/cutoverctl.yaml; cutoverctl store init --reason "initial setup"

Then add your numbers to numbers.csv and import them: sipedge numbers import --config %[2]s/edge.yaml %[2]s/numbers.csv
Or create port orders from a spreadsheet: cutoverctl port --from FILE --create-records
To add a second edge: sipedge init EDGE-2 --like %[2]s
`, c.Dir, dir)
	return err
}

// anew is the folder of a first edge: its files by name.
func (c *initCmd) anew() (map[string][]byte, error) {
	at := func(given *netip.AddrPort, port uint16) {
		if !given.IsValid() {
			*given = netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 0, 1}), port)
		}
	}
	at(&c.Listen, 5060)
	at(&c.Admin, 8080)
	at(&c.Redis, 6379)
	if len(c.Trunk) == 0 {
		c.Trunk = []string{"127.0.0.1"}
	}
	c.Country = cmp.Or(c.Country, "US")
	c.Legacy, c.Speakops = cmp.Or(c.Legacy, "sip:127.0.0.1:5070"), cmp.Or(c.Speakops, "sip:127.0.0.1:5080")
	files := map[string][]byte{"token.key": secret()}
	for _, user := range []string{"edge", "operator", "importer", "admin"} {
		files["redis-"+user+".password"] = secret()
	}
	for _, who := range []string{"operator", "approver"} {
		files[who+".token"] = []byte(admin.NewToken())
	}
	v := first{c, files, time.Now()}
	return files, fs.WalkDir(configs.Kit, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || strings.HasSuffix(name, ".test.yaml") {
			return err
		}
		text, err := configs.Kit.ReadFile(name)
		if err != nil {
			return err
		}
		switch dir, base := path.Split(name); dir {
		case "dashboards/":
			files[name] = text
		case "deploy/first/":
			var b bytes.Buffer
			err = template.Must(template.New(base).Parse(string(text))).Execute(&b, v)
			files[base] = b.Bytes()
		default:
			files[base] = bytes.ReplaceAll(text, []byte("/etc/sipedge/edge.yaml"), []byte(filepath.Join(c.Dir, "edge.yaml")))
		}
		return err
	})
}

// beside is the folder of another edge with a name, a folder and addresses of its own.
func (c *initCmd) beside() (map[string][]byte, error) {
	like, _, err := configs.Load(filepath.Join(c.Like, "edge.yaml"))
	if err != nil {
		return nil, badConfig{err}
	}
	c.apart(like)
	change := []string{c.Like, c.Dir, "id: " + like.Edge.ID + "\n", "id: " + c.Edge + "\n"}
	if c.Listen.IsValid() {
		change = append(change, like.SIP.Listen[0].Address.String(), c.Listen.String())
		if at := like.Edge.PeerListen; at.IsValid() {
			change = append(change, at.String(), c.PeerListen().String())
		}
		change = append(change, moveTestTrunk(like, c.Listen.Addr())...)
	}
	if c.Admin.IsValid() {
		change = append(change, like.Admin.Listen.String(), c.Admin.String())
	}
	files, all := map[string][]byte{}, os.DirFS(c.Like)
	return files, fs.WalkDir(all, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (name == "data" || name == "redis"):
			return fs.SkipDir
		case !d.Type().IsRegular() || name == "redis.conf" || name == "users.acl":
			return nil
		}
		text, err := fs.ReadFile(all, name)
		files[name] = []byte(strings.NewReplacer(change...).Replace(string(text)))
		return err
	})
}

// apart gives the new edge an address of its own on this machine, where the other edge
// has one that no other machine reaches.
func (c *initCmd) apart(like *configs.Edge) {
	beside, _ := filepath.Glob(filepath.Join(filepath.Dir(c.Dir), "*", "edge.yaml")) // the pattern is sound
	taken := map[netip.Addr]bool{like.SIP.Listen[0].Address.Addr(): true, like.Admin.Listen.Addr(): true}
	for _, file := range beside {
		if other, _, err := configs.Load(file); err == nil && len(other.SIP.Listen) > 0 {
			taken[other.SIP.Listen[0].Address.Addr()], taken[other.Admin.Listen.Addr()] = true, true
		}
	}
	free := netip.AddrFrom4([4]byte{127, 0, 0, 2})
	for taken[free] {
		free = free.Next()
	}
	if at := like.SIP.Listen[0].Address; !c.Listen.IsValid() && at.Addr().IsLoopback() {
		c.Listen = netip.AddrPortFrom(free, at.Port())
		if admin := like.Admin.Listen; !c.Admin.IsValid() && admin.Addr().IsLoopback() {
			c.Admin = netip.AddrPortFrom(free, admin.Port())
		}
	}
}

// PeerListen returns the edge.peer_listen of a new edge: its SIP address, and the port below the
// admin API's.
func (c *initCmd) PeerListen() netip.AddrPort {
	return netip.AddrPortFrom(c.Listen.Addr(), cmp.Or(c.Admin.Port(), 8080)-1)
}

func secret() []byte {
	b := make([]byte, 32)
	rand.Read(b) // never fails
	return []byte(hex.EncodeToString(b))
}

// first is what the templates are filled with.
type first struct {
	*initCmd
	files map[string][]byte
	now   time.Time
}

func (f first) RedisHost() string { return f.Redis.Addr().String() }
func (f first) RedisPort() string { return strconv.Itoa(int(f.Redis.Port())) }

// Sources is the list of addresses in YAML.
func (f first) Sources() string { return `"` + strings.Join(f.Trunk, `", "`) + `"` }

// Hash is how Redis keeps a user's password.
func (f first) Hash(user string) string {
	sum := sha256.Sum256(f.files["redis-"+user+".password"])
	return hex.EncodeToString(sum[:])
}

func (f first) TokenHash(who string) string { return admin.Hash(string(f.files[who+".token"])) }

// At is a wall time in UTC, some hours from now.
func (f first) At(hours int) string {
	return f.now.Add(time.Duration(hours) * time.Hour).UTC().Truncate(time.Hour).Format("2006-01-02T15:04")
}
