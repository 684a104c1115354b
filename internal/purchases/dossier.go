package purchases

import (
	"encoding/json"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file has the types of the dossier, the data from which the documents of a purchase or a grant are printed.

// Unsent is a user's input in an open task that is not submitted yet. It is not validated, and fills drafts only.
type Unsent struct {
	Stage   string
	Form    json.RawMessage
	Answer  procedure.Answer
	Opinion string
}

// Dossier holds the acts of a case, each with the facts as they were then. Money is in fen.
type Dossier struct {
	// Figures are those of the case's rule pack.
	Figures map[string]int64
	// ProjectNumber is that of the purchase, also for its lots; empty: the case's own number.
	ProjectNumber string
	// Channel is the current procurement method. Divided is true if the purchase has lots, which are cases of their
	// own. Renewal is true if the case renews a contract.
	Channel          rules.Channel
	Divided, Renewal bool
	// OwnContract: the text of the signed contract is a file that the buyer had to upload, or was written before the
	// tender was entered.
	OwnContract bool
	// Reported: the current tender is entered from the report of an agency, which has written its documents.
	Reported bool

	Solicitations []Solicitation
	Openings      []Opening
	Evaluations   []Evaluation
	Awards        []Award
	Contracts     []Contract
	Remedy        *Remedy
}

// Act is the time, stage and round of a step that a printed document records, such as an opening, an
// award or a signing.
type Act struct {
	// At is the time of the act, or of the last event for a draft.
	At    time.Time
	Draft bool   // the act has not happened yet
	Stage string // the stage in which the act happens
	Round int    // the purchase's round, from 1
	// Void says why the act no longer stands; empty: it does.
	Void string
}

// Party holds the contact details of the buyer, its agency or a supplier.
type Party struct{ Name, Phone, Address string }

// Project is a purchase as it was at an act.
type Project struct {
	Number      string // the 项目编号; a lot has its parent's
	Title       string
	Need        string
	Communities []string // unit codes
	Channel     rules.Channel
	Budget      int64
	Ceiling     int64 // 0: the budget is the only limit
	Deposit     int64
	From, Until calendar.Date
	Renewal     string // the terms of yearly renewal, in words
	Lots        []LotTerms

	DepositAccount string
	// AdvanceRate and BondRate are the announced advance and performance bond, in percent of the price.
	AdvanceRate, BondRate int64
	Rhythm                Rhythm

	Contact, Agency Party
	AgencyFee       int64
	WinnerPays      bool

	Qualifications string
	Industry       string // whose limits decide which bidders are small firms
	Consortia      bool   // consortia may bid
	// SmallOnly reserves the whole purchase for small and medium firms, Reserved a part of it. ReservedSmall is for
	// small and micro firms.
	SmallOnly               bool
	Reserved, ReservedSmall int64

	Closes   calendar.Date
	ClosesAt string // 09:30; empty: the start of that day
	Place    string

	// Weight is that of the price among 100 points; 0: the lowest price wins, or there is no price score.
	Weight                         int64
	Criteria                       []Criterion
	Deduction, ConsortiumDeduction int64  // percent
	TieRule                        string // how equal offers are ordered
}

// LotTerms are what the documents say of a lot.
type LotTerms struct {
	Title, Need              string
	Communities              []string
	Budget, Ceiling, Deposit int64
}

// Solicitation is a version of the procurement documents (采购文件).
type Solicitation struct {
	Act
	Project
	// Corrections are all corrections of the round so far. The last one has produced this version.
	Corrections []Correction
	// DefaultScoring is true if the form states no scoring rules, so that Project has those of the rule pack.
	DefaultScoring bool
	Replaced       bool // a later version has replaced it
}

// Correction is a published change of the documents.
type Correction struct {
	At   time.Time // zero: a draft
	Text string
}

// Bid is a bidder's row in an opening or an evaluation. Texts are empty, and numbers 0, where nothing is known.
type Bid struct {
	Name    string // the name, with the members of a consortium
	Code    string
	Members []ConsortiumMember
	// Qualified is the result of the qualification review; nil: there is none yet.
	Qualified *bool
	Invalid   string // how it dropped out: 响应无效
	Why       string // why it dropped out
	Note      string // how its price was corrected or explained
	Small     bool

	First, Final int64
	Evaluated    string // the price after deductions, in yuan

	Marks                         []Marks // the marks, by member of the committee
	PriceScore, OtherScore, Total string
	Rank                          int
}

// Marks are what one member has given one bidder.
type Marks struct {
	ByFactor []string
	Total    string
	Online   bool
}

// Opening is the opening of the offers, with their first prices.
type Opening struct {
	Act
	Project
	Bids []Bid
	// Unopened: a tender has too few bidders, so no offer is opened.
	Unopened bool
}

// Evaluation is the work of the committee.
type Evaluation struct {
	Act
	Project
	Announced time.Time // when suppliers were invited
	Notice    string    // the id of that notice
	Medium    string    // where it was published; the case's record does not have it
	Day       calendar.Date
	Members   []rules.Assessor
	Bids      []Bid
	// Blank is true if nothing has been entered yet. Failed is true if too few offers are valid.
	Blank, Failed       bool
	Talks, Dissent, Tie string
	Finals              string // how the final prices came, a line for each bidder
	// Replaced are the members who were replaced, and Collusion the signs of collusion with the committee's
	// decisions, in words.
	Replaced, Collusion []string
}

// Award is the choice of a supplier.
type Award struct {
	Act
	Project
	Place  int // the place in the ranking
	Winner Bid
	SignBy calendar.Date
}

// Contract is the contract with a winner, or the agreement on a grant.
type Contract struct {
	Act
	Project
	Place           int
	Provider        Bid // its Final is the contract sum
	ProviderContact Party
	ContractNumber  string
	SignedOn        calendar.Date
	Parts           []ContractPart
	PayWithin       int   // days from an acceptance; 0: those of the rule pack
	Bond            int64 // 履约保证金
	// Published reports that the notice of the contract is out.
	Published    bool
	TerminatedOn calendar.Date
	// Of a grant: the call's title, the source of the money, and the day of the midterm review.
	Call, Source string
	Midterm      calendar.Date
}

// Remedy is a supplier's inquiry (询问), challenge (质疑) or complaint (投诉), with its answers.
type Remedy struct {
	Purchase string // number of the case
	Project  string // its title
	Number   string // its 项目编号
	By, Code string
	Received calendar.Date
	About    string
	Points   string
	Steps    []RemedyStep
	// Reply is the written answer to a challenge, or nil if there is none.
	Reply *Reply
}

// RemedyStep is an answered task of a remedy.
type RemedyStep struct {
	At                    time.Time
	Title, Label, Opinion string
}

// Reply is the answer to a challenge.
type Reply struct {
	Act
	Ruling, Reasons string
	// Authority takes a complaint until ComplainBy. It is empty if no unit holds the post.
	Authority  string
	ComplainBy calendar.Date
}
