package sim

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPapers_StateAVoidBoxAndAnAddedStation(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站", "二站", "三站")
		e.paper("count_sheet", "", "三站")
		e.decided(e.street, stageVoidBox, Object{"boxes": []string{"三站"}, "box_voters": 20})
		require.NotContains(t, e.paper("count_sheet", "", "二站"), "三站")
		for _, station := range []string{"一站", "二站"} {
			e.sheet(station, 300, 300, evenVotes(200, "主甲", "副甲", "委甲", "委戊"))
		}
		e.confirm()
		e.paper("report", "", "收回选票 | 600 张", "三站 | — | — | 票箱作废", "三站票箱已作废")

		e.submit("arrange", Object{"next": "2026-11-25"})
		e.decided(e.organiser, stageAddStation, Object{"added": []Object{{"name": "四站", "place": "学校"}}})
		e.paper("count_sheet", "", "三站", "四站")
		e.paper("register", "&id=2-4", "四站", "| 受托人 |")
		e.paper("voter_cards", "", "2026年11月25日", "四站（学校）")
	})
}

func TestPapers_FollowARecountAndAnAnnulment(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()
		e.paper("filing", "", "主任 | 主甲")
		e.complain(nil).do(e.street, "decide", "recount", nil)
		e.to("2026-11-24")
		e.do(e.street, "review", "recount", nil)
		e.paperWaits("filing", "监票人确认")
		e.paper("count_sheet", "", "一站")
		e.paper("report", "", "正在重新清点")
		e.vote(850, map[string]int{"主乙": 600, "副甲": 600, "委甲": 600, "委乙": 590, "委戊": 580})
		e.paper("report", "&id=1", "主甲 | 600 | 0 | 0 | 当选", "已由2026年11月24日")
		e.do(e.street, "review", "agree", nil)
		require.NotContains(t, e.paper("certificates", "", "主乙：", e.Number+"-01"), "主甲")

		annul := func(form Object) {
			form["ground"], form["reason"] = "count", "经查属实"
			e.another(e.street, "election-void", e.about(nil)).do(e.street, "annul", "submit", form)
		}
		annul(Object{"scope": "offices", "offices": []string{"chair"}})
		left := e.paper("certificates", "", "副甲：", e.Number+"-05")
		require.NotContains(t, left, "主乙")
		require.NotContains(t, left, e.Number+"-01")
		e.paper("filing", "", "当选 4 人", "主乙的当选已于")
		e.paper("report", "&id=1-2", "主乙的当选已于")
	})
}

func TestPapers_OfAVoidElectionAndItsRepetition(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilClosed()
		e.paper("certificates", "", "主甲：")
		void := e.another(e.street, "election-void", e.about(nil))
		void.do(e.street, "annul", "submit", Object{"scope": "whole", "ground": "count", "reason": "闭门计票"})
		for _, kind := range []string{"certificates", "filing", "handover"} {
			require.False(t, e.paperAs(e.street, kind, "").OK(), kind)
		}
		e.paper("report", "", "认定无效")

		again := void.repeatOn("2026-12-06")
		again.paperWaits("ballot", "正式候选人")
		again.voteAgain("2026-12-06", 850, scriptedWinners)
		again.paper("ballot", "", "重新选举")
		again.paper("certificates", "", "您于2026年12月6日当选", "任期五年")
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
		e.decided(e.street, stageRepoll, Object{"boxes": []string{"二站"}, "poll_day": "2026-11-26", "poll_hours": "8:00 至 9:00"})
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

func TestPapers_OfAWinnerWhoDiesBeforeTheFiling(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()
		e.leaves("late_leave", "withdrawn", "副乙").Must()
		e.leaves("late_leave", "deceased", "主甲").Must()
		e.paper("ballot", "&id=1", "主甲", "副乙")
		e.paper("report", "&id=1", "主甲后来退出或者去世")
		require.NotContains(t, e.paper("report", "&id=1-2", "| 已退出或者去世"), "不能任职")
		e.submit("arrange", Object{"next": "2026-11-28"})
		require.NotContains(t, e.paper("ballot", "&id=2", "主乙"), "主甲")
		e.to("2026-11-28")
		e.vote(600, map[string]int{"主乙": 500})
		e.do(e.street, "review", "agree", nil)
		require.NotContains(t, e.paper("filing", "", "主任 | 主乙", "主甲得票过线，已经退出或者去世"), "副乙")
		require.NotContains(t, e.paper("certificates", "", "主乙："), "主甲")
	})
}

func TestPapers_NameTheRepresentativesAndOfferThemNoProxy(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilMethod()
		e.submit("method", Object{"mode": modeDelegates, "chairs": 1, "vices": 1, "members": 3})
		e.to("2026-10-28")
		e.submit("roll", Object{"voters": 40, "representatives": []string{"代甲", "代乙"}})
		e.untilFinal(scriptedPeople(scriptedNames...))
		e.submit("final", Object{})
		e.submit("place", Object{"hours": "8:00 至 18:00", "stations": []Object{{"name": "会场", "place": "服务中心"}}})
		require.Equal(t, 38, strings.Count(e.paper("voter_cards", "", "姓名：代甲", "姓名：代乙"), "姓名：＿＿＿"))
		require.NotContains(t, e.paper("register", "", "| 代甲 |", "不能委托"), "受托人")
	})
}
