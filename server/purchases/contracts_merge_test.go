package purchases_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/internal/record"
	"gongzhi/server/purchases/contracts"
	"gongzhi/server/servertest"
)

// A purchase cannot end without its book, so the street that has taken over the buyer registers the
// contract and keeps it.
func TestPurchaseOfAMergedStreetGetsItsContract(t *testing.T) {
	t.Parallel()
	w := buyingWorld(t)
	number := "XW-ZR-2026-014"
	_, err := w.Store.Reorganise(t.Context(), record.Reorganisation{Unit: "XW-01", To: "XW-02", Merge: true})
	require.NoError(t, err)
	w.App.Access.InvalidateCache()

	clerk := w.As("street2")
	made := servertest.Read[contracts.ContractView](t,
		clerk.Do(http.MethodPost, "/contracts", purchasestest.ContractBody(t, map[string]any{"case": number})))
	require.Equal(t, "XW-01", made.Terms.Unit)
	require.Equal(t, http.StatusOK,
		clerk.Do(http.MethodPost, "/contracts/"+made.ID+"/entries", purchasestest.AcceptedAll).Code)

	other := servertest.Read[contracts.ContractView](t,
		clerk.Do(http.MethodPost, "/contracts", purchasestest.ContractBody(t, map[string]any{"number": "HT-2"})))
	require.Equal(t, "XW-02", other.Terms.Unit, "a contract without a case belongs to the street that exists")
}
