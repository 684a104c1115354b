package server

import (
	"context"
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/bidding"
	"gongzhi/internal/contracts"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/rules"
	"gongzhi/store/storetest"
)

// contractBody is a contract as the console sends it, with changes.
func contractBody(t *testing.T, change map[string]any) string {
	t.Helper()
	raw, err := json.Marshal(storetest.AContract("HT-1"))
	require.NoError(t, err)
	var body map[string]any
	require.NoError(t, json.Unmarshal(raw, &body))
	delete(body, "unit")
	maps.Copy(body, change)
	raw, err = json.Marshal(body)
	require.NoError(t, err)
	return string(raw)
}

// registered is a world in which a street has a contract.
func registered(t *testing.T) (*world, string) {
	t.Helper()
	w := newWorld(t)
	w.stock()
	return w, w.registers()
}

func (w *world) registers() string {
	w.t.Helper()
	return read[ContractView](w.t, w.as("street").do(http.MethodPost, "/contracts", contractBody(w.t, nil))).ID
}

const acceptedAll = `{"acceptance":{"milestone":1,"day":"2026-09-20","items":[{"item":1,"verdict":"passed"}],"asked":20,"satisfied":19,"opinion":"菜可以再软一些"}}`

// TestContractFromPage plays a contract through the API: who may write what, and what is refused with the article.
func TestContractFromPage(t *testing.T) {
	t.Parallel()
	w, id := registered(t)
	write := func(login, body string) *httptest.ResponseRecorder {
		return w.as(login).do(http.MethodPost, "/contracts/"+id+"/entries", body)
	}
	refusedWith(t, w.as("street").do(http.MethodPost, "/contracts", contractBody(t, nil)), 409, contracts.CodeNumber)
	refusedWith(t, w.as("director").do(http.MethodPost, "/contracts", contractBody(t, nil)), 403, "contract.forbidden")
	refusedWith(t, w.as("street2").do(http.MethodPost, "/contracts", contractBody(t, map[string]any{"communities": []string{"XW-01"}})), 422, contracts.CodeTerms)
	require.Contains(t, refusedWith(t, w.as("street2").do(http.MethodPost, "/contracts", contractBody(t, nil)), 422, contracts.CodeTerms).Detail, "槐荫社区不属于")
	long := map[string]any{"number": "HT-2", "term": map[string]any{"from": "2026-08-01", "until": "2029-08-31", "fixed": true, "continuous": true, "funded": true, "stable": true}}
	p := refusedWith(t, w.as("street").do(http.MethodPost, "/contracts", contractBody(t, long)), 422, "rules.term_too_long")
	require.Contains(t, p.Detail, "第二十四条")

	work := `{"work":{"milestone":1,"community":"0101","day":"2026-09-01","people":30,"text":"助餐 30 份"}}`
	v := read[ContractView](t, write("director", work))
	require.Equal(t, ContractRights{Serve: true}, v.May)
	require.Equal(t, "示例-郑八", v.Lines[0].By)
	require.Contains(t, v.Lines[0].Text, "槐荫社区")
	refusedWith(t, write("director", acceptedAll), 403, "contract.forbidden")
	refusedWith(t, write("auditor", work), 403, "contract.forbidden")
	refusedWith(t, write("street", `{}`), 422, contracts.CodeEntry)
	refusedWith(t, write("street", `{"undo":{"seq":1,"why":"错"},`+work[1:]), 422, contracts.CodeEntry)

	v = read[ContractView](t, write("street", acceptedAll))
	require.Equal(t, "2026-10-20", v.Stages[0].PayBy.String(), "thirty days")
	p = refusedWith(t, write("street", `{"payment":{"milestone":1,"fen":1000001,"day":"2026-09-21","voucher":"P1"}}`), 409, contracts.CodeAbove)
	require.Contains(t, p.Detail, "第五十一条")
	pay := `{"payment":{"milestone":1,"fen":1000000,"day":"2026-09-21","voucher":"P1"}}`
	key := newKey()
	for range 2 { // sent twice
		require.Equal(t, 200, w.as("street").keyed(key, http.MethodPost, "/contracts/"+id+"/entries", pay).Code)
	}
	refusedWith(t, write("street", pay), 409, contracts.CodeTwice)

	v = read[ContractView](t, w.as("auditor").do(http.MethodGet, "/contracts/"+id, nil))
	require.Equal(t, ContractRights{}, v.May)
	require.Len(t, v.Lines, 4)
	sum := int64(0)
	for _, a := range v.Accounts {
		sum += a.Fen
	}
	require.Zero(t, sum)
	require.Equal(t, []ContractYear{{2026, 1_000_000, 1_000_000}}, v.Years)
	list := read[record.Page[ContractRow]](t, w.as("director").do(http.MethodGet, "/contracts", nil))
	require.Len(t, list.Items, 1)
	require.Empty(t, list.Next)
	require.Empty(t, read[record.Page[ContractRow]](t, w.as("street2").do(http.MethodGet, "/contracts", nil)).Items)
	require.Len(t, read[record.Page[ContractRow]](t, w.as("auditor").do(http.MethodGet, "/contracts?unit=0101", nil)).Items, 1)
	require.Empty(t, read[record.Page[ContractRow]](t, w.as("auditor").do(http.MethodGet, "/contracts?unit=XW-02", nil)).Items)
}

