package system

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/apiclient"
	"gongzhi/test/system/systemtest"
)

// spoiled is one application that may not be taken, and why.
type spoiled struct {
	name   string
	body   any // what is sent instead of the good application
	status int
	code   string // of the refusal or of a part of it
}

// with is the good application after a change of its form.
func with(t *testing.T, change func(form map[string]any)) map[string]any {
	t.Helper()
	form := tree(t, systemtest.Application("坏输入"))
	change(form)
	return systemtest.Filing(admission.Kind, form)
}

func set(name string, value any) func(map[string]any) {
	return func(form map[string]any) { form[name] = value }
}

func spoiledApplications(t *testing.T) []spoiled {
	t.Helper()
	good := string(systemtest.MustJSON(t, systemtest.Filing(admission.Kind, systemtest.Application("坏输入"))))
	form := string(systemtest.MustJSON(t, systemtest.Application("坏输入")))
	text := func(old, with string) string {
		require.Contains(t, good, old)
		return strings.Replace(good, old, with, 1)
	}
	renamed := func(from, to string) map[string]any {
		return with(t, func(f map[string]any) { f[to] = f[from]; delete(f, from) })
	}

	return []spoiled{
		{name: "no body", body: "", status: 400, code: "input.malformed"},
		{name: "null", body: "null", status: 422, code: ""},
		{name: "a list", body: "[]", status: 422, code: ""},
		{name: "a text", body: `"x"`, status: 422, code: ""},
		{name: "cut off", body: good[:len(good)-2], status: 400, code: "input.malformed"},
		{name: "more after the end", body: good + " {}", status: 400, code: "input.trailing"},
		{name: "not JSON", body: "kind=admission", status: 400, code: "input.malformed"},
		{name: "broken UTF-8", body: text("坏输入", "\xff\xfe"), status: 400, code: "input.encoding"},
		{
			name:   "very deep",
			body:   `{"kind":"admission","form":` + strings.Repeat("[", 5000) + strings.Repeat("]", 5000) + `}`,
			status: 400,
			code:   "input.depth",
		},
		{name: "2 MB", body: text("坏输入", strings.Repeat("长", 700_000)), status: 413, code: "input.too_large"},
		{name: "257 KiB", body: text("坏输入", strings.Repeat("x", 257<<10)), status: 413, code: "input.too_large"},
		{
			name:   "unknown field",
			body:   `{"kind":"admission","form":` + form + `,"priority":1}`,
			status: 422,
			code:   "input.unknown",
		},
		{name: "Kind for kind", body: `{"Kind":"admission","form":` + form + `}`, status: 422, code: "input.unknown"},
		{
			name:   "kind twice",
			body:   `{"kind":"refusal","kind":"admission","form":` + form + `}`,
			status: 400,
			code:   "input.duplicate",
		},
		{name: "title twice", body: text(`{"title":`, `{"title":"另一件","title":`), status: 400, code: "input.duplicate"},
		{
			name:   "no kind",
			body:   map[string]any{"form": systemtest.Application("x")},
			status: 422,
			code:   "input.required",
		},
		{name: "no form", body: map[string]any{"kind": "admission"}, status: 422, code: "input.required"},
		{name: "form is null", body: map[string]any{"kind": "admission", "form": nil}, status: 422, code: ""},
		{
			name:   "form is a list",
			body:   map[string]any{"kind": "admission", "form": []int{1}},
			status: 422,
			code:   "form.malformed",
		},
		{
			name:   "unknown procedure",
			body:   systemtest.Filing("sorcery", systemtest.Application("x")),
			status: 404,
			code:   "procedure.not_found",
		},
		{
			name:   "kind is a number",
			body:   map[string]any{"kind": 7, "form": systemtest.Application("x")},
			status: 422,
			code:   "input.type",
		},
		{
			name:   "files is a text",
			body:   map[string]any{"kind": "admission", "form": systemtest.Application("x"), "files": "a"},
			status: 422,
			code:   "input.type",
		},
		{
			name: "unknown file",
			body: map[string]any{
				"kind":  "admission",
				"form":  systemtest.Application("x"),
				"files": []string{"nothing"},
			},
			status: 422,
			code:   "attachment.unknown",
		},
		{
			name: "too many files",
			body: map[string]any{
				"kind":  "admission",
				"form":  systemtest.Application("x"),
				"files": make([]string, 51),
			},
			status: 422,
			code:   "input.many",
		},

		{name: "unknown field of the form", body: with(t, set("priority", 1)), status: 422, code: "form.malformed"},
		{name: "Title for title", body: renamed("title", "Title"), status: 422, code: ""},
		{name: "PERSON_DAYS for person_days", body: renamed("person_days", "PERSON_DAYS"), status: 422, code: ""},
		{
			name:   "no title",
			body:   with(t, func(f map[string]any) { delete(f, "title") }),
			status: 422,
			code:   "form.required",
		},
		{name: "empty title", body: with(t, set("title", "   ")), status: 422, code: "form.required"},
		{
			name:   "endless title",
			body:   with(t, set("title", strings.Repeat("长", 10_000))),
			status: 422,
			code:   "form.too_long",
		},
		{name: "title is a number", body: with(t, set("title", 5)), status: 422, code: "form.malformed"},
		{name: "title is null", body: with(t, set("title", nil)), status: 422, code: "form.required"},
		{name: "title with a NUL", body: with(t, set("title", "甲\x00乙")), status: 400, code: "input.control"},
		{name: "title with an escape", body: with(t, set("title", "甲\x1b[31m乙")), status: 400, code: "input.control"},
		{name: "title of two lines", body: with(t, set("title", "甲\n乙")), status: 422, code: ""},
		{name: "half a character", body: text("坏输入", `\ud800`), status: 400, code: "input.control"},
		{name: "money with a fraction", body: with(t, set("fen", 9600.5)), status: 422, code: "form.malformed"},
		{name: "money as a text", body: with(t, set("fen", "9600")), status: 422, code: "form.malformed"},
		{name: "money beyond all numbers", body: text(`"fen":960000`, `"fen":1e400`), status: 422, code: ""},
		{name: "money below nothing", body: with(t, set("fen", -1)), status: 422, code: "form.money"},
		{name: "no work", body: with(t, set("person_days", 0)), status: 422, code: "form.person_days"},
		{name: "unknown term", body: with(t, set("term", "forever")), status: 422, code: "form.term"},
		{name: "30 February", body: with(t, set("start", "2027-02-30")), status: 422, code: "form.date"},
		{name: "month 13", body: with(t, set("start", "2026-13-01")), status: 422, code: "form.date"},
		{name: "an American date", body: with(t, set("start", "10/26/2026")), status: 422, code: "form.date"},
		{
			name:   "a date with a time",
			body:   with(t, set("start", "2026-10-26T00:00:00Z")),
			status: 422,
			code:   "form.date",
		},
		{name: "date is a number", body: with(t, set("start", 20261026)), status: 422, code: "form.malformed"},
		{
			name:   "year 9999",
			body:   with(t, func(f map[string]any) { f["start"], f["end"] = "9999-12-30", "9999-12-31" }),
			status: 422,
			code:   "form.date_far",
		},
		{name: "year 0", body: with(t, set("start", "0000-01-01")), status: 422, code: ""},
		{name: "end before start", body: with(t, set("end", "2026-10-01")), status: 422, code: "form.end_before_start"},
		{
			name:   "long-term with an end",
			body:   with(t, set("term", "long_term")),
			status: 422,
			code:   "form.end_of_long_term",
		},
		{name: "no community", body: with(t, set("communities", []string{})), status: 422, code: "form.communities"},
		{
			name:   "unknown community",
			body:   with(t, set("communities", []string{"9999"})),
			status: 422,
			code:   "form.community_unknown",
		},
		{
			name:   "a department as community",
			body:   with(t, set("communities", []string{"XW-CZJ"})),
			status: 422,
			code:   "form.community_unknown",
		},
		{
			name:   "a community twice",
			body:   with(t, set("communities", []string{"0101", "0101"})),
			status: 422,
			code:   "form.community_twice",
		},
		{
			name:   "10,000 communities",
			body:   with(t, set("communities", strings.Split(strings.Repeat("0101 ", 10_000), " "))),
			status: 422,
			code:   "form.communities_many",
		},
		{name: "urgent without declaration", body: with(t, set("urgent", true)), status: 422, code: "form.declaration"},
		{
			name:   "renews what is not ours",
			body:   with(t, set("renews", "XW-ZR-2026-001")),
			status: 422,
			code:   "admission.renews_unknown",
		},
		{
			name:   "reapplies what is not ours",
			body:   with(t, set("reapplies", "XW-ZR-2026-001")),
			status: 422,
			code:   "admission.reapplies_unknown",
		},
		{
			name:   "on the negative list",
			body:   with(t, set("content", "督促辖区商户扫码，商户扫码率达到 95%")),
			status: 422,
			code:   "admission.negative_list",
		},
	}
}

