package purchases

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/sampleform"
	"gongzhi/server/purchases/tenders"
	"gongzhi/test/sim"
)

// talksUntilTheReport plays a 磋商 that closes at an hour: four suppliers bid online, of whom the last is unqualified,
// and a fifth on paper.
func (s *ScriptedTender) talksUntilTheReport() {
	sim.FillPurchasePosts(s.W, s.Street)
	s.prepare(s.purchaseForm(sim.Object{"start": s.W.Today().AddDays(10).String(), "urgent": true}))
	w, c := s.W, s.C
	day := sim.AddWorkingDays(w.Today().AddDays(21), 1)

	s.Refused(s.Answer(c, "start", "publish", sim.Object{"open": day.String(), "open_at": "25:00"}), "purchase.hour")

	s.Answer(c, "start", "publish", sim.Object{"open": day.String(), "open_at": "９点30"}).Must()
	s.Refused(s.Answer(c, "change", "publish", sim.Object{"change": "提前。", "open_at": "09:00"}),
		"purchase.closing_earlier")
	s.Answer(c, "change", "publish", sim.Object{"change": "推迟。", "open_at": "14:00"}).Must()
	w.Advance(day.Start().Add(13*time.Hour + 59*time.Minute))

	bidders := []sim.Object{{"name": "纸质家政", "price": 930_000_00, "passed": true}}
	for i := range 4 {
		firm := &sim.Supplier{Name: sim.SupplierNames[i], Code: sim.CreditCode(i)}
		s.firms = append(s.firms, signIn(w, firm))
		mustPage(s.firms[i].Upload("//gys/cg/"+c.Number+"/offer", map[string]string{
			"price":     "90万",
			"statement": "每日送餐。",
		}))
		bidders = append(bidders, sim.Object{"name": firm.Name, "code": firm.Code, "passed": i < 3})
	}

	bidders[4]["why"] = "未取得食品经营许可"
	require.Contains(s, s.page(0), day.Long()+" 14:00")
	require.False(s, c.At("open"))
	w.Advance(day.Start().Add(14*time.Hour + time.Second))
	require.True(s, c.At("open"))
	s.Answer(c, "open", "submit", sim.Object{"bidders": bidders}).Must()
}

func (s *ScriptedTender) callFinals(until time.Time, paper ...sim.Object) *sim.Response {
	if !s.C.At("final_prices") {
		s.C.Act(s.Clerk(), sim.Object{"action": "amend", "stage": "final_prices"}).Must()
	}
	return s.Answer(s.C, "final_prices", "submit", sim.Object{
		"final_day":   calendar.DateOf(until).String(),
		"final_at":    until.In(calendar.Zone).Format("15:04"),
		"final_paper": append([]sim.Object{}, paper...),
	})
}

