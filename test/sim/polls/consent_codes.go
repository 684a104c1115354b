package polls

import (
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// reissueLetter gives a voter a new code, and has somebody try to cast a choice with the old one.
func (p *consentPoll) reissueLetter(home, choice string) {
	no := p.letters[home].No
	p.post("/letters/reissue", sim.Object{"voter": no}).Must()
	p.castOnline(castEndedCode, home, choice)

	var page struct{ Items []consentLetter }
	p.post("/letters", sim.Object{"limit": 200}).Into(&page)
	for _, l := range page.Items {
		if l.No == no {
			p.letters[home] = l
		}
	}
}

// askWebVoters has the witness ask the drawn voters. Now and then the first denies having voted, which the street must
// then decide on.
func (p *consentPoll) askWebVoters() {
	if p.form.Platform != "" || !p.poll().NeedsReceipt() {
		return
	}

	witness := p.W.Actor(p.Case.Case.Unit, procedure.Witness)
	path := "/polls/" + p.Number + "/spot-check"
	var check struct{ Calls []ballot.Call }
	witness.Get(path).Into(&check)

	for i, call := range check.Calls {
		if call.Answer != "" {
			continue
		}
		answer := sim.Pick(p.W, []ballot.CallAnswer{ballot.CallVoted, ballot.CallUnreached})
		if i == 0 && p.W.Upset(15) {
			answer, p.upheld = ballot.CallDenied, true
		}
		witness.Post(path, sim.Object{"voter": call.Voter, "answer": answer}).Must()
	}
}
