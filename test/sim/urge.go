package sim

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// The limits of 催办 for one task (docs/handbook/cases.md).
const (
	urgeInterval = 2 * time.Hour
	urgesPerDay  = 3
)

// urgeMany has the applicant or the operator urge all who keep a case and its children waiting, and often again
// some hours later.
func (c *Case) urgeMany() {
	w := c.W
	by := Pick(w, append(slices.DeleteFunc(slices.Clone(w.Actors), func(a *Actor) bool {
		return a.User != c.Case.Initiator
	}), w.Operator))
	for range Pick(w, []int{1, 2, 5}) {
		for _, o := range slices.Clone(w.Cases) {
			if o.Open() && (o == c || o.Case.Parent == c.Number) {
				o.urgeStage(by)
			}
		}
		w.Advance(w.Now().Add(Pick(w, []time.Duration{
			time.Minute,
			urgeInterval - time.Minute,
			urgeInterval,
			urgeInterval,
		})))
	}
}

// urgeStage urges one holder, or all of his stage at once. That reaches each who can be urged, once, and nobody else.
func (c *Case) urgeStage(by *Actor) {
	w := c.W
	r := by.Get("/cases/" + c.Number)
	if !r.OK() || !w.Quiet() {
		return
	}

	var page cases.CaseDetail
	r.Into(&page)
	offers := slices.DeleteFunc(page.Actions, func(o cases.ActionView) bool {
		return o.Action != procedure.ActUrge || !o.Allowed
	})
	if len(offers) == 0 {
		return
	}

	first, all := c.TaskByID(Pick(w, offers).Task), w.Chance(80)
	want := []string{first.ID}
	for _, t := range page.Tasks {
		if all && t.ID != first.ID && t.Stage == first.Stage && t.State == record.TaskOpen && !t.Unmanned && !t.My &&
			t.Holder.Role != procedure.Service && c.mayUrge(t.ID, w.Now(), len(c.Events)) {
			want = append(want, t.ID)
		}
	}

	known := len(EventsOf[procedure.Urged](c, procedure.TaskUrged))
	r = by.Post("/tasks/"+first.ID+"/actions", Object{"action": procedure.ActUrge, "all": all})
	w.Observe()
	var got []string
	for _, e := range EventsOf[procedure.Urged](c, procedure.TaskUrged)[known:] {
		got = append(got, e.Value.Task)
	}

	slices.Sort(want)
	if !slices.Equal(want, slices.Sorted(slices.Values(got))) {
		c.Failf("urge.reach", "%v are to be urged, and %v are: %s", want, got, r)
	}
	if len(want) > 1 {
		w.Coverage.Reach(urgedMany)
	}
}

// mayUrge tells whether the limits allow to urge a task at a moment, after the first n events.
func (c *Case) mayUrge(task string, at time.Time, n int) bool {
	today := 0
	for _, e := range EventsOf[procedure.Urged](c, procedure.TaskUrged) {
		switch {
		case e.Value.Task != task || e.Seq > int64(n):
		case at.Sub(e.At) < urgeInterval:
			return false
		case calendar.DateOf(e.At) == calendar.DateOf(at):
			today++
		}
	}
	return today < urgesPerDay
}

// checkUrge: nobody is urged more often than the limits allow, singly or with others.
func (c *Case) checkUrge(e cases.EventView) {
	var u procedure.Urged
	c.Decode(e.Data, &u)
	if !c.mayUrge(u.Task, e.At, int(e.Seq)-1) {
		c.Failf("urge.limit", "%s is urged too soon, or too often in a day", c.TaskByID(u.Task).Title)
	}
}
