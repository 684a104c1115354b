package purchases

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	purchaseapi "gongzhi/features/purchases/api"
	"gongzhi/internal/cases"
	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// scriptedTender plays one tender through the API, step by step.
type scriptedTender struct {
	*testing.T
	w       *sim.World
	c       *sim.Case
	street  string
	firms   []*sim.Client
	filing  sim.Object                    // further fields of the application
	answers func(stage string) *sim.Actor // nil, or a result of nil: any holder of the post

	returnsDocuments bool // each offer includes the buyer's documents, unchanged
	oneContact       bool // the online bidders name the same contact person
}

var scriptedFirms = []struct {
	name, code, price string
	fen               int64
}{{"示例-安康养老", "91350100M000100Y43", "2480000", 248_000_000}, {"示例-安康养老", "52110108MJ01234562", "2390000", 239_000_000}}

func playTender(t *testing.T, script func(s *scriptedTender)) {
	t.Helper()
	t.Parallel()
	model := sim.Model{Name: "script", Kinds: []procedure.Kind{"purchase", "purchase-challenge", "purchase-complaint"}}
	r := sim.PlayScript(t, sim.ScriptSeed, model, func(w *sim.World) {
		script(&scriptedTender{T: t, w: w, street: w.Streets[0].Code})
	})
	require.NotEmpty(t, r.Cases, "no case was filed")
}

func (s *scriptedTender) clerk() *sim.Actor { return s.w.Actor(s.street, procedure.StreetOffice) }

// task waits, day by day, until a stage of a case is open.
func (s *scriptedTender) task(c *sim.Case, stage string) cases.TaskView {
	s.Helper()
	for range 60 {
		s.w.Observe()
		if c.At(stage) {
			return sim.OpenTask(c, stage)
		}
		s.w.Advance(s.w.Today().End().Add(9 * time.Hour))
	}
	s.Fatalf("%s never came to %s", c.Number, stage)
	return cases.TaskView{}
}

// answer waits for a stage and answers it; with fields, it sends the whole form too.
func (s *scriptedTender) answer(c *sim.Case, stage string, answer procedure.Answer, fields sim.Object) *sim.Response {
	s.Helper()
	s.task(c, stage)
	if demanded := demandedFields(stage); demanded != nil && c.Form()["version"] != nil {
		fields = sampleform.Override(demanded, fields)
	}
	r := sim.Reply{Opinion: "意见见附件。", Form: sim.WholeForm(c, fields), Attach: true}
	if s.answers != nil {
		r.By = s.answers(stage)
	}
	return sim.SendAnswer(c, stage, answer, r)
}

func (s *scriptedTender) refused(r *sim.Response, code string) {
	s.Helper()
	require.True(s, r.Says(code), "%s", r)
}

// purchaseForm returns the sample purchase for the street's first community, with some fields replaced.
func (s *scriptedTender) purchaseForm(fields sim.Object) sim.Object {
	return sampleform.Override(sampleform.Purchase(s.w.Today(), s.w.CommunitiesOf(s.street)[0].Code), fields)
}

// belowLimitForm returns a purchase below the limit of government procurement.
func (s *scriptedTender) belowLimitForm() sim.Object {
	return s.purchaseForm(sim.Object{
		"title":   "助浴服务",
		"item":    "助浴",
		"need":    "每周一次。",
		"budget":  5_000_000,
		"channel": "below_limit",
	})
}

// prepare files a purchase, and plays it until its notice is due. An urgent one announces no intention.
func (s *scriptedTender) prepare(form sim.Object) {
	s.c = sim.MustFile(s.clerk(), "purchase", form)
	if s.isSecondVersion() {
		s.answer(s.c, "need", "submit", s.needFields(nil)).Must()
		s.answer(s.c, "funding", "accept", nil).Must()
		s.passReviews()
		s.task(s.c, "start")
		return
	}

	s.answer(s.c, "need", "submit", sim.Object{
		"survey": s.w.Today().String(),
		"asked":  []string{"甲", "乙", "丙"},
		"heard":  "已采纳。",
	}).Must()

	s.answer(s.c, "funding", "accept", nil).Must()
	s.answer(s.c, "counsel", "agree", nil).Must()
	if form["urgent"] != true {
		s.answer(s.c, "intent", "publish", nil).Must()
	}

	s.answer(s.c, "general", "agree", nil).Must()
	s.answer(s.c, "focused", "agree", nil).Must()
	s.task(s.c, "start")
}

