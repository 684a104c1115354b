package elections

import (
	"bytes"
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/domain/archive"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// send answers a stage with only the fields that it writes, as the console does.
func (e *scriptedElection) send(by *sim.Actor, stage string, answer procedure.Answer, fields sim.Object) *sim.Response {
	return sim.SendAnswer(e.Case, stage, answer, sim.Reply{By: by, Opinion: "已核实", Form: fields})
}

// checked returns what the page is told about a form, as JSON.
func (e *scriptedElection) checked(by *sim.Actor, stage string, fields sim.Object) string {
	e.t.Helper()
	var check procedure.Check
	by.Post("/tasks/"+e.open(stage).ID+"/check", sim.Object{"form": fields}).Into(&check)
	text, err := json.Marshal(check)
	require.NoError(e.t, err)
	return string(text)
}

// decisions finds some people fit, and one unfit on a ground.
func decisions(names []string, unfit, ground, reason string) sim.Object {
	var rows []sim.Object
	for _, name := range names {
		row := sim.Object{"name": name, "result": "fit"}
		if name == unfit {
			row = sim.Object{"name": name, "result": "unfit", "ground": ground, "reason": reason}
		}
		rows = append(rows, row)
	}
	return sim.Object{"checks": rows}
}

func (e *scriptedElection) untilVetting(names ...string) {
	e.untilNomination()
	e.submit("nomination", sim.Object{"people": scriptedPeople(names...)})
	e.to("2026-11-03")
	e.submit("decision", nil)
}

// leaves reports a withdrawal or a death from the polling day on.
func (e *scriptedElection) leaves(stage, field, name string) *sim.Response {
	e.t.Helper()
	e.amend(e.organiser, stage)
	return e.send(e.organiser, stage, "submit", sim.Object{field: []string{name}})
}

// candidates are those of the last ballot's last contest.
func (e *scriptedElection) candidates() []string {
	ballots := e.board().Ballots
	contests := ballots[len(ballots)-1].Contests
	return contests[len(contests)-1].Candidates
}

// writeIn holds the first ballot, in which somebody who is no candidate wins the chair.
func (e *scriptedElection) writeIn(name string) {
	var offices []sim.Object
	for _, c := range e.board().Ballots[0].Contests {
		var lines []sim.Object
		for _, candidate := range c.Candidates {
			lines = append(lines, sim.Object{"name": candidate, "for": scriptedWinners[candidate]})
			if candidate == "主甲" {
				lines[len(lines)-1]["for"] = 10
			}
		}
		if len(offices) == 0 { // the chair comes first
			lines = append(lines, sim.Object{"name": name, "for": 600})
		}
		offices = append(offices, sim.Object{"office": c.Office, "votes": lines})
	}

	e.agreeOn(sim.Object{
		"station":     "一站",
		"explanation": sheetExplanation,
		"count":       sim.Object{"issued": 850, "returned": 850, "offices": offices},
	})
	e.confirm()
}

func TestSelection_VettingDecidesOnEachAndKeepsItsReasons(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		exported := func(by *sim.Actor) string {
			file := by.Post("/cases/"+e.Number+"/archive.zip", sim.Object{}).Must().Body
			a, err := archive.Open(bytes.NewReader(file), int64(len(file)), "")
			require.NoError(t, err)
			return string(bytes.Join(slices.Collect(maps.Values(a.Texts)), nil))
		}
		const omitted = "导出的人不能看「审查的情形和理由」"
		e.untilVetting(scriptedNames...)
		vet := func(fields sim.Object) *sim.Response { return e.send(e.street, "vetting", "agree", fields) }
		require.Contains(t, e.checked(e.street, "vetting", sim.Object{}), `{"name":"主乙","office":"chair"}`)
		require.Contains(t, string(e.organiser.Get("/cases/"+e.Number).Body), `"form_hash":"`+e.Filing.FormHash,
			"nothing is hidden yet")
		require.Contains(t, exported(e.organiser), "末条摘要", "nothing is hidden yet")
		e.refused(vet(decisions(scriptedNames[1:], "", "", "")), "election.check", "主甲是否合格")
		e.refused(vet(decisions(append([]string{"外人"}, scriptedNames...), "外人", "gang", "函")), "election.check", "外人不在")
		e.refused(vet(decisions(scriptedNames, "主乙", "defaulter", "函")), "election.ground", "第十八条")
		e.refused(vet(decisions(scriptedNames, "主乙", "convicted", " ")), "election.reason", "主乙")
		e.refused(vet(sim.Object{"unfit": []string{"主乙"}}), "form.fixed", "由系统记录")
		vet(decisions(scriptedNames, "主乙", "convicted", unfitReason)).Must()

		require.Equal(t, []string{"nomination"}, e.openStages(), "one is left for the chair")
		for _, path := range []string{"", "/events"} {
			require.Contains(t, string(e.street.Get("/cases/"+e.Number+path).Must().Body), unfitReason)
			seen := string(e.organiser.Get("/cases/" + e.Number + path).Must().Body)
			require.NotContains(t, seen, unfitReason)
			require.NotContains(t, seen, `"ground":"convicted"`)
		}
		whole, part := exported(e.street), exported(e.organiser)
		for _, private := range []string{
			unfitReason, "convicted", `"hash":"[0-9a-f]`, `"form_hash": "[0-9a-f]`, "末条摘要",
		} {
			require.Regexp(t, private, whole)
			require.NotRegexp(t, private, part)
		}
		require.NotContains(t, whole, omitted)
		require.Contains(t, part, omitted)
		require.Contains(t, part, "主甲")

		again := sim.Object{"people": scriptedPeople(scriptedNames...)}
		require.Contains(t, e.checked(e.organiser, "nomination", again), "主乙此前资格审查不合格")
		e.send(e.organiser, "nomination", "submit", again).Must()
		e.refused(e.try(e.street, "vetting", "agree", nil), "election.check", "主乙是否合格")
		e.refused(vet(decisions([]string{"主乙"}, "", "", "")), "election.reason", "此前审查不合格")
		vet(sim.Object{"checks": []sim.Object{{"name": "主乙", "result": "fit", "reason": "经复查是同名的另一人"}}}).Must()
		e.do(e.organiser, "nominees", "publish", nil)
		require.Contains(t, e.lastNotice("被提名人名单"), "主乙")
	})
}

