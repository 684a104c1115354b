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
	for _, test := range []struct {
		name, body, code string
		status           int
	}{
		{name: "control: a good one", body: `{"kind":"admission","title":"x","form":{"a":1}}`, code: "", status: 200},
		{
			name:   "another writing of a name",
			body:   `{"kind":"admission","Title":"x","form":{}}`,
			code:   "input.unknown",
			status: 422,
		},
		{
			name:   "the name twice",
			body:   `{"kind":"admission","title":"x","title":"y","form":{}}`,
			code:   "input.duplicate",
			status: 400,
		},
		{
			name:   "twice, once escaped",
			body:   `{"kind":"admission","title":"x","t\u0069tle":"y","form":{}}`,
			code:   "input.duplicate",
			status: 400,
		},
		{
			name:   "twice in free JSON",
			body:   `{"kind":"admission","title":"x","form":{"a":1,"a":2}}`,
			code:   "input.duplicate",
			status: 400,
		},
		{
			name:   "an unknown name",
			body:   `{"kind":"admission","title":"x","form":{},"user":"admin"}`,
			code:   "input.unknown",
			status: 422,
		},
		{
			name:   "a second value",
			body:   `{"kind":"admission","title":"x","form":{}}{}`,
			code:   "input.trailing",
			status: 400,
		},
		{
			name:   "text after the value",
			body:   `{"kind":"admission","title":"x","form":{}} x`,
			code:   "input.trailing",
			status: 400,
		},
		{
			name:   "broken UTF-8",
			body:   "{\"kind\":\"admission\",\"title\":\"\xff\",\"form\":{}}",
			code:   "input.encoding",
			status: 400,
		},
		{
			name:   "half a surrogate",
			body:   `{"kind":"admission","title":"\ud800","form":{}}`,
			code:   "input.control",
			status: 400,
		},
		{name: "NUL", body: `{"kind":"admission","title":"a\u0000b","form":{}}`, code: "input.control", status: 400},
		{
			name:   "line break in a title",
			body:   `{"kind":"admission","title":"a\nb","form":{}}`,
			code:   "input.control",
			status: 422,
		},
		{
			name:   "carriage return in a title",
			body:   `{"kind":"admission","title":"a\rb","form":{}}`,
			code:   "input.control",
			status: 422,
		},
		{
			name:   "line separator",
			body:   `{"kind":"admission","title":"a\u2028b","form":{}}`,
			code:   "input.control",
			status: 422,
		},
		{name: "direction override", body: `{"kind":"admission","title":"a\u202eb","form":{}}`, code: "", status: 200},
		{
			name:   "control character in a name",
			body:   `{"kind":"admission","title":"a","form":{"a\u0007":1}}`,
			code:   "input.control",
			status: 400,
		},
		{
			name:   "too deep",
			body:   `{"kind":"admission","title":"a","form":` + deep + `}`,
			code:   "input.depth",
			status: 400,
		},
		{name: "not JSON", body: `kind=admission`, code: "input.malformed", status: 400},
		{name: "half", body: `{"kind":"admission"`, code: "input.malformed", status: 400},
		{name: "empty", body: ``, code: "input.malformed", status: 400},
		{name: "missing", body: `{"kind":"admission","form":{}}`, code: "input.required", status: 422},
		{name: "wrong type", body: `{"kind":"admission","title":7,"form":{}}`, code: "input.type", status: 422},
		{
			name:   "too long",
			body:   `{"kind":"admission","title":"` + strings.Repeat("字", 201) + `","form":{}}`,
			code:   "input.long",
			status: 422,
		},
		{
			name:   "too big",
			body:   `{"kind":"admission","title":"a","form":"` + strings.Repeat("x", rest.MaxBody) + `"}`,
			code:   "input.too_large",
			status: 413,
		},
		{
			name:   "null for a list",
			body:   `{"kind":"admission","title":"a","form":{},"files":null}`,
			code:   "",
			status: 200,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t)
			r := w.As("clerk").Do(http.MethodPost, "/drafts", test.body)
			if test.status == 200 {
				require.Equal(t, 200, r.Code, r.Body.String())
				require.Equal(t, 1, w.Rows("drafts"))
				return
			}
			p := servertest.RefusedWithin(t, r, test.status, test.code)
			require.NotContains(t, r.Body.String(), "strict")
			require.NotContains(t, p.Detail, "expected")
			require.Zero(t, w.Rows("drafts"))
		})
	}
}

