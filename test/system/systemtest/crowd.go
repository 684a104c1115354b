package systemtest

import (
	crand "crypto/rand"
	"encoding/json"
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

// Busy lets a crowd work until it is stopped.
func Busy(t *testing.T, w *Town) (k *Crowd, stop func()) {
	var over atomic.Bool
	var working sync.WaitGroup
	k = &Crowd{Town: w, Over: over.Load, Strike: func() {}, Form: Soon}
	seed := Random(t).Uint64()
	working.Go(func() { k.Work(seed) })
	stop = func() { over.Store(true); working.Wait() }
	t.Cleanup(stop)
	return k, stop
}

// More waits until so many further writes are acknowledged, and gives all so far.
func (c *Crowd) More(t *testing.T, n int) (written []Acknowledged) {
	t.Helper()
	count := func() int { c.Mu.Lock(); defer c.Mu.Unlock(); written = c.Written; return len(written) }
	n += count()
	Eventually(t, "the crowd works on", SweepLimit, func() bool { return count() >= n })
	return written
}

// Repeat sends what got no answer again, with its key: it is done once, or refused because somebody else was first.
func (c *Crowd) Repeat(t *testing.T) (written []Acknowledged) {
	t.Helper()
	for _, u := range c.Unknown {
		r := u.person.Do(t, u.Request)
		switch {
		case r.Status == http.StatusConflict && r.Says("task.closed"):
		default:
			require.Less(t, r.Status, 300, "%s", r)
			written = append(written, Acknowledged{u.Request.Key, u.person.Login, r.Status, ""})
		}
	}
	return written
}

// Crowd works on the cases of a town until its program dies: one files, the others answer what lies before them.
type Crowd struct {
	Town *Town
	// sent counts the writes that were begun; the program is killed when it has reached a number, and
	// acknowledged something.
	sent   atomic.Int64
	After  int64
	Strike func()
	struck sync.Once
	Form   func(title string) admission.Form // what is filed; nil: an application of the demonstration
	// Over ends the work of a crowd whose program lives on, while what it stands on is killed; nil: the program dies.
	Over func() bool

	Mu       sync.Mutex
	Written  []Acknowledged
	Unknown  []unanswered
	Refused  int
	Failures []string
}

// unanswered is a write of which nobody knows what came of it.
type unanswered struct {
	person  *Person
	Request apiclient.Request
}

// LeftAlone is the title of the case that nobody works on: its timer must fire in the end.
const LeftAlone = "无人办理的一件"

// Workers are the logins of the members of a crowd who answer tasks.
var Workers = []string{"office.qian", "office.xu", "jd01.jin", "jd02.wei", "sq0101.tao", "sq0201.xie"}

// Work returns when every member has lost the program.
func (c *Crowd) Work(seed uint64) {
	var all sync.WaitGroup
	all.Go(func() {
		c.loop("tjj.sun", rand.New(rand.NewPCG(seed, 0)), func(p *Person, r *rand.Rand) (string, any, bool) {
			f := Application("一件", "0101", "0201")
			if c.Form != nil {
				f = c.Form("一件")
			}
			return "/cases", Filing(admission.Kind, f), true
		})
	})
	for i, login := range Workers {
		all.Go(func() { c.loop(login, rand.New(rand.NewPCG(seed, uint64(i+1))), c.next) })
	}
	all.Wait()
}

// loop repeats one member's work until no answer comes any more.
func (c *Crowd) loop(login string, r *rand.Rand, next func(*Person, *rand.Rand) (path string, body any, ok bool)) {
	p, err := c.Town.Person(login)
	if err != nil {
		c.note(login + ": " + err.Error())
		return
	}

	again := time.Tick(50 * time.Millisecond) // whoever has nothing to do leaves the machine to the programs
	for c.Over == nil || !c.Over() {
		path, body, ok := next(p, r)
		if !ok {
			if _, err := p.Send(apiclient.Request{Method: "GET", Path: "/session"}); err != nil {
				return
			}
			<-again
			continue
		}
		if c.sent.Add(1) >= c.After && c.promised() {
			c.struck.Do(func() { time.AfterFunc(time.Duration(r.IntN(20_000))*time.Microsecond, c.Strike) })
		}
		if !c.write(p, path, body) {
			return
		}
		for c.Over != nil && !c.Over() && away(p) { // one write each is enough to lose
			<-again
		}
	}
}

// away tells whether the program cannot ask its database.
func away(p *Person) bool {
	r, err := p.Send(apiclient.Request{Method: "GET", Path: "/session"})
	return err == nil && r.Status == http.StatusServiceUnavailable
}

// next picks one of somebody's open tasks.
func (c *Crowd) next(p *Person, r *rand.Rand) (string, any, bool) {
	got, err := p.Send(apiclient.Request{Method: "GET", Path: "/tasks?limit=20"})
	if err != nil || got.Status != http.StatusOK {
		return "", nil, false
	}

	var page struct{ Items []struct{ Task record.Task } }
	if json.Unmarshal(got.Body, &page) != nil {
		return "", nil, false
	}

	todo := slices.DeleteFunc(page.Items, func(x struct{ Task record.Task }) bool {
		return x.Task.CaseTitle == LeftAlone
	})
	if len(todo) == 0 {
		return "", nil, false
	}

	task := todo[r.IntN(len(todo))].Task
	return ActionsPath(task.ID), Decision(forward(task), "已阅，同意"), true
}

// forward is the answer by which a case goes on.
func forward(task record.Task) procedure.Answer {
	for _, o := range task.Options {
		if o.Effect == procedure.Forward && !o.Danger {
			return o.Answer
		}
	}
	return ""
}

// write sends one write and remembers what was promised. It is false when no answer came.
func (c *Crowd) write(p *Person, path string, body any) bool {
	q := apiclient.Request{Method: "POST", Path: path, Body: body, Key: crand.Text()}
	r, err := p.Send(q)
	c.Mu.Lock()
	defer c.Mu.Unlock()

	var done apiclient.Result
	switch {
	case err != nil:
		c.Unknown = append(c.Unknown, unanswered{p, q})
		return false
	case c.Over != nil && r.Status == http.StatusServiceUnavailable && servertest.Chinese(r.Refusal().Detail):
		c.Unknown = append(c.Unknown, unanswered{p, q})
	case r.Fault() != "":
		c.Failures = append(c.Failures, r.Fault())
	case r.Status >= 400:
		c.Refused++
	case json.Unmarshal(r.Body, &done) != nil:
		c.Failures = append(c.Failures, "not readable: "+r.String())
	default:
		c.Written = append(c.Written, Acknowledged{q.Key, p.Login, r.Status, done.Number})
	}

	return true
}

// promised tells whether anything was acknowledged yet: without it there is nothing to lose.
func (c *Crowd) promised() bool {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	return len(c.Written) > 0
}

func (c *Crowd) note(failure string) {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	c.Failures = append(c.Failures, failure)
}

// GoOn acts on every open case, and waits until every action is done.
func GoOn(t *testing.T, w *Town) {
	t.Helper()
	var page struct{ Items []record.Case }
	w.As(t, "ops.bai").Get(t, "/cases?open=true&limit=200", &page)

	promised := map[string]*Person{}
	for _, c := range page.Items {
		if c.Title == LeftAlone {
			continue
		}

		task, login := inCourt(t, w, c.Number)
		if login == "" {
			continue
		}
		p := w.As(t, login)

		got := p.Do(t, apiclient.Request{Method: "POST", Path: ActionsPath(task.ID), Body: goAhead(t, w, login, task)})
		// A command that got no answer before the program died may be the task's answer by now.
		if got.Status == http.StatusConflict && got.Says("task.closed") {
			continue
		}

		require.Contains(t, []int{http.StatusOK, http.StatusAccepted}, got.Status, "%s does not go on: %s",
			c.Number, got)
		var r apiclient.Result
		got.Read(t, &r)
		promised[r.Command] = p
	}

	// The engine gives a dead worker's work to the next one after some seconds; until then an action is a promise.
	for command, p := range promised {
		Eventually(t, p.Login+"'s action "+command+" is done", SweepLimit, func() bool {
			v := CommandState(t, p, command)
			if v.State == record.CommandRefused {
				require.Contains(t, []string{"task.closed"}, v.Code, "%+v", v)
			}
			return v.State != record.CommandPending
		})
	}
}

// inCourt waits for an open task of a case, and finds whose it is; nobody's when the case has ended.
func inCourt(t *testing.T, w *Town, number string) (task record.Task, login string) {
	t.Helper()
	Eventually(t, number+" lies in somebody's court", SweepLimit, func() bool {
		d := w.Look(t, number)
		for _, x := range d.Tasks {
			for _, person := range demo.People() {
				if x.State == record.TaskOpen &&
					person.Posts[0] == (demo.Seat{Unit: x.Holder.Unit, Role: x.Holder.Role}) {
					task, login = x, person.Login
					return true
				}
			}
		}
		return !d.Case.State.Open()
	})
	return task, login
}

func goAhead(t *testing.T, w *Town, login string, task record.Task) map[string]any {
	t.Helper()
	for _, o := range task.Options {
		if o.Answer == forward(task) && o.Attachment {
			return Decision(o.Answer, "同意", w.Attach(t, login))
		}
	}
	return Decision(forward(task), "同意")
}
