package election

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/rules"
)

// This file deals with a candidate who withdraws or dies on the polling day or later. What follows depends on whether
// ballot papers have been handed out.

// ShortageFigure is the key of a setting for a polling day on which too few candidates are left, so that others must
// be nominated. It says whether people still vote on that day.
const ShortageFigure = "polling_day_shortage"

// SameDay is the value of ShortageFigure that lets people vote that day, if the nomination ends in time.
const SameDay int64 = 1

// newLeaveStage makes s an optional step that records a withdrawal or death. The step is allowed only while one of
// the stages in during is open. At other times the user gets the message closed.
func newLeaveStage(s procedure.Stage, closed string, during ...string) procedure.Stage {
	s.Segment = "投票"
	s.Undated = "有人员退出或去世时办理"
	s.Seat = organisers
	s.RecusalRule = candidatesRecuse
	s.EditsForm = true
	s.Optional = true
	s.Binding = true
	s.Writes = append([]string{"withdrawn", "deceased"}, s.Writes...)
	s.Options = procedure.AmendmentOptions("写明情况，公布变动")
	s.Amends = &procedure.Amendment{
		During:   during,
		Closed:   closed,
		Figure:   "leave_decider",
		Deciders: map[int64]procedure.Seat{StreetDecides: street, OrganisersDecide: organisers},
	}
	return s
}

// EarlyLeave changes the ballot on the polling day, while no ballot paper has been handed out.
var EarlyLeave = newLeaveStage(
	procedure.Stage{
		Name:    "early_leave",
		Title:   "发票前候选人变动",
		Does:    "登记退出或去世的候选人，更换选票",
		Editing: procedure.Editing{Writes: []string{"people", "reinstated"}},
		Basis:   procedure.DefaultBasis(ShortageFigure, "尚未发放选票的，更换选票；候选人不足的，递补或补充提名"),
	},
	"仅可在投票日发放选票前办理。投票日前，请办理「候选人退出」；已发放选票的，请办理「发票后退出或者去世」",
	Count.Name,
)

// LateLeave records a withdrawal or death after ballot papers were issued: the person's votes are
// counted but win no seat.
var LateLeave = newLeaveStage(
	procedure.Stage{
		Name:    "late_leave",
		Title:   "发票后退出或者去世",
		Does:    "登记退出或去世的候选人、当选人",
		Editing: procedure.Editing{Asks: []string{"reinstated"}},
		Basis:   procedure.DefaultBasis("retired_votes", "已发放选票的，选票不作修改，得票照常记录，但不作为当选依据"),
	},
	"仅可在发放选票后、备案前办理。投票日前，请办理「候选人退出」；补充提名期间，候选人退出或去世的在「补充提名」中勾选，当选人退出或去世的待审查后登记；已备案的，请发起「居民委员会成员职务终止」",
	Count.Name,
	PollRuling.Name,
	WaitStationPoll,
	Witnessing.Name,
	Arrange.Name,
	WaitNextBallot,
	WriteInVetting.Name,
	Review.Name,
)

// recordLeavers checks and stores who has withdrawn or died; at EarlyLeave and LateLeave it adds them to
// "retired" too. At LateLeave it then calls reinstate. At any other stage it calls promoteReserves, but only if
// no ballot has been valid yet.
func (ch *checker) recordLeavers(h *history) {
	withdrew := except(ch.form.Withdrawn, ch.form.Died)
	ch.checkNames("deceased", "去世的候选人", ch.form.Died, 0, 60)
	if ch.stage != Final.Name { // whose list may have been shortened
		ch.form.Died = union(h.recorded.Died, ch.form.Died...)
	}

	// A later ballot takes its candidates from the previous count. Only the lists of the withdrawn and the dead keep a
	// person off it, so earlier withdrawals must stay listed.
	if h.last != nil || ch.stage == LateLeave.Name {
		withdrew = except(union(h.withdrawn, withdrew...), ch.form.Died)
	}
	if canRestoreAt(ch.stage) { // only reinstated takes these off the lists
		withdrew = union(withdrew, except(h.offList, ch.form.Died)...)
	}

	ch.setLeavers(withdrew)
	fresh := except(ch.form.Withdrawn, h.withdrawn)
	if len(fresh) > 0 && (ch.stage == EarlyLeave.Name || ch.stage == LateLeave.Name) {
		ch.derive("retired", union(ch.form.Retired, fresh...))
	}
	if ch.stage == LateLeave.Name {
		ch.reinstate(h)
	} else if !h.decided {
		ch.promoteReserves(h)
	}
}

