package party

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file validates the attendance and the votes that are entered for a meeting of Party members.

// requireAllVotes adds a blocking finding for the first candidate without a vote count, and reports whether all
// counts are filled in.
func (ch *checker) requireAllVotes() bool {
	for _, list := range []struct {
		field string
		votes []Vote
	}{
		{"votes", ch.form.Votes},
		{"again", ch.form.Again},
		{"more", ch.form.More},
		{"refill", ch.form.Refill},
		{"refill_again", ch.form.RefillAgain},
	} {
		for _, v := range list.votes {
			if v.For == nil && strings.TrimSpace(v.Name) == "" {
				ch.Block("form.required", list.field, "请填写姓名和赞成票，或删去空行")
				return false
			}
			if v.For == nil {
				ch.Block("form.required", list.field, "请填写%s的赞成票，无人赞成的填 0", v.Name)
				return false
			}
		}
	}
	return true
}

// checkCount is checkMeeting, with a warning at the votes that names a tie until its further vote is entered.
func (ch *checker) checkCount() {
	ch.checkMeeting()

	tied := ch.form.findFirstTie(ch.figures)
	if len(tied) > 0 && !slices.ContainsFunc(ch.form.Again, Vote.isEntered) {
		ch.Warn("party.revote", "votes", "%s得票相同，须当场再次投票。结果请填入「得票相同的再次投票」",
			strings.Join(tied, "、"))
	}
}

func (v Vote) isEntered() bool { return v.For != nil }

// findFirstTie returns the candidates on whom the meeting must vote again, whether or not it has done so. It returns
// nobody while a count is missing.
func (f Form) findFirstTie(figures map[string]int64) []string {
	if slices.ContainsFunc(slices.Concat(f.Votes, f.More), func(v Vote) bool { return !v.isEntered() }) {
		return nil
	}
	f.Again = nil
	return f.countVotes(figures, f.Present).revote
}

// checkMeeting counts the votes of the members' meeting, and adds findings for errors, open seats, ties and the result.
func (ch *checker) checkMeeting() {
	ch.checkMeetingDate()
	ch.checkDisplayStart()
	if ch.form.hasFailedBeforeCount(ch.figures) {
		ch.form.Votes = ch.form.enteredVotes()
	}
	if ch.form.Due < 1 {
		ch.Block("form.required", "due", "请填写应到会人数")
	}

	if ch.refuseVotesForLeavers() {
		return
	}
	lacksFigure := ch.form.skipsFigure() && !ch.form.hasFailedBeforeCount(ch.figures)
	if !ch.requireAllVotes() || ch.form.Due < 1 || lacksFigure {
		ch.nameEmptyFigures()
		return
	}
	if ch.form.Fewer < 0 || ch.form.Fewer > ch.form.Present {
		ch.Block("party.fewer", "fewer", "同意减少名额的人数（%d 人）多于到会人数（%d 人），请核对",
			ch.form.Fewer, ch.form.Present)
		return
	}

	t := ch.form.countVotes(ch.figures, ch.form.Present)
	switch {
	case t.fault != nil:
		ch.Block(t.fault.Code, t.field, "%s", t.fault.Text)
		ch.nameEmptyFigures()
		return
	case t.failure != "":
		ch.Warn("party.invalid", "present", "%s。登记后须重新召开会议", t.failure)
		if t.countable {
			ch.requireCandidateRows(t)
			ch.checkDoubts()
		}
		if ch.form.Issued == 0 {
			ch.Fine("party.no_quorum", "present", "请选择「登记到会人数不足」，无需填写得票和上传报告单")
		}
		return
	case t.extra != "":
		ch.blockUnneededVotingRound(t.extra)
	case t.pending != "":
		ch.Block("party.open", t.field, "%s", t.pending)
		ch.nameEmptyFigures()
	case len(t.tied) > 0 && len(ch.form.Again) > 0:
		ch.blockUnresolvedTie(t)
	case len(t.tied) > 0:
		ch.Warn("party.tied", "again",
			"%s的得票仅超过实到会人数的一半，且票数相同、无法全部当选，请当场对上述人员再次投票并在此填写。未再次投票的，经街道党工委认定当选后须再次召开会议投票",
			strings.Join(t.tied, "、"))
	}

	if t.valid && len(t.confirm) > 0 {
		ch.Warn("party.confirm", "votes", "%s的得票仅超过实到会人数的一半，是否当选由街道党工委认定，请勿当场宣布",
			strings.Join(t.confirm, "、"))
	}
	if t.valid && len(t.elected) > 0 {
		ch.Fine("party.elected", "votes", "%s当选", strings.Join(t.elected, "、"))
	}

	ch.requireCandidateRows(t)
	ch.warnOfWriteIns(t)
	ch.checkDoubts()
	ch.checkLeadersOfMeeting(t)
}

