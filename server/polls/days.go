package polls

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// A vote is announced by a public notice some time before it opens. This file previews the voting days that the
// notice will name, and lets the organiser choose them.

// DaysView is the voting days of a notice that is published today.
type DaysView struct {
	First    calendar.Date `json:"first" doc:"the first day of voting, if the notice is published today"`
	Last     calendar.Date `json:"last" doc:"the last day of voting, if the notice is published today"`
	Earliest calendar.Date `json:"earliest" doc:"the first day on which voting may begin: the second day after the displays of the roll and the notice, or in versions 1 and 2 the first day after the notice's minimum period"`
	// FreezeFrom tells the organiser when to come back.
	FreezeFrom calendar.Date `json:"freeze_from,omitzero" doc:"the first day after the roll's display, from which the roll can be frozen; absent if it is frozen, or must be before the notice"`
}

// DaysInput is the first and the last day of voting.
type DaysInput struct {
	First calendar.Date `json:"first"`
	Last  calendar.Date `json:"last"`
}

// maxDaysAhead is how many days ahead a vote may end. A notice cannot be taken back, so a mistyped year is refused.
const maxDaysAhead = 366

// previewVotingDays returns the voting days that a notice published today would name. It returns nil if the days are
// already fixed, the vote is on an official platform, or the case has no schedule. p must be a result of
// withVotingWindow.
func (h *Handlers) previewVotingDays(ctx context.Context, kind procedure.Kind, p ballot.Poll) (*DaysView, error) {
	if p.State != ballot.Preparing || p.Opens != nil || p.Platform != "" {
		return nil, nil
	}

	schedule, cal, err := h.loadSchedule(ctx, kind, p.Number)
	if err != nil || cal == nil {
		return nil, err
	}

	schedule.Days = p.Days
	dating := ballot.Dating{Published: h.Clock.Now(), Schedule: schedule}
	if !p.Has(polls.NoticeFollowsRoll) {
		shown, err := h.loadRollDisplay(ctx, p.Number)
		if err != nil {
			return nil, err
		}
		dating.RollEnds = calendar.DateOf(dating.Published) // a roll that is not displayed yet restricts nothing
		if shown != nil {
			dating.RollEnds = shown.Deadline.Day
		}
	}

	dates, earliest, err := dating.Dates(cal)
	if err != nil || dates.Voting == nil {
		return nil, err
	}

	days := polls.VotingDaysOf(dates)
	view := &DaysView{First: days.First, Last: days.Last, Earliest: earliest}
	if !p.Frozen && !dating.RollEnds.IsZero() {
		view.FreezeFrom = dating.RollEnds.AddDays(1)
	}
	return view, nil
}

// loadSchedule returns the periods of a vote and the current calendar. cal is nil if the case has no schedule.
func (h *Handlers) loadSchedule(
	ctx context.Context, kind procedure.Kind, number string,
) (s voting.Schedule, cal *calendar.Calendar, _ error) {
	schedule := h.Hooks[kind].Schedule
	if schedule == nil {
		return s, nil, nil
	}
	f, err := h.Cases.FiledAsCorrected(ctx, number)
	if err != nil || len(f.Facts) == 0 {
		return s, nil, err
	}
	if s, err = schedule(f); err != nil {
		return s, nil, err
	}
	cal, err = h.Reader.Calendar(ctx, "")
	return s, cal, err
}

// ChooseDays stores the voting days that the organiser chose for the coming notice. It refuses days within the notice's
// minimum period or more than maxDaysAhead ahead, and refuses once the notice is published.
func (h *Handlers) ChooseDays(ctx context.Context, in *rest.CaseBody[DaysInput]) (*rest.Done, error) {
	m, err := h.loadForClericalWork(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	p, err := h.withVotingWindow(ctx, m.kase.Kind, m.poll)
	if err != nil {
		return nil, err
	}
	now, err := h.previewVotingDays(ctx, m.kase.Kind, p)
	if err != nil {
		return nil, err
	}

	days := voting.VotingDays(in.Body)
	switch {
	case now == nil:
		return nil, procedure.Errorf(procedure.Conflict, ballot.CodeTerms,
			"表决公告已发布或表决在官方平台进行，无法在此选定日期。")
	case days.First.Before(now.Earliest):
		return nil, procedure.Invalidf("poll.days", "%s：如今日发布公告，最早于%s开始。", describeEarliest(p), now.Earliest.Long())
	case days.Last.Before(days.First):
		return nil, procedure.Invalidf("poll.days", "截止日期不得早于开始日期。")
	case calendar.DateOf(h.Clock.Now()).DaysUntil(days.Last) > maxDaysAhead:
		return nil, procedure.Invalidf("poll.days", "截止日期须在今日起一年内，请核对年份。")
	}

	return &rest.Done{}, h.Store.ChooseDays(record.ActingAs(ctx, m.actor), in.Number, days)
}

// describeEarliest says what must be over before voting begins.
func describeEarliest(p ballot.Poll) string {
	if p.Has(polls.NoticeFollowsRoll) {
		return "公告期满后方可表决"
	}
	return "清册和公告公示期满后，须留出一日确定清册、打印通知信"
}
