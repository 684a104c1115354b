package sim

import (
	"encoding/json"
	"fmt"
	"net/http"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/procedure"
)

// rivalRefusals are the codes with which a procedure refuses a filing that cannot stand beside the previous one.
var rivalRefusals = map[procedure.Kind]string{
	"convention":     "convention.running",
	"election":       "election.running",
	"by-election":    "election.running",
	"party":          "party.running",
	"small-purchase": "small.limit",
}

// fileWithRival sends a filing. Where a rule across cases applies, a second one arrives when the first is stored and
// not yet projected, and must be refused as it is in turn. The rival draws no random number and takes no time, so the
// seed's steps stay the same.
func (w *World) fileWithRival(by *Actor, kind procedure.Kind, form any, body Object) *Response {
	code, ruled := rivalRefusals[kind]
	if !ruled || w.Calm || w.Tape != nil {
		return by.Post("/cases", body)
	}

	w.Engine.OnStart = func() error {
		w.Engine.OnStart = nil
		w.racing = true
		defer func() { w.racing = false }()
		rival := Object{"kind": kind, "form": w.rivalForm(kind, form)}
		key := fmt.Sprintf("sim-rival-%020d-%08d", w.Seed, w.Requests)
		r := by.sendWithKey(apiclient.Request{
			Method: http.MethodPost,
			Path:   "/cases",
			Key:    key,
			Body:   rival,
		}, "a rival before the projection")
		if !r.Says(code) {
			w.Failf("claims.rival", "",
				"a second %s arrives before the first is projected, and is not refused with %s: %s", kind, code, r)
		}
		w.Coverage.Reach("claims/" + string(kind))
		return nil
	}
	defer func() { w.Engine.OnStart = nil }()

	return by.Post("/cases", body)
}

// rivalForm is the same form. That of a purchase has the sum that takes the two exactly to the limit.
func (w *World) rivalForm(kind procedure.Kind, form any) any {
	if kind != "small-purchase" {
		return form
	}
	var rival Object
	raw, err := json.Marshal(form)
	if err == nil {
		err = json.Unmarshal(raw, &rival)
	}
	if err != nil {
		w.Fatalf("sim.request", "", "the form of a rival: %v", err)
	}
	amount, _ := rival["amount"].(float64)
	rival["amount"] = PurchaseLimit - int64(amount)
	return rival
}

// PurchaseLimit is the purchase limit of a county, in fen.
const PurchaseLimit = 300_000_00
