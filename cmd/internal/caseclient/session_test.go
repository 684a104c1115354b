package caseclient

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

// newPersonShell returns a shell with the right password, and with a token that --login must leave unused.
func newPersonShell(t *testing.T, w *servertest.World) shell {
	t.Helper()
	handler := w.App.Server.Handler()
	s := newShell(t, "gzs_unused", func(out http.ResponseWriter, r *http.Request) {
		assert.Empty(t, r.Header.Get("Authorization"))
		handler.ServeHTTP(out, r)
	})
	s.env[passwordVariable] = servertest.Password
	return s
}

func TestAPersonStartsACaseAndAnswersATask(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	s := newPersonShell(t, w)
	const task = servertest.SampleNumber + ".7"

	out, err := s.run(`{"kind":"admission","form":{"title":"摸底"}}`, "start", "--login", "clerk", "--body", "-")
	require.NoError(t, err)
	require.Equal(t, "XW-ZR-2026-015\n", out)
	_, err = s.run(`{"kind":"admision","form":{}}`, "start", "--login", "clerk", "--body", "-")
	require.ErrorContains(t, err, "可用代码：admission（")

	out, err = s.run("", "tasks", "--login", "member")
	require.NoError(t, err)
	require.Regexp(t, task+` +admission +2026-09-23 +review 会审`, out)
	out, err = s.run("", "task", "--login", "member", task)
	require.NoError(t, err)
	require.Regexp(t, `(?s)ANSWER.*\nagree .*--opinion TEXT`, out)
	require.Regexp(t, `HOLDER +role=[a-z.]+ unit=XW-`, out)

	_, err = s.run("", "answer", "--login", "member", task, "yes")
	require.ErrorContains(t, err, "可用代码：agree（")
	out, err = s.run("", "answer", "--login", "member", task, "agree", "--opinion", "可以", "--json")
	require.NoError(t, err)
	require.Contains(t, out, `"state":"done"`)

	var answers []procedure.Answer
	for _, command := range w.Commands() {
		if command.Task == task && command.Actor.User == "member" {
			answers = append(answers, command.Answer)
		}
	}
	require.Equal(t, []procedure.Answer{procedure.Agree}, answers)
	live := w.Number("SELECT count(*) FROM sessions WHERE length(data) > 0")
	require.Zero(t, live, "every command signs out, also after a refusal")
}

func TestThePasswordAndTheSecondFactorAreAskedFor(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	_, recoveries := w.WithFactor(w.As("member"))
	s := newPersonShell(t, w)
	delete(s.env, passwordVariable)

	s.ask = func(context.Context, string) (string, error) { return "", errors.New("no terminal") }
	_, err := s.run("", "tasks", "--login", "member")
	require.ErrorContains(t, err, passwordVariable)

	code := "000000"
	s.ask = func(_ context.Context, prompt string) (string, error) {
		if strings.Contains(prompt, "Password") {
			return servertest.Password, nil
		}
		return code, nil
	}
	_, err = s.run("", "tasks", "--login", "member")
	require.ErrorContains(t, err, "login.code_wrong")

	code = recoveries[0]
	out, err := s.run("", "tasks", "--login", "member")
	require.NoError(t, err)
	require.Contains(t, out, servertest.SampleNumber)
}

func TestASignInIsNotRepeated(t *testing.T) {
	t.Parallel()
	var requests atomic.Int32
	s := newShell(t, "", func(w http.ResponseWriter, _ *http.Request) {
		requests.Add(1)
		w.WriteHeader(http.StatusTooManyRequests)
	})
	s.env[passwordVariable] = "secret"

	_, err := s.run("", "tasks", "--login", "member")
	require.Error(t, err)
	require.EqualValues(t, 1, requests.Load())
}

func TestWatchDoesNotKeepASessionAliveAndSignsOutWhenStopped(t *testing.T) {
	t.Parallel()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()

	var signedOut atomic.Bool
	s := newShell(t, "", func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != urlpath.API+"/session" {
			assert.Equal(t, "yes", r.Header.Get("X-Gongzhi-Unattended"))
			stop()
		}
		if r.URL.Query().Get("http_method") == http.MethodDelete {
			signedOut.Store(true)
		}
		_, _ = w.Write([]byte("{}"))
	})
	s.ctx = ctx
	s.env[passwordVariable] = "secret"

	_, err := s.run("", "watch", "--login", "member", servertest.SampleNumber)
	require.ErrorContains(t, err, "已停止等待")
	require.True(t, signedOut.Load())
}
