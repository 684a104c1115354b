package elections

import (
	"encoding/json"
	"fmt"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// OnSheets is the precondition for finishing a count: the count sheet (计票单) of every polling station was entered by
// two people, and their entries agree.
const OnSheets procedure.Precondition = "sheets"

// OnElectorate is the precondition for closing the objections to a voters' roll (选民名单): each is answered, and
// nobody is also on the roll of another community.
const OnElectorate procedure.Precondition = "electorate"

// OnDays is the precondition for a stage that publishes a notice and has no form: its last lawful day has not passed.
const OnDays procedure.Precondition = "days"

// OnWaivableLimit is the precondition for allowing a late vetting: no law sets the last day for
// publishing the nominees.
const OnWaivableLimit procedure.Precondition = "waivable-limit"

// OnDirector is the precondition for the new committee's work: the director's post in the user directory has been
// updated to match the election.
const OnDirector procedure.Precondition = "director"

// AppointmentStage is the stage in which an election waits for OnDirector, and LeadersStage that in which the new
// committee names the supervisors.
const (
	AppointmentStage = "appointment"
	LeadersStage     = "leaders"
)

// NoticeResult is the code of the notice of a ballot's result, which is published as soon as the witness has
// confirmed the count.
const NoticeResult = "result"

// The keys of the milestones of a plan whose state follows from the results.
const (
	VoteMilestone         = "vote"
	SecondBallotMilestone = "second_ballot"
)

// BlockPolling is the code of the table in a notice that says when and where people vote.
const BlockPolling = "polling"

// Station is a place where ballots are cast and counted: a polling station or a mobile box (流动票箱).
type Station struct {
	Name string `json:"name"`
	// Mobile is how many voters were announced for a mobile box; 0: it is none.
	Mobile int64 `json:"mobile,omitempty"`
	// Struck is how many of them are named and no longer on the roll: see Hooks.MarkStruck.
	Struck int64 `json:"struck,omitempty"`
}

// MobileVoters returns how many people may vote in a mobile box.
func (s Station) MobileVoters() int64 { return s.Mobile - s.Struck }

// Remaining is how many members a committee has left.
type Remaining struct {
	Known   bool  `json:"known"` // false if the record does not tell: use the form's number
	Members int64 `json:"members"`
}

// Issue is one notice in the numbered series that an election publishes, whether or not it is published yet.
type Issue struct {
	What      string `json:"what"` // see Posted.What
	No        string `json:"no,omitempty"`
	Title     string `json:"title"`
	By        string `json:"by"`
	Stage     string `json:"stage,omitempty"` // the stage whose answer publishes the notice; empty for the filing
	Milestone string `json:"-"`               // the milestone (DayStep.Key) on which the notice is due
	If        string `json:"if,omitempty"`    // the condition for publishing the notice, in Chinese; empty: always
}

// Choice is a person whom a form field offers.
type Choice struct {
	Name   string         `json:"name" doc:"the name, as notices and count sheets write it: a namesake has the roll number added"`
	Values map[string]any `json:"values,omitempty" doc:"the person's row in the form, where there is one"`
}

// CommunityOf returns the community in the form or the facts of an election, a by-election or a recall, or "" if
// they cannot be read.
func CommunityOf(raw []byte) string {
	var f struct {
		Community string `json:"community"`
	}
	if json.Unmarshal(raw, &f) != nil {
		return ""
	}
	return f.Community
}

// Recount is the answer that orders a ballot to be counted again. It is given by the authority that decides a
// complaint, or by the street when it carries out that authority's order.
const Recount procedure.Answer = "recount"

// The codes of the notices that a ballot is counted again, and that the later ballots are void because its
// result has changed.
const (
	NoticeReopened = "reopened"
	NoticeSetAside = "set_aside"
)

// ReviewStage is the name of the stage in which the street files the result of an election (备案).
const ReviewStage = "review"

// RollStage and CountStage are the names of the stages that publish the voters' roll and that count a ballot.
const (
	RollStage  = "roll"
	CountStage = "count"
)

// CorrectRollStage is the name of the amendment that publishes a change of the voters' roll.
const CorrectRollStage = "correct_roll"

// OwnCorrectionAdvice tells the user how to correct a typing error in a result that the street has already filed.
const OwnCorrectionAdvice = "请街道发起「选举结果申诉」，类别选择“自查发现登记有误”，在申诉办件中更正当选人、名单人数或其他内容"

// LawCommittee is the title under which legal bases cite the law on residents' committees.
const LawCommittee = "城市居民委员会组织法（2025年修订）"

// FormatSeats lists the seats of the contests by office: 主任 1 人、委员 4 人.
func FormatSeats(contests []rules.Contest) string {
	seats := slicex.Map(contests, func(c rules.Contest) string {
		return fmt.Sprintf("%s %d 人", c.Office.Label(), c.Seats)
	})
	return strings.Join(seats, "、")
}
