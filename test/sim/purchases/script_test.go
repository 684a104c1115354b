package purchases

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/server/purchases/tenders"
	"gongzhi/test/sim"
)

// belowLimitForm returns a purchase below the limit of government procurement.
func (s *ScriptedTender) belowLimitForm() sim.Object {
	return s.purchaseForm(sim.Object{
		"title":   "助浴服务",
		"item":    "助浴",
		"need":    "每周一次。",
		"budget":  5_000_000,
		"channel": "below_limit",
	})
}

// bidOnline has one of ScriptedFirms register and hand in an offer.
func (s *ScriptedTender) bidOnline(i int, price string) {
	f := ScriptedFirms[i]
	firm, contact := s.W.Stranger(f.Code), "示例-联系人"+f.Code[:2]
	if s.oneContact {
		contact = "示例-岑联"
	}

	firm.PostForm("//gys/register", url.Values{
		"code":     {f.Code},
		"name":     {f.name},
		"contact":  {contact},
		"phone":    {"010-555" + f.price},
		"password": {"Nuanyang-2026-x"},
		"again":    {"Nuanyang-2026-x"},
	}).Must()

	firm.Upload("//gys/unit", map[string]string{"cg": s.C.Number}, sim.File{
		Field:   "files",
		Name:    "授权.txt",
		Content: []byte(f.Code),
	}).Must()

	firm.Upload(
		"//gys/cg/"+s.C.Number+"/offer",
		map[string]string{"price": price, "statement": "每日送餐。"},
		s.offerFiles(firm, f.Code)...,
	).Must()
	s.firms = append(s.firms, firm)
}

// registerAgain voids the book that the signing has opened, and registers the contract with some terms replaced.
func (s *ScriptedTender) registerAgain(c *sim.Case, terms sim.Object) *sim.Response {
	s.Clerk().Post(s.entriesOf(c), sim.Object{"void": sim.Object{"why": "要分项登记"}}).Must()
	return s.RegisterContract(terms)
}

// pointsForPrice returns scoring rules in which one factor has the points that the price leaves.
func pointsForPrice(weight int) sim.Object {
	factor := sim.Object{"name": "服务方案", "most": 100 - weight, "standard": "每缺一个方面扣 10 分"}
	return sim.Object{"weight": weight, "criteria": []sim.Object{factor}}
}

// open goes from the filing to the opening: two namesakes bid online, and a third supplier on paper. The
// notice may have further fields.
func (s *ScriptedTender) open(notice sim.Object) {
	w, today := s.W, s.W.Today()
	sim.FillPurchasePosts(s.W, s.Street)
	form := s.purchaseForm(sim.Object{
		"from":    today.AddDays(-200).String(),
		"until":   today.AddDays(100).String(),
		"budget":  260_000_000,
		"channel": "tender",
		"need":    "送餐、助浴。",
	})

	maps.Copy(form, s.Filing)
	_, r := w.File(s.Clerk(), "purchase", form)
	s.Refused(r, "purchase.term_early")
	form["from"], form["until"] = today.AddDays(50).String(), today.AddDays(350).String()
	if s.need == nil {
		s.need = pointsForPrice(15)
	}
	s.prepare(form)
	notice = sampleform.Override(sim.Object{"open": w.Today().AddDays(30).String()}, notice)
	s.Answer(s.C, "start", "publish", notice).Must()
	for i, f := range ScriptedFirms {
		s.bidOnline(i, f.price)
	}

	paper := sim.Object{"name": "示例-邻里家政", "price": 256_000_000, "passed": true}
	s.Refused(s.Answer(s.C, "open", "submit", sim.Object{
		"bidders": []sim.Object{{"name": "示例-安康养老", "passed": true}, paper},
	}), "purchase.ambiguous")

	s.Answer(s.C, "open", "submit", sim.Object{
		"bidders": []sim.Object{
			{"name": "示例-安康养老", "code": ScriptedFirms[0].Code, "passed": true},
			{"name": "示例-安康养老", "code": ScriptedFirms[1].Code, "passed": true},
			paper,
		},
	}).Must()
}

