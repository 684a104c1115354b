package api

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/rest"
	"gongzhi/server/servertest"
)

func TestWhyNobodyStartsIt(t *testing.T) {
	t.Parallel()
	all, none := func(procedure.Role) bool { return true }, func(procedure.Role) bool { return false }
	require.Nil(t, cases.MayStartKind(&access.Principal{District: "XW"}, procedure.Procedure{}, all))
	require.Equal(t, "case.no_district", cases.MayStartKind(&access.Principal{}, procedure.Procedure{}, all).Code)
	require.Equal(t, "case.child_only",
		cases.MayStartKind(&access.Principal{District: "XW"}, procedure.Procedure{Child: true}, none).Code)
}

func TestAnAnswerWithAFormNeedsItsProcedure(t *testing.T) {
	t.Parallel()
	w := servertest.Supplementing(t)
	w.Kind.Stages[len(w.Kind.Stages)-1].Asks = []string{"title"}
	answer := func(form string) *httptest.ResponseRecorder {
		return w.As("clerk").Do(http.MethodPost, w.TaskPath(servertest.SupplementID)+"/actions",
			`{"action":"answer","answer":"submit"`+form+`}`)
	}
	delete(w.App.Cases.Intakes, "admission")
	servertest.RefusedWith(t, answer(""), 404, "procedure.not_found")
	servertest.RefusedWith(t, answer(`,"form":{"title":"改过"}`), 404, "procedure.not_found")
}

// full stores no command, and no draft.
type full struct {
	cases.Commands
	cases.Drafts
}

func (full) SubmitCommand(context.Context, record.Command) (record.Command, bool, error) {
	return record.Command{}, false, procedure.CaseOver()
}

func (full) KeepOpinion(context.Context, record.Command) error { return errors.New("disk full") }

func TestAnOpinionThatCannotBeStored(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	answer := func() string {
		status, body := w.Answer(w.As("member"), servertest.NewKey(),
			map[string]any{"answer": "agree", "opinion": "写了很久"})
		require.Equal(t, http.StatusConflict, status, body)
		return body
	}
	w.App.Cases.Commands = full{Commands: w.App.Cases.Commands}
	require.Contains(t, answer(), "草稿")
	w.App.Cases.Drafts = full{Drafts: w.App.Cases.Drafts}
	require.Contains(t, answer(), "请先自行复制")
	require.Empty(t, w.Sent)
}

// endless is an audit log that always has another page.
type endless struct{ admin.AuditLog }

func (endless) AuditEntries(context.Context, record.AuditFilter) (record.Page[record.AuditEntry], error) {
	return record.Page[record.AuditEntry]{Next: "more"}, nil
}

func TestAuditExportIsNeverTruncated(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.App.Admin.Audit = endless{w.App.Admin.Audit}
	servertest.RefusedWith(t, w.As("auditor").Do(http.MethodGet, "/deeds.xlsx", nil), 422, "deeds.many")
}

func TestUploadsThatAreNone(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := w.As("clerk")
	require.Contains(t,
		servertest.RefusedWith(t, c.Do(http.MethodPost, "/attachments", "{}"), 415, "input.media_type").Detail, "表单文件")

	large := servertest.FileForm("大.txt", make([]byte, rest.MaxFile+1<<20), nil)
	// not announced; refused before it has come
	for length, body := range map[int64][]byte{-1: large.Data, 2 * rest.MaxFile: large.Data[:500]} {
		c.H = http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
			r.ContentLength = length
			w.App.Server.Handler().ServeHTTP(out, r)
		})
		servertest.RefusedWith(t, c.Do(http.MethodPost, "/attachments", body, "Content-Type", large.Type), 413,
			"file.too_large")
	}
}

func TestListsThatAreNotTaken(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.AddSampleLists()
	const table = "事项,类别,社区做什么\n下载率指标,负面,拒绝\n"
	bring := func(file string, more ...string) *httptest.ResponseRecorder {
		return w.As("office").Brings("/lists/XW/versions", file,
			append(more, "accept", "true", "base", w.ListOf("").Version)...)
	}
	require.Equal(t, 4, bring(table, "answers", "{").Code/100)
	require.Equal(t, 400, bring(table, "why", "一\n二").Code)
	servertest.RefusedWith(t, bring("事项,事项,类别,社区做什么\n下载率指标,注册率指标,负面,拒绝\n"), 422, "list.questions")
	require.Equal(t, 200, bring(table).Code)
	servertest.RefusedWith(t, bring(table), 422, "list.same")
}

