package elections

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/server/elections"
	"gongzhi/test/sim"
)

// reviewBrief returns the tables and findings of the street's review as one text.
func (e *ScriptedElection) reviewBrief() string {
	b := sim.TaskAs(e.Case, e.Street, "review").Brief
	text := fmt.Sprint(FindingTexts(b.Findings))
	for _, table := range b.Tables {
		text += table.Title + fmt.Sprint(briefRows(table))
	}
	return text
}

func (e *ScriptedElection) requalifies(name string) {
	e.T.Helper()
	e.Decided(e.Street, "disqualify", sim.Object{
		"checks": []sim.Object{{"name": name, "result": "fit", "reason": "查到的是同名的人"}},
	})
}

func TestRemovals_ARollOnPaperChangesByNamedPeople(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilArranged("一站")
		e.Refused(e.Decide(e.Organiser, "correct_roll", sim.Object{}), "amend.unchanged", "请填写除名或补登人员")
		struck := []sim.Object{
			{"name": "赵迁", "ground": "moved"},
			{"name": "钱重", "ground": "twice"},
			{"name": "孙故", "ground": "died"},
		}
		e.Decided(e.Organiser, "correct_roll", sim.Object{"struck_voters": struck, "added_voters": []string{"李新"}})
		sim.RequireWords(t, e.LastNotice("更正公告"), "更正后共 998 人", "因迁出除名：\n赵迁", "补登：\n李新", "名单公布时为 1000 人", "可以向选举委员会申诉")
		e.Decided(e.Organiser, "correct_roll", sim.Object{"struck_voters": struck[1:], "added_voters": []string{"李新"}})
		sim.RequireWords(t, e.LastNotice("更正公告"), "更正后共 999 人", "恢复登记：\n赵迁", "本次以前已更正 1 次")
		e.ElectWinners()
		require.EqualValues(t, 999, e.Board().Ballots[0].Voters)
		sim.RequireWords(t, e.reviewBrief(), "除名 2 人[钱重 重复登记 孙故 去世]", "公布时为 1000 人，计票时为 999 人")
		e.Paper("filing", "", "公布后除名 2 人", "公布后补登 1 人")
	})
}

func TestRemovals_TheStreetIsWarnedOfAQuorumThatOnlyAShrunkRollMeets(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilRoll()
		e.Submit("roll", sim.Object{"voters": 20})
		e.UntilFinal(ScriptedPeople(ScriptedNames...))
		e.PublishFinal("一站")

		moved := slicex.Map(residentNames(0, 8), func(name string) sim.Object {
			return sim.Object{"name": name, "ground": "moved"}
		})
		e.Decided(e.Organiser, "correct_roll", sim.Object{"struck_voters": moved})
		sim.RequireWords(t, e.LastNotice("更正公告"), "更正后共 12 人", "名单公布时为 20 人")

		e.To("2026-11-22")
		e.ElectOnRoll()
		require.Contains(t, e.reviewBrief(), "按公布的人数计算，须有 11 人投票，实有 8 人")
	})
}

