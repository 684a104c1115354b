package elections

import (
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/server/elections"
	"gongzhi/test/sim"
)

func TestElection_AVoidElectionLeavesTheSeatOpen(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilElected()
		bar := func(names ...string) *sim.Response {
			return e.Try(e.Street, "bar", "submit", sim.Object{"barred": names})
		}
		e.Do(e.Street, "review", "object", nil)
		e.Refused(bar("主甲（一组）"), "election.barred", "与当选人主甲姓名相近")
		e.Refused(bar("主乙"), "election.barred", "主乙未当选")
		bar("主 甲").Must()
		require.Contains(t, e.LastNotice("选举结果公告"), "主任应选 1 人：无人当选，缺 1 人")
		require.Equal(t, []string{"副甲", "委甲", "委乙", "委戊"}, e.Seated())

		// Only 主乙 is left to stand.
		e.Do(e.Organiser, "arrange", "nominate", nil)
		nominate := func(name string) *sim.Response {
			return e.Try(e.Organiser, "renomination", "submit", sim.Object{
				"people": ScriptedPeople(append(slices.Clone(ScriptedNames), name)...),
			})
		}
		e.Refused(nominate("委己"), "election.renomination", "补充提名仅限候选人不足的空缺职务")
		nominate("主丙").Must()
		e.Do(e.Street, "revetting", "agree", nil)
		e.Submit("arrange", sim.Object{"next": "2026-11-24"})
		require.Contains(t, e.LastNotice("另行选举公告"), "主任（应选 1 人）：主乙、主丙")
		e.Refused(e.Act(e.Street, sim.Object{"action": "amend", "stage": "move_day"}), "amend.closed", "")
		e.To("2026-11-24")
		e.Vote(600, map[string]int{"主丙": 400})

		e.Do(e.Street, "review", "object", nil)
		e.Refused(bar("副甲"), "election.barred", "的当选已公告无效")
		bar("主甲", "副甲").Must()
		require.Equal(t, "经核实，下列人员当选无效：\n副甲\n理由：台风", e.LastNotice("当选无效公告"))
		e.Submit("arrange", sim.Object{"next": "2026-11-24"}) // without a further nomination
		e.Vote(600, map[string]int{"副乙": 400})
		require.Equal(t, []string{"主丙", "副乙", "委甲", "委乙", "委戊"}, e.Seated())
	})
}

func TestElection_ImpossibleSheetsAreEnteredAgain(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站", "二站")
		half := map[string]int{"主甲": 300, "副甲": 300, "委甲": 400, "委乙": 400, "委戊": 400}
		for _, issued := range []int{600, 460} {
			require.False(t, e.At("witness"))
			e.Sheet("一站", issued, 450, half)
			e.Sheet("二站", issued, 450, half)
		}
		e.Confirm()
		require.Len(t, e.Seated(), 5)
	})
}

func TestElection_ThinSecondBallotsAreForTheOpenSeatOnly(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilOneSeatIsOpen()
		for range 2 {
			e.Submit("arrange", sim.Object{"next": "2026-11-22"})
			e.Vote(400, map[string]int{"委乙": 250})
			require.Contains(t, e.LastNotice("选举结果公告"), "已当选的主甲、副甲、委甲、委戊不受影响")
			require.Len(t, e.Seated(), 4)
		}

		e.Refused(e.Try(e.Street, "new_day", "submit", nil), "election.day", "晚于今天")
		e.WarnsOfDay("new_day", "2026-11-23", "election.short_notice", "公布投票时间")
		e.Do(e.Street, "new_day", "submit", sim.Object{"day": "2026-12-06"})
		e.Decided(e.Organiser, "stand_down", sim.Object{"withdrawn": []string{"主乙"}})
		require.False(t, e.At("renomination"), "the chair is elected")

		for _, title := range []string{"选举日变更公告", "候选人变动"} {
			require.Contains(t, e.LastNotice(title), "委员（应选 1 人）：")
			require.NotContains(t, e.LastNotice(title), "主任（")
		}
		e.Place("一站")
		e.To("2026-12-06")
		contests := e.Board().Ballots[3].Contests
		require.Len(t, contests, 1)
		require.EqualValues(t, 1, contests[0].Seats)

		e.Vote(600, map[string]int{"委乙": 250})
		require.ElementsMatch(t, []string{"主甲", "副甲", "委甲", "委乙", "委戊"}, e.Seated())
	})
}