func TestARollWithoutAUsableLine(t *testing.T) {
	t.Parallel()
	w, s := pollSamples()["importRoll"].world(t)
	head, _, _ := strings.Cut(s.file, "\n")
	file := head + "\n" + strings.Repeat("7,", strings.Count(head, ",")) + "7\n"
	servertest.RefusedWith(t, w.As(s.by).Brings(s.path, file, "accept", "true", "why", "更正", "skip_bad", "true"), 422,
		"roll.empty")
}

func TestContractsThatAreNotTaken(t *testing.T) {
	t.Parallel()
	w, id := purchasestest.Registered(t)
	street := w.As("street")
	register := func(change map[string]any) *httptest.ResponseRecorder {
		change["number"] = "HT-2"
		return street.Do(http.MethodPost, "/contracts", purchasestest.ContractBody(t, change))
	}
	r := w.As("director").Do(http.MethodPost, "/contracts/"+id+"/entries",
		`{"work":{"milestone":1,"community":"0102","day":"2026-09-01","people":30,"text":"助餐"}}`)
	require.Contains(t, servertest.RefusedWith(t, r, 422, contracts.CodeEntry).Detail, "仅可填写、冲销本社区")
	require.Equal(t, 4,
		street.Brings("/contracts/schedule", contractSamples()["readSchedule"].file, "answers", "{").Code/100)
	r = register(map[string]any{"communities": []string{"01\n01"}})
	require.Contains(t, r.Body.String(), "communities[0]", "two lines where one belongs, inside a list")

	purchasestest.Hook(w, w.Kind.Kind, func(h *purchases.Hooks) {
		h.SignedContract = func(context.Context, string) (*purchases.SignedContract, error) { return nil, nil }
	})
	w.CopyToStreet()
	require.Contains(t,
		servertest.RefusedWith(t, register(map[string]any{"case": purchasestest.Bought}), 422,
			contracts.CodePurchase).Detail,
		"不是本街道",
	)
	own := servertest.SampleCase()
	own.Filing.Initiator = servertest.Actor("street")
	require.Contains(t,
		servertest.RefusedWith(t, register(map[string]any{"case": w.FileCase(own)}), 409,
			contracts.CodePurchase).Detail,
		"尚未签订",
	)

	w = newWorld(t)
	w.Exec("UPDATE units SET disabled = ? WHERE code = 'XW-01'", true)
	street = w.As("street")
	require.Contains(t, servertest.RefusedWith(t, register(map[string]any{}), 422, contracts.CodeTerms).Detail, "已停用")
}

// TestWhatIsNotThere: the refusal names the cause. TestAccess has for each of these routes a request that passes.
func TestWhatIsNotThere(t *testing.T) {
	t.Parallel()
	w := newWorld(t, servertest.FiledBy("street"))
	w.Stock()
	purchasestest.Proven(w)

	const get, post = http.MethodGet, http.MethodPost
	for _, c := range []struct {
		by, method, path string
		body             any
		status           int
		code             string
	}{
		{"street", post, "/copies/XW-ZR-2026-014.99/read", nil, 404, "not_found"},
		{"clerk", get, "/procedures/wedding", nil, 404, "procedure.not_found"},
		{"clerk", post, "/cases", `{"kind":"wedding","form":{}}`, 404, "procedure.not_found"},
		{"clerk", get, "/cases/XW-ZR-2026-014/days", nil, 404, "case.unplanned"},
		{"auditor", get, "/elections/XW-ZR-2026-014/trial?day=2026-12-06", nil, 404, "election.none"},
		{"auditor", get, "/elections/XW-ZR-2026-014/roll", nil, 404, electorate.CodeNone},
		{"street", get, "/suppliers/SUPPLIER/mandates/FORMER", nil, 404, bidding.CodeSupplier},
	} {
		servertest.RefusedWith(t, w.As(c.by).Do(c.method, c.path, c.body), c.status, c.code)
	}

	download := func(id string) string {
		return servertest.RefusedWith(t, w.As("member").Do(get, "/attachments/"+id, nil), 404,
			"attachment.not_found").Detail
	}
	require.Equal(t, download("f1"), download("f404"), "somebody else's looks like none")

	w.Uploaded(servertest.Attachment("f7", "office"))
	use := func(id string) string {
		r := w.As("clerk").Do(post, "/cases", `{"kind":"admission","form":{"title":"摸底"},"files":["`+id+`"]}`)
		return servertest.RefusedWith(t, r, 422, "attachment.unknown").Detail
	}
	require.Equal(t, use("f7"), use("f404"))

	r := w.As("admin").Do(post, "/units", `{"code":"0199","name":"新社区","level":"community","parent":"XW-99"}`)
	require.Contains(t, servertest.RefusedWith(t, r, 422, "unit.parent").Detail, "不存在")
}
