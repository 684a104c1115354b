package elections

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestPapers_FollowTheRecord(t *testing.T) {
	ScriptElection(t, func(script *ScriptedElection) {
		script.UntilMethod()
		script.PaperWaits("nomination_form", "名额")
		script.Method()
		script.Paper("nomination_form", "", "应选主任 1 人、副主任 1 人、委员 3 人")
		script.Paper("proxy_form", "", "不超过 3 人", "2026年11月22日")
		script.To("2026-10-28")
		script.Submit("roll", sim.Object{"voters": 1000})
		people := ScriptedPeople(append(slices.Clone(ScriptedNames), "委丁")...)
		people[0]["born"] = "1978-05"
		script.UntilFinal(people)
		script.Paper("nominations", "", "被提名人 | 委丁", "1978年5月", "选举委员会登记：2026年10月28日")
		script.PaperWaits("ballot", "公布正式候选人后")
		script.PaperWaits("count_sheet", "公布正式候选人后")

		script.PublishFinal("一站", "二站")
		script.Paper("ballot", "", "按姓氏笔画排列", "姓名 | 主乙 | 主甲 | \n", "委丁", "2026年11月22日")
		script.Paper("ballot_by_office", "", "主任选票", "副主任选票", "委员选票")
		script.Submit("candidates_meeting", nil)
		script.To("2026-11-21")
		script.Decided(script.Organiser, "stand_down", sim.Object{"withdrawn": []string{"委丁"}})
		printed := script.Paper("ballot", "")
		require.NotContains(t, printed, "委丁")
		require.NotContains(t, script.Paper("count_sheet", "", "投票站：一站", "投票站：二站", "委丙"), "委丁")
		script.Paper("voter_cards", "", "8:00 至 18:00", "一站（服务中心）、二站（服务中心）") // no roll: blank cards
		script.To("2026-11-22")
		require.Equal(t, printed, script.Paper("ballot", ""), "the ballot that opens is the one that was printed")

		votes := maps.Clone(ScriptedWinners)
		votes["委乙"] = 400
		script.Sheet("二站", 0, 0, nil)
		script.Sheet("一站", 850, 850, votes)
		script.PaperWaits("report", "监票人确认")
		script.PaperWaits("certificates", "街道备案")
		script.Confirm()
		script.Paper("report", "", "850 人，占 85.00%；须超过 1/2，即至少 501 人，已达到",
			"当选至少须 426 票", "一站 | 850 | 850", "缺额：委员 1 人")
		script.Paper("ballot", "&id=1", "票样")
		script.PaperWaits("count_sheet", "再次投票的日期")
		script.PaperWaits("filing", "最后一次投票")

		script.Submit("arrange", sim.Object{"next": "2026-11-28"})
		printed = script.Paper("ballot", "&id=2", "第 2 次投票：另行选举", "委员（应选 1 人）", "姓名 | 委乙 | 委丙 | \n", "2026年11月28日")
		require.NotContains(t, printed, "票样")
		require.Equal(t, printed, script.Paper("ballot", ""), "the specimen of the first ballot is not printed with it")
		script.Paper("count_sheet", "", "另行选举", "2026年11月28日")
		script.To("2026-11-28")
		require.Equal(t, printed, script.Paper("ballot", "&id=2"))
		script.Sheet("二站", 0, 0, nil)
		script.Vote(600, map[string]int{"委丙": 330, "委乙": 270})
		script.Paper("report", "&id=2", "当选至少须 200 票", "委丙 | 330 | — | — | 当选")
		require.NotContains(t, script.Paper("filing", "", "当选 5 人", "330 | 2026年11月28日另行选举"), "予以备案")
		script.PaperWaits("certificates", "街道备案")

		script.To("2026-11-30")
		script.Do(script.Street, "review", "agree", nil)
		script.To("2026-12-02")
		certificates := script.Paper("certificates", "", "主甲：\n您于2026年11月22日当选为", "第 7 届居民委员会主任，任期五年",
			"委丙：\n您于2026年11月28日", script.Number+"-05")
		require.Equal(t, 5, strings.Count(certificates, "办事处（盖章）\n2026年11月30日"))
		script.Paper("filing", "", "予以备案")
		for _, kind := range []string{"count_sheet", "register", "voter_cards"} {
			script.Refused(script.PaperAs(script.Street, kind, "&id=2"), "document.used", "已使用")
		}
		script.Paper("handover", "", "印章", "10 日内")
		approval := documenttest.TextOf(t,
			script.Street.Get("/documents/approval/docx?case="+script.Number).Must().Body)
		require.Contains(t, approval, "候选人退出")
		require.NotRegexp(t, "事项已结束|写明时间", approval)
	})
}

