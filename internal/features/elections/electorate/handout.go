package electorate

import (
	"cmp"
	"slices"
	"time"
)

// Handout is a ballot paper that a voter has collected (领票), himself or through whoever votes for him. What is written on it never comes here.
type Handout struct {
	Ballot  int       `json:"ballot"` // which vote of the case, from 1
	No      string    `json:"no"`     // of the voter on the roll
	Station string    `json:"station"`
	By      string    `json:"by"` // who noted it
	Name    string    `json:"name"`
	At      time.Time `json:"at"`
}

// Attendance is how many of a roll have collected a ballot paper.
type Attendance struct {
	Voters int               `json:"voters"`
	Came   int               `json:"came"`
	Groups []GroupAttendance `json:"groups" doc:"the lowest share first"`
	// Stations is how many each polling station has handed out.
	Stations map[string]int `json:"-"`
}

// GroupAttendance is that of a group of residents.
type GroupAttendance struct {
	ResidentGroup
	Came int `json:"came"`
}

// HandedOut counts the papers that some group has collected at some station.
type HandedOut struct {
	Residents string
	Station   string
	Came      int
}

// NewAttendance puts together who is on a roll and who has come. A group with a lower share stands before others.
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
	slices.SortStableFunc(t.Groups, func(a, b GroupAttendance) int { return Lower(a.Came, a.Voters, b.Came, b.Voters) })
	return t
}

// Lower compares two shares, came of voters, without dividing.
func Lower(came, voters, otherCame, otherVoters int) int {
	return cmp.Compare(came*otherVoters, otherCame*voters)
}
