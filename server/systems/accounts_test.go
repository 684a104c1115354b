package systems_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
	"gongzhi/server/systems"
)

const (
	get, post, put, del = http.MethodGet, http.MethodPost, http.MethodPut, http.MethodDelete

	hotline = "/service-accounts/hotline"
	day     = 24 * time.Hour
)

// settings returns those of an account of the clerk's department, with changes given as pairs.
func settings(changes ...any) servertest.Object {
	body := servertest.Object{
		"name":        "12345 热线",
		"unit":        "XW-TJ",
		"responsible": "clerk",
		"scopes":      []string{record.ScopeStart, record.ScopeRead},
		"kinds":       []string{"admission"},
	}
	for i := 0; i < len(changes); i += 2 {
		body[changes[i].(string)] = changes[i+1]
	}
	return body
}

// succeeds sends a request that must pass.
func succeeds(c *servertest.Client, method, path string, body any) {
	c.T.Helper()
	r := c.Do(method, path, body)
	require.Less(c.T, r.Code, 300, r.Body.String())
}

func withHotline(t *testing.T, hosts string, change ...func(*servertest.Config)) *servertest.World {
	t.Helper()
	w := servertest.New(t, append(change, servertest.WithSystems(hosts))...)
	succeeds(w.As("admin"), post, "/service-accounts", settings("code", "hotline"))
	return w
}

// issue returns a new token, and a client that sends it.
func issue(w *servertest.World, days int) (systems.IssuedToken, *servertest.Client) {
	w.T.Helper()
	token := servertest.Read[systems.IssuedToken](w.T,
		w.As("clerk").Do(post, hotline+"/tokens", servertest.Object{"days": days}))
	require.NotEmpty(w.T, token.Token)
	c := w.Client()
	c.Head.Set("Authorization", "Bearer "+token.Token)
	return token, c
}

// incidents returns the sentences of the module's findings.
func incidents(w *servertest.World) (all string) {
	w.T.Helper()
	found, err := servertest.FeatureOf[*systems.Service](w).Module().Detectors[0].Detect(w.T.Context(), w.Now)
	require.NoError(w.T, err)
	for _, f := range found {
		all += f.Sentence.Text
	}
	return all
}

func TestSettingsAreChecked(t *testing.T) {
	t.Parallel()
	w := withHotline(t, "")
	admin := w.As("admin")
	for _, c := range []struct {
		status int
		code   string
		change []any
	}{
		{422, "service.code", []any{"code", "热线"}},
		{409, "service.exists", []any{"code", "hotline"}},
		{422, "service.name", []any{"name", "　"}},
		{422, "service.scopes", []any{"scopes", []string{}}},
		{422, "service.kinds", []any{"kinds", []string{}}},
		{422, "service.kinds", []any{"kinds", []string{"wedding"}}},
		{422, "service.kinds", []any{"unit", "0101"}}, // a department applies for admission
		{422, "service.responsible", []any{"responsible", "nobody"}},
		{422, "service.responsible", []any{"responsible", "stranger"}},
		{409, "service.own", []any{"responsible", "admin"}},
	} {
		servertest.RefusedWith(t,
			admin.Do(post, "/service-accounts", settings(append([]any{"code", "city"}, c.change...)...)),
			c.status,
			c.code,
		)
	}
	require.Equal(t, 4, admin.Do(post, "/service-accounts", settings("code", "city", "unit", "HC")).Code/100,
		"another district")
	succeeds(admin, post, "/service-accounts", settings("code", " city ", "name", "城运平台"))
	servertest.RefusedWith(t, admin.Do(put, hotline, settings("revision", 2, "disabled", false)), 409, "service.stale")

	w.Leaves("clerk")
	w.App.Access.InvalidateCache()
	require.Contains(t, incidents(w), "示例-孙一已离任")
	succeeds(admin, put, hotline, settings("revision", 1, "disabled", true))
	servertest.RefusedWith(t, admin.Do(put, hotline, settings("revision", 2, "disabled", false)), 422,
		"service.responsible")
}

