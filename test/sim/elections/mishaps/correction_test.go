package mishaps

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

func lastCorrectionNotice(e *elections.ScriptedElection) string {
	return e.LastNotice("更正公告：")
}

// renamed returns the scripted nominees, of whom one has another name.
func renamed(was, is string) []sim.Object {
	people := elections.ScriptedPeople(elections.ScriptedNames...)
	people[slices.Index(elections.ScriptedNames, was)]["name"] = is
	return people
}

func TestElectionDayIsCorrectedUntilAPeriodIsAnnounced(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.File("election", sim.Object{
			"community": elections.ScriptedCommunity,
			"term":      7,
			"day":       "2026-12-22",
			"chooser":   "assembly",
		})
		due := e.OpenTask("audit").Due

		e.Corrects(e.Street, sim.Object{"day": "2026-11-22", "chooser": "representatives"})

		sim.RequireWords(t, lastCorrectionNotice(e), "2026年12月22日", "2026年11月22日")
		require.Equal(t, []string{"audit"}, e.OpenStages(), "representatives need no notice of an assembly")
		require.NotEqual(t, due, e.OpenTask("audit").Due)
		e.UntilMethod()
		e.Method()
		e.IsFinal(e.Street, sim.Object{"day": "2026-11-21"}, "变更选举日")
		e.Move("2026-11-29").Must()
	})
}

func TestOrganiserAndMethodAreCorrectedWithTheirNotices(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilArranged("一站")
		organisers := sim.Object{"organisers": []string{e.Organiser.Name, "选一", "选丙"}}
		require.Equal(t, []procedure.Role{procedure.StreetOffice},
			sim.ConfirmingRoles(sim.PreviewCorrection(e.Case, e.Director, organisers)))

		e.Corrects(e.Director, organisers)
		sim.RequireWords(t, lastCorrectionNotice(e), "选乙", "选一")

		e.Corrects(e.Organiser, sim.Object{"delegates": 30})
		require.Contains(t, sim.NoticeTexts(e.Case, "delegates")[0], "30")
		e.Corrects(e.Director, sim.Object{"office_address": "服务中心一楼", "office_phone": "0123-4567890"})
		require.Equal(t, "0123-4567890", e.Form()["office_phone"])
	})
}

func TestMoreSeatsAfterTheFinalListBringAFurtherNomination(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilArranged("一站")

		e.Corrects(e.Organiser, sim.Object{"members": 4})

		e.Renominate("委丁")
		e.To("2026-11-22")
		members := e.Board().Ballots[0].Contests[2]
		require.Equal(t, int64(4), members.Seats)
		require.Equal(t, 5, len(members.Candidates))
		e.IsFinal(e.Organiser, sim.Object{"members": 3}, "认定选举无效")
	})
}

func TestFewerSeatsEndTheFurtherNomination(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilArranged("一站")
		e.Corrects(e.Organiser, sim.Object{"members": 4})
		require.Contains(t, e.OpenStages(), "renomination")

		e.Corrects(e.Organiser, sim.Object{"members": 3})

		require.NotContains(t, e.OpenStages(), "renomination")
		e.To("2026-11-22")
		require.Len(t, e.Board().Ballots[0].Contests[2].Candidates, 4)
	})
}

func TestFewerSeatsBringAPreselectionAndMoreTakeItAway(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilNomination()
		e.Corrects(e.Organiser, sim.Object{"members": 5})
		e.UntilFinal(elections.ScriptedPeople(append(slices.Clone(elections.ScriptedNames), "委丁", "委己", "委庚")...))
		require.Equal(t, []string{"final"}, e.OpenStages())

		e.Corrects(e.Organiser, sim.Object{"members": 3})
		require.Equal(t, []string{"preselection"}, e.OpenStages())

		e.Corrects(e.Organiser, sim.Object{"members": 5})
		require.Equal(t, []string{"final"}, e.OpenStages())
	})
}

