package corrections

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// A correction waits only for those who have something to decide. This file finds the confirmers who have nothing to
// decide. They get a copy instead.

// listDeciders returns the posts that confirm on the grounds, without those that have nothing to decide.
func (a *assessment) listDeciders(
	ctx context.Context, grounds confirmationGrounds, consequences []procedure.Consequence,
) ([]procedure.Confirmer, error) {
	dropped, err := a.findDroppedVacancies(ctx)
	if err != nil {
		return nil, err
	}
	grounds.holders = slices.DeleteFunc(slices.Clone(grounds.holders), func(c procedure.Confirmer) bool {
		return slices.ContainsFunc(dropped.posts, c.Holder.IsSame)
	})

	harmless := slices.Concat(a.Intake.Corrections.Informative, a.listPostedAfresh(consequences), dropped.fields)
	if a.changesOnly(harmless) && !a.hasOtherEffects(consequences) {
		grounds.approvers, grounds.reliance = nil, ""
		if !a.Case.State.Open() { // in a running case the superior still decides about a deadline that has passed
			grounds.ofSuperior = ""
		}
	}
	return a.listConfirmers(ctx, grounds)
}

// changesOnly reports whether the correction changes no opinion, and no field but the given ones.
func (a *assessment) changesOnly(fields []string) bool {
	isOther := func(field string) bool { return !slices.Contains(fields, field) }
	return len(a.Opinions) == 0 && !slices.ContainsFunc(a.Fields, isOther)
}

// hasOtherEffects reports whether the correction does more than its fields suggest. That is so if it changes money or
// might have changed the result, if a later entry no longer holds, or if a definition branches on a corrected field.
func (a *assessment) hasOtherEffects(consequences []procedure.Consequence) bool {
	isTraced := func(c procedure.Consequence) bool { return c.Rework != nil && a.Intake.Corrections.Trace != nil }
	changesMoney := a.Monetary || slices.ContainsFunc(a.Proc.MoneyInputs, a.changes)
	changesPath := a.AffectsResult || len(a.failures) > 0 || slices.ContainsFunc(consequences, isTraced)
	return changesMoney || changesPath || a.risk != ""
}

// listPostedAfresh returns the fields that a new notice will display for its full period.
func (a *assessment) listPostedAfresh(consequences []procedure.Consequence) (fields []string) {
	for _, c := range consequences {
		if c.PostsAfresh {
			fields = append(fields, c.Fields...)
		}
	}
	return fields
}

// droppedVacancies are the units that a correction takes off the lists in procedure.CorrectionRules.AskedUnits, and
// in which nobody could have answered.
type droppedVacancies struct {
	posts  []procedure.Holder
	fields []string // the lists that change in no other way
}

// findDroppedVacancies returns the droppedVacancies of the correction of a running case.
func (a *assessment) findDroppedVacancies(ctx context.Context) (found droppedVacancies, _ error) {
	for _, field := range a.Fields {
		name, listsUnits := a.Intake.Corrections.AskedUnits[field]
		if !listsUnits || !a.Case.State.Open() {
			continue
		}

		stage, _ := a.Proc.Stage(name)
		was, is := unitsIn(a.casePast.Form, field), unitsIn(a.impact.form, field)
		changesOtherwise := slices.ContainsFunc(is, func(unit string) bool { return !slices.Contains(was, unit) })
		for _, unit := range slices.DeleteFunc(was, func(unit string) bool { return slices.Contains(is, unit) }) {
			post := procedure.Holder{Unit: unit, Role: stage.Seat.Role}
			people, err := a.people.Incumbents(ctx, post, a.clock.Today())
			if err != nil {
				return found, err
			}
			if len(people) > 0 || a.hasTakenUp(post, stage) {
				changesOtherwise = true
				continue
			}
			found.posts = append(found.posts, post)
		}

		if !changesOtherwise {
			found.fields = append(found.fields, field)
		}
	}
	return found, nil
}

// hasTakenUp reports whether somebody has answered the task of a post at a stage, or has it and can answer it.
func (a *assessment) hasTakenUp(post procedure.Holder, stage procedure.Stage) bool {
	return slices.ContainsFunc(a.Loaded.Tasks, func(t record.Task) bool {
		isTakenUp := t.State == record.TaskDone || (t.Unfinished() && !t.Unmanned)
		return t.Stage == stage.Name && t.WasOpenedFor(post) && isTakenUp
	})
}

// unitsIn returns the codes in a field of a form that lists units.
func unitsIn(form json.RawMessage, field string) (units []string) {
	var values map[string]json.RawMessage
	_ = json.Unmarshal(form, &values)         // a checked form is an object
	_ = json.Unmarshal(values[field], &units) // an empty field lists none
	return units
}

// copyToSpared adds a copy for each of the posts that the grounds name, and that do not confirm.
func (a *assessment) copyToSpared(all []procedure.Confirmer) {
	for _, c := range all {
		if !c.Holder.IsMissing() {
			a.copyTo(c.Holder, procedure.QuoteTitles(a.Titles)+"已更正，无需您确认，请知悉")
		}
	}
}
