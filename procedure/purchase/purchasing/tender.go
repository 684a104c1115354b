package purchasing

import (
	"encoding/json"
	"time"

	"gongzhi/procedure"
)

// Tenderer is an Intake whose cases take offers of suppliers (采购).
type Tenderer interface {
	// Tender is what suppliers are told of a case, by the application as it stands and the record of the case.
	Tender(form []byte, events []procedure.Event) (procedure.Tender, error)
}

// TenderSteps are the stages by which the record of a case tells how far its rounds have come.
type TenderSteps struct {
	Invites string // its answer invites suppliers
	Changes string // its answer publishes a change of the documents
	Opens   string // it asks for the offers to be opened
	Ends    string // it begins when a round has come to nothing before; empty: none does
}

// Rounds reads them. until is when the last one ends by the application as it stands; zero: nobody knows yet.
func (s TenderSteps) Rounds(events []procedure.Event, until time.Time) (all []procedure.TenderRound, err error) {
	var r *procedure.TenderRound
	for _, e := range events {
		switch e.Type {
		case procedure.TaskAnswered:
			var p procedure.Answered
			if err := json.Unmarshal(e.Data, &p); err != nil {
				return nil, err
			}
			if p.Stage == s.Invites && p.Answer == procedure.Publish {
				all = append(all, procedure.TenderRound{From: e.At, Taking: true})
				r = &all[len(all)-1]
			}
			if r != nil && (p.Stage == s.Invites || p.Stage == s.Changes) {
				r.Papers = append(r.Papers, e.Files...)
			}
		case procedure.TaskOpened:
			var p procedure.Opened
			if err := json.Unmarshal(e.Data, &p); err != nil {
				return nil, err
			}
			if r == nil || p.Stage != s.Opens && (s.Ends == "" || p.Stage != s.Ends) {
				continue
			}
			if p.Stage == s.Opens && !r.Opened {
				r.Opened, r.Until = true, e.At
			}
			r.Taking = false
		case procedure.CaseClosed:
			if r != nil {
				r.Taking = false
			}
		}
	}
	if r != nil && !until.IsZero() {
		r.Until = until
	}
	return all, nil
}

// SupplierActor is a supplier whose letter becomes a case of the buying unit. No login can be its User.
func SupplierActor(code, name, unit string) procedure.Actor {
	return procedure.Actor{User: "@supplier-" + code, Name: name, Unit: unit, Role: procedure.Supplier}
}

// The first stage of a 质疑 that came online.
const (
	LetterReceipt   = "receipt"   // the buyer registers a timely one
	LetterDismissal = "dismissal" // the buyer tells the sender that it is too late or too early
)

// Correspondent is a Tenderer that has the letters of suppliers answered in cases of their own.
type Correspondent interface {
	// Registration is the application by which a letter is registered.
	Registration(l procedure.Letter) (procedure.Kind, json.RawMessage, error)
}
