package flow

import (
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// New benefit rates (a new "standard") may be published while a case still runs on the old ones. This file warns the
// official who decides the case, and can block a refusal that the new rates would not support.

// WarningAt returns what a stage of the old version must know if the standard decides how the case
// goes on there, or "".
func (s *NewStandard) WarningAt(stage string) string {
	d := s.old.Definition
	line := d.Line(stage)
	if line == nil || line.Ask == nil {
		return ""
	}
	warning := "已发布新标准：" + strings.Join(s.Describe(), "；") + "。本办件尚未调整，是否符合条件请按新标准判断。"
	if len(s.listTested(line.When)) > 0 {
		if again := s.findReassessment(line.Ask); again != nil {
			return warning + "如按新标准得出的结果不同，请选择「" + again.Label + "」。"
		}
		return warning
	}
	return phrase.If(s.IsComputedAt(stage), warning)
}

// findReassessment returns the answer of a stage that has the benefit computed again, or nil.
func (s *NewStandard) findReassessment(stage *Stage) *Answer {
	return slicex.Locate(stage.Answers, func(a Answer) bool { return a.Then != "" && s.IsComputedAt(a.Then) })
}

// CheckRefusal returns an error if an answer turns a case down at who.Stage, which the case would not have reached
// under the new standard. It does so only if the stage has a way to compute the benefit again.
func (s *NewStandard) CheckRefusal(
	ctx context.Context, reads Reads, form []byte, who procedure.Filer, now time.Time, answer procedure.Answer,
) error {
	d := s.old.Definition
	line := d.Line(who.Stage)
	if line == nil || line.Ask == nil {
		return nil
	}

	given, again := line.Ask.Answer(answer), s.findReassessment(line.Ask)
	if given == nil || again == nil || again.Answer == answer || d.MeaningOf(*line, *given) != MeansRefusal {
		return nil
	}
	r, err := s.Apply(ctx, reads, form, who, now)
	if procedure.AsError(err) != nil { // the new standard gives no amount
		return nil
	}

	isLifted := func(t Test) bool { return r.was.HoldsTest(t) && !r.is.HoldsTest(t) }
	if err != nil || !slices.ContainsFunc(line.When, isLifted) {
		return err
	}
	return procedure.Conflictf("standard.replaced", "新标准已确认，本办件的计算结果与新标准不符，请选择「%s」。",
		again.Label)
}

// IsComputedAt reports whether a stage enters or updates a value that the standard affects and that a condition reads.
func (s *NewStandard) IsComputedAt(stage string) bool {
	d := s.old.Definition
	var tested []string
	for _, l := range d.Lines() {
		tested = append(tested, s.listTested(l.When)...)
	}
	ask := d.Stage(stage)
	return ask != nil && slices.ContainsFunc(d.WithSources(tested), func(name string) bool {
		f := d.Field(name)
		return (f != nil && f.At == stage) || slices.Contains(ask.Updates, name)
	})
}

// listTested returns the affected fields that some conditions read.
func (s *NewStandard) listTested(when []Test) (fields []string) {
	for _, test := range when {
		if f := s.next.Definition.Field(test.Of); f != nil && s.affects(*f) {
			fields = append(fields, f.Name)
		}
		fields = append(fields, s.listTested(test.Or)...)
	}
	return fields
}
