package system

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"gongzhi/examples"
	"gongzhi/internal/record"
	"gongzhi/test/filetest"
	"gongzhi/test/need"
	"gongzhi/test/system/systemtest"
)

// push is a webhook as its receiver gets it.
type push struct {
	header http.Header
	body   []byte
}

func TestTheDemoOfMakeRunHasFinishedCasesAndFitsTheReference(t *testing.T) {
	t.Parallel()
	need.Time(t)
	need.Program(t, "curl", "make need-jq")
	need.Program(t, "jq", "make need-jq")

	pushes := make(chan push, 100)
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // a short body fails the signature
		pushes <- push{r.Header, body}
	}))
	defer receiver.Close()

	env := []string{"GONGZHI_WEBHOOK_HOSTS=" + receiver.URL + ",127.0.0.1/32"}
	program := systemtest.Launch(t, env, "gongzhi", "up", "--demo", "--past", "--data", t.TempDir(),
		"--listen", "127.0.0.1:0")
	systemtest.Eventually(t, "the past is played", 5*time.Minute, func() bool {
		return strings.Contains(program.Out.String(), "The demo is ready")
	})
	require.Contains(t, program.Out.String(), "演示已就绪")
	url := program.Ready(t, "共治已启动").URL

	operator, err := systemtest.SignIn(url, "ops.bai", "gongzhi-demo-2026")
	require.NoError(t, err)
	for _, kind := range examples.Kinds() {
		var finished record.Page[record.Case]
		operator.Get(t, "/cases?state=completed&kind="+kind, &finished)
		assert.NotEmpty(t, finished.Items, kind)
	}

	secret := runEssentials(t, strings.NewReplacer("http://127.0.0.1:8080", url, "http://127.0.0.1:9000", receiver.URL))
	systemtest.Eventually(t, "the end is pushed", systemtest.SettleLimit, func() bool { return len(pushes) > 0 })
	requireSigned(t, <-pushes, secret)
}

// runEssentials runs the commands of the reference's essential operations in one shell, compares what each prints last,
// and returns the secret of the subscription that they make.
func runEssentials(t *testing.T, addresses *strings.Replacer) (secret string) {
	t.Helper()
	var reference struct {
		Essentials []struct{ ID, Run, Shows string }
	}
	require.NoError(t, yaml.Unmarshal(filetest.Read(t, "../../server/http_reference.yaml"), &reference))
	require.NotEmpty(t, reference.Essentials)

	var script strings.Builder
	for _, e := range reference.Essentials {
		script.WriteString(addresses.Replace(e.Run) + "\necho ====\n")
	}

	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	shell := exec.CommandContext(ctx, "bash", "-c", script.String()+"echo -n $SECRET")
	shell.Dir = t.TempDir()
	require.NoError(t, os.CopyFS(filepath.Join(shell.Dir, "examples"), os.DirFS("../../examples")))
	out, err := shell.CombinedOutput()
	require.NoError(t, err, "%s", out)

	printed := strings.Split(string(out), "====\n")
	for i, e := range reference.Essentials {
		assert.True(t, strings.HasSuffix("\n"+printed[i], "\n"+e.Shows+"\n"), "%s prints %s", e.ID, printed[i])
	}
	return printed[len(printed)-1]
}

// requireSigned verifies a push as the reference describes it, without the library that has signed it.
func requireSigned(t *testing.T, p push, secret string) {
	t.Helper()
	key, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, "whsec_"))
	require.NoError(t, err)

	mac := hmac.New(sha256.New, key)
	fmt.Fprintf(mac, "%s.%s.%s", p.header.Get("webhook-id"), p.header.Get("webhook-timestamp"), p.body)
	require.Equal(t, "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)), p.header.Get("webhook-signature"))
	require.Contains(t, string(p.body), `"type":"case.closed"`)
}
