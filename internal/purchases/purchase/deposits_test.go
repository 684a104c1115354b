package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

func TestAnInterruptedPurchaseOwesTheDepositsThatItHolds(t *testing.T) {
	t.Parallel()
	c := courseOf(t, func(f *Form) { f.Deposit = 1 })
	const everybody, losers, winner = "各家供应商", "未成交供应商", "原成交供应商"
	for name, row := range map[string]struct {
		log   caseLog
		whose string
	}{
		"only the intention is public": {c.preparing.post(NoticeIntent), ""},
		"suppliers are invited":        {c.invited, everybody},
		"no deposit was asked for":     {c.invited.typed(func(f *Form) { f.Deposit = 0 }), ""},
		"a single source":              {c.invited.typed(func(f *Form) { f.Channel = rules.SoleSource }), ""},
		"the lots hold them":           {c.invited.typed(divide), ""},
		"the result is public":         {c.awarded, everybody},
		"the refund is due":            {c.awarded.enter(Losers), everybody},
		"the losers have theirs":       {c.awarded.pass(Losers, procedure.Submit), winner},
		"everybody has his":            {c.signed.pass(Losers, procedure.Submit).pass(Winner, procedure.Submit), ""},
		"the round has failed":         {c.opened.fail().enter(Losers), losers},
		"the winner has refused":       {c.declined.fail().pass(Losers, procedure.Submit), ""},
	} {
		t.Run(name, func(t *testing.T) {
			debt, err := intakeOf(row.log).FindDebt(t.Context(), hook.Interruption{Case: "CG-1"})
			require.NoError(t, err)
			require.Equal(t, row.whose != "", debt != nil)
			if debt != nil {
				require.Contains(t, debt.Note, row.whose)
			}
		})
	}
}
