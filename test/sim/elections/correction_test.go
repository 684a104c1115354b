package elections

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// corrects has by correct some values, and everybody who is asked confirm that.
func (e *scriptedElection) corrects(by *sim.Actor, values sim.Object) {
	e.t.Helper()
	r := sim.Correct(e.Case, by, values)
	require.True(e.t, r.OK(), "%s", r)
	sim.ConfirmCorrection(e.Case)
}

// isFinal expects a correction to be refused as final, with a remedy in some words.
func (e *scriptedElection) isFinal(by *sim.Actor, values sim.Object, remedy string) {
	e.t.Helper()
	e.refused(sim.Correct(e.Case, by, values), "correction.final", remedy)
}

func (e *scriptedElection) lastCorrectionNotice() string { return e.lastNotice("更正公告：") }

// renamed returns the scripted nominees, of whom one has another name.
func renamed(was, is string) []sim.Object {
	people := scriptedPeople(scriptedNames...)
	people[slices.Index(scriptedNames, was)]["name"] = is
	return people
}

func TestElectionDayIsCorrectedUntilAPeriodIsAnnounced(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.file("election", sim.Object{
			"community": scriptedCommunity,
			"term":      7,
			"day":       "2026-12-22",
			"chooser":   "assembly",
		})
		due := e.open("audit").Due

		e.corrects(e.street, sim.Object{"day": "2026-11-22", "chooser": "representatives"})

		sim.RequireWords(t, e.lastCorrectionNotice(), "2026年12月22日", "2026年11月22日")
		require.Equal(t, []string{"audit"}, e.openStages(), "representatives need no notice of an assembly")
		require.NotEqual(t, due, e.open("audit").Due)
		e.untilMethod()
		e.method()
		e.isFinal(e.street, sim.Object{"day": "2026-11-21"}, "变更选举日")
		e.move("2026-11-29").Must()
	})
}

func TestOrganiserAndMethodAreCorrectedWithTheirNotices(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		organisers := sim.Object{"organisers": []string{e.organiser.Name, "选一", "选丙"}}
		require.Equal(t, []procedure.Role{procedure.StreetOffice},
			sim.ConfirmingRoles(sim.PreviewCorrection(e.Case, e.director, organisers)))

		e.corrects(e.director, organisers)
		sim.RequireWords(t, e.lastCorrectionNotice(), "选乙", "选一")

		e.corrects(e.organiser, sim.Object{"delegates": 30})
		require.Contains(t, sim.NoticeTexts(e.Case, "delegates")[0], "30")
		e.corrects(e.director, sim.Object{"office_address": "服务中心一楼", "office_phone": "0123-4567890"})
		require.Equal(t, "0123-4567890", e.Form()["office_phone"])
	})
}

func TestMoreSeatsAfterTheFinalListBringAFurtherNomination(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()

		e.corrects(e.organiser, sim.Object{"members": 4})

		e.renominate("委丁")
		e.place("一站")
		e.to("2026-11-22")
		members := e.board().Ballots[0].Contests[2]
		require.Equal(t, []any{int64(4), 5}, []any{members.Seats, len(members.Candidates)})
		e.isFinal(e.organiser, sim.Object{"members": 3}, "认定选举无效")
	})
}

func TestFewerSeatsEndTheFurtherNomination(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.corrects(e.organiser, sim.Object{"members": 4})
		require.Contains(t, e.openStages(), "renomination")

		e.corrects(e.organiser, sim.Object{"members": 3})

		require.NotContains(t, e.openStages(), "renomination")
		e.place("一站")
		e.to("2026-11-22")
		require.Len(t, e.board().Ballots[0].Contests[2].Candidates, 4)
	})
}

func TestFewerSeatsBringAPreselectionAndMoreTakeItAway(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilNomination()
		e.corrects(e.organiser, sim.Object{"members": 5})
		e.untilFinal(scriptedPeople(append(slices.Clone(scriptedNames), "委丁", "委己", "委庚")...))
		require.Equal(t, []string{"final"}, e.openStages())

		e.corrects(e.organiser, sim.Object{"members": 3})
		require.Equal(t, []string{"preselection"}, e.openStages())

		e.corrects(e.organiser, sim.Object{"members": 5})
		require.Equal(t, []string{"final"}, e.openStages())
	})
}