func TestSelection_AWriteInIsVettedBeforeTheFiling(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		names := append([]string{"主丙"}, scriptedNames...)
		e.untilVetting(names...)
		e.send(e.street, "vetting", "agree", decisions(names, "主丙", "gang", unfitReason)).Must()
		e.do(e.organiser, "nominees", "publish", nil)
		require.NotContains(t, e.lastNotice("被提名人名单"), "主丙")
		e.to("2026-11-16")
		e.submit("final", sim.Object{})
		e.place("一站")
		e.to("2026-11-22")
		e.writeIn("主丙")
		require.Equal(t, []string{"write_in_vetting"}, e.openStages())
		e.refused(e.try(e.street, "write_in_vetting", "agree", nil), "election.check", "主丙是否合格")
		e.send(e.street, "write_in_vetting", "agree", decisions([]string{"主丙"}, "主丙", "gang", unfitReason)).Must()
		require.Contains(t, e.lastNotice("当选无效公告"), "主丙")
		require.NotContains(t, e.lastNotice("当选无效公告"), unfitReason)
		require.NotContains(t, e.seated(), "主丙")
		require.Equal(t, []string{"arrange"}, e.openStages())
	})
}

func TestSelection_AFitWriteInIsFiled(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.writeIn("路人")
		e.do(e.street, "write_in_vetting", "agree", nil)
		e.do(e.street, "review", "agree", nil)
		require.Equal(t, "路人", e.seated()[0])
	})
}

