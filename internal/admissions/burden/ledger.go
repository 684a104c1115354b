package burden

import (
	"math"

	"gongzhi/calendar"
	"gongzhi/internal/record"
)

// Figures are the numbers of one row of the ledger.
type Figures struct {
	Admitted     int     `json:"admitted" doc:"matters of the year that the joint meeting has admitted"`
	Carried      int     `json:"carried" doc:"admitted matters of earlier years that last into the year"`
	Running      int     `json:"running" doc:"the matters of admitted and carried that a community has taken on and that have not ended, including those whose first day is yet to come"`
	Refused      int     `json:"refused" doc:"applications that were not accepted or not admitted"`
	PersonDays   float64 `json:"person_days"`
	PromisedFen  int64   `json:"promised_fen"`
	PaidFen      int64   `json:"paid_fen" doc:"the amount paid in fen, as the applicant has entered it, unless the community says that it is missing"`
	ConfirmedFen int64   `json:"confirmed_fen"`
	Upheld       int     `json:"upheld" doc:"complaints of excess demands that were upheld in the year"`
}

// Plus returns the figures of different matters together.
func (f Figures) Plus(other Figures) Figures {
	return Figures{
		Admitted:     f.Admitted + other.Admitted,
		Carried:      f.Carried + other.Carried,
		Running:      f.Running + other.Running,
		Refused:      f.Refused + other.Refused,
		PersonDays:   addDays(f.PersonDays, other.PersonDays),
		PromisedFen:  f.PromisedFen + other.PromisedFen,
		PaidFen:      f.PaidFen + other.PaidFen,
		ConfirmedFen: f.ConfirmedFen + other.ConfirmedFen,
		Upheld:       f.Upheld + other.Upheld,
	}
}

// plusShare returns the figures of two shares of one matter together, in which the matter counts once.
func (f Figures) plusShare(other Figures) Figures {
	sum := f.Plus(other)
	sum.Admitted = min(sum.Admitted, 1)
	sum.Carried = min(sum.Carried, 1)
	sum.Running = min(sum.Running, 1)
	sum.Refused = min(sum.Refused, 1)
	return sum
}

// addDays adds person-days to the hundredth, so that no rounding error accumulates.
func addDays(a, b float64) float64 { return math.Round((a+b)*100) / 100 }

// Selection says what a ledger counts.
type Selection struct {
	Year  int
	Today calendar.Date
	Units record.Tree
	// Includes reports whether the work that a department has given to a community counts.
	Includes func(department, community string) bool
	// IsAccused reports whether a department's complaints must not be traced to a community for this reader.
	// Such a complaint counts with an empty community: for its department and the total only.
	IsAccused func(department string) bool
}

// Ledger has the figures of a year. Units are named by their present codes, and those without any figure are left out.
type Ledger struct {
	Total       Figures
	Communities map[string]Figures
	Departments map[string]Figures
	Entries     []Entry // the entries, in the order of the given matters
}

// Entry is what one matter adds to the total.
type Entry struct {
	*Matter
	Figures Figures
}

// Compute returns the ledger of some matters.
func Compute(matters []*Matter, of Selection) Ledger {
	ledger := Ledger{Communities: map[string]Figures{}, Departments: map[string]Figures{}}
	parts := map[string]Figures{}

	for _, m := range matters {
		department := of.Units.Successor(m.Department)
		clear(parts)
		m.collectParts(parts, of)

		var whole Figures
		for community, part := range parts {
			if part != (Figures{}) && of.Includes(department, community) {
				ledger.Communities[community] = ledger.Communities[community].Plus(part)
				whole = whole.plusShare(part)
			}
		}

		if whole != (Figures{}) {
			ledger.Departments[department] = ledger.Departments[department].Plus(whole)
			ledger.Total = ledger.Total.Plus(whole)
			ledger.Entries = append(ledger.Entries, Entry{Matter: m, Figures: whole})
		}
	}

	delete(ledger.Communities, "")
	return ledger
}

// collectParts adds the matter's figures to parts, by community.
func (m *Matter) collectParts(parts map[string]Figures, of Selection) {
	for _, s := range m.shares(of.Units) {
		parts[s.community] = parts[s.community].plusShare(m.figures(s, of.Year, of.Today))
	}
	for _, f := range m.findings {
		if f.year != of.Year {
			continue
		}
		community := of.Units.Successor(f.community)
		if of.IsAccused(m.Department) {
			community = ""
		}
		parts[community] = parts[community].plusShare(Figures{Upheld: 1})
	}
}
