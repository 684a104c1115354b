package grant

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// Tender returns the call as an invitation for offers, so that organisations submit proposals through the
// suppliers' pages.
func (intake) Tender(raw []byte, events []procedure.Event) (purchases.Tender, error) {
	f, s, err := purchases.ParseAndFold[Form](raw, events, Fold)
	return f.toTender(s), err
}

func (f Form) toTender(s State) purchases.Tender {
	t := purchases.Tender{
		Title:   f.Title,
		Need:    f.Conditions,
		Channel: rules.Grant.Label(),
		Budget:  f.Budget,
		Final:   true,
		Call:    &purchases.Call{Most: f.Ceiling, Social: f.Social},
		Rounds:  slices.Clone(s.Tenders),

		Objections: s.Objections,
	}

	for _, n := range f.Needs {
		t.Call.Needs = append(t.Call.Needs, purchases.CallNeed{Unit: n.Community, Field: n.Field, Text: n.Text})
	}
	if last := t.Last(); last != nil && !f.Last.IsZero() {
		last.Until = f.Last.End()
	}

	return t
}
