package purchases_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/internal/purchases/small"
	"gongzhi/rules"
	contractapi "gongzhi/server/purchases/contracts"
	"gongzhi/server/servertest"
)

const (
	payAll  = `{"payment":{"milestone":1,"fen":1000000,"day":"2026-09-21","voucher":"P1"}}`
	confirm = `{"review":{"seq":1,"approved":true}}`
)

// directContract registers a contract without a case, and returns its page and a function that writes to it.
func directContract(
	t *testing.T, w *servertest.World,
) (contractapi.ContractView, func(login, body string) *httptest.ResponseRecorder) {
	t.Helper()
	v := servertest.Read[contractapi.ContractView](t, w.As("street").Do(http.MethodPost, "/contracts",
		purchasestest.ContractBody(t, map[string]any{"budget": 290_000_00})))
	return v, func(login, body string) *httptest.ResponseRecorder {
		return w.As(login).Do(http.MethodPost, "/contracts/"+v.ID+"/entries", body)
	}
}

func TestContractWithoutCaseIsPaidAfterItsReview(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ head, refused, reviewer string }{
		"by the head":               {"chief", "peer", "chief"},
		"the post is vacant":        {"", "director", "peer"},
		"the registrar is the head": {"street", "street2", "peer"},
		"by the district":           {"chief", "auditor", "above"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := purchasestest.New(t)
			w.Stock()
			w.Hires("peer", "示例-同事", "XW-01", procedure.StreetOffice)
			w.Hires("above", "示例-区办", "XW", procedure.GovernmentOffice)

			switch c.head {
			case "chief":
				w.Hires(c.head, "示例-邵街", "XW-01", procedure.StreetHead)
			case "street":
				w.Hires("chief", "示例-邵街", "XW-01", procedure.StreetHead)
				w.Exec("UPDATE posts SET user_id = 'street' WHERE id = 'p-chief'")
			}

			purchasestest.Hook(w, purchases.Small, func(h *purchases.Hooks) {
				h.DescribeTier = small.Hooks(nil).DescribeTier
			})
			v, write := directContract(t, w)
			require.Contains(t, v.Lines[0].Demands, "本合同的预算为 290,000.00 元，按小额采购属于第三档")
			require.Contains(t, v.Lines[0].Demands, "3 家报价，街道负责人审批，会议集体研究，公示")
			require.False(t, v.Lines[0].Review)

			told := procedure.GovernmentOffice
			if c.head == "chief" {
				told = procedure.StreetHead
			}
			require.Equal(t, told, listDutiesUnder(w, v.ID)[0].Holders[0].Role)
			require.Equal(t, 200, write("street", purchasestest.AcceptedAll).Code)

			servertest.RefusedWith(t, write("street", payAll), 409, contracts.CodeSecond)
			require.Equal(t, 4, write("street", confirm).Code/100)
			require.Equal(t, 4, write(c.refused, confirm).Code/100)
			require.True(t, servertest.Read[contractapi.ContractView](t,
				w.As(c.reviewer).Do(http.MethodGet, "/contracts/"+v.ID, nil)).Lines[1].Review)

			waiting := func(login string) []contractapi.ContractRow {
				return servertest.Read[[]contractapi.ContractRow](t,
					w.As(login).Do(http.MethodGet, "/contracts/reviews", nil))
			}
			require.Len(t, waiting(c.reviewer), 1)
			require.Empty(t, waiting("street"))
			require.Empty(t, waiting(c.refused))
			require.Equal(t, "复核合同",
				servertest.Read[contractapi.ContractView](t, write(c.reviewer, confirm)).Lines[0].What)
			require.Empty(t, waiting(c.reviewer))
			require.Equal(t, 200, write("street", payAll).Code)
		})
	}
}

func TestRejectedContractIsRegisteredAgain(t *testing.T) {
	t.Parallel()
	w := purchasestest.New(t)
	w.Stock()
	w.Hires("chief", "示例-邵街", "XW-01", procedure.StreetHead)
	_, write := directContract(t, w)
	require.Equal(t, 200, write("street", purchasestest.AcceptedAll).Code)

	row := func() contractapi.ContractRow {
		return servertest.Read[struct{ Items []contractapi.ContractRow }](t,
			w.As("street").Do(http.MethodGet, "/contracts", nil)).Items[0]
	}
	require.False(t, row().Rejected)
	require.NotZero(t, row().PayBy)

	refused := servertest.Read[contractapi.ContractView](t,
		write("chief", `{"review":{"seq":1,"approved":false,"why":"没有上会"}}`))
	require.True(t, refused.Rejected && refused.Stages[0].Refused && row().Rejected)
	require.Zero(t, row().PayBy)
	require.NotContains(t, fmt.Sprint(refused.Dues), "支付")
	require.Contains(t, servertest.RefusedWith(t, write("street", payAll), 409, contracts.CodeSecond).Detail, "作废登记")
	require.Equal(t, 200, write("street", `{"void":{"why":"复核未通过"}}`).Code)

	v, _ := directContract(t, w)
	require.True(t, v.Lines[0].Pending)
}

