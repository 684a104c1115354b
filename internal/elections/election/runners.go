package election

import (
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// If the first vote leaves seats open, a second ballot (另行选举) is held among the runners-up. This file lists them,
// and handles those who decline to stand again.

// Runner is a person who was not elected, and whose votes qualify for the second ballot.
type Runner struct {
	Name     string       `json:"name"`
	Office   rules.Office `json:"office,omitempty"`
	Votes    int64        `json:"votes"`
	Declines bool         `json:"declines,omitempty"`
}

// listRunnersUp returns the runners-up by office and votes, each once, without the people named in left.
func (c *tally) listRunnersUp(left []string) (all []Runner) {
	for _, r := range c.Runners {
		for _, v := range r.Votes {
			if !elections.HasName(left, v.Name) &&
				!slices.ContainsFunc(all, func(o Runner) bool { return o.Name == v.Name }) {
				all = append(all, Runner{Name: v.Name, Office: r.Office, Votes: v.For})
			}
		}
	}
	return all
}

// applyDeclines proposes a second ballot's runners-up as "runners", and withdraws those who decline (art. 19, 四川 art.
// 35). It blocks a name that is no runner-up, and warns of staff among the candidates and of too few candidates.
func (ch *checker) applyDeclines(h *history) {
	ch.derive("runners", nil)
	if h.last == nil {
		return
	}

	left := slices.Concat(h.withdrawn, ch.form.stillUnfit())
	runners := h.last.listRunnersUp(left)
	if len(runners) > 0 {
		ch.propose("runners", runners)
	}

	var declined []string
	for _, r := range ch.form.Runners {
		isSame := func(o Runner) bool { return elections.HasName([]string{o.Name}, r.Name) }
		switch {
		case !slices.ContainsFunc(runners, isSame) && !elections.HasName(left, r.Name):
			ch.Block("election.runner", "runners", "%.30s不属于上次投票的未当选人员。如需增加人选，请补充提名",
				r.Name)
		case r.Declines:
			declined = union(declined, r.Name)
		}
	}

	if len(declined) > 0 {
		ch.setLeavers(except(union(h.withdrawn, declined...), ch.form.Died))
	}
	next := h.last.nextContests(ch.form)
	for _, c := range next {
		ch.Fine("election.runners", "runners", "本次投票：%s", contestRows([]rules.Contest{c}).String())
	}

	isWomanIn := func(c rules.Contest) bool {
		return c.Office == rules.WomanMember || slices.ContainsFunc(ch.form.People, func(p Person) bool {
			return p.Sex == female && p.isAmong(c.Candidates)
		})
	}
	if note := h.last.missingWomanNote(); note != "" && !slices.ContainsFunc(next, isWomanIn) {
		ch.Warn("election.woman", "runners", "%s本次候选人中也无妇女，宜先补充提名", note)
	}
	if names := ch.form.staffAmong(next); len(names) > 0 {
		ch.Warn("election.staff", "runners",
			"%s已公布为选举工作人员，不得同时作为候选人（%s）。参选的，本次投票不得再担任工作人员；不参选的，请勾选不再参选",
			strings.Join(names, "、"), ch.sources.Citation(provisionStaff))
	}

	if h.leavesTooFewAtArranging(ch.form) {
		cause := "有候选人被取消资格"
		if len(declined) > 0 {
			cause = strings.Join(declined, "、") + "不再参选"
		}
		ch.Warn("election.renomination", "runners", "%s后候选人不足：提交后先补充提名，街道审查后再公布日期",
			cause)
		ch.next = "下一步：补充提名，街道审查后再公布日期。"
	}
}

// staffAmong returns the staff who have become candidates by write-in votes. A nominee of the same name
// is another person.
func (f Form) staffAmong(contests []rules.Contest) (names []string) {
	for _, s := range f.Staff {
		if !f.hasNomineeNamed(s.Name) && slices.ContainsFunc(contests, func(c rules.Contest) bool {
			return elections.HasName(c.Candidates, s.Name)
		}) {
			names = union(names, s.Name)
		}
	}
	return names
}

// leavesTooFew reports whether the withdrawals and disqualifications that a form brings leave the coming ballot with
// too few candidates.
func (h *history) leavesTooFew(f Form) bool {
	leaving := len(except(f.Withdrawn, h.withdrawn)) + len(except(f.Disqualified, h.recorded.Disqualified))
	return leaving > 0 && slices.ContainsFunc(h.last.nextContests(f), rules.Contest.Short)
}

// leavesTooFewAtArranging is leavesTooFew for the stage Arrange. It also counts a disqualification that was made while
// that stage was open.
func (h *history) leavesTooFewAtArranging(f Form) bool {
	if h.nominating == Disqualify.Name && h.SinceCount().LastExit(procedure.Submit, Disqualify.Name).Stage != "" {
		return slices.ContainsFunc(h.last.nextContests(f), rules.Contest.Short)
	}
	return h.leavesTooFew(f)
}

// addSelectionFacts returns facts with what an answer does to the candidates.
func (h *history) addSelectionFacts(f Form, stage string, facts Facts) Facts {
	if stage == Renomination.Name || stage == Revetting.Name {
		facts.ReplacesMore = len(except(f.nominatedOrganisers(), f.withPeople(h.vetted).nominatedOrganisers())) > 0
	}
	if stage == Arrange.Name || stage == MoveNext.Name {
		facts.FillsOpenSeats = h.last.leavesOpenSeats()
	}

	switch stage {
	case Vetting.Name, Revetting.Name:
		facts.Lacking = facts.TooFewCandidates
	case Disqualify.Name:
		facts.Revises = h.isRevisedBy(f)
		awaitsNextBallot := h.decided && h.called && !facts.Revises // a revised result decides anew who stands
		if awaitsNextBallot && h.leavesTooFew(f) {
			facts.TooFewCandidates = true
		}
	case Arrange.Name:
		facts.Lacking = h.leavesTooFewAtArranging(f)
	case StandDown.Name, EarlyLeave.Name:
		if h.decided && h.leavesTooFew(f) {
			facts.TooFewCandidates = true
		}
	case WriteInVetting.Name:
		facts.Voided = len(except(f.Barred, h.recorded.Barred)) > 0
	}
	return facts
}
