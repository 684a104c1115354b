package caseapi_test

import (
	"bytes"
	"context"
	"io"
	"mime"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/archive"
	"gongzhi/internal/document"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/document/docx"
	"gongzhi/internal/document/markup"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/caseapi"
	"gongzhi/server/servertest"
)

const (
	admissionCase = "XW-ZR-2026-014"
	approvalFile  = "/documents/approval/docx?case=" + admissionCase
	approvalPath  = "/districts/XW/document-templates/approval"
)

func wordText(t *testing.T, r *httptest.ResponseRecorder) string {
	t.Helper()
	require.Equal(t, http.StatusOK, r.Code, r.Body.String())
	return documenttest.TextOf(t, r.Body.Bytes())
}

func wordFile(t *testing.T, source string) []byte {
	t.Helper()
	file, err := markup.Compile(source)
	require.NoError(t, err)
	return file.Bytes()
}

func TestBuiltinTemplates(t *testing.T) {
	t.Parallel()
	documenttest.Check(t, servertest.New(t).App.Cases.DocumentKinds...)
}

func TestApprovalFormShowsWhatTheReaderMayRead(t *testing.T) {
	t.Parallel()
	const rest = `"phone":"13800138000","day":"2026-11-22","where":["0101"],"how":"door","staff":[{"name":"{{表名}}<b>"}]}`
	w := servertest.New(t, servertest.WithForm(`{"fee":800000,`+rest))
	w.Kind.Schema = []byte(
		`{"properties":{"phone":{"title":"联系电话"},"fee":{"title":"经费"},"day":{"title":"开始","format":"date"},"where":{"title":"社区"},
		"how":{"title":"方式","oneOf":[{"const":"door","title":"入户"}]},"staff":{"title":"人员","items":{"properties":{"name":{"title":"姓名"},"paid":{"title":"有补贴","type":"boolean"}}}},
		"asks":{"title":"要求","properties":{"plaque":{"title":"挂牌","type":"boolean"},"rank":{"title":"排名","type":"boolean"}}}}}`,
	)
	w.Kind.UI = []byte(`{"only":{"phone":["file"]},"sections":[{"fields":["fee"]}],"widgets":{"fee":"money","where":"units:community"}}`)
	correction := servertest.NewCommand("clerk", admissionCase)
	correction.Fields = []byte(`{"fee":960000,"asks":{"plaque":false,"rank":true},` + rest)
	w.RecordCommand(correction, procedure.TaskAnswered, procedure.Answered{
		Task:   w.OpenTask(admissionCase, servertest.SupplementTask()),
		Amends: &procedure.Amends{Version: 2, Title: "摸底登记"},
	})
	text := wordText(t, w.As("clerk").Do(http.MethodGet, approvalFile, nil))
	require.Contains(t, text,
		"经费 | 9,600.00 元\n联系电话 | 13800138000\n开始 | 2026年11月22日（周日）\n社区 | 槐荫社区\n方式 | 入户\n人员 | 1. 姓名：{{表名}}<b>；有补贴：否\n要求 | 排名\n附件 | 无")
	require.Contains(t, text, "当前环节：会审")
	require.Contains(t, text, "经费 | 8,000.00 元 | 9,600.00 元")
	require.Contains(t, text, "补正 | 区统计局 | 提交 | 示例-孙一")

	text = wordText(t, w.As("member").Do(http.MethodGet, approvalFile, nil))
	require.Contains(t, text, "9,600.00 元")
	require.NotContains(t, text, "13800138000")
	page := w.As("member").Do(http.MethodGet, "/documents/approval/html?case="+admissionCase, nil).Body.String()
	require.Contains(t, page, "{{表名}}&lt;b&gt;")
	require.NotContains(t, page, "13800138000")
	require.Equal(t, http.StatusNotFound, w.As("stranger").Do(http.MethodGet, approvalFile, nil).Code)
}

type slip struct {
	Text string `doc:"内容" help:"内容"`
}

