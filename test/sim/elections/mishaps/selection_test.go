package mishaps

import (
	"bytes"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/archive"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

func untilVetting(e *elections.ScriptedElection, names ...string) {
	e.UntilNomination()
	e.Submit("nomination", sim.Object{"people": elections.ScriptedPeople(names...)})
	e.To("2026-11-03")
	e.Submit("decision", nil)
}

// writeIn holds the first ballot, in which somebody who is no candidate wins the chair.
func writeIn(e *elections.ScriptedElection, name string) {
	var offices []sim.Object
	for _, c := range e.Board().Ballots[0].Contests {
		var lines []sim.Object
		for _, candidate := range c.Candidates {
			lines = append(lines, sim.Object{"name": candidate, "for": elections.ScriptedWinners[candidate]})
			if candidate == "主甲" {
				lines[len(lines)-1]["for"] = 10
			}
		}
		if len(offices) == 0 { // the chair comes first
			lines = append(lines, sim.Object{"name": name, "for": 600})
		}
		offices = append(offices, sim.Object{"office": c.Office, "votes": lines})
	}

	e.AgreeOn(sim.Object{
		"station":     "一站",
		"explanation": elections.SheetExplanation,
		"count":       sim.Object{"issued": 850, "returned": 850, "offices": offices},
	})
	e.Confirm()
}

func TestSelection_VettingDecidesOnEachAndKeepsItsReasons(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		exported := func(by *sim.Actor) string {
			file := by.Post("/cases/"+e.Number+"/archive.zip", sim.Object{}).Must().Body
			a, err := archive.Open(bytes.NewReader(file), int64(len(file)), "")
			require.NoError(t, err)
			return string(bytes.Join(slices.Collect(maps.Values(a.Texts)), nil))
		}
		const omitted = "导出人无权查看「审查认定情形及理由」"
		untilVetting(e, elections.ScriptedNames...)
		vet := func(fields sim.Object) *sim.Response { return e.Send(e.Street, "vetting", "agree", fields) }
		require.Contains(t, e.Checked(e.Street, "vetting", sim.Object{}), `{"name":"主乙","office":"chair"}`)
		require.Contains(t, string(e.Organiser.Get("/cases/"+e.Number).Body), `"form_hash":"`+e.Filing.FormHash,
			"nothing is hidden yet")
		require.Contains(t, exported(e.Organiser), "末条摘要", "nothing is hidden yet")
		e.Refused(vet(elections.Decisions(elections.ScriptedNames[1:], "", "", "")), "election.check", "主甲是否合格")
		e.Refused(vet(elections.Decisions(append([]string{"外人"}, elections.ScriptedNames...), "外人", "gang", "函")),
			"election.check", "外人不在")
		e.Refused(vet(elections.Decisions(elections.ScriptedNames, "主乙", "defaulter", "函")), "election.ground", "第十八条")
		e.Refused(vet(elections.Decisions(elections.ScriptedNames, "主乙", "convicted", " ")), "election.reason", "主乙")
		e.Refused(vet(sim.Object{"unfit": []string{"主乙"}}), "form.fixed", "由系统记录")
		vet(elections.Decisions(elections.ScriptedNames, "主乙", "convicted", elections.UnfitReason)).Must()

		require.Equal(t, []string{"nomination"}, e.OpenStages(), "one is left for the chair")
		for _, path := range []string{"", "/events"} {
			require.Contains(t, string(e.Street.Get("/cases/"+e.Number+path).Must().Body), elections.UnfitReason)
			seen := string(e.Organiser.Get("/cases/" + e.Number + path).Must().Body)
			require.NotContains(t, seen, elections.UnfitReason)
			require.NotContains(t, seen, `"ground":"convicted"`)
		}
		whole, part := exported(e.Street), exported(e.Organiser)
		for _, private := range []string{
			elections.UnfitReason, "convicted", `"hash":"[0-9a-f]`, `"form_hash": "[0-9a-f]`, "末条摘要",
		} {
			require.Regexp(t, private, whole)
			require.NotRegexp(t, private, part)
		}
		require.NotContains(t, whole, omitted)
		require.Contains(t, part, omitted)
		require.Contains(t, part, "主甲")

		again := sim.Object{"people": elections.ScriptedPeople(elections.ScriptedNames...)}
		require.Contains(t, e.Checked(e.Organiser, "nomination", again), "主乙此前资格审查不合格")
		e.Send(e.Organiser, "nomination", "submit", again).Must()
		e.Refused(e.Try(e.Street, "vetting", "agree", nil), "election.check", "主乙是否合格")
		e.Refused(vet(elections.Decisions([]string{"主乙"}, "", "", "")), "election.reason", "此前审查不合格")
		vet(sim.Object{"checks": []sim.Object{{"name": "主乙", "result": "fit", "reason": "经复查是同名的另一人"}}}).Must()
		require.Contains(t, e.LastNotice("被提名人名单"), "主乙")
	})
}

