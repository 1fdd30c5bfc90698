package main

import (
	"bytes"
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/speakops/sipedge/configs/document"
)

// settings is the configuration: which edges there are and how to ask them.
type settings struct {
	Default string  `yaml:"default"`
	Edges   []place `yaml:"edges"`

	DefaultProfile string    `yaml:"default_profile"`
	Profiles       []profile `yaml:"profiles"`

	as     string // the token that --as selects
	folder string // of the file, where relative names start
}

// place is one edge.
type place struct {
	Name  string `yaml:"name"`
	URL   string `yaml:"url"`
	Token string `yaml:"token"` // file:PATH, ${ENV}, or itself in a file that only its owner reads
	CA    string `yaml:"ca"`    // who signed the edge's certificate; empty: whom this machine trusts
	Cert  string `yaml:"cert"`  // our own, where admin.tls.client_ca asks for one
	Key   string `yaml:"key"`
}

// readSettings reads the file named, or the user's own if there is one.
func readSettings(name string) (*settings, error) {
	if name == "" {
		home, err := os.UserConfigDir()
		if err != nil {
			return &settings{}, nil // an account without a home has no file either
		}
		name = filepath.Join(home, "cutoverctl.yaml")
		if _, err := os.Stat(name); errors.Is(err, fs.ErrNotExist) {
			return &settings{}, nil
		}
	}
	text, err := os.ReadFile(name)
	if err != nil {
		return nil, badUsage{err}
	}
	s := &settings{folder: filepath.Dir(name)}
	if root, mistake := document.Read(text, "configuration"); root == nil && mistake != nil {
		return nil, badUsage{fmt.Errorf("%s: %w", name, mistake)}
	}
	d := yaml.NewDecoder(bytes.NewReader(text))
	d.KnownFields(true)
	if err := d.Decode(s); err != nil && !errors.Is(err, io.EOF) {
		return nil, badUsage{fmt.Errorf("%s: %s", name, unknownKey.ReplaceAllString(err.Error(), "unknown key $1"))}
	}
	return s, s.check(name)
}

// unknownKey is how the library says it, with a name of Go's.
var unknownKey = regexp.MustCompile(`field (\S+) not found in type \S+`)

func (s *settings) check(name string) error {
	seen := map[string]bool{}
	wrong := s.checkProfiles(name)
	for i, e := range s.Edges {
		switch {
		case e.Name == "" || e.URL == "":
			wrong = append(wrong, fmt.Errorf("%s: edges[%d]: the name and url keys are required", name, i))
		case seen[e.Name]:
			wrong = append(wrong, fmt.Errorf("%s: edges[%d]: duplicate name %s; each edge needs a unique name", name, i, e.Name))
		}
		seen[e.Name] = true
		if exposed(e.Token, name) {
			wrong = append(wrong, fmt.Errorf("%s: edges[%d].token: this file is readable by other users; run chmod 600 on it, or set the token to file:PATH or ${ENV}", name, i))
		}
	}
	if s.Default != "" && !seen[s.Default] {
		wrong = append(wrong, fmt.Errorf("%s: default: %s is not listed under edges", name, s.Default))
	}
	if len(wrong) > 0 {
		return badUsage{errors.Join(wrong...)}
	}
	return nil
}

// exposed reports whether a token is written literally in a file that others can read.
func exposed(token, file string) bool {
	return token != "" && !strings.HasPrefix(token, "file:") && !strings.HasPrefix(token, "${") && loose(file)
}

// loose says that a file is not its owner's alone.
func loose(name string) bool {
	info, err := os.Stat(name)
	return err != nil || info.Mode().Perm()&0o077 != 0
}

// localEdge is used when no edge is configured.
const localEdge = "http://127.0.0.1:8080"

// find is the edge that is asked: by name, by address, or the default.
func (s *settings) find(edge string) place {
	if edge == "" {
		edge = s.Default
	}
	for _, e := range s.Edges {
		if e.Name == edge || e.URL == edge || edge == "" {
			return s.withIdentity(e)
		}
	}
	if edge == "" {
		return s.withIdentity(place{Name: localEdge, URL: localEdge})
	}
	if p := s.profile(edge); p.Token != "" { // --edge approver selects the profile on the default edge
		e := s.find("")
		e.Token = cmp.Or(s.as, p.Token)
		return e
	}
	return place{Name: edge, URL: edge, Token: s.as} // the default profile's token goes only to configured edges
}

func (s *settings) path(name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(s.folder, name)
}

// token reads what stands for the token.
func (s *settings) token(e place) (string, error) {
	if name, ok := strings.CutPrefix(e.Token, "file:"); ok {
		text, err := os.ReadFile(s.path(name))
		if err != nil {
			return "", badUsage{fmt.Errorf("cannot read the token for %s: %w", e.Name, err)}
		}
		return strings.TrimSpace(string(text)), nil
	}
	if name, ok := strings.CutPrefix(e.Token, "${"); ok {
		name = strings.TrimSuffix(name, "}")
		text := os.Getenv(name)
		if text == "" {
			return "", badUsage{fmt.Errorf("cannot read the token for %s: environment variable %.40s is not set", e.Name, name)}
		}
		return text, nil
	}
	return e.Token, nil
}

// tls is how to know the edge, and be known; nil for what this machine trusts.
func (s *settings) tls(e place) (*tls.Config, error) {
	if e.CA == "" && e.Cert == "" {
		return nil, nil
	}
	c := &tls.Config{MinVersion: tls.VersionTLS12}
	if e.CA != "" {
		text, err := os.ReadFile(s.path(e.CA))
		if err != nil {
			return nil, badUsage{err}
		}
		c.RootCAs = x509.NewCertPool()
		if !c.RootCAs.AppendCertsFromPEM(text) {
			return nil, badUsage{fmt.Errorf("%s contains no PEM certificate", e.CA)}
		}
	}
	if e.Cert != "" {
		pair, err := tls.LoadX509KeyPair(s.path(e.Cert), s.path(e.Key))
		if err != nil {
			return nil, badUsage{err}
		}
		c.Certificates = []tls.Certificate{pair}
	}
	return c, nil
}
