package flow

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// An `open` step (line) of a definition files another case, called a linked or child case, and waits for its result.
// This file says what happens when the child fails.

// MaxNesting is how many generations of linked cases may lie below a case that a person filed.
const MaxNesting = 3

// The answers of the task that follows a failed linked case.
const (
	Retry  procedure.Answer = "retry"
	GiveUp procedure.Answer = "give_up"
)

// FailureStage returns the stage that opens when the linked case of a line could not be filed, or ended without a
// decision. Neither answer is a decision on the matter: the line is tried again, or the case ends as terminated.
func (d *Definition) FailureStage(line string) procedure.Stage {
	o := d.Line(line).Open
	s := procedure.Stage{
		Name:       line + procedure.ChildFailedSuffix,
		Title:      o.Name() + "未完成",
		Does:       "决定是否重新发起" + o.Name(),
		Basis:      procedure.Basis{Text: "系统默认：子办件未发起或中途结束的，既不视为通过，也不视为未通过", Tag: rules.Default},
		EscalateTo: d.Seat(d.Above),
		Undated:    "原因消除后可随时办理",
		Binding:    true,
		Options: []procedure.Option{
			{
				Answer: Retry,
				Label:  "原因已消除，重新发起",
				Said:   "重新发起",
				Effect: procedure.Forward,
				After:  "以您的名义重新发起，并等待子办件办结",
			},
			{
				Answer: GiveUp,
				Label:  "不再发起，终止本办件",
				Said:   "不再发起",
				Effect: procedure.Stop,
				Danger: true,
				After:  "本办件终止，不作结论；如有需要可重新申请",
			},
		},
	}

	if len(d.Starts) > 0 {
		s.Seat = procedure.Seat{Role: d.Starts[0], Where: procedure.AtInitiator}
	}
	if o.Who != nil {
		return d.assignToFilingPost(s, *o)
	}

	s.Segment = d.segmentNear(line)
	return s
}

// segmentNear returns the segment of the stage before a line, or else of the first stage.
func (d *Definition) segmentNear(line string) (segment string) {
	lines := d.Lines()
	at := slices.IndexFunc(lines, func(l *Line) bool { return l.Name == line })
	for i, l := range lines {
		if l.Ask != nil && (i < at || segment == "") {
			segment = cmp.Or(l.Ask.Segment, l.Ask.Title)
		}
	}
	return segment
}

// Decision maps a linked case's outcome to Completed or Rejected. decided is false if nobody decided it, or
// its vote was void.
func Decision(o procedure.Outcome) (answer procedure.CaseState, decided bool) {
	end := o.State
	if o.Vote != nil && o.Vote.Void {
		return procedure.Rejected, false
	}
	if end == procedure.Completed {
		return end, true
	}
	return procedure.Rejected, end == procedure.Rejected || end == procedure.Refused || end == procedure.Revoked
}