func (s *scriptedTender) isSecondVersion() bool { return s.c.Form()["version"] != nil }

// needFields returns the answer to the need of version 2, with one factor of 80 points, and some fields replaced.
func (s *scriptedTender) needFields(fields sim.Object) sim.Object {
	return sampleform.Override(sim.Object{
		"survey":    s.w.Today().String(),
		"asked":     []string{"甲", "乙", "丙"},
		"heard":     "已采纳。",
		"weight":    20,
		"deduction": 10,
		"criteria":  oneFactor("每缺一个方面扣 10 分"),
	}, fields)
}

func oneFactor(standard string) []sim.Object {
	return []sim.Object{{"name": "服务方案", "most": 80, "standard": standard}}
}

// bidOnline has one of scriptedFirms register and hand in an offer.
func (s *scriptedTender) bidOnline(i int, price string) {
	f := scriptedFirms[i]
	firm, contact := s.w.Stranger(f.code), "示例-联系人"+f.code[:2]
	if s.oneContact {
		contact = "示例-岑联"
	}

	firm.PostForm("//gys/register", url.Values{
		"code":     {f.code},
		"name":     {f.name},
		"contact":  {contact},
		"phone":    {"010-555" + f.price},
		"password": {"Nuanyang-2026-x"},
		"again":    {"Nuanyang-2026-x"},
	}).Must()

	firm.Upload("//gys/unit", map[string]string{"cg": s.c.Number}, sim.File{
		Field:   "files",
		Name:    "授权.txt",
		Content: []byte(f.code),
	}).Must()

	firm.Upload(
		"//gys/cg/"+s.c.Number+"/offer",
		map[string]string{"price": price, "statement": "每日送餐。"},
		s.offerFiles(firm, f.code)...,
	).Must()
	s.firms = append(s.firms, firm)
}

// award confirms the first in the ranking, and publishes the result.
func (s *scriptedTender) award(c *sim.Case) {
	s.answer(c, "decide", "agree", nil).Must()
	s.answer(c, "result", "publish", nil).Must()
}

// registerContract registers the contract that is awaited, with some of its terms replaced.
func (s *scriptedTender) registerContract(terms sim.Object) *sim.Response {
	var awaited []struct{ Terms sim.Object }
	s.clerk().Get("/contracts/awaited").Into(&awaited)
	return s.clerk().Post("/contracts", sampleform.Override(awaited[0].Terms, terms))
}

// entriesOf returns the path of the entries of a contract that has been registered.
func entriesOf(registered *sim.Response) string {
	var book struct{ ID string }
	registered.Into(&book)
	return "/contracts/" + book.ID + "/entries"
}

// open goes from the filing to the opening: two namesakes bid online, and a third supplier on paper.
func (s *scriptedTender) open(scoring sim.Object) {
	w, today := s.w, s.w.Today()
	sim.FillPurchasePosts(s.w, s.street)
	form := s.purchaseForm(sim.Object{
		"from":    today.AddDays(-200).String(),
		"until":   today.AddDays(100).String(),
		"budget":  260_000_000,
		"channel": "tender",
		"need":    "送餐、助浴。",
	})

	maps.Copy(form, s.filing)
	_, r := w.File(s.clerk(), "purchase", form)
	s.refused(r, "purchase.term_early")
	form["from"], form["until"] = today.AddDays(50).String(), today.AddDays(350).String()
	s.prepare(form)
	scoring["open"] = w.Today().AddDays(30).String()
	s.answer(s.c, "start", "publish", scoring).Must()
	for i, f := range scriptedFirms {
		s.bidOnline(i, f.price)
	}

	paper := sim.Object{"name": "示例-邻里家政", "price": 256_000_000, "passed": true}
	s.refused(s.answer(s.c, "open", "submit", sim.Object{
		"bidders": []sim.Object{{"name": "示例-安康养老", "passed": true}, paper},
	}), "purchase.ambiguous")

	s.answer(s.c, "open", "submit", sim.Object{
		"bidders": []sim.Object{
			{"name": "示例-安康养老", "code": scriptedFirms[0].code, "passed": true},
			{"name": "示例-安康养老", "code": scriptedFirms[1].code, "passed": true},
			paper,
		},
	}).Must()
}

