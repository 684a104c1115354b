package elections

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// amend opens an amendment unless it is open.
func (e *scriptedElection) amend(by *sim.Actor, stage string) {
	e.t.Helper()
	if !e.At(stage) {
		e.Act(by, sim.Object{"action": "amend", "stage": stage}).Must()
		e.W.Observe()
	}
}

// decide answers a stage about polling stations with only its own fields, as the console does.
func (e *scriptedElection) decide(by *sim.Actor, stage string, fields sim.Object) *sim.Response {
	e.t.Helper()
	if stage != stageRuling {
		e.amend(by, stage)
	}
	return sim.SendAnswer(e.Case, stage, "submit", sim.Reply{By: by, Opinion: "票箱被人抢走", Form: fields})
}

func (e *scriptedElection) decided(by *sim.Actor, stage string, fields sim.Object) {
	e.t.Helper()
	r := e.decide(by, stage, fields)
	require.True(e.t, r.OK(), "%s: %s", stage, r)
}

// told returns what the street is told before it voids a box.
func (e *scriptedElection) told(fields sim.Object) string {
	e.t.Helper()
	e.amend(e.street, stageVoidBox)
	return string(e.street.Post("/tasks/"+e.open(stageVoidBox).ID+"/check", sim.Object{"form": fields}).Must().Body)
}

func boxes(names ...string) sim.Object { return sim.Object{"boxes": names} }

func (e *scriptedElection) confirm() {
	e.t.Helper()
	e.submit("count", nil)
	e.do(e.witness, "witness", "agree", nil)
}

// evenVotes gives some people the same votes, and one fewer to each after the first so that nobody ties.
func evenVotes(votes int, names ...string) map[string]int {
	all := map[string]int{}
	for i, name := range names {
		all[name] = votes - i
	}
	return all
}

var fiveWinners = []string{"主甲", "副甲", "委甲", "委乙", "委戊"}

