package servertest

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store"
)

// Fake is the real store with in-memory cases, engine and blob store in front of it. Its methods implement the
// services' interfaces and nothing more.
type Fake struct {
	*store.Store
	mu         sync.Mutex
	Now        time.Time
	Clock      procedure.Clock
	CaseRows   map[string]record.Case
	Paths      map[string]string // of the initiator's unit
	TaskRows   []record.Task
	CopyRows   []record.Copy
	Deadlines  map[string][]record.Deadline
	EventRows  map[string][]procedure.Event
	Filed      record.Filing // of every case; without a form: a plain one
	Commands   map[string]record.Command
	Blobs      map[string][]byte
	ListRows   []record.ListVersion
	NoticeRows []record.Notice
	Waits      []record.Wait       // open ones
	Asked      record.NoticeFilter // last
	changes    []record.Change
	Sent       []record.Command
	// OnSend, if set, is the fake engine's response to a command. By default every command succeeds.
	OnSend   func(c record.Command) (procedure.Receipt, error)
	Broken   error  // what every case read fails with
	Starting error  // what StartCase refuses with
	Form     []byte // of the last filing
	Figures  figures
}

func newFake() *Fake {
	return &Fake{
		CaseRows: map[string]record.Case{}, Paths: map[string]string{},
		Deadlines: map[string][]record.Deadline{}, EventRows: map[string][]procedure.Event{}, Commands: map[string]record.Command{},
		Blobs: map[string][]byte{},
	}
}

func gone(what string) error {
	return procedure.Errorf(procedure.NotFound, what+".not_found", "没有找到。")
}

// Lock locks the fake and returns the function that unlocks it.
func (f *Fake) Lock() func() { f.mu.Lock(); return f.mu.Unlock }

func (f *Fake) sees(scope record.Scope, number string) bool {
	return slices.ContainsFunc(scope, func(g record.Grant) bool {
		if !f.about(g, number) {
			return false
		}
		return g.Everything || slices.ContainsFunc(g.Paths, func(p string) bool { return strings.HasPrefix(f.Paths[number], p) }) ||
			slices.ContainsFunc(f.TaskRows, func(t record.Task) bool { return t.Case == number && holds(g, t.Holder) })
	})
}

// about reports whether a case is of the procedures of a grant.
func (f *Fake) about(g record.Grant, number string) bool {
	return len(g.Kinds) == 0 || slices.Contains(g.Kinds, f.CaseRows[number].Kind)
}

func (f *Fake) holds(scope record.Scope, number string, h procedure.Holder) bool {
	return slices.ContainsFunc(scope, func(g record.Grant) bool { return f.about(g, number) && holds(g, h) })
}

func holds(g record.Grant, h procedure.Holder) bool {
	return slices.ContainsFunc(g.Holders, func(s procedure.Holder) bool {
		return h.User != "" && s.User == h.User || h.User == "" && s.Unit == h.Unit && s.Role == h.Role && s.Role != ""
	})
}

func (f *Fake) Case(_ context.Context, scope record.Scope, number string) (record.Case, error) {
	defer f.Lock()()
	if f.Broken != nil {
		return record.Case{}, f.Broken
	}
	c, ok := f.CaseRows[number]
	if !ok || !f.sees(scope, number) {
		return record.Case{}, gone("case")
	}
	return c, nil
}

func (f *Fake) Cases(_ context.Context, scope record.Scope, _ record.CaseFilter) (record.Page[record.Case], error) {
	defer f.Lock()()
	var p record.Page[record.Case]
	for n, c := range f.CaseRows {
		if f.sees(scope, n) {
			p.Items = append(p.Items, c)
		}
	}
	slices.SortFunc(p.Items, func(a, b record.Case) int { return strings.Compare(a.Number, b.Number) })
	return p, nil
}

func (f *Fake) CaseTasks(_ context.Context, number string) ([]record.Task, error) {
	defer f.Lock()()
	return slices.DeleteFunc(slices.Clone(f.TaskRows), func(t record.Task) bool { return t.Case != number }), nil
}

func (f *Fake) CaseDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error) {
	c, err := f.Case(ctx, scope, number)
	if err != nil {
		return record.Desk{}, err
	}
	defer f.Lock()()
	d := record.Desk{Case: c, Stages: []record.Stage{{Stage: "file", Title: "申请", Round: 1}, {Stage: "review", Title: "会审", Round: 1}}}
	for _, t := range f.TaskRows {
		if t.Case == number {
			d.Tasks = append(d.Tasks, t)
		}
	}
	return d, nil
}

func (f *Fake) CaseDeadlines(_ context.Context, number string) ([]record.Deadline, error) {
	defer f.Lock()()
	return slices.Clone(f.Deadlines[number]), nil
}

func (f *Fake) CaseWaits(context.Context, string) ([]record.Wait, error) { return nil, nil }

func (f *Fake) OpenWaits(_ context.Context, numbers []string) ([]record.Wait, error) {
	return slices.DeleteFunc(slices.Clone(f.Waits), func(w record.Wait) bool { return !slices.Contains(numbers, w.Case) }), nil
}

func (f *Fake) CaseCopies(_ context.Context, number string) ([]record.Copy, error) {
	defer f.Lock()()
	return slices.DeleteFunc(slices.Clone(f.CopyRows), func(c record.Copy) bool { return c.Case != number }), nil
}

