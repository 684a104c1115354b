package server

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/alexedwards/argon2id"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/ballot"
	"gongzhi/internal/bidding"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/election"
	"gongzhi/server/polls"
	"gongzhi/server/rest"
	"gongzhi/store"
)

const testPassword = "Yunting-2026-xw"

// cheap keeps tests from spending their time and memory on hashes.
func cheap() *argon2id.Params {
	return &argon2id.Params{Memory: 64, Iterations: 1, Parallelism: 1, SaltLength: 16, KeyLength: 32}
}

// world is a small district with one case in it, and a server in front of it.
type world struct {
	*fake
	t        *testing.T
	s        *Server
	log      *bytes.Buffer
	kind     procedure.Procedure
	vitals   fakeVitals
	machine  fakeMachine
	incident string // one of those in stock
	robot    robot
	taskID   string
	doneID   string
}

// kindOf is a procedure with the shapes that offers and actions depend on.
func kindOf() procedure.Procedure {
	return procedure.Procedure{
		Kind: "admission", Version: 1, Name: "社区工作准入", Prefix: "ZR", Initiator: procedure.DepartmentClerk,
		Pauses: procedure.AdmissionOffice, Bears: &procedure.Bears{Stage: "handover", Answer: procedure.Received},
		Schema: []byte(`{}`), UI: []byte(`{}`),
		Stages: []procedure.Stage{{
			Name: "review", Title: "会审", Does: "填报会审意见", Recall: true, Seat: procedure.Seat{Role: procedure.AdmissionMember, Where: procedure.AtDistrict},
			Within: &procedure.Span{Figure: "review", Unit: calendar.Workday}, Options: options(), EscalateTo: procedure.Seat{Role: procedure.GovernmentOffice},
		}, {
			Name: "handover", Title: "接收任务", Does: "接收任务", Seat: procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtTarget},
		}},
	}
}

func options() []procedure.Option {
	return []procedure.Option{
		{Answer: procedure.Agree, Label: "同意", Effect: procedure.Forward},
		{Answer: procedure.Object, Label: "不同意", Effect: procedure.Stop, Opinion: true, Danger: true},
		{Answer: procedure.Paid, Label: "已拨付", Effect: procedure.Forward, Attachment: true},
		{Answer: procedure.Return, Label: "退回", Effect: procedure.Back, Opinion: true},
	}
}

