package purchase

import (
	"cmp"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/noticeformat"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Form holds everything that users enter for a purchase. The buyer, a street (subdistrict office), starts the case
// with its requirements (the need) and its budget. Later stages add the other fields. Money is in fen, a hundredth of
// a yuan.
type Form struct {
	// Version selects the steps: see versions.go.
	Version procedure.StepsVersion `json:"version,omitempty"`

	Title       string        `json:"title"`
	Item        string        `json:"item"` // 采购品目
	Nature      string        `json:"nature"`
	Communities []string      `json:"communities"` // unit codes
	Need        string        `json:"need"`
	From        calendar.Date `json:"from,omitzero"`
	Until       calendar.Date `json:"until,omitzero"`
	// content, funding and price are stable, so the term may exceed a year
	Steady     bool          `json:"steady,omitempty"`
	Budget     int64         `json:"budget"`
	BudgetLine string        `json:"budget_line"`
	Channel    rules.Channel `json:"channel"`
	Approval   string        `json:"approval,omitempty"`
	Start      calendar.Date `json:"start,omitzero"`
	// IntentOn is the day on which the intention to buy was announced, if that was done outside this case.
	IntentOn calendar.Date `json:"intent_on,omitzero"`
	Urgent   bool          `json:"urgent,omitempty"`
	Deposit  int64         `json:"deposit,omitempty"`

	Ceiling     int64 `json:"ceiling,omitempty"`      // 最高限价; 0: the budget is the only limit
	NoConsortia bool  `json:"no_consortia,omitempty"` // 不接受联合体

	Lots     []Lot   `json:"lots,omitempty"`
	Origin   *Origin `json:"origin,omitempty"`
	Renewals int     `json:"renewals,omitempty"` // how often the contract may be renewed for a year

	Contact Contact `json:"contact,omitzero"`
	Agency  Agency  `json:"agency,omitzero"`
	PaperRecords

	Reserve   Reserve `json:"reserve,omitempty"`
	Kept      int64   `json:"kept,omitempty"`       // reserved for small and medium firms
	KeptSmall int64   `json:"kept_small,omitempty"` // the part of Kept for small and micro firms
	KeptWhy   string  `json:"kept_why,omitempty"`   // why nothing is reserved

	// What the stages add, in their order. The JSON of the form stays flat.
	NeedSurvey
	ScoringRules
	AnnouncedPayment
	Solicitation
	Clarification
	OnPaper  []string `json:"on_paper,omitempty"` // see Count
	Bidders  []Bidder `json:"bidders,omitempty"`
	LeftOver bool     `json:"left_over,omitempty"` // two suppliers suffice: see isLeftOver
	FinalPrices
	Report
	Awardee Awardee `json:"awardee,omitzero"` // read it with Form.currentAwardee
	// ResultOn is the day on which an agency has announced the result, according to its report.
	ResultOn calendar.Date `json:"result_on,omitzero"`
	ContractTerms
	Delivery
}

// NeedSurvey has the fields of the stage Need.
type NeedSurvey struct {
	Qualifications string        `json:"qualifications,omitempty"` // beyond those of the law
	Industry       string        `json:"industry,omitempty"`       // whose limits decide which bidders are small firms
	Survey         calendar.Date `json:"survey,omitzero"`
	Asked          []string      `json:"asked,omitempty"`
	Heard          string        `json:"heard,omitempty"` // which of the comments received were adopted
}

// Solicitation has the fields of the stage Invitation.
type Solicitation struct {
	Open   calendar.Date `json:"open,omitzero"`
	OpenAt string        `json:"open_at,omitempty"` // the closing hour, 09:30; empty: 00:00
	Place  string        `json:"place,omitempty"`   // the place of the opening
	Served string        `json:"served,omitempty"`  // the names of the communities, for notices

	DepositAccount string `json:"deposit_account,omitempty"` // the account to which deposits are paid

	Sole        Sole         `json:"sole,omitzero"`
	SoleExperts []SoleExpert `json:"sole_experts,omitempty"`
	// the finance department, which receives objections to a single source
	Finance Contact `json:"finance,omitzero"`
}

// ScoringRules are the rules by which offers are scored (评审办法). They are reviewed with the requirements and
// published with the invitation.
type ScoringRules struct {
	Weight    int64 `json:"weight,omitempty"`    // the points for the price, out of 100
	Deduction int64 `json:"deduction,omitempty"` // percent off the price of small firms
	// ConsortiumDeduction is the percent off the price of a consortium whose small firms hold enough of the contract.
	ConsortiumDeduction int64                 `json:"consortium_deduction,omitempty"`
	Criteria            []purchases.Criterion `json:"criteria,omitempty"` // the criteria other than price
}

// Clarification has the fields of the stage Change.
type Clarification struct {
	ChangeWas string `json:"change_was,omitempty"` // the wording that Change replaces
	Change    string `json:"change,omitempty"`
}

// Report has the fields of the stage Evaluation.
type Report struct {
	Meeting  Meeting                 `json:"meeting,omitzero"`
	Judges   []rules.Assessor        `json:"judges,omitempty"`
	Offers   []Offer                 `json:"offers,omitempty"`
	Sheets   []purchases.ScoreSheet  `json:"sheets,omitempty"`
	Signs    []purchases.Sign        `json:"signs,omitempty"`
	Replaced []purchases.Replacement `json:"replaced,omitempty"`
	TieBy    TieBreak                `json:"tie_by,omitempty"`
	TieNote  string                  `json:"tie_note,omitempty"`
	Ranking  string                  `json:"ranking,omitempty"` // the text that the approver reads
	// Withdrawn has the labels of the qualified bidders that have left a negotiation, and so have no offer.
	Withdrawn []string `json:"withdrawn,omitempty"`
}

// ContractTerms has the fields of the stage Signature.
type ContractTerms struct {
	SignedOn   calendar.Date `json:"signed_on,omitzero"` // the date on the contract
	ContractNo string        `json:"contract_no,omitempty"`
	// ProviderCode is the winner's unified social credit code, where the opening has not recorded it.
	ProviderCode string `json:"provider_code,omitempty"`
	Parts        []Part `json:"parts,omitempty"`
	PaymentTerms
}

// Delivery has the fields that the stages of the service take from the contract ledger.
type Delivery struct {
	Checked      []Checked     `json:"checked,omitempty"`
	Booked       Booked        `json:"booked,omitzero"`
	PayBy        calendar.Date `json:"pay_by,omitzero"` // the last day for paying the part that was accepted last
	TerminatedOn calendar.Date `json:"terminated_on,omitzero"`
	// Corrected are the texts of the notices that have corrected an acceptance, and CorrectedResults the
	// facts of the last one.
	Corrected        []string                       `json:"corrected,omitempty"`
	CorrectedResults []noticeformat.CorrectedResult `json:"corrected_results,omitempty"`
}

// Part is a part of the service that is accepted and paid by itself.
type Part struct {
	Day   calendar.Date `json:"day,omitzero"` // the last day of the part's service
	Price int64         `json:"price"`
}

// Checked is an item of an acceptance.
type Checked struct {
	Item   string `json:"item"`
	Passed bool   `json:"passed,omitempty"`
	Note   string `json:"note,omitempty"`
}

// Facts holds what the workflow decides on: no names.
type Facts struct {
	Version     procedure.StepsVersion `json:"version,omitempty"` // see Form.Version
	Title       string                 `json:"title"`
	Host        string                 `json:"host"` // the street, as its notices are signed
	Communities []string               `json:"communities"`
	Channel     rules.Channel          `json:"channel"`
	Start       calendar.Date          `json:"start"`
	IntentOn    calendar.Date          `json:"intent_on,omitzero"`
	Open        calendar.Date          `json:"open,omitzero"`
	OpenAt      string                 `json:"open_at,omitempty"`
	FinalUntil  time.Time              `json:"final_until,omitzero"`
	From        calendar.Date          `json:"from"`
	Urgent      bool                   `json:"urgent,omitempty"`
	Deposit     bool                   `json:"deposit,omitempty"`
	Enough      bool                   `json:"enough,omitempty"` // enough suppliers have qualified
	Ranked      int                    `json:"ranked,omitempty"` // candidates; 0 when too few offers are valid
	SignedOn    calendar.Date          `json:"signed_on,omitzero"`
	Parts       []calendar.Date        `json:"parts,omitempty"`
	Refused     int                    `json:"refused,omitempty"` // failed items of the last acceptance
	// Cancelled lists the parts, numbered from 1, in which both parties have cancelled every item.
	Cancelled []int `json:"cancelled,omitempty"`
	// Advance is true if the contract has an advance payment, of which the cashier is notified.
	Advance bool `json:"advance,omitempty"`
	// Colluded is true if the committee of the last round has found collusion.
	Colluded bool     `json:"colluded,omitempty"`
	Mandate  *Mandate `json:"mandate,omitempty"`
	// Agency is true if an agency runs the tender, whether or not it has an account here.
	Agency bool `json:"agency,omitempty"`
	// AlreadyOut is true if the invitation was published before the case, or its new round, was entered.
	AlreadyOut bool `json:"already_out,omitempty"`
	// OnPaper is true if the purchase began on paper, and Finished if its agency has finished the tender.
	OnPaper  bool `json:"began_on_paper,omitempty"`
	Finished bool `json:"finished,omitempty"`
	// MetOn and ResultOn are the days of the evaluation and of the result, if the tender may come from a report.
	MetOn    calendar.Date `json:"met_on,omitzero"`
	ResultOn calendar.Date `json:"result_on,omitzero"`

	// Order has one digest for each candidate, the best first. It covers the candidate's row at the opening and its
	// price. First is the digest of the best candidate.
	Order []string `json:"order,omitempty"`
	First string   `json:"first,omitempty"`
	Lapse Lapse    `json:"lapse,omitzero"`
	// Scoring is a digest of the scoring rules if they can change without a review (LateScoring).
	Scoring string `json:"scoring,omitempty"`

	TerminatedOn calendar.Date `json:"terminated_on,omitzero"`
	AcceptedOn   calendar.Date `json:"accepted_on,omitzero"` // the day of the last acceptance
	PayBy        calendar.Date `json:"pay_by,omitzero"`
	Corrected    int           `json:"corrected,omitempty"` // how often an acceptance was corrected

	Lots    int  `json:"lots,omitempty"` // the number of lots
	Lot     int  `json:"lot,omitempty"`  // the number of this lot in its parent
	Renewal bool `json:"renewal,omitempty"`
	// RenewsAfter is the last day of the contract if it may be renewed for another year, and otherwise zero.
	RenewsAfter calendar.Date `json:"renews_after,omitzero"`
}

// Parse decodes a form from JSON, and refuses unknown fields.
func Parse(raw []byte) (Form, error) { return procedure.Decode[Form](raw) }

// Facts extracts from the form the facts that the workflow decides on. street is the buyer's name, which
// signs the notices.
func (f Form) Facts(r procedure.Rules, street string) (Facts, error) {
	facts := Facts{
		Version:      f.Version,
		Title:        f.Title,
		Host:         street,
		Communities:  f.Communities,
		Channel:      f.Channel,
		Start:        f.Start,
		Open:         f.Open,
		From:         f.From,
		Urgent:       f.Urgent,
		Deposit:      f.Deposit > 0,
		SignedOn:     f.SignedOn,
		TerminatedOn: f.TerminatedOn,
		Refused:      CountRefused(f.Checked),
	}

	facts.IntentOn = f.IntentOn
	facts.OpenAt = f.OpenAt
	facts.Agency = f.hasAgency()
	facts.OnPaper, facts.Finished = f.beganOnPaper(), f.isFinished()
	facts.FinalUntil = f.finalUntil()
	facts.AcceptedOn, facts.PayBy = f.Booked.Day, f.PayBy
	facts.Corrected = len(f.Corrected)
	facts.Colluded = f.hasCollusion()
	facts.Scoring = f.lateScoringDigest()
	facts.Advance = f.Advance > 0 && !f.Has(purchases.NoCashier)
	facts.Parts = slicex.Map(f.Parts, func(p Part) calendar.Date { return p.Day })
	rule, pack, err := loadRule(r)
	if err != nil {
		return facts, err
	}

	facts.Lots, facts.Renewal = len(f.Lots), f.IsRenewal()
	if f.IsLot() {
		facts.Lot = f.Origin.Lot
	}
	if facts.MayBeReported() {
		facts.MetOn, facts.ResultOn = f.Meeting.Day, f.ResultOn
	}
	if f.canRenew(pack) {
		facts.RenewsAfter = f.Until
	}

	facts.Enough = f.checkEnoughSuppliers(rule, pack, f.countQualified()) == nil
	// An error means that the offers have not been evaluated yet, so there are no candidates.
	if ranked, err := f.Ranked(rule); err == nil && !f.hasFailed(rule, pack) {
		facts.Ranked = len(ranked)
		for _, r := range ranked {
			rows := f.firmOf(f.offerByLabel(r.Bidder)).Find(f.bidderFirms())
			facts.Order = append(facts.Order, purchases.Digest(rows, r.Fen))
		}
		facts.First = cmp.Or(facts.Order...)
	}

	return facts, nil
}

// CountRefused returns how many items of an acceptance failed.
func CountRefused(checked []Checked) int {
	return slicex.Count(checked, func(c Checked) bool { return !c.Passed })
}

// countValid returns how many offers are within the price limit and not struck out.
func (f Form) countValid() int64 {
	return int64(len(f.selectOffers(func(o Offer) bool { return !o.Void })))
}

// hasFailed reports whether too few offers are valid for an award (废标). Below the procurement limit, one
// valid quote is enough.
func (f Form) hasFailed(rule rules.PurchaseRule, pack rules.Pack) bool {
	return f.countValid() == 0 ||
		(UnderProcurementLaw(f.Channel) && f.checkEnoughSuppliers(rule, pack, f.countValid()) != nil)
}

// checkEnoughSuppliers returns an error if passed, the number of qualified bidders or valid offers, is too low to
// continue the purchase.
func (f Form) checkEnoughSuppliers(rule rules.PurchaseRule, pack rules.Pack, passed int64) error {
	switch {
	case passed == 0:
		return procedure.Errorf(procedure.Conflict, rules.CodeSuppliers, "无合格供应商，须终止采购并重新组织")
	case f.Channel == rules.BelowLimit && passed < pack.Figures["quotes_least"].Value:
		return procedure.Errorf(procedure.Conflict, rules.CodeSuppliers, "须至少有 %d 家供应商报价，请重新询价（%s）",
			pack.Figures["quotes_least"].Value, pack.Local.Citation("quotes_least"))
	case f.isForSmallFirmsOnly():
		return rule.CheckReserved(passed)
	}
	return rule.CheckSuppliers(f.Channel, passed, f.LeftOver)
}
