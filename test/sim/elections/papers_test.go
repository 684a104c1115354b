package elections

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/domain/document/documenttest"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// paperAs asks for the Word file of an election's paper. query may add an id.
func (e *scriptedElection) paperAs(by *sim.Actor, kind, query string) *sim.Response {
	return by.Get("/documents/election." + kind + "/docx?case=" + e.Number + query)
}

// paper returns the text of a paper, and checks that it says some things.
func (e *scriptedElection) paper(kind, query string, says ...string) string {
	e.t.Helper()
	r := e.paperAs(e.street, kind, query)
	require.True(e.t, r.OK(), "%s: %s", kind, r)
	return sim.RequireWords(e.t, documenttest.TextOf(e.t, r.Body), says...)
}

func (e *scriptedElection) paperWaits(kind, waitsFor string) {
	e.t.Helper()
	e.refused(e.paperAs(e.street, kind, ""), "document.not_yet", waitsFor)
}

func TestPapers_FollowTheRecord(t *testing.T) {
	scriptElection(t, func(script *scriptedElection) {
		script.untilMethod()
		script.paperWaits("nomination_form", "名额")
		script.method()
		script.paper("nomination_form", "", "应选主任 1 人、副主任 1 人、委员 3 人")
		script.paper("proxy_form", "", "不超过 3 人", "2026年11月22日")
		script.to("2026-10-28")
		script.submit("roll", sim.Object{"voters": 1000})
		people := scriptedPeople(append(slices.Clone(scriptedNames), "委丁")...)
		people[0]["born"] = "1978-05"
		script.untilFinal(people)
		script.paper("nominations", "", "被提名人 | 委丁", "1978年5月", "选举委员会登记：2026年10月28日")
		script.paperWaits("ballot", "公布正式候选人以后")

		script.submit("final", sim.Object{})
		script.paper("ballot", "", "按姓氏笔画排列", "姓名 | 主乙 | 主甲 | \n", "委丁", "2026年11月22日")
		script.paper("ballot_by_office", "", "主任选票", "副主任选票", "委员选票")
		script.paperWaits("count_sheet", "投票时间和地点")
		script.place("一站", "二站")
		script.submit("candidates_meeting", nil)
		script.to("2026-11-21")
		script.submit("stand_down", sim.Object{"withdrawn": []string{"委丁"}})
		printed := script.paper("ballot", "")
		require.NotContains(t, printed, "委丁")
		require.NotContains(t, script.paper("count_sheet", "", "投票站：一站", "投票站：二站", "委丙"), "委丁")
		script.paper("voter_cards", "", "8:00 至 18:00", "一站（服务中心）、二站（服务中心）") // no roll: blank cards
		script.to("2026-11-22")
		require.Equal(t, printed, script.paper("ballot", ""), "the ballot that opens is the one that was printed")

		votes := maps.Clone(scriptedWinners)
		votes["委乙"] = 400
		script.sheet("二站", 0, 0, nil)
		script.sheet("一站", 850, 850, votes)
		script.submit("count", nil)
		script.paperWaits("report", "监票人确认")
		script.paperWaits("certificates", "街道备案")
		script.do(script.witness, "witness", "agree", nil)
		script.paper("report", "", "850 人，占 85.00%；须超过 1/2，即至少 501 人，已经达到",
			"当选至少须 426 票", "一站 | 850 | 850", "缺额：委员 1 人")
		script.paper("ballot", "&id=1", "票样")
		script.paperWaits("count_sheet", "再次投票的日期")
		script.paperWaits("filing", "最后一次投票")

		script.submit("arrange", sim.Object{"next": "2026-11-28"})
		printed = script.paper("ballot", "&id=2", "第 2 次投票：另行选举", "委员（应选 1 人）", "姓名 | 委乙 | 委丙 | \n", "2026年11月28日")
		require.NotContains(t, printed, "票样")
		require.Equal(t, printed, script.paper("ballot", ""), "the specimen of the first ballot is not printed with it")
		script.paper("count_sheet", "", "另行选举", "2026年11月28日")
		script.to("2026-11-28")
		require.Equal(t, printed, script.paper("ballot", "&id=2"))
		script.sheet("二站", 0, 0, nil)
		script.vote(600, map[string]int{"委丙": 330, "委乙": 270})
		script.paper("report", "&id=2", "当选至少须 200 票", "委丙 | 330 | — | — | 当选")
		require.NotContains(t, script.paper("filing", "", "当选 5 人", "330 | 2026年11月28日另行选举"), "予以备案")
		script.paperWaits("certificates", "街道备案")

		script.to("2026-11-30")
		script.do(script.street, "review", "agree", nil)
		script.to("2026-12-02")
		certificates := script.paper("certificates", "", "主甲：\n您于2026年11月22日当选为", "第 7 届居民委员会主任，任期五年",
			"委丙：\n您于2026年11月28日", script.Number+"-05")
		require.Equal(t, 5, strings.Count(certificates, "办事处（盖章）\n2026年11月30日"))
		script.paper("filing", "", "予以备案")
		for _, kind := range []string{"count_sheet", "register", "voter_cards"} {
			script.refused(script.paperAs(script.street, kind, "&id=2"), "document.used", "已经用过")
		}
		script.paper("handover", "", "印章", "10 日内")
		approval := documenttest.TextOf(t,
			script.street.Get("/documents/approval/docx?case="+script.Number).Must().Body)
		require.Contains(t, approval, "候选人退出")
		require.NotRegexp(t, "事项已结束|写明审计结果", approval)
	})
}

