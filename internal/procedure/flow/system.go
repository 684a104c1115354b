package flow

import (
	"slices"

	"gongzhi/internal/procedure"
)

// This file handles stages that an external system answers. Such a system may report facts and results, but only people
// may decide.

// CompileAwaited returns the answers and fields that an external system may send for the stage l.
func (d *Definition) CompileAwaited(l Line) procedure.Awaited {
	a := procedure.Awaited{Step: l.Name, Title: l.Ask.Title}
	for _, answer := range l.Ask.Answers {
		a.Answers = append(a.Answers, procedure.AwaitedValue{Name: string(answer.Answer), Title: answer.Label})
	}
	for _, f := range d.Form {
		if f.At == l.Name && f.Computed == nil {
			a.Fields = append(a.Fields, procedure.AwaitedValue{Name: f.Name, Title: f.Title, Type: f.Type})
		}
	}
	return a
}

// WhySystemDecides returns a Chinese reason why the external system at the stage own would decide a case with these
// values, or "". It would if its answer alone can refuse the case, skip a person's approval, or approve a case that no
// person has handled.
func (d *Definition) WhySystemDecides(own *Line, values Values) string {
	g := newRoutes(d, own, values)
	after := func(stops func(*Line) bool) (reached []*Line) {
		for _, a := range own.Ask.OfferedAnswers(values) {
			reached = append(reached, g.reachableAfter(a, stops)...)
		}
		return reached
	}

	undecided, unattended := after(isDecision), after(IsHumanStage)
	if slices.ContainsFunc(undecided, func(l *Line) bool { return l.End != nil && !IsApproval(l) }) {
		return "其答复将直接导致申请不获批准"
	}

	for _, approval := range undecided {
		if !isDecision(approval) {
			continue
		}
		for _, a := range approval.Ask.Answers {
			next := newRoutes(d, approval, values).reachableAfter(a, func(l *Line) bool {
				return l == own || isDecision(l)
			})
			skipped := func(l *Line) bool {
				return l != approval && (IsApproval(l) || isDecision(l)) && slices.Contains(undecided, l)
			}
			if a.IsConsent() && slices.ContainsFunc(next, skipped) {
				return "仅凭其答复即可跳过「" + approval.Ask.Title + "」"
			}
		}
	}

	chooses := len(own.Ask.Answers) > 1 || slices.ContainsFunc(d.FieldsAskedAt(own.Name), func(name string) bool {
		return slices.Contains(NamesIn(d.AllTests()...), name)
	})

	granted := slices.ContainsFunc(unattended, func(l *Line) bool {
		return l.Phase != "" || (chooses && IsApproval(l))
	})
	if granted && slices.Contains(g.reachableAfter(Answer{Then: d.Order[0].Name}, IsHumanStage), own) {
		return "申请未经人工办理，仅凭其答复即获批准"
	}

	return ""
}

// IsHumanStage reports whether a line is a stage that people answer, not an external system.
func IsHumanStage(l *Line) bool { return l.Ask != nil && l.Ask.System == "" }