// offerFiles are a supplier's own plan and, where a script asks for it, what the buyer has published.
func (s *scriptedTender) offerFiles(firm *sim.Client, code string) []sim.File {
	files := []sim.File{{Field: "files", Name: "方案.txt", Content: []byte("方案" + code)}}
	if s.returnsDocuments {
		link := regexp.MustCompile(`/gys/cg/[^"]+/ws/[^"]+`).FindString(s.public("/cg/" + s.c.Number))
		files = append(files, sim.File{Field: "files", Name: "招标文件.docx", Content: firm.Get("/" + link).Must().Body})
	}
	return files
}

func scriptedReport(change func(report sim.Object, offers []sim.Object)) sim.Object {
	offers := []sim.Object{{"name": "示例-邻里家政", "price": 256_000_000, "points": "380"}}
	for _, f := range scriptedFirms {
		offers = append(offers, sim.Object{"name": f.name, "code": f.code, "price": f.fen, "points": "380"})
	}

	report := sim.Object{
		"offers": offers,
		"judges": []sim.Object{
			{"name": "评一", "expert": true},
			{"name": "评二", "expert": true},
			{"name": "评三", "expert": true},
			{"name": "评四", "expert": true},
			{"name": "评五"},
		},
	}

	change(report, offers)
	return report
}

// settledAt are the fields that the clerk's form shows read-only at a stage.
func (s *scriptedTender) settledAt(stage string) (settled []string) {
	var detail struct {
		Tasks []struct {
			Stage string
			UI    struct{ Settled []string }
		}
	}

	s.task(s.c, stage)
	require.NoError(s, json.Unmarshal(s.clerk().Get("/cases/"+s.c.Number).Must().Body, &detail))
	for _, task := range detail.Tasks {
		if task.Stage == stage {
			settled = append(settled, task.UI.Settled...)
		}
	}

	require.NotEmpty(s, settled)
	return settled
}

func (s *scriptedTender) page(firm int) string {
	return string(s.firms[firm].Get("//gys/cg/" + s.c.Number).Must().Body)
}

// challenge sends a 质疑 of the result, and returns its case.
func (s *scriptedTender) challenge(points string) (purchaseapi.SupplierLetter, *sim.Case) {
	require.Equal(
		s,
		http.StatusSeeOther,
		s.firms[0].PostForm("//gys/cg/"+s.c.Number+"/letter",
			url.Values{"about": {"outcome"}, "points": {points}}).Status,
	)
	s.w.Observe()
	var letters []purchaseapi.SupplierLetter
	s.clerk().Get("/cases/" + s.c.Number + "/letters").Into(&letters)
	last := letters[len(letters)-1]
	require.Contains(s, string(s.clerk().Get("/tasks").Must().Body), last.Case+".", "it is on the clerk's desk")
	return last, s.w.Case(last.Case)
}