func TestElection_CandidatesAreASelectionFromThoseVetted(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilNomination()
		e.UntilFinal(ScriptedPeople(append(slices.Clone(ScriptedNames), "主丙")...))
		with := func(at int, field, value string) sim.Object {
			people := ScriptedPeople(ScriptedNames...)
			people[at][field] = value
			return sim.Object{"people": people}
		}

		swapped := ScriptedPeople(ScriptedNames...)
		swapped[1]["office"], swapped[3]["office"] = "vice_chair", "chair"
		e.Refused(e.Try(e.Organiser, "preselection", "submit", nil), "rules.invalid_election", "先预选")

		e.Submit("preselection", sim.Object{
			"pre_issued":   700,
			"pre_returned": 700,
			"pre_votes": []sim.Object{
				{"name": "主甲", "votes": 400}, {"name": "主乙", "votes": 300}, {"name": "主丙", "votes": 150},
			},
		})
		e.Refused(e.TryFinal(with(4, "name", "外人")), "election.unvetted", "外人未经提名")
		e.Refused(e.TryFinal(with(4, "sex", "female")), "election.unvetted", "性别")
		e.Refused(e.TryFinal(sim.Object{"people": swapped}), "election.unvetted", "不得改为")

		e.Do(e.Organiser, "final", "nominate", nil)
		replaced := with(4, "name", "外人")
		replaced["withdrawn"] = []string{"委甲"}
		e.Submit("renomination", replaced)
		e.Do(e.Street, "revetting", "replace", nil)
		e.Submit("renomination", with(4, "name", "委己"))
		e.Do(e.Street, "revetting", "agree", nil)
		e.Refused(e.TryFinal(with(4, "name", "外人")), "election.unvetted", "外人")
		require.Empty(t, e.NoticeTexts("正式候选人公告"))

		e.PublishFinal("一站")
		require.Contains(t, e.LastNotice("正式候选人公告"), "委乙、委己")
	})
}

func TestElection_ACandidateDiesOnTheEve(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilArranged("一站")
		e.To("2026-11-21")
		e.Decided(e.Organiser, "stand_down", sim.Object{"withdrawn": []string{"主 乙"}})
		e.To("2026-11-22")
		require.Equal(t, []string{"candidates_meeting", "renomination"}, e.OpenStages(),
			"nobody votes without a choice")
		e.Refused(e.Try(e.Organiser, "renomination", "submit", sim.Object{}), "rules.invalid_election", "须多于应选名额")
		e.Renominate("主丙")
		require.Contains(t, e.LastNotice("补充提名公告"), "主任（应选 1 人）：主丙、主甲")
		require.Equal(t, []string{"new_day"}, e.OpenStages(), "the day began with too few candidates")
		e.Do(e.Street, "new_day", "submit", sim.Object{"day": "2026-11-29"})
		e.Place("一站")
		e.To("2026-11-29")
		require.Equal(t, []string{"主丙", "主甲"}, e.Board().Ballots[0].Contests[0].Candidates)
	})
}

func TestElection_ADayThatWasMissedIsSetAnew(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilArranged("一站")
		e.Decided(e.Organiser, "stand_down", sim.Object{"withdrawn": []string{"主乙"}})
		e.Submit("renomination", sim.Object{"people": ScriptedPeople(append(slices.Clone(ScriptedNames), "主丙")...)})
		e.To("2026-11-23")
		e.Do(e.Street, "revetting", "agree", nil)
		require.Equal(t, []string{"new_day"}, e.OpenStages())
		require.Empty(t, e.Board().Ballots)
	})
}

