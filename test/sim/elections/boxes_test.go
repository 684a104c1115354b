package elections

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// told returns what the street is told before it voids a box.
func (e *ScriptedElection) told(fields sim.Object) string {
	e.T.Helper()
	e.Amend(e.Street, StageVoidBox)
	return string(e.Street.Post("/tasks/"+e.OpenTask(StageVoidBox).ID+"/check", sim.Object{"form": fields}).Must().Body)
}

func TestElection_AVoidBoxNeedsNoSheetAndIsInUseAtTheSecondBallot(t *testing.T) {
	ScriptElection(t, func(script *ScriptedElection) {
		script.UntilPoll("一站", "二站", "三站")
		script.Paper("count_sheet", "", "三站")
		script.Refused(script.Act(script.Organiser, sim.Object{"action": "amend", "stage": StageVoidBox}),
			"amend.not_decider", "街道")
		require.Contains(t, script.told(Boxes("三站")), "其他票箱尚未完成计票")
		script.Refused(script.Decide(script.Street, StageVoidBox, Boxes("四站")), "election.box", "一站、二站、三站")
		script.Refused(script.Decide(script.Street, StageVoidBox, Boxes("一站", "二站", "三站")), "election.box", "重新投票")
		for _, station := range []string{"一站", "二站"} {
			script.Sheet(station, 300, 300, EvenVotes(200, "主甲", "副甲", "委甲", "委戊"))
		}
		require.Contains(t, script.told(sim.Object{"boxes": []string{"三站"}, "box_voters": 20}), "投向不影响结果")
		require.Contains(t, script.told(sim.Object{"boxes": []string{"三站"}, "box_voters": 300}), "足以改变结果")
		script.Refused(script.Decide(script.Street, StageVoidBox, sim.Object{
			"boxes":      []string{"三站"},
			"box_voters": 401,
		}), "election.box", "最多 400 人")
		void := sim.Object{"boxes": []string{"三站"}, "box_voters": 300}
		preview := script.Street.Post("/tasks/"+script.OpenTask(StageVoidBox).ID+"/notices", sim.Object{
			"answer":  "submit",
			"opinion": "票箱被人抢走",
			"form":    void,
		}).Must()
		script.Decided(script.Street, StageVoidBox, void)
		require.NotContains(t, script.Paper("count_sheet", "", "二站"), "三站")
		for _, word := range []string{"三站的票箱作废", "300 人不计入", "已有计票单录入", "足以改变结果", "理由：票箱被人抢走"} {
			require.Contains(t, script.LastNotice("票箱作废公告"), word)
			require.Contains(t, string(preview.Body), strings.ReplaceAll(word, " ", ""))
		}
		require.Equal(t, []int{2, 2}, []int{
			script.Row().Turnout.Counted,
			script.Row().Turnout.Stations,
		}, "nobody checks a void box")
		script.Submit("count", nil)
		require.Contains(t, script.OpenTask("witness").Subject, "足以改变结果")
		script.Confirm()
		require.Contains(t, script.LastNotice("选举结果"), "收回 600 张")
		require.Contains(t, script.LastNotice("选举结果"), "三站票箱已作废")
		script.Paper("report", "", "收回选票 | 600 张", "三站 | — | — | 票箱作废", "三站票箱已作废")
		script.Refused(script.Act(script.Street, sim.Object{"action": "amend", "stage": StageRevokeBox}),
			"amend.closed", "申诉")

		require.Contains(t, script.LastNotice("选举结果"), "委员当选所需：至少 301 票")
		require.NotContains(t, script.LastNotice("选举结果"), "主任当选所需")

		script.Submit("arrange", sim.Object{"next": "2026-11-25"})
		require.Contains(t, script.LastNotice("另行选举"), "本次为另行选举")
		script.Decided(script.Organiser, StageAddStation, sim.Object{
			"added": []sim.Object{{"name": "四站", "place": "学校"}},
		})
		script.Paper("count_sheet", "", "三站", "四站")
		script.Paper("register", "&id=2-4", "四站", "| 受托人 |")
		script.Paper("voter_cards", "", "2026年11月25日", "四站（学校）")
		script.To("2026-11-25")
		for _, station := range []string{"一站", "二站", "四站"} {
			script.Sheet(station, 200, 200, EvenVotes(150, "委乙"))
		}
		script.Refused(script.Try(script.Organiser, "count", "submit", nil), "count.sheets", "三站尚未录入")
		script.Sheet("三站", 200, 200, EvenVotes(150, "委乙"))
		script.Confirm()
		require.Contains(t, script.LastNotice("选举结果"), "收回 800 张")
		require.NotContains(t, script.LastNotice("选举结果"), "作废")
		require.Len(t, script.Seated(), 5)
		require.Equal(t, "累计当选 5 人", script.Row().Outcome.Label)

		checkBoxes := func() { newPaperPoll(script.Case, &electionCommunity{code: ScriptedCommunity}).checkBoxes() }
		require.Empty(t, sim.ViolationsOf(script.W, checkBoxes))
		for _, f := range []sim.RecordFault{
			{Rule: "box.decider", Edit: func(ev *procedure.Event) { ev.Actor.Unit = ScriptedCommunity }},
			{Rule: "box.notice", On: "^notice.posted", Edit: func(ev *procedure.Event) { ev.Note = "" }},
		} {
			require.Equal(t, []string{f.Rule}, sim.ViolationsInRecord(t, script.Case, f, checkBoxes))
		}
	})
}

