package purchases_test

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchasestest"
	purchaseapi "gongzhi/server/purchases"
	"gongzhi/server/purchases/contracts"
	"gongzhi/server/servertest"
)

func TestAPaymentOnTheFirstDayOfAnEndedHoldIsDoubted(t *testing.T) {
	t.Parallel()
	var request contracts.ContractEntry
	require.NoError(t, json.Unmarshal([]byte(payAll), &request))
	paid := request.Payment.Day

	for name, c := range map[string]struct {
		hold      purchases.Hold
		isDoubted bool
	}{
		"its first day":     {purchases.Hold{From: paid, Until: paid.AddDays(1)}, true},
		"its last day":      {purchases.Hold{From: paid.AddDays(-1), Until: paid}, false},
		"a hold of one day": {purchases.Hold{From: paid, Until: paid}, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := buyingWorld(t)
			purchasestest.Hook(w, w.Kind.Kind, func(h *purchases.Hooks) {
				h.ContractStatus = func(context.Context, string) (purchases.ContractStatus, error) {
					return purchases.ContractStatus{Holds: purchases.Holds{c.hold}}, nil
				}
			})
			terms := purchasestest.ContractBody(t, map[string]any{"case": "XW-ZR-2026-014"})
			v := servertest.Read[contracts.ContractView](t, w.As("street").Do(http.MethodPost, "/contracts", terms))

			path := "/contracts/" + v.ID + "/entries"
			servertest.Expect(t, http.StatusOK, w.As("street").Do(http.MethodPost, path, purchasestest.AcceptedAll))
			answer := w.As("street").Do(http.MethodPost, path, payAll)
			servertest.Expect(t, http.StatusOK, answer)
			require.Equal(t, c.isDoubted, strings.Contains(answer.Body.String(), "暂停履行的当日"))
		})
	}
}

func TestAPaymentInsideAHoldThatIsEnteredLaterIsListedOnce(t *testing.T) {
	t.Parallel()
	var request contracts.ContractEntry
	require.NoError(t, json.Unmarshal([]byte(payAll), &request))
	const number = "XW-ZR-2026-014"
	var holds purchases.Holds
	w := buyingWorld(t)
	purchasestest.Hook(w, w.Kind.Kind, func(h *purchases.Hooks) {
		h.ContractStatus = func(context.Context, string) (purchases.ContractStatus, error) {
			return purchases.ContractStatus{Holds: holds}, nil
		}
	})
	terms := purchasestest.ContractBody(t, map[string]any{"case": number})
	v := servertest.Read[contracts.ContractView](t, w.As("street").Do(http.MethodPost, "/contracts", terms))
	for _, entry := range []string{purchasestest.AcceptedAll, payAll} {
		servertest.Expect(t, http.StatusOK, w.As("street").Do(http.MethodPost, "/contracts/"+v.ID+"/entries", entry))
	}

	countAfter := func(from calendar.Date) int {
		holds = purchases.Holds{{From: from}}
		w.Touch(number)
		require.NoError(t, servertest.FeatureOf[*purchaseapi.Service](w).Ledger.ListPaymentsOnHold(t.Context()))
		return w.Number("SELECT count(*) FROM warned_payments WHERE body LIKE '%暂停支付期间%'")
	}
	paid := request.Payment.Day
	require.Zero(t, countAfter(paid), "it may have come before the letter of that day")
	require.Equal(t, 1, countAfter(paid.AddDays(-1)))
	require.Equal(t, 1, countAfter(paid.AddDays(-2)))
}