func TestSelection_AWriteInIsVettedBeforeTheFiling(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		names := append([]string{"主丙"}, elections.ScriptedNames...)
		untilVetting(e, names...)
		e.Send(e.Street, "vetting", "agree", elections.Decisions(names, "主丙", "gang", elections.UnfitReason)).Must()
		require.NotContains(t, e.LastNotice("被提名人名单"), "主丙")
		e.To("2026-11-16")
		e.PublishFinal("一站")
		e.To("2026-11-22")
		writeIn(e, "主丙")
		require.Equal(t, []string{"write_in_vetting"}, e.OpenStages())
		e.Refused(e.Try(e.Street, "write_in_vetting", "agree", nil), "election.check", "主丙是否合格")
		e.Send(e.Street, "write_in_vetting", "agree",
			elections.Decisions([]string{"主丙"}, "主丙", "gang", elections.UnfitReason)).Must()
		require.Contains(t, e.LastNotice("当选无效公告"), "主丙")
		require.NotContains(t, e.LastNotice("当选无效公告"), elections.UnfitReason)
		require.NotContains(t, e.Seated(), "主丙")
		require.Equal(t, []string{"arrange"}, e.OpenStages())
	})
}

func TestSelection_AFitWriteInIsFiled(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPoll("一站")
		writeIn(e, "路人")
		e.Do(e.Street, "write_in_vetting", "agree", nil)
		e.Do(e.Street, "review", "agree", nil)
		require.Equal(t, "路人", e.Seated()[0])
	})
}