// slips is a kind that prints the form. Its second document never exists, and operators may not read it.
func slips() document.Kind {
	return document.Define(document.Spec[slip]{
		Key:      "slip",
		Title:    "便条",
		Template: "{{办件编号}} {{成文日期}} {{内容}}",
		MayRead: func(ctx context.Context, _ document.Case) error {
			if access.From(ctx).Has(procedure.Operator) {
				return procedure.Errorf(procedure.Forbidden, "slip.reader", "不能看。")
			}
			return nil
		},
		List: func(_ context.Context, c document.Case) ([]document.Document[slip], error) {
			return []document.Document[slip]{
				{
					ID:   "1",
					At:   servertest.Monday.AddDate(0, 0, -3),
					Data: func(context.Context) (slip, error) { return slip{string(c.Form)}, nil },
				},
				{ID: "2", Title: "第二张便条", WaitsFor: "办结后"},
			}, nil
		},
	})
}

func TestDocumentsOfAKind(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, servertest.WithForm(`{"phone":"1"}`))
	w.App.Cases.DocumentKinds = []document.Kind{slips()}
	w.Kind.Schema, w.Kind.UI = []byte(`{"properties":{"phone":{}}}`), []byte(`{"only":{"phone":["file"]}}`)
	const file = "/documents/slip/docx?case=" + admissionCase
	other := servertest.SampleCase()
	other.Form = `{"phone":"1"}`
	second := w.FileCase(other)
	clerk := w.As("clerk")

	list := servertest.Read[caseapi.DocumentList](t,
		clerk.Do(http.MethodGet, "/cases/"+admissionCase+"/documents", nil)).Items
	require.Len(t, list, 2)
	require.Equal(t, "便条", list[0].Title)
	require.False(t, list[0].At.IsZero())
	require.Equal(t, "办结后", list[1].WaitsFor)
	require.True(t, list[1].At.IsZero())
	require.Equal(t, admissionCase+` 2026年9月18日 {"phone":"1"}`+"\n"+second+` 2026年9月18日 {"phone":"1"}`,
		wordText(t, clerk.Do(http.MethodGet, file+","+second+","+second, nil)))
	require.Equal(t, admissionCase+" 2026年9月18日 {}", wordText(t, w.As("member").Do(http.MethodGet, file, nil)),
		"a kind never gets a hidden field")

	servertest.RefusedWith(t, clerk.Do(http.MethodGet, file+"&id=2", nil), 409, "document.not_yet")
	servertest.RefusedWith(t, clerk.Do(http.MethodGet, file+"&id=3", nil), 404, "document.not_found")
	servertest.RefusedWith(t, clerk.Do(http.MethodGet, "/documents/guess/docx?case="+admissionCase, nil), 404,
		"document.kind")
	require.Equal(t, http.StatusNotFound, w.As("member").Do(http.MethodGet, file+","+second, nil).Code,
		"one case that he may not see refuses all")
	servertest.RefusedWith(t, w.As("operator").Do(http.MethodGet, file, nil), 403, "slip.reader")
	require.Empty(t, servertest.Read[caseapi.DocumentList](t,
		w.As("operator").Do(http.MethodGet, "/documents?case="+admissionCase, nil)).Items)
}

func TestADownloadIsNamedAfterItsOnlyDocumentOrItsKind(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.App.Cases.DocumentKinds = []document.Kind{slips()}
	both := admissionCase + "," + w.FileCase(servertest.SampleCase())
	for numbers, name := range map[string]string{admissionCase: admissionCase + " 便条.docx", both: "便条.docx"} {
		r := w.As("clerk").Do(http.MethodGet, "/documents/slip/docx?case="+numbers, nil)
		_, params, err := mime.ParseMediaType(r.Header().Get("Content-Disposition"))
		require.NoError(t, err)
		require.Equal(t, name, params["filename"])
	}
}

