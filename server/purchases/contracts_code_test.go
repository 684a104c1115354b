package purchases_test

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/purchasestest"
	contractapi "gongzhi/server/purchases/contracts"
	"gongzhi/server/servertest"
)

func TestContractTakesFullWidthCodes(t *testing.T) {
	t.Parallel()
	w := purchasestest.New(t)
	w.Stock()

	register := func(code string) *httptest.ResponseRecorder {
		p := contracts.Provider{
			Name: "示例-暖阳",
			Code: code,
			Members: []purchases.ConsortiumMember{
				{Name: "示例-暖阳", Code: code},
				{Name: "示例-春晖", Code: "５２５１０１００ＭＪ0000018w"},
			},
		}
		return w.As("street").Do(http.MethodPost, "/contracts",
			purchasestest.ContractBody(t, map[string]any{"provider": p}))
	}

	servertest.RefusedWith(t, register("９１３５０１００m000100y44"), 422, contracts.CodeTerms)
	p := servertest.Read[contractapi.ContractView](t, register("９１３５０１００m000100y43")).Terms.Provider
	require.Equal(t, "91350100M000100Y43", p.Code)
	require.Equal(t, "52510100MJ0000018W", p.Members[1].Code)
}
