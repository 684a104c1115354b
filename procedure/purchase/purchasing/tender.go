package purchasing

import (
	"encoding/json"
	"time"

	"gongzhi/procedure"
)

// Tender is an invitation to submit offers.
type Tender struct {
	Title   string
	Need    string
	Channel string // in Chinese: 竞争性磋商
	Budget  int64  // in fen
	// Ceiling is the highest valid price (最高限价) in fen; 0: the budget is.
	Ceiling int64
	// Consortia may bid (联合体).
	Consortia bool
	// Reserved: only small and medium firms may take part (专门面向中小企业).
	Reserved bool
	// Final: an offer's price is not negotiated.
	Final bool
	// Call holds the terms where organisations propose their own projects (公益创投); nil for a purchase.
	Call *Call
	// Rounds are those of the purchase, each with offers of its own; none: suppliers were not invited yet.
	Rounds []TenderRound
}

// Call is who may propose a project, and what it may ask for.
type Call struct {
	Most   int64 // fen for one project
	Social bool  // only social organisations may propose one
	Needs  []CallNeed
}

// CallNeed is what a community wants.
type CallNeed struct {
	Unit  string // its code
	Field string // 方向
	Text  string
}

// TenderRound is one round of inviting suppliers.
type TenderRound struct {
	From  time.Time // suppliers were invited
	Until time.Time // offers are opened; one that comes at this moment is late
	// Taking: offers may come until then. A purchase that ended before takes none.
	Taking bool
	// Opened: the buyer has been asked to open the offers.
	Opened bool
	Papers []string // attachments: the documents of the purchase, and what was changed in them
	// Finals are the calls for final prices after the opening.
	Finals []FinalRound
}

// Last returns the current round, or nil if there is none.
func (t Tender) Last() *TenderRound {
	if len(t.Rounds) == 0 {
		return nil
	}
	return &t.Rounds[len(t.Rounds)-1]
}

// TenderSteps names the stages from whose events the rounds of a tender are derived.
type TenderSteps struct {
	Invites string // its answer invites suppliers
	Changes string // its answer publishes a change of the documents
	Opens   string // it asks for the offers to be opened
	Ends    string // it begins when a round has come to nothing before; empty: none does
}

// Rounds derives the rounds from a case's events. until is when the last one ends according to the current application;
// zero if not known yet.
func (s TenderSteps) Rounds(events []procedure.Event, until time.Time) (all []TenderRound, err error) {
	var r *TenderRound
	for _, e := range events {
		switch e.Type {
		case procedure.TaskAnswered:
			var p procedure.Answered
			if err := json.Unmarshal(e.Data, &p); err != nil {
				return nil, err
			}
			if p.Stage == s.Invites && p.Answer == procedure.Publish {
				all = append(all, TenderRound{From: e.At, Taking: true})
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

// FinalCallStage is the amendment with which the buyer calls for final prices.
const FinalCallStage = "final_prices"

// SupplierActor returns the actor for a supplier whose letter becomes a case of the buying unit. No login can equal its
// User.
func SupplierActor(code, name, unit string) procedure.Actor {
	return procedure.Actor{User: "@supplier-" + code, Name: name, Unit: unit, Role: procedure.Supplier}
}

// The first stage of a 质疑 that came online.
const (
	LetterReceipt   = "receipt"   // the buyer registers a timely one
	LetterDismissal = "dismissal" // the buyer tells the sender that it is too late or too early
)
