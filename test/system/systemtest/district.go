package systemtest

import (
	"encoding/json"
	"net/http"
	"net/url"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/sampleform"
)

// Town is 星梧区 as its people see it through one program. Sessions are opened when somebody is needed first.
type Town struct {
	Base, Password string
	// Meanwhile does what is due before a moment, when a test lets a period pass until then. It may be nil.
	Meanwhile func(t *testing.T, before time.Time)

	mu     sync.Mutex
	people map[string]*Person
}

// NewTown returns the town behind an address. All its people have the same password.
func NewTown(base, password string) *Town {
	return &Town{Base: base, Password: password, people: map[string]*Person{}}
}

// Moved is the same town, with its sessions, behind another program.
func (w *Town) Moved(base string) *Town {
	w.mu.Lock()
	defer w.mu.Unlock()
	next := NewTown(base, w.Password)
	for login, p := range w.people {
		next.people[login] = p.At(base)
	}
	return next
}

// As returns a person with a session, and fails the test if signing in fails.
func (w *Town) As(t *testing.T, login string) *Person {
	t.Helper()
	p, err := w.Person(login)
	require.NoError(t, err)
	return p
}

// Person is [Town.As] for goroutines that may not fail the test.
func (w *Town) Person(login string) (*Person, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if p := w.people[login]; p != nil {
		return p, nil
	}
	p, err := SignIn(w.Base, login, w.Password)
	if err == nil {
		w.people[login] = p
	}
	return p, err
}

// StartDemo starts `gongzhi up --demo` on a folder.
func StartDemo(t *testing.T, env []string, dir string, flags ...string) (*Program, *Town) {
	t.Helper()
	p := Up(t, env, dir, append([]string{"--demo"}, flags...)...)
	return p, NewTown(p.URL, demo.Password)
}

// Demonstration starts a fresh demo.
func Demonstration(t *testing.T, flags ...string) (*Program, *Town) {
	t.Helper()
	return StartDemo(t, nil, t.TempDir(), flags...)
}

// Restart starts a stopped demo again. The town keeps its sessions.
func (w *Town) Restart(t *testing.T, dir string) (*Program, *Town) {
	t.Helper()
	p := Up(t, nil, dir, "--demo")
	return p, w.Moved(p.URL)
}

// Look reads a case as the operator, who sees the whole district.
func (w *Town) Look(t *testing.T, number string) apiclient.CaseDetail {
	t.Helper()
	var d apiclient.CaseDetail
	w.As(t, "ops.bai").Get(t, "/cases/"+url.PathEscape(number), &d)
	return d
}

// Events reads the first 500 events of a case as the operator.
func (w *Town) Events(t *testing.T, number string) []procedure.Event {
	t.Helper()
	var events []procedure.Event
	w.As(t, "ops.bai").Get(t, "/cases/"+url.PathEscape(number)+"/events?limit=500", &events)
	return events
}

// RequireWhole has the auditor verify the record of a case.
func (w *Town) RequireWhole(t *testing.T, number string) {
	t.Helper()
	var v record.Verification
	w.As(t, "audit.dou").Get(t, "/cases/"+number+"/verify", &v)
	require.True(t, v.IsIntact(), "%+v", v)
}

// File files an application that has to be taken at once, and returns its number.
func (w *Town) File(t *testing.T, login string, kind procedure.Kind, form any) string {
	t.Helper()
	var r apiclient.Result
	got := w.As(t, login).Post(t, "/cases", Filing(kind, form), &r)
	require.Equal(t, http.StatusCreated, got.Status, "%s", got)
	require.NotEmpty(t, r.Number)
	return r.Number
}

// Filing is the body of a request that files a case without attachments.
func Filing(kind procedure.Kind, form any) map[string]any {
	return map[string]any{"kind": kind, "form": form, "files": []string{}}
}

// Task waits for the open task of a stage in the hands of somebody's post.
func (w *Town) Task(t *testing.T, number, stage, login string) record.Task {
	t.Helper()
	seat := w.As(t, login).seat
	require.NotZero(t, seat, "%s has no post in the demo", login)
	var found record.Task
	Eventually(t, "a task of "+stage+" for "+login+" in "+number, SettleLimit, func() bool {
		var open bool
		found, open = w.Look(t, number).OpenTask(stage, seat.Unit, seat.Role)
		return open
	})
	return found
}

// ActionsPath is the path to which actions on a task are sent.
func ActionsPath(task string) string { return "/tasks/" + url.PathEscape(task) + "/actions" }

// Decision is the body of a request that answers a task.
func Decision(a procedure.Answer, opinion string, files ...string) map[string]any {
	body := map[string]any{"action": procedure.ActAnswer, "answer": a}
	if opinion != "" {
		body["opinion"] = opinion
	}
	if len(files) > 0 {
		body["files"] = files
	}
	return body
}

// Answer has somebody answer a task of a stage, and waits until that is done. On a busy machine the API
// answers 202 first.
func (w *Town) Answer(t *testing.T, login, number, stage string, a procedure.Answer, opinion string, files ...string) {
	t.Helper()
	task := w.Task(t, number, stage, login)
	p := w.As(t, login)
	got := p.Do(t, apiclient.Request{Method: "POST", Path: ActionsPath(task.ID), Body: Decision(a, opinion, files...)})
	require.Contains(t, []int{http.StatusOK, http.StatusAccepted}, got.Status, "%s: %s", stage, got)
	if got.Status == http.StatusOK {
		return
	}
	var r apiclient.Result
	got.Read(t, &r)
	Eventually(t, stage+" is answered", SweepLimit, func() bool {
		return CommandState(t, p, r.Command).State != record.CommandPending
	})
	require.Equal(t, record.CommandDone, CommandState(t, p, r.Command).State, stage)
}

// Attach uploads a payment voucher.
func (w *Town) Attach(t *testing.T, login string) string {
	t.Helper()
	var a record.Attachment
	r := w.As(t, login).Expect(t, http.StatusOK, Upload("拨付凭证.pdf", Voucher))
	r.Read(t, &a)
	return a.ID
}

// Voucher is the content of the file that [Town.Attach] uploads.
var Voucher = []byte(sampleform.PDF)

// Jump moves the demonstration's time.
func (w *Town) Jump(t *testing.T, to time.Time) {
	t.Helper()
	w.As(t, "ops.bai").Post(t, "/clock/jump", map[string]any{"to": to.In(calendar.Zone).Format(time.RFC3339)}, nil)
}

// Moment is a time of day in 星梧区.
func Moment(t *testing.T, text string) time.Time {
	t.Helper()
	m, err := time.ParseInLocation("2006-01-02 15:04", text, calendar.Zone)
	require.NoError(t, err)
	return m
}

// Application is the sample application under another title.
func Application(title string, communities ...string) admission.Form {
	f := sampleform.Admission()
	f.Title = title
	if len(communities) > 0 {
		f.Communities = communities
	}
	return f
}

func MustJSON(t *testing.T, v any) []byte {
	t.Helper()
	b, err := json.Marshal(v)
	require.NoError(t, err)
	return b
}

// Now is the demonstration's time.
func (w *Town) Now(t *testing.T) time.Time {
	t.Helper()
	var clock struct{ Now time.Time }
	w.As(t, "ops.bai").Get(t, "/clock", &clock)
	return clock.Now
}
