package payments

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/remedy"
	"gongzhi/internal/record"
)

// The record imports no procedure's package, and so repeats these stored names.
func TestLateness_ExceptionsHaveTheNamesOfTheirProcedures(t *testing.T) {
	t.Parallel()
	require.True(t, record.Deadline{Clock: remedy.SuspensionClock}.OnlyRunsOut(purchase.Complaint))
	require.True(t, record.MovesElectionDay(election.Kind, procedure.Answered{
		Stage:  election.MoveDay.Name,
		Answer: procedure.Submit,
	}))
}