func newWorld(t *testing.T, change ...func(*Options)) *world {
	t.Helper()
	f := newFake()
	w := &world{fake: f, t: t, log: &bytes.Buffer{}, kind: kindOf(), taskID: "XW-ZR-2026-014.7", doneID: "XW-ZR-2026-014.3"}
	f.now, f.clock = time.Date(2026, 9, 21, 10, 0, 0, 0, calendar.Zone), procedure.RealClock()
	now := func() time.Time { defer f.lock()(); return f.now }
	f.Store = town.Copy(t, store.Options{Now: now, Kinds: map[procedure.Kind]string{consent.Kind: "改造事项表决", "admission": "社区工作准入"},
		Intakes: map[procedure.Kind]procedure.Intake{election.Kind: election.Intake(nil)}})
	require.NoError(t, f.SealWith(t.Context(), [32]byte{1}))
	number := "XW-ZR-2026-014"
	f.cases[number] = record.Case{Number: number, Kind: "admission", KindName: "社区工作准入", Title: "摸底登记", State: procedure.Running,
		District: "XW", Unit: "XW-TJ", UnitName: "区统计局", Seq: 7}
	f.paths[number] = "/YT/XW/XW-TJ/"
	finance := procedure.Holder{Unit: "XW-CZ", UnitName: "区财政局", Role: procedure.AdmissionMember, RoleName: "联审成员"}
	due, at := time.Date(2026, 9, 24, 0, 0, 0, 0, calendar.Zone), f.now.Add(-time.Hour)
	f.tasks = []record.Task{
		{ID: w.doneID, Case: number, CaseTitle: "摸底登记", Kind: "admission", Stage: "file", Title: "补正", State: record.TaskDone,
			Holder: procedure.Holder{Unit: "XW-TJ", UnitName: "区统计局", Role: procedure.DepartmentClerk}, ClosedAt: &at, ActorName: "示例-孙一", Label: "提交"},
		{ID: w.taskID, Case: number, CaseTitle: "摸底登记", Kind: "admission", Stage: "review", Title: "会审", Does: "填报会审意见", Round: 1,
			State: record.TaskOpen, Holder: finance, Options: options(), Due: &due, Day: "2026-09-23", OpenedAt: at},
	}
	f.copies = []record.Copy{{ID: number + ".5", Case: number, To: procedure.Holder{Unit: "XW-01", UnitName: "梧桐里街道办事处", Role: procedure.StreetOffice}}}
	f.notices = []record.Notice{
		{ID: number + ".n6", Case: number, District: "XW", Title: "方案公示", From: at, Until: "2026-09-20", Objections: "2026-09-21"},
		{ID: "XW.2026.2", District: "XW", Version: "2026.2", ReplacedBy: "2026.3", Title: "社区工作清单（2026.2）", From: at},
	}
	f.lists = []record.ListVersion{
		{District: "XW", Version: "2026.3", Items: []procedure.ListItem{{No: "20", Title: "APP 下载率", Kind: "negative", Keywords: []string{"扫码率"}}, {No: "21", Title: "摸底", Kind: "assist"}}},
		{District: "XW", Version: "2026.2", Items: []procedure.ListItem{{No: "20", Title: "APP 下载率", Kind: "negative"}, {No: "3", Title: "居务公开", Kind: "duty"}}},
	}
	o := Options{
		Reader: f, Commands: f, Drafts: f, Files: f, People: f, Deeds: f.Store, Lists: f, Idempotency: f, Logins: f, Sessions: f.Sessions(), Engine: f, Blobs: f,
		Polling:  polls.Options{Store: noVotes{}, Box: &ballot.Box{}, Keeper: &ballot.Keeper{}, Secret: testSecret()},
		Counting: f.Store, Electorates: f.Store, Retention: f.Store, Terms: f.Store, Registers: f.Store, Indicators: f.Store, Contracts: f.Store,
		Bidding:     bidding.Safe{Store: f.Store, Blobs: f, Key: bidding.Key{3}, Clock: func(time.Time) time.Time { defer f.lock()(); return f.clock.Case(f.now) }},
		Definitions: f.Store, Residents: f.Store, FormReads: formReads{f}, Rehearser: &rehearsing{}, Notifying: w.notifying(), Forecaster: foreseeing{}, SSO: obliging{},
		Operations: Operations{Incidents: f.Store, Views: f.Store, Proposals: f.Store, Batches: f.Store,
			Sweeper: &w.machine, Machine: &w.machine, Starter: &w.machine, Vitals: &w.vitals},
		Catalog: func() []procedure.Procedure { return append([]procedure.Procedure{w.kind}, f.Catalog()...) }, Intakes: map[procedure.Kind]procedure.Intake{"admission": intake{}},
		Now: now, Clock: func() procedure.Clock { defer f.lock()(); return f.clock },
		Demo: true, DemoClock: jumper{f}, DemoPassword: testPassword, DemoFaults: &fakeFaults{},
		Logger: slog.New(slog.NewJSONHandler(&lockedWriter{w: w.log}, nil)),
	}
	for _, c := range change {
		c(&o)
	}
	s, err := New(o)
	require.NoError(t, err)
	s.gate = newGate(cheap())
	s.wall = time.Now
	s.hub.every, s.beat = 2*time.Millisecond, 10*time.Millisecond
	t.Cleanup(s.Close)
	w.s = s
	return w
}

// noVotes is the store of votes where there are none. Those who vote live in polls_world_test.go.
type noVotes struct{ polls.Store }

