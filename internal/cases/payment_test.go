package cases

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// These tests follow promise 26: a payment that no second person has approved is listed.

// newPayer returns a workplace in which li is about to pay the 2,000 元 for which sun has applied.
func newPayer() *workplace {
	w := newWorkplace()
	w.Grant.Amounts = []string{"amount"}

	w.Stage("review").Options = []procedure.Option{{Answer: procedure.Paid, Effect: procedure.Forward}}
	w.Review().Options = w.Stage("review").Options
	return w
}

// approvedBy records that a user has approved the amount as the street's head.
func (w *workplace) approvedBy(user string) { w.Agreed(w.Open("decide", casestest.StreetHead()), user) }

func TestADoubtfulPaymentIsRecordedAndOthersAreTold(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name   string
		change func(*workplace)
		doubts []string
		told   []procedure.Holder
	}{
		{
			name:   "a payment that the head has approved raises no doubt",
			change: func(w *workplace) { w.approvedBy("zhao") },
			doubts: nil,
			told:   nil,
		},
		{
			name:   "the superior is told of one that nobody has approved",
			change: func(*workplace) {},
			doubts: []string{money.CodeUnapproved},
			told:   []procedure.Holder{casestest.StreetHead()},
		},
		{
			name: "a payer who has approved it himself is not the one who is told",
			change: func(w *workplace) {
				w.Dismiss("zhao")
				w.Appoint("li", "street", procedure.StreetHead)
				w.approvedBy("li")
			},
			doubts: []string{money.CodeOwnApproval},
			told:   []procedure.Holder{{Unit: "district", Role: procedure.GovernmentOffice}},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newPayer()
			w.Appoint("feng", "district", procedure.GovernmentOffice)
			c.change(w)

			_, err := w.act(t, "li", w.Review(), TaskAction{Action: procedure.ActAnswer, Answer: procedure.Paid})

			require.NoError(t, err)
			payment := w.Stored["key"]
			codes := slicex.Map(payment.Warnings, func(f procedure.Finding) string { return f.Code })
			assert.ElementsMatch(t, c.doubts, codes)
			assert.ElementsMatch(t, c.told, payment.ToldOfPayment)
		})
	}
}

func TestAStoredDoubtQuotesNoPrivateAmount(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name     string
		ui       string
		isQuoted bool
	}{
		{"a public amount is quoted", `{}`, true},
		{"one that only the payer may read is not", `{"only":{"amount":["review"]}}`, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newPayer()
			w.Grant.UI = []byte(c.ui)

			_, err := w.act(t, "li", w.Review(), TaskAction{Action: procedure.ActAnswer, Answer: procedure.Paid})

			require.NoError(t, err)
			doubts := w.Stored["key"].Warnings
			require.Len(t, doubts, 1)
			assert.Equal(t, c.isQuoted, strings.Contains(doubts[0].Message, "2,000"), doubts[0].Message)
		})
	}
}

func TestWhenAPayerIsWarnedOnHisPage(t *testing.T) {
	t.Parallel()
	rule := serviceRuleOf(t, func(w *workplace) (codes []string, _ error) {
		found, err := w.service.describePayment(t.Context(), w.load(t, "li"), "review", procedure.Set{}, nil)
		for _, finding := range found {
			if strings.Contains(finding.Message, "本提示将留档") {
				codes = append(codes, finding.Code)
			}
		}
		return codes, err
	}, func(w *workplace) {
		w.Grant.Amounts = []string{"amount"}
		w.Stage("review").Options = []procedure.Option{{Answer: procedure.Paid, Effect: procedure.Forward}}
	})
	approvedByPayer := func(w *workplace) { w.approvedBy("li") }

	rule.gives([]string{money.CodeUnapproved}, "nobody has approved the amount")
	rule.gives(nil, "the head has", func(w *workplace) { w.approvedBy("zhao") })
	rule.gives([]string{money.CodeOwnApproval}, "only the payer has", approvedByPayer)
	rule.gives(nil, "he only reads the task of another payer", approvedByPayer, func(w *workplace) {
		w.Review().Holder = casestest.StreetHead()
	})
	rule.gives(nil, "his task has ended", approvedByPayer, func(w *workplace) { w.Review().State = record.TaskClosed })
	rule.gives(nil, "the stage does not pay", func(w *workplace) { w.Stage("review").Options = nil })
	rule.gives(nil, "the form has no money", func(w *workplace) { w.Grant.Amounts = nil })
}

func TestOnlyThePayersOwnPaymentIsDoubted(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name   string
		action procedure.Action
		answer procedure.Answer
		added  string
		doubts int
	}{
		{"a payment", procedure.ActAnswer, procedure.Paid, "", 1},
		{"another answer", procedure.ActAnswer, procedure.Object, "", 0},
		{"a transfer", procedure.ActTransfer, procedure.Paid, "", 0},
		{"the opinion of an added signer", procedure.ActAnswer, procedure.Paid, "before", 0},
	} {
		w := newPayer()
		w.Review().Added = test.added
		loaded := w.load(t, "li")
		var answer Prepared
		answer.Command.Action, answer.Command.Answer = test.action, test.answer
		answer.Command.Actor = loaded.Who.Actor()

		require.NoError(t, w.service.addPaymentDoubts(t.Context(), loaded, *w.Review(), &answer))

		assert.Len(t, answer.Input.Warnings, test.doubts, test.name)
	}
}
