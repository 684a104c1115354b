package purchase

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// calledForFinals has 甲 and 乙 bid online and 丙 on paper. One round of final prices has closed at
// 11:00, and it is 11:10.
func calledForFinals(r *trial) {
	at := func(hour string) time.Time { return atHour(r.c.Today, hour) }
	r.c.Offered = []purchases.OpenedOffer{
		{Name: "甲", Code: codeA, Fen: 950_000_00},
		{Name: "乙", Code: codeC, Fen: 950_000_00},
	}
	r.c.Stored.FinalDay, r.c.Stored.FinalAt = r.c.Today, "11:00"

	r.c.Finals = Finals{
		Now: at("11:10"),
		Rounds: []purchases.FinalRound{{
			From:    at("9:00"),
			Until:   at("11:00"),
			Bidders: []purchases.FinalBidder{{Name: "丙", PaperFen: 912_000_00}},
		}},
		Prices: []purchases.FinalPrice{
			{Code: codeA, Round: 1, Fen: 900_000_00, At: at("10:00"), Fingerprint: "0123456789"},
			{Code: codeC, Round: 1, Fen: 864_000_00, At: at("10:30"), Fingerprint: "abcdefghij"},
		},
	}
}

func TestACallForFinalPricesNeedsAFutureTimeAndPaperBidders(t *testing.T) {
	t.Parallel()
	sealed := func(r *trial) {
		calledForFinals(r)
		r.c.Finals.Sealed, r.c.Finals.Now = true, atHour(r.c.Today, "10:00")
		r.FinalDay, r.FinalAt = r.c.Today, "11:00"
	}

	paper := func(prices ...PaperPrice) func(*trial) { return func(r *trial) { r.FinalPaper = prices } }
	checkRows(t, sealed, stageChecks[FinalCall.Name].check,
		when("the same time", unchanged),
		when("no day", func(r *trial) { r.FinalDay = calendar.Date{} }, "block form.required final_day"),
		when("no hour", func(r *trial) { r.FinalAt = "上午" }, "block purchase.hour final_at"),
		when("this minute", func(r *trial) { r.FinalAt = "10:00" }, "block purchase.final_time final_at: 10:00 已过"),
		when("earlier than announced", func(r *trial) { r.FinalAt = "10:01" },
			"warn purchase.final_earlier final_at: 截止时间为 2026年10月12日（周一） 11:00"),
		when("a second round", func(r *trial) {
			r.c.Finals.Sealed, r.FinalAt = false, "10:01"
		}, "warn purchase.final_again final_day"),
		when("a first round", func(r *trial) { r.c.Finals = Finals{} }),
		when("a paper price", paper(PaperPrice{Name: "丙", Price: 1})),
		when("a negative one", paper(PaperPrice{Name: "丙", Price: -1}),
			"block "+rules.CodeMoney+" final_paper: 丙的最后报价"),
		when("twice", paper(PaperPrice{Name: "丙"}, PaperPrice{Name: "丙"}), "block purchase.name final_paper"),
		when("of an online bidder", paper(PaperPrice{Name: "甲"}), "block purchase.final_online final_paper"),
		when("of an unqualified one", paper(PaperPrice{Name: "丁"}), "block purchase.unqualified final_paper"),
		when("of a stranger", paper(PaperPrice{Name: "戊"}), "block purchase.unqualified final_paper"),
	)
}

func TestACallForFinalPricesIsProposedAndNumbered(t *testing.T) {
	t.Parallel()
	r := current(t)
	calledForFinals(r)
	r.FinalAt = "9点30"
	check := Check(r.Form, FinalCall.Name, r.c)
	require.Equal(t, map[string]any{
		"final_day":   r.c.Today,
		"final_at":    "13:00",
		"final_paper": []PaperPrice{{Name: "丙"}},
	}, check.Proposed)
	require.Equal(t, map[string]any{"final_at": "09:30", "final_round": 2}, check.Derived)
	r.c.Finals.Sealed = true
	require.Equal(t, 1, Check(r.Form, FinalCall.Name, r.c).Derived["final_round"])
}

func TestTheReportKeepsToTheFinalPrices(t *testing.T) {
	t.Parallel()
	checkRows(t, calledForFinals, (*checker).checkEvaluation,
		when("as submitted", unchanged, "warn purchase.scoring_late weight"),
		when("still sealed", func(r *trial) { r.c.Finals.Sealed = true },
			"block purchase.final_sealed offers: 11:00 截止"),
		when("overtyped", func(r *trial) { r.Offers[0].Price++ },
			"block purchase.final_price offers: 900,000.00 元，不得改为 900,000.01"),
		when("listed after leaving", func(r *trial) { r.c.Finals.Prices[0].Fen = 0 },
			"block purchase.final_price offers: 甲已在网上退出"),
		when(
			"two are left out",
			func(r *trial) { r.Offers = r.Offers[1:2] },
			"block purchase.offer_left_out offers: 甲已提交最后报价 900,000.00",
			"block purchase.offer_left_out offers: 丙已提交最后报价 912,000.00",
		),
		when("a late paper price", func(r *trial) { r.Offers[2].Price-- }, "warn purchase.final_late offers: 丙",
			"warn purchase.scoring_late weight"),
	)
}