func TestElection_PeopleAreLinesOfTheRoll(t *testing.T) {
	ScriptElection(t, func(script *ScriptedElection) {
		script.UntilNominationOnRoll("王芳", "王芳", "王芳", "王芳", "李明", "赵一", "赵二", "赵三", "赵四")
		wang := func(numbers ...string) []sim.Object {
			people := ScriptedPeople(ScriptedNames...)
			for _, no := range numbers {
				people = append(people, sim.Object{
					"name":   "王芳",
					"no":     no,
					"office": "member",
					"sex":    "female",
					"by":     "party",
				})
			}
			return people
		}
		nominate := func(people []sim.Object) *sim.Response {
			return script.Try(script.Organiser, "nomination", "submit", sim.Object{"people": people})
		}
		script.Refused(nominate(wang("5")), "election.roll_number", "第 5 号不是王芳")
		script.Refused(nominate(wang("1", "00001")), "rules.invalid_names", "姓名重复")
		script.UntilFinal(wang("1", "2"))
		require.Contains(t, string(sim.TaskAs(script.Case, script.Organiser, "final").UI), `"people"]`,
			"the list is read-only")

		place := func(staff sim.Object) *sim.Response {
			return script.TryFinal(sim.Object{"staff": []sim.Object{staff}})
		}
		script.Refused(place(sim.Object{"name": "主 甲", "duty": "scrutineer"}), "election.staff", "是候选人")
		script.Refused(place(sim.Object{"name": "王芳", "no": "2", "duty": "writer"}), "election.staff", "是候选人")
		script.Refused(place(sim.Object{"name": "李明", "duty": "监票人"}), "form.unknown_choice", "scrutineer（监票人）")
		place(sim.Object{"name": "王芳", "no": "3", "duty": "writer"}).Must()
		require.Contains(t, script.LastNotice("正式候选人公告"), "王芳（00001）、王芳（00002）")

		proxies := func(list ...sim.Object) *sim.Response {
			return script.Decide(script.Organiser, "more_proxies", sim.Object{"proxies": list})
		}
		to := func(voter, agent string) sim.Object { return sim.Object{"voter": voter, "agent": agent} }
		script.Refused(proxies(to("赵一", "李明"), to("赵二", "李明"), to("赵三", "李明"), to("赵四", "李　明")),
			"election.proxy", "每人最多 3 人")
		script.Refused(proxies(to("赵一", "主 甲")), "election.proxy", "是候选人")
		script.Refused(proxies(to("赵一", "主甲（1组）")), "election.proxy", "是候选人")
		script.Refused(proxies(to("王芳", "李明")), "election.namesake", "有 4 位王芳")
		proxies(sim.Object{"voter": "王芳", "voter_no": "3", "agent": "李明"}, to("王芳（4-101）", "赵一")).Must()

		script.Decided(script.Organiser, "stand_down", sim.Object{"withdrawn": []string{"王芳（00001）"}})
		script.To("2026-11-22")
		require.Equal(t, []string{"王芳（00002）", "委乙", "委丙", "委戊", "委甲"},
			script.Board().Ballots[0].Contests[2].Candidates)
		var table []elections.TableVoter
		script.Witness.Get("/elections/" + script.Number + "/ballots/1/voters?text=王芳").Into(&table)
		var agents []string
		for _, v := range table {
			agents = append(agents, v.Agent)
		}
		require.Equal(t, []string{"", "", "李明", "赵一"}, agents)
	})
}

func TestElection_ACorrectedRollIsAnnouncedAndReported(t *testing.T) {
	for name, corrected := range map[string]bool{"corrected": true, "as published": false} {
		t.Run(name, func(t *testing.T) {
			ScriptElection(t, func(e *ScriptedElection) {
				e.UntilNominationOnRoll()
				want := "8"
				if corrected {
					want = "9"
					e.Organiser.Post("/elections/"+e.Number+"/roll/corrections", sim.Object{
						"why": "漏登",
						"add": []sim.Object{{"name": "陈一", "id": "990101196103020011", "group": "1组", "kind": "local"}},
					}).Must()
				}

				e.To("2026-11-03")
				require.Equal(t, corrected, e.At("decision"))
				if corrected {
					e.Submit("decision", nil)
				}
				notices := e.NoticeTexts("补充更正公告")
				if corrected {
					require.Len(t, notices, 1)
					require.Contains(t, notices[0], "更正后共 9 人")
				} else {
					require.Empty(t, notices)
				}

				require.Equal(t, []string{want}, e.Cells("统计", "名单人数")[0])
			})
		})
	}
}

