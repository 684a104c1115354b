package purchase

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

func TestEachBidderLearnsOnlyItsOwnOutcome(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	const (
		ended  = "本次采购已终止，无供应商成交"
		voided = "贵单位的成交结果已作废，通知书不再有效"
	)
	unopened := courseOf(t, func(f *Form) {
		f.Channel = rules.Tender
		f.Bidders = []Bidder{{Name: "丙"}}
		f.Offers = nil
	}).opened

	struck := courseOf(t, func(f *Form) { f.Offers[0].Void = true }).awarded
	for name, row := range map[string]struct {
		log           caseLog
		firm, verdict string
		rank          int
	}{
		"before the result":       {c.evaluated, "丙", "", 0},
		"a stranger":              {c.awarded, "戊", "", 0},
		"the winner":              {c.awarded, "丙", "贵单位成交", 1},
		"the second":              {c.awarded, "乙", "贵单位未成交", 2},
		"an unqualified one":      {c.opened.fail(), "丁", purchases.BidUnqualified.Title(), 0},
		"an invalid offer":        {struck, "甲", purchases.BidInvalid.Title(), 0},
		"a replaced winner":       {c.declined.award(2), "丙", voided, 1},
		"its successor":           {c.declined.award(2), "乙", "贵单位成交", 2},
		"a terminated contract":   {c.signed.pass(Termination, procedure.Publish), "丙", "与贵单位的合同已解除", 1},
		"ended before the report": {c.opened.fail(), "丙", ended, 0},
		"ended after it":          {c.evaluated.fail(), "丙", ended, 1},
		"ended before the offers": {c.invited.fail(), "丙", "", 0},
		"a resumed tender":        {c.opened.fail().goBack(), "丙", "", 0},
		"too few to open":         {unopened.fail(), "丙", "投标人不足，未予开标，贵单位的文件未开启", 0},
	} {
		all, err := intake{}.Outcomes(row.log.events, identity.Firm{Name: row.firm})
		require.NoError(t, err, name)
		own := cmp.Or(all[1], &purchases.Outcome{})
		require.Equal(t, row.verdict, own.Verdict, name)
		require.Equal(t, row.rank, own.Rank, name)
		require.Equal(t, row.verdict == "贵单位成交", own.Won, name)
	}
}
