package procedure

import (
	"encoding/json"
	"time"

	"gongzhi/calendar"
)

// Tenderer is an Intake whose cases take offers of suppliers (采购).
type Tenderer interface {
	// Tender is what suppliers are told of a case, by the application as it stands and the record of the case.
	Tender(form []byte, events []Event) (Tender, error)
}

// Tender is an invitation to hand in offers.
type Tender struct {
	Title   string
	Need    string
	Channel string // in Chinese: 竞争性磋商
	Budget  int64  // in fen
	// Final tells that the price of an offer is the last one: nobody negotiates it.
	Final bool
	// Call is what is said of projects where organisations propose their own (公益创投); nil: something is bought.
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

// TenderRound is one time that suppliers were invited.
type TenderRound struct {
	From  time.Time // suppliers were invited
	Until time.Time // offers are opened; one that comes at this moment is late
	// Taking: offers may come until then. A purchase that ended before takes none.
	Taking bool
	// Opened: the buyer has been asked to open the offers.
	Opened bool
	Papers []string // attachments: the documents of the purchase, and what was changed in them
}

// Last is the round that counts; nil: there is none.
func (t Tender) Last() *TenderRound {
	if len(t.Rounds) == 0 {
		return nil
	}
	return &t.Rounds[len(t.Rounds)-1]
}

// TenderSteps are the stages by which the record of a case tells how far its rounds have come.
type TenderSteps struct {
	Invites string // its answer invites suppliers
	Changes string // its answer publishes a change of the documents
	Opens   string // it asks for the offers to be opened
	Ends    string // it begins when a round has come to nothing before; empty: none does
}

// Rounds reads them. until is when the last one ends by the application as it stands; zero: nobody knows yet.
func (s TenderSteps) Rounds(events []Event, until time.Time) (all []TenderRound, err error) {
	var r *TenderRound
	for _, e := range events {
		switch e.Type {
		case TaskAnswered:
			var p Answered
			if err := json.Unmarshal(e.Data, &p); err != nil {
				return nil, err
			}
			if p.Stage == s.Invites && p.Answer == Publish {
				all = append(all, TenderRound{From: e.At, Taking: true})
				r = &all[len(all)-1]
			}
			if r != nil && (p.Stage == s.Invites || p.Stage == s.Changes) {
				r.Papers = append(r.Papers, e.Files...)
			}
		case TaskOpened:
			var p Opened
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
		case CaseClosed:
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

// LetterAbout is what a supplier asks about, or challenges.
type LetterAbout string

// What letters are about: a question (询问), or one of the things that can be challenged (质疑).
const (
	AboutQuestion  LetterAbout = "question"
	AboutDocuments LetterAbout = "documents"
	AboutSteps     LetterAbout = "steps"
	AboutOutcome   LetterAbout = "outcome"
	AboutCall      LetterAbout = "call" // a question or an objection about a call for projects: the call itself answers it
)

// LetterAbouts are all of them.
var LetterAbouts = []LetterAbout{AboutQuestion, AboutDocuments, AboutSteps, AboutOutcome, AboutCall}

// Title names the letter.
func (a LetterAbout) Title() string {
	switch a {
	case AboutQuestion:
		return "询问"
	case AboutDocuments:
		return "质疑采购文件"
	case AboutSteps:
		return "质疑采购过程"
	case AboutOutcome:
		return "质疑采购结果"
	case AboutCall:
		return "询问、异议"
	}
	return ""
}

// Letter is what a supplier has written about a case, as its buyer registers it.
type Letter struct {
	Case     string
	By       string // the supplier
	Code     string // its 统一社会信用代码
	Received calendar.Date
	About    LetterAbout
	Points   string
}

// Supplier is no post: it is the role in which a supplier files a letter on its own pages.
const Supplier Role = "supplier"

// SupplierActor is a supplier whose letter becomes a case of the buying unit. No login can be its User.
func SupplierActor(code, name, unit string) Actor {
	return Actor{User: "@supplier-" + code, Name: name, Unit: unit, Role: Supplier}
}

// The first stage of a 质疑 that came online.
const (
	LetterReceipt   = "receipt"   // the buyer registers a timely one
	LetterDismissal = "dismissal" // the buyer tells the sender that it is too late or too early
)

// Correspondent is a Tenderer that has the letters of suppliers answered in cases of their own.
type Correspondent interface {
	// Registration is the application by which a letter is registered.
	Registration(l Letter) (Kind, json.RawMessage, error)
}
