package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/purchasestest"
	purchasestore "gongzhi/internal/purchases/store"
	"gongzhi/internal/store/storetest"
	"gongzhi/rules"
)

// TestContractBook: what the book of a contract says is not typed again in its purchase.
func TestContractBook(t *testing.T) {
	t.Parallel()
	s := purchasestore.New(storetest.Open(t).Core)
	limits, err := contracts.LoadLimits(rules.District{})
	require.NoError(t, err)
	today := calendar.DateOf(storetest.Now)
	terms := purchasestest.AContract("HT-1")
	terms.Case = "XW-CG-2026-001"

	read := func(number string) *purchases.ContractBook {
		book, err := Reads{Reader: s.Reader}.ContractBook(t.Context(), number)
		require.NoError(t, err)
		return book
	}
	require.Nil(t, read(terms.Case))

	for i, e := range []contracts.Entry{
		{Agreed: &terms},
		{
			Acceptance: &contracts.Acceptance{
				Milestone: 1,
				Day:       today,
				WhyEarly:  "次数已经做完",
				PayBy:     today,
				Asked:     20,
				Satisfied: 12,
				Opinion:   "送得晚",
				Items:     []contracts.Judged{{Item: 1, Verdict: contracts.Rework, Why: "常常晚到"}},
			},
		},
	} {
		e.Key = string(rune('a' + i))
		e.By = procedure.Actor{User: "zhou", Unit: "XW-01", Role: procedure.StreetOffice}
		e.At = storetest.Now.UTC()
		_, err := s.WriteContract(t.Context(), "c1", e, limits, today)
		require.NoError(t, err)
	}

	require.Equal(t, []purchases.AcceptedItem{
		{Name: "助餐", Note: "常常晚到", Standard: "每日 30 份", Fen: 10_000_00},
	}, read(terms.Case).Milestones[0].Items)
	require.Nil(t, read("XW-CG-2026-002"))
}
