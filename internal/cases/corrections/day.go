package corrections

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// A user who answers a task may state that the step really took place on an earlier day (cases.HappenedInput). This
// file lets that day be corrected if it was wrong or missed.

// CorrectableDay is the earlier day that an answer has named, with the days to which it can be corrected.
type CorrectableDay struct {
	Is       calendar.Date `json:"is"`
	Earliest calendar.Date `json:"earliest" doc:"the first day on which the step can have been taken"`
	Latest   calendar.Date `json:"latest" doc:"the day on which it was entered, or that of the next step"`
}

// correctableDay returns the earlier day of an answered task, or nil if it has none. A payment always has a day.
func (p casePast) correctableDay(t record.Task) *CorrectableDay {
	if p.Ledger().HasPaid(t) {
		return &CorrectableDay{
			Is:       payouts.AnswerDay(t),
			Earliest: p.StepDays().FirstDayOfStep(t),
			Latest:   p.lastDayOfPayment(t),
		}
	}
	if t.HappenedOn.IsZero() && !p.MayHaveMissedDay(t) {
		return nil
	}

	typed := *t.ClosedAt
	if proposal, waited := p.proposalOfDay(t); waited {
		typed = proposal.At
	}
	day := CorrectableDay{
		Is:       payouts.AnswerDay(t),
		Earliest: p.StepDays().FirstDayOfStep(t),
		Latest:   calendar.DateOf(typed),
	}

	for _, next := range p.Tasks {
		if next.Seq > t.Seq && next.Reached == t.HappenedOn && !next.HappenedOn.IsZero() &&
			next.HappenedOn.Before(day.Latest) {
			day.Latest = next.HappenedOn
		}
	}

	return &day
}

// proposalOfDay returns the last event with which the answer to t has waited for the confirmation of
// its day, if it has.
func (p casePast) proposalOfDay(t record.Task) (procedure.Event, bool) {
	for _, e := range slices.Backward(p.Stored) {
		var proposal procedure.Proposal
		if e.Type == procedure.CorrectionProposed && json.Unmarshal(e.Data, &proposal) == nil && proposal.Task == t.ID {
			return e, true
		}
	}
	return procedure.Event{}, false
}

// correctDay returns the correction of an answered task's earlier day to the day typed, or nil if that is
// empty or the same.
func (p casePast) correctDay(t record.Task, typed string) (*procedure.CorrectedDay, error) {
	if typed == "" {
		return nil, nil
	}
	bounds := p.correctableDay(t)
	if bounds != nil && typed == bounds.Is.String() {
		return nil, nil
	}

	day, err := calendar.ParseDate(typed)
	switch {
	case bounds == nil:
		return nil, procedure.Conflictf("correction.not_entered", "「%s」未填写实际办理日期。", t.Title)
	case err != nil:
		return nil, cases.ErrHappened("day", "「实际办理日期」格式有误，格式如 2026-10-26。")
	case day.Before(bounds.Earliest):
		return nil, cases.ErrTooEarly(t, bounds.Earliest)
	case day.After(bounds.Latest) && p.Ledger().HasPaid(t):
		return nil, cases.ErrHappened("day", "「实际办理日期」不能晚于"+bounds.Latest.Long()+"。银行退票的，请在「付款」中登记。")
	case day.After(bounds.Latest):
		return nil, cases.ErrHappened("day",
			"「实际办理日期」不能晚于"+bounds.Latest.Long()+"：本环节已于该日登记，或下一环节已于该日办理。")
	}

	due := t.Due
	if t.Late {
		due = t.FirstDue()
	}
	isLate := due != nil && !procedure.Happened{Day: day}.Time().Before(*due) && !t.ClosedAt.Before(*due)
	if p.Ledger().HasPaid(t) &&
		day.After(calendar.DateOf(*t.ClosedAt)) { // the payer is not late because a bank has refused
		isLate = t.Late
	}
	was := t.HappenedOn
	if p.Ledger().HasPaid(t) {
		was = bounds.Is
	}
	meetsStage := t.Missed != nil && t.Overdue != nil && t.Overdue.Counts && !day.End().After(t.Overdue.Due)
	return &procedure.CorrectedDay{
		Was:        was,
		Is:         day,
		Late:       isLate,
		Backfilled: (t.Late || meetsStage) && !isLate,
		Unit:       t.Set.Unit,
	}, nil
}

