// Package purchasestest sets up purchases in the test servers (worlds) of package servertest.
package purchasestest

import (
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/contracts"
	purchasestore "gongzhi/internal/purchases/store"
	"gongzhi/rules"
	purchaseapi "gongzhi/server/purchases"
	contractapi "gongzhi/server/purchases/contracts"
	"gongzhi/server/servertest"
)

// ContractBody returns a contract as the console sends it, with the given fields overridden.
func ContractBody(t *testing.T, change map[string]any) string {
	t.Helper()
	raw, err := json.Marshal(AContract("HT-1"))
	require.NoError(t, err)
	var body map[string]any
	require.NoError(t, json.Unmarshal(raw, &body))
	delete(body, "unit")
	maps.Copy(body, change)
	raw, err = json.Marshal(body)
	require.NoError(t, err)
	return string(raw)
}

// Registered returns a world in which a street has a contract, and the contract's id.
func Registered(t *testing.T) (*servertest.World, string) {
	t.Helper()
	w := New(t)
	w.Stock()
	return w, registers(w)
}

func registers(w *servertest.World) string {
	w.T.Helper()
	return servertest.Read[contractapi.ContractView](w.T,
		w.As("street").Do(http.MethodPost, "/contracts", ContractBody(w.T, nil))).ID
}

// Confirm has a new head of the street approve a contract without a case.
func Confirm(w *servertest.World, id string) {
	w.T.Helper()
	w.Hires("chief", "示例-邵街", "XW-01", procedure.StreetHead)
	servertest.Read[contractapi.ContractView](w.T,
		w.As("chief").Do(http.MethodPost, "/contracts/"+id+"/entries", `{"review":{"seq":1,"approved":true}}`))
}

// AcceptedAll is the request body that accepts the first milestone in full.
const AcceptedAll = `{"acceptance":{"milestone":1,"day":"2026-09-20","items":[{"item":1,"verdict":"passed"}],"asked":20,"satisfied":19,"opinion":"菜可以再软一些","why_early":"全年的份数已经送完"}}`

// Bought is the case number of the sample purchase.
const Bought = servertest.SampleNumber

// Sunny is a valid credit code of a supplier.
const Sunny = "91350100M000100Y43"

// Hook changes the hooks of a procedure in a world. They start empty.
func Hook(w *servertest.World, kind procedure.Kind, change func(*purchases.Hooks)) {
	all := servertest.FeatureOf[*purchaseapi.Service](w).Hooks
	hooks := all[kind]
	change(&hooks)
	all[kind] = hooks
}

// Market is a world with a purchase that takes offers until the next midnight.
type Market struct {
	*servertest.World
	Tender *purchases.Tender
}

// Invites turns the sample case into a purchase that accepts offers. The world needs servertest.FiledBy("street").
func Invites(w *servertest.World) Market {
	kase, err := w.Case(w.T.Context(), access.Everything, Bought)
	require.NoError(w.T, err)
	require.Equal(w.T, "XW-01", kase.Unit, "the street must have filed the case")
	tender := &purchases.Tender{
		Title:      "居家养老<b>服务</b>",
		Need:       "送餐",
		Channel:    "竞争性磋商",
		Negotiated: true,
		Budget:     960_000_00,
		Rounds: []purchases.TenderRound{
			{Until: calendar.Date{Year: 2026, Month: 9, Day: 22}.Start(), Taking: true, Papers: []string{"f9"}},
		},
	}

	Hook(w, w.Kind.Kind, func(h *purchases.Hooks) {
		h.Tender = func([]byte, []procedure.Event) (purchases.Tender, error) { return *tender, nil }
		// A letter is registered as a case of the test world's own procedure.
		h.Registration = func(l purchases.Letter) (procedure.Kind, json.RawMessage, error) {
			raw, err := json.Marshal(l)
			return w.Kind.Kind, raw, err
		}
	})

	w.Kind.Also = []procedure.Role{procedure.StreetOffice}
	m := Market{w, tender}
	m.Uploaded(servertest.Attachment("f9", "street"))
	m.Blobs["sha"] = []byte("磋商文件")
	return m
}

// Opens advances the clock to the deadline and marks the round as opened.
func (m Market) Opens() {
	m.At(m.Tender.Rounds[0].Until)
	m.Tender.Rounds[0].Opened, m.Tender.Rounds[0].Taking = true, false
	m.Touch(Bought)
}

// At sets case time.
func (m Market) At(moment time.Time) {
	defer m.Lock()()
	m.Clock = procedure.Clock{Since: m.Now, At: moment, Speed: 1}
}

// Browser is a supplier's HTTP client. It keeps its cookie.
type Browser struct {
	M      Market
	Cookie string
}

// Send sends a request with a body of the content type kind.
func (b *Browser) Send(method, path string, body string, kind string, heads ...string) *httptest.ResponseRecorder {
	b.M.T.Helper()
	c := b.M.Client()
	c.Cookie = b.Cookie
	r := c.Keyed("", method, "/"+path, apiclient.Content{Type: kind, Data: []byte(body)}, heads...)
	b.Cookie = c.Cookie
	return r
}

// Post submits a URL-encoded form.
func (b *Browser) Post(path string, form url.Values) *httptest.ResponseRecorder {
	return b.Send(http.MethodPost, path, form.Encode(), "application/x-www-form-urlencoded")
}

// Offers submits an offer. Each file is given as name:content.
func (b *Browser) Offers(price, statement string, files ...string) *httptest.ResponseRecorder {
	b.M.T.Helper()
	return b.Sends("/gys/cg/"+Bought+"/offer", map[string]string{"price": price, "statement": statement}, files...)
}