func TestElection_VoidingACountedBoxIsSeenAndCanBeRevoked(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站", "二站", "三站")
		e.Sheet("一站", 300, 300, EvenVotes(170, FiveWinners...))
		e.Sheet("二站", 300, 300, EvenVotes(170, FiveWinners...))
		e.Sheet("三站", 300, 300, EvenVotes(290, "主乙", "副甲", "委甲", "委乙", "委戊"))
		require.Contains(t, e.told(Boxes("一站", "二站")), "参加投票的人数未达到规定人数")
		e.Decided(e.Street, StageVoidBox, Boxes("三站"))
		require.Contains(t, e.LastNotice("票箱作废公告"), "结果不同")
		require.False(t, e.At("witness"), "the result that counted the box is not confirmed")
		require.Nil(t, e.Board().Ballots[0].Result)

		e.Refused(e.Decide(e.Street, StageRevokeBox, Boxes("一站")), "election.box", "无可撤销")
		e.Decided(e.Street, StageRevokeBox, Boxes("三站"))
		require.Contains(t, e.LastNotice("撤销票箱决定"), "三站票箱作废的决定")
		e.Refused(e.Decide(e.Organiser, StageAddStation, sim.Object{
			"added": []sim.Object{{"name": "四站", "place": "学校"}},
		}), "election.box", "无法增设")
		e.Submit("count", nil)
		e.Confirm()
		require.Contains(t, e.LastNotice("选举结果"), "收回 900 张")
		require.NotContains(t, e.Seated(), "主甲")
	})
}

func TestElection_ADistrictDecidesOnBoxesAndCountsTheirVoters(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		adoptRules(e.W, sim.Object{
			"settings": []sim.Object{
				localSetting("local.xw.election", "void_turnout", 1),
				localSetting("local.xw.election", "box_decider", 1),
			},
		})

		office := e.W.Appoint(sim.DistrictCode+"-ZFB", procedure.GovernmentOffice)
		e.UntilPoll("一站", "二站")
		e.Refused(e.Act(e.Street, sim.Object{"action": "amend", "stage": StageVoidBox}), "amend.not_decider", "区政府办")
		e.Decided(e.Organiser, StageSuspend, sim.Object{"boxes": []string{"二站"}, "seal": "监票人在场封存"})
		e.Decided(office, StageRuling, sim.Object{"boxes": []string{"二站"}, "outcome": StageVoidBox, "box_voters": 200})
		votes := EvenVotes(390, FiveWinners...)
		votes["主甲"] = 300 // more than half of this box, and not of those who took part
		e.Sheet("一站", 400, 400, votes)
		e.Confirm()
		require.Contains(t, e.LastNotice("选举结果"), "收回 600 张")
		require.Contains(t, e.LastNotice("选举结果"), "200 人计入参加投票的人数")
		require.ElementsMatch(t, FiveWinners[1:], e.Seated())
	})
}

