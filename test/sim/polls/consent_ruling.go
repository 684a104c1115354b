package polls

import (
	"strings"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// upheldObjectionText is what an upheld objection says. No public page may repeat it.
const upheldObjectionText = "我家的票录反了"

// upholdObjection has the organiser register an objection to the result, and uphold it.
func (p *consentPoll) upholdObjection() {
	var o struct{ ID string }
	p.post("/objections", sim.Object{"about": "result", "who": p.W.PersonName(), "text": upheldObjectionText}).
		Must().Into(&o)
	p.post("/objections/"+o.ID+"/answer", sim.Object{"answer": "经核对属实。", "upheld": true}).Must()
	p.upheld = true
}

// answerSettle sometimes upholds an objection, and then refers it to the street. Now and then the organiser tries the
// answer that does not fit.
func (p *consentPoll) answerSettle(t *sim.Turn) {
	if !p.upheld && p.W.Chance(25) {
		p.upholdObjection()
	}
	fits, other := procedure.Submit, procedure.Answer("refer")
	if p.isContested() {
		fits, other = other, fits
	}
	t.Answer = fits
	if p.W.Upset(20) {
		t.Answer, t.Doubtful = other, true
	}
}

// checkRuling holds that the street decides exactly after an upheld objection, and what the public then reads.
func (p *consentPoll) checkRuling() {
	p.checkDispute()

	last, isContested := sim.LastStageAnswers(p.Case), p.isContested()
	if (last["settle"] == procedure.Submit && isContested) || (last["settle"] == "refer" && !isContested) {
		p.Failf("consent.upheld", "the organiser answers %s; an objection was upheld: %t", last["settle"], isContested)
	}
	if (last["ruling"] != procedure.Keep && last["ruling"] != "annul") || p.Open() {
		return
	}

	page := p.W.Stranger("neighbour").Get("/public/polls/" + p.Number)
	var public struct {
		State    ballot.PollState
		Headline string
	}
	page.Into(&public)
	isVoid := last["ruling"] == "annul"
	if (public.State == ballot.Void) != isVoid || (public.Headline == "表决无效") != isVoid {
		p.Failf("consent.void", "the street has answered %s, and the public reads %+v", last["ruling"], public)
	}
	if !p.hasRulingNotice() {
		p.Failf("consent.ground", "no notice gives the street's reason without the objection")
	}
	if isVoid {
		p.W.Memory[voidVoteKey] = p
	}
}

// hasRulingNotice reports whether a notice of the ruling gives a reason, and does not quote the objection.
func (p *consentPoll) hasRulingNotice() bool {
	for _, e := range sim.EventsOf[procedure.Posted](p.Case, procedure.NoticePosted) {
		if e.Value.What == "ruling" {
			reason := strings.TrimPrefix(e.Note, "理由：")
			return reason != "" && !strings.Contains(e.Value.Text+reason, upheldObjectionText)
		}
	}
	return false
}

// repeatVoidVote files the scheme of the last void vote again. No cooling-off period may refuse it.
func repeatVoidVote(w *sim.World) {
	void, ok := w.Memory[voidVoteKey].(*consentPoll)
	if !ok {
		return
	}
	delete(w.Memory, voidVoteKey)
	if unit := void.Case.Case.Unit; w.Successor(unit) != unit {
		return
	}
	w.Coverage.Reach(voteHeldAgain)
	if _, r := w.File(void.organiser(), "consent", void.Form()); !r.OK() {
		w.Fatalf("consent.again", void.Number, "the scheme of a void vote is refused on %s", w.Today())
	}
}
