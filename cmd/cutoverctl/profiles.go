package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
)

// profile is an identity: a name for a token.
type profile struct {
	Name  string `yaml:"name"`
	Token string `yaml:"token"` // as in place
}

// profile returns the profile with a name, or the zero profile.
func (s *settings) profile(name string) profile {
	if i := slices.IndexFunc(s.Profiles, func(p profile) bool { return p.Name == name }); i >= 0 {
		return s.Profiles[i]
	}
	return profile{}
}

func (s *settings) checkProfiles(file string) (errs []error) {
	seen := map[string]bool{}
	for i, p := range s.Profiles {
		switch {
		case p.Name == "" || p.Token == "":
			errs = append(errs, fmt.Errorf("%s: profiles[%d]: the name and token keys are required", file, i))
		case seen[p.Name]:
			errs = append(errs, fmt.Errorf("%s: profiles[%d]: duplicate name %s", file, i, p.Name))
		case exposed(p.Token, file):
			errs = append(errs, fmt.Errorf("%s: profiles[%d].token: this file is readable by other users; run chmod 600 on it, or set the token to file:PATH or ${ENV}", file, i))
		}
		seen[p.Name] = true
	}
	if s.DefaultProfile != "" && !seen[s.DefaultProfile] {
		errs = append(errs, fmt.Errorf("%s: default_profile: %s is not listed under profiles", file, s.DefaultProfile))
	}
	return errs
}

// settings reads the configuration and applies --as to it.
func (d *desk) settings() (*settings, error) {
	s, err := readSettings(d.Config)
	if err != nil || d.As == "" {
		return s, err
	}
	if d.Token != "" { // a flag overrides the environment
		switch asFlag, tokenFlag := d.As != os.Getenv("CUTOVERCTL_AS"), d.Token != os.Getenv("CUTOVERCTL_TOKEN"); {
		case asFlag == tokenFlag:
			return nil, badUsage{errors.New("--as (CUTOVERCTL_AS) and --token (CUTOVERCTL_TOKEN) cannot be used together")}
		case tokenFlag:
			return s, nil
		}
		d.Token = ""
	}
	s.as = s.profile(d.As).Token
	if i := slices.IndexFunc(s.Edges, func(e place) bool { return e.Name == d.As }); s.as == "" && i >= 0 {
		s.as, s.Default = s.Edges[i].Token, d.As // older files have an edge for each operator
	}
	if s.as == "" {
		return nil, badUsage{fmt.Errorf("--as: unknown profile %.80q; add its name and token under profiles in cutoverctl.yaml", d.As)}
	}
	return s, nil
}

// withIdentity returns a configured edge with the token to send to it: that of --as, else its own,
// else that of the default profile.
func (s *settings) withIdentity(e place) place {
	e.Token = cmp.Or(s.as, e.Token, s.profile(s.DefaultProfile).Token)
	return e
}