func TestRemovals_AStruckVoterIsNamedAndCanObjectUntilThePoll(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		path := func(more string) string { return "/elections/" + e.Number + "/roll" + more }
		read := func(by *sim.Actor) (v elections.ElectorateView) {
			by.Get(path("")).Into(&v)
			return v
		}
		object := func() *sim.Response {
			return e.Organiser.Post(path("/objections"), sim.Object{"who": "李明", "text": "我没有迁出"})
		}
		restore := func(key string) *sim.Response {
			return e.Organiser.Post(path("/corrections"), sim.Object{"restore": []string{key}, "why": "申诉成立"})
		}
		e.UntilNominationOnRoll("李明", "王芳", "张强")
		e.W.Advance(e.W.Now().Add(time.Hour))
		e.Organiser.Post(path("/corrections"), sim.Object{"strike": []string{"00001", "00002"}, "why": "迁出"}).Must()
		e.UntilFinal(ScriptedPeople(ScriptedNames...))
		sim.RequireWords(t, e.LastNotice("更正公告"), "更正后共 9 人", "名单公布时为 11 人")
		roll := read(e.Organiser)
		require.True(t, roll.Settled && roll.May.Restore)
		require.Equal(t, []string{"李明", "迁出", "王芳"}, []string{
			roll.Struck[0].Name,
			roll.Struck[0].Why,
			roll.Struck[1].Name,
		})
		require.Empty(t, read(e.Director).Struck)

		object().Must()
		require.NotContains(t, string(restore(roll.Struck[0].Key).Must().Body), "warnings")
		e.W.Observe()
		sim.RequireWords(t, e.LastNotice("更正公告"), "更正后共 10 人", "恢复 1 人", "本次以前已更正 1 次")
		require.Equal(t, hook.NoticeAmended, slicex.First(e.W.ReadPage(e.Number).Notices,
			func(n cases.NoticeView) bool { return n.What == "corrected" }).State)
		e.Refused(restore(roll.Struck[0].Key), "electorate.none", "已恢复")
		require.Contains(t, string(e.Organiser.Get(path("/voters?text=李明")).Body), `"no":"00001"`)

		e.PublishFinal("一站")
		e.To("2026-11-22")
		e.Refused(object(), "electorate.settled", "已确定")
		e.Refused(restore(roll.Struck[1].Key), "electorate.none", "投票已开始")
		e.ElectOnRoll()
		sim.RequireWords(t, e.reviewBrief(), "除名 1 人[00002 王芳 迁出", "公布时为 11 人，计票时为 10 人", "1 件选民名单申诉未答复")
	})
}

func TestRemovals_TheElectionCommitteeIsRefilled(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilNomination()
		e.UntilFinal(ScriptedPeople(append([]string{"选乙", "选丙"}, ScriptedNames...)...))
		sim.RequireWords(t, e.LastNotice("成员变动公告"), "不再担任：选乙、选丙", "递补：选丁", "缺额 1 人另行推选")
		e.Refused(e.TryFinal(nil), "election.organiser", "选举委员会成员变动")
		change := func(names ...string) *sim.Response {
			return e.Decide(e.Organiser, "change_organisers", sim.Object{
				"organisers": append(names, "选乙", "选丙"),
				"reserves":   []string{"选丁"},
			})
		}
		e.Refused(change(e.Organiser.Name, "主乙"), "election.organiser", "主乙是本次选举的被提名人")
		e.Refused(change("选戊"), "election.count", "有 2 人")
		change(e.Organiser.Name, "选戊").Must()
		sim.RequireWords(t, e.LastNotice("成员变动公告"), "递补或补推：选戊、选丁", "现有成员："+e.Organiser.Name+"、选戊、选丁")
		e.PublishFinal("一站")
	})
}

func TestRemovals_ANominatedChairOfTheElectionCommitteeIsSucceeded(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilNomination()
		e.UntilFinal(ScriptedPeople(ScriptedNames...))
		e.Do(e.Organiser, "final", "nominate", nil)
		e.Renominate(e.Organiser.Name)
		sim.RequireWords(t, e.LastNotice("成员变动公告"), "不再担任："+e.Organiser.Name, "递补：选丁")
		e.Amend(e.Organiser, "change_organisers")
		e.Refused(
			e.Send(e.Organiser, "change_organisers", "submit", sim.Object{"organisers": []string{"选乙", "选丙", "选戊"}}),
			"task.recused",
			"候选人",
		)
	})
}

func TestRemovals_AMistypedElectionDayIsMovedBack(t *testing.T) {
	for name, play := range map[string]func(*ScriptedElection){
		"after the objections": func(e *ScriptedElection) { e.UntilFinal(ScriptedPeople(ScriptedNames...)) },
		"during them":          func(*ScriptedElection) {},
	} {
		t.Run(name, func(t *testing.T) {
			ScriptElection(t, func(e *ScriptedElection) {
				e.UntilNominationOnRoll("李明")
				play(e)
				e.Move("2027-11-29").Must()
				require.Contains(t, e.OpenStages(), "roll")
				e.Move("2026-11-29").Must()
				require.NotContains(t, e.OpenStages(), "roll")

				if e.At("nomination") {
					e.UntilFinal(ScriptedPeople(ScriptedNames...))
				}
				var roll elections.ElectorateView
				e.Street.Get("/elections/" + e.Number + "/roll").Into(&roll)
				require.True(t, roll.Settled)

				e.PublishFinal("一站")
				e.To("2026-11-29")
				require.Contains(t, e.OpenStages(), "count")
				require.Len(t, e.NoticeTexts("选民名单公告"), 1)
				require.Len(t, e.NoticeTexts("第 1-1 号：选举日变更公告"), 2)
			})
		})
	}
}