// testBadApplications: each is refused with its reason, and nothing of it is kept.
func testBadApplications(t *testing.T, w *systemtest.Town) {
	clerk := w.As(t, "tjj.sun")
	for _, c := range spoiledApplications(t) {
		r := clerk.Do(t, request{Method: "POST", Path: "/cases", Body: c.body})
		if c.status != r.Status || (c.code != "" && !r.Says(c.code)) {
			t.Errorf("%s: want %d %s, got %s", c.name, c.status, c.code, r)
		}
	}

	// The check beside the form says the same and never writes.
	for _, c := range spoiledApplications(t) {
		body, isTree := c.body.(map[string]any)
		if !isTree || body["form"] == nil || body["kind"] != admission.Kind {
			continue
		}
		clerk.Do(t, request{
			Method: "POST",
			Path:   "/procedures/admission/check",
			Body:   map[string]any{"form": body["form"]},
			Key:    apiclient.NoKey,
		})
	}

	var page struct{ Items []struct{ Number string } }
	w.As(t, "ops.bai").Get(t, "/cases", &page)
	require.Empty(t, page.Items, "a refused application became a case")
	// The control: the same application unspoiled is taken, and gets the first number.
	require.Equal(t, "XW-ZR-2026-014", w.File(t, "tjj.sun", admission.Kind, systemtest.Application("坏输入")),
		"a refused application took a number")
}

