package purchase

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
	"gongzhi/test/findingtest"
)

func TestTheYearsTotalIsCountedAgainAtEachReview(t *testing.T) {
	t.Parallel()
	quoted := func(number string, fen int64) caseLog {
		f := homeCare(t)
		f.Channel, f.Budget = rules.BelowLimit, fen
		return filedAs(t, number, f)
	}

	own := quoted("CG-2", 200_000_00)
	const blocked = "block " + rules.CodePurchaseSplit + ": 不得同意自行采购"
	for name, row := range map[string]struct {
		other caseLog
		want  string
	}{
		"an earlier one reaches it": {quoted("CG-1", 100_000_00), blocked},
		"a later one reaches it":    {quoted("CG-3", 100_000_00), "warn purchase.total: 合计 300,000.00 元，达到采购限额"},
		"a later one is sent back": {
			quoted("CG-3", 100_000_00).pass(Counsel, procedure.Agree).pass(Review, procedure.Return),
			"warn purchase.total",
		},
		"a later one is approved":   {quoted("CG-3", 100_000_00).pass(Review, procedure.Agree), blocked},
		"after a focused review":    {quoted("CG-3", 100_000_00).pass(Focused, procedure.Agree), blocked},
		"a later renewal is funded": {quoted("CG-3", 100_000_00).pass(RenewalFunding, procedure.Agree), blocked},
		"a later one is displayed": {
			quoted("CG-3", 100_000_00).add(procedure.NoticePosted, procedure.Posted{What: purchases.SmallDisplay}),
			blocked,
		},
		"a later one is at signing": {
			quoted("CG-3", 100_000_00).enter(procedure.Stage{Name: purchases.SmallSigning}),
			blocked,
		},
		"or at its acceptance": {
			quoted("CG-3", 100_000_00).enter(procedure.Stage{Name: purchases.SmallAcceptance}),
			blocked,
		},
	} {
		t.Run(name, func(t *testing.T) {
			found, err := intakeOf(own, row.other).Recheck(t.Context(), "CG-2", Funding.Name)
			require.NoError(t, err)
			findingtest.Require(t, found, row.want)
		})
	}

	found, err := intakeOf(own, quoted("CG-1", 99_999_99)).Recheck(t.Context(), "CG-2", Funding.Name)
	require.NoError(t, err)
	require.Empty(t, found, "a total below the limit is no reason to warn")
	found, err = intakeOf(own, filedAs(t, "CG-1", homeCare(t))).Recheck(t.Context(), "CG-2", Funding.Name)
	require.NoError(t, err)
	require.Empty(t, found, "a purchase by a procurement method does not count towards the limit")
	found, err = intakeOf(own, filedAs(t, "CG-3", homeCare(t))).Recheck(t.Context(), "CG-3", Funding.Name)
	require.NoError(t, err)
	findingtest.Require(t, found, "warn purchase.total: 合计 1,160,000.00 元")
	require.Equal(t, "1、2、3、4、5", ListNumbers(strings.Split("12345", "")))
	require.Equal(t, "2、3、4、5、6 等 6 件", ListNumbers(strings.Split("123456", "")))
}

func TestAPurchaseBelowTheLimitIsReferredToSmallPurchases(t *testing.T) {
	t.Parallel()
	c := contextOf(t, "2026-08-20")
	require.Empty(t, referToSmall(Form{Budget: 300_000_00}, c))
	require.Empty(t, referToSmall(Form{Budget: 299_999_99, Origin: &Origin{Lot: 1}}, c))
	found := referToSmall(Form{Title: "音响", Budget: 299_999_99}, c)
	findingtest.Require(t, found, "warn purchase.small budget: 299,999.99 元低于采购限额")
	require.Equal(t, map[string]any{"title": "音响", "amount": int64(299_999_99)}, found[0].Instead.Form)
}
