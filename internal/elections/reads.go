package elections

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Reads is the stored data that the procedures of elections can read when they validate a form.
type Reads interface {
	procedure.Reads
	Electorates
	Numbers
}

// Numbers returns the local numbering of election notices, by Posted.What. Notices that it omits keep their number.
type Numbers interface {
	NoticeNumbers() map[string]string
}

// RulingReader reads the rulings that concern a community.
type RulingReader interface {
	// RulingsIn returns the pending or decided ones, and counts what is not yet applied, as procedure.Cases does. One
	// that cannot be read has its Damage. It is an error for a write or a workflow, unless it IsLeftOut.
	RulingsIn(ctx context.Context, community string) (Rulings, error)
}

// RuledCases reads elections and the rulings on them.
type RuledCases interface {
	procedure.Cases
	RulingReader
}

// Electorates reads the voters' rolls (选民名单) and the polling stations of elections.
type Electorates interface {
	BallotBoxes
	RulingReader
	// VotersOn returns the number of voters on a case's newest roll; 0 if none was imported.
	VotersOn(ctx context.Context, number string) (int64, error)
	// GroupsOn returns the names of the residents' groups on that roll, in its order.
	GroupsOn(ctx context.Context, number string) ([]string, error)
	// TermEnds returns the last day of the term of a community's committee, with any postponement; zero
	// if nobody knows it.
	TermEnds(ctx context.Context, community string) (calendar.Date, error)
	// PartyResult is Hooks.PartyResult.
	PartyResult(ctx context.Context, community string) (*PartyRecord, error)
	// Residents is Hooks.Residents.
	Residents(ctx context.Context, community string, names []string) (Residents, error)
	// Namesakes returns the lines of that roll with one of the names, ignoring spacing and remarks.
	Namesakes(ctx context.Context, number string, names []string) ([]RollLine, error)
	// Bearers is Namesakes with the housemates of the households' representatives, who may stand but have no number.
	Bearers(ctx context.Context, number string, names []string) ([]RollLine, error)
	// StruckOff returns the lines with such names that only earlier versions of the roll have.
	StruckOff(ctx context.Context, number string, names []string) ([]RollLine, error)
}
