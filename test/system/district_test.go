package system

import (
	"encoding/json"
	"net/http"
	"net/url"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/app/demo"
	"gongzhi/calendar"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/record"
	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
)

// town is 星梧区 as its people see it through one program. Sessions are opened when somebody is needed first.
type town struct {
	base, password string
	script         *script // is played while a period passes; may be nil

	mu     sync.Mutex
	people map[string]*person
}

func newTown(base, password string) *town {
	return &town{base: base, password: password, people: map[string]*person{}}
}

// moved is the same town, with its sessions, behind another program.
func (w *town) moved(base string) *town {
	w.mu.Lock()
	defer w.mu.Unlock()
	next := newTown(base, w.password)
	for login, p := range w.people {
		next.people[login] = p.at(base)
	}
	return next
}

func (w *town) as(t *testing.T, login string) *person {
	t.Helper()
	p, err := w.person(login)
	require.NoError(t, err)
	return p
}

func (w *town) person(login string) (*person, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if p := w.people[login]; p != nil {
		return p, nil
	}
	p, err := signIn(w.base, login, w.password)
	if err == nil {
		w.people[login] = p
	}
	return p, err
}

// startDemo starts `gongzhi up --demo` on a folder.
func startDemo(t *testing.T, env []string, dir string, flags ...string) (*program, *town) {
	t.Helper()
	p := up(t, env, dir, append([]string{"--demo"}, flags...)...)
	return p, newTown(p.url, demo.Password)
}

// demonstration starts a fresh demo.
func demonstration(t *testing.T, flags ...string) (*program, *town) {
	t.Helper()
	return startDemo(t, nil, t.TempDir(), flags...)
}

// restart starts a stopped demo again. The town keeps its sessions.
func (w *town) restart(t *testing.T, dir string) (*program, *town) {
	t.Helper()
	p := up(t, nil, dir, "--demo")
	return p, w.moved(p.url)
}

// detail is the page of a case.
type detail = apiclient.CaseDetail

// look reads a case as the operator, who sees the whole district.
func (w *town) look(t *testing.T, number string) detail {
	t.Helper()
	var d detail
	w.as(t, "ops.bai").get(t, "/cases/"+url.PathEscape(number), &d)
	return d
}

func (w *town) events(t *testing.T, number string) []procedure.Event {
	t.Helper()
	var events []procedure.Event
	w.as(t, "ops.bai").get(t, "/cases/"+url.PathEscape(number)+"/events?limit=500", &events)
	return events
}

// requireWhole has the auditor verify the record of a case.
func (w *town) requireWhole(t *testing.T, number string) {
	t.Helper()
	var v record.Verification
	w.as(t, "audit.dou").get(t, "/cases/"+number+"/verify", &v)
	require.True(t, v.IsIntact(), "%+v", v)
}

// result is what a write is answered with.
type result = apiclient.Result

// file files an application that has to be taken at once, and returns its number.
func (w *town) file(t *testing.T, login string, kind procedure.Kind, form any) string {
	t.Helper()
	var r result
	got := w.as(t, login).post(t, "/cases", filing(kind, form), &r)
	require.Equal(t, http.StatusCreated, got.Status, "%s", got)
	require.NotEmpty(t, r.Number)
	return r.Number
}

func filing(kind procedure.Kind, form any) map[string]any {
	return map[string]any{"kind": kind, "form": form, "files": []string{}}
}

// task waits for the open task of a stage in the hands of somebody's post.
func (w *town) task(t *testing.T, number, stage, login string) record.Task {
	t.Helper()
	seat := w.as(t, login).seat
	require.NotZero(t, seat, "%s has no post in the demo", login)
	var found record.Task
	eventually(t, "a task of "+stage+" for "+login+" in "+number, settleLimit, func() bool {
		var open bool
		found, open = w.look(t, number).OpenTask(stage, seat.Unit, seat.Role)
		return open
	})
	return found
}

func actions(task string) string { return "/tasks/" + url.PathEscape(task) + "/actions" }

func decision(a procedure.Answer, opinion string, files ...string) map[string]any {
	body := map[string]any{"action": procedure.ActAnswer, "answer": a}
	if opinion != "" {
		body["opinion"] = opinion
	}
	if len(files) > 0 {
		body["files"] = files
	}
	return body
}

// answer has somebody answer a task of a stage, and waits until that is done. On a busy machine the API
// answers 202 first.
func (w *town) answer(t *testing.T, login, number, stage string, a procedure.Answer, opinion string, files ...string) {
	t.Helper()
	task := w.task(t, number, stage, login)
	p := w.as(t, login)
	got := p.do(t, request{Method: "POST", Path: actions(task.ID), Body: decision(a, opinion, files...)})
	require.Contains(t, []int{http.StatusOK, http.StatusAccepted}, got.Status, "%s: %s", stage, got)
	if got.Status == http.StatusOK {
		return
	}
	var r result
	got.read(t, &r)
	eventually(t, stage+" is answered", sweepLimit, func() bool {
		return state(t, p, r.Command).State != record.CommandPending
	})
	require.Equal(t, record.CommandDone, state(t, p, r.Command).State, stage)
}

// attach uploads a payment voucher.
func (w *town) attach(t *testing.T, login string) string {
	t.Helper()
	var a record.Attachment
	r := w.as(t, login).expect(t, http.StatusOK, upload("拨付凭证.pdf", voucher))
	r.read(t, &a)
	return a.ID
}

var voucher = []byte(sampleform.PDF)

// jump moves the demonstration's time.
func (w *town) jump(t *testing.T, to time.Time) {
	t.Helper()
	w.as(t, "ops.bai").post(t, "/clock/jump", map[string]any{"to": to.In(calendar.Zone).Format(time.RFC3339)}, nil)
}

// moment is a time of day in 星梧区.
func moment(t *testing.T, text string) time.Time {
	t.Helper()
	m, err := time.ParseInLocation("2006-01-02 15:04", text, calendar.Zone)
	require.NoError(t, err)
	return m
}

// application is the sample application under another title.
func application(title string, communities ...string) admission.Form {
	f := sampleform.Admission()
	f.Title = title
	if len(communities) > 0 {
		f.Communities = communities
	}
	return f
}

// tree is a form as JSON that a test may spoil.
func tree(t *testing.T, form any) map[string]any {
	t.Helper()
	var m map[string]any
	require.NoError(t, json.Unmarshal(mustJSON(t, form), &m))
	return m
}
