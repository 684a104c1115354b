package purchases

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/dayplan"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/record"
	"gongzhi/server/caseapi"
	"gongzhi/test/sim"
)

func TestNoticesOfALotFromInvitationToTermination(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		places, rows := s.W.CommunitiesOf(s.Street), twoLots()
		rows[0]["communities"] = []string{places[1].Code}
		s.announce(sim.Object{"lots": rows, "communities": []string{places[0].Code, places[1].Code}})
		require.True(t, s.placements().NoAddress)
		start := s.placements().Notices[2]
		require.Regexp(t, "服务地点：.*"+places[0].Name+"、.*"+places[1].Name, start.Copy)
		for _, path := range []string{"/notices/" + start.ID + "/docx", "/documents/notice/docx?case=" + s.C.Number} {
			sim.RequireWords(t, documenttest.TextOf(t, s.Clerk().Get(path).Must().Body), "＿/gys/cg/"+s.C.Number)
		}
		s.paper(s.C, "solicitation", "", "＿/gys/cg/"+s.C.Number)

		project := s.C
		_, lots := s.lots()
		s.C = lots[0]
		ownPlace := "地点：[^、\n]*" + places[1].Name + "\n"
		require.Regexp(t, "服务"+ownPlace, s.Public("/cg/"+s.C.Number))
		challenge := s.challengeOnPaper("documents")
		s.Answer(challenge, "answer", "object", nil).Must()
		s.paper(challenge, "challenge_reply", "", "项目编号 "+project.Number)

		s.awardTo(s.C, 650_000_00)
		s.Answer(s.C, "bond_losers", "submit", nil).Must()
		s.Task(s.C, "signed")
		today := s.W.Today().String()
		s.Answer(s.C, "signed", "submit", sim.Object{
			"signed_on": today,
			"parts":     []sim.Object{{"day": s.C.Form()["until"], "price": 650_000_00}},
		}).Must()
		s.Answer(s.C, "contract_notice", "publish", nil).Must()
		page := sim.RequireWords(t, s.Public("/cg/"+s.C.Number), "评一、评二、评三（采购人代表）", "示例-甲，650,000.00 元")
		require.Regexp(t, "(?s)履约"+ownPlace+".*服务时间：[^\n]*\n服务"+ownPlace, page)
		require.NotContains(t, page, "已解除")

		s.paper(s.C, "acceptance", "", project.Number)
		s.Clerk().Post(s.entriesOf(s.C), sim.Object{
			"termination": sim.Object{"ground": "refusal", "day": today, "why": "来函停业"},
		}).Must()
		s.Answer(s.C, "termination", "publish", sim.Object{}).Must()
		s.Answer(s.C, "bond_winner", "submit", nil).Must()
		page = sim.RequireWords(t, s.Public("/cg/"+s.C.Number), "本项目的合同已解除", "合同解除 · 原成交供应商：示例-甲")
		require.NotContains(t, page, "示例-甲，650,000.00 元")
		require.NotContains(t, page, "意见见附件")
		var linked struct{ Family record.Family }
		s.Clerk().Get("/cases/" + project.Number).Into(&linked)
		require.NotEmpty(t, linked.Family.Children[0].StateName)
	})
}

func TestCancellationTellsOfOffersAndDeposits(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		const ended, refund = "本项目已终止", "应当退还的保证金"
		withdraw := func(reminded int) { // so many posts are told to return the deposits
			s.withdraw(s.C).Must()
			told := slices.DeleteFunc(slices.Clone(s.C.Copies), func(c record.Copy) bool {
				return !strings.Contains(c.Why, "保证金请在")
			})
			require.Len(t, told, reminded)
			var days caseapi.CaseDays
			s.Clerk().Get("/cases/" + s.C.Number + "/days").Into(&days)
			end := days.Line[len(days.Line)-1]
			require.Equal(t, s.W.Today(), end.Day)
			require.Equal(t, s.C.Case.Result, end.Title)
			require.Equal(t, reminded > 0, strings.Contains(end.Risk, "保证金"))
			require.False(
				t,
				slices.ContainsFunc(days.Line, func(m dayplan.DayMark) bool { return m.Stage == "signed" }),
			)
			sim.RequireWords(t, s.Public(""), "终止公告")
		}
		s.announce(nil)
		s.bidOnline(0, "900000")
		require.NotContains(t, sim.RequireWords(t, s.page(0), "文件开启后，接收单位")+s.Public("/cg/"+s.C.Number), ended)
		require.NotContains(t,
			sim.RequireWords(t, s.Public("/cg/"+s.C.Number), "收款账户", "通知书发出之日起 5 个工作日内退还"), "本次采购已终止")
		withdraw(2)
		last := sim.AddWorkingDays(s.W.Today(), 5)
		sim.RequireWords(t, s.Public("/cg/"+s.C.Number), ended, refund, "本次采购已终止", "保证金最迟 "+last.Long())
		form := sim.RequireWords(t, ScriptedSmall{s}.paper(s.C, "approval"), "任务取消。", "中途停止")
		require.NotContains(t, form, "办件已结束")
		require.NotContains(t, sim.RequireWords(t, s.page(0), ended+"，您递交的响应文件不再开启"), "文件开启后，接收单位")

		s.announce(sim.Object{"deposit": 0, "item": "助浴"})
		withdraw(0)
		require.NotContains(t, sim.RequireWords(t, s.Public("/cg/"+s.C.Number), "终止公告"), refund)
		require.NotContains(t, s.Public("/cg/"+s.C.Number), "保证金最迟")
	})
}

