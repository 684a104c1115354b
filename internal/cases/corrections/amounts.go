package corrections

import (
	"context"
	"slices"

	"gongzhi/internal/cases/invoices"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// Whoever would have approved an amount confirms its correction. A running case goes back for the steps that the right
// amount needs. This file deals with a case that has paid and cannot go back: it finds the steps that were omitted.

// codeOmittedStage is the code of the irregularity that a corrected amount has needed a step which the case lacks.
const codeOmittedStage = "correction.omitted_stage"

// isOfAmount reports whether s is in an amount that changes, or in a field from which such an amount may follow. In a
// procedure that pays no amount of its form, that is any field which decides money, such as a budget.
func (a *assessment) isOfAmount(s slip) bool {
	return a.isMoney(s.field) && (len(a.Proc.Amounts) == 0 || slices.ContainsFunc(a.Proc.Amounts, a.changes))
}

// isMoney reports whether a field is an amount, or helps to decide one.
func (p casePast) isMoney(field string) bool {
	return slices.Contains(p.Proc.Amounts, field) || slices.Contains(p.Proc.MoneyInputs, field)
}

// findOmittedStages returns the stages that the case has not come to and never will, and that only the right amount
// needs (gained), or only the wrong one (lost).
func (a *assessment) findOmittedStages() (gained, lost []procedure.Stage) {
	stagesFor := a.Intake.Corrections.StagesForAmount
	if stagesFor == nil || a.Rework != nil || !invoices.IsPaidOut(a.Case, a.Loaded.Tasks) {
		return nil, nil
	}

	was, is := stagesFor(a.casePast.Form, a.FactsBefore), stagesFor(a.impact.form, a.amended.Facts)
	onlyIn := func(some, others []string) []procedure.Stage {
		return slicex.Filter(a.Proc.Stages, func(s procedure.Stage) bool {
			return slices.Contains(some, s.Name) && !slices.Contains(others, s.Name) && !a.Progress.HasEntered(s.Name)
		})
	}
	return onlyIn(is, was), onlyIn(was, is)
}

// noteOmittedStages records each stage that the right amount has needed as irregular, and ends what an earlier
// correction has recorded for the wrong one.
func (a *assessment) noteOmittedStages() {
	describe := func(stages []procedure.Stage) (found procedure.Findings) {
		for _, s := range stages {
			found.Irregular(codeOmittedStage, "", "按更正后的金额应当办理「%s」，本办件付款前未办理", s.Title)
		}
		return found
	}

	gained, lost := a.findOmittedStages()
	a.warnings = append(a.warnings, describe(gained)...)
	a.endedDoubts = append(a.endedDoubts, describe(lost)...)
}

// findOmittedApprovers returns the posts that would have approved the right amount, and were never asked.
func (a *assessment) findOmittedApprovers(ctx context.Context) (approvers []procedure.Confirmer, _ error) {
	gained, _ := a.findOmittedStages()
	for _, s := range gained {
		if !slices.ContainsFunc(s.Options, procedure.Option.IsConsent) {
			continue
		}
		post, err := a.findHolder(ctx, s.Seat)
		if err != nil {
			return nil, err
		}
		approvers = append(approvers, procedure.Confirmer{Holder: post, Why: "更正后的金额本应经「" + s.Title + "」"})
	}
	return approvers, nil
}
