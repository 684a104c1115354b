package app

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/features/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/storetest"
)

// TestNewApplicationsFindUnitsInUse: what is applied for may name units of its district and level that are in use, and no other.
func TestNewApplicationsFindUnitsInUse(t *testing.T) {
	t.Parallel()
	units := []record.Unit{
		{Code: "0101", Level: procedure.Community, District: "XW"},
		{Code: "0102", Level: procedure.Community, District: "XW", Disabled: true},
		{Code: "XW-01", Level: procedure.Street, District: "XW"},
		{Code: "0901", Level: procedure.Community, District: "HC"},
	}
	require.Equal(t, []string{"0101"}, unitsAt(units, "XW", procedure.Community))
}

// TestContractBook: what the book of a contract says is not typed again in its purchase.
func TestContractBook(t *testing.T) {
	t.Parallel()
	s := storetest.Open(t)
	limits, err := contracts.LoadLimits()
	require.NoError(t, err)
	today := calendar.DateOf(storetest.Now)
	terms := storetest.AContract("HT-1")
	terms.Case = "XW-CG-2026-001"
	read := func(number string) *procedure.ContractBook {
		book, err := judging(Config{}, s.Reader()).ContractBook(t.Context(), number)
		require.NoError(t, err)
		return book
	}
	require.Nil(t, read(terms.Case))
	for i, e := range []contracts.Entry{{Agreed: &terms}, {Acceptance: &contracts.Acceptance{Milestone: 1, Day: today, PayBy: today, Asked: 20, Satisfied: 12,
		Opinion: "送得晚", Items: []contracts.Judged{{Item: 1, Verdict: contracts.Rework, Why: "常常晚到"}}}}} {
		e.Key, e.By, e.At = string(rune('a'+i)), procedure.Actor{User: "zhou", Unit: "XW-01", Role: procedure.StreetOffice}, storetest.Now.UTC()
		_, err := s.WriteContract(t.Context(), "c1", e, limits, today)
		require.NoError(t, err)
	}
	require.Equal(t, []procedure.AcceptedItem{{Name: "助餐", Note: "常常晚到"}}, read(terms.Case).Milestones[0].Items)
	require.Nil(t, read("XW-CG-2026-002"))
}