func TestTokensOverlapExpireAndAreRevoked(t *testing.T) {
	t.Parallel()
	w := withHotline(t, "")
	servertest.RefusedWith(t, w.As("admin").Do(post, hotline+"/tokens", servertest.Object{}), 403, "auth.forbidden")
	servertest.RefusedWith(t, w.As("member").Do(post, hotline+"/tokens", servertest.Object{}), 404, "service.not_found")
	first, old := issue(w, 30)
	w.After(time.Minute)
	second, fresh := issue(w, 90)
	servertest.RefusedWith(t, w.As("clerk").Do(post, hotline+"/tokens", servertest.Object{}), 409, "token.many")
	succeeds(fresh, get, "/cases", nil)
	w.After(time.Hour)
	succeeds(old, get, "/cases", nil)
	servertest.RefusedWith(t, old.Do(get, "/cases", nil, "Authorization", "Bearer "+first.Token[:70]), 401,
		"token.malformed")
	afar := *old
	afar.Addr = "192.0.2.9:5000"
	w.App.Auth.Demo = false
	servertest.RefusedWith(t, afar.Do(get, "/cases", nil), 403, "auth.insecure")

	require.Empty(t, incidents(w))
	w.After(28 * day)
	require.Contains(t, incidents(w), "对方尚未使用新令牌")
	told := w.Rows("outbox")
	for range 2 {
		require.NoError(t, servertest.FeatureOf[*systems.Service](w).Chores(t.Context()))
	}
	require.Equal(t, told+1, w.Rows("outbox"), "the responsible person is told once")
	w.After(2 * day)
	require.Contains(t, servertest.RefusedWith(t, old.Do(get, "/cases", nil), 401, "token.expired").Detail, "10月21日")
	require.Empty(t, incidents(w))

	succeeds(w.As("admin"), put, hotline, settings("revision", 1, "disabled", true))
	servertest.RefusedWith(t, fresh.Do(get, "/cases", nil), 401, "service.disabled")
	servertest.RefusedWith(t, w.As("clerk").Do(post, hotline+"/tokens", servertest.Object{}), 409, "service.disabled")
	succeeds(w.As("admin"), put, hotline, settings("revision", 2, "disabled", false))
	succeeds(fresh, get, "/cases", nil)
	servertest.RefusedWith(t, w.As("auditor").Do(del, hotline+"/tokens/"+second.ID, nil), 403, "auth.forbidden")
	told = w.Rows("outbox")
	succeeds(w.As("operator"), del, hotline+"/tokens/"+second.ID, nil)
	require.Contains(t, incidents(w), "令牌已吊销")
	require.Equal(t, told+1, w.Rows("outbox"))
	servertest.RefusedWith(t, fresh.Do(get, "/cases", nil), 401, "token.revoked")

	auditor := w.As("auditor")
	everything := w.Kept() + w.Log.String() + auditor.Do(get, "/deeds", nil).Body.String() +
		auditor.Do(get, "/service-accounts", nil).Body.String()
	require.Contains(t, everything, "吊销令牌")
	require.NotContains(t, everything, "gzs_")
}

func TestWhatIsKeptFromTheResponsiblePersonIsKeptFromTheAccount(t *testing.T) {
	t.Parallel()
	w := withHotline(t, "")
	keptFrom := func() []record.Exclusion {
		who, err := w.App.Access.ServicePrincipal(t.Context(), "hotline")
		require.NoError(t, err)
		return who.Scope[0].KeptFrom
	}
	require.Empty(t, keptFrom())
	succeeds(w.As("admin"), put, hotline, settings("revision", 1, "disabled", false, "responsible", "director"))
	require.Len(t, keptFrom(), 1)
}

func TestWhoHasLeftTheUnitIssuesNoToken(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		account, movesTo string
		issues           bool
	}{{"XW-TJ", "XW-CZ", false}, {"XW-TJ", "XW-TJ", true}, {"XW-SG", "XW-CZ", false}, {"XW-SG", "XW-TJ", true}} {
		w := servertest.New(t, servertest.WithSystems(""))
		succeeds(w.As("admin"), post, "/service-accounts", settings("code", "hotline", "unit", c.account))
		w.Leaves("clerk")
		w.AlsoHolds("clerk", c.movesTo, "department.head")
		require.Equal(t, c.issues, w.As("clerk").Do(post, hotline+"/tokens", `{}`).Code < 300, c)
		require.Equal(t, !c.issues, strings.Contains(incidents(w), "已离任"), c)
	}
}

