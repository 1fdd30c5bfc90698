//go:build nightly

package integration

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/integration/testenv"
)

// TestChart lets Helm write the chart's objects, and a Kubernetes API server judge them: a field that it
// does not know is an error. What they start reads a configuration that passes `check`.
func TestChart(t *testing.T) {
	lab.Need(t, "helm", "kube-apiserver", "etcd")
	t.Parallel()
	chart := filepath.Join(lab.Root(), "configs", "deploy", "chart")
	ask := apiServer(t)
	for name, settings := range map[string][]string{
		"as it is": nil,
		"drained":  {"--set", "onTerm=drain,gracePeriod=14400,replicas=5,storage.className=local,nodeSelector.edge=yes"},
	} {
		runIn(t, "/", nil, "helm", append([]string{"lint", "--strict", chart}, settings...)...)
		objects := strings.Split(runIn(t, "/", nil, "helm", append([]string{"template", "edge", chart}, settings...)...), "\n---\n")
		if len(objects) != 4 {
			t.Errorf("%s: %d objects", name, len(objects))
		}
		for _, text := range objects {
			var o struct {
				Kind string
				Data map[string]string
			}
			if err := yaml.Unmarshal([]byte(text), &o); err != nil {
				t.Fatal(err)
			}
			path := map[string]string{
				"ConfigMap": "/api/v1/namespaces/default/configmaps", "Service": "/api/v1/namespaces/default/services",
				"PodDisruptionBudget": "/apis/policy/v1/namespaces/default/poddisruptionbudgets", "StatefulSet": "/apis/apps/v1/namespaces/default/statefulsets",
			}[o.Kind]
			if code, answer := ask(http.MethodPatch, path+"/edge?fieldManager=test&fieldValidation=Strict&dryRun=All", text); path == "" || code >= 300 {
				t.Errorf("%s: %s: %d %s", name, o.Kind, code, answer)
			}
			if code, _ := ask(http.MethodPatch, path+"/edge?fieldManager=test&fieldValidation=Strict&dryRun=All", strings.Replace(text, "metadata:", "metadaten: 1\nmetadata:", 1)); code < 300 {
				t.Errorf("%s: %s: an unknown field is taken", name, o.Kind)
			}
			if o.Kind == "ConfigMap" {
				checkChartConfig(t, o.Data["edge.yaml"])
			}
		}
	}
}

func checkChartConfig(t *testing.T, text string) {
	t.Helper()
	set := map[string]string{"EDGE_ID": "edge-0", "HOST_IP": "192.0.2.1"}
	cfg, _, err := configs.Parse("/etc/sipedge/edge.yaml", []byte(text),
		func(name string) (string, bool) { value, ok := set[name]; return value, ok },
		func(string) ([]byte, error) { return bytes.Repeat([]byte("0f"), 32), nil })
	if err != nil || cfg.Edge.ID != "edge-0" {
		t.Errorf("the configuration of the chart: %v", err)
	}
}

// apiServer starts Kubernetes' API on this machine, without any node, and returns what asks it.
func apiServer(t *testing.T) (ask func(method, path, body string) (code int, answer string)) {
	t.Helper()
	dir := t.TempDir()
	start := func(program string, args ...string) {
		log, err := os.Create(filepath.Join(dir, program+".log"))
		if err != nil {
			t.Fatal(err)
		}
		cmd := exec.Command(program, args...)
		cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = log, log, testenv.DieWithParent()
		if err := cmd.Start(); err != nil {
			t.Fatalf("%v; ./integration/test installs what is missing", err)
		}
		t.Cleanup(func() {
			_ = cmd.Process.Kill()
			_ = cmd.Wait()
			log.Close()
			if text, _ := os.ReadFile(log.Name()); t.Failed() {
				t.Logf("---- %s\n%s", program, text[max(0, len(text)-3000):])
			}
		})
	}
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	accounts, people := filepath.Join(dir, "accounts.key"), filepath.Join(dir, "tokens")
	for file, text := range map[string][]byte{accounts: pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)}), people: []byte("test,admin,1,system:masters\n")} {
		if err := os.WriteFile(file, text, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	store, peers, port := fmt.Sprintf("http://127.0.0.1:%d", lab.FreePort(t)), fmt.Sprintf("http://127.0.0.1:%d", lab.FreePort(t)), lab.FreePort(t)
	start("etcd", "--data-dir="+filepath.Join(dir, "etcd"), "--listen-client-urls="+store, "--advertise-client-urls="+store,
		"--listen-peer-urls="+peers, "--initial-advertise-peer-urls="+peers, "--initial-cluster=default="+peers)
	start("kube-apiserver", "--etcd-servers="+store, "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", fmt.Sprintf("--secure-port=%d", port), "--cert-dir="+dir,
		"--service-account-issuer=test", "--service-account-key-file="+accounts, "--service-account-signing-key-file="+accounts,
		"--token-auth-file="+people, "--authorization-mode=RBAC", "--service-cluster-ip-range=10.0.0.0/24")
	client := &http.Client{Timeout: 20 * time.Second, Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}} // it made its certificate a moment ago
	t.Cleanup(client.CloseIdleConnections)
	ask = func(method, path, body string) (int, string) {
		request, err := http.NewRequestWithContext(context.Background(), method, fmt.Sprintf("https://127.0.0.1:%d%s", port, path), strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		request.Header.Set("Authorization", "Bearer test")
		request.Header.Set("Content-Type", "application/apply-patch+yaml")
		response, err := client.Do(request)
		if err != nil {
			return 0, err.Error()
		}
		defer response.Body.Close()
		answer, _ := io.ReadAll(response.Body)
		return response.StatusCode, string(answer)
	}
	lab.Until(t, 2*time.Minute, "the API server", func() bool {
		code, _ := ask(http.MethodGet, "/api/v1/namespaces/default", "")
		return code == http.StatusOK
	})
	return ask
}