// nameEmptyFigures asks for the attendance, the ballot papers and the votes that a refused count lacks. A meeting that
// has failed needs no more.
func (ch *checker) nameEmptyFigures() {
	if ch.form.hasFailedBeforeCount(ch.figures) {
		return
	}
	if ch.form.Present == 0 {
		ch.Block("form.required", "present", "请填写实到会人数")
	}
	if ch.form.Issued == 0 {
		ch.Block("form.required", "issued", "请填写发出的选票数")
	}
	if ch.form.Returned == 0 {
		ch.Block("form.required", "returned", "请填写收回的选票数")
	}
	if len(ch.form.Votes) == 0 {
		ch.Block("form.required", "votes", "请填写每位候选人的得票")
	}
}

// hasFailedBeforeCount reports whether the entered figures show that too few came, or that more ballots were returned
// than issued. An empty figure shows nothing.
func (f Form) hasFailedBeforeCount(figures map[string]int64) bool {
	if f.Present == 0 {
		return false
	}
	if f.Issued == 0 {
		f.Returned = 0
	}

	f.Votes = nil
	f.Again = nil
	f.More = nil
	t := f.countVotes(figures, f.Present)
	return t.failure != "" && !t.countable
}

// hasQuorum reports whether the entered attendance is enough for the meeting to vote.
func (f Form) hasQuorum(figures map[string]int64) bool {
	f.Meeting = Meeting{Due: f.Due, Present: f.Present}
	return f.Due > 0 && f.Present > 0 && !f.hasFailedBeforeCount(figures)
}

// refuseNoQuorum refuses the answer NoQuorum if enough members have come, because it would discard their vote.
func (f Form) refuseNoQuorum(figures map[string]int64) map[procedure.Answer]procedure.Finding {
	if !f.hasQuorum(figures) {
		return nil
	}

	var found procedure.Findings
	found.Block("party.quorum", "present", "应到 %d 人，实到 %d 人，已达到规定人数。请核对人数，或选择「登记选举结果」",
		f.Due, f.Present)
	return map[procedure.Answer]procedure.Finding{NoQuorum: found[0]}
}

// skipsFigure reports whether the attendance or the issued ballots are empty, although a later figure is entered.
// Counted as 0, either would void the meeting.
func (f Form) skipsFigure() bool {
	if f.Present == 0 {
		return f.Issued > 0 || f.Returned > 0
	}
	return f.Issued == 0 && f.Returned > 0
}

// enteredVotes returns the rows of the first vote that have a count.
func (f Form) enteredVotes() []Vote {
	return slices.DeleteFunc(slices.Clone(f.Votes), func(v Vote) bool { return v.For == nil })
}

// dropBlankVotes returns the change that keeps the blank rows of a failed meeting out of the record, where
// they would read as 0.
func (f Form) dropBlankVotes() map[string]any {
	switch entered := f.enteredVotes(); len(entered) {
	case len(f.Votes):
		return nil
	case 0:
		return map[string]any{"votes": nil}
	default:
		return map[string]any{"votes": entered}
	}
}

// checkLeadersOfMeeting checks the secretary and the deputies if they come with the count, which has the tally t.
func (ch *checker) checkLeadersOfMeeting(t tally) {
	switch {
	case ch.form.Has(SecretaryByTask), ch.form.Secretary == "" && len(ch.form.Deputies) == 0:
	case t.isClear():
		ch.checkSecretaryAndDeputies()
	case t.valid:
		ch.Warn("party.leader", "secretary", "委员是否当选尚待街道党工委认定，书记、副书记在认定后另行登记")
	}
}

// checkMeetingDate requires a day that has come, and is not before the meeting that is repeated. A meeting before the
// end of the candidates' display is irregular, and the street weighs that when it approves the result.
func (ch *checker) checkMeetingDate() {
	switch held, s := ch.form.Held, ch.state; {
	case held.IsZero():
		ch.Block("form.required", "held", "请填写开会日期")
	case held.After(ch.today):
		ch.Block("party.held", "held", "开会日期不得晚于今天")
	case held.Before(s.LastMeeting):
		ch.Block("party.held", "held", "上次会议日期为%s，重新召开的日期不得早于该日，请核对", s.LastMeeting.Long())
	case !held.After(s.DisplayEnd):
		ch.Irregular("party.short_display", "held", "党员大会于%s召开，候选人公示至%s止，开会时公示期未满",
			held.Long(), s.DisplayEnd.Long())
	}
}

// checkDisplayStart reports a display as irregular if it began on paper before its list was recommended. The approval
// that names this day has no form, so it is reported with the meeting, which rests on the display.
func (ch *checker) checkDisplayStart() {
	posted, recommended := ch.state.postedOn, ch.state.recommendedOn()
	if !posted.IsZero() && posted.Before(recommended) {
		ch.Irregular("party.early_display", "", "街道党工委登记的候选人批准和张贴日期为%s，早于人选的报送日期%s",
			posted.Long(), recommended.Long())
	}
}