func TestPreselectionVotesAreCorrectedAfterAVoterWasStruckOff(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		rows := func(third, fourth int) []sim.Object {
			return []sim.Object{
				{"name": "主丁", "office": "chair", "votes": fourth}, {"name": "主丙", "office": "chair", "votes": third},
				{"name": "主乙", "office": "chair", "votes": 150}, {"name": "主甲", "office": "chair", "votes": 200},
			}
		}
		e.UntilMethod()
		e.Method()
		e.To("2026-10-28")
		e.ImportGroupedRoll("主丙", "主丁")
		e.Submit("roll", sim.Object{"voters": elections.GroupedVoters})
		e.Submit("nomination", sim.Object{
			"people": elections.ScriptedPeople(append(slices.Clone(elections.ScriptedNames), "主丙", "主丁")...),
		})
		e.To("2026-11-03")
		e.Vet()
		e.Submit("preselection", sim.Object{
			"pre_issued":   elections.GroupedVoters,
			"pre_returned": elections.GroupedVoters,
			"pre_votes":    rows(90, 80),
		})
		e.StrikeFirst()

		e.Corrects(e.Organiser, sim.Object{"pre_votes": rows(80, 90)})

		require.Equal(t, "主丁", e.Form()["ranking"].([]any)[2].(map[string]any)["name"])
	})
}

func TestSwappedPreselectionVotesPutTheRightPersonOnTheBallot(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		votes := func(second, third int) []sim.Object {
			return []sim.Object{
				{"name": "主甲", "votes": 400},
				{"name": "主乙", "votes": second},
				{"name": "主丙", "votes": third},
				{"name": "主丁", "votes": 10},
			}
		}
		retyped := func(second, third int) sim.Object {
			rows := e.Form()["pre_votes"].([]any)
			for _, row := range rows {
				row := row.(map[string]any)
				row["votes"] = votes(second, third)[slices.Index([]any{"主甲", "主乙", "主丙", "主丁"}, row["name"])]["votes"]
			}
			return sim.Object{"pre_votes": rows}
		}
		e.UntilNomination()
		e.UntilFinal(elections.ScriptedPeople(append(slices.Clone(elections.ScriptedNames), "主丙", "主丁")...))
		e.Preselect()

		e.Corrects(e.Organiser, retyped(140, 290))

		e.To("2026-11-22")
		require.Equal(t, []string{"主甲", "主丙"}, e.Board().Ballots[0].Contests[0].Candidates)
		e.IsFinal(e.Organiser, retyped(290, 140), "认定选举无效")
	})
}

func TestAMisspeltWinnerIsCertifiedAndSitsUnderTheRightName(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilElected()

		e.Corrects(e.Organiser, sim.Object{"people": renamed("主甲", "主佳")})

		require.Contains(t, e.Seated(), "主佳")
		sim.RequireWords(t, lastCorrectionNotice(e), "主甲 600", "主佳 600")
		e.Leaves("late_leave", "withdrawn", "副甲").Must() // the sheets, which have the wrong spelling, are counted again
		require.Contains(t, e.Seated(), "主佳")
		e.Leaves("late_leave", "reinstated", "副甲").Must()
		e.Do(e.Street, "review", "agree", nil)
		require.NotContains(t, e.Paper("certificates", "", "主佳："), "主甲")
		require.Equal(t, []bool{true, false}, []bool{sits(e, "主佳"), sits(e, "主甲")})
	})
}

func TestADeclineByMistakeIsRefusedWithItsRemedy(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilOneSeatIsOpen()
		e.Submit("arrange", sim.Object{"next": "2026-11-24", "runners": []sim.Object{{"name": "委丙", "declines": true}}})

		e.IsFinal(e.Organiser, sim.Object{"withdrawn": []string{}}, "撤销误登记")
		e.IsFinal(e.Organiser, sim.Object{"runners": []sim.Object{{"name": "委丙"}}}, "撤销误登记")

		e.Submit("renomination", sim.Object{"reinstated": []string{"委丙"}})
		require.Empty(t, e.Form()["withdrawn"])
	})
}

func TestTheWrongNameInAVoidElectionIsCorrectedAndTheResultRevised(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilElected()
		e.Do(e.Street, "review", "object", nil)
		e.Do(e.Street, "bar", "submit", sim.Object{"barred": []string{"主甲"}})

		e.Corrects(e.Street, sim.Object{"barred": []string{"副甲"}})

		require.ElementsMatch(t, []string{"主甲", "委甲", "委乙", "委戊"}, e.Seated())
		e.Submit("arrange", sim.Object{"next": "2026-11-22"})
		require.Equal(t, []string{"副乙"}, e.Board().Ballots[1].Contests[0].Candidates)
		e.IsFinal(e.Street, sim.Object{"barred": []string{"主甲"}}, "更正计票单")
		e.Recounts(e.Organiser, 1)
		e.Corrects(e.Street, sim.Object{"barred": []string{"主甲"}})
		e.Vote(850, elections.ScriptedWinners)
		require.ElementsMatch(t, []string{"副甲", "委甲", "委乙", "委戊"}, e.Seated())
	})
}

