package polls

import (
	"gongzhi/internal/polls/ballot"
	"gongzhi/server/polls"
	"gongzhi/test/sim"
)

// takeEarlierRoll takes over the first earlier roll that is offered, and reports whether there was one.
func (p *consentPoll) takeEarlierRoll() bool {
	var offers struct{ Items []polls.EarlierRoll }
	p.organiser().Get("/polls/" + p.Number + "/roll/earlier").Into(&offers)
	if len(offers.Items) == 0 || !offers.Items[0].Allowed {
		return false
	}

	offer := offers.Items[0]
	var taken ballot.RollVersion
	p.post("/roll/earlier", sim.Object{"earlier": offer.Number}).Must().Into(&taken)
	if taken.Version != 1 || taken.Lines != offer.Lines {
		p.Failf("consent.earlier-roll", "the roll %+v is taken over as %+v", offer, taken)
	}
	return true
}
