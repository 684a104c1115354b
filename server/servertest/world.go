// Package servertest is the fixture of the API's tests: a small district on the real store, with a fake engine, behind the real server and the
// modules of the core. It imports no feature; each feature has a package that adds itself.
package servertest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/election"
	"gongzhi/server/rest"
	"gongzhi/store"
)

// Password is the password of every account.
const Password = "Yunting-2026-xw"

// World is a small district with one case in it, and a server in front of it.
type World struct {
	*Fake
	T         *testing.T
	App       *App
	Log       *bytes.Buffer
	Kind      procedure.Procedure
	Vitals    fakeVitals
	Inspector fakeInspector
	Incident  string // one of those in stock
	Robot     robot
	TaskID    string
	doneID    string
}

// New returns a World for one test. It has only the features that a change adds to Config.Features.
func New(t *testing.T, change ...func(*Config)) *World {
	t.Helper()
	f := newFake()
	w := &World{Fake: f, T: t, Log: &bytes.Buffer{}, Kind: casestest.Procedure(), TaskID: "XW-ZR-2026-014.7", doneID: "XW-ZR-2026-014.3"}
	f.Now, f.Clock = time.Date(2026, 9, 21, 10, 0, 0, 0, calendar.Zone), procedure.RealClock()
	now := func() time.Time { defer f.Lock()(); return f.Now }
	f.Store = town.Copy(t, store.Options{Now: now, Kinds: map[procedure.Kind]string{consent.Kind: "改造事项表决", "admission": "社区工作准入"},
		Intakes: map[procedure.Kind]procedure.Intake{election.Kind: election.Intake(nil)}})
	require.NoError(t, f.SealWith(t.Context(), [32]byte{1}))
	number := "XW-ZR-2026-014"
	f.CaseRows[number] = record.Case{Number: number, Kind: "admission", KindName: "社区工作准入", Title: "摸底登记", State: procedure.Running,
		District: "XW", Unit: "XW-TJ", UnitName: "区统计局", Seq: 7}
	f.Paths[number] = "/YT/XW/XW-TJ/"
	finance := procedure.Holder{Unit: "XW-CZ", UnitName: "区财政局", Role: procedure.AdmissionMember, RoleName: "联审成员"}
	due, at := time.Date(2026, 9, 24, 0, 0, 0, 0, calendar.Zone), f.Now.Add(-time.Hour)
	f.TaskRows = []record.Task{
		{ID: w.doneID, Case: number, CaseTitle: "摸底登记", Kind: "admission", Stage: "file", Title: "补正", State: record.TaskDone,
			Holder: procedure.Holder{Unit: "XW-TJ", UnitName: "区统计局", Role: procedure.DepartmentClerk}, ClosedAt: &at, ActorName: "示例-孙一", Label: "提交"},
		{ID: w.TaskID, Case: number, CaseTitle: "摸底登记", Kind: "admission", Stage: "review", Title: "会审", Does: "填报会审意见", Round: 1,
			State: record.TaskOpen, Holder: finance, Options: casestest.Options(), Due: &due, Day: "2026-09-23", OpenedAt: at},
	}
	f.CopyRows = []record.Copy{{ID: number + ".5", Case: number, To: procedure.Holder{Unit: "XW-01", UnitName: "梧桐里街道办事处", Role: procedure.StreetOffice}}}
	f.NoticeRows = []record.Notice{
		{ID: number + ".n6", Case: number, District: "XW", Title: "方案公示", From: at, Until: "2026-09-20", Objections: "2026-09-21"},
		{ID: "XW.2026.2", District: "XW", Version: "2026.2", ReplacedBy: "2026.3", Title: "社区工作清单（2026.2）", From: at},
	}
	f.ListRows = []record.ListVersion{
		{District: "XW", Version: "2026.3", Items: []procedure.ListItem{{No: "20", Title: "APP 下载率", Kind: "negative", Keywords: []string{"扫码率"}}, {No: "21", Title: "摸底", Kind: "assist"}}},
		{District: "XW", Version: "2026.2", Items: []procedure.ListItem{{No: "20", Title: "APP 下载率", Kind: "negative"}, {No: "3", Title: "居务公开", Kind: "duty"}}},
	}
	c := Config{
		Reader: f, Drafts: f, Logins: f, SSO: obliging{}, Rehearser: &Rehearsing{},
		Catalog: func() []procedure.Procedure { return append([]procedure.Procedure{w.Kind}, f.Catalog()...) },
		Intakes: map[procedure.Kind]procedure.Intake{"admission": Intake{}},
		Now:     now, Clock: func() procedure.Clock { defer f.Lock()(); return f.Clock },
		Demo: true, DemoClock: jumper{f}, DemoFaults: &fakeFaults{},
	}
	for _, apply := range change {
		apply(&c)
	}
	w.assemble(c)
	return w
}