// Sends sends a form with files.
func (b *Browser) Sends(path string, fields map[string]string, files ...string) *httptest.ResponseRecorder {
	b.M.T.Helper()
	var parts []apiclient.File
	for _, f := range files {
		name, content, _ := strings.Cut(f, ":")
		parts = append(parts, apiclient.File{Field: "files", Name: name, Content: []byte(content)})
	}
	form := apiclient.Multipart(fields, parts...)
	return b.Send(http.MethodPost, path, string(form.Data), form.Type)
}

// Registration returns a valid registration form for a credit code.
func Registration(code string) url.Values {
	return url.Values{
		"code":     {code},
		"name":     {"示例-供应商" + code[:2]},
		"contact":  {"示例-岑联"},
		"phone":    {"010-5550100"},
		"password": {servertest.Password},
		"again":    {servertest.Password},
	}
}

// Registers registers a supplier, uploads its mandate and returns its browser.
func (m Market) Registers(code string) *Browser {
	m.T.Helper()
	b := &Browser{M: m}
	servertest.Expect(m.T, http.StatusSeeOther, b.Post("/gys/register", Registration(code)))
	require.Equal(m.T, http.StatusSeeOther,
		b.Sends("/gys/unit", map[string]string{"cg": Bought}, "授权.txt:委托"+code).Code)
	return b
}

// Writes sends a letter about the purchase.
func (b *Browser) Writes(about, points string) *httptest.ResponseRecorder {
	return b.Post("/gys/cg/"+Bought+"/letter", url.Values{"about": {about}, "points": {points}})
}

// Proven adds a supplier that has written to the street and has a pending mandate and a pending reset, under fixed ids
// that a test path can use.
func Proven(w *servertest.World) {
	m := bidding.Mandate{
		ID:       "MANDATE",
		Supplier: "SUPPLIER",
		Name:     "授权.txt",
		Type:     "text/plain",
		Size:     6,
		SHA256:   "mandate",
		At:       w.Now,
	}

	who := bidding.Supplier{
		ID:      "SUPPLIER",
		Code:    "SUPPLIER",
		Name:    "示例-暖阳",
		Contact: "示例-岑联",
		Phone:   "13800000000",
		At:      w.Now,
	}
	require.NoError(w.T, Store(w).AddSupplier(w.T.Context(), who, "hash"))
	require.NoError(w.T, Store(w).AddMandate(w.T.Context(), m))

	w.Blobs["mandate"] = []byte("委托")
	Invites(w).Tender.Rounds[0].From = w.Now.Add(time.Second)
	letter := bidding.Letter{
		ID:       "QUESTION",
		Case:     Bought,
		Supplier: who,
		About:    purchases.AboutQuestion,
		Points:   "几点开标？",
	}
	require.NoError(w.T, Store(w).AddLetter(w.T.Context(), letter, func(time.Time) time.Time { return w.Now }))

	by := procedure.Actor{User: "street", Name: "示例-周六", Unit: "XW-01", Role: procedure.StreetOffice}
	reset := bidding.Recovery{
		ID:       "RESET",
		Code:     who.Code,
		Secret:   "hash",
		At:       w.Now,
		Until:    w.Now.Add(time.Hour),
		By:       by,
		UnitName: "梧桐里街道办事处",
	}
	require.NoError(w.T, Store(w).RequestRecovery(w.T.Context(), reset))
}

// With adds purchases to a world.
func With(c *servertest.Config) {
	c.Features = append(c.Features, func(w *servertest.World) servertest.Feature {
		a := w.App
		safe := bidding.Safe{
			Store: Store(w),
			Blobs: a.Blobs,
			Key:   bidding.Key{3},
			Clock: func(time.Time) time.Time { return a.Clock.Now() },
		}
		return purchaseapi.New(purchaseapi.Deps{
			TableAnswers: w.Store,
			Access:       a.Access,
			Cases:        a.Cases,
			Auth:         a.Auth,
			Reader:       a.Reader,
			Bidding:      safe,
			Contracts:    Store(w),
			Committees:   Store(w),
			Placements:   Store(w),
			Outbox:       w.Store,
			Hooks:        map[procedure.Kind]purchases.Hooks{},
			Proxies:      a.Auth.Proxies,
			Clock:        a.Clock,
			Logger:       a.Logger,
		})
	})
}

// New returns a world with purchases.
func New(t *testing.T, change ...func(*servertest.Config)) *servertest.World {
	t.Helper()
	return servertest.New(t, append(change, With)...)
}

// AContract is a contract of a street that costs 10,000 yuan, to be accepted and paid in one part.
func AContract(number string) contracts.Terms {
	end := calendar.Date{Year: 2027, Month: 7, Day: 31}
	return contracts.Terms{
		Number:      number,
		Title:       "社区助餐服务",
		Item:        "助餐服务",
		Unit:        "XW-01",
		Communities: []string{"0101"},
		Channel:     rules.BelowLimit,
		Provider:    contracts.Provider{Name: "示例-春晖社会工作服务中心", Code: "52510100MJ0000018W"},
		Price:       10_000_00,
		Budget:      12_000_00,
		Signed:      calendar.Date{Year: 2026, Month: 8, Day: 1},
		Term:        rules.Term{From: "2026-08-01", Until: end.String()},
		PayWithin:   30,
		Funds:       []contracts.Fund{{Year: 2026, Fen: 10_000_00, Basis: "预算〔2026〕1号"}},
		Bonds:       []contracts.Bond{{Kind: contracts.PerformanceBond, Fen: 500_00, Due: end}},
		Milestones: []contracts.Milestone{
			{Name: "全年", Due: end, Items: []contracts.Item{{Name: "助餐", Standard: "每日 30 份", Fen: 10_000_00}}},
		},
	}
}

// Store returns the store of purchases on a world's database.
func Store(w *servertest.World) *purchasestore.Store { return purchasestore.New(w.Core) }
