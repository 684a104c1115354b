package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

const leftOut = "block " + codeLeftOut + " offers: "

func TestAReportAccountsForEveryQualifiedBidder(t *testing.T) {
	t.Parallel()
	by := func(channel rules.Channel) func(*trial) { return func(r *trial) { r.Channel = channel } }
	withdraw := func(names ...string) func(*trial) { return func(r *trial) { r.Withdrawn = names } }
	withoutLast := func(r *trial) { r.Offers = r.Offers[:2] }

	checkRows(t, withoutLast, (*checker).checkReportIsComplete,
		when("talks", unchanged, leftOut+"丙已通过资格审查，请列出其报价；响应无效的，勾选「响应无效」并写明理由；自行退出的"),
		when("a negotiation", by(rules.Negotiation), leftOut+"丙"),
		when("a tender", by(rules.Tender), leftOut+"第五十八条"),
		when("quotes", by(rules.BelowLimit), leftOut+"丙"),
		when("no offer at all", func(r *trial) { r.Offers = nil }, leftOut+"甲", leftOut+"乙", leftOut+"丙"),
		when("it is listed as void", func(r *trial) {
			r.Offers = append(r.Offers, Offer{Name: "丙", Void: true, Proof: "没有盖章"})
		}),
		when("it has withdrawn", withdraw("丙")),
		when("it has withdrawn online", func(r *trial) {
			r.c.Offered = []purchases.OpenedOffer{{Name: "丙", Code: codeD}}
			r.c.Finals.Prices = []purchases.FinalPrice{{Code: codeD}}
		}),
		when("a listed one has withdrawn too", withdraw("丙", "乙"), "block purchase.withdrawn withdrawn: 乙"),
		when("an unqualified one has", withdraw("丁"), leftOut+"丙", "block purchase.withdrawn withdrawn: 丁"),
		when("nobody withdraws from a tender", func(r *trial) {
			r.Channel, r.Withdrawn = rules.Tender, []string{"丙"}
		}, "block purchase.withdrawn withdrawn: 没有最后报价"),
		when("one of two namesakes has withdrawn", func(r *trial) {
			r.Bidders[2].Code, r.Bidders[3] = codeB, Bidder{Name: "丙", Code: codeA, Passed: true}
			r.Withdrawn = []string{"丙（" + codeB + "）"}
		}, leftOut+"丙（"+codeA+"）"),
	)
}

func TestAnOmittedBidderIsRefusedAndProposedAsWithdrawn(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Talks)
	r.Offers = r.Offers[1:]
	r.finds(Reported, procedure.Block, codeLeftOut, "甲")
	require.Equal(t, []string{"甲"}, Check(r.Form, Reported, r.c).Proposed["withdrawn"])

	r.Withdrawn = []string{"甲"}
	r.passes(Reported)

	r.Offers = nil
	r.finds(Reported, procedure.Block, codeLeftOut, "乙")
	require.NotContains(t, Check(r.Form, Reported, r.c).Proposed, "withdrawn", "the offers are proposed instead")
}
