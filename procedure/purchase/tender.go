package purchase

import (
	"encoding/json"
	"time"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// Tender is part of purchasing.Hooks. A purchase from a single source invites nobody, and one with lots takes its offers there.
func (intake) Tender(raw []byte, events []procedure.Event) (purchasing.Tender, error) {
	f, err := Parse(raw)
	if err != nil {
		return purchasing.Tender{}, err
	}
	t := purchasing.Tender{Title: f.Title, Need: f.Need, Channel: f.Channel.Label(), Budget: f.Budget,
		Ceiling: f.Ceiling, Consortia: f.AdmitsConsortia(), Reserved: f.smallOnly(), Final: priceIsFinal(f.Channel)}
	var until time.Time
	if !f.Open.IsZero() {
		until = f.Closes()
	}
	t.Rounds, err = purchasing.TenderSteps{Invites: Start, Changes: Change.Name, Opens: Open, Ends: Again.Name}.Rounds(events, until)
	for i := range t.Rounds {
		t.Rounds[i].Taking = t.Rounds[i].Taking && f.Channel != rules.SoleSource && len(f.Lots) == 0
	}
	if err == nil {
		err = addFinalRounds(t.Rounds, events)
	}
	return t, err
}

// Registration is part of purchasing.Hooks.
func (intake) Registration(l purchasing.Letter) (procedure.Kind, json.RawMessage, error) {
	kind, form := Inquiry, map[string]any{"purchase": l.Case, "by": l.By, "received": l.Received, "points": l.Points}
	if l.Code != "" {
		form["code"] = l.Code
	}
	if l.About != purchasing.AboutQuestion {
		kind, form["about"], form["holds"] = Challenge, l.About, true
	}
	raw, err := json.Marshal(form)
	return kind, raw, err
}