func TestTheWrongMemberOfADepartureIsCorrected(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilFiled()
		e.File("departure", sim.Object{
			"community": elections.ScriptedCommunity,
			"name":      "委甲",
			"cause":     "resignation",
			"day":       "2026-11-22",
			"proof":     "证明",
			"serving":   5,
		})
		e.Corrects(e.Street, sim.Object{"cause": "death"})
		e.Do(e.Street, "verify", "agree", nil)
		e.Do(e.Street, "change", "publish", nil)

		e.Corrects(e.Street, sim.Object{"name": "委乙"})

		sim.RequireWords(t, lastCorrectionNotice(e), "委甲", "委乙")
		require.Equal(t, []bool{true, false}, []bool{sits(e, "委甲"), sits(e, "委乙")})
	})
}

func TestACorrectedNumberOfMembersCorrectsTheNoticeOfADeparture(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.File("departure", sim.Object{
			"community": elections.ScriptedCommunity,
			"name":      "委甲",
			"cause":     "death",
			"day":       e.W.Today(),
			"proof":     "证明",
			"serving":   8,
		})
		e.Do(e.Street, "verify", "agree", nil)
		e.Do(e.Street, "change", "publish", nil)
		e.Corrects(e.Street, sim.Object{"serving": 7})
		sim.RequireWords(t, lastCorrectionNotice(e), "现有成员 6 人")
	})
}

func TestTheSubstituteOfARecusedPostCorrectsItsValuesButNotItsOpinion(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		sim.DismissAll(e.W, elections.ScriptedCommunity, procedure.ElectionCommittee)
		e.Organiser = e.W.Appoint(elections.ScriptedCommunity, procedure.ElectionCommittee)
		candidate := e.Organiser
		e.UntilNominationOnRoll(candidate.Name)
		people := elections.ScriptedPeople(append(slices.Clone(elections.ScriptedNames), candidate.Name)...)
		e.Submit("nomination", sim.Object{"people": people})
		people[0]["education"] = "本科"
		e.Refused(sim.Correct(e.Case, candidate, sim.Object{"people": people}), "task.recused", "候选人")
		substitute := e.Street // no task has moved to it yet
		signed := e.Tasks[slices.IndexFunc(e.Tasks, func(t cases.TaskView) bool { return t.Stage == "nomination" })]
		rewritten := sim.Object{
			"opinions": []corrections.RightOpinion{{Task: signed.ID, Text: "另写的意见。"}},
			"reason":   "录入时写错了。",
		}
		e.Refused(substitute.Post("/cases/"+e.Number+"/corrections", rewritten), "correction.not_yours", "意见")
		e.Corrects(substitute, sim.Object{"people": people})
		require.Contains(t, fmt.Sprint(e.Form()["people"]), "本科")
		e.Corrects(candidate, sim.Object{"delegates": 30}) // candidates are not recused from that stage
	})
}

func TestPlacesAndProxiesStayOpenUntilTheirLastDay(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		proxies := []sim.Object{
			{"voter": "张一", "agent": "张二"},
			{"voter": "李一", "agent": "李二"},
			{"voter": "王一", "agent": "王二"},
		}
		e.UntilArranged("一站")
		e.Decided(e.Organiser, "more_proxies", sim.Object{"proxies": proxies[:1]})
		e.To("2026-11-17")
		e.Amend(e.Organiser, "change_place")
		e.Submit("change_place", sim.Object{"hours": "8:00 至 17:00"})
		e.To("2026-11-19")
		e.Refused(e.Act(e.Organiser, sim.Object{"action": "amend", "stage": "change_place"}), "amend.closed", "期限届满前")

		e.Decided(e.Organiser, "more_proxies", sim.Object{"proxies": proxies[:2]})

		sim.RequireWords(t, e.LastNotice("委托投票"), "张一", "李一")
		e.Paper("proxy_cards", "", "李二")
		e.To("2026-11-22")
		require.Equal(t, []string{"count"}, e.OpenStages())
		e.IsFinal(e.Organiser, sim.Object{"proxies": proxies}, "本人投票")
	})
}

