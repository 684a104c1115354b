package purchases_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/internal/record"
	"gongzhi/rules"
	contractapi "gongzhi/server/purchases/contracts"
	"gongzhi/server/servertest"
)

// TestContractFromPage plays a contract through the API: who may write what, and what is refused with the article.
func TestContractFromPage(t *testing.T) {
	t.Parallel()
	world, id := purchasestest.Registered(t)
	write := func(login, body string) *httptest.ResponseRecorder {
		return world.As(login).Do(http.MethodPost, "/contracts/"+id+"/entries", body)
	}
	servertest.RefusedWith(t, world.As("street").Do(http.MethodPost, "/contracts", purchasestest.ContractBody(t, nil)),
		409, contracts.CodeNumber)
	servertest.RefusedWith(t,
		world.As("director").Do(http.MethodPost, "/contracts", purchasestest.ContractBody(t, nil)),
		403,
		"contract.forbidden",
	)
	servertest.RefusedWith(t,
		world.As("street2").Do(http.MethodPost, "/contracts",
			purchasestest.ContractBody(t, map[string]any{"communities": []string{"XW-01"}})),
		422,
		contracts.CodeTerms,
	)
	require.Contains(t,
		servertest.RefusedWith(t,
			world.As("street2").Do(http.MethodPost, "/contracts", purchasestest.ContractBody(t, nil)),
			422,
			contracts.CodeTerms,
		).Detail,
		"槐荫社区不属于",
	)
	long := map[string]any{
		"number": "HT-2",
		"term": map[string]any{
			"from":       "2026-08-01",
			"until":      "2029-08-31",
			"fixed":      true,
			"continuous": true,
			"funded":     true,
			"stable":     true,
		},
	}
	p := servertest.RefusedWith(t,
		world.As("street").Do(http.MethodPost, "/contracts", purchasestest.ContractBody(t, long)),
		422,
		"rules.term_too_long",
	)
	require.Contains(t, p.Detail, "第二十四条")

	purchasestest.Confirm(world, id)
	work := `{"work":{"milestone":1,"community":"0101","day":"2026-09-01","people":30,"text":"助餐 30 份"}}`
	v := servertest.Read[contractapi.ContractView](t, write("director", work))
	require.Equal(t, contractapi.ContractRights{Serve: true}, v.May)
	require.Equal(t, "示例-郑八", v.Lines[0].By)
	require.Contains(t, v.Lines[0].Text, "槐荫社区")
	servertest.RefusedWith(t, write("director", purchasestest.AcceptedAll), 403, "contract.forbidden")
	servertest.RefusedWith(t, write("auditor", work), 403, "contract.forbidden")
	servertest.RefusedWith(t, write("street", `{}`), 422, contracts.CodeEntry)
	servertest.RefusedWith(t, write("street", `{"undo":{"seq":1,"why":"错"},`+work[1:]), 422, contracts.CodeEntry)

	v = servertest.Read[contractapi.ContractView](t, write("street", purchasestest.AcceptedAll))
	require.Equal(t, "2026-10-20", v.Stages[0].PayBy.String(), "thirty days")
	p = servertest.RefusedWith(t,
		write("street", `{"payment":{"milestone":1,"fen":1000001,"day":"2026-09-21","voucher":"P1"}}`),
		409,
		contracts.CodeAbove,
	)
	require.Contains(t, p.Detail, "已验收未付的 10,000.00 元")
	require.NotContains(t, p.Detail, "政府采购法", "it does not hold below the limit")
	pay := `{"payment":{"milestone":1,"fen":1000000,"day":"2026-09-21","voucher":"P1"}}`
	key := servertest.NewKey()
	for range 2 { // sent twice
		require.Equal(t, 200, world.As("street").Keyed(key, http.MethodPost, "/contracts/"+id+"/entries", pay).Code)
	}
	servertest.RefusedWith(t, write("street", pay), 409, contracts.CodeTwice)

	v = servertest.Read[contractapi.ContractView](t, world.As("auditor").Do(http.MethodGet, "/contracts/"+id, nil))
	require.Equal(t, contractapi.ContractRights{}, v.May)
	require.Len(t, v.Lines, 5)
	sum := int64(0)
	for _, a := range v.Accounts {
		sum += a.Fen
	}
	require.Zero(t, sum)
	require.Equal(t, []contractapi.ContractYear{{Year: 2026, Granted: 1_000_000, Paid: 1_000_000}}, v.Years)
	list := servertest.Read[record.Page[contractapi.ContractRow]](t,
		world.As("director").Do(http.MethodGet, "/contracts", nil))
	require.Len(t, list.Items, 1)
	require.Empty(t, list.Next)
	require.Empty(t, servertest.Read[record.Page[contractapi.ContractRow]](t,
		world.As("street2").Do(http.MethodGet, "/contracts", nil)).Items)
	require.Len(t,
		servertest.Read[record.Page[contractapi.ContractRow]](t,
			world.As("auditor").Do(http.MethodGet, "/contracts?unit=0101", nil)).Items,
		1,
	)
	require.Empty(t, servertest.Read[record.Page[contractapi.ContractRow]](t,
		world.As("auditor").Do(http.MethodGet, "/contracts?unit=XW-02", nil)).Items)
}

