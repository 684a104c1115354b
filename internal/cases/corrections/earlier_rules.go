package corrections

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// An answer to a task may change form values that were entered and validated at an earlier stage. The new values must
// then pass that stage's rules too. This file checks each earlier entry (the filing, or an answer with a form) with
// and without the change, and reports only the problems that the change causes. See procedure.StepRules.

// FindBrokenRules implements cases.Assessor.
func (s *Service) FindBrokenRules(
	ctx context.Context, loaded cases.Loaded, intake hook.Intake, t record.Task, before, after json.RawMessage,
) ([]procedure.Finding, error) {
	stage, _ := loaded.Proc.Stage(t.Stage)
	changed := intake.StepRules.ChangedFacts(loaded.Proc, stage, before, after)
	if len(changed) == 0 {
		return nil, nil
	}

	past, err := s.readPast(ctx, loaded)
	if err != nil {
		return nil, err
	}

	before, after = past.Form, loaded.Proc.WithFocusedValues(t.Stage, t.Set, past.Form, after, changed)
	a := assessment{Service: s, casePast: past}
	var broken []procedure.Finding
	for _, e := range past.entriesWithRules(t.Stage) {
		found, err := a.recheckEntry(ctx, e, before, after)
		if err != nil {
			return nil, err
		}
		for _, f := range maskFindings(loaded.MaskNames(found, past.Form), past.Hidden) {
			if field, _, _ := strings.Cut(f.Field, "."); !slices.Contains(changed, field) {
				f.Field = changed[0] // where the user can mend it
			}
			if !slices.Contains(intake.StepRules.Codes, f.Code) && !cases.HasBlockLike(broken, f) {
				broken = append(broken, f)
			}
		}
	}

	return broken, nil
}

// entriesWithRules returns the last entry of each stage but current whose rules outlast it, the latest first. The
// filing counts unless its form was derived from a parent case, and so never checked.
func (p casePast) entriesWithRules(current string) (entries []cases.Entry) {
	seen := []string{current}
	for _, e := range slices.Backward(p.Entries[1:]) {
		stage, known := p.Proc.Stage(e.Task.Stage)
		if known && stage.HasRulesForFacts() && !slices.Contains(seen, stage.Name) {
			entries, seen = append(entries, e), append(seen, stage.Name)
		}
	}
	if p.Intake.ChildForm != nil && p.Progress.Pinned.Parent != nil {
		return entries
	}
	return append(entries, p.Entries[0])
}

// recheckEntry returns the blocking findings that the entry e gets with the form after but not with the form before. A
// finding counts only if it arises both on e's day and today.
func (a *assessment) recheckEntry(
	ctx context.Context, e cases.Entry, before, after json.RawMessage,
) ([]procedure.Finding, error) {
	earlier := slices.DeleteFunc(slices.Clone(a.Events[:e.Seq-1]), func(o procedure.Event) bool {
		return o.Type == procedure.CaseCorrected
	})
	previous := procedure.Past{Case: a.Case.Number, Events: earlier, Form: procedure.FormBefore(a.Events, e.Seq)}
	a.current = e
	a.was = variant{form: before, previous: previous}
	a.is = variant{form: after, previous: previous}
	then, err := a.findNewBlocks(ctx, e.At)
	if err != nil || len(then) == 0 {
		return nil, err
	}
	today, err := a.findNewBlocks(ctx, a.Now)
	return slices.DeleteFunc(today, func(f procedure.Finding) bool { return !cases.HasBlockLike(then, f) }), err
}

// findNewBlocks checks the current entry in both variants at the time now, and returns the blocking findings that only
// the changed variant has.
func (a *assessment) findNewBlocks(ctx context.Context, now time.Time) ([]procedure.Finding, error) {
	was, is, err := a.checkBoth(ctx, now)
	isOld := func(f procedure.Finding) bool {
		return !cases.IsBlocking(f) || cases.HasBlockLike(was.check.Findings, f)
	}
	return slices.DeleteFunc(is.check.Findings, isOld), err
}

// maskFindings returns found without what it says about hidden fields. A blocking finding about one stays, with
// a general message.
func maskFindings(found []procedure.Finding, hidden []string) (masked procedure.Findings) {
	for _, f := range found {
		field, _, _ := strings.Cut(f.Field, ".")
		switch {
		case !slices.Contains(hidden, field):
			masked = append(masked, f)
		case cases.IsBlocking(f):
			masked.Block(f.Code, field, "所填内容与保密字段不符。您无权查看该字段，请与填写该字段的岗位核对")
		}
	}
	return masked
}