func TestElection_AVoidBoxNeedsNoSheetAndIsInUseAtTheSecondBallot(t *testing.T) {
	scriptElection(t, func(script *scriptedElection) {
		script.untilPoll("一站", "二站", "三站")
		script.paper("count_sheet", "", "三站")
		script.refused(script.Act(script.organiser, sim.Object{"action": "amend", "stage": stageVoidBox}),
			"amend.not_decider", "街道")
		require.Contains(t, script.told(boxes("三站")), "其他票箱还没有计完票")
		script.refused(script.decide(script.street, stageVoidBox, boxes("四站")), "election.box", "一站、二站、三站")
		script.refused(script.decide(script.street, stageVoidBox, boxes("一站", "二站", "三站")), "election.box", "重新投票")
		for _, station := range []string{"一站", "二站"} {
			script.sheet(station, 300, 300, evenVotes(200, "主甲", "副甲", "委甲", "委戊"))
		}
		require.Contains(t, script.told(sim.Object{"boxes": []string{"三站"}, "box_voters": 20}), "都不改变结果")
		require.Contains(t, script.told(sim.Object{"boxes": []string{"三站"}, "box_voters": 300}), "足以改变结果")
		script.refused(script.decide(script.street, stageVoidBox, sim.Object{
			"boxes":      []string{"三站"},
			"box_voters": 401,
		}), "election.box", "至多 400 人")
		void := sim.Object{"boxes": []string{"三站"}, "box_voters": 300}
		preview := script.street.Post("/tasks/"+script.open(stageVoidBox).ID+"/notices", sim.Object{
			"answer":  "submit",
			"opinion": "票箱被人抢走",
			"form":    void,
		}).Must()
		script.decided(script.street, stageVoidBox, void)
		require.NotContains(t, script.paper("count_sheet", "", "二站"), "三站")
		for _, word := range []string{"三站的票箱作废", "300 人不计入", "已经有计票单录入", "足以改变结果", "理由：票箱被人抢走"} {
			require.Contains(t, script.lastNotice("票箱作废公告"), word)
			require.Contains(t, string(preview.Body), strings.ReplaceAll(word, " ", ""))
		}
		require.Equal(t, []int{2, 2}, []int{
			script.row().Turnout.Counted,
			script.row().Turnout.Stations,
		}, "nobody checks a void box")
		script.submit("count", nil)
		require.Contains(t, script.open("witness").Subject, "足以改变结果")
		script.do(script.witness, "witness", "agree", nil)
		require.Contains(t, script.lastNotice("选举结果"), "收回 600 张")
		require.Contains(t, script.lastNotice("选举结果"), "三站票箱已作废")
		script.paper("report", "", "收回选票 | 600 张", "三站 | — | — | 票箱作废", "三站票箱已作废")
		script.refused(script.Act(script.street, sim.Object{"action": "amend", "stage": stageRevokeBox}),
			"amend.closed", "申诉")

		require.Contains(t, script.lastNotice("选举结果"), "委员当选所需：至少 301 票")
		require.NotContains(t, script.lastNotice("选举结果"), "主任当选所需")

		script.submit("arrange", sim.Object{"next": "2026-11-25"})
		require.Contains(t, script.lastNotice("再次投票"), "这次是另行选举")
		script.decided(script.organiser, stageAddStation, sim.Object{
			"added": []sim.Object{{"name": "四站", "place": "学校"}},
		})
		script.paper("count_sheet", "", "三站", "四站")
		script.paper("register", "&id=2-4", "四站", "| 受托人 |")
		script.paper("voter_cards", "", "2026年11月25日", "四站（学校）")
		script.to("2026-11-25")
		for _, station := range []string{"一站", "二站", "四站"} {
			script.sheet(station, 200, 200, evenVotes(150, "委乙"))
		}
		script.refused(script.try(script.organiser, "count", "submit", nil), "count.sheets", "三站还没有录入")
		script.sheet("三站", 200, 200, evenVotes(150, "委乙"))
		script.confirm()
		require.Contains(t, script.lastNotice("选举结果"), "收回 800 张")
		require.NotContains(t, script.lastNotice("选举结果"), "作废")
		require.Len(t, script.seated(), 5)
		require.Equal(t, "累计当选 5 人", script.row().Outcome.Label)

		checkBoxes := func() { newPaperPoll(script.Case, &electionCommunity{code: scriptedCommunity}).checkBoxes() }
		require.Empty(t, sim.ViolationsOf(script.W, checkBoxes))
		for _, f := range []sim.RecordFault{
			{Rule: "box.decider", Edit: func(ev *procedure.Event) { ev.Actor.Unit = scriptedCommunity }},
			{Rule: "box.notice", On: "^notice.posted", Edit: func(ev *procedure.Event) { ev.Note = "" }},
		} {
			require.Equal(t, []string{f.Rule}, sim.ViolationsInRecord(t, script.Case, f, checkBoxes))
		}
	})
}

func TestElection_VoidingACountedBoxIsSeenAndCanBeRevoked(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站", "二站", "三站")
		e.sheet("一站", 300, 300, evenVotes(170, fiveWinners...))
		e.sheet("二站", 300, 300, evenVotes(170, fiveWinners...))
		e.sheet("三站", 300, 300, evenVotes(290, "主乙", "副甲", "委甲", "委乙", "委戊"))
		e.submit("count", nil)
		require.Contains(t, e.told(boxes("一站", "二站")), "参加投票的人数达不到规定")
		e.decided(e.street, stageVoidBox, boxes("三站"))
		require.Contains(t, e.lastNotice("票箱作废公告"), "结果不同")
		require.False(t, e.At("witness"), "the result that counted the box is not confirmed")
		require.Nil(t, e.board().Ballots[0].Result)

		e.refused(e.decide(e.street, stageRevokeBox, boxes("一站")), "election.box", "没有可以撤销")
		e.decided(e.street, stageRevokeBox, boxes("三站"))
		require.Contains(t, e.lastNotice("撤销票箱决定"), "三站票箱作废的决定")
		e.refused(e.decide(e.organiser, stageAddStation, sim.Object{
			"added": []sim.Object{{"name": "四站", "place": "学校"}},
		}), "election.box", "不能再增设")
		e.confirm()
		require.Contains(t, e.lastNotice("选举结果"), "收回 900 张")
		require.NotContains(t, e.seated(), "主甲")
	})
}

