package purchases

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/server/purchases/tenders"
	"gongzhi/test/sim"
)

func (s *ScriptedTender) placements() (list tenders.CasePlacements) {
	s.Clerk().Get("/cases/" + s.C.Number + "/placements").Into(&list)
	return list
}

func TestNoticesArePublicPlacedAndCancelled(t *testing.T) {
	PlayTender(t, func(script *ScriptedTender) {
		script.Filing = sim.Object{"contact": sim.Object{"name": "示例-周六", "phone": "010-5550123", "address": "梧桐路 1 号"}}
		seen := map[string]string{}
		script.answers = func(stage string) *sim.Actor {
			seen[stage] = script.Public("") + script.Public("/cg/"+script.C.Number)
			return nil
		}
		require.Equal(t, http.StatusNotFound, script.W.Stranger("公众").Get("//gys/cg/XW-CG-2026-999").Status)
		script.open(sim.Object{"place": "301 室"})
		script.answers = nil
		require.NotContains(t, seen["funding"], "<h2>采购意向</h2>")
		require.NotContains(t, seen["funding"], "2,600,000", "the budget is public with the intention")
		require.NotContains(t, script.Public(""), "<h2>采购意向</h2>", "it has run")

		path, notices := "/cases/"+script.C.Number+"/placements", script.placements().Notices
		start, today := notices[2], script.W.Today()
		require.Equal(t, []bool{false, true, true}, []bool{notices[0].Required, notices[1].Required, start.Required})
		require.Regexp(t,
			"(?s)一、项目基本情况\n项目编号："+script.C.Number+".* ＿+/gys/cg/"+script.C.Number+".*地点：301 室", start.Copy)
		entry := func(where, why string, days int) sim.Object {
			return sim.Object{
				"notice": start.ID,
				"medium": "政府采购网",
				"where":  where,
				"day":    today.AddDays(days).String(),
				"why":    why,
			}
		}
		require.Equal(t, http.StatusForbidden, script.W.Auditor.Post(path, entry("第 1 号", "", 0)).Status)
		script.Refused(script.Clerk().Post(path, entry("第 1 号", "", 1)), "placement.day")
		script.Refused(script.Clerk().Post(path, entry("第 1 号", "", -400)), "placement.day") // a mistyped year
		script.Refused(script.Clerk().Post(path, entry(" ", "", 0)), "placement.incomplete")
		script.Refused(script.Clerk().Post(path, sim.Object{"notice": "other", "retract": true}), "placement.notice")
		for range 2 {
			script.Clerk().Post(path, entry("javascript:alert(1)", "", -3)).Must()
		}
		placed := script.placements().Notices[2]
		require.Len(t, placed.History, 1)
		require.True(t, placed.Short)
		require.NotContains(t, script.Public("/cg/"+script.C.Number), `rel="noopener`)
		script.W.Observe()
		last := script.C.Events[len(script.C.Events)-1]
		require.Equal(t, procedure.NoticePlaced, last.Type)
		require.Contains(t, last.Note, "期限不足")
		require.Equal(t, script.Clerk().Name, last.Actor.Name)

		script.Clerk().Post("/cases/"+script.C.Number+"/actions", sim.Object{"action": "withdraw", "opinion": "预算被收回"}).
			Must()
		script.W.Observe()
		require.Contains(t, script.Public(""), "终止公告")
		sim.RequireWords(t, script.page(0), "预算被收回。")
		require.Contains(t, script.C.Case.Result, "在公告后撤销")
		script.Refused(script.Clerk().Post(path, entry("https://ccgp.example/1", "", -31)), "placement.why")
		script.Clerk().Post(path, entry("https://ccgp.example/1", "写错了", -31)).Must() // also after the end
		require.Empty(t, script.placements().Notices[2].Late)
		require.Contains(t, script.Public("/cg/"+script.C.Number), `href="https://ccgp.example/1"`)
		archive := string(script.Clerk().Get("/cases/" + script.C.Number + "/archive").Must().Body)
		require.Contains(t, archive, "https://ccgp.example/1")
		require.Contains(t, archive, "未登记本公告在指定媒体的发布情况")
	})
}

func TestHearingIsListedWhileItRuns(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.C = sim.MustFile(s.Clerk(), "purchase", s.belowLimitForm())
		require.Contains(t, s.Public(""), "<h2>需求征求意见</h2>")
		require.Contains(t, s.Public("/cg/"+s.C.Number), "每周一次。")
		s.Clerk().Post("/cases/"+s.C.Number+"/actions", sim.Object{"action": "withdraw", "opinion": "不买了"}).Must()
		require.NotContains(t, s.Public(""), "助浴服务")
		require.Len(t, s.placements().Notices, 1, "nobody was invited, so nothing is cancelled")
	})
}

func TestContractAndItsChangeArePublished(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.open(nil)
		s.Answer(s.C, "report", "submit", scriptedReport(func(sim.Object, []sim.Object) {})).Must()
		s.Answer(s.C, "decide", "agree", nil).Must()
		require.NotContains(t, s.Public("/cg/"+s.C.Number), "评一")
		s.Answer(s.C, "result", "publish", sim.Object{"awardee": sim.Object{"address": "春晖路 8 号"}}).Must()
		require.Contains(t, s.Public("/cg/"+s.C.Number), "供应商地址：春晖路 8 号")
		s.Task(s.C, "signed")
		today, until := s.W.Today(), s.C.Form()["until"]
		s.Answer(s.C, "signed", "submit", sim.Object{
			"signed_on":   today.String(),
			"contract_no": "HT-9",
			"from":        today.AddDays(20).String(),
			"parts":       []sim.Object{{"day": until, "price": 239_000_000}},
		}).Must()
		s.Answer(s.C, "contract_notice", "publish", nil).Must()
		public := 0
		for _, e := range s.C.Events {
			for _, f := range e.Event.Files {
				if s.W.Stranger("公众").Get("//gys/cg/" + s.C.Number + "/notices/" + f).OK() {
					public++
					require.Contains(t, string(e.Data), "contract_notice")
				}
			}
		}
		require.Equal(t, 1, public)

		require.Equal(t, "HT-9", s.ContractOf(s.C).Terms.Number)

		s.Clerk().Post(s.entriesOf(s.C), sim.Object{
			"supplement": sim.Object{
				"number": "B-1",
				"signed": today.String(),
				"why":    "服务对象增加",
				"milestone": sim.Object{
					"name":  "追加",
					"due":   until,
					"items": []sim.Object{{"name": "助浴", "fen": 1_000_000}},
				},
			},
		}).Must()
		s.Answer(s.C, "contract_change", "publish", nil).Must()
		require.Contains(t, s.Public("/cg/"+s.C.Number), "签订补充合同 B-1，增加 10,000.00 元")
		s.Clerk().Post("/cases/"+s.C.Number+"/actions", sim.Object{"action": "amend", "stage": "contract_change"}).
			Must()
		s.Refused(s.Answer(s.C, "contract_change", "publish", nil), "purchase.unchanged")
	})
}
