package purchases

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
	wt "gongzhi/workflows/workflowtest"
)

// version3Scripts returns the scripts of version 3, and then those of later versions. The workflows of version 3 are
// those of version 2, since the server ends the tasks that differ.
func version3Scripts(set wt.ScriptSet) []wt.Script {
	call, project := set.Get("grant-v2-none"), set.Get("grant-project-v2")
	call.Name = "grant-v3-none"
	project.Name = "grant-project-v3"

	all := []wt.Script{
		call,
		project,
		// The committee finds collusion, a ruling annuls the contract, and the buyer withdraws instead of taking
		// the next candidate.
		withdrawnAt(set.Get("purchase-v2-annulled"), "purchase-v3-annulled", "2026-11-23 09:00").
			WithFacts("2026-10-14", map[string]any{"colluded": true}),
		// The round fails, and the buyer withdraws before the deposits are returned.
		withdrawnAt(set.Get("purchase-v2-void"), "purchase-v3-void", "2026-10-27 09:00").
			WithFacts("2026-10-26", map[string]any{"colluded": true}),
	}

	all = slicex.Map(all, func(s wt.Script) wt.Script {
		return s.WithFacts("", map[string]any{procedure.VersionField: 3})
	})
	return slices.Concat(all, departureScripts(set), signingScripts(set))
}

func withdrawnAt(s wt.Script, name, moment string) wt.Script {
	return s.Branch(name, moment, procedure.Withdrawn, wt.Does(moment, "", wt.Withdrawing(wt.Street("XW-01"))))
}

func TestPurchase_IsWithdrawnOnceItsResultIsVoid(t *testing.T) {
	t.Parallel()
	set := wt.NewScriptSet(family.AllScripts())
	for _, name := range []string{"purchase-annulled", "purchase-v2-annulled"} {
		events := family.Perform(t, withdrawnAt(set.Get(name), "withdrawn", "2026-12-09 09:00")).Events
		require.Equal(t, "采购未成交，街道不再采购", wt.Payload[procedure.Closed](events[len(events)-1]).Outcome.Result)
	}
}

func TestPurchase_ARunningSecondRoundHasNotFailed(t *testing.T) {
	t.Parallel()
	script := wt.NewScriptSet(family.AllScripts()).Get("purchase-v2-void")
	events := family.Perform(t, withdrawnAt(script, "withdrawn", "2026-10-16 09:00")).Events
	require.Equal(t, "申请单位在公告后撤销，已发布终止公告", wt.Payload[procedure.Closed](events[len(events)-1]).Outcome.Result)
}

func TestPurchase_AWithdrawalNamesTheDayOfUnreturnedDeposits(t *testing.T) {
	t.Parallel()
	namesDay := func(e procedure.Event) bool {
		return e.Type == procedure.CaseCopied &&
			strings.Contains(wt.Payload[procedure.Copied](e).Why, "退还，最迟为2026年11月2日")
	}
	events := family.Perform(t, wt.NewScriptSet(family.AllScripts()).Get("purchase-v3-void")).Events
	require.Positive(t, slicex.Count(events, namesDay))
}

func TestPurchase_FinanceIsToldOfCollusion(t *testing.T) {
	t.Parallel()
	set := wt.NewScriptSet(family.AllScripts())
	const found = "评审人员认定有供应商串通，涉及的供应商及认定理由见街道另行报送的评审报告"
	for name, want := range map[string]string{
		"purchase-v3-annulled": found,
		"purchase-v3-void":     "已公告的采购已终止，" + found,
	} {
		isReport := func(e procedure.Event) bool {
			return e.Type == procedure.CaseCopied && wt.Payload[procedure.Copied](e).Why == "报告财政部门："+want
		}
		require.Equal(t, 1, slicex.Count(family.Perform(t, set.Get(name)).Events, isReport), name)
	}
}
