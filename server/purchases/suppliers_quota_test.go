package purchases_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/purchasestest"
	purchaseapi "gongzhi/server/purchases"
	"gongzhi/server/purchases/suppliers"
	"gongzhi/server/rest"
	"gongzhi/server/servertest"
)

func TestRepeatedOfferIsStoredOnce(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b := m.Registers(purchasestest.Sunny)
	before := len(m.Blobs)
	for range 3 {
		require.Equal(t, http.StatusSeeOther, b.Offers("5", "服务", "甲.txt:方案", "乙.txt:报价").Code)
	}
	require.Zero(t, m.Rows("former_offers"))
	require.Equal(t, http.StatusSeeOther, b.Offers("4", "服务", "甲.txt:方案", "乙.txt:新的报价").Code)
	require.Len(t, m.Blobs, before+3)

	keep, err := bidding.FileRetention(procedure.Filing{})
	require.NoError(t, err)
	m.Opens()
	m.At(m.Tender.Rounds[0].Until.Add(keep))
	_, err = servertest.FeatureOf[*purchaseapi.Service](m.World).Bidding.Clear(t.Context())
	require.NoError(t, err)
	require.Len(t, m.Blobs, before+2)
	require.Equal(t,
		"方案",
		m.As("street").Do(http.MethodGet, "/cases/"+purchasestest.Bought+"/offers/1/files/1", nil).Body.String(),
		"the shared file is kept",
	)
}

func TestReceiptCountsTheFiles(t *testing.T) {
	t.Parallel()
	b := newMarket(t).Registers(purchasestest.Sunny)
	page := b.Send(http.MethodGet, b.Offers("5", "服务", "甲.txt:方案", "乙.txt:报价").Header().Get("Location"),
		"", "").Body.String()
	require.Contains(t, page, "附有 2 个文件")
	require.Contains(t, page, "原有的 2 个文件不会保留")
	page = b.Send(http.MethodGet, b.Offers("4", "服务").Header().Get("Location"), "", "").Body.String()
	require.Contains(t, page, "未附文件")
	require.NotContains(t, page, "不会保留")
}

func TestOversizedUploadKeepsTheForm(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b := m.Registers(purchasestest.Sunny)
	large := "a.txt:" + strings.Repeat("a", rest.MaxFile+1<<20)
	r := b.Offers("4321", "每日送餐", large)
	refuses(t, r, 413, "一并上传")
	require.Contains(t, r.Body.String(), `value="4321"`)
	require.Equal(t, "每日送餐", carried(t, r.Body.String(), tenderURL+"/offer")["statement"])
	require.Zero(t, m.Rows("offers"))
	r = b.Sends("/gys/unit", map[string]string{"cg": purchasestest.Bought}, large)
	refuses(t, r, 413, "超过 20 MB，上传失败")
	require.Contains(t, r.Body.String(), `name="cg" value="`+purchasestest.Bought)
}

func TestOfferQuotas(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b, other := m.Registers(purchasestest.Sunny), m.Registers(near)
	for i := range bidding.MaxOffers - 1 {
		require.Equal(t, http.StatusSeeOther, b.Offers(fmt.Sprint(i+1), "服务").Code)
	}
	m.Exec(fmt.Sprint("UPDATE offers SET size = ", bidding.MaxOfferBytes))
	before := len(m.Blobs)
	refuses(t, b.Offers("100", "服务", "a.txt:1"), 409, "累计不得超过 100 MB")
	require.Equal(t, http.StatusSeeOther, b.Offers("100", "服务").Code)
	refuses(t, b.Offers("101", "服务", "a.txt:1"), 409, "最多递交 20 次")
	require.Equal(t, http.StatusSeeOther, b.Offers("100", "服务").Code, "a repetition is not counted")
	require.Len(t, m.Blobs, before)

	m.Exec(fmt.Sprint("UPDATE offers SET size = ", int64(bidding.RoundBytes)))
	for i := range bidding.ReservedOffers {
		require.Equal(t, http.StatusSeeOther, other.Offers("7", "服务", fmt.Sprint("a.txt:", i)).Code,
			"a full round shuts nobody out")
	}
	refuses(t, other.Offers("8", "服务"), 409, "存储空间已满")
	m.Opens()
	require.Len(t, caseOffers(m, "street").Offers, 2)
}

func TestMandateQuota(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b := m.Registers(purchasestest.Sunny)
	require.Equal(t, http.StatusSeeOther, b.Offers("5", "服务").Code)
	m.Opens()

	for i := range bidding.MaxMandates - 1 {
		for range 2 {
			require.Equal(t, http.StatusSeeOther, b.Sends("/gys/unit", nil, fmt.Sprint("授权.txt:", i)).Code)
		}
	}

	before := len(m.Blobs)
	refuses(t, b.Sends("/gys/unit", nil, "授权.txt:又一份"), 409, "最多上传 5 份")
	require.Len(t, m.Blobs, before)
	require.Equal(t, bidding.MaxMandates, m.Rows("supplier_mandates"))
	require.Equal(t, 1, m.Rows("outbox WHERE source LIKE 'mandate.%'"))
}

func TestLetterQuotaOfAPurchase(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b, store := m.Registers(purchasestest.Sunny), purchasestest.Store(m.World)
	for i := range bidding.CaseLetters {
		who := bidding.Supplier{ID: fmt.Sprint(i / bidding.MaxLetters), Code: fmt.Sprint(i / bidding.MaxLetters)}
		if i%bidding.MaxLetters == 0 {
			require.NoError(t, store.AddSupplier(t.Context(), who, "hash"))
		}
		letter := bidding.Letter{
			ID:       fmt.Sprint(i),
			Case:     purchasestest.Bought,
			Supplier: who,
			About:    purchases.AboutQuestion,
		}
		require.NoError(t, store.AddLetter(t.Context(), letter, func(time.Time) time.Time { return m.Now }))
	}

	for i := range bidding.ReservedLetters {
		require.Equal(t, http.StatusSeeOther, b.Writes("question", fmt.Sprint(i)).Code)
	}
	refuses(t, b.Writes("question", "还有"), 409, "每家单位仅可发送 3 封")
}

func TestRegistrationsInADay(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	for n := range suppliers.MaxRegisteredDaily + 1 {
		if n%suppliers.MaxRegistered == 0 {
			m.After(time.Hour)
		}
		r := (&purchasestest.Browser{M: m}).Post("/gys/register", purchasestest.Registration(purchasestest.Sunny))
		require.Equal(t, n == suppliers.MaxRegisteredDaily, r.Code == http.StatusTooManyRequests, n)
	}
}