func TestADistrictReplacesATemplate(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	admin, clerk := w.As("admin"), w.As("clerk")
	changed := func(after time.Duration) {
		w.After(time.Minute)
		w.AppendEvents(admissionCase, procedure.NewEvent(procedure.TaskRead, w.Now.Add(after), procedure.SystemEngine,
			"", procedure.Tasked{Task: w.TaskID}))
	}
	changed(-time.Second)
	kind := func() caseapi.DocumentKind {
		return servertest.Read[caseapi.DocumentTemplates](t,
			admin.Do(http.MethodGet, "/document-templates", nil)).Kinds[0]
	}
	const body = "本区式样 {{办理情况}}{{#栏目}}{{内容}}{{/栏目}}{{#意见}}{{内容}}{{/意见}}"
	own := wordFile(t, body)

	r := admin.Roll(approvalPath, "表.docx", wordFile(t, body+"{{申请人}}"), nil)
	servertest.RefusedWith(t, r, 422, "template.unknown")
	require.Contains(t, r.Body.String(), "{{申请人}}")
	servertest.RefusedWith(t, admin.Roll(approvalPath, "表.docx", wordFile(t, "{{表名}}"), nil), 422, "template.missing")
	servertest.RefusedWith(t, admin.Roll("/districts/HC/document-templates/approval", "表.docx", own, nil), 404,
		"template.no_district")
	servertest.RefusedWith(t, admin.Do(http.MethodDelete, approvalPath, nil), 409, "template.builtin")
	servertest.RefusedWith(t, admin.Do(http.MethodGet, approvalPath+"/docx?version=1", nil), 404, "template.version")
	require.Contains(t,
		servertest.Read[caseapi.DocumentSample](t, admin.Roll(approvalPath+"/check", "表.docx", own, nil)).HTML,
		"9,600.00 元",
	)
	require.Empty(t, kind().Versions, "neither a refusal nor a check stores anything")

	issued := wordText(t, clerk.Do(http.MethodGet, approvalFile, nil))
	require.Equal(t, http.StatusOK, admin.Roll(approvalPath, "表.docx", own, nil).Code)
	require.Equal(t, body, wordText(t, admin.Do(http.MethodGet, approvalPath+"/docx?version=1", nil)))
	require.Equal(t, issued, wordText(t, clerk.Do(http.MethodGet, approvalFile, nil)), "what was issued stays")
	require.True(t, servertest.Read[caseapi.DocumentList](t,
		clerk.Do(http.MethodGet, "/documents?case="+admissionCase, nil)).Items[0].NewerTemplate)
	require.Contains(t, wordText(t, clerk.Do(http.MethodGet, approvalFile+"&current=true", nil)), "本区式样")

	changed(-time.Second)
	require.Equal(t, http.StatusOK, admin.Do(http.MethodDelete, approvalPath, nil).Code)
	require.Contains(t, wordText(t, clerk.Do(http.MethodGet, approvalFile, nil)), "本区式样", "it was in force at the act")
	changed(0)
	require.Contains(t, wordText(t, clerk.Do(http.MethodGet, approvalFile, nil)), "各方意见")
	require.Len(t, kind().Versions, 2)

	log := w.As("auditor").Do(http.MethodGet, "/deeds?kind=template", nil).Body.String()
	require.Equal(t, []int{1, 1}, []int{strings.Count(log, "更换文书模板"), strings.Count(log, "恢复内置的文书模板")})
	err := w.AddDocumentTemplate(t.Context(), document.TemplateVersion{
		District: "XW",
		Kind:     "approval",
		Version:  2,
	}, nil, record.AuditEntry{})
	require.Equal(t, "template.moved", procedure.AsError(err).Code)
}

func TestEachPaperKeepsItsOwnNumber(t *testing.T) {
	t.Parallel()
	const receiptPath = "/districts/XW/document-templates/receipt"
	w := votetest.New(t)
	admin := w.As("admin")
	issue := func() string {
		w.After(time.Minute)
		w.Record(servertest.PollNumber, procedure.ReceiptIssued, procedure.Issued{Receipt: "1", Text: "予以拒绝"})
		return wordText(t,
			w.As("director").Do(http.MethodGet, "/documents/receipt/docx?case="+servertest.PollNumber, nil))
	}
	require.NotContains(t, issue(), "〔", "the plain template takes no number")

	redHead := admin.Do(http.MethodGet, receiptPath+"/docx?red_head=true", nil).Body.Bytes()
	require.Contains(t,
		servertest.Read[caseapi.DocumentSample](t, admin.Roll(receiptPath+"/check", "红头.docx", redHead, nil)).HTML,
		"示例社区〔2026〕1号",
	)
	servertest.Expect(t, http.StatusOK, admin.Roll(receiptPath, "红头.docx", redHead, nil))
	w.After(time.Minute)
	w.Record(servertest.PollNumber, procedure.ReceiptIssued, procedure.Issued{Receipt: "1", Text: "予以拒绝"})
	audited := wordText(t,
		w.As("auditor").Do(http.MethodGet, "/documents/receipt/docx?case="+servertest.PollNumber, nil))
	require.Contains(t, audited, "槐荫社区〔2026〕　号", "who only looks takes no number")
	first := issue()
	require.Regexp(t, `^槐荫社区居民委员会文件\n槐荫社区〔2026〕1号 \| 签发人：\S+\n`, first)
	require.Equal(t, first,
		wordText(t, w.As("auditor").Do(http.MethodGet, "/documents/receipt/docx?case="+servertest.PollNumber, nil)))
	require.Contains(t, issue(), "槐荫社区〔2026〕2号")

	servertest.Expect(t, http.StatusOK,
		admin.Roll(receiptPath, "函.docx", wordFile(t, "{{发文字号：槐居函}} {{回执编号}}{{正文}}{{社区}}"), nil))
	require.Contains(t, issue(), "槐居函〔2026〕1号")
	servertest.RefusedWith(t, admin.Do(http.MethodGet, approvalPath+"/docx?red_head=true", nil), 404,
		"template.version")
}

