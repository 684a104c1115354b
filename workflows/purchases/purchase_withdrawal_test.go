package purchases

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	wt "gongzhi/workflows/workflowtest"
)

// withdrawalScripts are purchases that the buyer withdraws after their invitation.
func withdrawalScripts(set wt.ScriptSet) []wt.Script {
	colluded := map[string]any{"colluded": true}
	return []wt.Script{
		// The committee finds collusion, a ruling annuls the contract, and the buyer withdraws instead of taking
		// the next candidate.
		withdrawnAt(set.Get("purchase-annulled"), "purchase-annulled-withdrawn", "2026-11-23 09:00").
			WithFacts("2026-10-14", colluded),
		// The round fails, and the buyer withdraws before the deposits are returned.
		withdrawnAt(set.Get("purchase-void"), "purchase-void-withdrawn", "2026-10-27 09:00").
			WithFacts("2026-10-26", colluded),
		// The second round is still open.
		withdrawnAt(set.Get("purchase-void"), "purchase-withdrawn", "2026-10-16 09:00"),
	}
}

func withdrawnAt(s wt.Script, name, moment string) wt.Script {
	return s.Branch(name, moment, procedure.Withdrawn, wt.Does(moment, "", wt.Withdrawing(wt.Street("XW-01"))))
}

func TestPurchase_IsWithdrawnOnceItsResultIsVoid(t *testing.T) {
	t.Parallel()
	events := family.Perform(t, withdrawnAt(family.Script("purchase-annulled"), "withdrawn", "2026-12-09 09:00")).Events
	require.Equal(t, "采购未成交，街道不再采购", wt.Payload[procedure.Closed](events[len(events)-1]).Outcome.Result)
}

func TestPurchase_ARunningSecondRoundHasNotFailed(t *testing.T) {
	t.Parallel()
	events := family.PerformOnce(t, family.Script("purchase-withdrawn")).Events
	require.Equal(t, "申请单位在公告后撤销，已发布终止公告", wt.Payload[procedure.Closed](events[len(events)-1]).Outcome.Result)
}

func TestPurchase_AWithdrawalNamesTheDayOfUnreturnedDeposits(t *testing.T) {
	t.Parallel()
	namesDay := func(e procedure.Event) bool {
		return e.Type == procedure.CaseCopied &&
			strings.Contains(wt.Payload[procedure.Copied](e).Why, "退还，最迟为2026年11月2日")
	}
	events := family.PerformOnce(t, family.Script("purchase-void-withdrawn")).Events
	require.Positive(t, slicex.Count(events, namesDay))
}

func TestPurchase_FinanceIsToldOfCollusion(t *testing.T) {
	t.Parallel()
	set := wt.NewScriptSet(family.AllScripts())
	const found = "评审人员认定有供应商串通，涉及的供应商及认定理由见街道另行报送的评审报告"
	for name, want := range map[string]string{
		"purchase-annulled-withdrawn": found,
		"purchase-void-withdrawn":     "已公告的采购已终止，" + found,
	} {
		isReport := func(e procedure.Event) bool {
			return e.Type == procedure.CaseCopied && wt.Payload[procedure.Copied](e).Why == "报告财政部门："+want
		}
		require.Equal(t, 1, slicex.Count(family.PerformOnce(t, set.Get(name)).Events, isReport), name)
	}
}
