package definitions

import (
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// A hotline files orders with a service account, leaves out what it does not know, urges them and adds to them.

// connectHotline returns the client of the hotline, which may start one kind of case. The first call registers it.
func connectHotline(w *sim.World, kind procedure.Kind) *sim.Client {
	l := w.Library()
	if l.Hotline == nil {
		owner := w.Actor(sim.Pick(w, w.UnitsFor(procedure.Hotline)), procedure.Hotline)
		w.Admin.Post("/service-accounts", sim.Object{
			"code":        "hotline",
			"name":        "热线",
			"unit":        owner.Unit,
			"responsible": owner.User,
			"scopes":      []string{"cases:start"},
			"kinds":       []procedure.Kind{kind},
			"per_minute":  6000,
		}).Must()
		var issued struct{ Token string }
		owner.Post("/service-accounts/hotline/tokens", sim.Object{"days": 365}).Into(&issued)
		l.Hotline = w.Stranger("hotline")
		l.Hotline.Token = issued.Token
	}
	return l.Hotline
}

// fileAsHotline files a form without some of the fields that the triage fills in.
func fileAsHotline(w *sim.World, kind procedure.Kind, form sim.Object) {
	for _, name := range w.Library().Newest(kind).TriagedFields() {
		if w.Chance(60) {
			delete(form, name)
		}
	}
	// its token may have expired
	if r := connectHotline(w, kind).Post("/cases", sim.Object{"kind": kind, "form": form}); r.Status != 401 {
		r.Must()
	}
}

// followUpAsHotline sometimes lets the hotline urge the case or add to it. It may do so only in its own cases, and
// reaches a holder.
func (d *definitionCase) followUpAsHotline() {
	w := d.W
	hotline := w.Library().Hotline
	if hotline == nil || !w.Chance(15) || !w.Quiet() {
		return
	}

	action := sim.Pick(w, []procedure.Action{procedure.ActUrge, procedure.ActCopy})
	open, copies := d.OpenTasks(), len(sim.EventsOf[procedure.Copied](d.Case, procedure.CaseCopied))
	r := hotline.Post("/cases/"+d.Number+"/actions", sim.Object{"action": action, "opinion": "来电人又来电话。"})
	w.Observe()
	if r.OK() && d.Case.Case.InitiatorRole != procedure.Service {
		d.Failf("hotline.foreign", "the hotline may %s a case of somebody else", action)
	}

	for _, e := range sim.EventsOf[procedure.Copied](d.Case, procedure.CaseCopied)[copies:] {
		holds := func(t cases.TaskView) bool {
			return t.Holder.Unit == e.Value.To.Unit && t.Holder.Role == e.Value.To.Role
		}
		if e.Actor.Role == procedure.Service && len(open) > 0 && !slices.ContainsFunc(open, holds) {
			d.Failf("hotline.reach", "the addition went to %s, who has no task", e.Value.To.Title())
		}
	}
}

// checkHotline: while a triaged field is empty, no stage but the first has had a task.
func (d *definitionCase) checkHotline() {
	form := d.Form()
	if !slices.ContainsFunc(d.def.TriagedFields(), func(name string) bool { return form[name] == nil }) {
		return
	}
	for _, t := range d.Tasks {
		if t.Stage != d.Tasks[0].Stage && d.def.Stage(t.Stage) != nil {
			d.Failf("hotline.unsorted", "%s is asked before the order is complete", t.Title)
		}
	}
}