func TestSelection_PreselectionOrdersTheBallotAndNamesTheSuccessor(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilNomination()
		e.untilFinal(scriptedPeople(append([]string{"主丙", "主丁"}, scriptedNames...)...))
		enter := func(returned, second, again int) *sim.Response {
			return e.send(e.organiser, "preselection", "submit", sim.Object{
				"pre_issued":   700,
				"pre_returned": returned,
				"pre_votes": []sim.Object{
					{"name": "主甲", "votes": 400},
					{"name": "主乙", "votes": second, "again": 2 * again},
					{"name": "主丙", "votes": 150, "again": again},
					{"name": "主丁", "votes": 0},
				},
			})
		}
		require.Contains(t, e.checked(e.organiser, "preselection", sim.Object{}), `{"name":"主丁","office":"chair"}`)
		e.refused(e.send(e.organiser, "preselection", "submit", sim.Object{}), "rules.invalid_election", "请填写每个人的得票")
		e.refused(enter(500, 200, 0), "election.pre_turnout", "501")
		e.refused(enter(701, 200, 0), "rules.more_returned_than_issued", "多于发出")
		e.refused(enter(501, 502, 0), "rules.more_votes_than_ballots", "主乙")
		e.refused(enter(501, 500, 0), "rules.more_marks_than_seats", "1002")
		e.refused(enter(501, 150, 0), "election.pre_tie", "得票相同")
		e.refused(enter(501, 151, 9), "election.pre_tie", "不用再投")
		enter(501, 150, 100).Must()
		require.Contains(t, e.lastNotice("预选结果"), "应参加 1000 人，发出选票 700 张，收回 501 张")
		require.Contains(t, e.lastNotice("预选结果"), "主任得票：主甲 400 票、主乙 150 票（再次投票 200 票）、主丙 150 票（再次投票 100 票）、主丁 0 票")
		e.refused(e.try(e.organiser, "final", "submit", sim.Object{
			"people": scriptedPeople(append([]string{"主丁"}, scriptedNames[1:]...)...),
		}), "election.vote_order", "主甲")
		e.submit("final", sim.Object{})
		require.Contains(t, e.lastNotice("正式候选人公告"), "主任（应选 1 人）：主甲、主乙")
		require.Contains(t, e.lastNotice("正式候选人公告"), "副主任（应选 1 人）：副乙、副甲", "by strokes")
		e.place("一站")

		e.to("2026-11-21")
		require.Contains(t, e.checked(e.organiser, "stand_down", sim.Object{"deceased": []string{"主乙"}}), "由主丙 150 票")
		e.send(e.organiser, "stand_down", "submit", sim.Object{"deceased": []string{"主乙"}}).Must()
		require.Contains(t, e.lastNotice("候选人变动"), "去世：主乙\n主任（应选 1 人）：主甲、主丙")
		require.NotContains(t, e.lastNotice("候选人变动"), "退出")
		e.to("2026-11-22")
		e.leaves("early_leave", "withdrawn", "主甲").Must()
		require.Contains(t, e.lastNotice("投票日候选人变动"), "退出：主甲\n主任（应选 1 人）：主丙、主丁")
		require.Equal(t, []string{"主丙", "主丁"}, e.board().Ballots[0].Contests[0].Candidates)
		require.Equal(t, []string{"count"}, e.openStages())
	})
}

func TestSelection_TheDayBeforeTooFewAreLeft(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.place("一站")
		e.to("2026-11-21")
		e.send(e.organiser, "stand_down", "submit", sim.Object{"withdrawn": []string{"主乙"}}).Must()
		require.Contains(t, e.lastNotice("候选人变动"), "随即补充提名")
		with := func(name string) sim.Object {
			return sim.Object{"people": scriptedPeople(append([]string{name}, scriptedNames...)...)}
		}
		e.send(e.organiser, "renomination", "submit", with("主丙")).Must()
		e.send(e.street, "revetting", "agree", decisions([]string{"主丙"}, "主丙", "expelled", unfitReason)).Must()
		require.Empty(t, e.notices("补充提名公告"))
		e.send(e.organiser, "renomination", "submit", with("主丁")).Must()
		e.do(e.street, "revetting", "agree", nil)
		e.to("2026-11-22")
		require.Equal(t, []string{"主丁", "主甲"}, e.board().Ballots[0].Contests[0].Candidates)
	})
}

func TestSelection_OnThePollingDayTooFewAreLeft(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.leaves("early_leave", "deceased", "主乙").Must()
		require.Contains(t, e.lastNotice("投票日候选人变动"), "现在不发票")
		require.Empty(t, e.board().Ballots)
		e.renominate("主丙")
		e.do(e.street, "new_day", "submit", sim.Object{"day": "2026-11-29"})
		e.place("一站")
		e.to("2026-11-29")
		require.Equal(t, []string{"主丙", "主甲"}, e.board().Ballots[0].Contests[0].Candidates)
		e.vote(850, scriptedWinners)
		require.Equal(t, []string{"review"}, e.openStages())
	})
}