func TestTenderFromTheNoticeToTheContract(t *testing.T) {
	playTender(t, func(script *scriptedTender) {
		script.open(sim.Object{"weight": 15, "deduction": 10})
		require.Contains(t, script.page(0), "价格 15 分")
		require.Subset(t, script.settledAt("report"), []string{"weight", "deduction", "criteria"})
		script.refused(script.answer(script.c, "report", "submit", scriptedReport(func(_ sim.Object, o []sim.Object) {
			o[1]["price"] = 230_000_000
		})), "purchase.price")
		script.refused(script.answer(script.c, "report", "submit", scriptedReport(func(r sim.Object, _ []sim.Object) {
			r["weight"] = 20
		})), "purchase.scoring_fixed")
		script.answer(script.c, "report", "submit", scriptedReport(func(sim.Object, []sim.Object) {})).Must()
		require.Contains(t, script.c.Form()["ranking"], "1. 示例-安康养老（52110108MJ01234562） 2,390,000.00 元",
			"the report was sent without it")
		head := script.w.Actor(script.street, procedure.StreetHead)
		for _, path := range []string{
			"/tasks",
			"/tasks/" + script.task(script.c, "decide").ID,
			"/cases/" + script.c.Number,
		} {
			require.Contains(t, string(head.Get(path).Must().Body),
				"第 1 名候选供应商：示例-安康养老（52110108MJ01234562），报价 2,390,000.00 元", path)
		}
		require.NotContains(t, string(script.w.Auditor.Get("/cases/"+script.c.Number).Must().Body), "第 1 名候选供应商：")
		script.answer(script.c, "decide", "agree", nil).Must()
		_, early := script.challenge("评分有误。")
		script.answer(early, early.OpenTasks()[0].Stage, "refuse", nil).Must()
		require.Contains(t, script.page(0), "可以在法定期限内再提出")
		require.Contains(t, string(script.clerk().Get("/cases/"+script.c.Number+"/archive").Must().Body), early.Number)
		script.answer(script.c, "result", "publish", nil).Must()

		lastDay := sim.AddWorkingDays(script.w.Today(), 8)
		script.w.Advance(lastDay.End().Add(-time.Hour))
		letter, timely := script.challenge("评分有误。")
		script.w.Advance(lastDay.End().Add(10 * time.Hour))
		require.False(t, script.c.At("signed"), "nobody has pressed anything")
		script.clerk().Post("/cases/"+script.c.Number+"/letters/"+letter.ID, sim.Object{"holds": false}).Must()
		script.w.Observe()
		require.True(t, timely.At("answer"))
		require.False(t, script.c.At("signed"))
		script.refused(script.answer(timely, "answer", "compensate", nil), "remedy.ruling")
		script.answer(timely, "answer", "object", nil).Must()
		answered := script.w.Today()

		script.w.Advance(answered.AddDays(2).Start().Add(9 * time.Hour))
		letter, late := script.challenge("评分有误。")
		require.NotEqual(t, timely.Number, late.Number, "the same words after the answer are a new letter")
		require.Len(t, letter.Notes, 1)
		script.refused(script.clerk().Post("/cases/"+script.c.Number+"/letters/"+letter.ID, sim.Object{}),
			"remedy.late")
		require.Contains(t, string(script.clerk().Get("/tasks/"+script.task(script.c, "signed").ID).Must().Body),
			"（52110108MJ01234562），报价 2,390,000.00 元")
		signing := sim.Object{
			"signed_on": answered.String(),
			"parts":     []sim.Object{{"day": script.c.Form()["until"], "price": 239_000_000}},
		}
		script.refused(script.answer(script.c, "signed", "submit", signing), "purchase.term_early")
		signing["from"] = answered.AddDays(20).String()
		script.answer(script.c, "signed", "submit", signing).Must() // a late letter holds nothing
		script.answer(late, "dismissal", "refuse", nil).Must()
		require.Contains(t, script.page(0), "答复：意见见附件。")
		require.NotContains(t, script.page(1), "意见见附件。")

		script.answer(script.c, "contract_notice", "publish", nil).Must()
		sim.RequireWords(t, script.page(1), "供应商（乙方）：示例-安康养老\n统一社会信用代码：52110108MJ01234562", "合同金额：2,390,000.00 元",
			"合同签订日期："+answered.Long())

		var papers any
		script.clerk().Get("/cases/" + script.c.Number + "/documents").Into(&papers)
		require.Contains(t, fmt.Sprint(papers), "登记合同以后")
		entries := entriesOf(script.registerContract(sim.Object{"number": "HT-1", "pay_within": 30}))
		script.clerk().Post(entries, sim.Object{
			"termination": sim.Object{"ground": "refusal", "day": answered.String(), "why": "来函停业"},
		}).Must()
		script.w.Observe()
		require.True(t, script.c.At("termination"), "the entry in the book opens it")
		script.clerk().Get("/cases/" + script.c.Number + "/documents").Into(&papers)
		require.NotContains(t, fmt.Sprint(papers), "登记合同以后", "no certificate is awaited")
		script.refused(script.answer(script.c, "termination", "submit", sim.Object{
			"terminated_on": script.w.Today().String(),
		}), "purchase.terminated_on")
		script.answer(script.c, "termination", "submit", sim.Object{}).Must()
		require.Equal(t, answered.String(), script.c.Form()["terminated_on"])
		script.answer(script.c, "contract_filing", "submit", nil).Must()
		script.answer(script.c, "termination_notice", "publish", nil).Must()
		require.Contains(t, script.page(1), "的合同 HT-1 于"+answered.Long()+"解除",
			"the clerk's opinion does not replace the facts")
		require.NotContains(t, sim.RequireWords(t, script.page(1), "与贵单位的合同已经解除"), "贵单位成交")
	})
}
