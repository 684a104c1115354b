package ballot

import (
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

// This file has the types that the organiser's pages use: the list of polls, the files and handlers of a paper
// ballot, and the print runs of the letters that give voters their personal codes.

// PollFilter selects polls. Zero values do not filter.
type PollFilter struct {
	State PollState
	Unit  string // subtree of this unit code
	Text  string // number, estate, title, unit, person
	After string // cursor
	Limit int    // 1..200; 0 means 50
}

// Listed is a poll in a list: with its running sums, and with its case.
type Listed struct {
	Poll
	Totals   rules.Totals
	Channels map[Channel]int64 // ballots that count
	Case     record.Case
}

// Papers holds the attachments of one version of a voter's ballot, and who handled it.
type Papers struct {
	By     procedure.Actor
	Second procedure.Actor // who read the paper again, or the witness at the door
	Proxy  string
	Notice int      // version of the notice about personal data that the voter was shown
	Files  []string // the paper ballot, the mandate, the signed list
}

// LetterRun is one print run of letters with personal codes: who printed them, when, and for whom. Consecutive pages
// form one run. Whoever holds a code can vote with it, so every disclosure of codes is recorded.
type LetterRun struct {
	N        int       `json:"n" doc:"the run's number within the vote, from 1"`
	By       string    `json:"by" doc:"the user id of the person who printed the letters"`
	Name     string    `json:"name" doc:"the name of the person who printed the letters"`
	At       time.Time `json:"at" doc:"the time at which the run's last page was printed, on the case's clock"`
	Building string    `json:"building,omitempty" doc:"the building to which the run was limited; absent: all buildings"`
	Silent   bool      `json:"silent,omitempty" doc:"whether the run was only for the voters without a ballot"`
	First    string    `json:"first" doc:"the voter's number on the run's first letter: 0001"`
	Last     string    `json:"last" doc:"the voter's number on the run's last letter"`
	Letters  int64     `json:"letters" doc:"the number of letters in the run"`
}
