package polls

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// check holds the invariants of a vote.
func (p *consentPoll) check() {
	p.checkPeriods()
	p.checkGate()
	p.checkRuling()
	if p.At("witness") && !p.recounted {
		p.recounted = true
		p.checkResult()
		p.checkSheets()
		p.coverResult()
	}
	if !p.Open() {
		p.checkEnd()
	}
}

// totals adds up the model's own list of voters and choices.
func (p *consentPoll) totals() voteTotals {
	totals := voteTotals{Counting: p.form.Counting}
	for home, area := range p.areas {
		totals.add(p.choices[home], area)
	}
	return totals
}

// weight adds up the voters who have made one of some choices; without any, all voters.
func (p *consentPoll) weight(choices ...string) (sum voteWeight) {
	for home, area := range p.areas {
		if len(choices) == 0 || slices.Contains(choices, p.choices[home]) {
			sum = sum.plus(voteWeight{Heads: 1, Area: area})
		}
	}
	return sum
}

func (p *consentPoll) recount() voteTests { return p.rule().apply(p.totals(), p.form.Silent) }

// checkResult holds that the totals, each threshold and the outcome are those of the recount.
func (p *consentPoll) checkResult() {
	var board struct {
		Poll struct {
			Result struct {
				Totals  voteTotals
				Verdict struct {
					Tests   voteTests
					Outcome string
					Art278  struct{ Satisfied bool }
				}
			}
		}
	}

	p.W.Auditor.Get("/polls/" + p.Number).Into(&board)
	result := board.Poll.Result
	totals := p.totals()
	tests := p.recount()
	if result.Totals != totals {
		p.Failf("consent.totals", "counted %+v; the ballots are %+v", result.Totals, totals)
	}

	slices.SortFunc(result.Verdict.Tests, func(a, b voteTest) int { return cmp.Compare(a.Key, b.Key) })
	if !slices.Equal(result.Verdict.Tests, tests) {
		p.Failf("consent.threshold", "%s is applied as %+v; the law gives %+v",
			p.form.Rule, result.Verdict.Tests, tests)
	}
	if result.Verdict.Outcome != tests.outcome() {
		p.Failf("consent.result", "%s under %s; the law gives %+v", result.Verdict.Outcome, p.form.Rule, tests)
	}
	if !strings.Contains(p.form.Rule, "cc278") && result.Verdict.Art278.Satisfied != p.satisfiesArticle278() {
		p.Failf("consent.art278", "art. 278 is said to be satisfied by %+v: %t",
			totals, result.Verdict.Art278.Satisfied)
	}
}

// satisfiesArticle278 tells whether the ballots also carry a special matter of 民法典 art. 278, for which
// silence is no consent.
func (p *consentPoll) satisfiesArticle278() bool {
	silent := p.form.Silent
	if silent == silentFollows {
		silent = silentAbsent
	}
	return voteRules["cc278.special"].apply(p.totals(), silent).outcome() == votePassed
}

// coverResult counts the thresholds that have decided the vote, and how it was counted.
func (p *consentPoll) coverResult() {
	cov, tests := p.W.Coverage, p.recount()
	for _, t := range tests {
		if side := tests.decidingSide(t.Key); side != "" {
			cov.Reach(voteAim{rule: p.form.Rule, threshold: t.Key, side: side}.key())
		}
	}
	cov.Reach("consent/counting/" + p.form.Counting)
	cov.Reach("consent/silent/" + cmp.Or(p.form.Silent, silentAbsent))
	if p.window().extended {
		cov.Reach(voteExtended)
	}
}

// checkGate holds that a case goes on exactly if its vote has passed, and that the works wait for all who must agree.
func (p *consentPoll) checkGate() {
	last, state := sim.LastStageAnswers(p.Case), p.Case.Case.State
	settled := (last["witness"] == procedure.Agree || p.isDisputed()) &&
		(last["settle"] == procedure.Submit || last["ruling"] == procedure.Keep)
	passed := settled && p.recount().outcome() == votePassed

	confirmed := !p.rule().conditions || last["conditions"] == procedure.Agree
	adopted := !p.form.AffectsAll || last["meeting"] == procedure.Agree
	reviewed := last["advice"] == procedure.Agree &&
		(p.rule().kind != residentsVote || last["deliberation"] == procedure.Submit)
	switch {
	case last["roll"] != "" && !reviewed:
		p.Failf("consent.unreviewed", "the roll is made after the answers %v", last)
	case (p.At("conditions") || p.At("meeting")) && !passed,
		(p.At("permit") || state == procedure.Completed) && (!passed || !confirmed || !adopted),
		p.At("permit") && p.form.VoteOnly:
		p.Failf("consent.unapproved", "the case goes on after the answers %v and the vote %+v", last, p.recount())
	case state == procedure.Rejected && passed && last["conditions"] != procedure.Object &&
		last["meeting"] != procedure.Object,
		state == procedure.Completed && !p.form.VoteOnly && last["accounts"] != procedure.Submit:
		p.Failf("consent.stopped", "the case ends as %s after the answers %v and the vote %+v",
			state, last, p.recount())
	}
}

// checkEnd holds that the poll has ended with its case, that its final result is that of the ballots, and that withheld
// areas are not public.
func (p *consentPoll) checkEnd() {
	var public struct{ Result struct{ Totals voteTotals } }
	if r := p.W.Stranger("neighbour").Get("/public/polls/" + p.Number); r.OK() {
		r.Into(&public)
	}
	isWithheld := p.form.Areas == "thresholds" && p.form.Platform == "" // a platform's result is published as it is
	if told := public.Result.Totals; isWithheld && told.Yes.Area+told.No.Area > 0 {
		p.Failf("consent.areas", "the areas were to be withheld, and the public reads %+v", told)
	}

	switch poll := p.poll(); poll.State {
	case ballot.Void:
	case ballot.Final:
		p.checkResult()
		if p.recount().outcome() != votePassed {
			p.W.Memory[lostVoteKey] = lostVote{Case: p.Case, counted: poll.Result.At}
		}
	default:
		p.Failf("consent.open", "the case has ended, and its poll is %s", poll.State)
	}
}
