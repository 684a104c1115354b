package admissions

import (
	"slices"
	"strings"
	"time"

	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// refusalModel drives 拒绝未准入的工作.
func refusalModel() sim.Model {
	return sim.Model{
		Name:   "refusal",
		Kinds:  []procedure.Kind{"refusal"},
		Weight: 1,
		File:   fileRefusal,
		Drive:  driveRefusal,
	}
}

func fileRefusal(w *sim.World) {
	by, form := drawRefusal(w)
	if w.Chance(30) {
		form["department"] = w.StreetOf(by.Unit)
	}
	if len(w.Cases) == 0 {
		probeRefusalLimits(by, form)
	}
	sim.MustFile(by, "refusal", form)
}

// drawRefusal returns a community's director, and his refusal of a department's work.
func drawRefusal(w *sim.World) (*sim.Actor, sim.Object) {
	if w.Now().Hour() == 23 { // the dates below are counted from today
		w.Advance(w.Now().Add(9 * time.Hour))
	}
	community := sim.Pick(w, w.Communities)
	by := w.Actor(community.Code, procedure.CommunityDirector)

	form := sim.Object{
		"matter":     sim.Pick(w, []string{"每周上报商户扫码率", "派人到会场凑人数"}),
		"department": sim.Pick(w, w.UnitsFor(procedure.DepartmentClerk)),
		"demanded":   w.Today().AddDays(-w.Between(0, 20)).String(),
		"reason":     sim.Pick(w, []string{"off_list", "negative", "unfunded", "ranking"}),
	}
	if w.Tape != nil { // slips need the optional fields too
		form["remark"] = "已经电话说明。"
	}
	return by, form
}

// probeRefusalLimits checks that a community refuses only what has been demanded, and for any reason that it chooses.
func probeRefusalLimits(by *sim.Actor, form sim.Object) {
	w := by.W
	probe := func(valid bool, what string, change sim.Object) {
		probeFiling(by, "refusal", form, valid, what, change)
	}
	probe(true, "work demanded today", sim.Object{"demanded": w.Today().String()})
	probe(false, "work demanded tomorrow", sim.Object{"demanded": w.Today().AddDays(1).String()})
	probe(false, "an impossible day", sim.Object{"demanded": sim.Pick(w, []string{"9999-12-31", "0001-01-01"})})
	probe(false, "no work", sim.Object{"matter": " "})
	probe(false, "an unknown department", sim.Object{"department": "NONE"})
	probe(true, "the negative list of a district that has none", sim.Object{"reason": "negative"})
	publishSampleList(w)
	probe(true, "forbidden work", sim.Object{"matter": forbiddenWork, "reason": "negative"})
	probe(true, "listed work as forbidden", sim.Object{"matter": listedWork, "reason": "negative"})
	probe(true, "listed work as off the list", sim.Object{"matter": listedWork, "reason": "off_list"})
	probe(true, "listed work without money", sim.Object{"matter": listedWork, "reason": "unfunded"})
}

// driveRefusal checks that the receipt is valid at once, and that the steps are those of the case's version.
func driveRefusal(c *sim.Case) sim.Driver {
	var form refusal.Form
	c.Decode(c.Filing.Form, &form)
	checkSteps := func() { checkObjection(c, form.Department) }
	if (refusal.Facts{Version: form.Version}).Has(refusal.OnlyAcknowledged) {
		checkSteps = auditAcknowledgements(c, form.Department)
	}

	return sim.Driver{
		Judges: func(string) bool { return true },
		Step:   func() { trySetAside(c) },
		Answer: func(t *sim.Turn) {
			isDeciding := t.Task.Added == "" && t.Task.Owner == nil
			switch {
			case !isDeciding:
			case t.Task.Stage == refusal.Response.Name:
				t.Skip = c.W.Chance(20)
				t.Answer = sim.Pick(c.W, []procedure.Answer{refusal.Stop, refusal.Dispute, refusal.Dispute})
			case t.Task.Stage == refusal.Ruling.Name:
				t.Answer = sim.Pick(c.W, []procedure.Answer{refusal.Uphold, refusal.SetAside})
			}
		},
		Check: func() {
			checkSteps()
			receipts := sim.EventsOf[procedure.Issued](c, procedure.ReceiptIssued)
			if len(receipts) != 1 || !sim.Simultaneous(receipts[0].At, c.Events[0].At) ||
				!strings.Contains(receipts[0].Value.Text, form.Matter) {
				c.Failf("refusal.receipt", "there is not exactly one receipt that is issued at once and names the work")
			}
		},
	}
}

// trySetAside sometimes has the office set the refusal aside on its own, if the case's page offers that.
func trySetAside(c *sim.Case) {
	offices := c.W.Holders("", procedure.AdmissionOffice)
	if len(offices) == 0 || !c.W.Upset(10) {
		return
	}
	c.Act(sim.Pick(c.W, offices), sim.Object{"action": procedure.ActSetAside, "opinion": "该项工作在协助清单内。"})
}

// checkObjection checks that only the unit that handed the work down is asked and is never reminded, that the office
// is asked only after an objection, and that the case says so once its refusal is set aside.
func checkObjection(c *sim.Case, assigner string) {
	isDisputed := slices.ContainsFunc(sim.EventsOf[procedure.Answered](c, procedure.TaskAnswered),
		func(e sim.Payload[procedure.Answered]) bool { return e.Value.Answer == refusal.Dispute })

	for _, t := range c.Tasks {
		switch {
		case t.Added != "" || t.Stage == procedure.ConfirmationStage:
		case t.Stage == refusal.Ruling.Name && isDisputed:
		case t.Stage != refusal.Response.Name:
			c.Failf("refusal.order", "%s is asked without an objection", t.Stage)
		case t.Card != "" || t.Missed != nil:
			c.Failf("refusal.card", "the silence of %s counts as a delay", t.Holder.Title())
		}
	}

	for _, e := range sim.EventsOf[procedure.Opened](c, procedure.TaskOpened) {
		isAssigner := c.W.Successor(e.Value.Holder.Unit) == c.W.Successor(assigner)
		if e.Value.Stage == refusal.Response.Name && e.Value.Added == "" && e.Value.Recused == nil && !isAssigner {
			c.Failf("refusal.asked", "%s is asked, and not %s", e.Value.Holder.Unit, assigner)
		}
	}

	times := len(sim.EventsOf[procedure.Overruled](c, procedure.ReceiptSetAside))
	if isShown := c.Case.EndCause == procedure.SetAside; times > 1 || isShown != (times == 1) {
		c.Failf("refusal.set_aside", "it is set aside %d times, and its end is %q", times, c.Case.EndCause)
	}
}
