package definitions

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/server/connections"
	"gongzhi/test/sim"
)

// platformName is the connection that definitions call and wait for.
const platformName = "城运平台"

// connectPlatform registers the platform, unless that is done.
func connectPlatform(w *sim.World) {
	p := w.Platform
	if p.Account != nil {
		return
	}

	owner := w.Actor(sim.Pick(w, w.UnitsFor(procedure.GovernmentOffice)), procedure.GovernmentOffice)
	w.Admin.Post("/service-accounts", sim.Object{
		"code":        "platform",
		"name":        platformName,
		"unit":        owner.Unit,
		"responsible": owner.User,
		"scopes":      []string{"tasks:answer"},
	}).Must()

	var issued struct{ Token string }
	owner.Post("/service-accounts/platform/tokens", sim.Object{}).Into(&issued)
	p.Account = w.Stranger("platform")
	p.Account.Token = issued.Token
	var saved connections.SavedConnection

	w.Admin.Post("/connections", sim.Object{
		"name":    platformName,
		"url":     p.Server.URL + "/orders",
		"account": "platform",
	}).Into(&saved)
	p.Locked(func() { p.Connection = saved })
}

// systemLines are a call, and mostly a stage that waits for the result.
func (a *author) systemLines(l flow.Line) []flow.Line {
	connectPlatform(a.World)
	office := flow.Who{Role: procedure.StreetOffice, At: "streets"}
	l.Call = &flow.Call{
		Title:      "派单",
		Connection: platformName,
		Who:        office,
		Fields:     sim.Shuffled(a.World, []string{"matter", "amount", "places", "items"})[:a.Between(0, 3)],
	}

	if a.Chance(30) {
		return []flow.Line{l}
	}
	result := a.stage("result", office, flow.Answer{Answer: "done", Label: "已办好"},
		flow.Answer{Answer: "partly", Label: "办了一部分"})
	result.Ask.System = platformName
	return []flow.Line{l, result}
}

// answerAsSystem lets the platform answer its task, sometimes twice, and try the task of the people beside it.
func (d *definitionCase) answerAsSystem() {
	for _, t := range d.OpenTasks() {
		if d.Stage(t.Stage).System == "" || d.Case.Case.Suspended != nil || !d.W.Chance(40) {
			continue
		}
		answer := func() *sim.Response {
			return d.W.Platform.Account.Post("/tasks/"+t.ID+"/actions", sim.Object{
				"action": procedure.ActAnswer,
				"answer": sim.Pick(d.W, t.Options).Answer,
			})
		}
		first := answer()
		if own := t.Holder.Role == procedure.Service; first.OK() != own && !first.Says("service.disabled") {
			d.Failf("system.answer", "the platform answers the task of %s: %s", t.Holder.Title(), first)
		}
		if first.OK() && answer().OK() {
			d.Failf("system.twice", "the platform has answered %s twice", t.Title)
		}
		return
	}
}

// resend repairs a call for which somebody is about to press the button, and mostly has him press it.
func (d *definitionCase) resend(t *sim.Turn) {
	line, failed := strings.CutSuffix(t.Task.Stage, procedure.CallFailedSuffix)
	if !failed {
		return
	}

	t.Answer = flow.Retry
	if d.W.Chance(25) {
		t.Answer = flow.SkipCall
		return
	}

	p, id := d.W.Platform, ""
	for _, e := range sim.EventsOf[procedure.Called](d.Case, procedure.CallEnded) {
		if e.Value.Line == line {
			id = d.callID(e.Value)
		}
	}

	p.Locked(func() { p.Repaired[id] = true })
	t.Done = func(r *sim.Response) { p.Locked(func() { p.Repaired[id] = r.OK() }) }
}

func (d *definitionCase) callID(c procedure.Called) string {
	return fmt.Sprintf("call_%s_%s_%d", d.Number, c.Line, c.Round)
}

// checkSystems: a call is on record as arrived only if the receiver has accepted it, signed and with just the listed
// fields. A service account answers only the stages that wait for it.
func (d *definitionCase) checkSystems() {
	p := d.W.Platform
	p.Mu.Lock()
	defer p.Mu.Unlock()
	if len(p.Forged) > 0 {
		d.Failf("system.signature", "the receiver could not verify %v", p.Forged)
	}

	for _, e := range sim.EventsOf[procedure.Called](d.Case, procedure.CallEnded) {
		got, accepted := p.Accepted[d.callID(e.Value)]
		switch l := d.def.Line(e.Value.Line); {
		case e.Value.Failure != "":
		case !accepted:
			d.Failf("system.arrived", "%s is on record as arrived, and the receiver does not have it", e.Value.Title)
		case l != nil && l.Call != nil && !slices.Equal(got, slices.Concat(l.Call.Fields, l.Call.Private)):
			d.Failf("system.fields", "%s has sent %v", e.Value.Title, got)
		}
	}

	for _, e := range sim.EventsOf[procedure.Answered](d.Case, procedure.TaskAnswered) {
		if s := d.def.Stage(e.Value.Stage); e.Actor.Role == procedure.Service && s != nil && s.System == "" {
			d.Failf("system.decides", "%s has answered %s", e.Actor.Title(), e.Value.Title)
		}
	}
}
