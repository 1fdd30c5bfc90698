package configs

import (
	"embed"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"
)

//go:embed platforms/*.yaml
var platformFiles embed.FS

// platform is a preset for a gateway: the defaults that one voice platform or carrier needs.
type platform struct {
	URI            string `yaml:"uri"`             // used if the gateway has none
	Transport      string `yaml:"transport"`       // used if the URI names none
	RequiresUser   bool   `yaml:"requires_user"`   // the URI must have a user part
	UsernameHeader string `yaml:"username_header"` // a header that repeats auth.username
	Egress         Egress `yaml:"egress"`
}

var (
	platformsOnce sync.Once
	platformsAll  map[string]platform
)

// platforms returns the presets by name.
func platforms() map[string]platform {
	platformsOnce.Do(func() { platformsAll = readPlatforms() })
	return platformsAll
}

// readPlatforms panics on an invalid file: that is a build error, which a test catches.
func readPlatforms() map[string]platform {
	files, _ := fs.Glob(platformFiles, "platforms/*.yaml") // the pattern is valid
	all := map[string]platform{}
	for _, file := range files {
		data, _ := platformFiles.ReadFile(file)
		p := platform{Egress: defaultGateway().Egress}
		d := newDecoder(file, func(string) (string, bool) { return "", false }, nil)
		if d.document(data, &p); len(d.mistakes) > 0 {
			panic(Mistakes(d.mistakes))
		}
		all[strings.TrimSuffix(path.Base(file), ".yaml")] = p
	}
	return all
}

// presetGateway returns a gateway with the defaults of the named platform, if there is one.
func presetGateway(name string) Gateway {
	g := defaultGateway()
	if name == "" {
		return g
	}
	if p, ok := platforms()[name]; ok {
		g.URI, g.Egress = p.URI, p.Egress
		g.Egress.HeadersAdd = maps.Clone(p.Egress.HeadersAdd)
	}
	return g
}

// applyPlatform applies the parts of the preset that depend on the gateway's own keys.
func (g *Gateway) applyPlatform() {
	if g.Platform == "" {
		return
	}
	p := platforms()[g.Platform]
	if _, server := g.SplitURI(); p.Transport != "" {
		if hop, err := ParseHop(server); err == nil && hop.Transport == "" {
			g.URI += ";transport=" + p.Transport
		}
	}
	if _, set := g.Egress.HeadersAdd[p.UsernameHeader]; p.UsernameHeader != "" && g.Auth != nil && !set {
		if g.Egress.HeadersAdd == nil {
			g.Egress.HeadersAdd = map[string]string{}
		}
		g.Egress.HeadersAdd[p.UsernameHeader] = g.Auth.Username
	}
}

func (c *checker) platform(path string, g *Gateway) {
	if g.Platform == "" {
		return
	}
	p, ok := platforms()[g.Platform]
	if key := under(path, "platform"); !ok {
		c.mistake(key, "unknown platform "+c.show(key, g.Platform), suggest(g.Platform, slices.Sorted(maps.Keys(platforms()))))
	}
	if user, _ := g.SplitURI(); p.RequiresUser && user == "" && g.URI != "" {
		c.mistake(under(path, "uri"), "has no user part, which platform "+g.Platform+" requires", "use the form sip:ID@host")
	}
}