// buyingWorld returns a world whose sample case is a purchase that has led to a contract.
func buyingWorld(t *testing.T) *servertest.World {
	t.Helper()
	w := purchasestest.New(t, servertest.FiledBy("street"))
	purchasestest.Hook(w, w.Kind.Kind, func(h *purchases.Hooks) { h.SignedContract = signedContract })
	return w
}

func signedContract(context.Context, string) (*purchases.SignedContract, error) {
	terms := purchasestest.AContract("HT-1")
	return &purchases.SignedContract{
		Title:       "助餐",
		Item:        "助餐服务",
		Provider:    terms.Provider.Name,
		Channel:     terms.Channel,
		Budget:      terms.Budget,
		Communities: terms.Communities,
		Term:        terms.Term,
		Earliest:    terms.Signed,
		Signed:      terms.Signed,
		Parts:       []purchases.ContractPart{{Due: terms.Milestones[0].Due, Fen: 1_000_000}},
	}, nil
}

// signedAnew is the contract that was signed after a remedy had cancelled the first.
func signedAnew(ctx context.Context, number string) (*purchases.SignedContract, error) {
	c, err := signedContract(ctx, number)
	c.Earliest, c.Signed = c.Earliest.AddDays(30), c.Signed.AddDays(30)
	return c, err
}

// A street finds the contracts that its purchases have led to, until they are registered.
func TestAwaitedContracts(t *testing.T) {
	t.Parallel()
	w := buyingWorld(t)
	number := "XW-ZR-2026-014"
	awaited := func(login string) []contractapi.ContractAwaited {
		return servertest.Read[[]contractapi.ContractAwaited](t,
			w.As(login).Do(http.MethodGet, "/contracts/awaited", nil))
	}
	list := awaited("street")
	require.Len(t, list, 1)
	require.Equal(t, number, list[0].Terms.Case)
	require.Equal(t, int64(1_000_000), list[0].Terms.Price)
	require.Equal(t, "第 1 期", list[0].Terms.Milestones[0].Name)
	require.Empty(t, awaited("street2"))
	require.Empty(t, awaited("auditor"))
	of := func(login string) *cases.CaseContract {
		return servertest.Read[cases.CaseDetail](t, w.As(login).Do(http.MethodGet, "/cases/"+number, nil)).Contract
	}
	require.Equal(t, &cases.CaseContract{}, of("street"), "it may be registered")
	require.Nil(t, of("auditor"))
	register := func(change map[string]any) *httptest.ResponseRecorder {
		return w.As("street").Do(http.MethodPost, "/contracts", purchasestest.ContractBody(t, change))
	}
	dearer := map[string]any{
		"case":  number,
		"price": 1_000_100,
		"milestones": []any{
			map[string]any{
				"name":  "全年",
				"due":   "2027-07-31",
				"items": []any{map[string]any{"name": "助餐", "fen": 1_000_100}},
			},
		},
	}
	require.Contains(t, servertest.RefusedWith(t, register(dearer), 422, contracts.CodePurchase).Detail,
		"金额为 10,000.00 元")
	bond := map[string]any{"case": number, "bonds": []any{map[string]any{"kind": "bid", "fen": 100}}}
	require.Contains(t, servertest.RefusedWith(t, register(bond), 422, contracts.CodePurchase).Detail, "投标保证金")
	made := servertest.Read[contractapi.ContractView](t, register(map[string]any{"case": number}))
	servertest.RefusedWith(t, register(map[string]any{"case": number, "number": "HT-2"}), 409, contracts.CodePurchase)
	require.Empty(t, awaited("street"))
	require.Equal(t, &cases.CaseContract{ID: made.ID}, of("auditor"))
	annul := `{"termination":{"ground":"annulled","day":"2026-09-20","why":"投诉成立"}}`
	servertest.RefusedWith(t, w.As("street").Do(http.MethodPost, "/contracts/"+made.ID+"/entries", annul), 422,
		contracts.CodePurchase)

	require.NotContains(t, made.Dues[0].What, "被撤销")
	purchasestest.Hook(w, w.Kind.Kind, func(h *purchases.Hooks) { h.SignedContract = signedAnew })
	require.Contains(t,
		servertest.Read[contractapi.ContractView](t,
			w.As("street").Do(http.MethodGet, "/contracts/"+made.ID, nil)).Dues[0].What,
		"被撤销，请作废登记",
	)
	require.Len(t, awaited("street"), 1, "the contract with the next candidate")
}