func TestSelection_PreselectionOrdersTheBallotAndNamesTheSuccessor(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilNomination()
		e.UntilFinal(elections.ScriptedPeople(append([]string{"主丙", "主丁"}, elections.ScriptedNames...)...))
		enter := func(returned, second, again int) *sim.Response {
			return e.Send(e.Organiser, "preselection", "submit", sim.Object{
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
		require.Contains(t, e.Checked(e.Organiser, "preselection", sim.Object{}), `{"name":"主丁","office":"chair"}`)
		e.Refused(e.Send(e.Organiser, "preselection", "submit", sim.Object{}), "rules.invalid_election", "请填写各被提名人的得票")
		e.Refused(enter(500, 200, 0), "election.pre_turnout", "501")
		e.Refused(enter(701, 200, 0), "rules.more_returned_than_issued", "多于发出")
		e.Refused(enter(501, 502, 0), "rules.more_votes_than_ballots", "主乙")
		e.Refused(enter(501, 500, 0), "rules.more_marks_than_seats", "1002")
		e.Refused(enter(501, 150, 0), "election.pre_tie", "得票相同")
		e.Refused(enter(501, 151, 9), "election.pre_tie", "无需再次投票")
		enter(501, 150, 100).Must()
		require.Contains(t, e.LastNotice("预选结果"), "应参加 1000 人，发出选票 700 张，收回 501 张")
		require.Contains(t, e.LastNotice("预选结果"), "主任得票：主甲 400 票、主乙 150 票（再次投票 200 票）、主丙 150 票（再次投票 100 票）、主丁 0 票")
		e.Refused(e.TryFinal(sim.Object{
			"people": elections.ScriptedPeople(append([]string{"主丁"}, elections.ScriptedNames[1:]...)...),
		}), "election.vote_order", "主甲")
		e.PublishFinal("一站")
		require.Contains(t, e.LastNotice("正式候选人公告"), "主任（应选 1 人）：主甲、主乙")
		require.Contains(t, e.LastNotice("正式候选人公告"), "副主任（应选 1 人）：副乙、副甲", "by strokes")

		e.To("2026-11-21")
		e.Amend(e.Organiser, "stand_down")
		require.Contains(t, e.Checked(e.Organiser, "stand_down", sim.Object{"deceased": []string{"主乙"}}), "由主丙 150 票")
		e.Decided(e.Organiser, "stand_down", sim.Object{"deceased": []string{"主乙"}})
		require.Contains(t, e.LastNotice("候选人变动"), "去世：主乙\n主任（应选 1 人）：主甲、主丙")
		require.NotContains(t, e.LastNotice("候选人变动"), "退出")
		e.To("2026-11-22")
		e.Leaves("early_leave", "withdrawn", "主甲").Must()
		require.Contains(t, e.LastNotice("投票日候选人变动"), "退出：主甲\n主任（应选 1 人）：主丙、主丁")
		require.Equal(t, []string{"主丙", "主丁"}, e.Board().Ballots[0].Contests[0].Candidates)
		require.Equal(t, []string{"count"}, e.OpenStages())
	})
}

func TestSelection_TheDayBeforeTooFewAreLeft(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilArranged("一站")
		e.To("2026-11-21")
		e.Decided(e.Organiser, "stand_down", sim.Object{"withdrawn": []string{"主乙"}})
		require.Contains(t, e.LastNotice("候选人变动"), "随即补充提名")
		with := func(name string) sim.Object {
			return sim.Object{"people": elections.ScriptedPeople(append([]string{name}, elections.ScriptedNames...)...)}
		}
		e.Send(e.Organiser, "renomination", "submit", with("主丙")).Must()
		e.Send(e.Street, "revetting", "agree",
			elections.Decisions([]string{"主丙"}, "主丙", "expelled", elections.UnfitReason)).Must()
		require.Empty(t, e.NoticeTexts("补充提名公告"))
		e.Send(e.Organiser, "renomination", "submit", with("主丁")).Must()
		e.Do(e.Street, "revetting", "agree", nil)
		e.To("2026-11-22")
		require.Equal(t, []string{"主丁", "主甲"}, e.Board().Ballots[0].Contests[0].Candidates)
	})
}

func TestSelection_OnThePollingDayTooFewAreLeft(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPoll("一站")
		e.Leaves("early_leave", "deceased", "主乙").Must()
		require.Contains(t, e.LastNotice("投票日候选人变动"), "暂不发放选票")
		require.Empty(t, e.Board().Ballots)
		e.Renominate("主丙")
		e.Do(e.Street, "new_day", "submit", sim.Object{"day": "2026-11-29"})
		e.Place("一站")
		e.To("2026-11-29")
		require.Equal(t, []string{"主丙", "主甲"}, e.Board().Ballots[0].Contests[0].Candidates)
		e.Vote(850, elections.ScriptedWinners)
		require.ElementsMatch(t, elections.StagesAfterResult, e.OpenStages())
	})
}

func TestSelection_AfterHandoutsTheBallotStays(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilArrangedOnRoll("路人", "路客")
		e.To("2026-11-22")
		e.Organiser.Do(http.MethodPut, "/elections/"+e.Number+"/ballots/1/voters/00001", sim.Object{"station": "一站"}).
			Must()
		e.Refused(e.Leaves("early_leave", "withdrawn", "委甲"), "election.issued", "发票后退出或者去世")
		e.Do(e.Organiser, "early_leave", "abandon", nil)
		e.Refused(e.Leaves("late_leave", "withdrawn", "路人"), "election.withdrawn", "既非候选人")
		e.Leaves("late_leave", "withdrawn", "委甲").Must()
		require.Contains(t, e.Candidates(), "委甲")
		e.ClosePolls()
		e.Refused(e.PostSheet(e.Organiser, 1, elections.BalancedSheet("一站", 2, 2)),
			"count.doubtful", "领票登记为 1 人")
		e.PostSheet(e.Organiser, 1, elections.BalancedSheet("一站", 1, 1)).Must()
		e.Vote(10, map[string]int{"主甲": 9, "副甲": 9, "委甲": 9, "委乙": 8, "委戊": 7, "委丙": 6})
		require.Equal(t, []string{"主甲", "副甲", "委乙", "委戊", "委丙"}, e.Seated())
		require.Len(t, e.NoticeTexts("选举结果"), 1)
		require.Contains(t, e.LastNotice("选举结果"), "委甲 9 票")
	})
}