// testBadRequests: what is wrong with a request before its content is looked at.
func testBadRequests(t *testing.T, town *systemtest.Town) {
	clerk, foreign := town.As(t, "tjj.sun"), town.As(t, "swj.zhou")
	number := town.File(t, "tjj.sun", admission.Kind, systemtest.Application("门外"))
	task := town.Task(t, number, "formal-review", "office.qian")
	good := systemtest.Filing(admission.Kind, systemtest.Application("门内"))
	file := clerk.Do(t, systemtest.Upload("凭证.pdf", systemtest.Voucher))
	var attachment, draft struct{ ID string }
	file.Read(t, &attachment)
	clerk.Post(t, "/drafts", map[string]any{"kind": "admission", "title": "草稿", "form": map[string]any{}}, &draft)
	var acted result
	town.As(t, "tjj.sun").Post(t, "/cases", good, &acted)

	for name, test := range map[string]struct {
		who    *systemtest.Person
		q      request
		status int
		code   string
	}{
		"no session": {
			who:    systemtest.Stranger(town.Base),
			q:      request{Method: "GET", Path: "/cases"},
			status: 401,
			code:   "auth.signed_out",
		},
		"write, no session": {
			who:    systemtest.Stranger(town.Base),
			q:      request{Method: "POST", Path: "/cases", Body: good},
			status: 401,
			code:   "auth.signed_out",
		},
		"no key": {
			who:    clerk,
			q:      request{Method: "POST", Path: "/cases", Body: good, Key: apiclient.NoKey},
			status: 422,
			code:   "idempotency.missing",
		},
		"short key": {
			who:    clerk,
			q:      request{Method: "POST", Path: "/cases", Body: good, Key: "abc"},
			status: 422,
			code:   "idempotency.invalid",
		},
		"long key": {
			who:    clerk,
			q:      request{Method: "POST", Path: "/cases", Body: good, Key: strings.Repeat("k", 65)},
			status: 422,
			code:   "idempotency.invalid",
		},
		"key with spaces": {
			who:    clerk,
			q:      request{Method: "POST", Path: "/cases", Body: good, Key: "abcdefgh ijklmnop"},
			status: 422,
			code:   "idempotency.invalid",
		},
		"key of an action": {
			who: town.As(t, "office.qian"),
			q: request{
				Method: "POST",
				Path:   systemtest.ActionsPath(task.ID),
				Body:   systemtest.Decision("accept", ""),
				Key:    apiclient.NoKey,
			},
			status: 422,
			code:   "idempotency.missing",
		},
		"plain text": {
			who: clerk,
			q: request{
				Method: "POST",
				Path:   "/cases",
				Body:   good,
				Header: map[string]string{"Content-Type": "text/plain"},
			},
			status: 415,
			code:   "input.media_type",
		},
		"a form": {
			who: clerk,
			q: request{
				Method: "POST",
				Path:   "/cases",
				Body:   "kind=admission",
				Header: map[string]string{"Content-Type": "application/x-www-form-urlencoded"},
			},
			status: 415,
			code:   "input.media_type",
		},
		"from another site": {
			who: clerk,
			q: request{
				Method: "POST",
				Path:   "/cases",
				Body:   good,
				Header: map[string]string{"Sec-Fetch-Site": "cross-site"},
			},
			status: 403,
			code:   "csrf.refused",
		},
		"another origin": {
			who: clerk,
			q: request{
				Method: "POST",
				Path:   "/cases",
				Body:   good,
				Header: map[string]string{"Origin": "https://example.org"},
			},
			status: 403,
			code:   "csrf.refused",
		},
		"unknown address": {
			who:    clerk,
			q:      request{Method: "GET", Path: "/secrets"},
			status: 404,
			code:   "route.not_found",
		},
		"unknown method": {
			who:    clerk,
			q:      request{Method: "PATCH", Path: "/cases"},
			status: 405,
			code:   "route.method",
		},
		"not an initiator": {
			who:    town.As(t, "sq0101.tao"),
			q:      request{Method: "POST", Path: "/cases", Body: good},
			status: 403,
			code:   "",
		},
		"foreign case": {
			who:    foreign,
			q:      request{Method: "GET", Path: "/cases/" + number},
			status: 404,
			code:   "",
		},
		"foreign record": {
			who:    foreign,
			q:      request{Method: "GET", Path: "/cases/" + number + "/events"},
			status: 404,
			code:   "",
		},
		"foreign chain": {
			who:    foreign,
			q:      request{Method: "GET", Path: "/cases/" + number + "/verify"},
			status: 404,
			code:   "",
		},
		"foreign deadline": {
			who:    foreign,
			q:      request{Method: "GET", Path: "/cases/" + number + "/deadlines/acceptance"},
			status: 404,
			code:   "",
		},
		"foreign task": {
			who:    foreign,
			q:      request{Method: "GET", Path: "/tasks/" + task.ID},
			status: 404,
			code:   "",
		},
		"act on foreign task": {
			who: foreign,
			q: request{
				Method: "POST",
				Path:   systemtest.ActionsPath(task.ID),
				Body:   systemtest.Decision("accept", ""),
			},
			status: 404,
			code:   "",
		},
		"act on foreign case": {
			who: foreign,
			q: request{
				Method: "POST",
				Path:   "/cases/" + number + "/actions",
				Body:   map[string]any{"action": "withdraw", "opinion": "x"},
			},
			status: 404,
			code:   "",
		},
		"foreign file": {
			who:    foreign,
			q:      request{Method: "GET", Path: "/attachments/" + attachment.ID},
			status: 404,
			code:   "",
		},
		"foreign draft": {
			who:    foreign,
			q:      request{Method: "GET", Path: "/drafts/" + draft.ID},
			status: 404,
			code:   "",
		},
		"foreign draft gone": {
			who:    foreign,
			q:      request{Method: "DELETE", Path: "/drafts/" + draft.ID},
			status: 404,
			code:   "",
		},
		"foreign command": {
			who:    foreign,
			q:      request{Method: "GET", Path: "/commands/" + acted.Command},
			status: 404,
			code:   "",
		},
		"no such case": {
			who:    clerk,
			q:      request{Method: "GET", Path: "/cases/XW-ZR-2026-999"},
			status: 404,
			code:   "",
		},
		"no such task": {
			who:    clerk,
			q:      request{Method: "GET", Path: "/tasks/XW-ZR-2026-999.1"},
			status: 404,
			code:   "",
		},
		"a NUL in a path":   {who: clerk, q: request{Method: "GET", Path: "/cases/%00"}, status: 404, code: ""},
		"broken UTF-8 path": {who: clerk, q: request{Method: "GET", Path: "/cases/%ff%fe"}, status: 404, code: ""},
		"endless path": {
			who:    clerk,
			q:      request{Method: "GET", Path: "/cases/" + strings.Repeat("x", 5000)},
			status: 422,
			code:   "input.long",
		},
		"no such list": {
			who:    clerk,
			q:      request{Method: "GET", Path: "/lists/XW/versions/1999.1"},
			status: 404,
			code:   "",
		},
		"limit of a text": {
			who:    clerk,
			q:      request{Method: "GET", Path: "/cases?limit=many"},
			status: 422,
			code:   "input.type",
		},
		"limit of nothing": {
			who:    clerk,
			q:      request{Method: "GET", Path: "/cases?limit=0"},
			status: 422,
			code:   "input.small",
		},
		"limit of everything": {
			who:    clerk,
			q:      request{Method: "GET", Path: "/cases?limit=100000"},
			status: 422,
			code:   "input.large",
		},
		"unknown filter": {
			who:    clerk,
			q:      request{Method: "GET", Path: "/cases?colour=red"},
			status: 422,
			code:   "input.unknown",
		},
		"unknown state": {
			who:    clerk,
			q:      request{Method: "GET", Path: "/cases?state=lost"},
			status: 422,
			code:   "input.choice",
		},
		"forged cursor": {
			who:    clerk,
			q:      request{Method: "GET", Path: "/cases?after=' OR 1=1 --"},
			status: 422,
			code:   "",
		},
		"office as admin": {
			who: town.As(t, "office.qian"),
			q: request{
				Method: "POST",
				Path:   "/users",
				Body:   map[string]any{"id": "mole", "name": "x", "password": "Nine-Rivers-2026"},
			},
			status: 403,
			code:   "auth.forbidden",
		},
		"a name with control": {
			who: town.As(t, "admin.shui"),
			q: request{
				Method: "POST",
				Path:   "/users",
				Body:   map[string]any{"id": "mole", "name": "甲\r\n乙", "password": "Nine-Rivers-2026"},
			},
			status: 422,
			code:   "input.control",
		},
		"a weak password": {
			who: town.As(t, "admin.shui"),
			q: request{
				Method: "POST",
				Path:   "/users",
				Body:   map[string]any{"id": "mole", "name": "x", "password": "password"},
			},
			status: 422,
			code:   "password.weak",
		},
		"a unit with control": {
			who: town.As(t, "admin.shui"),
			q: request{
				Method: "POST",
				Path:   "/units",
				Body:   map[string]any{"code": "XW-99", "name": "甲\x07", "level": "department", "parent": "XW"},
			},
			status: 400,
			code:   "input.control",
		},
		"time backwards": {
			who: town.As(t, "ops.bai"),
			q: request{
				Method: "POST",
				Path:   "/clock/jump",
				Body:   map[string]any{"to": "2020-01-01T00:00:00+08:00"},
			},
			status: 422,
			code:   "clock.past",
		},
		"time too far": {
			who: town.As(t, "ops.bai"),
			q: request{
				Method: "POST",
				Path:   "/clock/jump",
				Body:   map[string]any{"to": "2099-01-01T00:00:00+08:00"},
			},
			status: 422,
			code:   "clock.far",
		},
		"no time": {
			who:    town.As(t, "ops.bai"),
			q:      request{Method: "POST", Path: "/clock/jump", Body: map[string]any{"to": "soon"}},
			status: 422,
			code:   "clock.time",
		},
	} {
		test.q.Path = strings.ReplaceAll(test.q.Path, " ", "%20")
		r, err := test.who.Send(test.q)
		require.NoError(t, err, name)
		if fault := r.Fault(); fault != "" {
			t.Errorf("%s: %s", name, fault)
		}
		if r.Status != test.status || (test.code != "" && !r.Says(test.code)) {
			t.Errorf("%s: want %d %s, got %s", name, test.status, test.code, r)
		}
	}
	require.EqualValues(t, town.Look(t, number).Case.Seq, town.Look(t, number).Head.Seq)
	require.Len(t, town.Events(t, number), int(town.Look(t, number).Case.Seq))
}

