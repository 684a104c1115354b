package electorate

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/internal/elections"
)

// Handout records that a voter collected a ballot paper (领票), in person or by proxy. It never holds what is written
// on the ballot paper.
type Handout struct {
	Ballot  int       `json:"ballot"` // which vote of the case, from 1
	No      string    `json:"no"`     // the voter's number on the roll
	Station string    `json:"station"`
	By      string    `json:"by"` // the ID of the user who recorded the handout; Name is that user's name
	Name    string    `json:"name"`
	At      time.Time `json:"at"`
}

// Attendance is how many of a roll have collected a ballot paper.
type Attendance struct {
	Voters int               `json:"voters" doc:"the number of voters on the roll"`
	Came   int               `json:"came" doc:"the number of voters who were noted as having collected a ballot paper"`
	Groups []GroupAttendance `json:"groups" doc:"the lowest share first"`
	// Stations is the number of ballot papers that each polling station issued.
	Stations map[string]int `json:"-"`
}

// AssignedTo returns how many voters have the named station, one of places, as their own.
func (a Attendance) AssignedTo(places []elections.Place, station string) (voters int64) {
	for _, group := range a.Groups {
		if elections.IsAssignedTo(places, group.Name, station) {
			voters += int64(group.Voters)
		}
	}
	return voters
}

// Among returns the attendance of those who may vote, if these are only some of the roll.
func (a Attendance) Among(voters []elections.RollLine) Attendance {
	sizes := map[string]int{}
	for _, v := range voters {
		sizes[v.Group]++
	}

	groups := []GroupAttendance{}
	for _, group := range a.Groups {
		if group.Voters = sizes[group.Name]; group.Voters+group.Came > 0 {
			groups = append(groups, group)
		}
	}
	sortByTurnout(groups)

	a.Voters, a.Groups = len(voters), groups
	return a
}

// GroupAttendance is the attendance of one group of residents.
type GroupAttendance struct {
	ResidentGroup
	Came int `json:"came" doc:"the number of the group's voters who were noted as having collected a ballot paper"`
}

// HandedOut is the number of ballot papers that one group of residents has collected at one station.
type HandedOut struct {
	Residents string
	Station   string
	Came      int
}

// NewAttendance combines a roll's groups with the ballot papers issued. Groups with a lower turnout come first.
func NewAttendance(groups []ResidentGroup, papers []HandedOut) Attendance {
	t := Attendance{Groups: make([]GroupAttendance, len(groups)), Stations: map[string]int{}}
	at := map[string]int{}
	for i, g := range groups {
		t.Groups[i].ResidentGroup, at[g.Name] = g, i
		t.Voters += g.Voters
	}

	for _, p := range papers {
		t.Came += p.Came
		t.Stations[p.Station] += p.Came
		if i, known := at[p.Residents]; known {
			t.Groups[i].Came += p.Came
		}
	}

	sortByTurnout(t.Groups)
	return t
}

func sortByTurnout(groups []GroupAttendance) {
	slices.SortStableFunc(groups, func(a, b GroupAttendance) int {
		return CompareTurnout(a.Came, a.Voters, b.Came, b.Voters)
	})
}

// CompareTurnout compares the ratios came/voters and otherCame/otherVoters without dividing.
func CompareTurnout(came, voters, otherCame, otherVoters int) int {
	return cmp.Compare(came*otherVoters, otherCame*voters)
}
