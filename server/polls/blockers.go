package polls

import (
	"context"
	"net/url"
	"slices"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// A blocker tells a user why a task cannot be answered yet and what to do first, for example that the roll (the list
// of who may vote) must be imported. This file finds the blockers of a poll's tasks.

// findBlockers returns a Blocker for each answer of task t whose precondition is not met. The workflow
// makes the same check.
func (h *Handlers) findBlockers(
	ctx context.Context, p procedure.Procedure, t record.Task,
) (map[procedure.Answer]cases.Blocker, error) {
	blocked := map[procedure.Answer]cases.Blocker{}
	stage, _ := p.Stage(t.Stage)
	for _, option := range stage.Options {
		shown := time.Time{}
		if polls.NeedsShownRoll(option.Requires) {
			var err error
			if shown, err = h.rollDisplayStart(ctx, t.Case); err != nil {
				return nil, err
			}
		}
		err := ballot.CheckPrecondition(ctx, h.Store, t.Case, option.Requires, shown)
		if refusal := procedure.AsError(err); refusal != nil {
			blocked[option.Answer] = cases.Blocker{
				Why:   refusal,
				First: firstStepFor(t.Case, option.Requires, refusal.Code),
			}
		} else if err != nil {
			return nil, err
		}
	}

	return blocked, nil
}

// firstStepFor returns a link to the page where the user can fix the refusal with this error code, or nil. on is the
// unmet precondition.
func firstStepFor(number string, on procedure.Precondition, code string) *cases.FirstStep {
	board := "/polls/" + url.PathEscape(number)
	switch code {
	case ballot.CodeRoll:
		return &cases.FirstStep{Label: "导入清册", Link: board + "?tab=roll"}
	case ballot.CodeUncorrected:
		return &cases.FirstStep{Label: "更正清册", Link: board + "?tab=roll"}
	case ballot.CodeWaiting:
		return &cases.FirstStep{Label: "查看待录入的表决票", Link: board + "?tab=ballots"}
	case ballot.CodeResult:
		return &cases.FirstStep{Label: "登记认证结果", Link: board + "?enter=result"}
	case ballot.CodeObjection:
		if polls.NeedsShownRoll(on) {
			return &cases.FirstStep{Label: "答复异议", Link: board + "?tab=roll"}
		}
		return &cases.FirstStep{Label: "答复异议", Link: board + "?tab=objections"}
	}
	return nil
}

// rollDisplayStart returns when the latest display of the roll began, or the zero time.
func (h *Handlers) rollDisplayStart(ctx context.Context, number string) (time.Time, error) {
	shown, err := h.loadRollDisplay(ctx, number)
	if err != nil || shown == nil {
		return time.Time{}, err
	}
	return shown.Deadline.Anchor, nil
}

// loadRollDisplay returns the deadline of the latest display of the roll, or nil before the first.
func (h *Handlers) loadRollDisplay(ctx context.Context, number string) (*record.Deadline, error) {
	deadlines, err := h.Reader.CaseDeadlines(ctx, number)
	i := slices.IndexFunc(deadlines, func(d record.Deadline) bool { return d.Clock == "roll" })
	if err != nil || i < 0 {
		return nil, err
	}
	return &deadlines[i], nil
}