func TestWinnersDeclarationIsPublic(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(nil)
		s.evaluate(s.C, 900_000_00, sim.Object{"small": true, "declared": "小型企业"})
		s.Answer(s.C, "decide", "agree", nil).Must()
		task := "/tasks/" + s.Task(s.C, "result").ID
		sim.RequireWords(t, string(s.Clerk().Post(task+"/check", sim.Object{"form": s.C.Form()}).Must().Body),
			"purchase.declaration_file")
		var declaration struct{ ID string }
		s.Clerk().Upload("/attachments", nil, sim.File{Field: "file", Name: "中小企业声明函.txt", Content: []byte("属于小型企业")}).
			Into(&declaration)
		other := s.Clerk().Attach()

		s.Clerk().Post(task+"/actions", sim.Object{
			"action": "answer",
			"answer": "publish",
			"form":   sim.WholeForm(s.C, demandedFields("result")),
			"files":  []string{declaration.ID, other},
		}).Must()

		path := "/cg/" + s.C.Number + "/notices/"
		require.NotContains(t, sim.RequireWords(t, s.Public("/cg/"+s.C.Number), path+declaration.ID), other)
		require.Equal(t, "属于小型企业", s.Public(path+declaration.ID))
		require.Equal(t, http.StatusNotFound, s.W.Stranger("公众").Get("//gys"+path+other).Status)
		notices := s.placements().Notices
		sim.RequireWords(t, notices[len(notices)-1].Copy, "附件：中小企业声明函.txt")
	})
}

func TestReplacedResultIsMarked(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		const void, returned = "已作废：质疑或投诉成立", "登记退还"
		s.announce(nil)
		s.awardTo(s.C, 900_000_00)
		task := func(stage string) string {
			return string(s.Clerk().Get("/tasks/" + s.Task(s.C, stage).ID).Must().Body)
		}
		require.NotContains(t, task("bond_losers"), returned)
		s.Answer(s.C, "bond_losers", "submit", nil).Must()
		require.NotContains(t, s.Public("/cg/"+s.C.Number), "已作废")

		challenge := s.challengeOnPaper("outcome")
		s.Answer(challenge, "answer", "next", nil).Must()
		s.award(s.C)
		page := sim.RequireWords(t, s.Public("/cg/"+s.C.Number), void, "（已作废）", "\n质疑或投诉成立，")
		require.Equal(t, 1, strings.Count(page, void))
		sim.RequireWords(t, s.Public(""), "结果公告（已作废）", "结果公告</b>")
		sim.RequireWords(t, string(s.Clerk().Get("/cases/"+s.C.Number+"/documents").Must().Body), "结果公告（已作废）")
		for _, n := range s.placements().Notices {
			text := documenttest.TextOf(t, s.Clerk().Get("/notices/"+n.ID+"/docx").Must().Body)
			require.Equal(t, strings.Contains(n.Label, "已作废"), strings.Contains(text, void), n.Label)
		}

		sim.RequireWords(t, task("bond_losers"), "原成交供应商示例-甲以外", returned)
		s.Answer(s.C, "bond_losers", "submit", nil).Must()
		s.Task(s.C, "signed")
		s.Answer(s.C, "signed", "submit", sim.Object{
			"signed_on": s.W.Today().String(),
			"parts":     []sim.Object{{"day": s.C.Form()["until"], "price": 900_100_00}},
		}).Must()
		sim.RequireWords(t, task("bond_winner"), "请直接确认，勿重复退还")
	})
}
