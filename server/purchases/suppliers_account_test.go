package purchases_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/server/purchases/suppliers"
)

func TestASuppliersSessionEnds(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	in := func(b *purchasestest.Browser) bool {
		return b.Send(http.MethodGet, "/gys/unit", "", "").Code == http.StatusOK
	}
	idle, other := m.Registers(purchasestest.Sunny), m.Registers(near)
	m.After(suppliers.SupplierIdle - time.Second)
	require.True(t, in(other))
	m.After(time.Second)
	require.False(t, in(idle))
	require.True(t, in(other))
	m.Exec("UPDATE suppliers SET password = 'another'")
	require.False(t, in(other))
}

func TestNoPasswordOfASupplierInTheClear(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	m.App.Auth.Demo = false
	for _, path := range []string{"/gys/register", "/gys/login", "/gys/password/new"} {
		for scheme, refused := range map[string]bool{"http": true, "https": false} {
			r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, scheme+"://gongzhi.example"+path,
				strings.NewReader(purchasestest.Registration(purchasestest.Sunny).Encode()))
			r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
			rec := httptest.NewRecorder()
			m.App.Server.Handler().ServeHTTP(rec, r)
			require.Equal(t, refused, strings.Contains(rec.Body.String(), "未加密"), "%s %s", scheme, path)
		}
	}
}

func TestTooManySuppliersFromOnePlace(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	sendsMail(m)
	for _, path := range []string{"/gys/register", "/gys/password"} {
		for n := range suppliers.MaxRegistered + 1 {
			r := (&purchasestest.Browser{M: m}).Post(path, purchasestest.Registration(purchasestest.Sunny))
			require.Equal(t, n == suppliers.MaxRegistered, r.Code == http.StatusTooManyRequests, "%s, %d", path, n)
		}
	}
}

func TestNoLetterWhenItIsOver(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b := m.Registers(purchasestest.Sunny)
	m.CloseCase(purchasestest.Bought, procedure.Lapsed)
	refuses(t, b.Writes("inquiry", "几点开标？"), http.StatusConflict, "无法再提出询问")
}

func TestARefusedOfferLeavesNoFile(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b := m.Registers(purchasestest.Sunny)
	before := len(m.Blobs)
	refuses(t, b.Offers("900000", "响铃\a", "方案.txt:内容"), http.StatusUnprocessableEntity, "控制字符")
	require.Len(t, m.Blobs, before)
	require.Equal(t, http.StatusSeeOther, b.Offers("900000", "送餐", "方案.txt:内容").Code)
	require.Len(t, m.Blobs, before+1)
}
