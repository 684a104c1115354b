package server_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/server/rest"
	"gongzhi/server/servertest"
)

// TestStrictInput sends bodies that encoding/json would take, or take wrongly.
func TestStrictInput(t *testing.T) {
	t.Parallel()
	deep := strings.Repeat("[", 40) + strings.Repeat("]", 40)
	for _, c := range []struct {
		name, body, code string
		status           int
	}{
		{"control: a good one", `{"kind":"admission","title":"x","form":{"a":1}}`, "", 200},
		{"another writing of a name", `{"kind":"admission","Title":"x","form":{}}`, "input.unknown", 422},
		{"the name twice", `{"kind":"admission","title":"x","title":"y","form":{}}`, "input.duplicate", 400},
		{"twice, once escaped", `{"kind":"admission","title":"x","t\u0069tle":"y","form":{}}`, "input.duplicate", 400},
		{"twice in free JSON", `{"kind":"admission","title":"x","form":{"a":1,"a":2}}`, "input.duplicate", 400},
		{"an unknown name", `{"kind":"admission","title":"x","form":{},"user":"admin"}`, "input.unknown", 422},
		{"a second value", `{"kind":"admission","title":"x","form":{}}{}`, "input.trailing", 400},
		{"text after the value", `{"kind":"admission","title":"x","form":{}} x`, "input.trailing", 400},
		{"broken UTF-8", "{\"kind\":\"admission\",\"title\":\"\xff\",\"form\":{}}", "input.encoding", 400},
		{"half a surrogate", `{"kind":"admission","title":"\ud800","form":{}}`, "input.control", 400},
		{"NUL", `{"kind":"admission","title":"a\u0000b","form":{}}`, "input.control", 400},
		{"line break in a title", `{"kind":"admission","title":"a\nb","form":{}}`, "input.control", 422},
		{"carriage return in a title", `{"kind":"admission","title":"a\rb","form":{}}`, "input.control", 422},
		{"line separator", `{"kind":"admission","title":"a\u2028b","form":{}}`, "input.control", 422},
		{"direction override", `{"kind":"admission","title":"a\u202eb","form":{}}`, "", 200},
		{"control character in a name", `{"kind":"admission","title":"a","form":{"a\u0007":1}}`, "input.control", 400},
		{"too deep", `{"kind":"admission","title":"a","form":` + deep + `}`, "input.depth", 400},
		{"not JSON", `kind=admission`, "input.malformed", 400},
		{"half", `{"kind":"admission"`, "input.malformed", 400},
		{"empty", ``, "input.malformed", 400},
		{"missing", `{"kind":"admission","form":{}}`, "input.required", 422},
		{"wrong type", `{"kind":"admission","title":7,"form":{}}`, "input.type", 422},
		{"too long", `{"kind":"admission","title":"` + strings.Repeat("字", 201) + `","form":{}}`, "input.long", 422},
		{"too big", `{"kind":"admission","title":"a","form":"` + strings.Repeat("x", rest.MaxBody) + `"}`, "input.too_large", 413},
		{"null for a list", `{"kind":"admission","title":"a","form":{},"files":null}`, "", 200},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t)
			r := w.As("clerk").Do(http.MethodPost, "/drafts", c.body)
			if c.status == 200 {
				require.Equal(t, 200, r.Code, r.Body.String())
				require.Equal(t, 1, w.Rows("drafts"))
				return
			}
			p := servertest.RefusedWithin(t, r, c.status, c.code)
			require.NotContains(t, r.Body.String(), "strict")
			require.NotContains(t, p.Detail, "expected")
			require.Zero(t, w.Rows("drafts"))
		})
	}
}

func TestOpinionMayHaveLines(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	r := w.As("member").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", map[string]any{"action": "answer", "answer": "object", "opinion": "一、依据不足\n\t二、经费未落实"})
	require.Equal(t, 200, r.Code, r.Body.String())
	require.Equal(t, "一、依据不足\n\t二、经费未落实", w.Sent[0].Opinion)
}

func TestLineEndsAreNormalised(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	member := w.As("member")
	for _, opinion := range []string{"一\r\n二\r三", "一\r\n二\r三", "一\n二\n三"} { // the last two are retries
		body := map[string]any{"action": "answer", "answer": "object", "opinion": opinion}
		r := member.Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", body, rest.KeyHeader, "line-ends-0123456789")
		require.Equal(t, 200, r.Code, r.Body.String())
	}
	require.Equal(t, "一\n二\n三", w.Sent[0].Opinion)

	r := w.As("clerk").Do(http.MethodPost, "/drafts", `{"kind":"admission","title":"a","form":{"need":"一\r\n二","exit":"\u200b"}}`)
	require.Contains(t, r.Body.String(), `{"exit":"","need":"一\n二"}`)
}