func TestPreselectionVotesAreCorrectedAfterAVoterWasStruckOff(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		rows := func(third, fourth int) []sim.Object {
			return []sim.Object{
				{"name": "主丁", "office": "chair", "votes": fourth}, {"name": "主丙", "office": "chair", "votes": third},
				{"name": "主乙", "office": "chair", "votes": 150}, {"name": "主甲", "office": "chair", "votes": 200},
			}
		}
		e.fileShort("representatives")
		e.untilMethod()
		e.method()
		e.to("2026-10-28")
		e.importGroupedRoll("主丙", "主丁")
		e.submit("roll", sim.Object{"voters": shortVoters})
		e.submit("nomination", sim.Object{"people": scriptedPeople(append(slices.Clone(scriptedNames), "主丙", "主丁")...)})
		e.to("2026-11-03")
		e.do(e.street, "vetting", "agree", nil)
		e.submit("preselection", sim.Object{
			"pre_issued":   shortVoters,
			"pre_returned": shortVoters,
			"pre_votes":    rows(90, 80),
		})
		e.strikeFirst()

		e.corrects(e.organiser, sim.Object{"pre_votes": rows(80, 90)})

		require.Equal(t, "主丁", e.Form()["ranking"].([]any)[2].(map[string]any)["name"])
	})
}

func TestSwappedPreselectionVotesPutTheRightPersonOnTheBallot(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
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
		e.untilNomination()
		e.untilFinal(scriptedPeople(append(slices.Clone(scriptedNames), "主丙", "主丁")...))
		e.preselect()

		e.corrects(e.organiser, retyped(140, 290))

		e.to("2026-11-22")
		require.Equal(t, []string{"主甲", "主丙"}, e.board().Ballots[0].Contests[0].Candidates)
		e.isFinal(e.organiser, retyped(290, 140), "认定选举无效")
	})
}

func TestAMisspeltWinnerIsCertifiedAndSitsUnderTheRightName(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()

		e.corrects(e.organiser, sim.Object{"people": renamed("主甲", "主佳")})

		require.Contains(t, e.seated(), "主佳")
		sim.RequireWords(t, e.lastCorrectionNotice(), "主甲 600", "主佳 600")
		e.leaves("late_leave", "withdrawn", "副甲").Must() // the sheets, which have the wrong spelling, are counted again
		require.Contains(t, e.seated(), "主佳")
		e.leaves("late_leave", "reinstated", "副甲").Must()
		e.do(e.street, "review", "agree", nil)
		require.NotContains(t, e.paper("certificates", "", "主佳："), "主甲")
		require.Equal(t, []bool{true, false}, []bool{e.sits("主佳"), e.sits("主甲")})
	})
}

func TestADeclineByMistakeIsRefusedWithItsRemedy(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilOneSeatIsOpen()
		e.submit("arrange", sim.Object{"next": "2026-11-24", "runners": []sim.Object{{"name": "委丙", "declines": true}}})

		e.isFinal(e.organiser, sim.Object{"withdrawn": []string{}}, "登记错了，撤销")
		e.isFinal(e.organiser, sim.Object{"runners": []sim.Object{{"name": "委丙"}}}, "登记错了，撤销")

		e.submit("renomination", sim.Object{"reinstated": []string{"委丙"}})
		require.Empty(t, e.Form()["withdrawn"])
	})
}

func TestTheWrongNameInAVoidElectionIsCorrectedAndTheResultRevised(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()
		e.do(e.street, "review", "object", nil)
		e.do(e.street, "bar", "submit", sim.Object{"barred": []string{"主甲"}})

		e.corrects(e.street, sim.Object{"barred": []string{"副甲"}})

		require.ElementsMatch(t, []string{"主甲", "委甲", "委乙", "委戊"}, e.seated())
		e.submit("arrange", sim.Object{"next": "2026-11-22"})
		require.Equal(t, []string{"副乙"}, e.board().Ballots[1].Contests[0].Candidates)
		e.isFinal(e.street, sim.Object{"barred": []string{"主甲"}}, "更正计票单")
		e.recounts(e.organiser, 1)
		e.corrects(e.street, sim.Object{"barred": []string{"主甲"}})
		e.vote(850, scriptedWinners)
		require.ElementsMatch(t, []string{"副甲", "委甲", "委乙", "委戊"}, e.seated())
	})
}