func TestElection_ACandidateRunsNoPartOfIt(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		candidate, names := e.Organiser, append(slices.Clone(ScriptedNames), e.Organiser.Name)
		e.UntilNominationOnRoll(candidate.Name)
		e.Submit("nomination", sim.Object{"people": ScriptedPeople(names...)})
		e.Organiser = e.W.Appoint(ScriptedCommunity, procedure.ElectionCommittee) // the successor
		recused := func(r *sim.Response) { e.Refused(r, "task.recused", "是本次选举的候选人") }
		e.Amend(e.Organiser, "more_nominees")
		recused(e.Try(candidate, "more_nominees", "submit", sim.Object{}))
		e.Do(e.Organiser, "more_nominees", "abandon", nil)
		recused(candidate.Post("/elections/"+e.Number+"/roll/corrections",
			sim.Object{"why": "迁出", "strike": []string{"00001"}}))
		e.FromNominationToFinal()
		require.Contains(t, e.LastNotice("成员变动公告"), "不再担任："+candidate.Name)
		recused(e.Try(candidate, "final", "submit", Arrangements("一站")))
		e.PublishFinal("一站")
		e.To("2026-11-22")

		ballot := "/elections/" + e.Number + "/ballots/1"
		recused(candidate.Do(http.MethodPut, ballot+"/voters/00001", sim.Object{"station": "一站"}))
		e.Organiser.Do(http.MethodPut, ballot+"/voters/00001", sim.Object{"station": "一站"}).Must()
		recused(candidate.Post(ballot+"/sheets", sim.Object{
			"station": "一站",
			"count":   sim.Object{"issued": 9, "returned": 9, "offices": []sim.Object{}},
		}))
		var seen elections.ElectionBoard
		candidate.Get("/elections/" + e.Number).Into(&seen)
		require.False(t, seen.May.Enter)
		require.True(t, e.Board().May.Enter)
		e.ClosePolls()
		recused(e.Try(candidate, "count", "submit", nil))
	})
}

func TestRecusal_WhoHasLeftTheCommunityDoesNotJudgeHerOwnWork(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		community := w.Communities[0]
		filer := w.Appoint(community.Code, procedure.PartySecretary)
		c := sim.MustFile(filer, "party", sim.Object{"term": 5, "day": w.Today().AddDays(50), "seats": 5})
		clerk := sim.AppointOnly(w, community.Parent, procedure.StreetParty)
		secretary := sim.AppointOnly(w, community.Code, procedure.PartySecretary)
		people := sim.Object{"people": []string{"示例甲", "示例乙", "示例丙", "示例丁", "示例戊", "示例己"}}
		sim.SendAnswer(c, "reply", procedure.Agree, sim.Reply{Form: sim.Object{"departments": Vetters(1)}}).Must()
		sim.SendAnswer(c, "recommend", procedure.Submit, sim.Reply{By: secretary, Form: people}).Must()
		sim.SendAnswer(c, "vetting", procedure.Agree, sim.Reply{}).Must()
		task := c.OpenTasks()[0].ID
		promoted := sim.SecondPost(w, secretary, community.Parent, procedure.StreetParty, w.Today().String())
		w.Dismiss(secretary)
		refusal := sim.Say(promoted, task, procedure.Agree)
		require.Contains(t, refusal.Problem.Detail, "办理了「推荐」")

		head := sim.AppointOnly(w, sim.GovernmentOffice, procedure.GovernmentOffice)
		w.Dismiss(clerk)
		sim.DismissAll(w, community.Parent, procedure.StreetOffice) // it would act for the Party office
		w.Housekeep()
		sim.Say(head, task, procedure.Agree).Must()
	})
}