// lockedWriter lets several goroutines log.
type lockedWriter struct {
	mu sync.Mutex
	w  io.Writer
}

func (l *lockedWriter) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.w.Write(b)
}

// Client is a browser: it keeps its cookie.
type Client struct {
	T      *testing.T
	H      http.Handler
	Cookie string
	Head   http.Header
	Addr   string
}

// Client returns a client without a session.
func (w *World) Client() *Client {
	return &Client{T: w.T, H: w.App.Server.Handler(), Head: http.Header{}, Addr: "127.0.0.1:5000"}
}

// As returns a client that is signed in as a user.
func (w *World) As(login string) *Client {
	w.T.Helper()
	c := w.Client()
	r := c.Do(http.MethodPost, "/session", map[string]string{"login": login, "password": Password})
	require.Equal(w.T, http.StatusOK, r.Code, r.Body.String())
	return c
}

var keys atomic.Int64

// NewKey returns a unique idempotency key.
func NewKey() string { return fmt.Sprintf("key-%016d", keys.Add(1)) }

// Do sends a request with a new idempotency key. The body is JSON, raw text, or nothing.
func (c *Client) Do(method, path string, body any, heads ...string) *httptest.ResponseRecorder {
	c.T.Helper()
	return c.Keyed(NewKey(), method, path, body, heads...)
}

// Keyed is like Do with a given idempotency key.
func (c *Client) Keyed(key, method, path string, body any, heads ...string) *httptest.ResponseRecorder {
	c.T.Helper()
	var reader io.Reader
	switch b := body.(type) {
	case nil:
	case string:
		reader = strings.NewReader(b)
	case []byte:
		reader = bytes.NewReader(b)
	default:
		raw, err := json.Marshal(b)
		require.NoError(c.T, err)
		reader = bytes.NewReader(raw)
	}
	r := httptest.NewRequestWithContext(c.T.Context(), method, rest.Prefix+path, reader)
	r.RemoteAddr = c.Addr
	r.Header = c.Head.Clone()
	if body != nil {
		r.Header.Set("Content-Type", "application/json")
	}
	if key != "" {
		r.Header.Set(rest.KeyHeader, key)
	}
	if c.Cookie != "" {
		r.Header.Set("Cookie", c.Cookie)
	}
	for i := 0; i+1 < len(heads); i += 2 {
		r.Header.Set(heads[i], heads[i+1])
	}
	rec := httptest.NewRecorder()
	c.H.ServeHTTP(rec, r)
	for _, k := range rec.Result().Cookies() {
		c.Cookie = k.Name + "=" + k.Value
	}
	return rec
}

// Read decodes a JSON response.
func Read[T any](t *testing.T, r *httptest.ResponseRecorder) T {
	t.Helper()
	var v T
	require.NoError(t, json.Unmarshal(r.Body.Bytes(), &v), r.Body.String())
	return v
}

// RefusedWith asserts that a response is a problem in Chinese with the given status and code.
func RefusedWith(t *testing.T, r *httptest.ResponseRecorder, status int, code string) rest.Problem {
	t.Helper()
	require.Equal(t, status, r.Code, r.Body.String())
	require.Equal(t, rest.ProblemType, r.Header().Get("Content-Type"))
	p := Read[rest.Problem](t, r)
	require.Equal(t, code, p.Code, r.Body.String())
	require.Equal(t, status, p.Status)
	require.Equal(t, procedure.FullStop(p.Detail), p.Detail, "a sentence ends with a full stop")
	require.Truef(t, Chinese(p.Detail) && Chinese(p.Title), "%q is not Chinese", p.Detail)
	return p
}

// Chinese reports whether s contains a Chinese character.
func Chinese(s string) bool {
	return strings.ContainsFunc(s, func(r rune) bool { return r >= 0x4e00 && r <= 0x9fff })
}

// TaskPath returns the API path of a task.
func (w *World) TaskPath(id string) string { return "/tasks/" + id }
