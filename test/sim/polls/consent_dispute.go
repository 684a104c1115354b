package polls

import (
	"strings"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// This file has the witness disagree with a count, and register an objection herself.

// answerWitness sometimes has the witness dispute the count. Now and then she registers a resident's objection first.
func (p *consentPoll) answerWitness(t *sim.Turn) {
	if p.W.Upset(15) {
		p.objectAsWitness()
	}
	if p.W.Chance(15) {
		t.Answer = polls.Dispute
	}
}

// objectAsWitness has the unit's witness register an objection to the result, which the organiser has yet to answer.
func (p *consentPoll) objectAsWitness() {
	objection := sim.Object{"about": "result", "who": p.W.PersonName(), "text": "少计了一张票。"}
	witness := p.W.Actor(p.Case.Case.Unit, procedure.Witness)
	if r := witness.Post("/polls/"+p.Number+"/objections", objection); r.OK() {
		var o struct{ ID string }
		r.Into(&o)
		p.objections = append(p.objections, o.ID)
	}
}

func (p *consentPoll) isDisputed() bool {
	return sim.LastStageAnswers(p.Case)["witness"] == polls.Dispute
}

// isContested reports whether only the street can make the result final.
func (p *consentPoll) isContested() bool { return p.upheld || p.isDisputed() }

// checkDispute holds that the provisional result speaks of a disagreement exactly if the witness has one.
func (p *consentPoll) checkDispute() {
	for _, text := range sim.NoticeTexts(p.Case, "provisional") {
		if strings.Contains(text, "监票人对计票有异议") != p.isDisputed() {
			p.Failf("consent.dispute", "the witness disagrees: %t; the notice says %s", p.isDisputed(), text)
		}
	}
}
