package grant

import (
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// Tender returns the call as an invitation for offers, so that organisations submit proposals through the
// suppliers' pages.
func (intake) Tender(raw []byte, events []procedure.Event) (purchasing.Tender, error) {
	f, s, err := purchasing.ParseAndFold[Form](raw, events, Fold)
	return f.toTender(s), err
}

func (f Form) toTender(s State) purchasing.Tender {
	t := purchasing.Tender{
		Title:   f.Title,
		Need:    f.Conditions,
		Channel: rules.Grant.Label(),
		Budget:  f.Budget,
		Final:   true,
		Call:    &purchasing.Call{Most: f.Ceiling, Social: f.Social},
		Rounds:  slices.Clone(s.Tenders),

		Objections: s.Objections,
	}

	for _, n := range f.Needs {
		t.Call.Needs = append(t.Call.Needs, purchasing.CallNeed{Unit: n.Community, Field: n.Field, Text: n.Text})
	}
	if last := t.Last(); last != nil && !f.Last.IsZero() {
		last.Until = f.Last.End()
	}

	return t
}
