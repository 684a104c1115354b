package purchases

import (
	"archive/zip"
	"bytes"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/procedure"
	"gongzhi/server/purchases/tenders"
	"gongzhi/test/sim"
)

// TestPaperInvariantsNoticeFaults reads the documents of a new purchase without a fault, and then with
// one for each rule.
func TestPaperInvariantsNoticeFaults(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		w := s.W
		c := sim.MustFile(s.Clerk(), "purchase", s.belowLimitForm())
		c.CheckPapers(s.Clerk())
		require.Empty(t, w.Violations)
		require.Positive(t, w.Coverage[sim.PaperFilled])
		require.Positive(t, w.Coverage[sim.PaperAwaited])

		check, sound := func() { c.CheckPapers(s.Clerk()) }, w.Program.Handler
		for rule, f := range map[string]sim.PlantedFault{
			"paper.refused":  {On: "/docx", Status: http.StatusNotFound},
			"paper.unfilled": {On: "/docx", From: "word/document", To: "word/elsewise"},
			"paper.awaited":  {On: "/docx", From: "not_yet", To: "private"},
		} {
			require.Contains(t, sim.ViolationsWithFault(c, f, check), rule)
		}
		// only the first list is emptied
		sim.PlantedFault{On: "/documents ", Additionally: func(*sim.Case) { w.Program.Handler = sound }}.Plant(c)
		sim.PlantedFault{On: "/documents ", From: `(?s).+`, To: `{}`}.Plant(c)
		require.Contains(t, sim.ViolationsOf(w, check), "paper.unlisted")
	})
}

// paper returns the text of a document as the clerk reads it. query may add an id.
func (s *ScriptedTender) paper(c *sim.Case, kind, query string, words ...string) string {
	s.Helper()
	return sim.RequireWords(
		s.T,
		documenttest.TextOf(s, s.Clerk().Get("/documents/purchase."+kind+"/docx?case="+c.Number+query).Must().Body),
		words...,
	)
}

// draft returns the text of a document that is filled with unsent fields.
func (s *ScriptedTender) draft(kind, stage string, form sim.Object, words ...string) string {
	s.Helper()
	s.Task(s.C, stage)
	var made tenders.DraftedDocument
	s.Clerk().Post("/cases/"+s.C.Number+"/document-drafts", sim.Object{
		"kind":  "purchase." + kind,
		"stage": stage,
		"form":  form,
	}).Into(&made)
	return sim.RequireWords(s.T, documenttest.TextOf(s, made.Word), append(words, "草稿")...)
}

// exported returns the index of the case's archive, and all its text files joined.
func (s *ScriptedTender) exported(redacted bool) (index, texts string) {
	s.Helper()
	body := s.Clerk().Post("/cases/"+s.C.Number+"/archive.zip", sim.Object{"black_out": redacted}).Must().Body
	files, err := zip.NewReader(bytes.NewReader(body), int64(len(body)))
	require.NoError(s, err)

	for _, f := range files.File {
		r, err := f.Open()
		require.NoError(s, err)
		content, err := io.ReadAll(r)
		require.NoError(s, err)
		if strings.HasSuffix(f.Name, "目录.txt") {
			index = string(content)
		}
		if strings.HasSuffix(f.Name, ".txt") {
			texts += string(content)
		}
	}

	return index, texts
}