// recordLeaversInRenomination checks who leaves during a further nomination, adds them to the leavers, and
// promotes reserves.
func (ch *checker) recordLeaversInRenomination(h *history) {
	ch.checkNames("withdrawn", "退出或去世的候选人", ch.form.Withdrawn, 0, 60)
	fresh := except(ch.form.Withdrawn, h.withdrawn)
	unknown := Form{People: slices.Concat(h.standing, h.vetted)}.notStanding(fresh)
	for _, c := range h.contestsBeforeWithdrawals(ch.form) {
		unknown = except(unknown, c.Candidates)
	}

	for _, name := range fresh {
		if elections.HasName(h.last.winners(), name) {
			ch.Block("election.withdrawn", "withdrawn", "%s已当选：请在补充提名审查后办理「%s」",
				name, LateLeave.Title)
		} else if elections.HasName(unknown, name) {
			ch.Block("election.withdrawn", "withdrawn", "%.30s当前不是候选人。本次新提名的人员不参选的，直接从名单中删除",
				name)
		}
	}

	ch.form.Died = union(h.recorded.Died, ch.form.Died...)
	ch.setLeavers(except(union(Form{People: h.standing}.notStanding(h.withdrawn), ch.form.Withdrawn...), ch.form.Died))
	if len(fresh)+len(ch.form.Reinstated) > 0 && !h.decided {
		ch.promoteReserves(h)
	}
}

// setLeavers stores withdrew as the form's withdrawn and ch.form.Died as its dead, and removes all these people
// from ch.form.People.
func (ch *checker) setLeavers(withdrew []string) {
	deriveList(ch, "withdrawn", withdrew)
	deriveList(ch, "deceased", ch.form.Died)
	ch.form.Withdrawn, ch.form.People = withdrew, slices.Clone(ch.form.entered)
	ch.form.Normalize()
}

// reserves returns the vetted nominees for an office who are not candidates and have not left, sorted by most
// pre-selection votes.
func (ch *checker) reserves(h *history, o rules.Office) []Person {
	next := slices.DeleteFunc(slices.Clone(h.vetted), func(p Person) bool {
		return p.Office != o || indexOfPerson(ch.form.People, p) >= 0 ||
			p.isAmong(slices.Concat(ch.form.Withdrawn, ch.form.Disqualified, h.withdrawn))
	})
	slices.SortStableFunc(next, ch.form.compareRanks)
	return next
}

// promoteReserves adds reserves, by their pre-selection votes, to each office with too few candidates (四川 art.
// 23), if anybody has left. It stops at a tie or at a reserve who was in no pre-selection: there the election
// committee has to choose.
func (ch *checker) promoteReserves(h *history) {
	if len(ch.form.Withdrawn)+len(ch.form.Disqualified) == 0 {
		return
	}

	field, declining := "withdrawn", "请一并列入“退出的候选人”"
	if ch.stage == Disqualify.Name {
		field, declining = "checks", "由选举委员会办理「"+StandDown.Title+"」"
	}

	for _, c := range ch.form.contests() {
		next := ch.reserves(h, c.Office)
		for missing := c.Seats + 1 - int64(
			len(c.Candidates),
		); missing > 0 && len(next) > 0; missing, next = missing-1, next[1:] {
			votes, ranked := ch.form.rankOf(next[0])
			if !ranked || (int64(len(next)) > missing && ch.form.compareRanks(next[0], next[missing]) == 0) {
				break
			}
			ch.setPeople(append(slices.Clone(ch.form.entered), next[0]))
			ch.Warn("election.successor", field, "按预选得票，由%s递补为%s候选人。该人员不愿递补的，%s",
				votes, c.Office.Label(), declining)
		}
	}
}

// checkBallotUnused blocks a change of the ballot paper once a station has been used or polling has closed, and in a
// tie-break. Otherwise it warns the user to ask every station first.
func (ch *checker) checkBallotUnused(ctx context.Context, r Records, h *history) error {
	poll, err := r.LastPoll(ctx, ch.number)
	closes, timed := elections.ClosingTime(ch.form.Hours, poll.Day)
	const remedy = "选票无法更改。请点击「不再变更」，改为办理「%s」"
	switch {
	case slices.ContainsFunc(poll.Boxes, func(b elections.BallotBox) bool { return b.Used() || b.Latest != "" }):
		ch.Block("election.issued", "withdrawn", "已有领票登记、计票单或针对投票站的决定，"+remedy,
			LateLeave.Title)
	case h.last != nil && h.last.Result.Next == rules.NextRevote:
		ch.Block("election.issued", "withdrawn", "本次仅对得票相同的人员投票，"+remedy, LateLeave.Title)
	case timed && !ch.now.Before(closes):
		ch.Block("election.issued", "withdrawn", "公布的投票时间（%s）已结束，"+remedy, ch.form.Hours,
			LateLeave.Title)
	default:
		ch.Warn("election.unissued", "withdrawn", "公布的投票时间为%s，请先向各投票站核实。如已发出选票，"+remedy,
			ch.form.Hours, LateLeave.Title)
	}

	return err
}