func TestDisqualify_AReserveStepsInUntilTheDecisionIsRevoked(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilArrangedWithReserves()
		require.False(t, e.Act(e.Organiser, sim.Object{"action": "amend", "stage": "disqualify"}).OK())
		e.Refused(e.Decide(e.Street, "disqualify", Decisions(ScriptedNames, "", "", "")), "election.check", "改为不合格")
		e.Refused(e.Decide(e.Street, "disqualify", Decisions(ScriptedNames, "主甲", "", "")), "election.ground", "不合格的情形")
		e.Disqualifies("主甲")
		sim.RequireWords(t, e.LastNotice("资格变动公告"), "予以取消：主甲", "主任（应选 1 人）：主乙、主丙")
		require.NotContains(t, string(e.Organiser.Get("/cases/"+e.Number).Body), UnfitReason)
		require.NotContains(t, e.Choices("vetted"), "主甲")
		e.requalifies("主甲")
		sim.RequireWords(t, e.LastNotice("资格变动公告"), "予以撤销：主甲", "不再递补：主丙", "主任（应选 1 人）：主甲、主乙")
		e.To("2026-11-22")
		e.Vote(850, ScriptedWinners)
		require.Contains(t, e.Seated(), "主甲")
		require.NotContains(t, e.reviewBrief(), "取消资格")
	})
}

func TestDisqualify_TooFewCandidatesBringAFurtherNomination(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilArranged("一站")
		e.Disqualifies("委丙")
		require.Contains(t, e.LastNotice("资格变动公告"), "随即补充提名")
		e.W.LoseEngine()
		e.Renominate("委己")
		e.To("2026-11-22")
		require.ElementsMatch(t, []string{"委甲", "委乙", "委戊", "委己"}, e.Candidates())
		e.Vote(850, ScriptedWinners)
		require.Contains(t, e.reviewBrief(), "委丙 街道取消资格")
	})
}

func TestDisqualify_BeforeThePreselectionItMayBecomeNeedless(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilNomination()
		e.UntilFinal(ScriptedPeople(append([]string{"主丙"}, ScriptedNames...)...))
		e.Disqualifies("主丙")
		require.Equal(t, []string{"final"}, e.OpenStages())
		e.PublishFinal("一站")
		require.Contains(t, e.LastNotice("正式候选人公告"), "取消资格：主丙")
	})
}

func TestDisqualify_OnThePollingDayHisVotesWinNoSeat(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站")
		e.Disqualifies("委甲")
		require.Contains(t, e.Candidates(), "委甲")
		e.Vote(850, WinnersBut("委丙", 430))
		require.ElementsMatch(t, []string{"主甲", "副甲", "委乙", "委丙", "委戊"}, e.Seated())
		require.ElementsMatch(t, StagesAfterResult, e.OpenStages())
	})
}

func TestDisqualify_AWinnerLosesTheSeatByName(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilElected()
		e.Disqualifies("副甲")
		require.Contains(t, e.LastNotice("选举结果"), "副甲：原公布当选，现不再当选：当选无效")
		require.Equal(t, []string{"arrange"}, e.OpenStages())
		e.requalifies("副甲")
		require.Contains(t, e.LastNotice("选举结果"), "副甲：原未当选，现当选副主任")
		require.ElementsMatch(t, StagesAfterResult, e.OpenStages())
	})
}

// untilOnlyTheChairIsAWoman announces 主甲 as the only woman, and 委丙 as the member with the fewest votes.
func (e *ScriptedElection) untilOnlyTheChairIsAWoman() {
	people := ScriptedPeople(ScriptedNames...)
	people[0]["sex"] = "female"
	e.UntilNomination()
	e.UntilFinal(people)
	e.PublishFinal("一站")
	e.To("2026-11-22")
	e.Vote(850, map[string]int{"主甲": 600, "副甲": 600, "委甲": 600, "委乙": 590, "委丙": 580, "委戊": 430})
}

