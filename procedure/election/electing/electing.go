// Package electing declares the optional interfaces through which the elections feature asks an intake about its cases, and the types
// that they exchange. It imports no procedure kind, so the feature does not depend on the law of any. Names of people stay in the
// database: they reach neither the engine nor its histories.
package electing

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/rules"
)

// OnSheets is the precondition for finishing a count: the count sheet (计票单) of every polling station was entered by two people, and
// their entries agree.
const OnSheets procedure.Precondition = "sheets"

// OnElectorate is the precondition for closing the objections to a voters' roll (选民名单): each is answered, and nobody is also on the
// roll of another community.
const OnElectorate procedure.Precondition = "electorate"

// OnDays is the precondition for a publication without a form: its last lawful day has not passed.
const OnDays procedure.Precondition = "days"

// PaperResult is the code of the notice of a ballot's result, which is published as soon as the witness has confirmed the count.
const PaperResult = "result"

// The keys of the steps of a plan whose state follows from the results.
const (
	VoteStep         = "vote"
	SecondBallotStep = "second_ballot"
)

// BlockPolling is the code of the table in a notice that says when and where people vote.
const BlockPolling = "polling"

// Station is a place where ballots are cast and counted: a polling station or a mobile box (流动票箱).
type Station struct {
	Name string `json:"name"`
	// Mobile is how many voters were announced for a mobile box; 0: it is none.
	Mobile int64 `json:"mobile,omitempty"`
}

// Elector is an Intake whose cases elect people.
type Elector interface {
	// Elect returns the election and its polling stations, from the current application and the case's figures.
	Elect(form []byte, figures map[string]int64) (rules.Election, []Station, error)
	// Electorate returns the unit whose people vote, from the case's facts.
	Electorate(facts []byte) string
	// ElectionDay returns the day on which people vote.
	ElectionDay(p procedure.DayPlan) calendar.Date
}

// WriteInResolver is an Elector whose voters may write a name in (另选他人).
type WriteInResolver interface {
	// ResolveWriteIns maps each name whose remark points to one line of the roll to the name under which that person is counted.
	ResolveWriteIns(ctx context.Context, number string, form []byte, names []string) (map[string]string, error)
}

// RollChecker is an Elector that compares those who are elected with the voters' roll.
type RollChecker interface {
	// Unlisted returns those of the names whose right to be elected the roll puts in doubt.
	Unlisted(ctx context.Context, number string, form []byte, elected []string) ([]string, error)
}

// Leaver is an Intake whose cases end somebody's office when they are completed.
type Leaver interface {
	// Leaves returns, from the application, the person who leaves and the unit of their committee.
	Leaves(form []byte) (unit, name string, err error)
}

// Vacater is an Intake whose cases can leave a seat vacant.
type Vacater interface {
	// MembersLeft returns how many members the committee has once the case has taken effect, from all cases that concern it.
	MembersLeft(ctx context.Context, form []byte) (Remaining, error)
}

// Remaining is how many members a committee has left.
type Remaining struct {
	Known   bool  `json:"known"` // false: it was elected elsewhere, and only the application tells
	Members int64 `json:"members"`
}

// Numbered is an Intake whose notices are a numbered set.
type Numbered interface {
	// Series returns the whole set in the order of posting.
	Series(facts []byte) ([]Issue, error)
}

// Issue is one notice of a numbered set, whether or not it is published yet.
type Issue struct {
	What  string `json:"what"` // as Posted.What
	No    string `json:"no,omitempty"`
	Title string `json:"title"`
	By    string `json:"by"`
	Stage string `json:"stage,omitempty"` // whose answer publishes it; empty: the filing does
	Step  string `json:"-"`               // of the plan (DayStep.Key) on which it is due
	If    string `json:"if,omitempty"`    // when there is one; empty: always
}