func TestACorrectedModeAsksForProxiesAndNotForThePlacesAgain(t *testing.T) {
	for _, day := range []string{"2026-11-16", "2026-11-19"} { // while the places may still be changed, and later
		t.Run(day, func(t *testing.T) {
			elections.ScriptElection(t, func(e *elections.ScriptedElection) {
				e.UntilPaperFinal()
				e.Corrects(e.Organiser, sim.Object{"mode": "resident_reps", "representatives": []string{"代甲", "代乙"}})
				e.PublishFinal("一站")
				e.To(day)
				require.Nil(t, e.Waiting("further_proxies"))

				e.Corrects(e.Organiser, sim.Object{"mode": "all_voters", "voters": 1000})

				require.NotContains(t, e.OpenStages(), "place")
				proxies := []sim.Object{{"voter": "张一", "agent": "张二"}}
				e.Decided(e.Organiser, "more_proxies", sim.Object{"proxies": proxies})
			})
		})
	}
}

func TestAddressAndHoursAreCorrectedOnTheBoardAndTheBallot(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPoll("一站")
		e.IsFinal(e.Organiser, sim.Object{"hours": "8:00 至 12:00"}, "登记投票结束")

		e.Corrects(e.Organiser, sim.Object{
			"hours":    "8:00 至 20:00",
			"stations": []sim.Object{{"name": "一站", "place": "第二小学"}},
		})

		require.Equal(t, 20, e.Board().Ballots[0].Closes.In(e.W.Today().Start().Location()).Hour())
		page := string(e.W.Stranger("居民").Get("/" + urlpath.Public + e.Number).Body)
		require.Less(t, strings.Index(page, "第二小学"), strings.Index(page, "更正公告"),
			"the table on top has the right address")
	})
}

func TestTheNumberOfVotersIsCorrectedWhileTheBallotIsCounted(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		votes := elections.EvenVotes(300, elections.FiveWinners...)
		e.UntilPoll("一站")
		e.Vote(400, votes)
		require.Equal(t, []string{"new_day"}, e.OpenStages())
		e.IsFinal(e.Organiser, sim.Object{"voters": 500}, "更正计票单")

		e.Recounts(e.Organiser, 1)
		e.Corrects(e.Organiser, sim.Object{"voters": 500})
		e.Vote(400, votes)

		require.ElementsMatch(t, elections.StagesAfterResult, e.OpenStages())
		require.Len(t, e.Seated(), 5)
	})
}

func TestTheDayAndTheMemberOfARecallAreCorrected(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilFiled()
		e.CallRecall("2026-12-26")
		e.IsFinal(e.Director, sim.Object{"day": "2026-11-26"}, "通知期限")
		e.Corrects(e.Street, sim.Object{"people": []sim.Object{{"name": "委乙", "office": "member"}}})
		e.Do(e.Street, "defence", "submit", sim.Object{"defence": "委乙的申辩"})
		e.Do(e.Director, "call", "submit", sim.Object{})

		e.Corrects(e.Director, sim.Object{"day": "2026-12-06"})

		e.To("2026-12-06")
		require.Equal(t, []string{"委乙"}, e.Board().Ballots[0].Contests[0].Candidates)
	})
}

func TestARulingIsCorrectedUntilTheElectionIsRepeated(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilFiled()
		void := e.Another(e.Street, "election-void", e.About(nil))
		void.Do(e.Street, "annul", "submit", sim.Object{"scope": "winners", "winners": []string{"委甲"}, "reason": "贿选"})

		void.Corrects(e.Street, sim.Object{"winners": []string{"委乙"}})

		require.Equal(t, []bool{true, false}, []bool{sits(e, "委甲"), sits(e, "委乙")})
		void.IsFinal(e.Street, sim.Object{"scope": "whole"}, "另行发起")

		e.To("2026-11-25")
		complaint := e.Complain(nil)
		due := complaint.OpenTask("decide").Due
		complaint.Corrects(e.Street, sim.Object{"received": "2026-11-23"})
		require.NotEqual(t, due, complaint.OpenTask("decide").Due)
	})
}

