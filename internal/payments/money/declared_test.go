package money

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

func codesOf(found procedure.Findings) []string {
	return slicex.Map(found, func(f procedure.Finding) string { return f.Code })
}

// declare gives the paying stages of playPayment their payouts, and every field the same title.
func declare(t *testing.T, title string, payouts map[string]procedure.Payout) func(*procedure.Procedure) {
	return func(p *procedure.Procedure) {
		for i, stage := range p.Stages {
			if payout, pays := payouts[stage.Name]; pays {
				p.Stages[i].Pays = &payout
			}
		}

		properties := map[string]any{}
		for _, field := range p.TypedMoney() {
			properties[field] = map[string]string{"title": title}
		}
		var err error
		p.Schema, err = json.Marshal(map[string]any{"properties": properties})
		require.NoError(t, err)
	}
}

func TestADeclaredPaymentIsJudgedAlikeUnderAnyTitles(t *testing.T) {
	t.Parallel()
	type payouts = map[string]procedure.Payout
	whole := payouts{"pay": {Amount: "sum"}}
	parts := payouts{
		"pay":       {Amount: "a", Limit: "sum"},
		"pay2":      {Amount: "b", Limit: "sum"},
		"payyearly": {Amount: "b", Limit: "sum"},
	}
	apart := payouts{"pay": {Amount: "a", Limit: "fee"}, "pay2": {Amount: "b", Limit: "sum"}}
	beyond := payouts{"pay": {Amount: "sum"}, "pay2": {Amount: "b", Limit: "sum"}}
	firm := payouts{"pay": {Amount: "sum", Payees: []string{"firm", "actual"}, Accounts: []string{"bank", "card"}}}

	for _, c := range []struct {
		payouts payouts
		steps   string
		want    string
	}{
		{whole, "file sum=¥10; first; pay", ""},
		{whole, "file sum=¥10; pay", CodeUnapproved},
		{whole, "file sum=¥10; first; work sum=¥11; pay", CodeAboveApproval},
		{whole, "file sum=¥10; first; work income=¥90; pay", ""},
		{whole, "file income=¥90; first; work sum=¥10; pay", CodeUnapproved},
		{payouts{"pay": {}}, "file income=¥90; pay", ""},
		{payouts{"pay": {Amount: "a"}}, "file sum=¥10; pay", CodeUnapproved},
		{parts, "file sum=¥10; first; pay", ""},
		{parts, "file sum=¥10 income=¥90; first; pay a=¥11", CodeAboveApproval},
		{parts, "file sum=¥10; first; pay a=¥4; pay2 b=¥6", ""},
		{parts, "file sum=¥10; first; pay a=¥4; pay2 b=¥7", CodeAboveApproval},
		{parts, "file sum=¥10; first; pay a=¥9; correct a=¥4; pay2 b=¥6", ""},
		{parts, "file sum=¥10; first; pay a=¥4; work b=¥7; last; pay2", ""},
		{parts, "file sum=¥10; first; pay a=¥4; payyearly b=¥10", ""},
		{parts, "file sum=¥10; first; payyearly b=¥10; pay a=¥4", ""},
		{apart, "file sum=¥10 fee=¥4; first; pay a=¥4; pay2 b=¥10", ""},
		{beyond, "file sum=¥10; first; pay; pay2 b=¥1", CodeAboveApproval},
		{firm, "file sum=¥10 firm=甲公司; first; pay actual=甲公司", ""},
		{firm, "file sum=¥10 firm=甲公司; first; pay actual=丁商行", CodeNewPayee},
		{firm, "file sum=¥10 firm=甲; first; work firm=乙; last; pay", ""},
		{firm, "file sum=¥10 firm=甲 bank=1111; first; work firm=乙; last; pay", CodeNewPayee},
		{firm, "file sum=¥10 firm=甲 bank=1111; first; work firm=乙; work bank=2222; last; pay", ""},
		{firm, "file sum=¥10 firm=甲 bank=1111; first; work firm=乙; work firm=甲; last; pay", ""},
		{firm, "file sum=¥10 firm=甲 bank=1111; first; correct firm=乙; pay", ""},
		{firm, "file sum=¥10 bank=6222-0001; first; pay card=62220001", ""},
		{firm, "file sum=¥10 bank=6222-0001; first; pay card=62220002", CodeNewPayee},
	} {
		t.Run(c.steps, func(t *testing.T) {
			for _, title := range []string{"甲", "首款", "累计实付", "收款人及账号"} {
				doubts := playPayment(t, c.steps, declare(t, title, c.payouts)).Doubts()
				require.Equal(t, c.want, append(codesOf(doubts), "")[0], title)
				require.LessOrEqual(t, len(doubts), 1, title)
			}
		})
	}
}

func TestAdviceApprovesNoMoney(t *testing.T) {
	t.Parallel()
	advises := func(p *procedure.Procedure) { p.Stages[1].Advises = true }
	payment := playPayment(t, "file sum=¥10; first; pay", advises)
	require.Empty(t, payment.DescribeApprovals())
	require.Equal(t, []string{CodeUnapproved}, codesOf(payment.Doubts()))
}

func TestWhoReviewsAPaymentIsNotItsPayer(t *testing.T) {
	t.Parallel()
	p := sampleProcedure()
	stage := p.Stages[3]
	stage.Pays = &procedure.Payout{Amount: "sum", Reviewed: procedure.FieldValue{Field: "step", Is: "review"}}
	doubts := func(form string) []string {
		events := filed(form, answer("head", "first", form))
		return codesOf(NewPayment(p, hook.Intake{}, events, stage, procedure.Set{}, person("head"), nil).Doubts())
	}

	require.Empty(t, doubts(`{"sum":500,"step":"review"}`))
	require.Equal(t, []string{CodeOwnApproval}, doubts(`{"sum":500}`))
}