// requireCandidateRows blocks a count that leaves out a candidate. The vote for open seats is on all who have none.
func (ch *checker) requireCandidateRows(t tally) {
	standing := ch.form.standing()
	ch.requireRows("votes", ch.form.Votes, standing)
	if len(ch.form.More) > 0 && t.extra != "more" {
		ch.requireRows("more", ch.form.More, without(standing, slices.Concat(t.elected, t.confirm, t.tied)))
	}
}

// requireRows blocks a vote that lacks the row of one of its candidates. Counted as 0, that could change who is
// elected.
func (ch *checker) requireRows(field string, votes []Vote, candidates []string) {
	missing := without(candidates, slicex.Map(votes, func(v Vote) string { return v.Name }))
	switch {
	case len(missing) == 0:
	case ch.state.isPast:
		ch.reportStoredGaps(field, missing)
	default:
		ch.Block("party.candidate", field, "请填写候选人%s的赞成票，无人赞成的填 0；已填写的，请核对姓名",
			strings.Join(missing, "、"))
	}
}

// warnOfWriteIns warns of each elected or tied person who was no candidate.
func (ch *checker) warnOfWriteIns(t tally) {
	for _, name := range slices.Concat(t.elected, t.confirm, t.tied) {
		if indexOfName(ch.form.People, name) < 0 {
			ch.Warn("party.write_in", "votes",
				"%s不是候选人，按另选他人计票，未经联审：请核对姓名，报告结果时向街道党工委说明", name)
		}
	}
}

// checkRunoff checks and counts the tie-break vote that follows the street's ruling. It adds findings for errors, a new
// tie or the result.
func (ch *checker) checkRunoff() {
	if !ch.requireAllVotes() || !ch.checkRunoffMeeting() {
		return
	}
	switch t := ch.form.countVotesWithReturned(
		ch.figures, max(ch.form.Present, ch.form.RunoffPresent), ch.form.RunoffReturned,
	); {
	case t.fault != nil:
		ch.Block(t.fault.Code, "again", "%s", t.fault.Text)
	case len(t.tied) > 0:
		ch.blockUnresolvedTie(t)
	case t.extra == "again":
		ch.blockUnneededVotingRound(t.extra)
	default:
		ch.Fine("party.elected", "again", "%s当选", strings.Join(slices.Concat(t.elected, t.confirm), "、"))
	}
}

// checkRunoffMeeting checks the date, attendance and ballot papers of the later meeting, and reports whether it blocked
// nothing. That meeting needs the same quorum as the first.
func (ch *checker) checkRunoffMeeting() bool {
	f := ch.form
	sheet := f.countSheet(nil)
	sheet.SignedIn = f.RunoffPresent
	sheet.Issued = f.RunoffIssued
	sheet.Returned = f.RunoffReturned

	r, err := rules.PartyElection{Due: f.Due, Seats: f.Seats, Candidates: f.People, Rule: ch.loadRule()}.Count(sheet)
	excess := slices.IndexFunc(f.Again, func(v Vote) bool { return *v.For > f.RunoffReturned })
	switch {
	case f.RunoffHeld.IsZero():
		ch.Block("form.required", "runoff_held", "请填写再次召开会议的日期")
	case f.RunoffHeld.After(ch.today) || f.RunoffHeld.Before(f.Held):
		ch.Block("party.held", "runoff_held", "再次召开会议的日期不得晚于今天，也不得早于上一次会议（%s）", f.Held.Long())
	case f.RunoffPresent < 1 || f.RunoffIssued < 1 || f.RunoffReturned < 1:
		ch.Block("form.required", "runoff_present", "请填写再次召开会议的实到会人数、发出和收回的选票数")
	case err != nil:
		ch.Block("party.votes", "runoff_present", "%v", err)
	case r.State == rules.ElectionTooFew:
		ch.Block("party.invalid", "runoff_present",
			"到会 %d 人，不足应到会 %d 人的五分之四，会议无效（%s）：请重新召开后登记", f.RunoffPresent, f.Due, law)
	case r.State == rules.ElectionVoid:
		ch.Block("party.invalid", "runoff_returned", "收回的选票多于发出的选票，选举无效（%s）：请重新投票后登记", law)
	case excess >= 0:
		ch.Block("party.votes", "again", "%s的赞成票多于收回的 %d 张选票：请核对",
			f.Again[excess].Name, f.RunoffReturned)
	default:
		return true
	}

	return false
}

func (ch *checker) blockUnresolvedTie(t tally) {
	ch.Block("party.open", "again", "%s得票相同：请对上述人员再次投票，并添加行填写结果（%s）",
		strings.Join(t.tied, "、"), law)
}

func (ch *checker) blockUnneededVotingRound(field string) {
	ch.Block("party.votes", field, "根据此前的得票，无需进行本轮投票。请核对得票，或删除多填的行")
}
