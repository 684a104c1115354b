package procedure

import (
	"context"
	"encoding/json"
	"iter"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// Reads is the read-only data access that the hooks of a procedure (Intake) get. A feature that needs more declares
// that in its own package, as purchases.Reads does.
type Reads interface {
	Calendars
	Staffing
	Units
	Merges
	Lists
	Cases
	TitledCases
}

// Calendars returns the working calendar of a version; the empty version is the one in force.
type Calendars interface {
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
}

// Seats resolves a Seat, which is a rule such as "the head of the applicant's street", to the actual holders.
type Seats interface {
	Holders(ctx context.Context, q HolderQuery) ([]Holder, error)
}

// HolderQuery asks which units hold a seat of a case. Day is the civil day on which the posts must be valid.
type HolderQuery struct {
	District      string
	InitiatorUnit string
	Communities   []string
	Seat          Seat
	Target        string
	Day           string
	Filer         string // login, for Seat.Leader
}

// Units reads the tree of units.
type Units interface {
	// UnitsAt returns the codes of a district's active units at a level.
	UnitsAt(ctx context.Context, district string, level Level) ([]string, error)
	// CommunitiesOf returns the codes of a street's active communities.
	CommunitiesOf(ctx context.Context, street string) ([]string, error)
	// UnitNames returns the names of units, in order. An unknown unit's name is its code.
	UnitNames(ctx context.Context, codes ...string) ([]string, error)
}

// Merges reads which units were merged.
type Merges interface {
	// MergedInto returns the codes of the units that a unit has taken over.
	MergedInto(ctx context.Context, unit string) ([]string, error)
	// Successors returns the codes without duplicates, with each merged unit replaced by its successor.
	Successors(ctx context.Context, codes ...string) ([]string, error)
}

// Lists reads a district's current list.
type Lists interface {
	CurrentList(ctx context.Context, district string) (List, error)
}

// List is the list (清单) of a district. IsImported reports whether one was ever imported; if not, the absence of an
// item means nothing.
type List struct {
	IsImported bool
	Items      []ListItem
}

// Citation names the item by its list and title, as rules.Item.Citation does.
func (i ListItem) Citation() string {
	return rules.Item{Title: i.Title, Kind: rules.ItemKind(i.Kind)}.Citation()
}

// ItemsOn returns the items that have not expired by day, including those that start later, in the form that
// rules.Match takes.
func (l List) ItemsOn(day calendar.Date) []rules.Item {
	items := make([]rules.Item, 0, len(l.Items))
	for _, item := range l.Items {
		if item.ValidUntil != "" && item.ValidUntil < day.String() {
			continue
		}
		items = append(items, rules.Item{
			No:         item.No,
			Title:      item.Title,
			Kind:       rules.ItemKind(item.Kind),
			Department: item.Department,
			Part:       item.Part,
			Frequency:  item.Frequency,
			Basis:      item.Basis,
			Keywords:   item.Keywords,
			Start:      item.Start,
		})
		if item.ValidUntil != "" {
			items[len(items)-1].ValidUntil = &item.ValidUntil
		}
	}
	return items
}

// Hits returns the list items that a text matches or resembles, in the form that pages show.
func Hits(items []rules.Item, text string) []ListHit {
	hits := rules.Lookup(items, text)
	out := make([]ListHit, len(hits))
	for i, h := range hits {
		out[i] = ListHit{
			Words: h.Words,
			Why:   h.Why,
			Near:  h.Near,
			Kind:  string(h.Item.Kind),
			Item: ListItem{
				No:         h.Item.No,
				Title:      h.Item.Title,
				Kind:       string(h.Item.Kind),
				Department: h.Item.Department,
				Part:       h.Item.Part,
				Frequency:  h.Item.Frequency,
				Basis:      h.Item.Basis,
			},
		}
	}

	return out
}

// Cases reads other cases without an access check, so an intake must disclose no more of them than necessary. The
// lists count what is stored but not yet applied: such a filing is a running case without events, and such a
// correction is in force.
type Cases interface {
	// Filed finds a case by its number; nil: there is none.
	Filed(ctx context.Context, number string) (*Filed, error)
	// Running returns the cases of a kind under way in a district.
	Running(ctx context.Context, district string, kind Kind) ([]Filed, error)
	// Concerning returns the cases of some kinds in which a unit has had a part, ended ones too, the oldest first.
	Concerning(ctx context.Context, unit string, kinds ...Kind) ([]Filed, error)
	// Mentioning returns the cases of some kinds that a unit, one that is or was above it or a 区政府办 has filed with
	// the unit's code in the application, ended ones too, the oldest first. The unit need not have had a task in them.
	Mentioning(ctx context.Context, unit string, kinds ...Kind) ([]Filed, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]Event, error)
}

// TitledCases finds cases by title, without an access check.
type TitledCases interface {
	// RunningTitled yields those of Cases.Running whose title matches, by number. It reads only as far
	// as the caller goes.
	RunningTitled(
		ctx context.Context, district string, kind Kind, match func(title string) bool,
	) iter.Seq2[Filed, error]
	// RejectedTitled does the same for a district's last few hundred rejected cases of a kind, newest first.
	RejectedTitled(
		ctx context.Context, district string, kind Kind, match func(title string) bool,
	) iter.Seq2[Filed, error]
}

// Filed is the view of a case that intakes validate other applications against.
type Filed struct {
	Number    string
	Kind      Kind
	District  string
	Unit      string // the code of the unit that filed it
	UnitName  string
	State     CaseState
	Form      json.RawMessage // its current form
	Followers int             // how many cases follow it (Filing.Follows)
}

// ListHit is an item of a list that a text matches, with the words that matched.
type ListHit struct {
	Item  ListItem `json:"item"`
	Words []string `json:"words"`
	Kind  string   `json:"kind" enum:"duty,assist,negative"`
	Why   string   `json:"why,omitempty" doc:"the reason, in Chinese"`
	Near  bool     `json:"near,omitempty" doc:"the item only resembles the text: it decides nothing, a person judges"`
}