// offerFiles are a supplier's own plan and, where a script asks for it, what the buyer has published.
func (s *ScriptedTender) offerFiles(firm *sim.Client, code string) []sim.File {
	files := []sim.File{{Field: "files", Name: "方案.txt", Content: []byte("方案" + code)}}
	if s.returnsDocuments {
		link := regexp.MustCompile(`/gys/cg/[^"]+/ws/[^"]+`).FindString(s.Public("/cg/" + s.C.Number))
		files = append(files, sim.File{Field: "files", Name: "招标文件.docx", Content: firm.Get("/" + link).Must().Body})
	}
	return files
}

// withSheets adds to a report the sheets on which every member gives each offer the marks at its index. The last marks
// also stand for the further offers.
func withSheets(report sim.Object, marks ...int) sim.Object {
	var sheets []sim.Object
	for _, judge := range report["judges"].([]sim.Object) {
		for i, offer := range report["offers"].([]sim.Object) {
			given := fmt.Sprint(marks[min(i, len(marks)-1)])
			sheets = append(sheets, sim.Object{
				"expert": judge["name"],
				"bidder": cmp.Or(offer["code"], offer["name"]),
				"marks":  given,
				"total":  given,
			})
		}
	}
	report["sheets"] = sheets
	return report
}

// scriptedReport returns the report on the offers of open, each with 76 points beside those for its price.
func scriptedReport(change func(report sim.Object, offers []sim.Object)) sim.Object {
	return withSheets(unscoredReport(change), 76)
}