func TestAwaitedContracts_NameAnUnreadablePurchase(t *testing.T) {
	t.Parallel()
	w := buyingWorld(t)
	purchasestest.Hook(w, w.Kind.Kind, func(h *purchases.Hooks) {
		h.SignedContract = func(_ context.Context, number string) (*purchases.SignedContract, error) {
			return nil, damage.Of(number, damage.ErrDerived)
		}
	})

	reply := w.As("street").Do(http.MethodGet, "/contracts/awaited", nil)
	list := servertest.Read[[]contractapi.ContractAwaited](t, reply)
	require.Len(t, list, 1)
	require.True(t, list[0].Unreadable)
}

func TestAwaitedContracts_AreReadBeyondTheFirstPage(t *testing.T) {
	t.Parallel()
	w, c := buyingWorld(t), servertest.SampleCase()
	c.Filing.Initiator = servertest.Actor("street")
	for range 200 {
		w.FileCase(c)
	}
	require.Len(t,
		servertest.Read[[]contractapi.ContractAwaited](t, w.As("street").Do(http.MethodGet, "/contracts/awaited", nil)),
		201,
	)
}

// A contract without a case obeys the purchase limit, together with the others of its item. One that ended early counts
// with its final sum.
func TestContractWithoutCase(t *testing.T) {
	t.Parallel()
	w := purchasestest.New(t)
	w.Stock()
	register := func(key, number string, budget int64) *httptest.ResponseRecorder {
		return w.As("street").Keyed(key, http.MethodPost, "/contracts",
			purchasestest.ContractBody(t, map[string]any{"number": number, "budget": budget}))
	}
	w.Hires("chief", "示例-邵街", "XW-01", procedure.StreetHead)
	requireBarred := func(registered *httptest.ResponseRecorder, code, words string) {
		t.Helper()
		v := servertest.Read[contractapi.ContractView](t, registered)
		require.Contains(t, v.Lines[0].Demands, words)
		path := "/contracts/" + v.ID + "/entries"
		servertest.RefusedWith(t, w.As("chief").Do(http.MethodPost, path, confirm), 409, code)
		servertest.RefusedWith(t, w.As("street").Do(http.MethodPost, path, payAll), 409, contracts.CodeSecond)
		require.Contains(t, w.As("auditor").Do(http.MethodGet, "/reports/performance", nil).Body.String(), v.ID)
		servertest.Expect(t, http.StatusOK, w.As("street").Do(http.MethodPost, path, `{"void":{"why":"登记有误"}}`))
	}

	requireBarred(register(servertest.NewKey(), "HT-1", 5_000_000_00), rules.CodePurchaseChannel, "须公开招标")
	key := servertest.NewKey()
	id := servertest.Read[contractapi.ContractView](t, register(key, "HT-1", 290_000_00)).ID
	require.Equal(t, id, servertest.Read[contractapi.ContractView](t, register(key, "HT-1", 290_000_00)).ID,
		"sent twice, it does not count against itself")
	requireBarred(register(servertest.NewKey(), "HT-2", 290_000_00), rules.CodePurchaseSplit, "HT-1")

	v := servertest.Read[contractapi.ContractView](t, w.As("street").Do(http.MethodPost, "/contracts/"+id+"/entries",
		`{"termination":{"ground":"refusal","day":"2026-09-20","why":"来函停业"}}`))
	require.Equal(t, "2026-10-20", v.Termination.PayBy.String())
	require.Equal(t, int64(10_000_00), v.Freed)
	require.False(t, v.Terminable)
	next := servertest.Read[contractapi.ContractView](t, register(servertest.NewKey(), "HT-2", 290_000_00))
	require.Empty(t, next.Lines[0].Warnings)
}

