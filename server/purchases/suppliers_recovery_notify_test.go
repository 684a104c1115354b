package purchases_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/server/purchases/suppliers"
	"gongzhi/server/servertest"
)

// TestSecondPersonOfAResetIsTold: the message goes once to a post that somebody holds, and its holder can
// ring the supplier.
func TestSecondPersonOfAResetIsTold(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	appoints(m, "inspector", "XW-02", procedure.Supervision) // not in the district's own unit
	told := func(login string) int {
		return m.Number("SELECT count(*) FROM outbox o JOIN posts p ON p.unit = o.unit AND p.role = o.role WHERE o.source LIKE 'reset.%' AND p.user_id = '" +
			login + "'")
	}
	asks := func() suppliers.ResetCode {
		m.After(time.Second)
		return asksReset(m, "street", purchasestest.Sunny)
	}
	latest := func(login string) suppliers.SupplierReset {
		return servertest.Read[[]suppliers.SupplierReset](t,
			m.As(login).Do(http.MethodGet, "/supplier-resets", nil))[0]
	}
	require.Equal(t, http.StatusSeeOther, m.Registers(purchasestest.Sunny).Writes("question", "几点开标？").Code)
	asks()
	asks()
	asked := asks()
	require.Equal(t, []int{1, 1}, []int{told("inspector"), told("operator")}, "the street has no head")
	require.NotEmpty(t, latest("inspector").Phone)
	require.Empty(t, latest("street").Phone)
	require.Equal(t, http.StatusOK, confirms(m, "inspector", asked).Code)
	require.NotEmpty(t, latest("inspector").Name)

	appoints(m, "member", "XW-01", procedure.StreetHead)
	asks()
	require.Equal(t, []int{1, 1}, []int{told("inspector"), told("member")})
	asksReset(m, "street", near)
	require.Equal(t, []int{2, 1}, []int{told("inspector"), told("member")}, "a supplier that the street does not know")
}