func unscoredReport(change func(report sim.Object, offers []sim.Object)) sim.Object {
	offers := []sim.Object{{"name": "示例-邻里家政", "price": 256_000_000}}
	for _, f := range ScriptedFirms {
		offers = append(offers, sim.Object{"name": f.name, "code": f.Code, "price": f.fen})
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
func (s *ScriptedTender) settledAt(stage string) (settled []string) {
	var detail struct {
		Tasks []struct {
			Stage string
			UI    struct{ Settled []string }
		}
	}

	s.Task(s.C, stage)
	require.NoError(s, json.Unmarshal(s.Clerk().Get("/cases/"+s.C.Number).Must().Body, &detail))
	for _, task := range detail.Tasks {
		if task.Stage == stage {
			settled = append(settled, task.UI.Settled...)
		}
	}

	require.NotEmpty(s, settled)
	return settled
}

func (s *ScriptedTender) page(firm int) string {
	return string(s.firms[firm].Get("//gys/cg/" + s.C.Number).Must().Body)
}

// challenge sends a 质疑 of the result, and returns its case.
func (s *ScriptedTender) challenge(points string) (tenders.SupplierLetter, *sim.Case) {
	require.Equal(
		s,
		http.StatusSeeOther,
		s.firms[0].PostForm("//gys/cg/"+s.C.Number+"/letter",
			url.Values{"about": {"outcome"}, "points": {points}}).Status,
	)
	s.W.Observe()
	var letters []tenders.SupplierLetter
	s.Clerk().Get("/cases/" + s.C.Number + "/letters").Into(&letters)
	last := letters[len(letters)-1]
	require.Contains(s, string(s.Clerk().Get("/tasks").Must().Body), last.Case+".", "it is on the clerk's desk")
	return last, s.W.Case(last.Case)
}

func TestTenderFromTheNoticeToTheContract(t *testing.T) {
	PlayTender(t, func(script *ScriptedTender) {
		script.open(nil)
		require.Contains(t, script.page(0), "价格 15 分")
		require.Subset(t, script.settledAt("report"), []string{"weight", "deduction", "criteria"})
		script.Refused(script.Answer(script.C, "report", "submit", scriptedReport(func(_ sim.Object, o []sim.Object) {
			o[1]["price"] = 230_000_000
		})), "purchase.price")
		script.Refused(script.Answer(script.C, "report", "submit", scriptedReport(func(r sim.Object, _ []sim.Object) {
			r["weight"] = 20
		})), "purchase.scoring_fixed")
		script.Answer(script.C, "report", "submit", scriptedReport(func(sim.Object, []sim.Object) {})).Must()
		require.Contains(t, script.C.Form()["ranking"], "1. 示例-安康养老（52110108MJ01234562） 2,390,000.00 元",
			"the report was sent without it")
		head := script.W.Actor(script.Street, procedure.StreetHead)
		for _, path := range []string{
			"/tasks",
			"/tasks/" + script.Task(script.C, "decide").ID,
			"/cases/" + script.C.Number,
		} {
			require.Contains(t, string(head.Get(path).Must().Body),
				"第 1 名候选供应商：示例-安康养老（52110108MJ01234562），报价 2,390,000.00 元", path)
		}
		require.NotContains(t, string(script.W.Auditor.Get("/cases/"+script.C.Number).Must().Body), "第 1 名候选供应商：")
		script.Answer(script.C, "decide", "agree", nil).Must()
		_, early := script.challenge("评分有误。")
		script.Answer(early, early.OpenTasks()[0].Stage, "refuse", nil).Must()
		require.Contains(t, script.page(0), "于法定期限内重新提出")
		require.Contains(t, string(script.Clerk().Get("/cases/"+script.C.Number+"/archive").Must().Body), early.Number)
		script.Answer(script.C, "result", "publish", nil).Must()

		lastDay := sim.AddWorkingDays(script.W.Today(), 8)
		script.W.Advance(lastDay.End().Add(-time.Hour))
		letter, timely := script.challenge("评分有误。")
		script.W.Advance(lastDay.End().Add(10 * time.Hour))
		require.NotNil(t, script.C.Waiting("remedy"), "nobody has pressed anything")
		script.Clerk().Post("/cases/"+script.C.Number+"/letters/"+letter.ID, sim.Object{}).Must()
		script.W.Observe()
		require.True(t, timely.At("answer"))
		require.NotNil(t, script.C.Waiting("remedy"))
		script.Refused(script.Answer(timely, "answer", "compensate", nil), "remedy.ruling")
		script.Answer(timely, "answer", "object", nil).Must()
		answered := script.W.Today()

		script.W.Advance(answered.AddDays(2).Start().Add(9 * time.Hour))
		letter, late := script.challenge("评分有误。")
		require.NotEqual(t, timely.Number, late.Number, "the same words after the answer are a new letter")
		require.Len(t, letter.Notes, 1)
		script.Refused(script.Clerk().Post("/cases/"+script.C.Number+"/letters/"+letter.ID, sim.Object{}),
			"remedy.late")
		require.Contains(t, string(script.Clerk().Get("/tasks/"+script.Task(script.C, "signed").ID).Must().Body),
			"（52110108MJ01234562），报价 2,390,000.00 元")
		signing := sim.Object{
			"signed_on":   answered.String(),
			"contract_no": "HT-1",
			"parts":       []sim.Object{{"day": script.C.Form()["until"], "price": 239_000_000}},
		}
		signing["from"] = answered.AddDays(20).String()
		script.Answer(script.C, "signed", "submit", signing).Must() // a late letter holds nothing
		script.Answer(late, "dismissal", "refuse", nil).Must()
		require.Contains(t, script.page(0), "答复：意见见附件。")
		require.NotContains(t, script.page(1), "意见见附件。")

		script.Answer(script.C, "contract_notice", "publish", nil).Must()
		sim.RequireWords(t, script.page(1), "供应商（乙方）：示例-安康养老\n统一社会信用代码：52110108MJ01234562", "合同金额：2,390,000.00 元",
			"合同签订日期："+answered.Long())

		var papers any
		script.Clerk().Get("/cases/" + script.C.Number + "/documents").Into(&papers)
		require.Contains(t, fmt.Sprint(papers), "purchase.acceptance")
		script.Clerk().Post(script.entriesOf(script.C), sim.Object{
			"termination": sim.Object{"ground": "refusal", "day": answered.String(), "why": "来函停业"},
		}).Must()
		script.W.Observe()
		require.True(t, script.C.At("termination"), "the entry in the book opens it")
		script.Clerk().Get("/cases/" + script.C.Number + "/documents").Into(&papers)
		require.NotContains(t, fmt.Sprint(papers), "purchase.acceptance", "no certificate is awaited")
		script.Refused(script.Answer(script.C, "termination", "publish", sim.Object{
			"terminated_on": script.W.Today().String(),
		}), "purchase.terminated_on")
		script.Answer(script.C, "termination", "publish", sim.Object{}).Must()
		require.Equal(t, answered.String(), script.C.Form()["terminated_on"])
		require.Contains(t, script.page(1), "的合同 HT-1 于"+answered.Long()+"解除",
			"the clerk's opinion does not replace the facts")
		require.NotContains(t, sim.RequireWords(t, script.page(1), "与贵单位的合同已解除"), "贵单位成交")
	})
}
