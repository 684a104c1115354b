package procedure

import (
	"fmt"

	"gongzhi/rules"
)

// This file has the little that the shared code needs to know about elections (选举). The interfaces that only the
// elections module uses are in internal/elections.

// Elections is the board of a procedure that elects people: see Procedure.Board.
const Elections = "elections"

// Counted is the payload of BallotCounted. It is the result of one round of voting (a ballot), in numbers. The
// candidates' names are added when the event is stored.
type Counted struct {
	Ballot   int                 `json:"ballot"` // the ballot's number, from 1
	State    rules.ElectionState `json:"state"`
	Next     rules.ElectionNext  `json:"next"`
	Voters   int64               `json:"voters"`
	Issued   int64               `json:"issued"`
	Returned int64               `json:"returned"`
	Seats    int64               `json:"seats"`
	Filled   int64               `json:"filled"`  // seats that are filled for certain
	Sitting  int64               `json:"sitting"` // members of the committee, including those of earlier ballots
	// TooFewCandidates is set if the next ballot has too few candidates for an office.
	TooFewCandidates bool `json:"short,omitempty"`
	// Recall is set if the vote was on a recall (罢免). Seats counts the members voted on, Filled those recalled.
	Recall bool `json:"recall,omitempty"`
}

// Text describes the result of a ballot in one sentence without a full stop.
func (c Counted) Text() string {
	text := fmt.Sprintf("第 %d 次投票计票完成：%d 人有选举权，发出选票 %d 张，收回 %d 张",
		c.Ballot, c.Voters, c.Issued, c.Returned)
	switch c.State {
	case rules.ElectionVoid:
		return text + "，收回的选票多于发出的选票，投票无效"
	case rules.ElectionTooFew:
		if c.Recall {
			return text + "，参加投票的人数未达到规定，罢免未通过"
		}
		if c.Sitting > 0 {
			return text +
				fmt.Sprintf("，参加投票的人数未达到规定，本次另行选举不成立；已有的 %d 名成员不受影响", c.Sitting)
		}
		return text + "，参加投票的人数未达到规定，选举不成立"
	}

	if c.Recall {
		return text + fmt.Sprintf("；提出罢免 %d 人，通过 %d 人", c.Seats, c.Filled)
	}
	return text + fmt.Sprintf("；应选 %d 人，当选 %d 人", c.Seats, c.Filled)
}