func (f *Fake) CaseNotices(context.Context, string) ([]record.Notice, error) {
	return f.NoticeRows, nil
}

func (f *Fake) CaseFiling(_ context.Context, number string) (record.Filing, error) {
	if f.Filed.Form != nil {
		return f.Filed, nil
	}
	return record.Filing{Case: number, Form: []byte(`{"title":"x"}`)}, nil
}

func (f *Fake) CaseForm(ctx context.Context, number string) (json.RawMessage, error) {
	filing, err := f.CaseFiling(ctx, number)
	return filing.Form, err
}

func (f *Fake) Events(_ context.Context, number string, after int64, limit int) ([]procedure.Event, error) {
	defer f.Lock()()
	all := f.EventRows[number]
	all = all[min(int(after), len(all)):]
	if limit <= 0 {
		limit = len(all)
	}
	return slices.Clone(all[:min(limit, len(all))]), nil
}

func (f *Fake) VerifyCase(_ context.Context, number string) (record.Verification, error) {
	defer f.Lock()()
	v := record.Verification{Case: number}
	for _, e := range f.EventRows[number] {
		if e.Seq != v.Events+1 || e.Prev != v.Head || e.Sum() != e.Hash {
			v.Broken = append(v.Broken, record.Break{Seq: e.Seq, Why: "内容与校验值不符"})
		}
		v.Events, v.Head = e.Seq, e.Hash
	}
	return v, nil
}

func (f *Fake) Task(_ context.Context, scope record.Scope, id string) (record.Task, error) {
	defer f.Lock()()
	for _, t := range f.TaskRows {
		if t.ID == id && f.sees(scope, t.Case) {
			return t, nil
		}
	}
	return record.Task{}, gone("task")
}

func (f *Fake) Tasks(_ context.Context, scope record.Scope, _ record.TaskFilter) (record.Page[record.Task], error) {
	defer f.Lock()()
	var p record.Page[record.Task]
	for _, t := range f.TaskRows {
		if f.holds(scope, t.Case, t.Holder) {
			p.Items = append(p.Items, t)
		}
	}
	return p, nil
}

func (f *Fake) Counts(_ context.Context, scope record.Scope, _ string) (record.Counts, error) {
	defer f.Lock()()
	var c record.Counts
	for _, t := range f.TaskRows {
		if f.holds(scope, t.Case, t.Holder) && t.Unfinished() {
			c.Todo++
		}
	}
	return c, nil
}

func (f *Fake) Copies(_ context.Context, scope record.Scope, _ bool, _ string, _ int) (record.Page[record.Copy], error) {
	defer f.Lock()()
	return record.Page[record.Copy]{Items: slices.DeleteFunc(slices.Clone(f.CopyRows), func(c record.Copy) bool { return !f.holds(scope, c.Case, c.To) })}, nil
}

func (f *Fake) BringList(_ context.Context, v record.ListVersion) (record.ListVersion, error) {
	defer f.Lock()()
	v.Version = "2026.9"
	f.ListRows = append([]record.ListVersion{v}, f.ListRows...)
	return v, nil
}

func (f *Fake) Lists(context.Context, string) ([]record.ListVersion, error) {
	return slices.Clone(f.ListRows), nil
}

func (f *Fake) List(_ context.Context, district, version string) (record.ListVersion, error) {
	for _, l := range f.ListRows {
		if l.District == district && (version == "" || l.Version == version) {
			return l, nil
		}
	}
	return record.ListVersion{}, gone("list")
}

func (f *Fake) Command(_ context.Context, id string) (record.Command, error) {
	defer f.Lock()()
	c, ok := f.Commands[id]
	if !ok {
		return record.Command{}, gone("command")
	}
	return c, nil
}

func (f *Fake) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

func (f *Fake) RunningDeadlines(context.Context, record.Scope) ([]record.RunningDeadline, error) {
	defer f.Lock()()
	var out []record.RunningDeadline
	for _, number := range slices.Sorted(maps.Keys(f.Deadlines)) {
		for _, d := range f.Deadlines[number] {
			if d.State == "running" {
				d.Case = number
				out = append(out, record.RunningDeadline{Deadline: d})
			}
		}
	}
	return out, nil
}

func (f *Fake) Changes(_ context.Context, after int64, limit int) ([]record.Change, error) {
	defer f.Lock()()
	var out []record.Change
	for _, c := range f.changes {
		if c.ID > after && len(out) < limit {
			out = append(out, c)
		}
	}
	return out, nil
}

func (f *Fake) LastChange(context.Context) (int64, error) {
	defer f.Lock()()
	last := int64(0)
	for _, c := range f.changes {
		last = max(last, c.ID)
	}
	return last, nil
}

func (f *Fake) Visible(_ context.Context, scope record.Scope, numbers []string) (map[string]bool, error) {
	defer f.Lock()()
	seen := map[string]bool{}
	for _, n := range numbers {
		seen[n] = f.sees(scope, n)
	}
	return seen, nil
}

func (f *Fake) Audience(context.Context, []string) (*record.Audience, error) { return nil, nil }

func (f *Fake) NextDue(context.Context) (time.Time, bool, error) {
	return f.Now.Add(time.Hour), true, nil
}

func (f *Fake) Ping(context.Context) error { return f.Broken }
