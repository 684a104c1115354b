package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/evaluation"
	"gongzhi/test/findingtest"
)

// failedWithSign returns a failed round with a sign that names all three offers. Only that of 丙 has stayed valid.
func failedWithSign(t *testing.T, decision purchases.SignDecision) caseLog {
	t.Helper()
	return courseOf(t).opened.typed(func(f *Form) {
		f.Signs = []purchases.Sign{{Text: "联系人相同", Bidders: []string{"甲", "乙", "丙"}, Decision: decision}}
		f.Offers[0].Void = true
		f.Offers[1].Void = true
	}).pass(Evaluation, procedure.Submit).fail()
}

func TestCollusionWarnsAtTheNextOpening(t *testing.T) {
	t.Parallel()
	after := func(decision purchases.SignDecision) func(*trial) {
		return func(r *trial) { r.c.State = failedWithSign(t, decision).state() }
	}

	qualifyAll := func(ch *checker) {
		for row := range ch.form.Bidders {
			ch.checkQualification(row)
		}
	}
	checkRows(t,
		unchanged,
		qualifyAll,
		when("cleared", after(purchases.Cleared)),
		when("found", after(purchases.Colluded), "doubt purchase.colluded bidders: 第 1 家",
			"doubt purchase.colluded bidders: 第 2 家"),
	)
}

func TestCollusionIsReportedAndWarnsAtTheNextAward(t *testing.T) {
	t.Parallel()
	failed := failedWithSign(t, purchases.Colluded)
	findingtest.Require(t, briefOf(failed, Again.Name).Findings, "warn purchase.collusion_report: 书面报送财政部门")
	next := failed.typed(func(f *Form) { *f = current(t).Form }).invite().pass(Opening, procedure.Submit).propose(1)
	for _, stage := range []string{Reported, Decided} {
		findingtest.Require(t, briefOf(next, stage).Findings, "warn purchase.colluded: 甲在本项目",
			"warn purchase.colluded: 乙在本项目")
	}
	require.Empty(t, briefOf(next.typed(func(f *Form) { f.Bidders = nil }), Decided).Findings,
		"the reader may not see the bidders")
}

func TestASignNeedsAReasonedDecisionThatStrikesOutTheColluders(t *testing.T) {
	t.Parallel()
	standings := purchases.Standings{
		Bidders: []purchases.Standing{{Label: "甲"}, {Label: "乙", Status: purchases.BidValid}, {Label: "丙"}},
	}
	check := func(decision purchases.SignDecision, reason string, bidders ...string) procedure.Findings {
		return evaluation.CheckSigns([]purchases.Sign{
			{Bidders: bidders, Decision: decision, Reason: reason},
		}, standings, procedure.Block, "")
	}
	const blocked = "block " + evaluation.CodeSign + " signs: "
	require.Empty(t, check(purchases.Colluded, "同一人编制", "甲", "丙"))
	findingtest.Require(t, check(purchases.Colluded, "同一人编制", "甲", "乙"), blocked+"不得参加排名")
	findingtest.Require(t, check(purchases.Cleared, " ", "甲", "乙"), blocked+"请评审人员认定")
	findingtest.Require(t, check("", "仅同名", "甲", "乙"), blocked+"请评审人员认定")
}