func TestSupplementWithoutCaseIsReviewedAndHeldToTheLimit(t *testing.T) {
	t.Parallel()
	for _, approved := range []bool{true, false} {
		w := purchasestest.New(t)
		w.Stock()
		w.Hires("chief", "示例-邵街", "XW-01", procedure.StreetHead)
		w.Hires("peer", "示例-同事", "XW-01", procedure.StreetOffice)
		v, write := directContract(t, w)
		require.Equal(t, 200, write("chief", confirm).Code)

		supplement := func(fen int) string {
			return fmt.Sprintf(`{"supplement":{"number":"B-1","signed":"2026-09-20","why":"人数增加","milestone":{"name":"追加","due":"2026-09-20","items":[{"name":"助餐","fen":%d}]}}}`,
				fen)
		}
		servertest.RefusedWith(t, write("street", supplement(290_000_00)), 422, rules.CodeSupplement)
		added := servertest.Read[contractapi.ContractView](t, write("street", supplement(100_00))).Lines[0]
		require.True(t, added.Pending)
		require.Equal(t, 200,
			write("street", strings.Replace(purchasestest.AcceptedAll, `"milestone":1`, `"milestone":2`, 1)).Code)

		const pay = `{"payment":{"milestone":2,"fen":10000,"day":"2026-09-21","voucher":"P2"}}`
		servertest.RefusedWith(t, write("street", pay), 409, contracts.CodeSecond)
		review := fmt.Sprintf(`{"review":{"seq":%d,"approved":%t,"why":"对照了纸质材料"}}`, added.Seq, approved)
		require.Equal(t, 403, write("peer", review).Code)
		require.Equal(t, "复核合同", servertest.Read[contractapi.ContractView](t, write("chief", review)).Lines[0].What)

		if approved {
			require.Equal(t, 200, write("street", pay).Code)
			continue
		}
		servertest.RefusedWith(t, write("street", pay), 409, contracts.CodeSecond)

		undo := func(seq int) *httptest.ResponseRecorder {
			return write("street", fmt.Sprintf(`{"undo":{"seq":%d,"why":"复核未通过"}}`, seq))
		}
		require.Equal(t, 200, undo(added.Seq+1).Code)
		require.Equal(t, v.Accounts, servertest.Read[contractapi.ContractView](t, undo(added.Seq)).Accounts)
	}
}

func TestEarlyAcceptanceWithoutAReasonRaisesADoubt(t *testing.T) {
	t.Parallel()
	const reason = "全年的份数已经送完"
	for _, why := range []string{reason, "无"} {
		w := purchasestest.New(t)
		w.Stock()
		_, write := directContract(t, w)
		line := servertest.Read[contractapi.ContractView](t,
			write("street", strings.Replace(purchasestest.AcceptedAll, reason, why, 1))).Lines[0]
		require.Contains(t, line.Text, "提前完成的情况："+why)
		require.Equal(t, why != reason, strings.Contains(fmt.Sprint(line.Warnings), "未写明提前完成的情况"))
		require.Contains(t, fmt.Sprint(line.Warnings), "早于合同进度", "no reason replaces a second person")
	}
}

func TestProviderIsComparedWithEarlierContracts(t *testing.T) {
	t.Parallel()
	w, _ := purchasestest.Registered(t)
	known := purchasestest.AContract("").Provider

	register := func(number, name, code, why string) *httptest.ResponseRecorder {
		return w.As("street").Do(http.MethodPost, "/contracts", purchasestest.ContractBody(t, map[string]any{
			"number":   number,
			"provider": contracts.Provider{Name: name, Code: code},
			"renamed":  why,
		}))
	}

	line := func(number, name, code, why string) contractapi.ContractLine {
		return servertest.Read[contractapi.ContractView](t, register(number, name, code, why)).Lines[0]
	}

	explained := line("HT-2", "示例-甲", known.Code, "八月已经更名")
	require.Contains(t, explained.Text, "八月已经更名")
	require.Empty(t, explained.Warnings)
	require.Empty(t, line("HT-3", "示例-甲", known.Code, "").Warnings, "it is explained once")
	require.Contains(t, line("HT-4", "示例-乙", known.Code, "").Warnings[0].Message, "本次为示例-乙")
	require.Contains(t, line("HT-5", known.Name, purchasestest.Sunny, "无").Warnings[0].Message, known.Code)
}

func TestTerminationWithoutAcceptanceStatesNoSettlement(t *testing.T) {
	t.Parallel()
	w := purchasestest.New(t)
	w.Stock()
	_, write := directContract(t, w)
	v := servertest.Read[contractapi.ContractView](t,
		write("street", `{"termination":{"ground":"refusal","day":"2026-09-20","why":"来函停业"}}`))
	require.Contains(t, v.Lines[0].Text, "未履行的部分不再履行。")
	require.NotContains(t, v.Lines[0].Text, "结算")
}
