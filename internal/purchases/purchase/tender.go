package purchase

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// This file has what the suppliers' pages need of a purchase: the invitation to submit offers, and the conversion of
// a supplier's letter into a case.

// Tender returns the invitation as suppliers see it.
func (intake) Tender(raw []byte, events []procedure.Event) (purchases.Tender, error) {
	f, s, err := purchases.ParseAndFold[Form](raw, events, Fold)
	return f.tender(s.Tenders), err
}

// tender returns the invitation with the given rounds, the last of which closes as the form says. A single-source
// purchase takes no offers. A purchase that is divided into lots takes them in the case of each lot.
func (f Form) tender(rounds []purchases.TenderRound) purchases.Tender {
	t := purchases.Tender{
		Title:      f.Title,
		Need:       f.Need,
		Channel:    f.Channel.Label(),
		Budget:     f.Budget,
		Ceiling:    f.Ceiling,
		Consortia:  f.AdmitsConsortia(),
		Reserved:   f.isForSmallFirmsOnly(),
		Final:      priceIsFinal(f.Channel),
		Negotiated: isNegotiated(f.Channel),
		Rounds:     slices.Clone(rounds),
	}
	if last := t.Last(); last != nil && !f.Open.IsZero() {
		last.Until = f.Closes()
	}

	for i := range t.Rounds {
		t.Rounds[i].Taking = t.Rounds[i].Taking && f.Channel != rules.SoleSource && len(f.Lots) == 0
	}
	return t
}

// Registration returns the kind and form of the case for a supplier's letter. A question becomes an inquiry (询问).
// Anything else becomes a challenge (质疑).
func (intake) Registration(l purchases.Letter) (procedure.Kind, json.RawMessage, error) {
	kind, form := Inquiry, map[string]any{"purchase": l.Case, "by": l.By, "received": l.Received, "points": l.Points}
	if l.Code != "" {
		form["code"] = l.Code
	}
	if l.About != purchases.AboutQuestion {
		kind = Challenge
		form["about"] = l.About
	}
	raw, err := json.Marshal(form)
	return kind, raw, err
}
