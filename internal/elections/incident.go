package elections

import (
	"fmt"
	"time"

	"gongzhi/calendar"
)

// This file has the types for officials' decisions about incidents at polling stations, such as suspending the voting
// at one or declaring its ballot box void.

// Measure is what a decision does to a polling station. Each is the name of a stage, except Resume.
type Measure string

// The measures.
const (
	AddStation Measure = "add_station"
	Suspend    Measure = "suspend_poll"
	Resume     Measure = "resume"
	VoidBox    Measure = "void_box"
	Repoll     Measure = "repoll"
	Revoke     Measure = "revoke_box" // takes back the station's latest decision
)

// Decision is a measure for some polling stations of one ballot.
type Decision struct {
	Measure  Measure  `json:"measure"`
	Stations []string `json:"stations,omitempty"`
	// Day and Hours are those of a repeated or resumed poll.
	Day   calendar.Date `json:"day,omitzero"`
	Hours string        `json:"hours,omitempty"`
	// Open admits to a repeated poll the voters who have collected no ballot paper anywhere.
	Open bool `json:"open,omitempty"`
	// Issued is how many ballot papers each void box has issued, as far as it is known. TakePart counts their
	// voters as taking part.
	Issued   map[string]int64 `json:"issued,omitempty"`
	TakePart bool             `json:"take_part,omitempty"`
}

// Incident is a decision that has taken effect.
type Incident struct {
	Decision
	ID string    `json:"id"` // the id of the command that made the decision
	At time.Time `json:"at"`
	// Round is the ballot's counting round before the decision. The sheets of a station that votes again
	// stay in that round.
	Round int `json:"round,omitempty"`
}

// DescribeVoidVoters returns a Chinese clause on whether a void box's voters count as turnout (takePart).
// voters is 0 if unknown.
func DescribeVoidVoters(voters int64, takePart bool) string {
	who := "在该票箱投票的选民"
	if voters > 0 {
		who = fmt.Sprintf("在该票箱投票的 %d 人", voters)
	}
	if takePart {
		return who + "计入参加投票的人数，选票按无效票计"
	}
	return who + "不计入参加投票的人数"
}
