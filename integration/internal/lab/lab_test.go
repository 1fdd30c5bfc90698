package lab

import "testing"

func TestConfigReplacesOnlyWholePorts(t *testing.T) {
	l := &Lab{ports: map[string]int{"8080": 12000, "5060": 12002}, yaml: "127.0.0.1:8080, [::1]:5060;lr, sha256:8080f3, sha256:506012, 127.0.0.1:50601"}
	const want = "127.0.0.1:12000, [::1]:12002;lr, sha256:8080f3, sha256:506012, 127.0.0.1:50601"
	if got := l.config(""); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