func TestTheWrongMemberOfADepartureIsCorrected(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilFiled()
		e.file("departure", sim.Object{
			"community": scriptedCommunity,
			"name":      "委甲",
			"cause":     "resignation",
			"day":       "2026-11-22",
			"proof":     "证明",
			"serving":   5,
		})
		e.corrects(e.street, sim.Object{"cause": "death"})
		e.do(e.street, "verify", "agree", nil)
		e.do(e.street, "change", "publish", nil)

		e.corrects(e.street, sim.Object{"name": "委乙"})

		sim.RequireWords(t, e.lastCorrectionNotice(), "委甲", "委乙")
		require.Equal(t, []bool{true, false}, []bool{e.sits("委甲"), e.sits("委乙")})
	})
}

func TestACorrectedNumberOfMembersCorrectsTheNoticeOfADeparture(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.file("departure", sim.Object{
			"community": scriptedCommunity,
			"name":      "委甲",
			"cause":     "death",
			"day":       e.W.Today(),
			"proof":     "证明",
			"serving":   8,
		})
		e.do(e.street, "verify", "agree", nil)
		e.do(e.street, "change", "publish", nil)
		e.corrects(e.street, sim.Object{"serving": 7})
		sim.RequireWords(t, e.lastCorrectionNotice(), "现有成员 6 人")
	})
}

func TestTheSubstituteOfARecusedPostCorrectsItsValuesButNotItsOpinion(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		sim.DismissAll(e.W, scriptedCommunity, procedure.ElectionCommittee)
		e.organiser = e.W.Appoint(scriptedCommunity, procedure.ElectionCommittee)
		candidate := e.organiser
		e.untilNominationOnRoll(candidate.Name)
		people := scriptedPeople(append(slices.Clone(scriptedNames), candidate.Name)...)
		e.submit("nomination", sim.Object{"people": people})
		people[0]["education"] = "本科"
		e.refused(sim.Correct(e.Case, candidate, sim.Object{"people": people}), "task.recused", "候选人")
		substitute := e.street // no task has moved to it yet
		signed := e.Tasks[slices.IndexFunc(e.Tasks, func(t cases.TaskView) bool { return t.Stage == "nomination" })]
		rewritten := sim.Object{
			"opinions": []cases.RightOpinion{{Task: signed.ID, Text: "另写的意见。"}},
			"reason":   "录入时写错了。",
		}
		e.refused(substitute.Post("/cases/"+e.Number+"/corrections", rewritten), "correction.not_yours", "意见")
		e.corrects(substitute, sim.Object{"people": people})
		require.Contains(t, fmt.Sprint(e.Form()["people"]), "本科")
		e.corrects(candidate, sim.Object{"delegates": 30}) // candidates are not recused from that stage
	})
}

func TestPlacesAndProxiesStayOpenUntilTheirLastDay(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		proxies := []sim.Object{
			{"voter": "张一", "agent": "张二"},
			{"voter": "李一", "agent": "李二"},
			{"voter": "王一", "agent": "王二"},
		}
		e.untilPlace()
		e.place("一站")
		e.submit("proxies", sim.Object{"proxies": proxies[:1]})
		e.to("2026-11-17")
		e.submit("place", sim.Object{"hours": "8:00 至 17:00"})
		e.to("2026-11-19")
		require.NotContains(t, e.openStages(), "place")

		e.submit("proxies", sim.Object{"proxies": proxies[:2]})

		sim.RequireWords(t, e.lastNotice("委托投票"), "张一", "李一")
		e.paper("proxy_cards", "", "李二")
		e.to("2026-11-22")
		require.Equal(t, []string{"count"}, e.openStages())
		e.isFinal(e.organiser, sim.Object{"proxies": proxies}, "本人投票")
	})
}

