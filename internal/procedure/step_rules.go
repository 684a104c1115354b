package procedure

import (
	"slices"

	"gongzhi/internal/procedure/jsontree"
)

// StepRules names the validation rules of a procedure that apply only at the step where they are checked. Every other
// rule is about a lasting fact, and is checked again whenever a later answer changes a field.
//
// Three kinds of rule always apply to one step only, and need not be named: those of an amendment, those of a stage
// that starts empty each time (Editing.Anew), and those that the values meet either on the day of their step or today.
type StepRules struct {
	// Fields follow the course of the case, as a list of candidates does. Each stage that changes one has all
	// rules for that change.
	Fields []string
	// Codes are the codes of single findings.
	Codes []string
}

// ChangedFacts returns the fields that an answer to a stage changes and that earlier entries have settled, also by
// leaving them empty. before and after are the forms around the answer. A stage that rewrites or judges the whole
// application has all its rules itself.
func (r StepRules) ChangedFacts(p Procedure, stage Stage, before, after []byte) []string {
	if stage.Decides || (slices.Contains(stage.Writes, Application) && !stage.Revises()) {
		return nil
	}
	earlier := decodeObject(before)
	return slices.DeleteFunc(jsontree.NewPatch(before, after).Members(), func(field string) bool {
		isFresh := slices.Contains(stage.Asks, field) && (stage.Anew || decodeForComparison(earlier[field]) == nil)
		return isFresh || slices.Contains(r.Fields, field) || !p.IsEnteredAt(stage.Name, field)
	})
}

// HasRulesForFacts reports whether the rules of a stage outlast its answer.
func (s Stage) HasRulesForFacts() bool { return !s.Anew && s.Amends == nil }