func TestPurchasePapers_FollowTheRecord(t *testing.T) {
	PlayTender(t, func(script *ScriptedTender) {
		script.open(sim.Object{"open_at": "09:30"})
		published := script.paper(script.C, "solicitation", "&id=1-1", "招标文件", "价格 | 15", "扣除 10%",
			"09:30", "视为串通", "合同草案")
		require.NotContains(t, published, "草稿")
		visitor, issued := script.W.Stranger("visitor"), "//gys/cg/"+script.C.Number+"/ws/purchase."
		require.Equal(t, published, documenttest.TextOf(t, visitor.Get(issued+"solicitation/1-1").Must().Body))
		require.Contains(t, script.page(0), "/ws/purchase.solicitation/1-1")

		opening := script.paper(script.C, "opening", "", "共 3 家", "2,480,000.00", "2,560,000.00")
		script.paper(script.C, "score_sheet", "", "草稿", "示例-邻里家政")
		report := scriptedReport(func(sim.Object, []sim.Object) {})
		script.draft("report", "report", report, "评标报告", "第 1 名：示例-安康养老（52110108MJ01234562），报价 2,390,000.00 元",
			"评五 | 采购人代表")
		require.NotContains(t, script.paper(script.C, "report", ""), "评五", "a draft stores nothing")
		script.Answer(script.C, "report", "submit", report).Must()
		require.NotContains(t, script.paper(script.C, "report", "", "第 3 名：示例-邻里家政"), "草稿")
		script.paper(script.C, "score_summary", "", "91.00")

		script.Answer(script.C, "decide", "agree", nil).Must()
		script.paper(script.C, "award_letter", "", "草稿")
		counsel := script.W.Actor(script.Street, procedure.StreetCounsel)
		counsel.Get("/documents/purchase.solicitation/docx?case=" + script.C.Number).Must()
		for kind, code := range map[string]string{
			"opening":       "private",
			"score_sheet":   "private",
			"score_summary": "private",
			"report":        "private",
			"award_letter":  "not_yet",
		} {
			script.Refused(counsel.Get("/documents/purchase."+kind+"/docx?case="+script.C.Number), "document."+code)
		}
		script.Refused(counsel.Post("/cases/"+script.C.Number+"/document-drafts", sim.Object{
			"kind":  "purchase.award_letter",
			"stage": "result",
		}), "document.not_yet")
		require.Equal(t, http.StatusNotFound, script.firms[1].Get(issued+"award_letter/1-1").Status)

		script.Answer(script.C, "result", "publish", nil).Must()
		script.paper(script.C, "award_letter", "", "中标通知书", "人民币贰佰叁拾玖万元整", script.Task(script.C, "signed").Day[:4]+"年")
		script.firms[1].Get(issued + "award_letter/1-1").Must()
		require.Equal(t, http.StatusNotFound, script.firms[0].Get(issued+"award_letter/1-1").Status,
			"its namesake has lost")
		script.Answer(script.C, "signed", "declined", nil).Must()
		script.award(script.C)
		script.paper(script.C, "award_letter", "&id=1-1", "已作废：供应商未签订合同", "2,390,000.00")
		require.NotContains(t, script.paper(script.C, "award_letter", "&id=1-2", "2,480,000.00"), "作废")

		letter, challenge := script.challenge("业绩分算错了。")
		script.Clerk().Post("/cases/"+script.C.Number+"/letters/"+letter.ID, sim.Object{}).Must()
		script.Answer(challenge, "answer", "object", nil).Must()
		script.paper(challenge, "challenge_reply", "", "业绩分算错了。", "意见见附件。", "质疑不成立。", "15 个工作日内", "财政局书面投诉")
		reply := "/gys/cg/" + challenge.Number + "/ws/purchase.challenge_reply/reply"
		require.Contains(t, script.page(0), reply)
		script.firms[0].Get("/" + reply).Must()
		require.Equal(t, http.StatusNotFound, script.firms[1].Get("/"+reply).Status)

		script.Task(script.C, "signed")
		from := script.W.Today().AddDays(1)
		signing := sim.Object{
			"signed_on":   script.W.Today().String(),
			"from":        from.String(),
			"contract_no": "HT-7",
			"parts":       []sim.Object{{"day": script.C.Form()["until"], "price": 248_000_000}},
		}
		script.draft("contract", "signed", signing, "HT-7", "91350100M000100Y43", "第 1 期", "贰佰肆拾捌万元整")
		script.Answer(script.C, "signed", "submit", signing).Must()
		require.NotContains(t, script.paper(script.C, "contract", "", "HT-7"), "草稿")
		require.Equal(t, http.StatusNotFound, visitor.Get(issued+"contract/1-2").Status)
		script.Answer(script.C, "contract_notice", "publish", nil).Must()
		visitor.Get(issued + "contract/1-2").Must()
		require.Equal(t, opening, script.paper(script.C, "opening", ""))
		require.Equal(t, published, script.paper(script.C, "solicitation", ""), "the term has moved since")

		book := script.ContractOf(script.C)
		script.paper(script.C, "acceptance", "", "草稿", "□合格")
		script.W.Advance(from.AddDays(1).Start().Add(9 * time.Hour))
		script.Clerk().Post("/contracts/"+book.ID+"/entries", sim.Object{
			"acceptance": sim.Object{
				"milestone": 1,
				"day":       script.W.Today().String(),
				"asked":     20,
				"satisfied": 18,
				"opinion":   "送餐常常晚到",
				"items":     []sim.Object{{"item": 1, "verdict": "reduced", "fen": 200_000_000, "why": "少了助浴"}},
			},
		}).Must()
		script.paper(script.C, "acceptance", "", "减价接收 | 2,000,000.00 | 少了助浴", "送餐常常晚到")
		script.Clerk().Post("/contracts/"+book.ID+"/entries", sim.Object{"undo": sim.Object{"seq": 2, "why": "登记有误"}}).
			Must()
		script.paper(script.C, "acceptance", "&id="+book.ID+"-2", "已作废")

		secrets := []string{
			"密封的报价：2,390,000.00 元", "业绩分算错了。", "每日送餐。", "第 1 次采购第 1 份：示例-", "采购预算：2,600,000.00 元", "年度资金：",
		}
		index, texts := script.exported(false)
		sim.RequireWords(t, index, "合同 HT-7 的台账", "质疑答复函.docx", "评标报告.docx", "招标文件.docx")
		sim.RequireWords(t, texts, secrets...)
		index, texts = script.exported(true)
		require.NotContains(t, index, "安康养老的报价")
		for _, secret := range secrets {
			require.NotContains(t, texts, secret)
		}
	})
}

