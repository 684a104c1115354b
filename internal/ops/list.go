package ops

import (
	"cmp"
	"time"

	"gongzhi/internal/procedure"
)

// Filter selects incidents. Zero values do not filter, except State.
type Filter struct {
	Kind     Kind
	State    State  // empty: unresolved incidents; All: every incident
	Unit     string // subtree of this unit code
	Assignee string // user
	Case     string // number of a blocked case
	Text     string // part of the sentence, of the cause, or of the assignee
	Phrase   string // like Text, but not split into words
	After    string // cursor
	Limit    int    // 1..200; 0 means 50
}

// All is the Filter.State that selects incidents in any state.
const All State = "all"

// Counts summarises the unresolved incidents.
type Counts struct {
	Total  int         `json:"total"`
	States []StateSum  `json:"states"`
	Kinds  []KindCount `json:"kinds"` // every kind, in the order of the list
	Units  []UnitCount `json:"units"` // units with incidents, the most first; technical incidents have the empty unit
	Trend  []DayCount  `json:"trend"` // the last days, oldest first
}

// StateSum is the number of incidents in a state.
type StateSum struct {
	State State `json:"state"`
	Count int   `json:"count"`
}

// KindCount is the number of incidents of a kind.
type KindCount struct {
	Kind  Kind   `json:"kind"`
	Title string `json:"title"`
	Count int    `json:"count"`
}

// UnitCount is the number of incidents for which a unit is responsible.
type UnitCount struct {
	Unit  string `json:"unit"`
	Name  string `json:"name"`
	Count int    `json:"count"`
}

// DayCount is the number of incidents opened and resolved on a civil day.
type DayCount struct {
	Day    string `json:"day"`
	Opened int    `json:"opened"`
	Ended  int    `json:"ended"`
}

// TrendDays is how many days a trend shows.
const TrendDays = 14

// View is a saved, named filter of a page. Anybody with its id may open it; only its owner may change it.
type View struct {
	ID       string    `json:"id"`
	User     string    `json:"user"`
	UserName string    `json:"user_name"`
	Page     string    `json:"page"`
	Name     string    `json:"name"`
	Query    string    `json:"query"` // the query of the page's URL, without the question mark
	Saved    time.Time `json:"saved"`
}

// Compare orders units by descending count.
func (u UnitCount) Compare(v UnitCount) int {
	return cmp.Or(cmp.Compare(v.Count, u.Count), cmp.Compare(u.Unit, v.Unit))
}

// ChangeType is the type of change feed entries that signal a change of the incident list. They belong to no case.
const ChangeType procedure.EventType = "incidents.changed"
