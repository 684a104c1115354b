package contracts

import (
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// Release is a contract as open data: a release package of the Open Contracting Data Standard 1.1
// (https://standard.open-contracting.org/1.1/en/). Names of people are not in it.
type Release struct {
	URI           string        `json:"uri"`
	Version       string        `json:"version"`
	PublishedDate time.Time     `json:"publishedDate"`
	Publisher     named         `json:"publisher"`
	Releases      []ocdsRelease `json:"releases"`
}

type named struct {
	Name string `json:"name"`
}

type ocdsRelease struct {
	OCID           string         `json:"ocid"`
	ID             string         `json:"id"`
	Date           time.Time      `json:"date"`
	Tag            []string       `json:"tag"`
	InitiationType string         `json:"initiationType"`
	Language       string         `json:"language"`
	Parties        []ocdsParty    `json:"parties"`
	Buyer          ocdsRef        `json:"buyer"`
	Tender         ocdsTender     `json:"tender"`
	Awards         []ocdsAward    `json:"awards"`
	Contracts      []ocdsContract `json:"contracts"`
}

type ocdsRef struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

type ocdsParty struct {
	ocdsRef
	Identifier struct {
		ID        string `json:"id"`
		LegalName string `json:"legalName"`
	} `json:"identifier"`
	Roles []string `json:"roles"`
}

type ocdsTender struct {
	ID       string    `json:"id"`
	Title    string    `json:"title"`
	Status   string    `json:"status"`
	Value    ocdsValue `json:"value"`
	Method   string    `json:"procurementMethod"`
	Details  string    `json:"procurementMethodDetails"`
	Category string    `json:"mainProcurementCategory"`
}

type ocdsAward struct {
	ID        string    `json:"id"`
	Status    string    `json:"status"`
	Value     ocdsValue `json:"value"`
	Suppliers []ocdsRef `json:"suppliers"`
}

type ocdsContract struct {
	ID             string          `json:"id"`
	AwardID        string          `json:"awardID"`
	Title          string          `json:"title"`
	Status         string          `json:"status"`
	Period         ocdsPeriod      `json:"period"`
	Value          ocdsValue       `json:"value"`
	DateSigned     time.Time       `json:"dateSigned"`
	Amendments     []ocdsAmendment `json:"amendments,omitempty"`
	Implementation struct {
		Transactions []ocdsTransaction `json:"transactions"`
		Milestones   []ocdsMilestone   `json:"milestones"`
	} `json:"implementation"`
}

type ocdsPeriod struct {
	Start time.Time `json:"startDate"`
	End   time.Time `json:"endDate"`
}

type ocdsAmendment struct {
	ID          string    `json:"id"`
	Date        time.Time `json:"date"`
	Rationale   string    `json:"rationale"`
	Description string    `json:"description"`
}

type ocdsTransaction struct {
	ID    string    `json:"id"`
	Date  time.Time `json:"date"`
	Value ocdsValue `json:"value"`
	Payer ocdsRef   `json:"payer"`
	Payee ocdsRef   `json:"payee"`
}

type ocdsMilestone struct {
	ID      string     `json:"id"`
	Title   string     `json:"title"`
	Type    string     `json:"type"`
	DueDate time.Time  `json:"dueDate"`
	DateMet *time.Time `json:"dateMet,omitempty"`
	Status  string     `json:"status"`
}

type ocdsValue struct {
	Amount   decimal `json:"amount"`
	Currency string  `json:"currency"`
}

// decimal is an amount of fen that is written as yuan, exactly.
type decimal int64

// MarshalJSON writes 912000.00.
func (d decimal) MarshalJSON() ([]byte, error) { return fmt.Appendf(nil, "%d.%02d", d/100, d%100), nil }

func cny(fen int64) ocdsValue { return ocdsValue{decimal(fen), "CNY"} }

// Publication is who publishes a contract, and under which address and prefix.
type Publication struct {
	Prefix string // of the identifiers, as the Open Contracting Partnership has given it: ocds-213czf
	URI    string
	Buyer  string // name of the buyer, who publishes
	At     time.Time
}

var methods = map[rules.Channel]string{rules.Tender: "open", rules.Talks: "selective", rules.Negotiation: "selective", rules.SoleSource: "direct", rules.BelowLimit: "limited", rules.Grant: "selective"}

// Release returns the contract as open data.
func (b *Book) Release(id string, p Publication) Release {
	buyer, supplier := ocdsRef{b.Unit, p.Buyer}, ocdsRef{b.Provider.Code, b.Provider.Name}
	last := b.Entries[len(b.Entries)-1]
	c := ocdsContract{ID: b.Number, AwardID: b.Number, Title: b.Title, Status: "active", Value: cny(0), DateSigned: b.Signed.Start()}
	switch {
	case b.Void:
		c.Status = "cancelled"
	case b.Finished() || b.Termination() != nil:
		c.Status = "terminated" // the standard's word for a contract that has been fulfilled, too
	}
	from, _ := calendar.ParseDate(b.Term.From) // both were checked when the contract was written down
	until, _ := calendar.ParseDate(b.Term.Until)
	c.Period = ocdsPeriod{from.Start(), until.End().Add(-time.Second)}
	c.Implementation.Transactions, c.Implementation.Milestones = []ocdsTransaction{}, []ocdsMilestone{}
	for i, s := range b.Stages {
		c.Value.Amount += decimal(s.Sum())
		c.Implementation.Milestones = append(c.Implementation.Milestones, b.milestone(i+1, s))
	}
	for _, e := range b.Entries {
		number := fmt.Sprint(e.Seq)
		switch {
		case e.Payment != nil && !b.Undone(e.Seq):
			c.Implementation.Transactions = append(c.Implementation.Transactions, ocdsTransaction{number, e.Payment.Day.Start(), cny(e.Payment.Fen), buyer, supplier})
		case e.Supplement != nil:
			c.Amendments = append(c.Amendments, ocdsAmendment{number, e.Supplement.Signed.Start(), e.Supplement.Why, b.Line(e, nil)})
		case e.Termination != nil:
			c.Amendments = append(c.Amendments, ocdsAmendment{number, e.Termination.Day.Start(), e.Termination.Ground.Title(), b.terminated(*e.Termination)})
		case e.Change != nil:
			c.Amendments = append(c.Amendments, ocdsAmendment{number, e.At, e.Change.Why, b.Line(e, nil)})
		}
	}
	party := func(ref ocdsRef, roles ...string) ocdsParty {
		o := ocdsParty{ocdsRef: ref, Roles: roles}
		o.Identifier.ID, o.Identifier.LegalName = ref.ID, ref.Name
		return o
	}
	r := ocdsRelease{
		OCID: p.Prefix + "-" + id, ID: fmt.Sprintf("%s-%d", id, last.Seq), Date: last.At, Tag: []string{"contract", "implementation"}, InitiationType: "tender", Language: "zh",
		Parties: []ocdsParty{party(buyer, "buyer", "payer"), party(supplier, "supplier", "payee")}, Buyer: buyer,
		Tender: ocdsTender{ID: id, Title: b.Item, Status: "complete", Value: cny(b.Budget), Method: methods[b.Channel], Details: b.Channel.Label(), Category: "services"},
		Awards: []ocdsAward{{b.Number, "active", cny(b.Price), []ocdsRef{supplier}}}, Contracts: []ocdsContract{c},
	}
	if b.Case != "" {
		r.Tender.ID = b.Case
	}
	return Release{URI: p.URI, Version: "1.1", PublishedDate: p.At, Publisher: named{p.Buyer}, Releases: []ocdsRelease{r}}
}

func (b *Book) milestone(n int, s Stage) ocdsMilestone {
	m := ocdsMilestone{ID: fmt.Sprint(n), Title: s.Name, Type: "delivery", DueDate: s.Due.Start(), Status: "scheduled"}
	if s.Advance {
		m.Type = "financing"
	}
	for _, e := range b.Entries {
		if e.Acceptance == nil || e.Acceptance.Milestone != n {
			continue
		}
		if m.Status = "partiallyMet"; s.Settled() {
			met := e.Acceptance.Day.Start()
			m.Status, m.DateMet = "met", &met
		}
	}
	switch {
	case s.Advance:
		m.Status = "met"
	case s.stopped() && s.Accepted > 0:
		m.Status, m.DateMet = "partiallyMet", nil
	case s.stopped():
		m.Status, m.DateMet = "notMet", nil
	}
	return m
}