func TestElection_ADistrictDecidesOnBoxesAndCountsTheirVoters(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		adoptRules(e.W, sim.Object{
			"settings": []sim.Object{
				localSetting("local.xw.election", "void_turnout", 1),
				localSetting("local.xw.election", "box_decider", 1),
			},
		})

		office := e.W.Appoint(sim.DistrictCode+"-ZFB", procedure.GovernmentOffice)
		e.untilPoll("一站", "二站")
		e.refused(e.Act(e.street, sim.Object{"action": "amend", "stage": stageVoidBox}), "amend.not_decider", "区政府办")
		e.decided(e.organiser, stageSuspend, sim.Object{"boxes": []string{"二站"}, "seal": "监票人在场封存"})
		e.decided(office, stageRuling, sim.Object{"boxes": []string{"二站"}, "outcome": stageVoidBox, "box_voters": 200})
		votes := evenVotes(390, fiveWinners...)
		votes["主甲"] = 300 // more than half of this box, and not of those who took part
		e.sheet("一站", 400, 400, votes)
		e.confirm()
		require.Contains(t, e.lastNotice("选举结果"), "收回 600 张")
		require.Contains(t, e.lastNotice("选举结果"), "200 人计入参加投票的人数")
		require.ElementsMatch(t, fiveWinners[1:], e.seated())
	})
}

func TestElection_OnlyItsOwnVotersPollAgainAtAStation(t *testing.T) {
	scriptElection(t, func(script *scriptedElection) {
		script.untilPlaceOnRoll("王一", "王二")
		script.place("一站")
		added := func(names ...string) sim.Object {
			list := []sim.Object{}
			for _, name := range names {
				list = append(list, sim.Object{"name": name, "place": "学校"})
			}
			return sim.Object{"added": list}
		}
		script.refused(script.decide(script.organiser, stageAddStation, added("一站")), "election.station", "已经有")
		script.decided(script.organiser, stageAddStation, added("错站"))
		script.to("2026-11-22")
		script.decided(script.organiser, stageAddStation, added("二站"))
		require.Contains(t, script.lastNotice("投票站变动"), "撤销原来增设的错站。增设二站。")
		collect := func(no int, station string) *sim.Response {
			return script.organiser.Do("PUT", fmt.Sprintf("/elections/%s/ballots/1/voters/%05d", script.Number, no),
				sim.Object{"station": station})
		}
		script.refused(collect(1, "错站"), "count.station", "错站")
		for no, station := range []string{"一站", "一站", "一站", "一站", "一站", "二站", "二站"} {
			collect(no+1, station).Must()
		}
		script.refused(script.decide(script.organiser, stageAddStation, added()), "election.box", "已经开始投票")

		script.refused(script.decide(script.organiser, stageSuspend, sim.Object{"every_box": true}),
			"form.required", "封存情况")
		script.decided(script.organiser, stageSuspend, sim.Object{"every_box": true, "seal": "监票人在场封存"})
		require.Contains(t, script.lastNotice("中止投票公告"), "一站、二站自11月22日 09:00起中止投票")
		require.False(t, script.At("count"))
		require.Contains(t, script.board().Ballots[0].Outcome.Label, "投票中止")
		script.refused(collect(8, "一站"), "count.suspended", "中止")
		script.decided(script.street, stageRuling, sim.Object{"boxes": []string{"一站"}, "outcome": "resume"})
		collect(8, "一站").Must()
		script.refused(collect(9, "二站"), "count.suspended", "中止")

		repoll := func(day string) sim.Object {
			return sim.Object{
				"boxes":      []string{"二站"},
				"outcome":    stageRepoll,
				"poll_day":   day,
				"poll_hours": "8:00 至 12:00",
			}
		}
		came := func() int { return script.board().Ballots[0].Came.Came }
		script.refused(script.decide(script.street, stageRuling, repoll("2026-12-03")), "election.box_day", "12月2日")
		script.decided(script.street, stageRuling, repoll("2026-11-24"))
		require.Equal(t, 6, came())
		script.decided(script.street, stageRevokeBox, boxes("二站"))
		require.Equal(t, 8, came())
		script.decided(script.street, stageRuling, repoll("2026-11-25"))
		script.refused(collect(6, "二站"), "count.repoll", "11月25日")
		script.refused(collect(6, "一站"), "count.repoll", "只能参加二站")
		script.sheet("一站", 6, 6, evenVotes(6, "主甲"))
		require.NotNil(t, script.Waiting("station_poll"))
		script.street.Post("/cases/"+script.Number+"/forecast", sim.Object{}).Must()

		script.to("2026-11-25")
		script.refused(collect(1, "二站"), "electorate.handout", "一站")
		script.refused(collect(9, "二站"), "count.repoll", "只限")
		collect(6, "二站").Must()
		script.refused(script.decide(script.street, stageRevokeBox, boxes("二站")), "election.box", "已经开始")
		require.Contains(t, script.board().Ballots[0].Sheets[1].NoSheet, "投票结束以后")
		script.refused(script.organiser.Post("/elections/"+script.Number+"/ballots/1/sheets", sim.Object{
			"station": "二站",
			"count":   sim.Object{"issued": 1, "returned": 1, "offices": []sim.Object{}},
		}), "count.repoll", "投票结束以后")
		require.Empty(t, script.notices("选举结果"))
		script.W.Advance(script.W.Now().Add(3 * time.Hour))
		script.sheet("二站", 1, 1, evenVotes(1, "主甲"))
		script.confirm()
		require.Contains(t, script.lastNotice("选举结果"), "收回 7 张")
		require.Contains(t, script.lastNotice("选举结果"), "二站原来的投票作废")
	})
}