func (noVotes) HeldPolls(context.Context) ([]string, error) { return nil, nil }

func (noVotes) FailedSendings(context.Context) (map[string][]ballot.Sent, error) { return nil, nil }

func (noVotes) Poll(context.Context, string) (ballot.Poll, error) { return ballot.Poll{}, gone("poll") }

func (noVotes) VoterByCode(context.Context, ballot.Digest) (string, string, error) {
	return "", "", gone("code")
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

// client is a browser: it keeps its cookie.
type client struct {
	t      *testing.T
	h      http.Handler
	cookie string
	head   http.Header
	addr   string
}

func (w *world) client() *client {
	return &client{t: w.t, h: w.s.Handler(), head: http.Header{}, addr: "127.0.0.1:5000"}
}

// as signs somebody in.
func (w *world) as(login string) *client {
	w.t.Helper()
	c := w.client()
	r := c.do(http.MethodPost, "/session", map[string]string{"login": login, "password": testPassword})
	require.Equal(w.t, http.StatusOK, r.Code, r.Body.String())
	return c
}

var keys atomic.Int64

func newKey() string { return fmt.Sprintf("key-%016d", keys.Add(1)) }

// do sends a request with a fresh key. The body is JSON, raw text, or nothing.
func (c *client) do(method, path string, body any, heads ...string) *httptest.ResponseRecorder {
	c.t.Helper()
	return c.keyed(newKey(), method, path, body, heads...)
}

func (c *client) keyed(key, method, path string, body any, heads ...string) *httptest.ResponseRecorder {
	c.t.Helper()
	var reader io.Reader
	switch b := body.(type) {
	case nil:
	case string:
		reader = strings.NewReader(b)
	case []byte:
		reader = bytes.NewReader(b)
	default:
		raw, err := json.Marshal(b)
		require.NoError(c.t, err)
		reader = bytes.NewReader(raw)
	}
	r := httptest.NewRequestWithContext(c.t.Context(), method, rest.Prefix+path, reader)
	r.RemoteAddr = c.addr
	r.Header = c.head.Clone()
	if body != nil {
		r.Header.Set("Content-Type", "application/json")
	}
	if key != "" {
		r.Header.Set(rest.KeyHeader, key)
	}
	if c.cookie != "" {
		r.Header.Set("Cookie", c.cookie)
	}
	for i := 0; i+1 < len(heads); i += 2 {
		r.Header.Set(heads[i], heads[i+1])
	}
	rec := httptest.NewRecorder()
	c.h.ServeHTTP(rec, r)
	for _, k := range rec.Result().Cookies() {
		c.cookie = k.Name + "=" + k.Value
	}
	return rec
}

// read decodes an answer.
func read[T any](t *testing.T, r *httptest.ResponseRecorder) T {
	t.Helper()
	var v T
	require.NoError(t, json.Unmarshal(r.Body.Bytes(), &v), r.Body.String())
	return v
}

// refusedWith proves that an answer is a problem in Chinese with a status and a code.
func refusedWith(t *testing.T, r *httptest.ResponseRecorder, status int, code string) rest.Problem {
	t.Helper()
	require.Equal(t, status, r.Code, r.Body.String())
	require.Equal(t, rest.ProblemType, r.Header().Get("Content-Type"))
	p := read[rest.Problem](t, r)
	require.Equal(t, code, p.Code, r.Body.String())
	require.Equal(t, status, p.Status)
	require.Equal(t, procedure.FullStop(p.Detail), p.Detail, "a sentence ends with a full stop")
	require.Truef(t, chinese(p.Detail) && chinese(p.Title), "%q is not Chinese", p.Detail)
	return p
}

func chinese(s string) bool {
	return strings.ContainsFunc(s, func(r rune) bool { return r >= 0x4e00 && r <= 0x9fff })
}

func (w *world) taskPath(id string) string { return "/tasks/" + id }
