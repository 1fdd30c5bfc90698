package access

import (
	"reflect"
	"testing"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
)

func TestCombine(t *testing.T) {
	type routes = map[routing.RouteID]routing.RoutingAuthority
	lax, strict := Settings{Routes: routes{"a": routing.Legacy}}, Settings{SecondPerson: true, OverrideMax: time.Hour, Routes: routes{"b": routing.SpeakOps}}
	for name, tc := range map[string]struct {
		published []Settings
		config    *Settings
		want      feed.Rules
	}{
		"no edge, no file":      {},
		"the newest edge wins":  {[]Settings{strict, lax}, nil, feed.Rules{Routes: routes{"a": routing.Legacy, "b": routing.SpeakOps}}},
		"a file cannot relax":   {[]Settings{strict}, &lax, feed.Rules{SecondPerson: true, OverrideMax: time.Hour, Routes: lax.Routes}},
		"a file can be tighter": {[]Settings{lax}, &strict, strict.rules()},
	} {
		if got := combine(tc.published, tc.config); !reflect.DeepEqual(got, tc.want) {
			t.Errorf("%s: got %+v, want %+v", name, got, tc.want)
		}
	}
}