func TestTheReportSaysHowEachFinalPriceCame(t *testing.T) {
	t.Parallel()
	r := current(t)
	record := func() any { return Check(r.Form, Reported, r.c).Derived["final_record"] }
	require.Nil(t, record())
	calledForFinals(r)

	r.c.Finals.Prices[1].Fen = 0
	require.Equal(t, "第 1 轮：2026年10月12日（周一） 09:00 通知，最迟 2026年10月12日（周一） 11:00 截止。\n"+
		"甲：第 1 轮在网上提交 900,000.00 元（2026年10月12日（周一） 10:00，核对码 01234567）。\n"+
		"乙：第 1 轮在网上退出（2026年10月12日（周一） 10:30，核对码 abcdefgh）。\n"+
		"丙：书面报价 912,000.00 元，经办人在第 1 轮开启前录入。", record())
	require.Equal(t, []map[string]any{
		{"name": "甲", "code": codeA, "price": int64(900_000_00)},
		{"name": "丙", "price": int64(912_000_00)},
	}, Check(r.Form, Reported, r.c).Proposed["offers"])

	r.Offers[2].Price = 910_000_00
	require.Contains(t, record(), "开启前录入；书面报价 910,000.00 元，经办人在获知网上最后报价后录入。")
	r.c.Finals.Prices, r.Offers = nil, r.Offers[1:]
	require.Contains(t, record(), "甲：未提交最后报价。\n乙：书面报价 864,000.00 元，经办人在截止后录入。")
}

func TestFoldKeepsTheRoundsOfFinalPrices(t *testing.T) {
	t.Parallel()
	call := func(l caseLog, round int, hour string) caseLog {
		return l.typed(func(f *Form) {
			f.FinalPrices = FinalPrices{
				FinalDay:   f.Open,
				FinalAt:    hour,
				FinalRound: round,
				FinalPaper: []PaperPrice{{Name: "丙", Price: 5}},
			}
		}).pass(FinalCall, procedure.Submit)
	}

	l := call(call(call(courseOf(t).opened, 1, "11:00"), 1, "12:00"), 2, "15:00")
	rounds := l.state().Tenders[0].Finals
	require.Len(t, rounds, 2)
	require.Equal(t, atHour(l.form.Open, "12:00"), rounds[0].Until)
	require.False(t, rounds[0].Ended)
	require.Equal(t, []purchases.FinalBidder{{Name: "甲"}, {Name: "乙"}, {Name: "丙", PaperFen: 5}}, rounds[1].Bidders)
	for _, ended := range []caseLog{l.propose(1), l.fail(), l.close(procedure.Withdrawn)} {
		require.True(t, ended.state().Tenders[0].Finals[1].Ended)
	}
}

func TestASupplierWithoutAFinalPriceMayBeLeftOut(t *testing.T) {
	t.Parallel()
	checkRows(t, calledForFinals, func(ch *checker) { ch.checkFinalPrices() },
		when("it has left online", func(r *trial) { r.c.Finals.Prices[0].Fen, r.Offers = 0, r.Offers[1:] }),
		when("it has handed in no paper", func(r *trial) {
			r.c.Finals.Rounds[0].Bidders, r.Offers = nil, r.Offers[:2]
		}),
		when("the paper is a namesake's", func(r *trial) {
			r.c.Finals.Rounds[0].Bidders[0].Code, r.Offers = codeB, r.Offers[:2]
		}),
	)
}

func TestAVoidOfferMayLackOnlyAPriceThatIsNotOnRecord(t *testing.T) {
	t.Parallel()
	struckOut := func(r *trial) { r.Offers[2].Void, r.Offers[2].Price = true, 0 }
	const blocked = "block " + rules.CodeMoney + " offers: 丙"

	checkRows(t, struckOut, func(ch *checker) { ch.requirePrices() },
		when("only a first price", func(r *trial) { r.Bidders[2].Price = 900_000_00 }),
		when("a final price on paper", calledForFinals, blocked),
		when("a tender's price", func(r *trial) { r.Channel, r.Bidders[2].Price = rules.Tender, 900_000_00 }, blocked),
	)
	checkRows(t,
		calledForFinals,
		func(ch *checker) { ch.Fine("record", "final_record", "%s", ch.bids().describeFinalPrices()) },
		when("no final price", func(r *trial) {
			struckOut(r)
			r.c.Finals.Rounds[0].Bidders = nil
		}, string(procedure.Fine)+" record final_record: 丙：未提交最后报价。"),
	)
}