// isConfirmedDay reports whether s corrects a day that the superior has confirmed. That day may have lifted a refusal,
// so its correction waits for him too.
func (p casePast) isConfirmedDay(s slip) bool {
	if s.day == nil {
		return false
	}
	_, wasConfirmed := p.proposalOfDay(s.entry.Task)
	return wasConfirmed
}

// copyBackfilledDays adds a copy to the superior for each corrected day that makes a late answer timely, unless he
// confirms the correction.
func (a *assessment) copyBackfilledDays(ctx context.Context) error {
	for _, s := range a.slips {
		if s.day == nil || !s.day.Backfilled {
			continue
		}

		superior, err := a.findSuperior(ctx, s.entry.Task.Stage)
		if err != nil {
			return err
		}
		confirms := slices.ContainsFunc(a.Confirmers, func(c procedure.Confirmer) bool {
			return c.Holder.IsSame(superior)
		})
		if !confirms && !superior.IsMissing() {
			a.Copies = append(a.Copies, cases.NewBackfillCopy(superior, s.entry.Task, s.day.Is))
		}
	}
	return nil
}

// reviseDoubtsOfDays checks the entry e again if the day of that answer or of an earlier one is corrected. The doubts
// that the wrong day has raised end, and those of the right day are recorded.
func (a *assessment) reviseDoubtsOfDays(ctx context.Context, e cases.Entry) error {
	at, isConcerned := e.At, false
	for _, o := range a.Opinions {
		isConcerned = isConcerned || (o.Day != nil && o.Answer <= e.Seq)
		if o.Day != nil && o.Answer == e.Seq {
			at = procedure.Happened{Day: o.Day.Is}.Time()
		}
	}
	if !isConcerned {
		return nil
	}

	was, err := a.checkEntry(ctx, a.was, e.At)
	if err != nil {
		return err
	}
	is, err := a.checkEntry(ctx, a.is, at)
	if err != nil {
		return err
	}
	a.endedDoubts = record.AppendOnce(a.endedDoubts, cases.FilterDoubts(was.newFindings(is))...)
	return a.noteFindings(cases.FilterDoubts(is.newFindings(was)))
}

// decidesLateness reports whether s corrects a day about which the superior decides. He does if he had to confirm the
// old day. With sparesNobody he also does if the new day makes a late answer timely.
func (p casePast) decidesLateness(s slip) bool {
	return p.isConfirmedDay(s) || (s.day != nil && s.entry.Task.Late && !s.day.Late && p.sparesNobody)
}

// backdatesNotice reports whether s gives an earlier day to a notice that was published outside the platform. Others
// may object within a period from that day, so a timely objection could then be registered as late.
func (p casePast) backdatesNotice(s slip) bool {
	t := s.entry.Task
	if s.day == nil || t.Answer != procedure.Publish {
		return false
	}
	stage, _ := p.Proc.Stage(t.Stage)
	option, _ := stage.Option(t.Answer)
	return option.OffPlatform && s.day.Is.Before(payouts.AnswerDay(t))
}

// lastDayOfPayment returns the last day to which a payment can be corrected: that of its entry, or a later one that an
// earlier release has stored in a correction, which may still await its confirmation.
func (p casePast) lastDayOfPayment(t record.Task) calendar.Date {
	last := calendar.Later(calendar.DateOf(*t.ClosedAt), t.HappenedOn)
	if p.proposal == 0 {
		return last
	}
	for _, opinion := range cases.CorrectedFieldsOf(p.Stored[p.proposal-1]).Opinions {
		if opinion.Task == t.ID && opinion.Day != nil {
			last = calendar.Later(last, opinion.Day.Is)
		}
	}
	return last
}

// doubtRedatedPayments adds the doubts about each payment whose corrected day precedes a change of its values.
func (a *assessment) doubtRedatedPayments() {
	for _, s := range a.slips {
		if t := s.entry.Task; s.day != nil && a.Ledger().HasPaid(t) {
			answered := int(s.entry.Seq - 1)
			found := a.FindOutdated(a.Stored[:answered], t, s.day.Is, a.Ledger().FindDueTime(a.Stored, answered, t))
			a.warnings = record.AppendOnce(a.warnings, found...)
		}
	}
}
