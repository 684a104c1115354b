package flow

import (
	"slices"
	"strings"
)

// WarningAt returns what a stage of the old version must know if the standard decides how the case goes on there, or "".
func (s *NewStandard) WarningAt(stage string) string {
	d := s.old.Definition
	line := d.Line(stage)
	if line == nil || line.Ask == nil {
		return ""
	}
	warning := "已经发布新标准：" + strings.Join(s.Describe(), "；") + "。本件还没有调整，是否符合条件请按新标准判断。"
	if len(s.listTested(line.When)) > 0 {
		for _, a := range line.Ask.Answers {
			if a.Then != "" && s.isComputedAt(a.Then) {
				return warning + "按新标准结果不同的，请选「" + a.Label + "」。"
			}
		}
		return warning
	}
	return textIf(s.isComputedAt(stage), warning)
}

// isComputedAt reports whether a stage enters or updates a value that the standard affects and that a condition reads.
func (s *NewStandard) isComputedAt(stage string) bool {
	d := s.old.Definition
	var tested []string
	for _, l := range d.Lines() {
		tested = append(tested, s.listTested(l.When)...)
	}
	ask := d.Stage(stage)
	return ask != nil && slices.ContainsFunc(d.withSources(tested), func(name string) bool {
		f := d.Field(name)
		return f != nil && f.At == stage || slices.Contains(ask.Updates, name)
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