func TestPastedMarksAreRemovedExceptFromPasswords(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	r := w.As("clerk").Do(http.MethodPost, "/drafts", `{"kind":"admission","title":"a","form":{"need":"一\u000b二","new":"\u202d138\u200b0\u202c"}}`)
	require.Contains(t, r.Body.String(), `{"need":"一\n二","new":"1380"}`)

	const password = "Nine-Rivers\u00ad-2026"
	servertest.Expect(t, 200, w.As("admin").Do(http.MethodPost, "/users", map[string]any{"id": "pasted", "name": "示例-甲", "password": password}))
	signIn := func(typed string) int {
		return w.Client().Do(http.MethodPost, "/session", map[string]any{"login": "pasted", "password": typed}).Code
	}
	require.Equal(t, 403, signIn(password), "the password is right, and the account has no post")
	require.Equal(t, 401, signIn("Nine-Rivers-2026"))
}

func TestARefusedCharacterNamesTheFormsField(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Kind.Schema = []byte(`{"type":"object","properties":{"phones":{"title":"联系电话"}}}`)
	const form = `"form":{"phones":["1\u0007"]}}`
	for path, body := range map[string]string{
		"/drafts":                         `{"kind":"admission",` + form,
		w.TaskPath(w.TaskID) + "/actions": `{"action":"answer",` + form,
	} {
		p := servertest.RefusedWith(t, w.As("clerk").Do(http.MethodPost, path, body), 400, "input.control")
		require.Equal(t, "「联系电话」含有不可见的控制字符，请删除后重试。", p.Detail, path)
		require.Equal(t, "form.phones[0]", p.Errors[0].Path)
	}
}

func TestTheNoticePreviewTakesAnOpinionOfSeveralLines(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	r := w.As("member").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/notices", map[string]any{"answer": "object", "opinion": "一\r\n二"})
	require.Equal(t, 200, r.Code, r.Body.String())
}

func TestAnInvisibleOpinionIsNone(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	r := w.As("member").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", map[string]any{"action": "answer", "answer": "object", "opinion": "\u200b "})
	servertest.RefusedWith(t, r, 422, "opinion.required")
}

func TestRefusalsNameFieldsInChinese(t *testing.T) {
	t.Parallel()
	clerk := servertest.New(t).As("clerk")
	for _, c := range []struct{ method, path, body, detail, field string }{
		{"GET", "/tasks?text=" + strings.Repeat("a", 300), "", "「查找的内容」至多 100 个字。", "query.text"},
		{"POST", "/tasks/x.1/actions", `{"action":"extend","days":400}`, "「天数」不得大于 366。", "days"},
		{"POST", "/tasks/x.1/actions", `{"action":"transfer","target":{}}`, "「交给谁」的「单位」没有填写。", "target.unit"},
		{"POST", "/drafts", `{"kind":"\u200b","form":{}}`, "「标题」没有填写；「事项」不能是空的。", "title"},
		{"POST", "/drafts", `{"kind":"admission","title":"a\nb","form":{}}`, "「标题」只能写一行，请删去换行。", "title"},
		{"POST", "/drafts", `{"kind":"admission","title":"a","form":{"other":"a\u0007"}}`, "「表格」含有不可见的控制字符，请删除后重试。", "form.other"},
	} {
		var p rest.Problem
		require.NoError(t, json.Unmarshal(clerk.Do(c.method, c.path, c.body).Body.Bytes(), &p))
		require.ElementsMatch(t, strings.Split(strings.TrimSuffix(c.detail, "。"), "；"), strings.Split(strings.TrimSuffix(p.Detail, "。"), "；"))
		require.True(t, slices.ContainsFunc(p.Errors, func(e rest.ProblemError) bool { return e.Path == c.field }), p.Errors)
	}
}

func TestMediaTypes(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("clerk")
	for _, kind := range []string{"text/plain", "application/x-www-form-urlencoded", "application/cbor", "multipart/form-data; boundary=x"} {
		servertest.RefusedWith(t, c.Do(http.MethodPost, "/drafts", `{}`, "Content-Type", kind), 415, "input.media_type")
	}
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/attachments", `{}`), 415, "input.media_type")
	servertest.RefusedWithin(t, c.Do(http.MethodGet, "/tasks?box=x", nil), 422, "input.choice")
	servertest.RefusedWithin(t, c.Do(http.MethodGet, "/tasks?limit=201", nil), 422, "input.large")
	servertest.RefusedWithin(t, c.Do(http.MethodGet, "/tasks?colour=red", nil), 422, "input.unknown")
}