func TestAnnouncedWinnersStayWhenTheOnlyWomanLeaves(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilOnlyTheChairIsAWoman()
		e.Leaves("late_leave", "deceased", "主甲").Must()
		require.Equal(t, []string{"副甲", "委甲", "委乙", "委丙"}, e.Seated())
		require.Contains(t, e.LastNotice("选举结果"), "主甲：原公布当选，现不再当选：去世")
		e.Disqualifies("副甲")
		require.Equal(t, []string{"委甲", "委乙", "委丙"}, e.Seated())
	})
}

func TestAMemberWhoGivesWayToTheQuotaIsNamedBeforeAndAfter(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilOnlyTheChairIsAWoman()
		e.Do(e.Street, "review", "object", nil)
		require.Contains(t, e.Checked(e.Street, "bar", sim.Object{"barred": []string{"主甲"}}), "得票最少的委丙不再当选")
		e.Do(e.Street, "bar", "submit", sim.Object{"barred": []string{"主甲"}})
		sim.RequireWords(t, e.LastNotice("选举结果"), "委丙：原公布当选，现不再当选：妇女的当选无效后", "委戊：原未当选，现当选委员")
	})
}

func TestAFiledResultIsCorrectedWithoutAComplainant(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		own := func() sim.Object {
			return e.About(sim.Object{"round": "own", "received": e.W.Today(), "points": "名单漏数一人"})
		}
		e.UntilElected()
		_, early := e.W.File(e.Street, "election-complaint", own())
		e.Refused(early, "ruling.not_filed", "更正计票单")
		e.Do(e.Street, "review", "agree", nil)
		e.IsFinal(e.Organiser, sim.Object{"voters": 1001}, "自查发现登记有误")

		abandoned := e.Another(e.Street, "election-complaint", own())
		abandoned.Do(e.Street, "reseat", "abandon", nil)
		require.Equal(t, procedure.Withdrawn, abandoned.Case.Case.State)

		c := e.Another(e.Street, "election-complaint", own())
		publish := func(form sim.Object) *sim.Response {
			return sim.SendAnswer(c.Case, "reseat", procedure.Submit, sim.Reply{By: e.Street, Form: form, Attach: true})
		}
		e.Refused(publish(sim.Object{"voters": 849}), "ruling.voters", "发出 850 张")
		e.Refused(publish(sim.Object{"voters": 1700}), "ruling.voters", "须有 851 人投票")
		publish(sim.Object{"voters": 1001, "erratum": "委丙的得票原为 0 票，现为 3 票"}).Must()
		require.Len(t, c.NoticeTexts(""), 1, "nobody is answered")
		sim.RequireWords(t, c.LastNotice("选举结果更正公告"), "当选人不变", "原为 1000 人，现为 1001 人", "理由：名单漏数一人", "现为 3 票")
		require.EqualValues(t, 1001, e.Board().Ballots[0].Quorum.Voters)
		e.Paper("filing", "", "有选举权 1001 人", "现为 3 票")

		c = e.Another(e.Street, "election-complaint", own())
		publish(sim.Object{"voters": 1002}).Must()
		require.Contains(t, c.LastNotice("选举结果更正公告"), "原为 1001 人，现为 1002 人")
	})
}

func TestTheAuditNoticesARemovalWithoutAGround(t *testing.T) {
	t.Parallel()
	people := []electionNominee{{Name: "甲"}, {Name: "乙"}}
	before, after := electionForm{People: people}, electionForm{People: people[1:]}
	require.Equal(t, []string{"甲"}, findGroundless("final", before, after, people))
	require.Empty(t, findGroundless("preselection", before, after, people))
	after.Withdrawn = []string{"甲"}
	require.Empty(t, findGroundless("final", before, after, people))
	require.Equal(t, []string{"乙"}, findUnnamed("甲：原公布当选。乙 130 票", nomineeNames(people), "：原公布当选"))
}
