package money

import (
	"encoding/json"
	"maps"
	"slices"

	"gongzhi/internal/procedure"
)

// A definition can have an amount or a payee entered once for each unit or period, as a row of a table in the form.
// A payment of such a value is compared with the approvals of its own row. This file selects that row.

// focus is the paying stage, with the unit and the period whose values a Trail reads. The zero value selects none.
type focus struct {
	stage procedure.Stage
	set   procedure.Set
}

// focusOf returns the focus of a payment, or zero unless its stage declares a field that is entered for each unit or
// period.
func focusOf(p procedure.Procedure, stage procedure.Stage, set procedure.Set) focus {
	if stage.Pays == nil || set == (procedure.Set{}) {
		return focus{}
	}

	declared := append(stage.Pays.Recipients(), stage.Pays.Amount, stage.Pays.Limit)
	if !slices.ContainsFunc(declared, func(field string) bool { return isPerSet(p, field) }) {
		return focus{}
	}
	return focus{stage, set}
}

func isPerSet(p procedure.Procedure, field string) bool {
	return slices.ContainsFunc(p.Tables, func(t procedure.Table) bool { return slices.Contains(t.Fields, field) })
}

func (t *Trail) hasFocus() bool { return t.focus.set != procedure.Set{} }

// addOwnValues copies the values of the focused unit and period from the tables of a form to its fields.
func (t *Trail) addOwnValues(fields values, form json.RawMessage) {
	if t.hasFocus() {
		maps.Copy(fields, t.proc.OwnValues(t.focus.stage.Name, t.focus.set, form))
	}
}

// isOfOtherSet reports whether a task of a stage is about another unit or period than the focused one.
func (t *Trail) isOfOtherSet(stage procedure.Stage, task string) bool {
	own := t.focus.stage.Lane.SharedSet(stage.Lane.Scope, t.focus.set)
	return !own.Covers(t.sets[task])
}

// followOtherSet takes up an answer about another unit or period. It approves nothing of the focused one, but its
// payment counts against a limit that all of them share.
func (t *Trail) followOtherSet(answer Approval, stage procedure.Stage, option procedure.Option) {
	if form := answer.CarriedForm(); form != nil {
		stage.Asks = nil // its holder has filled them in for his own row
		t.enterAnswer(answer.Event, stage, form, false)
	}

	pays := stage.Pays
	sharesLimit := pays != nil && isPerSet(t.proc, pays.Amount) && !isPerSet(t.proc, pays.Limit)
	if !option.IsPayment() || !sharesLimit {
		return
	}

	form, _ := json.Marshal(t.form) // its members were read as JSON
	paid := values(t.proc.OwnValues(stage.Name, t.sets[answer.Task], form)).fen(pays.Amount)
	t.instalments = append(t.instalments, instalment{
		task:         answer.Task,
		stage:        stage.Name,
		field:        pays.Amount,
		fen:          paid,
		isOfOtherSet: true,
	})
}
