package definitions

import (
	"slices"
	"strings"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/objections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/server/residents"
	"gongzhi/test/sim"
)

// Objections to a display.

// display is a notice that takes objections, and the stage that investigates them.
func (a *author) display(l flow.Line) []flow.Line {
	answers := append(verdicts(""), flow.Answer{Answer: "again", Label: "重新公示", Then: l.Name})
	stage := a.stage("investigate", flow.Who{Role: procedure.StreetCounsel, At: "streets"}, answers...)
	l.When, l.Show.Objections = nil, stage.Name
	return []flow.Line{l, stage}
}

// objectionText is in every objection, and must not reach the record.
const objectionText = "公示的情况不实"

// maxSimObjections ends the displays of a case that are opposed each time.
const maxSimObjections = 4

// oppose lets a neighbour object to a notice, online or at the counter. After its display he must be refused.
func (d *definitionCase) oppose() {
	w := d.W
	shown := slices.DeleteFunc(slices.Clone(d.Notices), func(n cases.NoticeView) bool { return n.Objections == "" })
	percent := 50
	// objections lead back, and the stages after a display would seldom be reached
	if d.aim != "" && !d.investigates(d.aim) {
		percent = 10
	}

	if len(shown) == 0 ||
		len(sim.EventsOf[procedure.Objected](d.Case, procedure.ObjectionRaised)) >= maxSimObjections ||
		!w.Chance(percent) {
		return
	}

	n, neighbour := shown[len(shown)-1], w.Stranger("neighbour")
	by := neighbour
	path := "/public/notices/" + n.ID + "/objections"
	body := sim.Object{"text": objectionText, "who": "邻居"}
	clerks := w.Holders(d.Case.Case.Unit, d.Case.Case.InitiatorRole)
	if len(clerks) > 0 && w.Chance(40) && clerks[0].Get("/cases/"+d.Number).OK() {
		by = clerks[0].Client
		path = "/cases/" + d.Number + "/objections"
		body["notice"] = n.ID
	}

	before := w.Today().String()
	r := by.Post(path, body)
	switch {
	case r.OK() && before > n.Objections:
		d.Failf("objection.late", "%s took an objection after %s", n.ID, n.Objections)
	case r.Says("objection.closed") && w.Today().String() <= n.Objections && d.Waiting("display:"+n.What) != nil:
		d.Failf("objection.refused", "%s refused an objection before %s", n.ID, n.Objections)
	case r.OK():
		var receipt residents.PublicReceipt
		var seen residents.Followed
		r.Into(&receipt)
		neighbour.Post("/public/cases/follow", sim.Object{"code": receipt.Code}).Into(&seen)
		if len(seen.Steps) != 1 || len(seen.Asks) > 0 {
			d.Failf("objection.code", "an objector's code shows %v", seen)
		}
	}
}

// investigates tells whether the objections to a display lead to a stage.
func (d *definitionCase) investigates(stage string) bool {
	return slices.ContainsFunc(d.def.Lines(), func(l *flow.Line) bool {
		return l.Show != nil && l.Show.Objections == stage
	})
}

// replyToObjections answers those that are open, which frees the answers of the turn.
func (d *definitionCase) replyToObjections(t *sim.Turn) {
	if !d.investigates(t.Task.Stage) {
		return
	}

	var all objections.CaseObjections
	t.By.Get("/cases/" + d.Number + "/objections").Into(&all)
	for _, o := range all.Items {
		if o.Answered == nil && all.MayReply {
			t.By.Post("/cases/"+d.Number+"/objections/replies", sim.Object{
				"nos":    []int{o.No},
				"upheld": d.W.Chance(30),
				"answer": "已入户核查。",
			}).Must()
		}
	}

	d.W.Observe()
	t.Offers = d.Answers(t.By, t.Task.ID)
}

// checkObjections: while an objection is unanswered, no stage of the order is decided and the case is not completed.
func (d *definitionCase) checkObjections() {
	open := 0
	for _, e := range d.Events {
		var p struct {
			Nos     []int
			Stage   string
			Answer  string
			Outcome procedure.Outcome
		}
		switch e.Type {
		case procedure.ObjectionRaised:
			open++
			if strings.Contains(e.Text+e.Note+string(e.Fields)+string(e.Data), objectionText) {
				d.Failf("objection.recorded", "event %d has the words of an objection", e.Seq)
			}
		case procedure.ObjectionAnswered:
			d.Decode(e.Data, &p)
			open -= len(p.Nos)
		case procedure.StageLeft, procedure.CaseClosed:
			d.Decode(e.Data, &p)
			stage := d.def.Stage(p.Stage)
			isDecided := p.Answer != "" && (stage == nil || !stage.Anytime)
			if open > 0 && (isDecided || p.Outcome.State == procedure.Completed) {
				d.Failf("objection.unanswered", "%d objections are unanswered at event %d", open, e.Seq)
			}
		}
	}
}

// afterDisplay is where the last notice of a line has led: to its stage if somebody objected, and otherwise past it.
func (a *audit) afterDisplay(stack []position, l flow.Line) []position {
	var notice string
	for _, e := range sim.EventsOf[procedure.Posted](a.Case, procedure.NoticePosted) {
		if e.Value.What == l.Name && e.Value.Objections != "" {
			notice = e.Value.Notice
		}
	}

	raised := sim.EventsOf[procedure.Objected](a.Case, procedure.ObjectionRaised)
	if slices.ContainsFunc(raised, func(o sim.Payload[procedure.Objected]) bool { return o.Value.Notice == notice }) {
		return jump(stack, l.Show.Objections)
	}
	stack = jump(stack, "")
	if top := stack[len(stack)-1]; top.at < len(top.list) && top.list[top.at].Name == l.Show.Objections {
		return jump(stack, "")
	}

	return stack
}