func TestRecall_AStationPollsAgainAndABoxIsVoided(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilFiled()
		e.file("recall", sim.Object{
			"community": scriptedCommunity,
			"received":  "2026-11-22",
			"by":        "all_voters",
			"signed":    100,
			"all":       1000,
			"serving":   5,
			"people":    []sim.Object{{"name": "委甲", "office": "member"}},
			"reasons":   "账目没有公开。",
		})

		e.do(e.street, "check", "accept", nil)
		e.do(e.street, "defence", "submit", sim.Object{})
		e.paperWaits("recall_ballot", "公布投票的日期")

		e.do(e.director, "call", "submit", sim.Object{
			"mode":     "all_voters",
			"voters":   1000,
			"day":      "2026-12-06",
			"hours":    "8:00 至 17:00",
			"stations": []sim.Object{{"name": "一站", "place": "居委会"}},
		})

		e.paper("recall_ballot", "", "委甲 | 委员", "同意罢免", "2026年12月6日")
		require.NotContains(t, e.paper("count_sheet", "", "同意罢免的记赞成"), "另选")
		e.paperAs(e.director, "register", "").Must() // it names nobody
		e.decided(e.organiser, stageAddStation, sim.Object{"added": []sim.Object{{"name": "二站", "place": "学校"}}})
		e.to("2026-12-06")
		e.sheet("一站", 600, 600, evenVotes(290, "委甲"))
		e.sheet("二站", 100, 100, evenVotes(90, "委甲"))
		require.Contains(t, e.told(boxes("二站")), "结果不同")

		e.do(e.street, stageVoidBox, "abandon", nil)
		e.decided(e.street, stageRepoll, sim.Object{
			"boxes":      []string{"一站"},
			"poll_day":   "2026-12-07",
			"poll_hours": "8:00 至 9:00",
		})

		sheets := e.board().Ballots[0].Sheets
		require.Equal(t, []bool{false, true}, []bool{sheets[0].Agreed, sheets[1].Agreed})
		e.to("2026-12-07")
		e.sheet("一站", 600, 600, evenVotes(500, "委甲"))
		e.decided(e.street, stageVoidBox, boxes("二站"))
		e.confirm()
		require.Contains(t, e.lastNotice("罢免投票结果"), "都不改变结果")

		e.paper("report", "", "罢免投票结果报告单", "罢免通过至少须 301 票", "委甲被罢免")
		require.True(t, e.At("change"))
	})
}
