package purchases

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file describes a purchase or a call for grant proposals as suppliers see it. Money is in fen, a hundredth of a
// yuan.

// Tender is an invitation to submit offers.
type Tender struct {
	Title   string
	Need    string
	Channel string // the method in Chinese: 竞争性磋商
	Budget  int64  // the budget in fen
	// Ceiling is the highest valid price (最高限价) in fen; 0: the budget is.
	Ceiling int64
	// Consortia may bid (联合体).
	Consortia bool
	// Reserved: only small and medium firms may take part (专门面向中小企业).
	Reserved bool
	// Final: an offer's price is not negotiated.
	Final bool
	// Negotiated is set if the buyer can call for final prices.
	Negotiated bool
	// Call holds the terms where organisations propose their own projects (公益创投); nil for a purchase.
	Call *Call
	// Rounds are those of the purchase, each with offers of its own; none: suppliers were not invited yet.
	Rounds []TenderRound
	// Objections are the rounds in which the case itself answers letters: see ObjectionSteps.
	Objections ObjectionRounds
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
	// Taking is true if offers are accepted until that time. A purchase that has ended earlier accepts none.
	Taking bool
	// Opened: the buyer has been asked to open the offers.
	Opened bool
	// Least is how many offers must have come online for any to be opened. Recorded paper offers lower it, and it is
	// 0 once enough bidders are on record.
	Least  int
	Papers []string // ids of attachments: the procurement documents and their changes
	// Finals are the calls for final prices after the opening.
	Finals []FinalRound
}

// IsKnownOpen reports whether the record alone shows that the offers are open.
func (r TenderRound) IsKnownOpen() bool { return r.Opened && r.Least <= 0 }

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
	Ends    string // it opens when a round has failed; empty if there is no such stage
}

// Apply updates rounds, possibly in place, with one event: it opens a round, adds its documents or ends its
// offers. It returns them.
func (s TenderSteps) Apply(rounds []TenderRound, m procedure.Moment, payload any) []TenderRound {
	if p, is := payload.(procedure.Answered); is && p.Stage == s.Invites && p.Answer == procedure.Publish {
		rounds = append(rounds, TenderRound{From: m.At, Taking: true})
	}
	if len(rounds) == 0 {
		return nil
	}

	r := &rounds[len(rounds)-1]
	switch p := payload.(type) {
	case procedure.Answered:
		if p.Stage == s.Invites || p.Stage == s.Changes {
			r.Papers = append(r.Papers, m.Files...)
		}
	case procedure.Opened:
		if p.Stage == s.Opens && !r.Opened {
			r.Opened, r.Until = true, m.At
		}
		if p.Stage == s.Opens || p.Stage == s.Ends {
			r.Taking = false
		}
	case procedure.Closed:
		r.Taking = false
	}

	return rounds
}

// FinalCallStage is the amendment with which the buyer calls for final prices.
const FinalCallStage = "final_prices"

// SupplierActor returns the actor under which a supplier with a credit code files a letter at the buying unit. It
// is never a login.
func SupplierActor(code, name, unit string) procedure.Actor {
	return procedure.Actor{User: "@supplier-" + code, Name: name, Unit: unit, Role: procedure.Supplier}
}

// The first stage of a supplier's challenge (质疑) that came online.
const (
	LetterReceipt   = "receipt"   // the buyer registers a timely one
	LetterDismissal = "dismissal" // the buyer tells the sender that it is too late or too early
)

// ForfeitGrounds are the grounds on which a bidder's deposit is not returned (财政部令第74号 art. 20).
const ForfeitGrounds = "截止以后撤回文件；提供虚假材料；除因不可抗力或者采购文件认可的情形以外，被选定后不签订合同；恶意串通；采购文件规定的其他情形"

// Rhythm says how often a service is accepted and paid. It is empty if the documents do not say.
type Rhythm string

// PaidOnce is the rhythm of a service that is accepted and paid at its end.
const PaidOnce Rhythm = "once"

var rhythms = map[Rhythm]struct {
	title  string
	months int64
}{
	PaidOnce: {"服务期满一次验收、支付", 0}, "half_yearly": {"每半年验收、支付一次", 6},
	"quarterly": {"每三个月验收、支付一次", 3}, "monthly": {"每月验收、支付一次", 1},
}

// Title returns the rhythm in Chinese, or "".
func (r Rhythm) Title() string { return rhythms[r].title }

// Periods divides a term of service. It returns the last day of each period, and how many months, whole
// or begun, it has.
func (r Rhythm) Periods(from, until calendar.Date) (ends []calendar.Date, months []int64) {
	const longestTerm = 120 // months; a draft may have any days
	var count int64
	for n := 1; n < longestTerm && from.AddMonths(n).Before(until); n++ {
		count++
		if count == rhythms[r].months {
			ends, months = append(ends, from.AddMonths(n).AddDays(-1)), append(months, count)
			count = 0
		}
	}
	return append(ends, until), append(months, count+1)
}
