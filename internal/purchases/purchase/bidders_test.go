package purchase

import (
	"testing"

	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

func TestAnOpeningRecordsEachBidderAsItHasBid(t *testing.T) {
	t.Parallel()
	online := func(r *trial) {
		r.Bidders[3].Why = "没有登记证书"
		r.c.Offered = []purchases.OpenedOffer{{Name: "甲", Code: codeA, Fen: 900_000_00}}
	}
	checkRows(t, online, (*checker).checkOpening,
		when("the sealed price", func(r *trial) { r.Bidders[0].Price = 900_000_00 }),
		when("a fen more", func(r *trial) { r.Bidders[0].Price = 900_000_01 }, "block purchase.price bidders"),
		when("nobody has bid", func(r *trial) { r.Bidders, r.c.Offered = nil, nil },
			"warn "+rules.CodeSuppliers+" bidders: 尚未登记"),
		when("nobody has qualified", func(r *trial) {
			r.Bidders, r.c.Offered = r.Bidders[3:], nil
		}, "warn "+rules.CodeSuppliers+" bidders"),
		when("an earlier round had a single source", func(r *trial) { r.Sole.Supplier = "戊" }),
		when("single firms where no consortium may bid", func(r *trial) { r.NoConsortia = true }),
	)
}