func TestSelection_BeforeTheFilingAWinnerDies(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilElected()
		e.Leaves("late_leave", "withdrawn", "副乙").Must()
		require.Len(t, e.NoticeTexts("选举结果"), 1, "who lost changes no result")
		require.ElementsMatch(t, elections.StagesAfterResult, e.OpenStages())
		e.Leaves("late_leave", "deceased", "主甲").Must()
		require.Contains(t, e.LastNotice("当选人变动"), "去世：主甲")
		require.NotRegexp(t, "退出|副乙", e.LastNotice("当选人变动"))
		require.NotContains(t, e.Seated(), "主甲")
		require.NotContains(t, e.LastNotice("选举结果"), "当选无效")
		e.Paper("ballot", "&id=1", "主甲", "副乙")
		e.Paper("report", "&id=1", "主甲已不再是候选人")
		require.NotContains(t, e.Paper("report", "&id=1-2", "| 已不是候选人"), "不得任职")
		e.Submit("arrange", sim.Object{"next": "2026-11-28"})
		require.Contains(t, e.LastNotice("另行选举公告"), "主任（应选 1 人）：主乙\n")
		require.NotContains(t, e.Paper("ballot", "&id=2", "主乙"), "主甲")

		e.Leaves("late_leave", "withdrawn", "委甲").Must() // while the second ballot is awaited
		e.Submit("arrange", sim.Object{"next": "2026-11-28"})
		require.Contains(t, e.LastNotice("另行选举公告"), "委员（应选 1 人）：委丙")
		e.To("2026-11-28")
		e.Vote(600, map[string]int{"主乙": 500, "委丙": 500})
		require.Contains(t, e.LastNotice("选举结果"), "现有成员：主任主乙、副主任副甲、委员委乙、委员委戊、委员委丙")
		e.Do(e.Street, "review", "agree", nil)
		filing := e.Paper("filing", "", "主任 | 主乙", "主甲、委甲得票达到当选票数，但已不是候选人")
		require.Equal(t, 1, strings.Count(filing, "副乙"), "who lost is named only among the removals")
		require.NotContains(t, e.Paper("certificates", "", "主乙："), "主甲")
	})
}

func TestSelection_DecliningTheSecondBallotLeadsToAFurtherNomination(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPoll("一站")
		votes := maps.Clone(elections.ScriptedWinners)
		votes["委乙"], votes["委丙"] = 400, 300
		e.Vote(850, votes)
		require.Contains(t, e.Checked(e.Organiser, "arrange", sim.Object{}),
			`{"name":"委丙","office":"member","votes":300}`)

		declines := func(name string) *sim.Response {
			return e.Send(e.Organiser, "arrange", "submit", sim.Object{
				"next":    "2026-11-28",
				"hours":   "8:00 至 18:00",
				"runners": []sim.Object{{"name": name, "declines": true}},
			})
		}

		e.Refused(declines("委甲"), "election.runner", "委甲")
		declines("委乙").Must()
		require.Empty(t, e.NoticeTexts("另行选举公告"))
		e.Renominate("委丁")
		e.Submit("arrange", sim.Object{})
		require.Contains(t, e.LastNotice("另行选举公告"), "委员（应选 1 人）：委丙、委丁")

		e.To("2026-11-28")
		require.Equal(t, []string{"委丙", "委丁"}, e.Candidates())
	})
}