func TestACorrectedModeAsksForProxiesAndNotForThePlacesAgain(t *testing.T) {
	for _, day := range []string{"2026-11-16", "2026-11-19"} { // while the places may still be changed, and later
		t.Run(day, func(t *testing.T) {
			scriptElection(t, func(e *scriptedElection) {
				e.untilPlace()
				e.corrects(e.organiser, sim.Object{"mode": "resident_reps"})
				e.submit("place", sim.Object{
					"hours":    "8:00 至 18:00",
					"stations": []sim.Object{{"name": "一站", "place": "服务中心"}},
				})
				e.to(day)
				require.NotContains(t, e.openStages(), "proxies")

				e.corrects(e.organiser, sim.Object{"mode": "all_voters"})

				require.Contains(t, e.openStages(), "proxies")
			})
		})
	}
}

func TestAddressAndHoursAreCorrectedOnTheBoardAndTheBallot(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.isFinal(e.organiser, sim.Object{"hours": "8:00 至 12:00"}, "登记投票结束")

		e.corrects(e.organiser, sim.Object{
			"hours":    "8:00 至 20:00",
			"stations": []sim.Object{{"name": "一站", "place": "第二小学"}},
		})

		require.Equal(t, 20, e.board().Ballots[0].Closes.In(e.W.Today().Start().Location()).Hour())
		page := string(e.W.Stranger("居民").Get("/" + urlpath.Public + e.Number).Body)
		require.Less(t, strings.Index(page, "第二小学"), strings.Index(page, "更正公告"),
			"the table on top has the right address")
	})
}

func TestTheNumberOfVotersIsCorrectedWhileTheBallotIsCounted(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		votes := evenVotes(300, fiveWinners...)
		e.untilPoll("一站")
		e.vote(400, votes)
		require.Equal(t, []string{"new_day"}, e.openStages())
		e.isFinal(e.organiser, sim.Object{"voters": 500}, "更正计票单")

		e.recounts(e.organiser, 1)
		e.corrects(e.organiser, sim.Object{"voters": 500})
		e.vote(400, votes)

		require.Equal(t, []string{"review"}, e.openStages())
		require.Len(t, e.seated(), 5)
	})
}

// callRecall files the recall of 委甲, and has its vote called for a day.
func (e *scriptedElection) callRecall(day string) {
	e.file("recall", sim.Object{
		"community": scriptedCommunity,
		"received":  "2026-11-22",
		"people":    []sim.Object{{"name": "委甲", "office": "member"}},
		"serving":   5,
		"reasons":   "不履行职责",
		"by":        "all_voters",
		"signed":    300,
		"all":       1000,
	})

	e.do(e.street, "check", "accept", nil)
	e.do(e.street, "defence", "submit", sim.Object{})
	e.do(e.director, "call", "submit", sim.Object{
		"mode":     "all_voters",
		"voters":   1000,
		"day":      day,
		"hours":    "8:00 至 18:00",
		"stations": []sim.Object{{"name": "一站", "place": "服务中心"}},
	})
}

func TestTheDayAndTheMemberOfARecallAreCorrected(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilFiled()
		e.callRecall("2026-12-26")
		e.isFinal(e.director, sim.Object{"day": "2026-11-26"}, "通知期限")
		e.corrects(e.street, sim.Object{"people": []sim.Object{{"name": "委乙", "office": "member"}}})
		e.do(e.street, "defence", "submit", sim.Object{"defence": "委乙的申辩"})
		e.do(e.director, "call", "submit", sim.Object{})

		e.corrects(e.director, sim.Object{"day": "2026-12-06"})

		e.to("2026-12-06")
		require.Equal(t, []string{"委乙"}, e.board().Ballots[0].Contests[0].Candidates)
	})
}

func TestARulingIsCorrectedUntilTheElectionIsRepeated(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilFiled()
		void := e.another(e.street, "election-void", e.about(nil))
		void.do(e.street, "annul", "submit", sim.Object{"scope": "winners", "winners": []string{"委甲"}, "reason": "贿选"})

		void.corrects(e.street, sim.Object{"winners": []string{"委乙"}})

		require.Equal(t, []bool{true, false}, []bool{e.sits("委甲"), e.sits("委乙")})
		void.isFinal(e.street, sim.Object{"scope": "whole"}, "另行发起")

		e.to("2026-11-25")
		complaint := e.complain(nil)
		due := complaint.open("decide").Due
		complaint.corrects(e.street, sim.Object{"received": "2026-11-23"})
		require.NotEqual(t, due, complaint.open("decide").Due)
	})
}