func TestOpinionMayHaveLines(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	r := w.As("member").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", map[string]any{
		"action":  "answer",
		"answer":  "object",
		"opinion": "一、依据不足\n\t二、经费未落实",
	})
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

	r := w.As("clerk").Do(http.MethodPost, "/drafts",
		`{"kind":"admission","title":"a","form":{"need":"一\r\n二","exit":"\u200b"}}`)
	require.Contains(t, r.Body.String(), `{"exit":"","need":"一\n二"}`)
}

func TestPastedMarksAreRemovedExceptFromPasswords(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	r := w.As("clerk").Do(http.MethodPost, "/drafts",
		`{"kind":"admission","title":"a","form":{"need":"一\u000b二","new":"\u202d138\u200b0\u202c"}}`)
	require.Contains(t, r.Body.String(), `{"need":"一\n二","new":"1380"}`)

	const password = "Nine-Rivers\u00ad-2026"
	servertest.Expect(t,
		200,
		w.As("admin").Do(http.MethodPost, "/users", map[string]any{
			"id":       "pasted",
			"name":     "示例-甲",
			"password": password,
		}),
	)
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
	r := w.As("member").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/notices",
		map[string]any{"answer": "object", "opinion": "一\r\n二"})
	require.Equal(t, 200, r.Code, r.Body.String())
}

func TestAnInvisibleOpinionIsNone(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	r := w.As("member").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", map[string]any{
		"action":  "answer",
		"answer":  "object",
		"opinion": "\u200b ",
	})
	servertest.RefusedWith(t, r, 422, "opinion.required")
}

func TestRefusalsNameFieldsInChinese(t *testing.T) {
	t.Parallel()
	clerk := servertest.New(t).As("clerk")
	for _, c := range []struct{ method, path, body, detail, field string }{
		{
			method: "GET",
			path:   "/tasks?text=" + strings.Repeat("a", 300),
			detail: "「搜索内容」最多 100 个字。",
			field:  "query.text",
		},
		{
			method: "POST",
			path:   "/tasks/x.1/actions",
			body:   `{"action":"extend","days":400}`,
			detail: "「天数」不得大于 366。",
			field:  "days",
		},
		{
			method: "POST",
			path:   "/tasks/x.1/actions",
			body:   `{"action":"transfer","target":{}}`,
			detail: "「接收人」的「单位」未填写。",
			field:  "target.unit",
		},
		{
			method: "POST",
			path:   "/drafts",
			body:   `{"kind":"\u200b","form":{}}`,
			detail: "「标题」未填写；「事项」不能为空。",
			field:  "title",
		},
		{
			method: "POST",
			path:   "/drafts",
			body:   `{"kind":"admission","title":"a\nb","form":{}}`,
			detail: "「标题」仅限一行，请删除换行。",
			field:  "title",
		},
		{
			method: "POST",
			path:   "/drafts",
			body:   `{"kind":"admission","title":"a","form":{"other":"a\u0007"}}`,
			detail: "「表格」含有不可见的控制字符，请删除后重试。",
			field:  "form.other",
		},
	} {
		var p rest.Problem
		require.NoError(t, json.Unmarshal(clerk.Do(c.method, c.path, c.body).Body.Bytes(), &p))
		require.ElementsMatch(t, strings.Split(strings.TrimSuffix(c.detail, "。"), "；"),
			strings.Split(strings.TrimSuffix(p.Detail, "。"), "；"))
		require.True(t, slices.ContainsFunc(p.Errors, func(e rest.ProblemError) bool {
			return e.Path == c.field
		}), p.Errors)
	}
}

func TestMediaTypes(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("clerk")
	for _, kind := range []string{
		"text/plain", "application/x-www-form-urlencoded", "application/cbor", "multipart/form-data; boundary=x",
	} {
		servertest.RefusedWith(t, c.Do(http.MethodPost, "/drafts", `{}`, "Content-Type", kind), 415, "input.media_type")
	}
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/attachments", `{}`), 415, "input.media_type")
	servertest.RefusedWithin(t, c.Do(http.MethodGet, "/tasks?box=x", nil), 422, "input.choice")
	servertest.RefusedWithin(t, c.Do(http.MethodGet, "/tasks?limit=201", nil), 422, "input.large")
	servertest.RefusedWithin(t, c.Do(http.MethodGet, "/tasks?colour=red", nil), 422, "input.unknown")
}