func TestElection_OnlyItsOwnVotersPollAgainAtAStation(t *testing.T) {
	ScriptElection(t, func(script *ScriptedElection) {
		script.UntilArrangedOnRoll("王一", "王二")
		added := func(names ...string) sim.Object {
			list := []sim.Object{}
			for _, name := range names {
				list = append(list, sim.Object{"name": name, "place": "学校"})
			}
			return sim.Object{"added": list}
		}
		script.Refused(script.Decide(script.Organiser, StageAddStation, added("一站")), "election.station", "已存在")
		script.Decided(script.Organiser, StageAddStation, added("错站"))
		script.To("2026-11-22")
		script.Decided(script.Organiser, StageAddStation, added("二站"))
		require.Contains(t, script.LastNotice("投票站变动"), "撤销原增设的错站。增设二站。")
		collect := func(no int, station string) *sim.Response {
			return script.Organiser.Do("PUT", fmt.Sprintf("/elections/%s/ballots/1/voters/%05d", script.Number, no),
				sim.Object{"station": station})
		}
		script.Refused(collect(1, "错站"), "count.station", "错站")
		for no, station := range []string{"一站", "一站", "一站", "一站", "一站", "二站", "二站"} {
			collect(no+1, station).Must()
		}
		script.Refused(script.Decide(script.Organiser, StageAddStation, added()), "election.box", "已开始投票")

		script.Refused(script.Decide(script.Organiser, StageSuspend, sim.Object{"every_box": true}),
			"form.required", "封存情况")
		script.Decided(script.Organiser, StageSuspend, sim.Object{"every_box": true, "seal": "监票人在场封存"})
		require.Contains(t, script.LastNotice("中止投票公告"), "一站、二站自11月22日 09:00起中止投票")
		require.False(t, script.At("count"))
		require.Contains(t, script.Board().Ballots[0].Outcome.Label, "投票中止")
		script.Refused(collect(8, "一站"), "count.suspended", "中止")
		script.Decided(script.Street, StageRuling, sim.Object{"boxes": []string{"一站"}, "outcome": "resume"})
		collect(8, "一站").Must()
		script.Refused(collect(9, "二站"), "count.suspended", "中止")

		repoll := func(day string) sim.Object {
			return sim.Object{
				"boxes":      []string{"二站"},
				"outcome":    StageRepoll,
				"poll_day":   day,
				"poll_hours": "8:00 至 12:00",
			}
		}
		came := func() int { return script.Board().Ballots[0].Came.Came }
		script.Refused(script.Decide(script.Street, StageRuling, repoll("2026-12-03")), "election.box_day", "12月2日")
		script.Decided(script.Street, StageRuling, repoll("2026-11-24"))
		require.Equal(t, 6, came())
		script.Decided(script.Street, StageRevokeBox, Boxes("二站"))
		require.Equal(t, 8, came())
		script.Decided(script.Street, StageRuling, repoll("2026-11-25"))
		script.Refused(collect(6, "二站"), "count.repoll", "11月25日")
		script.Refused(collect(6, "一站"), "count.repoll", "只能参加二站")
		script.Sheet("一站", 6, 6, EvenVotes(6, "主甲"))
		require.NotNil(t, script.Waiting("station_poll"))
		script.Street.Post("/cases/"+script.Number+"/forecast", sim.Object{}).Must()

		script.To("2026-11-25")
		script.Refused(collect(1, "二站"), "electorate.handout", "一站")
		script.Refused(collect(9, "二站"), "count.repoll", "仅限")
		collect(6, "二站").Must()
		script.Refused(script.Decide(script.Street, StageRevokeBox, Boxes("二站")), "election.box", "已开始")
		require.Contains(t, script.Board().Ballots[0].Sheets[1].NoSheet, "投票结束后")
		script.Refused(script.Organiser.Post("/elections/"+script.Number+"/ballots/1/sheets", sim.Object{
			"station": "二站",
			"count":   sim.Object{"issued": 1, "returned": 1, "offices": []sim.Object{}},
		}), "count.repoll", "投票结束后")
		require.Empty(t, script.NoticeTexts("选举结果"))
		script.W.Advance(script.W.Now().Add(3 * time.Hour))
		script.Sheet("二站", 1, 1, EvenVotes(1, "主甲"))
		script.Confirm()
		require.Contains(t, script.LastNotice("选举结果"), "收回 7 张")
		require.Contains(t, script.LastNotice("选举结果"), "二站原投票作废")
	})
}

func TestRecall_AStationPollsAgainAndABoxIsVoided(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilFiled()
		e.File("recall", sim.Object{
			"community": ScriptedCommunity,
			"received":  "2026-11-22",
			"by":        "all_voters",
			"signed":    100,
			"all":       1000,
			"serving":   5,
			"people":    []sim.Object{{"name": "委甲", "office": "member"}},
			"reasons":   "账目没有公开。",
		})

		e.Do(e.Street, "check", "accept", nil)
		e.Do(e.Street, "defence", "submit", sim.Object{})
		e.PaperWaits("recall_ballot", "公布投票的日期")

		e.Do(e.Director, "call", "submit", sim.Object{
			"mode":     "all_voters",
			"voters":   1000,
			"day":      "2026-12-06",
			"hours":    "8:00 至 17:00",
			"stations": []sim.Object{{"name": "一站", "place": "居委会"}},
		})

		e.Paper("recall_ballot", "", "委甲 | 委员", "同意罢免", "2026年12月6日")
		require.NotContains(t, e.Paper("count_sheet", "", "同意罢免的记赞成"), "另选")
		e.PaperAs(e.Director, "register", "").Must() // it names nobody
		e.Decided(e.Organiser, StageAddStation, sim.Object{"added": []sim.Object{{"name": "二站", "place": "学校"}}})
		e.To("2026-12-06")
		e.Sheet("一站", 600, 600, EvenVotes(290, "委甲"))
		e.Sheet("二站", 100, 100, EvenVotes(90, "委甲"))
		require.Contains(t, e.told(Boxes("二站")), "结果不同")

		e.Do(e.Street, StageVoidBox, "abandon", nil)
		e.Decided(e.Street, StageRepoll, sim.Object{
			"boxes":      []string{"一站"},
			"poll_day":   "2026-12-07",
			"poll_hours": "8:00 至 9:00",
		})

		sheets := e.Board().Ballots[0].Sheets
		require.Equal(t, []bool{false, true}, []bool{sheets[0].Agreed, sheets[1].Agreed})
		e.To("2026-12-07")
		e.Sheet("一站", 600, 600, EvenVotes(500, "委甲"))
		e.Decided(e.Street, StageVoidBox, Boxes("二站"))
		e.Submit("count", nil)
		e.Confirm()
		require.Contains(t, e.LastNotice("罢免投票结果"), "投向不影响结果")

		e.Paper("report", "", "罢免投票结果报告单", "罢免通过至少须 301 票", "委甲被罢免")
		require.True(t, e.At("change"))
	})
}
