package purchases_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/purchasestest"
	contractapi "gongzhi/server/purchases/contracts"
	"gongzhi/server/servertest"
)

func TestWhoReversesAndReviews(t *testing.T) {
	t.Parallel()
	w := purchasestest.New(t)
	w.Stock()
	w.Hires("chief", "示例-邵街", "XW-01", procedure.StreetHead)
	id := servertest.Read[contractapi.ContractView](t,
		w.As("street").Do(http.MethodPost, "/contracts", purchasestest.ContractBody(t, nil))).ID
	write := func(login, body string) *httptest.ResponseRecorder {
		return w.As(login).Do(http.MethodPost, "/contracts/"+id+"/entries", body)
	}
	servertest.RefusedWith(t, write("street", `{"fund":{"year":2026,"fen":9999999900,"basis":"财预〔2026〕9号"}}`), 409,
		contracts.CodeBudget)
	v := servertest.Read[contractapi.ContractView](t,
		write("street", `{"fund":{"year":2027,"fen":100,"basis":"财预〔2027〕9号"}}`))
	require.Len(t, v.Years, 1)
	require.False(t, v.Lines[0].Review)
	const review = `{"review":{"seq":2,"approved":true}}`
	servertest.RefusedWith(t, write("street", review), 409, contracts.CodeSecond)
	servertest.RefusedWith(t, write("director", review), 403, "contract.forbidden")
	require.True(t, servertest.Read[contractapi.ContractView](t,
		w.As("chief").Do(http.MethodGet, "/contracts/"+id, nil)).Lines[0].Review)
	require.Len(t, servertest.Read[contractapi.ContractView](t, write("chief", review)).Years, 2)

	servertest.RefusedWith(t, write("director", `{"undo":{"seq":2,"why":"错"}}`), 403, "contract.forbidden")
	v = servertest.Read[contractapi.ContractView](t,
		write("director", `{"work":{"milestone":1,"community":"0101","day":"2026-09-01","people":30,"text":"助餐"}}`))
	require.True(t, v.Lines[0].Reverse)
	require.False(t, v.Lines[2].Reverse)
	v = servertest.Read[contractapi.ContractView](t, write("director", `{"undo":{"seq":4,"why":"人次写错"}}`))
	require.True(t, v.Lines[1].Reversed)
	require.Zero(t, v.Stages[0].Served)
}

// acceptancePublished says that a case has published the acceptance of its contract.
func acceptancePublished(context.Context, string, purchases.BookedMilestone) (purchases.Taken, error) {
	return purchases.Taken{Assessed: true}, nil
}

func TestBookFollowsItsCase(t *testing.T) {
	t.Parallel()
	w := buyingWorld(t)
	purchasestest.Hook(w, w.Kind.Kind, func(h *purchases.Hooks) { h.TakenOver = acceptancePublished })
	const number = "XW-ZR-2026-014"
	id := servertest.Read[contractapi.ContractView](t,
		w.As("street").Do(http.MethodPost, "/contracts", purchasestest.ContractBody(t, map[string]any{"case": number})),
	).ID
	write := func(body string) *httptest.ResponseRecorder {
		return w.As("street").Do(http.MethodPost, "/contracts/"+id+"/entries", body)
	}
	const void, pay = `{"void":{"why":"登记有误"}}`,
		`{"payment":{"milestone":1,"fen":1000000,"day":"2026-09-21","voucher":"P1"}}`
	require.False(t, servertest.Read[contractapi.ContractView](t, write(purchasestest.AcceptedAll)).Unrecorded)
	require.Contains(t, servertest.RefusedWith(t, write(void), 409, contracts.CodeVoid).Detail, "先冲销")
	require.True(t, servertest.Read[contractapi.ContractView](t, write(`{"undo":{"seq":2,"why":"结论选错"}}`)).Unrecorded)
	require.Contains(t, servertest.RefusedWith(t, write(void), 409, contracts.CodeVoid).Detail, "更正验收和支付")

	w.CloseCase(number, procedure.Completed) // an earlier release let a book be reopened after the archive
	require.False(t, servertest.Read[contractapi.ContractView](t, write(purchasestest.AcceptedAll)).Closed)
	require.Equal(t, 200, write(pay).Code)
	v := servertest.Read[contractapi.ContractView](t, write(`{"refund":{"kind":"performance","day":"2026-09-21"}}`))
	require.True(t, v.Closed)
	require.False(t, v.Lines[0].Reverse)
	servertest.RefusedWith(t, write(`{"undo":{"seq":5,"why":"写错"}}`), 409, contracts.CodeClosed)
}

func TestOpenDataPrefix(t *testing.T) {
	t.Parallel()
	w, id := purchasestest.Registered(t)
	get := func(login, path string) string { return w.As(login).Do(http.MethodGet, path, nil).Body.String() }
	require.Contains(t, get("street", "/contracts/"+id+"/release"), `"ocid":"ocds-000000-`+id)
	require.Equal(t, 403, w.As("street").Do(http.MethodPost, "/open-data", `{"prefix":"ocds-213czf"}`).Code)
	servertest.RefusedWith(t, w.As("admin").Do(http.MethodPost, "/open-data", `{"prefix":"gongzhi"}`), 422,
		"ocds.prefix")
	require.Equal(t, 200, w.As("admin").Do(http.MethodPost, "/open-data", `{"prefix":"ocds-213czf"}`).Code)
	require.Contains(t, get("street", "/contracts/"+id+"/release"), `"ocid":"ocds-213czf-`+id)
	require.Contains(t, get("street", "/contracts/"+id+"/release?prefix=ocds-abcdef"), `"ocid":"ocds-abcdef-`+id)

	public := func(path string) string { return w.Client().Do(http.MethodGet, path, nil).Body.String() }
	require.Contains(t, public("/public/ocds/"+purchasestest.Bought), "ocds.none")
	purchasestest.Discloses(w)
	require.Contains(t, public("/public/ocds/"+purchasestest.Bought), `"tag":["planning"]`)
	require.Contains(t, public("/public/ocds"), "/api/v1/public/ocds/"+purchasestest.Bought)

	w.Exec("UPDATE events SET data = '{'")
	require.Contains(t, public("/public/ocds"), `"partial":"有 1 件办件的数据无法读取`)
}