// buying is the intake of a procedure that ends in a contract.
type buying struct{ intake }

func (buying) SignedContract(context.Context, string) (*procedure.SignedContract, error) {
	terms := storetest.AContract("HT-1")
	return &procedure.SignedContract{Title: "助餐", Item: "助餐服务", Provider: terms.Provider.Name, Channel: terms.Channel, Budget: terms.Budget,
		Communities: terms.Communities, Term: terms.Term, Earliest: terms.Signed, Signed: terms.Signed, Parts: []procedure.ContractPart{{Due: terms.Milestones[0].Due, Fen: 1_000_000}}}, nil
}

// signedAnew is buying after a remedy has cancelled the first contract, and another was signed.
type signedAnew struct{ buying }

func (b signedAnew) SignedContract(ctx context.Context, number string) (*procedure.SignedContract, error) {
	c, err := b.buying.SignedContract(ctx, number)
	c.Earliest, c.Signed = c.Earliest.AddDays(30), c.Signed.AddDays(30)
	return c, err
}

// A street finds the contracts that its purchases have led to, until they are registered.
func TestAwaitedContracts(t *testing.T) {
	t.Parallel()
	w := newWorld(t, func(o *Options) { o.Intakes = map[procedure.Kind]procedure.Intake{"admission": buying{}} })
	number := "XW-ZR-2026-014"
	kase := w.cases[number]
	kase.Unit = "XW-01"
	w.cases[number], w.paths[number] = kase, "/YT/XW/XW-01/"
	awaited := func(login string) []ContractAwaited {
		return read[[]ContractAwaited](t, w.as(login).do(http.MethodGet, "/contracts/awaited", nil))
	}
	list := awaited("street")
	require.Len(t, list, 1)
	require.Equal(t, number, list[0].Terms.Case)
	require.Equal(t, int64(1_000_000), list[0].Terms.Price)
	require.Equal(t, "第 1 期", list[0].Terms.Milestones[0].Name)
	require.Empty(t, awaited("street2"))
	require.Empty(t, awaited("auditor"))
	of := func(login string) *CaseContract {
		return read[CaseDetail](t, w.as(login).do(http.MethodGet, "/cases/"+number, nil)).Contract
	}
	require.Equal(t, &CaseContract{}, of("street"), "it may be registered")
	require.Nil(t, of("auditor"))
	register := func(change map[string]any) *httptest.ResponseRecorder {
		return w.as("street").do(http.MethodPost, "/contracts", contractBody(t, change))
	}
	dearer := map[string]any{"case": number, "price": 1_000_100, "milestones": []any{map[string]any{"name": "全年", "due": "2027-07-31", "items": []any{map[string]any{"name": "助餐", "fen": 1_000_100}}}}}
	require.Contains(t, refusedWith(t, register(dearer), 422, contracts.CodePurchase).Detail, "第四十六条")
	bond := map[string]any{"case": number, "bonds": []any{map[string]any{"kind": "bid", "fen": 100}}}
	require.Contains(t, refusedWith(t, register(bond), 422, contracts.CodePurchase).Detail, "投标保证金")
	made := read[ContractView](t, register(map[string]any{"case": number}))
	refusedWith(t, register(map[string]any{"case": number, "number": "HT-2"}), 409, contracts.CodePurchase)
	require.Empty(t, awaited("street"))
	require.Equal(t, &CaseContract{ID: made.ID}, of("auditor"))
	annul := `{"termination":{"ground":"annulled","day":"2026-09-20","why":"投诉成立"}}`
	refusedWith(t, w.as("street").do(http.MethodPost, "/contracts/"+made.ID+"/entries", annul), 422, contracts.CodePurchase)

	require.NotContains(t, made.Dues[0].What, "被撤销")
	w.s.Intakes["admission"] = signedAnew{}
	require.Contains(t, read[ContractView](t, w.as("street").do(http.MethodGet, "/contracts/"+made.ID, nil)).Dues[0].What, "被撤销：请作废登记")
	require.Len(t, awaited("street"), 1, "the contract with the next candidate")
}

// A contract without a case obeys the purchase limit, together with the others of its item. One that ended early counts with its final sum.
func TestContractWithoutCase(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.stock()
	register := func(key, number string, budget int64) *httptest.ResponseRecorder {
		return w.as("street").keyed(key, http.MethodPost, "/contracts", contractBody(t, map[string]any{"number": number, "budget": budget}))
	}
	require.Contains(t, refusedWith(t, register(newKey(), "HT-1", 5_000_000_00), 422, rules.CodePurchaseChannel).Detail, "须公开招标")
	key := newKey()
	id := read[ContractView](t, register(key, "HT-1", 290_000_00)).ID
	require.Equal(t, id, read[ContractView](t, register(key, "HT-1", 290_000_00)).ID, "sent twice, it does not count against itself")
	require.Contains(t, refusedWith(t, register(newKey(), "HT-2", 290_000_00), 422, rules.CodePurchaseSplit).Detail, "HT-1")

	v := read[ContractView](t, w.as("street").do(http.MethodPost, "/contracts/"+id+"/entries", `{"termination":{"ground":"refusal","day":"2026-09-20","why":"来函停业"}}`))
	require.Equal(t, "2026-10-20", v.Termination.PayBy.String())
	require.Equal(t, int64(10_000_00), v.Freed)
	require.False(t, v.Terminable)
	require.NotEmpty(t, read[ContractView](t, register(newKey(), "HT-2", 290_000_00)).ID)
}

