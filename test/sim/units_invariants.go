package sim

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Quiet tells whether no timer fires during the next requests, so that whatever changes is their doing.
func (w *World) Quiet() bool {
	next, timed := w.Engine.NextTimer()
	soon := w.Now().Add(time.Minute)
	return (!timed || next.After(soon)) && soon.Before(w.Today().AddDays(1).Start())
}

// page reads a case as it is now, without running its invariants.
func (c *Case) page() (page cases.CaseDetail) {
	c.W.Auditor.Get("/cases/" + c.Number).Into(&page)
	return page
}

// unitsState is what a change of a unit may touch. The keys say what the JSON is of.
type unitsState struct {
	staff   map[string]string // the tree, the people of both units, the administration's log
	running map[string]string
	closed  map[string]string
	tasks   []cases.TaskView // the open ones
}

// closedCasesRead bounds the closed cases that are read around a change: the newest.
const closedCasesRead = 3

func (w *World) readUnits(change UnitChange) unitsState {
	s := unitsState{staff: map[string]string{}, running: map[string]string{}, closed: map[string]string{}}
	s.staff["/units"] = string(w.Admin.Get("/units").Must().Body)
	s.staff["the log"] = string(w.Auditor.Get("/deeds?kind=unit").Must().Body)
	for _, u := range w.units() {
		if u.Code == change.Unit || u.Code == change.To {
			s.staff["the people of "+u.Code] = string(w.Admin.Get("/units/" + u.Code + "/people").Must().Body)
		}
	}

	text := func(parts ...any) string {
		raw, _ := json.Marshal(parts) // they were read from JSON
		return string(raw)
	}

	for _, c := range slices.Backward(w.Cases) {
		if !c.Open() && len(s.closed) == closedCasesRead {
			continue
		}

		page := c.page()
		if c.Open() {
			s.running[c.Number] = text(page.Case, page.Head)
			s.tasks = append(s.tasks, slices.DeleteFunc(page.Tasks, func(t cases.TaskView) bool {
				return t.State != record.TaskOpen
			})...)
			continue
		}

		var notices []record.Notice
		for _, n := range page.Notices {
			notices = append(notices, n.Notice)
		}
		events := w.Auditor.Get(fmt.Sprintf("/cases/%s/events?limit=%d", c.Number, eventsPerPage)).Must().Body
		s.closed[c.Number] = text(page.Case, page.Sentence, page.Stages, page.Tasks, page.Copies, page.Filing, notices,
			json.RawMessage(events))
	}

	return s
}

// checkUnchanged: a preview, and a change that is refused, leave everything as it was.
func (w *World) checkUnchanged(rule string, before, after unitsState) {
	w.checkSame(rule, before.staff, after.staff)
	w.checkSame(rule, before.running, after.running)
	w.checkSame(rule, before.closed, after.closed)
}

func (w *World) checkSame(rule string, before, after map[string]string) {
	for _, key := range slices.Sorted(maps.Keys(before)) {
		was, is := []rune(before[key]), []rune(after[key])
		if slices.Equal(was, is) {
			continue
		}
		n := 0
		for n < min(len(was), len(is)) && was[n] == is[n] {
			n++
		}
		around := func(text []rune) string { return string(text[max(0, n-60):min(len(text), n+40)]) }
		w.Failf(rule, "", "%s was …%s…, and is …%s…", key, around(was), around(is))
	}
}

// checkUnitChange: the tree shows the change, closed cases read as before, and every open task is still open, on
// somebody's desk or reported as unmanned.
func (w *World) checkUnitChange(before, after unitsState) {
	var tree []record.Unit
	w.Admin.Get("/units").Into(&tree)
	for _, u := range w.units() {
		if !slices.ContainsFunc(tree, func(o record.Unit) bool {
			return o.Code == u.Code && o.Name == u.Name && o.Parent == u.Parent && !o.Disabled
		}) {
			w.Failf("unit.tree", "", "the tree lacks %s %s below %s", u.Code, u.Name, u.Parent)
		}
	}

	w.checkSame("unit.closed-case", before.closed, after.closed)
	for _, t := range before.tasks {
		if !slices.ContainsFunc(after.tasks, func(o cases.TaskView) bool { return o.ID == t.ID }) {
			w.Failf("unit.task-lost", t.Case, "%s of %s is no longer open", t.Title, t.Holder.Title())
		}
	}

	for _, t := range after.tasks {
		if !t.Unmanned && t.Holder.Role != procedure.Service &&
			!slices.ContainsFunc(w.WhoMayAnswer(t.Holder), func(a *Actor) bool { return a.hasOnDesk(t.ID) }) {
			w.Failf("unit.task-unattended", t.Case, "%s of %s is on nobody's desk, and is not reported",
				t.Title, t.Holder.Title())
		}
	}
}

// hasOnDesk tells whether a task is among somebody's 待办.
func (a *Actor) hasOnDesk(task string) bool {
	var desk record.Page[cases.TaskRow]
	a.Get("/tasks?box=todo&limit=200").Into(&desk)
	return slices.ContainsFunc(desk.Items, func(row cases.TaskRow) bool { return row.Task.ID == task })
}
