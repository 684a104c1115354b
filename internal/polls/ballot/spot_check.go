package ballot

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"
)

// Whoever prints the letters has the codes, and can vote for a household that has not voted. Only that household knows
// it. So the witness of the count asks some web voters whether they voted, but never what they chose.

// CodeCall refuses to record what a voter told the witness.
const CodeCall = "poll.call"

// MaxCalls is how many web voters the witness asks.
const MaxCalls = 10

// SpotCheck is what the witness of a count learns about the web ballots. It holds no choice.
type SpotCheck struct {
	WebFigures
	Calls []Call `json:"calls"` // the calls, in the order of voters
}

// WebFigures describes how the web ballots of a poll were cast.
type WebFigures struct {
	Web      int64    `json:"web" doc:"web ballots that count"`
	Changed  int64    `json:"changed" doc:"the counting web ballots that were changed at least once"`
	NewCode  int64    `json:"new_code" doc:"the counting web ballots that were cast with a code that was issued again"`
	LastDay  int64    `json:"last_day" doc:"the counting web ballots that were cast in the last 24 hours of voting"`
	Replaced []string `json:"replaced" doc:"the voters whose web ballot a paper or door ballot has replaced"`
}

// WebBallot is a web ballot that counts, without its choice.
type WebBallot struct {
	Voter   string
	At      time.Time
	Changed bool
	NewCode bool
}

// Call is a web voter whom the witness asks.
type Call struct {
	Voter  string     `json:"voter"`
	CastAt time.Time  `json:"cast_at"`
	Answer CallAnswer `json:"answer,omitempty" enum:"voted,denied,unreached" doc:"the outcome of the call; left out until the witness has tried"`
	Name   string     `json:"name,omitempty" doc:"the name of the person who asked"`
	At     time.Time  `json:"at,omitzero"`
}

// CallAnswer is the outcome of a Call.
type CallAnswer string

// The outcomes of a call.
const (
	CallVoted     CallAnswer = "voted"
	CallDenied    CallAnswer = "denied"
	CallUnreached CallAnswer = "unreached"
)

// Label returns the outcome in Chinese, or "" if it is none.
func (a CallAnswer) Label() string {
	return map[CallAnswer]string{CallVoted: "确认投过", CallDenied: "否认投过", CallUnreached: "未联系上"}[a]
}

// NewSpotCheck counts the web ballots of a poll that closed at closes, and draws the voters to ask. Up to half are
// drawn from the ballots that were changed, cast with a new code or cast on the last day. The others are drawn from all
// that are left, so that no way of voting escapes the draw. It reorders ballots.
func NewSpotCheck(ballots []WebBallot, replaced []string, closes time.Time, random *rand.Rand) SpotCheck {
	check := SpotCheck{WebFigures: WebFigures{Web: int64(len(ballots)), Replaced: replaced}}
	lastDay := closes.Add(-24 * time.Hour)
	marked := 0
	for i, b := range ballots {
		isOfLastDay := !b.At.Before(lastDay)
		if b.Changed {
			check.Changed++
		}
		if b.NewCode {
			check.NewCode++
		}
		if isOfLastDay {
			check.LastDay++
		}
		if b.Changed || b.NewCode || isOfLastDay {
			ballots[marked], ballots[i] = ballots[i], ballots[marked]
			marked++
		}
	}

	for i := range min(MaxCalls, len(ballots)) {
		end := len(ballots)
		if i < min(MaxCalls/2, marked) {
			end = marked
		}
		drawn := i + random.IntN(end-i)
		ballots[i], ballots[drawn] = ballots[drawn], ballots[i]
		check.Calls = append(check.Calls, Call{Voter: ballots[i].Voter, CastAt: ballots[i].At})
	}

	slices.SortFunc(check.Calls, func(a, b Call) int { return cmp.Compare(a.Voter, b.Voter) })
	return check
}

// CallCounts is what the public learns of a SpotCheck.
type CallCounts struct {
	Drawn  int `json:"drawn" doc:"the number of web voters who were drawn for the witness to ask"`
	Asked  int `json:"asked" doc:"the number of drawn voters who were reached"`
	Denied int `json:"denied" doc:"the number of drawn voters who say that they did not vote"`
}

// CountCalls counts the voters who were drawn, who were reached, and who denied having voted.
func (s SpotCheck) CountCalls() CallCounts {
	counts := CallCounts{Drawn: len(s.Calls)}
	for _, c := range s.Calls {
		if c.Answer == CallVoted || c.Answer == CallDenied {
			counts.Asked++
		}
		if c.Answer == CallDenied {
			counts.Denied++
		}
	}
	return counts
}

// Text returns the counts as a clause of the published result.
func (c CallCounts) Text() string {
	drawn := fmt.Sprintf("系统随机抽取 %d 名网上投票人，", c.Drawn)
	if c.Asked == 0 {
		return drawn + "监票人已询问 0 名"
	}
	return drawn + fmt.Sprintf("监票人已询问 %d 名，其中 %d 名否认曾投票", c.Asked, c.Denied)
}
