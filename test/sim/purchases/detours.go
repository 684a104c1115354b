package purchases

import (
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// detourOdds is the chance, in percent, that a case gives an unusual but lawful answer the first time it
// comes to a stage.
type detourOdds struct {
	stage   string
	answer  procedure.Answer
	percent int
}

// detours are the unusual answers that one case has drawn, by stage. Each is given once, also in a calm world, so that
// late stages see them as often as early ones.
type detours map[string]procedure.Answer

// drawDetours draws at most one answer for each stage.
func drawDetours(w *sim.World, odds []detourOdds) detours {
	d := detours{}
	for _, o := range odds {
		if _, drawn := d[o.stage]; !drawn && w.Chance(o.percent) {
			d[o.stage] = o.answer
		}
	}
	return d
}

// take chooses the answer that was drawn for the stage of a turn, if it is allowed now.
func (d detours) take(t *sim.Turn) {
	if answer, drawn := d[t.Task.Stage]; drawn && t.Allows(answer) {
		t.Answer, t.Skip = answer, false
		delete(d, t.Task.Stage)
	}
}

var purchaseDetours = []detourOdds{
	{stage: "voices", answer: procedure.AgreeIf, percent: 5},
	{stage: "voices", answer: procedure.Object, percent: 5},
	{stage: "need", answer: procedure.Abandon, percent: 2},
	{stage: "funding", answer: procedure.Return, percent: 3},
	{stage: "funding", answer: procedure.Refuse, percent: 2},
	{stage: "counsel", answer: procedure.Return, percent: 3},
	{stage: "review", answer: procedure.Return, percent: 3},
	{stage: "renewal_appraisal", answer: procedure.Abandon, percent: 15},
	{stage: "renewal_terms", answer: procedure.Abandon, percent: 8},
	{stage: "renewal_funding", answer: procedure.Return, percent: 15},
	{stage: "renewal_funding", answer: procedure.Refuse, percent: 8},
	{stage: "argument", answer: "hold", percent: 30},
	{stage: "change", answer: procedure.Publish, percent: 8},
	{stage: "decide", answer: "next", percent: 6},
	{stage: "decide", answer: "anew", percent: 30},
	{stage: "signed", answer: "declined", percent: 6},
	{stage: "again", answer: procedure.Abandon, percent: 20},
	{stage: "opinion", answer: procedure.Fair, percent: 10},
	{stage: "opinion", answer: procedure.Dissatisfied, percent: 10},
	{stage: "termination", answer: procedure.Abandon, percent: 30},
}

// remedyDetours serve challenges and complaints. Compensation is allowed only once the service has begun, and is
// chosen in driveRemedy.
var remedyDetours = []detourOdds{
	{stage: "answer", answer: procedure.Keep, percent: 12},
	{stage: "answer", answer: "next", percent: 15},
	{stage: "answer", answer: "anew", percent: 12},
	{stage: "answer", answer: procedure.Abandon, percent: 12},
	{stage: "admission", answer: procedure.Supplement, percent: 25},
	{stage: "admission", answer: "suspend", percent: 25},
	{stage: "admission", answer: procedure.Refuse, percent: 12},
	{stage: "admission", answer: "elsewhere", percent: 12},
	{stage: "correction", answer: procedure.Abandon, percent: 35},
	{stage: "decision", answer: procedure.Keep, percent: 15},
	{stage: "decision", answer: "next", percent: 30},
	{stage: "decision", answer: "anew", percent: 25},
	{stage: "decision", answer: procedure.Abandon, percent: 25},
}

var grantDetours = []detourOdds{
	{"approval", procedure.Supplement, 18}, {"approval", procedure.Object, 9}, {"revision", procedure.Abandon, 25},
	{"change", procedure.Publish, 12}, {"screening", procedure.Supplement, 22}, {"completion", procedure.Missing, 50},
	{"none", procedure.Abandon, 55}, {"few", procedure.Submit, 35}, {"few", procedure.Abandon, 60},
	{"decision", procedure.Return, 10}, {"decision", procedure.Object, 6}, {"objections", "hold", 12},
	{"succession", procedure.Object, 20}, {"opening", procedure.Abandon, 45},
}

var projectDetours = []detourOdds{
	{stage: "agreement", answer: "declined", percent: 8},
	{stage: "midterm", answer: procedure.Supplement, percent: 20},
	{stage: "midterm", answer: procedure.Revoke, percent: 10},
	{stage: "opinion", answer: procedure.Fair, percent: 15},
	{stage: "opinion", answer: procedure.Dissatisfied, percent: 15},
	{stage: "rework", answer: procedure.Keep, percent: 40},
	{stage: "termination", answer: procedure.Abandon, percent: 35},
}
