package purchases

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/committee"
	"gongzhi/rules"
	"gongzhi/server/purchases/tenders"
	"gongzhi/test/sim"
)

func TestExpertsScoreThroughLinks(t *testing.T) {
	PlayTender(t, func(script *ScriptedTender) {
		script.oneContact, script.returnsDocuments = true, true
		script.need = sim.Object{"criteria": []sim.Object{
			{"name": "服务方案", "most": 50, "standard": "每缺一个方面扣 10 分"},
			{"name": "同类业绩", "most": 30, "standard": "每有一项得 10 分"},
		}}
		script.open(nil)
		script.Task(script.C, "report")
		path, head := "/cases/"+script.C.Number+"/evaluation", script.W.Actor(script.Street, procedure.StreetHead)
		report := unscoredReport(func(sim.Object, []sim.Object) {})

		compute := func() (v tenders.Evaluation) {
			script.Clerk().Post(path, sim.Object{"form": report}).Into(&v)
			return v
		}
		invite := func(name, why string) *expertBrowser {
			var link tenders.ScoringLink
			script.Clerk().Post(path+"/links", sim.Object{"name": name, "form": report, "why": why}).Into(&link)
			require.Contains(t, link.URL, "/ps#")
			e := expertAt(script.W, name, link.URL)
			require.Contains(t, string(e.enter().Must().Body), "示例-邻里家政")
			return e
		}
		change := func(name, action, why string) *sim.Response {
			return script.Clerk().Post(path+"/members", sim.Object{"name": name, "action": action, "why": why})
		}
		send := func() *sim.Response { return script.Answer(script.C, "report", "submit", report) }
		typed := compute()
		require.Equal(t, "20.00", typed.Standings.Bidders[1].PriceScore, "before anybody has scored")
		require.Equal(t, http.StatusForbidden,
			head.Post(path+"/links", sim.Object{"name": "评一", "form": report}).Status)
		require.Equal(t, http.StatusForbidden, head.Post(path, sim.Object{"form": report}).Status)
		script.Refused(script.Clerk().Post(path+"/links", sim.Object{"name": "路人", "form": report}),
			committee.CodeMember)

		// A link is one member's, in one browser.
		first := invite("评一", "")
		require.False(t, first.score("1 1").OK(), "he has not declared")
		require.False(t, (&expertBrowser{first.Client, first.id, "GUESSED"}).enter().OK())
		mustPage(first.declare("none", ""))
		other := &expertBrowser{script.W.Stranger("经办人的电脑"), first.id, first.secret}
		require.Equal(t, []int{403, 403, 403}, []int{
			other.declare("some", "冒名").Status,
			other.page().Status,
			other.score("1 1").Status,
		})
		wrong := first.score("51 30", "41.25", "")
		require.Contains(t, string(wrong.Body),
			`value="51" inputmode="decimal" maxlength="9" autocomplete="off" aria-invalid="true"`)
		require.Empty(t, compute().Members[0].Sheets)
		mustPage(first.score("４７．７７ 30", "41 30", "42 30"))
		require.Contains(t, string(first.page().Must().Body), "联系人均为示例-岑联")
		require.Equal(t, "方案"+ScriptedFirms[1].Code, string(first.Get("//ps/"+first.id+"/files/2/1").Must().Body))
		require.False(t, other.Get("//ps/"+first.id+"/files/2/1").OK())
		require.False(t, first.Get("//ps/"+first.id+"/files/3/1").OK(), "it came on paper")

		// It ends when it is revoked, when its time is over, and with a declared tie.
		second := invite("评二", "")
		mustPage(second.declare("none", ""))
		require.NotContains(t, string(second.page().Must().Body), "47.77")
		require.False(t, second.Get("//ps/"+first.id).OK())
		change("评二", "revoke", "").Must()
		require.False(t, second.page().OK() || second.enter().OK())
		second = invite("评二", "")
		second.declare("some", "女儿在邻里家政任职").Must()
		require.False(t, second.enter().OK())
		script.Refused(send(), committee.CodeMember)
		report["judges"].([]sim.Object)[1]["name"] = "评六"
		script.W.EngineNow = script.W.EngineNow.Add(committee.LinkLife + time.Minute)
		require.False(t, first.page().OK())
		script.Refused(script.Clerk().Post(path+"/links", sim.Object{"name": "评一", "form": report}),
			committee.CodeReason)
		first = invite("评一", "链接过期")
		mustPage(first.declare("none", ""))

		// The clerk types the others from paper, and can only ask or replace him.
		var sheets []sim.Object
		for _, judge := range []string{"评六", "评三", "评四", "评五"} {
			for _, b := range typed.Standings.Bidders {
				sheets = append(sheets, sim.Object{"expert": judge, "bidder": b.Label, "marks": "40 30", "total": "70"})
			}
		}
		report["sheets"] = append([]sim.Object{
			{"expert": "评一", "bidder": "示例-邻里家政", "marks": "50 30", "total": "80"},
		}, sheets...)
		script.Refused(send(), committee.CodeOwnMarks)
		report["sheets"], report["judges"].([]sim.Object)[0]["name"] = sheets, "评七"
		script.Refused(send(), committee.CodeOwnMarks)
		report["judges"].([]sim.Object)[0]["name"] = "评一"
		script.Refused(change("评一", "replace", " "), committee.CodeReason)
		change("评一", "ask", "第一家的方案分").Must()
		require.Contains(t, string(first.page().Body), "第一家的方案分")
		mustPage(first.score("45 30", "41 30", "42 30"))
		sheets[0]["online"] = true
		script.Refused(send(), rules.CodeScoreSheet)
		delete(sheets[0], "online")

		// The committee decides on each sign.
		require.Len(t, typed.Signs, 1)
		report["signs"] = []sim.Object{}
		script.Refused(send(), "purchase.sign")
		sign := sim.Object{"key": typed.Signs[0].Key, "decision": "colluded", "reason": "同一个人办理"}
		report["signs"] = []sim.Object{sign}
		script.Refused(send(), "purchase.sign")
		sign["decision"] = "cleared"
		sign["reason"] = "同名的两个人"
		sign["text"] = "改写"
		require.NotContains(t, string(head.Get(path).Must().Body), "评一")
		draft := func(kind string) string {
			return string(script.Clerk().Post("/cases/"+script.C.Number+"/document-drafts", sim.Object{
				"kind":  "purchase." + kind,
				"stage": "report",
				"form":  report,
			}).Must().Body)
		}
		require.Contains(t, draft("score_sheet"), "本人在网上录入")
		sim.RequireWords(t, draft("report"), "90.27", "不构成串通：同名的两个人", "女儿在邻里家政任职")
		send().Must()
		require.False(t, first.page().OK() || first.score("1 1").OK() || change("评一", "replace", "晚了").OK())

		var decided tenders.Evaluation
		head.Get(path).Into(&decided)
		b := decided.Standings.Bidders[0]
		require.Equal(t, purchases.MemberMarks{
			Expert: "评一",
			Marks:  []string{"45", "30"},
			Total:  "75",
			Online: true,
		}, b.Sheets[0])
		require.Equal(t, "false 19.27 71.00 90.27 1",
			fmt.Sprint(b.Sheets[1].Online, " ", b.PriceScore, " ", b.OtherScore, " ", b.Total, " ", b.Rank))
		require.Equal(t, typed.Signs[0].Text, decided.Signs[0].Text)
		require.Equal(t, purchases.Cleared, decided.Signs[0].Decision)
		require.Equal(t, "链接过期", decided.Members[0].Reissued)
		history := decided.Members[0].History
		require.Equal(t, []string{"评一", "打分"}, []string{history[len(history)-1].By, history[len(history)-1].What})
		require.Contains(t, fmt.Sprint(script.C.Form()["replaced"]), "女儿在邻里家政任职")
		require.NotContains(t,
			string(script.W.Actor(script.Street, procedure.StreetCounsel).Get(path).Must().Body), "评一")

		script.award(script.C)
		index, texts := script.exported(false)
		sim.RequireWords(t, index, "打分和更换的经过")
		sim.RequireWords(t, texts, "评审人员：评一", "链接")
	})
}