func TestAVoidOfficeIsCorrectedToAVoidWinner(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilFiled()
		void := e.Complain(nil)
		void.Do(e.Street, "decide", "annul", nil)
		void.Do(e.Street, "annul", "submit", sim.Object{
			"scope":   "offices",
			"offices": []string{"chair"},
			"ground":  "count",
			"reason":  "贿选",
		})

		void.Corrects(e.Street, sim.Object{"scope": "winners", "winners": []string{"委甲"}})

		require.Equal(t, []bool{true, false}, []bool{sits(e, "主甲"), sits(e, "委甲")})
		sim.RequireWords(t, strings.Join(void.NoticeTexts("更正公告："), ""), "经调查，申诉成立，部分人员当选无效")
		void.Paper("complaint_answer", "", "经调查，申诉成立，部分人员当选无效", "书面申请复核")
		again := void.RepeatOn("2026-12-20").Form()
		require.Empty(t, again["chairs"])
		require.EqualValues(t, 1, again["members"])
	})
}

// misplacedNominees returns the scripted nominees and some more, of whom 主乙 is entered for another office.
func misplacedNominees(more ...string) []sim.Object {
	people := elections.ScriptedPeople(slices.Concat(elections.ScriptedNames, more)...)
	people[1]["office"] = "member"
	return people
}

func TestACorrectedOfficeEndsTheTaskThatAsksForMoreNominees(t *testing.T) {
	t.Run("before the vetting", func(t *testing.T) {
		elections.ScriptElection(t, func(e *elections.ScriptedElection) {
			e.UntilNomination()
			e.Submit("nomination", sim.Object{"people": misplacedNominees()})
			e.To("2026-11-03")
			e.Submit("decision", nil)
			require.Equal(t, []string{"nomination"}, e.OpenStages())

			e.Corrects(e.Organiser, sim.Object{"people": elections.ScriptedPeople(elections.ScriptedNames...)})

			require.Equal(t, []string{"vetting"}, e.OpenStages())
		})
	})
	t.Run("after the vetting", func(t *testing.T) {
		elections.ScriptElection(t, func(e *elections.ScriptedElection) {
			e.UntilNomination()
			e.Submit("nomination", sim.Object{"people": misplacedNominees("主丙")})
			e.To("2026-11-03")
			e.Submit("decision", nil)
			e.Send(e.Street, "vetting", "agree",
				elections.Decisions(append([]string{"主丙"}, elections.ScriptedNames...),
					"主丙", "convicted", elections.UnfitReason)).Must()
			require.Equal(t, []string{"nomination"}, e.OpenStages())

			e.Corrects(e.Organiser, sim.Object{"people": elections.ScriptedPeople(elections.ScriptedNames...)})

			require.Equal(t, []string{"final"}, e.OpenStages())
		})
	})
}

func TestSwappedNamesAreCorrectedOnlyFromTheEntryThatSwappedThem(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilArrangedWithReserves()
		listed := func(first, second string) []sim.Object {
			people := elections.ScriptedPeople(append([]string{first, second}, elections.ScriptedNames[2:]...)...)
			people[slices.Index([]string{first, second}, "主丙")]["born"] = "1970-05"
			return people
		}
		e.Amend(e.Organiser, "stand_down")
		e.Send(e.Organiser, "stand_down", "submit", sim.Object{
			"withdrawn": []string{"主甲"},
			"people":    listed("主丙", "主乙"),
		}).Must()

		e.Corrects(e.Organiser, sim.Object{"people": listed("主乙", "主丙")})

		e.To("2026-11-22")
		require.Equal(t, []string{"主乙", "主丙"}, e.Board().Ballots[0].Contests[0].Candidates)
	})
}

func TestAPartyCandidateWhoWasLeftOutIsDisplayedToo(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.FileScriptedParty(w)
		p.Nominate()
		sim.SendAnswer(p.Case, "approve", procedure.Agree, sim.Reply{}).Must()
		sim.StepTo(p.Case, "meeting")

		sim.Correct(p.Case, p.Secretary,
			sim.Object{"people": append(slices.Clone(elections.PartyCandidates), "赵五")}).Must()
		sim.ConfirmCorrection(p.Case)

		require.Contains(t, sim.NoticeTexts(p.Case, "candidates")[1], "赵五")
		require.Empty(t, sim.OpenStageNames(p.Case), "the members meet after the new display")
	})
}
