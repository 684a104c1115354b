package purchases_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchasestest"
)

func TestArchiveListsOffersThatWereNeverOpened(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	require.Equal(t, http.StatusSeeOther,
		m.Registers(purchasestest.Sunny).Offers("912,000", "每日送餐", "响应.txt:报价明细").Code)
	archive := func(login string) string {
		r := m.As(login).Do(http.MethodGet, "/cases/"+purchasestest.Bought+"/archive", nil)
		require.Equal(t, http.StatusOK, r.Code)
		return r.Body.String()
	}
	require.NotContains(t, archive("auditor"), "核对码", "the number of offers is secret while they can be opened")

	m.CloseCase(purchasestest.Bought, procedure.Withdrawn)
	require.Contains(t, archive("auditor"), "未开启")
	require.NotContains(t, archive("auditor"), "响应.txt")
	require.NotContains(t, archive("clerk"), "核对码", "he does not open offers")
}