func TestPapers_OfATie(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站")
		votes := maps.Clone(ScriptedWinners)
		votes["委乙"], votes["委丙"] = 430, 430
		e.Vote(850, votes)
		e.Paper("report", "", "委丙 | 430 | — | — | 得票相同")
		e.Submit("arrange", sim.Object{"next": "2026-11-24"})
		e.Paper("ballot", "&id=2", "姓名 | 委乙 | 委丙\n", "不得另选他人")
		require.NotContains(t, e.Paper("count_sheet", ""), "另选")
		e.To("2026-11-24")
		e.Vote(100, map[string]int{"委丙": 60, "委乙": 40})
		require.NotContains(t, e.Paper("report", "&id=2", "得票多者当选", "委丙 | 60 | — | — | 当选"), "至少")
		e.Paper("filing", "", "60 | 2026年11月24日得票相同的重新投票", "2026年11月22日选举")
	})
}

func TestPapers_ThatNameVotersAreGuardedLikeTheRoll(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilNominationOnRoll("王芳", "王芳", "李明")
		e.UntilFinal(ScriptedPeople(ScriptedNames...))
		e.PaperWaits("voter_cards", "投票时间和地点")
		e.Submit("final", sim.Object{
			"hours":    "8:00 至 18:00",
			"stations": []sim.Object{{"name": "一站", "place": "服务中心"}, {"name": "流动", "place": "上门", "mobile": 2}},
		})
		proxies := []sim.Object{{"voter": "王芳", "voter_no": "2", "agent": "李明"}}
		e.Decided(e.Organiser, "more_proxies", sim.Object{"proxies": proxies})

		require.Equal(t, 11, strings.Count(e.Paper("voter_cards", "", "姓名：李明　编号：00003"), "选民证"))
		e.Paper("proxy_cards", "", "选民王芳（00002）书面委托李明（00003）")
		e.Paper("register", "&id=1-1", "00001 | 王芳 | 1组 | 1-101 |  | ", "00002 | 王芳 | 1组 | 2-101 | 李明（00003）",
			"名单共 11 人，其中委托投票 1 人")
		require.NotContains(t, e.Paper("register", "&id=1-2", "本票箱 2 人"), "王芳")
		for _, kind := range []string{"voter_cards", "proxy_cards", "register", "nominations"} {
			require.Equal(t, http.StatusForbidden, e.PaperAs(e.Director, kind, "").Status, kind)
		}
		e.PaperAs(e.Director, "ballot", "").Must()

		var roll struct{ Readings []struct{ What string } }
		e.Street.Get("/elections/" + e.Number + "/roll").Into(&roll)
		var read []string
		for _, r := range roll.Readings {
			read = append(read, r.What)
		}
		require.ElementsMatch(t, []string{"打印选民证", "打印委托投票证", "打印选票发放登记册"}, read)
	})
}

func TestPapers_OfAByElectionWithAPreselection(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilFiled()
		e.publishScheme(e.vacate("主甲", "chairs", "副甲", "委甲", "委乙", "委戊"))
		e.Submit("nomination", sim.Object{"people": ScriptedPeople("主丙", "主乙", "主丁")})
		e.To("2026-12-31")
		e.Submit("decision", nil)
		e.Vet()
		e.Paper("preselection_ballot", "", "主任正式候选人（应选 2 人）", "姓名 | 主乙 | 主丁 | 主丙\n")
		e.Paper("count_sheet", "", "预选", "主丁")

		e.Submit("preselection", sim.Object{
			"pre_issued":   600,
			"pre_returned": 600,
			"pre_votes": []sim.Object{
				{"name": "主丙", "votes": 500},
				{"name": "主乙", "votes": 400},
				{"name": "主丁", "votes": 100},
			},
		})

		e.PublishFinal("一站")
		require.Contains(t, e.LastNotice("正式候选人公告"), "主丙、主乙\n按预选得票数排列。")
		e.Paper("ballot", "", "按预选得票数排列", "姓名 | 主丙 | 主乙 | \n")
		e.Paper("preselection_ballot", "", "票样", "主丁")
		e.To("2027-01-17")
		e.Vote(600, map[string]int{"主丙": 400})
		e.Do(e.Street, "review", "agree", nil)
		text := e.Paper("certificates", "", "主丙：", "任期至本届居民委员会任期届满为止")
		require.NotContains(t, text, "五年")
		require.NotContains(t, text, "副甲")
	})
}

