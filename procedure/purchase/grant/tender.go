package grant

import (
	"time"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// Tender is part of purchasing.Hooks: organisations hand in their proposals where suppliers hand in offers.
func (intake) Tender(raw []byte, events []procedure.Event) (purchasing.Tender, error) {
	f, err := Parse(raw)
	if err != nil {
		return purchasing.Tender{}, err
	}
	t := purchasing.Tender{Title: f.Title, Need: f.Conditions, Channel: rules.Grant.Label(), Budget: f.Budget, Final: true,
		Call: &purchasing.Call{Most: f.Ceiling, Social: f.Social}}
	for _, n := range f.Needs {
		t.Call.Needs = append(t.Call.Needs, purchasing.CallNeed{Unit: n.Community, Field: n.Field, Text: n.Text})
	}
	steps := purchasing.TenderSteps{Invites: Notice.Name, Changes: Change.Name, Opens: Screening.Name}
	var until time.Time
	if !f.Last.IsZero() {
		until = f.Last.End()
	}
	t.Rounds, err = steps.Rounds(events, until)
	return t, err
}