func TestPapers_OfATie(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		votes := maps.Clone(scriptedWinners)
		votes["委乙"], votes["委丙"] = 430, 430
		e.vote(850, votes)
		e.paper("report", "", "委丙 | 430 | — | — | 得票相同")
		e.submit("arrange", sim.Object{"next": "2026-11-24"})
		e.paper("ballot", "&id=2", "姓名 | 委乙 | 委丙\n", "不能另选他人")
		require.NotContains(t, e.paper("count_sheet", ""), "另选")
		e.to("2026-11-24")
		e.vote(100, map[string]int{"委丙": 60, "委乙": 40})
		require.NotContains(t, e.paper("report", "&id=2", "得票多的当选", "委丙 | 60 | — | — | 当选"), "至少")
		e.paper("filing", "", "60 | 2026年11月24日得票相同的重新投票", "2026年11月22日选举")
	})
}

func TestPapers_ThatNameVotersAreGuardedLikeTheRoll(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlaceOnRoll("王芳", "王芳", "李明")
		e.paperWaits("voter_cards", "投票时间和地点")
		e.submit("place", sim.Object{
			"hours":    "8:00 至 18:00",
			"stations": []sim.Object{{"name": "一站", "place": "服务中心"}, {"name": "流动", "place": "上门", "mobile": 2}},
		})
		e.paperWaits("register", "委托投票名单")
		e.submit("proxies", sim.Object{"proxies": []sim.Object{{"voter": "王芳", "voter_no": "2", "agent": "李明"}}})

		require.Equal(t, 11, strings.Count(e.paper("voter_cards", "", "姓名：李明　编号：00003"), "选民证"))
		e.paper("proxy_cards", "", "选民王芳（00002）书面委托李明（00003）")
		e.paper("register", "&id=1-1", "00001 | 王芳 | 1组 | 1-101 |  | ", "00002 | 王芳 | 1组 | 2-101 | 李明（00003）",
			"名单共 11 人，其中委托投票 1 人")
		require.NotContains(t, e.paper("register", "&id=1-2", "本票箱 2 人"), "王芳")
		for _, kind := range []string{"voter_cards", "proxy_cards", "register", "nominations"} {
			require.Equal(t, http.StatusForbidden, e.paperAs(e.director, kind, "").Status, kind)
		}
		e.paperAs(e.director, "ballot", "").Must()

		var roll struct{ Readings []struct{ What string } }
		e.street.Get("/elections/" + e.Number + "/roll").Into(&roll)
		var read []string
		for _, r := range roll.Readings {
			read = append(read, r.What)
		}
		require.ElementsMatch(t, []string{"打印选民证", "打印委托投票证", "打印发票登记册"}, read)
	})
}

