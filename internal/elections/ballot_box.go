package elections

import (
	"context"

	"gongzhi/calendar"
)

// This file describes the state of each polling station during a round of voting (a ballot), and the effect on the
// result if a station's ballot box is declared void.

// BallotBoxes reads the state of the polling stations of an election, a by-election or a recall.
type BallotBoxes interface {
	// LastPoll returns the latest ballot of a case; zero if none was opened.
	LastPoll(ctx context.Context, number string) (StationPoll, error)
	// IfVoided returns how voiding some boxes would affect the latest ballot's result. With takePart, their voters
	// count as turnout.
	IfVoided(ctx context.Context, number string, boxes []BallotBox, takePart bool) (VoidEffect, error)
}

// StationPoll is one round of voting on paper, with the state of each polling station.
type StationPoll struct {
	Ballot  int // the ballot's number, from 1
	Day     calendar.Date
	Voters  int64
	Counted bool // the ballot has a result, confirmed or not
	Boxes   []BallotBox
}

// BoxState is what has been decided about a polling station in one ballot.
type BoxState string

// The states.
const (
	BoxOpen      BoxState = ""
	BoxSuspended BoxState = "suspended" // sealed until a ruling
	BoxVoid      BoxState = "void"
	BoxRepolled  BoxState = "repolled" // its first poll is discarded, and it votes again
)

// BallotBox is a polling station or a mobile box in one ballot.
type BallotBox struct {
	Name  string
	State BoxState
	// Day and Hours are those of a repeated or resumed poll; zero: those of the ballot.
	Day   calendar.Date
	Hours string
	// Latest is the stage name of the latest decision in force, and Decided its day.
	Latest  string
	Decided calendar.Date

	Mobile  bool  // it is a mobile box
	Entered bool  // a user has entered its count sheet
	Issued  int64 // ballot papers, by the agreed sheet or else by the handouts; 0: not on record
	// MixedWith names the boxes whose ballot papers were mixed with its own for the count.
	MixedWith []string
}

// Used reports whether ballot papers or a count sheet of the box are on record.
func (b BallotBox) Used() bool { return b.Entered || b.Issued > 0 }

// VoidEffect says whether voiding ballot boxes changes the result of a ballot.
type VoidEffect string

// The effects.
const (
	VoidUnknown   VoidEffect = "unknown"    // other boxes are not counted yet
	VoidHarmless  VoidEffect = "harmless"   // the result is the same whatever the boxes hold
	VoidMayChange VoidEffect = "may_change" // their uncounted ballots are enough to change it
	VoidChanges   VoidEffect = "changes"    // the result is another one by their count sheets
	VoidTooFew    VoidEffect = "too_few"    // without them too few have taken part
)

// Text describes the effect in one sentence without a full stop.
func (e VoidEffect) Text() string {
	switch e {
	case VoidHarmless:
		return "作废选票的投向不影响结果"
	case VoidMayChange:
		return "作废的选票数足以改变结果"
	case VoidChanges:
		return "按已经录入的计票单，计入与不计入作废的票箱，结果不同"
	case VoidTooFew:
		return "不计作废的票箱，参加投票的人数未达到规定人数"
	}
	return "其他票箱尚未完成计票，不能排除作废会改变结果"
}