func TestPurchasePapers_OfAFailedRoundStay(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.open(nil)
		s.Answer(s.C, "report", "submit", unscoredReport(func(_ sim.Object, o []sim.Object) {
			o[0]["void"], o[0]["proof"] = true, "没有盖章"
		})).Must()
		require.True(t, s.C.At("again"))
		sim.RequireWords(t, s.page(0), "终止公告", "有效的投标不足，仅 2 家")
		failed := s.paper(s.C, "report", "&id=1", "有效响应仅 2 家，数量不足", "响应无效：没有盖章")
		from := s.W.Today().AddDays(70).String()
		s.Answer(s.C, "again", "submit", sim.Object{"start": s.W.Today().String(), "from": from, "need": "只送餐。"}).Must()
		s.passReviews()
		s.Task(s.C, "start")
		s.paper(s.C, "solicitation", "&id=draft", "草稿", "只送餐。")
		s.Answer(s.C, "start", "publish", sim.Object{"open": s.W.Today().AddDays(30).String()}).Must()
		s.Answer(s.C, "change", "publish", sim.Object{"change": "响应文件一式三份。"}).Must()

		s.paper(s.C, "solicitation", "&id=1-1", "已作废", "送餐、助浴。", "价格 | 15")
		s.paper(s.C, "solicitation", "&id=2-1", "已更正", "只送餐。")
		s.paper(s.C, "solicitation", "&id=2-2", "（第 2 次）", "响应文件一式三份。")
		require.Equal(t, failed, s.paper(s.C, "report", ""))

		s.firms[0].Upload("//gys/cg/"+s.C.Number+"/offer", map[string]string{
			"price":     "2111111",
			"statement": "第二次的方案",
		}).Must()
		_, texts := s.exported(false)
		require.Contains(t, texts, "密封的报价：2,480,000.00 元")
		require.NotContains(t, texts, "2,111,111", "the second round is still sealed")
	})
}
