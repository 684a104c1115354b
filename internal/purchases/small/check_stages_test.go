package small

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

func TestPayment_KeepsFourDigitsOfTheAccount(t *testing.T) {
	t.Parallel()
	ch := checker{form: Form{Account: "6222 0000 0012 34（示例银行）"}, derived: map[string]any{}}
	ch.checkPaymentDayAndVoucher()
	require.Equal(t, "1234", ch.derived["account"])
}

func TestASigningOutOfOrderIsRecorded(t *testing.T) {
	t.Parallel()
	const later = "doubt contract.term_later until"
	checkRows(t,
		Signing.Name,
		func(r *trial) {
			r.SignedOn = r.From
			r.c.SignableFrom = r.From
			r.ProviderCode = "91350100M000100Y43"
		},
		when("all on one day", unchanged),
		when("tomorrow", func(r *trial) { r.SignedOn = october(13) }, "block small.day signed_on: 不得晚于今日"),
		when("before the approval", func(r *trial) { r.SignedOn = october(11) },
			"doubt contract.signed_unapproved signed_on: 全部完成"),
		when("after the start", func(r *trial) { r.From = october(11) }, "doubt contract.begun_unsigned from"),
		when("both", func(r *trial) { r.From, r.SignedOn = october(9), october(10) },
			"doubt contract.signed_unapproved signed_on", "doubt contract.begun_unsigned from"),
		when("a fen is left to pay", func(r *trial) { r.Advance = r.Amount - 1 }),
		when("all in advance", func(r *trial) { r.Advance = r.Amount }, "block purchase.advance advance"),
		when("into a free year", func(r *trial) { r.From = r.From.AddMonths(3) }, later),
		when("a later end", func(r *trial) { r.Until = october(13) }, later),
		when("into a full one", func(r *trial) {
			r.From = r.From.AddMonths(3)
			r.bought(r.Item, "东风商行", 297_000_00)
		}, later, "block "+rules.CodePurchaseSplit+" from: 如改为 2027 年开始"),
	)
}

func TestAnOverrunNeedsItsReasons(t *testing.T) {
	t.Parallel()
	final := func(fen int64, whyOver, whyUnmet string) func(*trial) {
		return func(r *trial) {
			r.Final = fen
			r.WhyOver = whyOver
			r.WhyUnmet = whyUnmet
		}
	}
	const reason, far = "临时加了话筒", "doubt small.final_far final"

	checkRows(t, Acceptance.Name, func(r *trial) { r.AcceptedOn, r.Final = r.From, r.Amount },
		when("as approved", unchanged),
		when("before the start", func(r *trial) { r.AcceptedOn = october(11) }, "doubt small.day accepted_on"),
		when("before the end", func(r *trial) { r.Until = october(13) }, "warn small.unfinished accepted_on"),
		when("over a third", final(1000_01, "", "")),
		when("a third", final(1000_00, "", ""), far),
		when("a fen more", final(3000_01, "无", ""), "block small.why_over why_over: 超出批准金额 0.01 元"),
		when("with a reason", final(4999_99, reason, "")),
		when("into the second tier", final(5000_00, reason, ""), "block small.unmet why_unmet: 第二档须有 3 家报价，本次仅 1 家："),
		when("into the third", final(30_000_00, reason, reason), "warn small.unmet why_unmet: "+noContract, far),
		when("up to the limit", final(300_000_00, reason, reason), "block small.limit final: 按批准的 3,000.00 元结算", far),
		when("above another quote", func(r *trial) {
			r.quoted(3000_00, 3000_00, 3100_00)
			r.Final = 3100_00
			r.WhyOver = reason
			r.Until = r.From
		}, "warn small.not_lowest final: 东风商行"),
	)
}

func TestAPaymentHasItsDayAndAnUnusedVoucher(t *testing.T) {
	t.Parallel()
	checkRows(t, Payment.Name, func(r *trial) {
		r.AcceptedOn = r.From
		r.PaidOn = r.From
		r.Voucher = "0012"
	},
		when("on the day of the acceptance", unchanged),
		when("before the application", func(r *trial) { r.PaidOn = october(11) },
			"doubt small.day paid_on: 后审批", "doubt small.prepaid paid_on"),
		when("before the approval", func(r *trial) {
			r.c.Filed, r.c.ApprovedOn = october(9), october(12)
			r.AcceptedOn, r.PaidOn = october(10), october(10)
		}, "doubt small.day paid_on: 10月12日"),
		when("tomorrow", func(r *trial) { r.PaidOn = october(13) }, "block small.day paid_on"),
		when("before the acceptance", func(r *trial) {
			r.PaidOn, r.c.Filed = october(11), october(11)
		}, "doubt small.prepaid paid_on"),
		when("no number", func(r *trial) { r.Voucher = "转账" }, "block small.voucher voucher"),
		when("a used voucher", func(r *trial) { r.c.VoucherIn = "办件 XE-1" },
			"block small.voucher_twice voucher: 办件 XE-1"),
	)
}

func TestAPaymentNeedsTheKnownAccountAndABuyersAlsoAnInvoice(t *testing.T) {
	t.Parallel()
	const doubt = "doubt small.own_payment "
	checkRows(t, Payment.Name, func(r *trial) {
		r.AcceptedOn, r.PaidOn = r.From, r.From
		r.Voucher, r.Invoice = "0012", "F-1"
		r.Payee, r.Account = r.Supplier, "6222 0000 1234"
		r.c.IsBuyer = true
		r.c.Others = purchases.SmallCases{
			{SmallForm: Form{Supplier: r.Supplier, PaidOn: october(2), Account: "1234"}},
			{SmallForm: Form{Supplier: r.Supplier, PaidOn: october(1), Account: "5678"}},
			{SmallForm: Form{Supplier: r.Supplier, PaidOn: october(3)}},
			{SmallForm: Form{Supplier: "另一家商行", PaidOn: october(3), Account: "9999"}},
		}
	},
		when("both", unchanged),
		when("no invoice", func(r *trial) { r.Invoice = " " }, doubt+"invoice"),
		when("无 as the invoice", func(r *trial) { r.Invoice = "无" }, doubt+"invoice"),
		when("another account", func(r *trial) { r.Account = "9999" }, "doubt small.account account"),
		when("no account", func(r *trial) { r.Account = "" }, "doubt small.account account"),
		when("a new supplier", func(r *trial) { r.c.Others = nil }),
		when("a cashier", func(r *trial) {
			r.c.IsBuyer = false
			r.Invoice, r.Account = "", "9999"
		}, "doubt small.account account"),
	)
}

func TestOnlyALapsedPlanIsPostponedAtTheSigning(t *testing.T) {
	t.Parallel()
	r := applied(t)
	r.c.Today = october(20)
	require.Equal(t, october(20), Check(r.Form, Signing.Name, r.c).Proposed["from"])

	r.c.Filed = october(13)
	begun := Check(r.Form, Signing.Name, r.c)
	require.NotContains(t, begun.Proposed, "from")
	require.Empty(t, begun.Outdated)
}