// A credit code that another supplier has proven is refused, until an official finds that account false.
func TestContractUnderAnothersCode(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.stock()
	ctx, accounts := t.Context(), w.s.Bidding.Store
	const code = "91350100M000100Y43"
	require.NoError(t, accounts.AddSupplier(ctx, bidding.Supplier{ID: "other", Code: code, Name: "示例-邻里家政", At: w.now}, "hash"))
	register := func(number, name string) *httptest.ResponseRecorder {
		return w.as("street").do(http.MethodPost, "/contracts", contractBody(t, map[string]any{"number": number, "provider": contracts.Provider{Name: name, Code: code}}))
	}
	require.Equal(t, 200, register("HT-1", "示例-暖阳服务").Code, "anybody can open an account")
	require.NoError(t, accounts.AddMandate(ctx, bidding.Mandate{ID: "m", Supplier: "other", At: w.now}))
	require.Contains(t, refusedWith(t, register("HT-2", "示例-暖阳服务"), 422, contracts.CodeTerms).Detail, "示例-邻里家政")
	require.Equal(t, 200, register("HT-2", "示例-邻里家政").Code)
	_, err := accounts.JudgeMandate(ctx, "other", "m", bidding.Verdict{Why: "冒用", At: w.now})
	require.NoError(t, err)
	require.Equal(t, 200, register("HT-3", "示例-暖阳服务").Code)
}

// stockContract puts the contract of the samples into the world.
func stockContract(w *world) {
	w.t.Helper()
	l, err := contracts.LoadLimits()
	require.NoError(w.t, err)
	terms := storetest.AContract("HT-1")
	_, err = w.WriteContract(w.t.Context(), "c1", contracts.Entry{Key: "k1", By: procedure.Actor{User: "street", Name: "示例-周六"}, At: w.now, Agreed: &terms}, l, calendar.DateOf(w.now))
	require.NoError(w.t, err)
}

func contractSamples() map[string]sample {
	of := "/contracts/c1"
	body, err := json.Marshal(storetest.AContract("HT-1"))
	if err != nil {
		panic(err) // texts and numbers
	}
	return map[string]sample{
		"contracts":        {path: "/contracts", by: "street"},
		"registerContract": {path: "/contracts", by: "street", body: string(body)},
		"contractsXLSX":    {path: "/contracts.xlsx", by: "street", prepare: stockContract},
		"awaitedContracts": {path: "/contracts/awaited", by: "street"},
		"scheduleTemplate": {path: "/contracts/schedule", by: "street"},
		"readSchedule":     {path: "/contracts/schedule", by: "street", roll: map[string]string{}, file: "节点,完成日期,服务内容,金额\n全年,2027-07-31,助餐,10000\n"},
		"contract":         {path: of, by: "director", prepare: stockContract},
		"contractXLSX":     {path: of + "/xlsx", by: "auditor", prepare: stockContract},
		"contractRelease":  {path: of + "/release", by: "auditor", prepare: stockContract},
		"writeContract":    {path: of + "/entries", by: "street", body: acceptedAll, prepare: stockContract},
	}
}

// TestGrantFromPage: a grant is settled once its project is over, and what was not spent comes back.
func TestGrantFromPage(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.stock()
	v := read[ContractView](t, w.as("street").do(http.MethodPost, "/contracts", contractBody(t, map[string]any{"channel": "grant"})))
	require.True(t, v.Settles)
	write := func(body string) *httptest.ResponseRecorder {
		return w.as("street").do(http.MethodPost, "/contracts/"+v.ID+"/entries", body)
	}
	refusedWith(t, write(`{"return":{"fen":1,"day":"2026-09-20","voucher":"T1"}}`), 409, contracts.CodeEntry)
	require.Equal(t, 200, write(acceptedAll).Code)
	require.Equal(t, 200, write(`{"payment":{"milestone":1,"fen":1000000,"day":"2026-09-20","voucher":"P1"}}`).Code)
	v = read[ContractView](t, write(`{"settlement":{"spent":900000,"day":"2026-09-20","text":"核减餐费"}}`))
	require.False(t, v.Settles)
	require.Equal(t, int64(100_000), v.Back)
	require.Contains(t, v.Dues, contracts.Due{Day: "2026-10-20", What: "收回结余 1,000.00 元"}, "thirty days")
	v = read[ContractView](t, write(`{"return":{"fen":100000,"day":"2026-09-21","voucher":"T1"}}`))
	require.Zero(t, v.Back)
}
