package polls

import (
	"gongzhi/internal/polls/consent"
	"gongzhi/test/sim"
)

// upholdWithoutCorrection sometimes has the organiser uphold an objection to the roll and freeze it as it is. That
// needs the answer whose reason is published.
func (p *consentPoll) upholdWithoutCorrection(turn *sim.Turn) {
	switch {
	case turn.Answer == consent.Renew:
	case turn.Allows(consent.FreezeUncorrected):
		turn.Answer = consent.FreezeUncorrected
	case len(p.objections) == 0 && p.W.Chance(10):
		p.upholdRollObjection()
		turn.Skip = true
	}
}

// upholdRollObjection registers an objection to the roll, and upholds it.
func (p *consentPoll) upholdRollObjection() {
	var objection struct{ ID string }
	r := p.post("/objections", sim.Object{"about": "roll", "who": p.W.PersonName(), "text": "面积应为 75.1。"})
	if r.OK() {
		r.Into(&objection)
		p.post("/objections/"+objection.ID+"/answer", sim.Object{"answer": "属实。", "upheld": true}).Must()
	}
}
