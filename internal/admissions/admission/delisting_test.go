package admission

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

func TestAPaymentThatWasDueStaysOwedWhenTheWorkLeavesTheList(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		cause       procedure.EndCause
		start, open string
		fen         int64
		owes        bool
	}{
		"due":          {cause: procedure.Delisted, start: "2026-11-10", open: Funding.Name, fen: 500, owes: true},
		"not yet due":  {cause: procedure.Delisted, start: "2026-11-11", open: Funding.Name, fen: 500},
		"paid":         {cause: procedure.Delisted, start: "2026-11-10", open: Handover.Name, fen: 500},
		"no money":     {cause: procedure.Delisted, start: "2026-11-10", open: Funding.Name},
		"not delisted": {start: "2026-11-10", open: Funding.Name, fen: 500},
	} {
		form := application()
		form.Start, form.Fen = day(row.start), row.fen
		r := records{cases: []procedure.Filed{filed("1", procedure.Terminated, form)}}

		debt, err := Intake(r).FindDebt(t.Context(), hook.Interruption{
			Case:    "1",
			Day:     day("2026-11-10"),
			Dropped: []string{row.open},
			Cause:   row.cause,
		})

		require.NoError(t, err, name)
		require.Equal(t, row.owes, debt != nil, name)
	}
}