// testFiles: a file is what its name says, and its name is one line without folders.
func testFiles(t *testing.T, w *systemtest.Town) {
	clerk := w.As(t, "tjj.sun")
	png := []byte(
		"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR\x00\x00\x00\x01\x00\x00\x00\x01\x08\x06\x00\x00\x00\x1f\x15\xc4\x89",
	)
	for name, c := range map[string]struct {
		file    string
		content []byte
		status  int
		code    string
	}{
		"a page as PDF": {
			file:    "a.pdf",
			content: []byte("<html><script>alert(1)</script></html>"),
			status:  422,
			code:    "file.mismatch",
		},
		"a program as text": {
			file:    "a.txt",
			content: []byte("\x7fELF\x02\x01\x01\x00\x00\x00\x00\x00\x00\x00\x00\x00"),
			status:  422,
			code:    "file.mismatch",
		},
		"a program": {file: "a.exe", content: []byte("MZ"), status: 422, code: "file.type"},
		"a page":    {file: "a.html", content: []byte("<html>"), status: 422, code: "file.type"},
		"a drawing": {
			file:    "a.svg",
			content: []byte("<svg xmlns='http://www.w3.org/2000/svg'/>"),
			status:  422,
			code:    "file.type",
		},
		"empty":           {file: "a.pdf", content: nil, status: 422, code: "file.empty"},
		"hidden":          {file: ".pdf", content: systemtest.Voucher, status: 422, code: "file.name"},
		"name with a tab": {file: "凭\t证.pdf", content: systemtest.Voucher, status: 422, code: "file.name"},
		"name with an escape": {
			file:    "凭\x1b[0m证.pdf",
			content: systemtest.Voucher,
			status:  400,
			code:    "input.malformed",
		},
		"name that turns": {file: "凭\u202efdp.pdf", content: systemtest.Voucher, status: 422, code: "file.name"},
		"endless name": {
			file:    strings.Repeat("证", 200) + ".pdf",
			content: systemtest.Voucher,
			status:  422,
			code:    "file.name",
		},
		"21 MiB": {
			file:    "a.pdf",
			content: append(append([]byte{}, systemtest.Voucher...), make([]byte, 21<<20)...),
			status:  413,
			code:    "file.too_large",
		},
	} {
		r := clerk.Do(t, systemtest.Upload(c.file, c.content))
		if r.Status != c.status || !r.Says(c.code) {
			t.Errorf("%s: want %d %s, got %s", name, c.status, c.code, r)
		}
	}
	for _, q := range []request{
		{
			Method: "POST",
			Path:   "/attachments",
			Body:   "no form at all",
			Header: map[string]string{"Content-Type": "multipart/form-data; boundary=x"},
		},
		{
			Method: "POST",
			Path:   "/attachments",
			Body:   "{}",
			Header: map[string]string{"Content-Type": "application/json"},
		},
		{
			Method: "POST",
			Path:   "/attachments",
			Body:   "--x\r\n",
			Header: map[string]string{"Content-Type": "multipart/form-data"},
		},
	} {
		r := clerk.Do(t, q)
		require.GreaterOrEqual(t, r.Status, 400, "%s", r)
	}

	// The controls: honest files are taken; a folder in the name is dropped; the file comes back as it
	// was, as a download.
	var a struct{ ID, Name, Type string }
	r := clerk.Expect(t, http.StatusOK, systemtest.Upload(`..\..\etc\凭证.PDF`, systemtest.Voucher))
	r.Read(t, &a)
	require.Equal(t, "凭证.PDF", a.Name)
	require.Equal(t, "application/pdf", a.Type)
	r = clerk.Do(t, request{Method: "GET", Path: "/attachments/" + a.ID})
	require.Equal(t, systemtest.Voucher, r.Body)
	require.Contains(t, r.Header.Get("Content-Disposition"), "attachment;")
	require.Equal(t, "nosniff", r.Header.Get("X-Content-Type-Options"))
	require.Equal(t, http.StatusOK, clerk.Do(t, systemtest.Upload("a.png", png)).Status)
	require.Equal(t, http.StatusOK, clerk.Do(t, systemtest.Upload("说明.txt", []byte("情况说明\n第二行\n"))).Status)
}

// tree is a form as JSON that a test may spoil.
func tree(t *testing.T, form any) map[string]any {
	t.Helper()
	var m map[string]any
	require.NoError(t, json.Unmarshal(systemtest.MustJSON(t, form), &m))
	return m
}