func TestRequestsAreLimited(t *testing.T) {
	t.Parallel()
	w := withHotline(t, "")
	succeeds(w.As("admin"), put, hotline, settings("revision", 1, "disabled", false, "per_minute", 2))
	_, c := issue(w, 1)
	succeeds(c, get, "/cases", nil)
	succeeds(c, get, "/cases", nil)
	r := c.Do(get, "/cases", nil)
	servertest.RefusedWith(t, r, 429, "service.rate_limited")
	require.Equal(t, "30", r.Header().Get("Retry-After"))
	succeeds(w.System("city", "XW", record.ScopeRead), get, "/cases", nil)
	w.After(30 * time.Second)
	succeeds(c, get, "/cases", nil)
}

func TestASystemStartsCasesAndDecidesNothing(t *testing.T) {
	t.Parallel()
	// the clerk is responsible for the systems, which would be recused from his case
	w := withHotline(t, "", servertest.FiledBy("street"))
	_, c := issue(w, 1)
	filing := func(title string) servertest.Object {
		return servertest.Object{"kind": "admission", "reference": "RX-1", "form": servertest.Object{"title": title}}
	}
	filed := servertest.Read[cases.FilingResult](t, c.Do(post, "/cases", filing("摸底")))
	by := w.Commands()[filed.Command].Actor
	require.Equal(t, []string{"service:hotline", "12345 热线", "clerk"}, []string{by.User, by.Name, by.Responsible})
	require.Equal(t, filed.Number, servertest.Read[cases.FilingResult](t, c.Do(post, "/cases", filing("摸底"))).Number,
		"under another key")
	servertest.RefusedWith(t, c.Do(post, "/cases", filing("别的事")), 409, "reference.used")
	servertest.RefusedWith(t, w.As("clerk").Do(post, "/cases", filing("摸底")), 422, "reference.unexpected")
	servertest.RefusedWith(t, c.Do(get, "/users", nil), 403, "service.closed")

	require.Empty(t, by.Issuer)
	succeeds(w.As("admin"), put, hotline, settings("revision", 1, "disabled", false, "responsible", "member"))
	later := servertest.Read[cases.FilingResult](t, c.Do(post, "/cases", servertest.Object{
		"kind": "admission",
		"form": servertest.Object{"title": "再摸底"},
	}))
	recusal := procedure.Recusal{Applicant: new(w.Commands()[later.Command].Actor)}
	for user, recused := range map[string]bool{"clerk": true, "member": true, "office": false} {
		require.Equal(t, recused, recusal.Reason(procedure.Person{User: user}, "") != "", user)
	}
	servertest.RefusedWith(t, w.As("admin").Do(post, "/service-accounts", settings("code", "namesake")), 409,
		"service.name_taken")

	city := w.System("city", "XW", record.ScopeRead, record.ScopeAnswer)
	servertest.RefusedWith(t, city.Do(post, "/cases", filing("摸底")), 403, "service.scope")
	answer := servertest.Object{"action": "answer", "answer": "agree"}
	servertest.RefusedWith(t, city.Do(post, w.TaskPath(w.TaskID)+"/actions", answer), 403, "service.action")
	servertest.RefusedWith(t, city.Do(post, w.TaskPath(w.TaskID)+"/actions", servertest.Object{"action": "urge"}), 403,
		"service.action")
	system := procedure.Holder{Unit: "XW", Role: procedure.Service, User: procedure.ServiceUser("city")}
	w.Record(servertest.SampleNumber, procedure.TaskMoved, procedure.Moved{
		Task:   w.TaskID,
		How:    procedure.ActTransfer,
		Holder: system,
	})
	servertest.RefusedWith(t, city.Do(post, w.TaskPath(w.TaskID)+"/actions", servertest.Object{
		"action": "transfer",
		"target": servertest.Object{"unit": "XW-CZ", "user": "member"},
	}), 403, "service.action")
	succeeds(city, post, w.TaskPath(w.TaskID)+"/actions", answer)
}
