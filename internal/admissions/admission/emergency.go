package admission

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

// In an emergency, communities may begin a department's work before it is admitted and paid for. The application must
// then be completed within a deadline. This file adapts the stages to that order.

// EmergencyClock is the name and the title of the period within which the admission of emergency work must be
// published.
const EmergencyClock = procedure.EmergencyClock

// Emergency is the justification that is shown for that period.
var Emergency = procedure.Basis{Text: "系统默认：紧急先行的，10 个工作日内补办，逾期失效", Tag: rules.Default}

// EntryDays is how many working days an emergency gets beyond its period, if it has reached the meeting. The
// meeting's result is usually entered, confirmed and published some days after the meeting.
const EntryDays = 5

func (f Form) isFinishedEmergency(today calendar.Date) bool {
	return f.Urgent && !f.End.IsZero() && today.After(f.End)
}

// InArrears rewords the stage Funding or Handover for emergency work, which the communities have begun before being
// paid.
func InArrears(s procedure.Stage) procedure.Stage {
	if s.Name == Funding.Name {
		s.Does = "向社区拨付先行工作的经费并上传凭证"
		s.Basis.Text += "；系统默认：紧急先行的，拨付期限与「公布与下达」相同"
		return s
	}
	s.Does = "确认先行工作的经费到位"
	labels := map[procedure.Answer]string{procedure.Received: "经费到位", procedure.Missing: "费未到"}
	for i, o := range s.Options {
		s.Options[i].Label = labels[o.Answer]
		s.Options[i].Said = labels[o.Answer]
	}
	return s
}

// NotBegun is the answer that a community has done none of the emergency work, so that nothing is owed to it.
const NotBegun procedure.Answer = "not_begun"

// AfterWork is InArrears for work that is over. It adds the answer NotBegun, which counts only when the
// community gives it.
func AfterWork(s procedure.Stage) procedure.Stage {
	s = InArrears(s)
	nothing := procedure.Option{
		Answer:  NotBegun,
		Label:   "社区未开展，请社区确认",
		Said:    "未开展",
		Effect:  procedure.Forward,
		Opinion: true,
		Then:    []string{Handover.Name},
	}

	if s.Name == Handover.Name {
		nothing.Label = "未开展，无需拨付"
		nothing.Then = nil
		nothing.After = "申请单位不再向本社区拨付"
		s.Options[0].After = "本社区的经费结清"
	}

	s.Options = append(s.Options, nothing)
	return s
}

// FindDebt returns the payment for emergency work that had begun when its case ended, unless every community has
// answered that it is owed nothing more. Only a termination leaves such a debt, or a withdrawal in an earlier release.
func (i intake) FindDebt(ctx context.Context, end hook.Interruption) (*hook.Debt, error) {
	_, form, err := i.loadFiledForm(ctx, end.Case)
	if err != nil || !form.Urgent || form.Fen == 0 || form.Start.After(end.Day) {
		return nil, err
	}

	s, err := procedure.ReadState(ctx, i, end.Case, Fold)
	if err != nil {
		return nil, err
	}
	wasPaying := slices.Contains(end.Dropped, Funding.Name) || slices.Contains(end.Dropped, Handover.Name)
	_, hasConfirmation := s.LastAnswer(Handover.Name)
	if hasConfirmation && (!wasPaying || s.hasClosedItself()) {
		return nil, nil
	}

	return &hook.Debt{
		Title:       "结清先行工作的经费",
		Note:        "申请经费为每社区" + rules.Yuan(form.Fen) + "元；已开展工作但未收到经费的，据实拨付",
		Role:        Funding.Seat.Role,
		Creditors:   form.creditors(),
		Workdays:    int(s.Pinned.Figures[PublicationPeriod]),
		Stages:      []string{Funding.Name},
		IsAnnounced: true,
	}, nil
}

// hasClosedItself reports whether the case has run to its end, and was not ended by a user or a termination.
func (s State) hasClosedItself() bool {
	return s.Closing != nil && s.Closing.Command == "" && s.Closing.Outcome.State != procedure.Terminated
}
