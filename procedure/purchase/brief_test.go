package purchase

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
	"gongzhi/test/findingtest"
)

func TestAFailedRoundCountsSuppliersOnlyForThoseWhoReadThem(t *testing.T) {
	t.Parallel()
	failed := State{Setback: TooFewQualified}
	var f Form
	require.Equal(t, "符合要求的供应商不足", f.describeSetback(failed))
	f.Bidders = []Bidder{{Passed: true}, {Passed: true}, {}}
	require.Equal(t, "合格的供应商不足，有 2 家", f.describeSetback(failed))
}

func TestTheOpeningCitesTheLawOfItsMethod(t *testing.T) {
	t.Parallel()
	for channel, words := range map[rules.Channel]string{
		rules.Tender:      "先清点，后拆封",
		rules.Talks:       "竞争性磋商",
		rules.Negotiation: "第74号",
		rules.BelowLimit:  "本平台设定",
	} {
		b := briefOf(filedAs(t, "CG-1", Form{Channel: channel}), Open)
		require.Contains(t, b.Note+b.Basis, words)
	}
}

func TestTheReviewersSeeTheFactorsAndTheBarriers(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	require.Empty(t, briefOf(filedAs(t, "CG-1", f), Review.Name).Tables)
	f.Criteria = []purchasing.Criterion{{Name: "方案", Most: 50}, {Name: "规模", Most: 30, Standard: "注册资本越多越好"}}
	b := briefOf(filedAs(t, "CG-1", f), Counsel.Name)
	findingtest.Require(t, b.Findings, "warn purchase.barrier criteria: 以规模为条件")
	var rows []string
	for _, row := range b.Tables[0].Rows {
		rows = append(rows, strings.Join(row.Cells, " "))
	}
	require.Equal(t, []string{"价格 20 按公式计算，评审价最低的得满分", "方案 50 没有写", "规模 30 注册资本越多越好"}, rows)
}
