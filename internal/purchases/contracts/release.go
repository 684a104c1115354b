package contracts

import (
	"fmt"
	"time"
)

// Release is open data: a release package of the Open Contracting Data Standard 1.1
// (https://standard.open-contracting.org/1.1/en/). It has no names of people, and no text that was typed into a book.
type Release struct {
	URI           string        `json:"uri"`
	Version       string        `json:"version"`
	PublishedDate time.Time     `json:"publishedDate"`
	Publisher     named         `json:"publisher"`
	Extensions    []string      `json:"extensions,omitempty"`
	Releases      []ocdsRelease `json:"releases"`
}

type named struct {
	Name string `json:"name"`
}

// ocdsRelease is one release. The tag required describes that of a contract (LatestRelease); earlier ones
// lack these fields.
type ocdsRelease struct {
	OCID           string         `json:"ocid"`
	ID             string         `json:"id"`
	Date           time.Time      `json:"date"`
	Tag            []string       `json:"tag"`
	InitiationType string         `json:"initiationType"`
	Language       string         `json:"language"`
	Parties        []ocdsParty    `json:"parties"`
	Buyer          ocdsRef        `json:"buyer"`
	Planning       ocdsPlanning   `json:"planning,omitzero"`
	Tender         ocdsTender     `json:"tender"`
	Awards         []ocdsAward    `json:"awards,omitempty" required:"true"`
	Contracts      []ocdsContract `json:"contracts,omitempty" required:"true"`
	Related        []ocdsRelated  `json:"relatedProcesses,omitempty"`

	earlier any // everything that earlier releases have said, as a JSON tree: see MarshalJSON
}

type ocdsPlanning struct {
	Rationale string `json:"rationale,omitempty"`
	Budget    struct {
		Amount ocdsValue `json:"amount"`
	} `json:"budget,omitzero"`
	Documents []ocdsDocument `json:"documents,omitempty"`
}

type ocdsDocument struct {
	ID        string    `json:"id"`
	Type      string    `json:"documentType"`
	Title     string    `json:"title"`
	URL       string    `json:"url"`
	Published time.Time `json:"datePublished"`
	Format    string    `json:"format"`
}

type ocdsRelated struct {
	ID           string   `json:"id"`
	Relationship []string `json:"relationship"`
	Scheme       string   `json:"scheme"`
	Identifier   string   `json:"identifier"`
}

type ocdsRef struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

type ocdsParty struct {
	ocdsRef
	Identifier ocdsIdentifier `json:"identifier,omitzero" required:"true"`
	Roles      []string       `json:"roles"`
}

type ocdsIdentifier struct {
	Scheme    string `json:"scheme"`
	ID        string `json:"id"`
	LegalName string `json:"legalName"`
}

type ocdsTender struct {
	ID          string          `json:"id"`
	Title       string          `json:"title,omitempty" required:"true"`
	Description string          `json:"description,omitempty"`
	Status      string          `json:"status"`
	Value       ocdsValue       `json:"value,omitzero" required:"true"`
	Method      string          `json:"procurementMethod,omitempty" required:"true"`
	Details     string          `json:"procurementMethodDetails,omitempty" required:"true"`
	Category    string          `json:"mainProcurementCategory,omitempty" required:"true"`
	Period      ocdsPeriod      `json:"tenderPeriod,omitzero"`
	Term        ocdsPeriod      `json:"contractPeriod,omitzero"`
	Lots        []ocdsLot       `json:"lots,omitempty"`
	Amendments  []ocdsAmendment `json:"amendments,omitempty"`

	Rationale       string         `json:"procurementMethodRationale,omitempty"`
	Entity          ocdsRef        `json:"procuringEntity,omitzero"`
	Criteria        string         `json:"awardCriteria,omitempty"`
	CriteriaDetails string         `json:"awardCriteriaDetails,omitempty"`
	Tenderers       []ocdsRef      `json:"tenderers,omitempty"`
	TendererCount   int            `json:"numberOfTenderers,omitempty"`
	Documents       []ocdsDocument `json:"documents,omitempty"`
}

type ocdsLot struct {
	ID          string    `json:"id"`
	Title       string    `json:"title"`
	Description string    `json:"description,omitempty"`
	Status      string    `json:"status"`
	Value       ocdsValue `json:"value"`
}

type ocdsAward struct {
	ID        string         `json:"id"`
	Status    string         `json:"status"`
	Date      time.Time      `json:"date,omitzero"`
	Value     ocdsValue      `json:"value"`
	Suppliers []ocdsRef      `json:"suppliers"`
	Lots      []string       `json:"relatedLots,omitempty"`
	Documents []ocdsDocument `json:"documents,omitempty"`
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
	Description string         `json:"description,omitempty"`
	Documents   []ocdsDocument `json:"documents,omitempty"`
	Related     []ocdsRelated  `json:"relatedProcesses,omitempty"`

	number string // the registered contract number; empty if only a notice names the contract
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

// MarshalJSON writes the amount in yuan with two decimals: 912000.00.
func (d decimal) MarshalJSON() ([]byte, error) {
	if d < 0 {
		return fmt.Appendf(nil, "-%d.%02d", -d/100, -d%100), nil
	}
	return fmt.Appendf(nil, "%d.%02d", d/100, d%100), nil
}

func ocdsValueOfFen(fen int64) ocdsValue { return ocdsValue{decimal(fen), "CNY"} }