// checkLateLeavers requires that a LateLeave reinstates somebody or names new leavers, who must be
// candidates or winners.
func (ch *checker) checkLateLeavers(h *history) {
	known := h.last.winners()
	for _, p := range h.standing {
		known = union(known, p.Name)
	}
	for _, c := range h.contestsBeforeWithdrawals(ch.form) {
		known = union(known, c.Candidates...)
	}

	known = except(known, h.withdrawn)
	fresh := except(ch.form.Withdrawn, h.withdrawn)
	if ch.today.Before(ch.form.Next) && h.called {
		ch.Warn("election.called_off", "withdrawn",
			"提交后，已公布的再次投票随即取消；仍须再次投票的，请重新公布日期")
	}

	if len(fresh) == 0 {
		if len(ch.form.Reinstated) == 0 {
			ch.Block("election.withdrawn", "withdrawn",
				"请填写本次退出或去世的人员。此前登记有误的，请在“撤销误登记”中选择")
		}
		return
	}

	if unknown := except(fresh, known); len(unknown) > 0 {
		ch.Block("election.withdrawn", "withdrawn", "%s当前既非候选人，也未当选。请从以下人员中选择：%s",
			strings.Join(unknown, "、"), strings.Join(known, "、"))
		return
	}

	seat := "由达到当选票数的下一位当选，如无则另行选举"
	if ch.figures["retired_votes"] == 1 {
		seat = "名额另行选举"
	}
	if slices.ContainsFunc(fresh, h.last.isOnlyWomanInHigherOffice) {
		ch.Warn("election.woman", "withdrawn",
			"该人员是唯一当选的妇女。其他已公布的当选人不受影响；居民委员会成员中应当有妇女（%s第八条），另行选举宜提名妇女",
			elections.LawCommittee)
	}

	written := ""
	if len(except(fresh, ch.form.Died)) > 0 {
		written = "退出须本人书面提出，请附书面材料。"
	}
	ch.Warn("election.retired", "withdrawn",
		"%s选票不作修改，%s的得票照常记录，不作为当选依据；达到当选票数的，%s（%s）。已公布的结果因此改变的，随即重新公布",
		written, strings.Join(fresh, "、"), seat, ch.sources.Citation("retired_votes"))
}

// departureRows returns the rows of a notice that name who has just withdrawn, died or been reinstated.
func (f Form) departureRows(c candidateChanges) blocks.Body {
	return blocks.Join(
		blocks.NamesRow("退出", except(f.Withdrawn, slices.Concat(c.leftBefore, f.Died))),
		blocks.NamesRow("去世", except(f.Died, c.leftBefore)),
		blocks.NamesRow("此前登记有误，现予撤销，其得票仍作为当选依据", c.reinstated),
		blocks.NamesRow("此前登记有误，现予撤销；选票不作修改，其在最近一次投票中作为另选人的得票仍作为当选依据", c.reinstatedStruck))
}

// cancellationText returns the sentence that the latest LateLeave has cancelled an announced ballot, or "".
func (f Form) cancellationText(c candidateChanges) string {
	if c.calledOffOn.IsZero() || !c.calledOffOn.Before(f.Next) {
		return ""
	}
	return "原定" + f.Next.Long() + "的再次投票取消；仍须再次投票的，日期和候选人另行公告。"
}

// changedBallotBody returns the part of a notice that says who has left, who stands now and what follows. what is
// the notice's code.
func (f Form) changedBallotBody(what string, s State) blocks.Body {
	contests := f.contests()
	if !s.last.nextBallotHasAllCandidates() {
		contests = s.last.nextContests(f)
	}

	next := ""
	if slices.ContainsFunc(contests, rules.Contest.Short) {
		next = "候选人不多于应选名额，随即补充提名，名单另行公布。"
		if what == NoticeReprinted {
			next += "暂不发放选票，投票时间另行公告。"
		}
	} else if what == NoticeReprinted {
		next = "投票照常进行，使用更改后的选票。"
	}

	return blocks.Join(
		f.departureRows(s.changes),
		f.restoredAndLeftRows(s.changes),
		contestRows(contests),
		blocks.Text(f.namesakeNote(), next),
	)
}

// contestsBeforeWithdrawals returns the contests of the next ballot without the withdrawals that f adds.
func (h *history) contestsBeforeWithdrawals(f Form) []rules.Contest {
	f.Withdrawn, f.Unfit = h.withdrawn, nil
	return h.last.nextContests(f)
}