// After a merge of two streets, the contracts of both count towards the purchase limit.
func TestContractsOfAMergedStreetCount(t *testing.T) {
	t.Parallel()
	for _, merge := range []bool{false, true} {
		w := purchasestest.New(t)
		w.Stock()
		register := func(login, number, community string) *httptest.ResponseRecorder {
			return w.As(login).Do(http.MethodPost, "/contracts", purchasestest.ContractBody(t, map[string]any{
				"number":      number,
				"budget":      290_000_00,
				"communities": []string{community},
			}))
		}

		for _, u := range []record.Unit{
			{Code: "XW-09", Name: "东城街道", Level: procedure.Street, Parent: "XW", Path: "/YT/XW/XW-09/", District: "XW"},
			{
				Code:     "0901",
				Name:     "和平社区",
				Level:    procedure.Community,
				Parent:   "XW-09",
				Path:     "/YT/XW/XW-09/0901/",
				District: "XW",
			},
		} {
			require.NoError(t, w.Store.AddUnit(t.Context(), u))
		}

		w.Hires("east", "示例-东一", "XW-09", procedure.StreetOffice)
		require.NotEmpty(t, servertest.Read[contractapi.ContractView](t, register("east", "HT-1", "0901")).ID)
		if !merge {
			second := servertest.Read[contractapi.ContractView](t, register("street", "HT-2", "0101"))
			require.NotContains(t, second.Lines[0].Demands, "HT-1")
			continue
		}

		_, err := w.Store.Reorganise(t.Context(), record.Reorganisation{Unit: "XW-09", To: "XW-01", Merge: true})
		require.NoError(t, err)
		w.App.Access.InvalidateCache()
		second := servertest.Read[contractapi.ContractView](t, register("street", "HT-2", "0101"))
		require.Contains(t, second.Lines[0].Demands, "HT-1")
	}
}

// A credit code that another supplier has proven raises a doubt, until an official finds that account false.
func TestContractUnderAnothersCode(t *testing.T) {
	t.Parallel()
	w := purchasestest.New(t, servertest.FiledBy("street"))
	w.Stock()
	ctx, accounts := t.Context(), purchasestest.Store(w)
	const code = "91350100M000100Y43"
	require.NoError(t,
		accounts.AddSupplier(ctx, bidding.Supplier{ID: "other", Code: code, Name: "示例-邻里家政", At: w.Now}, "hash"))

	doubted := func(number, name string) bool {
		body := purchasestest.ContractBody(t, map[string]any{
			"number":   number,
			"renamed":  "上次写错了",
			"provider": contracts.Provider{Name: name, Code: code},
		})
		return len(servertest.Read[contractapi.ContractView](t,
			w.As("street").Do(http.MethodPost, "/contracts", body)).Lines[0].Warnings) > 0
	}
	require.False(t, doubted("HT-1", "示例-暖阳服务"), "anybody can open an account")
	require.NoError(t, accounts.AddMandate(ctx, bidding.Mandate{ID: "m", Supplier: "other", At: w.Now}))

	m := purchasestest.Invites(w)
	m.Tender.Rounds[0].From = w.Now.Add(time.Second)
	require.False(t, doubted("HT-4", "示例-暖阳服务"), "a warning would name a supplier that may be bidding")
	letter := bidding.Letter{ID: "l", Case: purchasestest.Bought, Supplier: bidding.Supplier{ID: "other"}}
	require.NoError(t, accounts.AddLetter(ctx, letter, func(at time.Time) time.Time { return at }))
	require.True(t, doubted("HT-5", "示例-暖阳服务"))
	require.False(t, doubted("HT-2", "示例-邻里家政"))

	_, err := accounts.JudgeMandate(ctx, "other", "m", bidding.Verdict{Why: "冒用", At: w.Now})
	require.NoError(t, err)
	require.False(t, doubted("HT-3", "示例-暖阳服务"))
}

// TestGrantFromPage: a grant is settled once its project is over, and what was not spent comes back.
func TestGrantFromPage(t *testing.T) {
	t.Parallel()
	w := purchasestest.New(t)
	w.Stock()
	v := servertest.Read[contractapi.ContractView](t, w.As("street").Do(http.MethodPost, "/contracts",
		purchasestest.ContractBody(t, map[string]any{"channel": "grant"})))
	require.True(t, v.Settles)

	purchasestest.Confirm(w, v.ID)
	write := func(body string) *httptest.ResponseRecorder {
		return w.As("street").Do(http.MethodPost, "/contracts/"+v.ID+"/entries", body)
	}
	servertest.RefusedWith(t, write(`{"return":{"fen":1,"day":"2026-09-20","voucher":"T1"}}`), 409, contracts.CodeEntry)
	require.Equal(t, 200, write(purchasestest.AcceptedAll).Code)
	require.Equal(t, 200, write(`{"payment":{"milestone":1,"fen":1000000,"day":"2026-09-20","voucher":"P1"}}`).Code)

	v = servertest.Read[contractapi.ContractView](t,
		write(`{"settlement":{"spent":900000,"day":"2026-09-20","text":"核减餐费"}}`))
	require.False(t, v.Settles)
	require.Equal(t, int64(100_000), v.Back)
	require.Contains(t, v.Dues, contracts.Due{Day: "2026-10-20", What: "收回结余 1,000.00 元"}, "thirty days")

	v = servertest.Read[contractapi.ContractView](t,
		write(`{"return":{"fen":100000,"day":"2026-09-21","voucher":"T1"}}`))
	require.Zero(t, v.Back)
}
