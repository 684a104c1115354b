package polls

import "gongzhi/internal/procedure"

// The ways in which the poll of version 1 differs from that of version 2.
const (
	// CodeIsEnough means that a voting code alone reads and changes the ballot.
	CodeIsEnough procedure.Difference = "code is enough"
)

// The ways in which the poll of version 2 differs from today's.
const (
	// NoticeFollowsRoll means that the vote is announced only after its roll has been displayed and frozen, and that
	// voting can open as soon as the notice's period has ended.
	NoticeFollowsRoll procedure.Difference = "the notice follows the roll"
	// PermitAwaitsDisplay means that the permit of a residents' project waits until the result's display has ended.
	PermitAwaitsDisplay procedure.Difference = "the permit awaits the display"
	// SpoiledBallotIsSetAside means that a signed ballot whose choice cannot be read is not counted, and does not
	// take part.
	SpoiledBallotIsSetAside procedure.Difference = "a spoiled ballot is set aside"
	// WitnessSendsCountBack means that a witness who disagrees returns the count to the organiser, instead of raising
	// an objection to the result.
	WitnessSendsCountBack procedure.Difference = "the witness sends the count back"
	// EverySheetOpensTask means that a post gets the task of the second entry even for the ballots that a named helper
	// or the witness at the door has been asked to enter.
	EverySheetOpensTask procedure.Difference = "every sheet opens the task"
	// TableIsNotAnnounced means that voters are not told that the table of their choices may go to the housing
	// authority.
	TableIsNotAnnounced procedure.Difference = "the table is not announced"
	// WholeStreetIsNamed means that voters are told that the street can read their choices, and not which of its
	// offices. The same people can read them in every version.
	WholeStreetIsNamed procedure.Difference = "the whole street is named"
)

// Versions are the earlier versions of a vote's steps, as far as the polls module must handle them.
var Versions = procedure.Versions{
	{CodeIsEnough},
	{
		NoticeFollowsRoll, PermitAwaitsDisplay, SpoiledBallotIsSetAside, WitnessSendsCountBack, EverySheetOpensTask,
		TableIsNotAnnounced, WholeStreetIsNamed,
	},
}