func TestSelection_AfterHandoutsTheBallotStays(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlaceOnRoll("路人", "路客")
		e.place("一站")
		e.to("2026-11-22")
		e.organiser.Do(http.MethodPut, "/elections/"+e.Number+"/ballots/1/voters/00001", sim.Object{"station": "一站"}).
			Must()
		e.refused(e.leaves("early_leave", "withdrawn", "委甲"), "election.issued", "发票后退出或者去世")
		e.do(e.organiser, "early_leave", "abandon", nil)
		e.refused(e.leaves("late_leave", "withdrawn", "路人"), "election.withdrawn", "不是候选人")
		e.leaves("late_leave", "withdrawn", "委甲").Must()
		require.Contains(t, e.candidates(), "委甲")
		e.closePolls()
		e.refused(e.postSheet(e.organiser, 1, asking(balancedSheet("一站", 8, 8))), "count.doubtful", "领票登记是 1 人")
		e.postSheet(e.organiser, 1, balancedSheet("一站", 1, 1)).Must()
		e.vote(10, map[string]int{"主甲": 9, "副甲": 9, "委甲": 9, "委乙": 8, "委戊": 7, "委丙": 6})
		require.Equal(t, []string{"主甲", "副甲", "委乙", "委戊", "委丙"}, e.seated())
		require.Len(t, e.notices("选举结果"), 1)
		require.Contains(t, e.lastNotice("选举结果"), "委甲 9 票")
	})
}

func TestSelection_BeforeTheFilingAWinnerDies(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()
		e.leaves("late_leave", "withdrawn", "副乙").Must()
		require.Len(t, e.notices("选举结果"), 1, "who lost changes no result")
		require.Equal(t, []string{"review"}, e.openStages())
		e.leaves("late_leave", "deceased", "主甲").Must()
		require.Contains(t, e.lastNotice("当选人变动"), "去世：主甲")
		require.NotRegexp(t, "退出|副乙", e.lastNotice("当选人变动"))
		require.NotContains(t, e.seated(), "主甲")
		require.NotContains(t, e.lastNotice("选举结果"), "当选无效")
		e.paper("ballot", "&id=1", "主甲", "副乙")
		e.paper("report", "&id=1", "主甲后来不再是候选人")
		require.NotContains(t, e.paper("report", "&id=1-2", "| 已经不是候选人"), "不能任职")
		e.submit("arrange", sim.Object{"next": "2026-11-28"})
		require.Contains(t, e.lastNotice("再次投票公告"), "主任（应选 1 人）：主乙\n")
		require.NotContains(t, e.paper("ballot", "&id=2", "主乙"), "主甲")

		e.leaves("late_leave", "withdrawn", "委甲").Must() // while the second ballot is awaited
		e.submit("arrange", sim.Object{"next": "2026-11-28"})
		require.Contains(t, e.lastNotice("再次投票公告"), "委员（应选 1 人）：委丙")
		e.to("2026-11-28")
		e.vote(600, map[string]int{"主乙": 500, "委丙": 500})
		require.Contains(t, e.lastNotice("选举结果"), "现有成员：主任主乙、副主任副甲、委员委乙、委员委戊、委员委丙")
		e.do(e.street, "review", "agree", nil)
		filing := e.paper("filing", "", "主任 | 主乙", "主甲、委甲得票过线，已经不是候选人")
		require.Equal(t, 1, strings.Count(filing, "副乙"), "who lost is named only among the removals")
		require.NotContains(t, e.paper("certificates", "", "主乙："), "主甲")
	})
}

func TestSelection_DecliningTheSecondBallotLeadsToAFurtherNomination(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		votes := maps.Clone(scriptedWinners)
		votes["委乙"], votes["委丙"] = 400, 300
		e.vote(850, votes)
		require.Contains(t, e.checked(e.organiser, "arrange", sim.Object{}),
			`{"name":"委丙","office":"member","votes":300}`)

		declines := func(name string) *sim.Response {
			return e.send(e.organiser, "arrange", "submit", sim.Object{
				"next":    "2026-11-28",
				"hours":   "8:00 至 18:00",
				"runners": []sim.Object{{"name": name, "declines": true}},
			})
		}

		e.refused(declines("委甲"), "election.runner", "委甲")
		declines("委乙").Must()
		require.Empty(t, e.notices("再次投票公告"))
		e.renominate("委丁")
		e.submit("arrange", sim.Object{})
		require.Contains(t, e.lastNotice("再次投票公告"), "委员（应选 1 人）：委丙、委丁")

		e.to("2026-11-28")
		require.Equal(t, []string{"委丙", "委丁"}, e.candidates())
	})
}
