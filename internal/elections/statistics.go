package elections

import (
	"gongzhi/calendar"
	"gongzhi/rules"
)

// This file has the types of the statistics that are reported about an election and its winners.

// Profile holds the attributes of a candidate or a member. Unknown ones are empty. Born and Card are private: whoever
// shows them must check the reader.
type Profile struct {
	Sex         string // female or male
	Party       string // secretary, member or none
	Hukou       string // here or elsewhere
	No          string // the number on the voters' roll
	Born        string // 1978-05
	Card        string // the identity number
	Education   string
	Affiliation Affiliation
}

// Affiliation is a person's 政治面貌 as a roll writes it.
type Affiliation struct {
	Word     string // 群众; empty if the roll has none
	IsMember bool   // the word means a Party member
}

// Label returns the 政治面貌 for a paper. party is Profile.Party, which another record may have set against the roll.
func (a Affiliation) Label(party string) string {
	isMember := party == "secretary" || party == "member"
	switch {
	case a.Word != "" && a.IsMember == isMember:
		return a.Word
	case isMember:
		return "中共党员"
	case party == "none":
		return "非中共党员"
	}
	return ""
}

// PartyLabel returns the 政治面貌 for a paper, or "" if that is unknown.
func (p Profile) PartyLabel() string { return p.Affiliation.Label(p.Party) }

// Reported is one figure of a report: a number, a day or a word.
type Reported struct {
	Title string
	Value any
}

// Met is a meeting that was held.
type Met struct {
	About string // 选举办法
	Held  calendar.Date
	rules.Meeting
	// YesIsBlank is set if the form does not say how many agreed.
	YesIsBlank bool
}
