package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

func TestExport_HasNoZeroForWhatIsUnknownOfTheMembers(t *testing.T) {
	t.Parallel()
	unknown := CommitteeFigures{
		Committees: 1,
		People:     5,
		Women:      2,
		PartyOpen:  5,
		BothOpen:   1,
		HukouOpen:  5,
		CrossOpen:  5,
	}
	unknown.EducationOpen = 5
	require.NotContains(t, unknown.cells(), 0)

	require.Equal(t, 0, blankIfUnknown(0, 0, 0))
	require.Equal(t, 0, blankIfUnknown(0, 3, 5), "it is true of the two who are known")
}

func TestExport_HasNoTurnoutBeforeAStationIsCounted(t *testing.T) {
	t.Parallel()
	ballot := count.Ballot{Election: rules.Election{Voters: 600}}

	rows := turnoutCells(record.Case{}, ballot, BallotOutcome{}, nil, electorate.Attendance{})

	require.Contains(t, rows[0], int64(600))
	require.NotContains(t, rows[0], int64(0))
	require.NotContains(t, rows[0], "0.00%")
}

func TestExport_HasATurnoutForEachWayOfElecting(t *testing.T) {
	t.Parallel()
	total := StreetTotal{Elections: 3}
	total.addTurnout(rules.ResidentReps, 40, 30)
	total.addTurnout(rules.AllVoters, 600, 500)
	total.addTurnout(rules.AllVoters, 400, 300)

	require.Equal(t, []any{int64(1000), int64(800), "80.00%", "", "", "", int64(40), int64(30), "75.00%"},
		total.turnoutCells())
}
