package api_test

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	purchaseapi "gongzhi/features/purchases/api"
	"gongzhi/features/purchases/purchasestest"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/server/servertest"
)

func TestAPaymentOnTheFirstDayOfAnEndedHoldIsDoubted(t *testing.T) {
	t.Parallel()
	var request purchaseapi.ContractEntry
	require.NoError(t, json.Unmarshal([]byte(payAll), &request))
	paid := request.Payment.Day

	for name, c := range map[string]struct {
		hold      purchasing.Hold
		isDoubted bool
	}{
		"its first day":     {purchasing.Hold{From: paid, Until: paid.AddDays(1)}, true},
		"its last day":      {purchasing.Hold{From: paid.AddDays(-1), Until: paid}, false},
		"a hold of one day": {purchasing.Hold{From: paid, Until: paid}, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := buyingWorld(t)
			purchasestest.Hook(w, w.Kind.Kind, func(h *purchasing.Hooks) {
				h.ContractStatus = func(context.Context, string) (purchasing.ContractStatus, error) {
					return purchasing.ContractStatus{EndedHolds: []purchasing.Hold{c.hold}}, nil
				}
			})
			terms := purchasestest.ContractBody(t, map[string]any{"case": "XW-ZR-2026-014"})
			v := servertest.Read[purchaseapi.ContractView](t, w.As("street").Do(http.MethodPost, "/contracts", terms))

			path := "/contracts/" + v.ID + "/entries"
			servertest.Expect(t, http.StatusOK, w.As("street").Do(http.MethodPost, path, purchasestest.AcceptedAll))
			answer := w.As("street").Do(http.MethodPost, path, payAll)
			servertest.Expect(t, http.StatusOK, answer)
			require.Equal(t, c.isDoubted, strings.Contains(answer.Body.String(), "暂停履行的当日"))
		})
	}
}