func TestPapers_OfAByElectionWithAPreselection(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilFiled()
		e.publishScheme(e.vacate("主甲", "chairs", "副甲", "委甲", "委乙", "委戊"))
		e.submit("nomination", sim.Object{"people": scriptedPeople("主丙", "主乙", "主丁")})
		e.to("2026-12-31")
		e.submit("decision", nil)
		e.vetAndPublish()
		e.paper("preselection_ballot", "", "主任正式候选人（应选 2 人）", "姓名 | 主乙 | 主丁 | 主丙\n")
		e.paper("count_sheet", "", "预选", "主丁")

		e.submit("preselection", sim.Object{
			"pre_issued":   600,
			"pre_returned": 600,
			"pre_votes": []sim.Object{
				{"name": "主丙", "votes": 500},
				{"name": "主乙", "votes": 400},
				{"name": "主丁", "votes": 100},
			},
		})

		e.submit("final", sim.Object{})
		require.Contains(t, e.lastNotice("正式候选人公告"), "主丙、主乙\n按预选得票多少排列。")
		e.paper("ballot", "", "按预选得票多少排列", "姓名 | 主丙 | 主乙 | \n")
		e.paper("preselection_ballot", "", "票样", "主丁")
		e.place("一站")
		e.to("2027-01-17")
		e.vote(600, map[string]int{"主丙": 400})
		e.do(e.street, "review", "agree", nil)
		text := e.paper("certificates", "", "主丙：", "任期至本届居民委员会任期届满为止")
		require.NotContains(t, text, "五年")
		require.NotContains(t, text, "副甲")
	})
}

func TestPapers_OfAPartyElection(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		secretary := e.W.Appoint(scriptedCommunity, procedure.PartySecretary)
		department := sim.DepartmentsWith(procedure.AdmissionMember)[0]
		ask := func(kind, query string) *sim.Response {
			return secretary.Get("/documents/party." + kind + "/docx?case=" + e.Number + query)
		}
		text := func(kind, query string) string { return documenttest.TextOf(t, ask(kind, query).Must().Body) }
		register := func(stage string, form sim.Object) {
			sim.SendAnswer(e.Case, stage, "submit", sim.Reply{By: secretary, Form: form, Attach: true}).Must()
		}
		e.Case = sim.MustFile(secretary, "party", sim.Object{"term": 5, "day": "2026-10-25", "seats": 3})
		e.do(e.street, "reply", "agree", sim.Object{"departments": []string{department}})
		e.do(secretary, "recommend", "submit", sim.Object{"people": []string{"潘明", "丁明", "葛明", "于明"}})
		e.do(e.W.Appoint(department, procedure.AdmissionMember), "vetting", "agree", nil)
		e.refused(ask("ballot", ""), "document.not_yet", "批准候选人")
		e.do(e.street, "approve", "agree", nil)
		require.Contains(t, text("ballot", "&id=members"), "姓名 | 丁明 | 于明 | 葛明 | 潘明")
		require.Contains(t, text("count_sheet", "&id=members"), "应选 3 人")

		e.to("2026-10-25")
		e.refused(ask("report", ""), "document.not_yet", "选出委员")
		register("meeting", sim.Object{
			"held":     "2026-10-25",
			"due":      40,
			"present":  36,
			"issued":   36,
			"returned": 36,
			"votes":    []partyVote{{"丁明", 34}, {"于明", 30}, {"葛明", 25}, {"潘明", 15}},
		})
		require.Contains(t, text("report", ""), "选举＿＿＿＿＿＿为书记", "the report is signed before it is registered")
		register("session", sim.Object{"secretary": "于明"})
		sim.RequireWords(t, text("report", ""), "实到 36 人", "潘明 15 票", "当选委员 3 人：丁明、于明、葛明。", "选举于明为书记。")
	})
}

