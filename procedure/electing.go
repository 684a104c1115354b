package procedure

import (
	"context"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// What a procedure that elects people (选举) and the count of its ballots have in common. Names stay in the database: they reach neither
// the engine nor its histories.

// Elections is the board of a procedure that elects people: see Procedure.Board.
const Elections = "elections"

// OnSheets is what the end of a count stands on: the count sheet (计票单) of every polling station, entered by two people who agree.
const OnSheets Precondition = "sheets"

// OnElectorate is what the end of the objections to a voters' roll (选民名单) stands on: each is answered, and nobody is on the roll of another
// community too.
const OnElectorate Precondition = "electorate"

// OnDays is what a publication without a form stands on: the last day that the law leaves for it has not passed.
const OnDays Precondition = "days"

// PaperResult is the code of the notice that says what a ballot came to: it is published as soon as the witness has confirmed the count.
const PaperResult = "result"

// PollingHours heads the line of a notice that says when people vote. The lines below it say where.
const PollingHours = "投票时间"

// Station is a place where ballots are cast and counted: a polling station or a mobile box (流动票箱).
type Station struct {
	Name string `json:"name"`
	// Mobile is how many voters were announced for a mobile box; 0: it is none.
	Mobile int64 `json:"mobile,omitempty"`
}

// Elector is an Intake whose cases elect people.
type Elector interface {
	// Elect is the election, and where people vote, by the application as it stands and the figures of the case.
	Elect(form []byte, figures map[string]int64) (rules.Election, []Station, error)
	// Electorate is the unit whose people vote, by the facts of the case.
	Electorate(facts []byte) string
	// ElectionDay is the day on which people vote.
	ElectionDay(p DayPlan) calendar.Date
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

// Profiler is an Elector whose applications say of those who stand what is reported of a committee (统计).
type Profiler interface {
	// Profiles are those of the people who stand, by name.
	Profiles(form []byte) (map[string]Profile, error)
}

// Profile is what is reported of somebody who was elected. What nobody has said is empty.
type Profile struct {
	Woman bool
	Party string // secretary, member or none
	Hukou string // here or elsewhere
}

// Reporter is an Intake whose applications say what is reported of an election beside its result (统计).
type Reporter interface {
	// Reported are those figures, always under the same titles. done are the days on which stages ended. voters is the size of the
	// imported roll; 0: there is none, and the form says it.
	Reported(form []byte, done map[string]calendar.Date, voters int64) ([]Reported, error)
}

// Reported is one figure of a report: a number, a day or a word.
type Reported struct {
	Title string
	Value any
}

// Convener is an Intake whose cases stand on meetings of residents or their representatives.
type Convener interface {
	// Meetings are those of the application, as they were held.
	Meetings(form []byte) ([]Met, error)
}

// Met is a meeting that was held.
type Met struct {
	About string // 选举办法
	Held  calendar.Date
	rules.Meeting
}

// Leaver is an Intake whose cases end somebody's office when they are completed.
type Leaver interface {
	// Leaves names him, and the unit on whose committee he was, by the application.
	Leaves(form []byte) (unit, name string, err error)
}

// Writer is an Intake whose notices name people: what a notice says about them is added to the record when it is published.
type Writer interface {
	// Names is that part of a notice, by the application as it stands and by what was recorded before; empty: nobody is named.
	Names(n Posted, form []byte, before []Event) (string, error)
}

// OutcomeWriter is a Writer whose notices depend on how stages have ended. Its Names gets StageLeft events too, all in the order of the record.
type OutcomeWriter interface {
	Writer
	ReadsOutcomes()
}

// Counted is the payload of BallotCounted: what a ballot came to, in numbers. The recorder adds the result with its names.
type Counted struct {
	Ballot   int                 `json:"ballot"` // from 1
	State    rules.ElectionState `json:"state"`
	Next     rules.ElectionNext  `json:"next"`
	Voters   int64               `json:"voters"`
	Issued   int64               `json:"issued"`
	Returned int64               `json:"returned"`
	Seats    int64               `json:"seats"`
	Filled   int64               `json:"filled"`  // seats that somebody has for certain
	Sitting  int64               `json:"sitting"` // on the committee, earlier ballots included
	// Short: the next ballot has too few candidates for an office.
	Short bool `json:"short,omitempty"`
	// Recall: it was voted on a recall. Seats are those who were voted on, Filled those who are recalled.
	Recall bool `json:"recall,omitempty"`
}

// Text says the result of a ballot in one sentence without its full stop.
func (c Counted) Text() string {
	text := fmt.Sprintf("第 %d 次投票计票完成：%d 人有选举权，发出选票 %d 张，收回 %d 张", c.Ballot, c.Voters, c.Issued, c.Returned)
	switch c.State {
	case rules.ElectionVoid:
		return text + "，收回多于发出，投票无效"
	case rules.ElectionTooFew:
		if c.Recall {
			return text + "，参加投票的人数没有达到规定，罢免没有通过"
		}
		if c.Sitting > 0 {
			return text + fmt.Sprintf("，参加投票的人数没有达到规定，这次另行选举不成立；已有的 %d 名成员不受影响", c.Sitting)
		}
		return text + "，参加投票的人数没有达到规定，选举不成立"
	}
	if c.Recall {
		return text + fmt.Sprintf("；提出罢免 %d 人，通过 %d 人", c.Seats, c.Filled)
	}
	return text + fmt.Sprintf("；应选 %d 人，当选 %d 人", c.Seats, c.Filled)
}

// Enroller is an Intake whose elections have a voters' roll (选民名单).
type Enroller interface {
	// Franchise is what the roll is judged by, by the application as it stands and the figures of the case; the zero value: it has none.
	Franchise(form []byte, figures map[string]int64) (Franchise, error)
}

// Franchise is who may vote in an election.
type Franchise struct {
	Community string
	Day       calendar.Date      // on which people have to be of age
	Mode      rules.ElectionMode // every voter, or one of each household or group
	Months    int64              // of work here that a community worker from elsewhere needs
	Proxies   []Proxy            // as far as their list is published
	Partial   bool               // it fills vacant seats only: the last roll may be taken over, and corrected
	// Nominees have a name, and a number where the form gives one.
	Nominees []RollLine
}

// Proxy is a voter who is away, and who votes for him (委托投票).
type Proxy struct {
	Voter string
	Agent string
	// Their numbers on the roll, where the form gives them.
	VoterNo string
	AgentNo string
}