func TestAVoidOfficeIsCorrectedToAVoidWinner(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilFiled()
		void := e.complain(nil)
		void.do(e.street, "decide", "annul", nil)
		void.do(e.street, "annul", "submit", sim.Object{
			"scope":   "offices",
			"offices": []string{"chair"},
			"ground":  "count",
			"reason":  "贿选",
		})

		void.corrects(e.street, sim.Object{"scope": "winners", "winners": []string{"委甲"}})

		require.Equal(t, []bool{true, false}, []bool{e.sits("主甲"), e.sits("委甲")})
		sim.RequireWords(t, strings.Join(void.notices("更正公告："), ""), "经调查，申诉成立，部分人员当选无效")
		void.paper("complaint_answer", "", "经调查，申诉成立，部分人员当选无效", "书面申请复核")
		again := void.repeatOn("2026-12-20").Form()
		require.Empty(t, again["chairs"])
		require.EqualValues(t, 1, again["members"])
	})
}

// misplacedNominees returns the scripted nominees and some more, of whom 主乙 is entered for another office.
func misplacedNominees(more ...string) []sim.Object {
	people := scriptedPeople(slices.Concat(scriptedNames, more)...)
	people[1]["office"] = "member"
	return people
}

func TestACorrectedOfficeEndsTheTaskThatAsksForMoreNominees(t *testing.T) {
	t.Run("before the vetting", func(t *testing.T) {
		scriptElection(t, func(e *scriptedElection) {
			e.untilNomination()
			e.submit("nomination", sim.Object{"people": misplacedNominees()})
			e.to("2026-11-03")
			e.submit("decision", nil)
			require.Equal(t, []string{"nomination"}, e.openStages())

			e.corrects(e.organiser, sim.Object{"people": scriptedPeople(scriptedNames...)})

			require.Equal(t, []string{"vetting"}, e.openStages())
		})
	})
	t.Run("after the vetting", func(t *testing.T) {
		scriptElection(t, func(e *scriptedElection) {
			e.untilNomination()
			e.submit("nomination", sim.Object{"people": misplacedNominees("主丙")})
			e.to("2026-11-03")
			e.submit("decision", nil)
			e.send(e.street, "vetting", "agree",
				decisions(append([]string{"主丙"}, scriptedNames...), "主丙", "convicted", unfitReason)).Must()
			require.Equal(t, []string{"nomination"}, e.openStages())

			e.corrects(e.organiser, sim.Object{"people": scriptedPeople(scriptedNames...)})

			require.Equal(t, []string{"nominees"}, e.openStages())
		})
	})
}

func TestSwappedNamesAreCorrectedOnlyFromTheEntryThatSwappedThem(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlaceWithReserves()
		listed := func(first, second string) []sim.Object {
			people := scriptedPeople(append([]string{first, second}, scriptedNames[2:]...)...)
			people[slices.Index([]string{first, second}, "主丙")]["born"] = "1970-05"
			return people
		}
		e.amend(e.organiser, "stand_down")
		e.send(e.organiser, "stand_down", "submit", sim.Object{
			"withdrawn": []string{"主甲"},
			"people":    listed("主丙", "主乙"),
		}).Must()

		e.corrects(e.organiser, sim.Object{"people": listed("主乙", "主丙")})

		e.to("2026-11-22")
		require.Equal(t, []string{"主乙", "主丙"}, e.board().Ballots[0].Contests[0].Candidates)
	})
}

func TestAPartyCandidateWhoWasLeftOutIsDisplayedToo(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := fileScriptedParty(w)
		p.nominate()
		sim.SendAnswer(p.Case, "approve", procedure.Agree, sim.Reply{}).Must()
		sim.StepTo(p.Case, "meeting")

		sim.Correct(p.Case, p.secretary, sim.Object{"people": append(slices.Clone(partyCandidates), "赵五")}).Must()
		sim.ConfirmCorrection(p.Case)

		require.Contains(t, sim.NoticeTexts(p.Case, "candidates")[1], "赵五")
		require.Empty(t, sim.OpenStageNames(p.Case), "the members meet after the new display")
	})
}
