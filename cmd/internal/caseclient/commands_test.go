package caseclient

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

// shell runs the commands against a local server.
type shell struct {
	ctx context.Context
	env map[string]string
	ask func(context.Context, string) (string, error)
}

func newShell(t *testing.T, token string, h http.HandlerFunc) shell {
	t.Helper()
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	return shell{ctx: t.Context(), env: map[string]string{serverVariable: server.URL, tokenVariable: token}}
}

func (s shell) run(stdin string, args ...string) (string, error) {
	var out strings.Builder
	getenv := func(name string) string { return s.env[name] }
	c := newCaseCommand(&options{getenv: getenv, ask: s.ask, pause: time.Millisecond})
	c.SilenceUsage, c.SilenceErrors = true, true
	c.SetArgs(args)
	c.SetIn(strings.NewReader(stdin))
	c.SetOut(&out)
	c.SetErr(io.Discard)
	err := c.ExecuteContext(s.ctx)
	return out.String(), err
}

func TestStartFilesOnceAlthoughAResponseIsLost(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	hotline := w.System("hotline", "XW-TJ", record.ScopeStart, record.ScopeRead)
	var filings atomic.Int32
	s := newShell(t, hotline.Head.Get("Authorization"), func(out http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost && r.URL.Path == urlpath.API+"/cases" && filings.Add(1) == 1 {
			out.WriteHeader(http.StatusBadGateway)
			out = httptest.NewRecorder()
		}
		hotline.H.ServeHTTP(out, r)
	})
	file := filepath.Join(t.TempDir(), "说明.txt")
	require.NoError(t, os.WriteFile(file, []byte("内容"), 0o600))
	for range 2 {
		out, err := s.run(byteOrderMark+`{"title":"摸底"}`, "start", "admission", "--form", "-", "--reference", "RX-1",
			"--file", file)
		require.NoError(t, err)
		require.Equal(t, "XW-ZR-2026-015\n", out)
	}
	require.EqualValues(t, 3, filings.Load())
	require.Len(t, w.Commands(), 1)

	out, err := s.run("", "list")
	require.NoError(t, err)
	require.Regexp(t, `^编号 .*\nXW-ZR-2026-015 .*\nXW-ZR-2026-014 .*摸底登记\n$`, out)
	out, err = s.run("", "show", "ＸＷ－ＺＲ－２０２６－０１４")
	require.NoError(t, err)
	require.Regexp(t, `待办 +XW-ZR-2026-014.7 .*「会审」`, out)
	out, err = s.run("", "show", "XW-ZR-2026-014", "--json")
	require.NoError(t, err)
	require.Contains(t, out, `"number":"XW-ZR-2026-014"`)

	w.After(91 * 24 * time.Hour)
	_, err = s.run("", "list")
	require.ErrorContains(t, err, "token.expired")
}

func TestBadInputIsRefusedBeforeAnyRequest(t *testing.T) {
	t.Parallel()
	s := newShell(t, "gzs_secret", func(_ http.ResponseWriter, r *http.Request) { t.Errorf("sent %s", r.URL) })
	for _, c := range []struct{ stdin, args, want string }{
		{"", "start x", "--form"},
		{"{\n“what”: 1}", "start x --form -", "第 2 行"},
		{"[]", "start x --form -", "JSON 对象"},
		{"{\"a\":\"\xb2\xbb\"}", "start x --form -", "UTF-8"},
		{`{"a":1,"a":2}`, "start x --form -", "input.duplicate"},
		{"{}", "start x --form - --paper nofield", "字段=文件"},
		{`{"kind":"x"}`, "start --body -", "kind and form"},
		{`{"kind":"x","form":{}}`, "start y --body -", "kind differs"},
		{`{"kind":"x","form":[]}`, "start --body -", "must be a JSON object"},
		{`{"kind":"x","form":{}}`, "start --body - --form f.json", "either in --body"},
		{`{"title":"x"}`, "start --body -", `unknown field "title"`},
		{`{"action":"transfer"}`, "answer X.1 agree --body -", "differs"},
		{`{"answer":"reject"}`, "answer X.1 agree --body -", "differs"},
		{"", "task XW-ZR-2026-014", "待办编号"},
		{"", "tasks --login a --token-file b", "不得同时使用"},
		{"", "list --open --closed", "不得同时使用"},
		{"", "show ../users", "办件编号"},
		{"", "show", "用法"},
		{"", "watch X --after 0", "仅在未指定办件编号"},
		{"", "watch X --after 0", "only without a CASE"},
		{"", "list --token-file gzs_secret", "令牌文件无法读取"},
	} {
		_, err := s.run(c.stdin, strings.Fields(c.args)...)
		require.ErrorContains(t, err, c.want, c.args)
		require.NotContains(t, err.Error(), "gzs_secret")
	}
}

func TestAPIBase(t *testing.T) {
	t.Parallel()
	for _, address := range []string{
		"https://a.example/gz",
		" https://a.example/gz/ ",
		"https://a.example/gz/api/v1/",
	} {
		base, err := apiBase(address, false)
		require.NoError(t, err)
		require.Equal(t, "https://a.example/gz/api/v1", base)
	}

	for _, address := range []string{
		"", "a.example", "https://u:p@a.example", "https://a.example/?x", "http://a.example",
	} {
		_, err := apiBase(address, false)
		require.Error(t, err, address)
	}

	_, err := apiBase("http://a.example", true)
	require.NoError(t, err)
}

func TestTheTokenFollowsNoRedirect(t *testing.T) {
	t.Parallel()
	s := newShell(t, "gzs_secret", func(w http.ResponseWriter, r *http.Request) {
		assert.NotEqual(t, "/login", r.URL.Path)
		http.Redirect(w, r, "/login", http.StatusFound)
	})
	_, err := s.run("", "list")
	require.ErrorContains(t, err, "重定向")
}

func TestWatchOutlastsAnOutageAndKeepsItsPlace(t *testing.T) {
	t.Parallel()
	var requests atomic.Int32
	ctx, stop := context.WithCancel(t.Context())
	defer stop()

	s := newShell(t, "gzs_secret", func(w http.ResponseWriter, r *http.Request) {
		switch after := r.URL.Query().Get("after"); {
		case after == "7":
			fmt.Fprint(w, `{"items":[{"type":"case.started","data":{"case":"A\u001b[2J"}}],"next":"8","more":true}`)
		case requests.Add(1) <= maxTries+1:
			w.WriteHeader(http.StatusServiceUnavailable)
		case after == "8":
			fmt.Fprint(w, `{"items":[{"type":"case.closed","data":{"case":"A"}}],"next":"9","more":true}`)
		default:
			stop()
		}
	})

	s.ctx = ctx
	cursor := filepath.Join(t.TempDir(), "cursor")
	require.NoError(t, os.WriteFile(cursor, []byte("7\n"), 0o600))
	out, err := s.run("", "watch", "--cursor-file", cursor)
	require.NoError(t, err)
	require.Regexp(t, `^.*A \[2J  办件发起\n.*A  办件结束\n$`, out)

	saved, err := os.ReadFile(cursor)
	require.NoError(t, err)
	require.Equal(t, "9\n", string(saved))
}

func FuzzParseForm(f *testing.F) {
	for _, seed := range []string{`{"a":1}`, `{"a":`, byteOrderMark + "{}", "null", ""} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		form, err := parseJSONForm(text)
		require.NotEqual(t, form == nil, err == nil)
	})
}