func TestTalksWithFinalPricesAndAChallenge(t *testing.T) {
	PlayTender(t, func(script *ScriptedTender) {
		script.talksUntilTheReport()
		world, path := script.W, "//gys/cg/"+script.C.Number
		final := func(firm int, price string) *sim.Response {
			return script.firms[firm].PostForm(path+"/final", url.Values{"price": {price}})
		}
		row := func(firm int, fen int64) sim.Object {
			return sim.Object{"name": sim.SupplierNames[firm], "code": sim.CreditCode(firm), "price": fen}
		}
		report := func(offers ...sim.Object) *sim.Response {
			scored := withSheets(sim.Object{"offers": offers, "judges": threeJudges}, 70, 60, 50)
			return script.Answer(script.C, "report", "submit", scored)
		}
		first := row(0, 880_000_00)
		second := row(1, 910_000_00)
		paper := sim.Object{"name": "纸质家政", "price": 920_000_00}

		script.Refused(script.callFinals(world.Now().Add(-time.Hour)), "purchase.final_time")
		script.Refused(script.callFinals(world.Now().Add(time.Hour), sim.Object{
			"name":  sim.SupplierNames[0],
			"price": 1,
		}), "purchase.final_online")
		script.callFinals(world.Now().Add(10 * time.Minute)).Must()
		world.Advance(world.Now().Add(11 * time.Minute)) // nobody has submitted
		require.Equal(t, http.StatusConflict, final(0, "88万").Status)
		script.callFinals(world.Now().AddDate(0, 1, 0)).Must() // the wrong month
		mustPage(final(0, "88万"))
		script.callFinals(world.Now().Add(time.Hour)).Must()
		mustPage(final(1, "910,000"))
		mustPage(script.firms[2].PostForm(path+"/final/leave", url.Values{}))
		require.Equal(t, http.StatusForbidden, final(3, "1").Status)
		script.Refused(report(first, second), "purchase.final_sealed")
		require.NotContains(t, string(script.Clerk().Get("/cases/"+script.C.Number+"/offers").Body), "88000000")

		world.Advance(world.Now().Add(time.Hour))
		var check hook.Check
		script.Clerk().Post("/tasks/"+script.Task(script.C, "report").ID+"/check", sim.Object{"form": script.C.Form()}).
			Into(&check)
		require.Len(t, check.Proposed["offers"], 3, "one has left")
		require.Contains(t, fmt.Sprint(check.Proposed["offers"]), "8.8e+07")
		script.Refused(report(row(0, 870_000_00), second, paper), "purchase.final_price")
		script.Refused(report(second, paper), "purchase.offer_left_out")
		script.Refused(report(first, second, paper, row(2, 900_000_00)), "purchase.final_price")
		report(first, second, paper).Must()
		sim.RequireWords(t, script.C.Form()["final_record"].(string), "第 2 轮在网上提交 880,000.00 元", "第 2 轮在网上退出",
			"920,000.00 元，经办人在获知网上最后报价后录入")

		script.Answer(script.C, "decide", "agree", nil).Must()
		require.NotContains(t, script.page(1), "贵单位的评审结果", "nothing is published yet")
		script.Answer(script.C, "result", "publish", nil).Must()
		for firm, words := range []string{"贵单位成交", "排名：第 2 名", "已退出", "未取得食品经营许可"} {
			require.Contains(t, script.page(firm), words)
		}
		require.Contains(t, script.page(1), "得分：79.34 分") // 20 × 880,000 ÷ 910,000 + 60
		require.NotContains(t, script.page(0), "79.34")
		require.NotContains(t, script.page(0), "未取得食品经营许可")

		mustPage(script.firms[1].Upload(path+"/letter", map[string]string{"about": "outcome", "points": "业绩不实。"},
			sim.File{Field: "files", Name: "证据.txt", Content: []byte("合同复印件")}))
		world.Observe()
		var letters []tenders.SupplierLetter
		script.Clerk().Get("/cases/" + script.C.Number + "/letters").Into(&letters)
		challenge := world.Case(letters[0].Case)
		require.Equal(t, "证据.txt", challenge.Filing.Attachments[0].Name)
		script.Answer(challenge, "receipt", "accept", nil).Must()
		script.Answer(challenge, "answer", "next", nil).Must()
		require.Contains(t, script.page(1), "答复：意见见附件。")
		links := regexp.MustCompile(`href="(/gys/cg/[^"]+/files/[^"]+)"`).FindAllStringSubmatch(script.page(1), -1)
		require.Len(t, links, 2, "its own file, and that of the answer")
		require.Equal(t, "合同复印件", string(script.firms[1].Get("/"+links[0][1]).Must().Body))
		script.firms[1].Get("/" + links[1][1]).Must()
		require.Equal(t, http.StatusNotFound, script.firms[0].Get("/"+links[1][1]).Status)
		require.Contains(t, script.page(0), "成交结果已作废")
		script.award(script.C)
		require.Contains(t, script.page(1), "贵单位成交")
		require.Contains(t, script.page(0), "成交结果已作废")
	})
}

// A program that keeps its own copy of the form still sends what the second round has cleared.
func TestASecondRoundIgnoresTheFormOfTheFirst(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.talksUntilTheReport()
		w := s.W
		s.callFinals(w.Now().Add(time.Hour)).Must()

		offers := []sim.Object{{"name": "纸质家政", "price": 920_000_00}}
		for i, fen := range []int{880_000_00, 911_000_00, 897_000_00} {
			mustPage(s.firms[i].PostForm("//gys/cg/"+s.C.Number+"/final", url.Values{"price": {fmt.Sprint(fen / 100)}}))
			offers = append(offers, sim.Object{
				"name":  sim.SupplierNames[i],
				"code":  sim.CreditCode(i),
				"price": fen,
				"void":  true,
				"proof": "没有盖章",
			})
		}

		w.Advance(w.Now().Add(2 * time.Hour))
		s.Answer(s.C, "report", "submit", sim.Object{
			"offers": offers,
			"judges": []sim.Object{{"name": "评一", "expert": true}, {"name": "评二", "expert": true}, {"name": "评三"}},
		}).Must()
		first := s.C.Form()
		send := func(stage string, answer procedure.Answer, fields sim.Object) {
			s.Answer(s.C, stage, answer, sampleform.Override(sampleform.Override(first, s.C.Form()), fields)).Must()
		}
		send("again", "submit", sim.Object{"start": w.Today().String()})
		send("start", "publish", sim.Object{"open": sim.AddWorkingDays(w.Today().AddDays(21), 1).String()})
		send("change", "publish", sim.Object{"change": "响应文件一式三份。"})

		send("open", "submit", sim.Object{
			"bidders": []sim.Object{
				{"name": "甲", "passed": true},
				{"name": "乙", "passed": true},
				{"name": "丙", "passed": true},
			},
		})
		require.NotContains(t, s.C.Form(), "final_day")

		s.C.Act(s.Clerk(), sim.Object{"action": "amend", "stage": "final_prices"}).Must()
		send("final_prices", "submit", sim.Object{"final_day": w.Today().AddDays(1).String(), "final_at": "10:00"})
		require.NotContains(t, s.C.Form(), "offers")
	})
}