func TestATemplateThatABrowserCannotPrintIsOfferedAsWordOnly(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	file, err := markup.Compile("星办发〔2026〕1号\n{{办理情况}}{{#栏目}}{{内容}}{{/栏目}}{{#意见}}{{内容}}{{/意见}}")
	require.NoError(t, err)
	file.Sections[0].Body.Kids[0].Add(docx.New("w:r").Add(docx.New("w:drawing").Add(docx.New("wp:anchor"))))
	isWordOnly := func() bool {
		return servertest.Read[caseapi.DocumentList](t,
			w.As("clerk").Do(http.MethodGet, "/documents?case="+admissionCase, nil)).Items[0].WordOnly
	}
	require.False(t, isWordOnly())

	stored := document.TemplateVersion{
		District: "XW",
		Kind:     "approval",
		Version:  1,
		Name:     "红头.docx",
		At:       w.Now.AddDate(-1, 0, 0),
	}
	require.NoError(t, w.AddDocumentTemplate(t.Context(), stored, file.Bytes(), record.AuditEntry{}))
	require.True(t, isWordOnly(), "it is derived from the stored file, whenever that was uploaded")
	require.Contains(t,
		w.As("clerk").Do(http.MethodGet, "/documents/approval/html?case="+admissionCase, nil).Body.String(),
		`<div class="limits">`,
	)

	uploaded := servertest.Read[document.TemplateVersion](t,
		w.As("admin").Roll(approvalPath, "红头.docx", file.Bytes(), nil)).Review
	require.Equal(t, []string{"浮动的图片、文本框或线条"}, uploaded.WordOnly)
	require.Len(t, uploaded.Notes, 1, "the typed number")
}

func TestDocumentsJoinTheArchive(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	bulk := slips()
	bulk.NoArchive = true
	w.App.Cases.DocumentKinds = append(w.App.Cases.DocumentKinds, bulk)

	export := func(body string) *archive.Archive {
		r := w.As("auditor").Do(http.MethodPost, "/cases/"+servertest.PollNumber+"/archive.zip", body)
		require.Equal(t, http.StatusOK, r.Code, r.Body.String())
		a, err := archive.Open(bytes.NewReader(r.Body.Bytes()), int64(r.Body.Len()), "")
		require.NoError(t, err)
		return a
	}

	const name = archive.Papers + "001.docx"
	whole := export(`{}`)
	attachment, err := whole.Attachments[name]()
	require.NoError(t, err)

	word, err := io.ReadAll(attachment)
	require.NoError(t, err)
	require.Contains(t, documenttest.TextOf(t, word), "示例-郑八")
	require.Contains(t, string(whole.Texts["目录.txt"]), "审批表.docx")
	require.NotContains(t, string(whole.Texts["目录.txt"]), "便条")
	require.Equal(t, []string{name}, export(`{"black_out":true}`).RemovedAttachments(),
		"a Word file cannot be redacted")
}

func TestIssuedPapersKeepTheNameOfTheirDay(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	w.Record(servertest.PollNumber, procedure.ReceiptIssued, procedure.Issued{Receipt: "1", Text: "予以拒绝"})
	w.Later(time.Hour)
	servertest.Expect(t, http.StatusOK, w.As("admin").Do(http.MethodPut, "/units/0101", `{"name":"书香社区"}`))
	require.Contains(t,
		wordText(t, w.As("director").Do(http.MethodGet, "/documents/receipt/docx?case="+servertest.PollNumber, nil)),
		"槐荫社区居民委员会（盖章）",
	)
}