func TestPapers_OfAPartyElection(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		secretary := e.W.Appoint(ScriptedCommunity, procedure.PartySecretary)
		office := e.W.Appoint(e.Street.Unit, procedure.StreetParty)
		department := sim.DepartmentsWith(procedure.AdmissionMember)[0]
		ask := func(kind, query string) *sim.Response {
			return secretary.Get("/documents/party." + kind + "/docx?case=" + e.Number + query)
		}
		text := func(kind, query string) string { return documenttest.TextOf(t, ask(kind, query).Must().Body) }
		register := func(stage string, form sim.Object) {
			sim.SendAnswer(e.Case, stage, "submit", sim.Reply{By: secretary, Form: form, Attach: true}).Must()
		}
		e.Case = sim.MustFile(secretary, "party", sim.Object{"term": 5, "day": "2026-10-25", "seats": 3})
		e.Do(office, "reply", "agree", sim.Object{"departments": []string{department}})
		e.Do(secretary, "recommend", "submit", sim.Object{"people": []string{"潘明", "丁明", "葛明", "于明"}})
		e.Do(e.W.Appoint(department, procedure.AdmissionMember), "vetting", "agree", nil)
		e.Refused(ask("ballot", ""), "document.not_yet", "批准候选人")
		e.Do(office, "approve", "agree", nil)
		require.Contains(t, text("ballot", "&id=members"), "姓名 | 丁明 | 于明 | 葛明 | 潘明")
		require.Contains(t, text("count_sheet", "&id=members"), "应选 3 人")

		e.To("2026-10-25")
		e.Refused(ask("report", ""), "document.not_yet", "选出委员")
		votes := []partyVote{{"丁明", 34}, {"于明", 30}, {"葛明", 25}, {"潘明", 15}}
		register("meeting", sim.Object{
			"held":     "2026-10-25",
			"due":      40,
			"present":  36,
			"issued":   36,
			"returned": 36,
			"votes":    votes,
		})
		second := partyMeeting{Due: 40, Present: 36, Issued: 36, Returned: 36, Votes: votes}.secondEntry()
		e.Send(office, "recheck", "agree", sim.Object{"second": second}).Must()
		require.Contains(t, text("report", ""), "选举＿＿＿＿＿＿为书记", "the report is signed before it is registered")

		register("session", sim.Object{"secretary": "于明"})
		sim.RequireWords(t, text("report", ""), "实到 36 人", "潘明 15 票", "当选委员 3 人：丁明、于明、葛明。", "选举于明为书记。")
	})
}

func TestPapers_FollowARecountAndAnAnnulment(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilElected()
		e.Paper("filing", "", "主任 | 主甲")
		complaint := e.Complain(nil)
		require.Contains(t, string(e.Street.Get("/cases/"+e.Number).Body), "尚未作出处理决定")
		e.To("2026-11-24")
		complaint.Do(e.Street, "decide", "recount", nil)
		e.PaperWaits("filing", "监票人确认")
		e.Paper("count_sheet", "", "一站")
		e.Paper("report", "", "正在重新录入")
		e.Vote(850, map[string]int{"主乙": 600, "副甲": 600, "委甲": 600, "委乙": 590, "委戊": 580})
		require.Contains(t, e.Seated(), "主乙")
		require.Contains(t, e.LastNotice("选举结果"), "已重新清点。本公告代替")
		e.Paper("report", "&id=1", "主甲 | 600 | — | — | 当选", "结果已于2026年11月24日")
		e.Do(e.Street, "review", "agree", nil)
		require.NotContains(t, e.Paper("certificates", "", "主乙：", e.Number+"-01"), "主甲")

		chair := sim.Object{"scope": "offices", "offices": []string{"chair"}, "ground": "count", "reason": "经查属实"}
		e.Another(e.Street, "election-void", e.About(nil)).Do(e.Street, "annul", "submit", chair)
		left := e.Paper("certificates", "", "副甲：", e.Number+"-05")
		require.NotContains(t, left, "主乙")
		require.NotContains(t, left, e.Number+"-01")
		e.Paper("filing", "", "当选 4 人", "主乙的当选已于")
		e.Paper("report", "&id=1-2", "主乙的当选已于")
	})
}

func TestPapers_OfAStationThatVotesAgainAfterARecount(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站", "二站")
		e.Sheet("二站", 0, 0, nil)
		e.Vote(850, ScriptedWinners)
		e.To("2026-11-24")
		e.Complain(nil).Do(e.Street, "decide", "recount", nil)
		e.Decided(e.Street, StageRepoll, sim.Object{
			"boxes":      []string{"二站"},
			"poll_day":   "2026-11-26",
			"poll_hours": "8:00 至 9:00",
		})
		e.Paper("ballot", "&id=1", "票样", "2026年11月22日")
		require.NotContains(t, e.Paper("ballot", "&id=1-2", "（二站重新投票）", "2026年11月26日"), "票样")
		e.Paper("register", "&id=1-2", "二站", "2026年11月26日")
		e.Paper("count_sheet", "", "二站　2026年11月26日")
		e.PaperWaits("filing", "监票人确认")

		e.To("2026-11-26")
		e.Sheet("二站", 0, 0, nil)
		e.Vote(850, ScriptedWinners)
		e.Paper("ballot", "&id=1-2", "票样")
		e.Do(e.Street, "review", "agree", nil)
		e.Paper("filing", "", "二站", "重新投票")
		e.Paper("certificates", "", "您于2026年11月26日当选")
	})
}

func TestPapers_NameTheRepresentativesAndOfferThemNoProxy(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilMethod()
		e.Submit("method", sim.Object{"mode": modeDelegates, "chairs": 1, "vices": 1, "members": 3})
		e.To("2026-10-28")
		e.Submit("roll", sim.Object{"voters": 40, "representatives": []string{"代甲", "代乙"}})
		e.UntilFinal(ScriptedPeople(ScriptedNames...))
		e.PublishFinal("会场")
		require.Equal(t, 2, strings.Count(e.Paper("voter_cards", "", "姓名：代甲", "姓名：代乙"), "姓名："))
		require.NotContains(t, e.Paper("register", "", "| 代甲 |", "不得委托"), "受托人")
	})
}