func TestPapers_FollowARecountAndAnAnnulment(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()
		e.paper("filing", "", "主任 | 主甲")
		e.refused(e.try(e.street, "review", "recount", nil), "election.no_recount", "更正计票单")
		complaint := e.complain(nil)
		require.Contains(t, string(e.street.Get("/cases/"+e.Number).Body), "还没有处理决定")
		e.to("2026-11-23")
		complaint.do(e.street, "decide", "recount", nil)
		e.refused(e.try(e.street, "review", "agree", nil), "election.recount_ordered", complaint.Number)
		e.to("2026-11-24")
		e.do(e.street, "review", "recount", nil)
		e.paperWaits("filing", "监票人确认")
		e.paper("count_sheet", "", "一站")
		e.paper("report", "", "正在重新录入")
		e.vote(850, map[string]int{"主乙": 600, "副甲": 600, "委甲": 600, "委乙": 590, "委戊": 580})
		require.Contains(t, e.seated(), "主乙")
		require.Contains(t, e.lastNotice("选举结果"), "已经重新清点。本公告代替")
		e.paper("report", "&id=1", "主甲 | 600 | — | — | 当选", "已由2026年11月24日")
		e.do(e.street, "review", "agree", nil)
		require.NotContains(t, e.paper("certificates", "", "主乙：", e.Number+"-01"), "主甲")

		chair := sim.Object{"scope": "offices", "offices": []string{"chair"}, "ground": "count", "reason": "经查属实"}
		e.another(e.street, "election-void", e.about(nil)).do(e.street, "annul", "submit", chair)
		left := e.paper("certificates", "", "副甲：", e.Number+"-05")
		require.NotContains(t, left, "主乙")
		require.NotContains(t, left, e.Number+"-01")
		e.paper("filing", "", "当选 4 人", "主乙的当选已于")
		e.paper("report", "&id=1-2", "主乙的当选已于")
	})
}

func TestPapers_OfAStationThatVotesAgainAfterARecount(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站", "二站")
		e.sheet("二站", 0, 0, nil)
		e.vote(850, scriptedWinners)
		e.complain(nil).do(e.street, "decide", "recount", nil)
		e.to("2026-11-24")
		e.do(e.street, "review", "recount", nil)
		e.decided(e.street, stageRepoll, sim.Object{
			"boxes":      []string{"二站"},
			"poll_day":   "2026-11-26",
			"poll_hours": "8:00 至 9:00",
		})
		e.paper("ballot", "&id=1", "票样", "2026年11月22日")
		require.NotContains(t, e.paper("ballot", "&id=1-2", "（二站重新投票）", "2026年11月26日"), "票样")
		e.paper("register", "&id=1-2", "二站", "2026年11月26日")
		e.paper("count_sheet", "", "二站　2026年11月26日")
		e.paperWaits("filing", "监票人确认")

		e.to("2026-11-26")
		e.sheet("二站", 0, 0, nil)
		e.vote(850, scriptedWinners)
		e.paper("ballot", "&id=1-2", "票样")
		e.do(e.street, "review", "agree", nil)
		e.paper("filing", "", "二站", "重新投票")
		e.paper("certificates", "", "您于2026年11月26日当选")
	})
}

func TestPapers_NameTheRepresentativesAndOfferThemNoProxy(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilMethod()
		e.submit("method", sim.Object{"mode": modeDelegates, "chairs": 1, "vices": 1, "members": 3})
		e.to("2026-10-28")
		e.submit("roll", sim.Object{"voters": 40, "representatives": []string{"代甲", "代乙"}})
		e.untilFinal(scriptedPeople(scriptedNames...))
		e.submit("final", sim.Object{})
		e.submit("place", sim.Object{
			"hours":    "8:00 至 18:00",
			"stations": []sim.Object{{"name": "会场", "place": "服务中心"}},
		})
		require.Equal(t, 38, strings.Count(e.paper("voter_cards", "", "姓名：代甲", "姓名：代乙"), "姓名：＿＿＿"))
		require.NotContains(t, e.paper("register", "", "| 代甲 |", "不能委托"), "受托人")
	})
}
