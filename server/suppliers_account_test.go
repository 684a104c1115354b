package server

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestASuppliersSessionEnds(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	in := func(b *browser) bool { return b.send(http.MethodGet, "/gys/unit", "", "").Code == http.StatusOK }
	idle, other := m.registers(sunny), m.registers(near)
	m.after(supplierIdle - time.Second)
	require.True(t, in(other))
	m.after(time.Second)
	require.False(t, in(idle))
	require.True(t, in(other))
	m.exec("UPDATE suppliers SET password = 'another'")
	require.False(t, in(other))
}

func TestNoPasswordOfASupplierInTheClear(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	m.s.Demo = false
	for _, path := range []string{"/gys/register", "/gys/login", "/gys/password/new"} {
		for scheme, refused := range map[string]bool{"http": true, "https": false} {
			r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, scheme+"://gongzhi.example"+path, strings.NewReader(registration(sunny).Encode()))
			r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
			rec := httptest.NewRecorder()
			m.s.Handler().ServeHTTP(rec, r)
			require.Equal(t, refused, strings.Contains(rec.Body.String(), "未加密"), "%s %s", scheme, path)
		}
	}
}

func TestTooManySuppliersFromOnePlace(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	m.sendsMail()
	for _, path := range []string{"/gys/register", "/gys/password"} {
		for n := range mostRegistered + 1 {
			r := (&browser{m: m}).post(path, registration(sunny))
			require.Equal(t, n == mostRegistered, r.Code == http.StatusTooManyRequests, "%s, %d", path, n)
		}
	}
}

func TestNoLetterWhenItIsOver(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b := m.registers(sunny)
	kase := m.cases[bought]
	kase.State = procedure.Lapsed
	m.cases[bought] = kase
	m.happens()
	refuses(t, b.writes("inquiry", "几点开标？"), http.StatusConflict, "不能再询问")
}

func TestARefusedOfferLeavesNoFile(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b := m.registers(sunny)
	before := len(m.blobs)
	refuses(t, b.offers("900000", "响铃\a", "方案.txt:内容"), http.StatusUnprocessableEntity, "控制字符")
	require.Len(t, m.blobs, before)
	require.Equal(t, http.StatusSeeOther, b.offers("900000", "送餐", "方案.txt:内容").Code)
	require.Len(t, m.blobs, before+1)
}
