package elections

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/byelection"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/server/elections"
	"gongzhi/test/sim"
	"gongzhi/workflows/background"
)

// These stories are about cases that still run under an earlier version of the steps, where the server treats them
// differently from today's.

// fileEarlier files the scripted election in an earlier version of the steps.
func (e *ScriptedElection) fileEarlier(version int) {
	e.W.AllowEarlierSteps()
	e.File("election", sampleform.Override(ScriptedForm(), sim.Object{"version": version}))
}

// untilFinalByTasks is UntilFinal for version 1, in which a task publishes the nominees.
func (e *ScriptedElection) untilFinalByTasks() {
	e.Submit("nomination", sim.Object{"people": ScriptedPeople(ScriptedNames...)})
	e.To("2026-11-03")
	if e.At("decision") {
		e.Submit("decision", nil)
	}

	e.Vet()
	e.Do(e.Organiser, "nominees", "publish", nil)
	e.To("2026-11-16")
}

// electByTasks plays version 1 from its final list until so many voters have elected the FiveWinners.
func (e *ScriptedElection) electByTasks(turnout int) {
	e.Place("一站")
	e.Submit("proxies", sim.Object{})
	e.To("2026-11-22")

	e.Sheet("一站", turnout, turnout, EvenVotes(turnout, FiveWinners...))
	e.Submit("count", nil)
	e.Confirm()
}

// untilElectedByTasks is UntilElected for version 1.
func (e *ScriptedElection) untilElectedByTasks() {
	e.fileEarlier(1)
	e.UntilNomination()
	e.untilFinalByTasks()
	e.Submit("final", sim.Object{})
	e.electByTasks(850)
}

func TestEarlierSteps_AnOrderReopensTheCountDuringTheReview(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilElectedByTasks()

		e.Complain(nil).Do(e.Street, "decide", "recount", nil)

		require.Equal(t, []string{"count"}, e.OpenStages())
		e.Sheet("一站", 850, 850, EvenVotes(600, "主乙", "副甲", "委甲", "委乙", "委戊"))
		e.Submit("count", nil)
		e.Confirm()
		require.Contains(t, e.LastNotice("选举结果"), "已重新清点。本公告代替")
		e.Do(e.Street, "review", "agree", nil)
		require.Contains(t, e.Seated(), "主乙")
	})
}

func TestEarlierSteps_ARepeatedElectionGetsTodaysSteps(t *testing.T) {
	for scope, today := range map[string]procedure.Procedure{
		"whole":   election.Procedure(),
		"offices": byelection.Procedure(),
	} {
		t.Run(scope, func(t *testing.T) {
			ScriptElection(t, func(e *ScriptedElection) {
				e.untilElectedByTasks()
				e.Do(e.Street, "review", "agree", nil)
				void := e.Another(e.Street, "election-void", e.About(nil))
				ruling := sim.Object{"scope": scope, "offices": []string{"chair"}, "ground": "count", "reason": "经查属实"}
				void.Do(e.Street, "annul", "submit", ruling)

				again := void.RepeatOn("2026-12-06")

				require.EqualValues(t, today.Versions().Latest(), again.Form()["version"])
				again.PublishFinal("一站")
				again.To("2026-12-06")
				again.Vote(850, ScriptedWinners)
				require.Contains(t, again.Seated(), "主甲")
			})
		})
	}
}

func TestEarlierSteps_TheElectionsOfAProgrammeKeepItsVersion(t *testing.T) {
	for version, want := range map[int][]int{1: {1, 1}, 3: {2, 3}} {
		t.Run(fmt.Sprint(version), func(t *testing.T) {
			ScriptElection(t, func(e *ScriptedElection) {
				e.W.AllowEarlierSteps()
				e.File("election-programme", sampleform.Override(programmeForm(e.W), sim.Object{"version": version}))

				var got []int
				for _, child := range sim.EventsOf[procedure.Child](e.Case, procedure.ChildOpened) {
					var page struct {
						Version int `json:"steps_version"`
					}
					e.Street.Get("/cases/" + child.Value.Case).Must().Into(&page)
					got = append(got, page.Version)
				}
				require.Equal(t, want, got, "the Party's election and the committee's")
			})
		})
	}
}

func TestEarlierSteps_AnElectionShowsATypedBirthToAllItsReaders(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		const born = "1969-07"
		people := ScriptedPeople(ScriptedNames...)
		people[0]["born"] = born
		e.fileEarlier(3)
		e.UntilNomination()
		e.UntilFinal(people)

		other := e.W.Appoint(ScriptedCommunity, procedure.GridWorker)
		require.False(t, other.Get("/documents/election.vetting/docx?case="+e.Number).OK(), "reads no roll")
		for _, path := range []string{
			"/cases/" + e.Number, "/cases/" + e.Number + "/events", "/elections/" + e.Number + "/choices",
		} {
			require.Contains(t, string(other.Get(path).Must().Body), born, path)
		}

		e.PublishFinal("一站")
		e.ElectWinners()
		e.Do(e.Street, "review", "agree", nil)
		sim.ReadPaper(t, other, e.Case, "election.filing", "1969年7月")

		var committees elections.Committees
		other.Get("/committees").Must().Into(&committees)
		require.Equal(t, elections.Ages{AgeSum: 57, AgeKnown: 1}, committees.Total.Ages)
	})
}

func TestEarlierSteps_AnElectionStoresNoIdentityNumberAndKeepsItsExport(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.fileEarlier(3)
		e.UntilNomination()
		e.Submit("nomination", sim.Object{
			"people":      ScriptedPeople(ScriptedNames...),
			"particulars": []sim.Object{{"name": "主甲", "card": cardOnRoll(0)}},
		})

		require.NotContains(t, string(e.W.Auditor.Get("/cases/"+e.Number).Must().Body), cardOnRoll(0))
		require.NotEmpty(t, sim.ExportedText(t, e.Case, e.Witness, sim.Object{}))
	})
}

// untilChairIsElected plays an election of version 3 until the witness has confirmed its result.
func (e *ScriptedElection) untilChairIsElected() {
	e.fileEarlier(3)
	e.UntilMethod()
	e.Method()
	e.untilGroupedReview()
	e.W.Observe()
}

func TestEarlierSteps_TheNewChairGetsTheTasksOnceThePostHasFollowed(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		w := e.W
		e.untilChairIsElected()
		require.ElementsMatch(t, []string{"review", "appointment"}, e.OpenStages())
		e.Refused(e.Try(e.Street, "appointment", "submit", nil), "election.post", "主甲已当选，尚未办理任职")
		for range 2 {
			require.NoError(t, w.Program.Reseat(t.Context()))
			require.NoError(t, w.Engine.Run(background.Housekeeping))
			w.RunPeriodicWork()
		}
		require.Equal(t, 1, strings.Count(string(w.Admin.Get("/me/messages").Must().Body), "换届后调整岗位"))

		e.To("2026-11-25")
		post, isListed := findDueDirector(w, ScriptedCommunity)
		require.True(t, isListed, "the change is due before the result is on file")
		chair := seatDirector(w, post)
		w.Observe()
		require.ElementsMatch(t, StagesAfterResult, e.OpenStages())
		require.Equal(t, "2026-12-02", LastDayOf(e.OpenTask("handover")), "the wait does not move the period")
		require.Equal(t, "2026-11-22", e.OpenTask("handover").Reached.String())
		_, isListed = findDueDirector(w, ScriptedCommunity)
		require.False(t, isListed)
		require.True(t, sim.TaskAs(e.Case, chair, "leaders").My)
		e.Street.Post("/cases/"+e.Number+"/forecast", sim.Object{"assumed": []sim.Object{}}).Must()

		e.takeOffice(chair)
		require.False(t, e.Open())
	})
}

func TestEarlierSteps_TheStreetCanLeaveTheWorkToThePresentDirector(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilChairIsElected()
		e.Do(e.Street, "appointment", "stand_in", nil)
		sim.RequireWords(t,
			strings.Join(FindingTexts(sim.TaskAs(e.Case, e.Director, "handover").Brief.Findings), ""), "主甲已当选")
		e.takeOffice(e.Director)
		require.False(t, e.Open())
	})
}

func TestEarlierSteps_TheStreetIsWarnedOfAnUpheldObjectionWithoutEffect(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.fileEarlier(1)
		e.UntilNominationOnRoll("李明", "王芳", "张强")
		e.StrikeFirst()

		e.upholds(sim.Object{"who": "李明", "text": "我没有迁出"})

		require.Len(t, e.readRollView().Struck, 1)
		e.untilFinalByTasks()
		e.Submit("final", sim.Object{})
		e.electByTasks(10)
		require.Contains(t, e.reviewBrief(), "1 件选民名单申诉已采纳，但名单未相应更正")
	})
}

// fileFirstParty files a Party election of version 1, in which the street's community office decides.
func fileFirstParty(w *sim.World) ScriptedParty {
	w.AllowEarlierSteps()
	p := staffParty(w)
	p.Street = w.Actor(p.Street.Unit, procedure.StreetOffice)
	p.Case = sim.MustFile(p.Secretary, "party", sampleform.Override(partyRequest(w), sim.Object{"version": 1}))
	return p
}

func TestEarlierSteps_APartyElectionHidesNothing(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := fileFirstParty(w)
		reader := w.Appoint(p.Secretary.Unit, procedure.GridWorker)
		require.Regexp(t, `"form_hash":"\w+"`, string(reader.Get("/cases/"+p.Number).Must().Body))
	})
}

func TestEarlierSteps_NoPartyCandidateDropsOutWhileTheCountAwaitsASigner(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := fileFirstParty(w)
		p.Nominate()
		sim.SendAnswer(p.Case, "approve", procedure.Agree, sim.Reply{}).Must()
		sim.StepTo(p.Case, "meeting")
		sim.Hand(p.Secretary, sim.OpenTask(p.Case, "meeting").ID, procedure.ActAddAfter,
			w.Appoint(p.Secretary.Unit, procedure.Witness)).Must()

		meeting := sim.Object{
			"held":     w.Today(),
			"due":      50,
			"present":  50,
			"issued":   50,
			"returned": 50,
			"votes":    PartyVotes(45, 40, 38, 10),
		}

		sim.SendAnswer(p.Case, "meeting", procedure.Submit, sim.Reply{
			By:     p.Secretary,
			Form:   meeting,
			Attach: true,
		}).Must()

		require.Contains(t, string(p.amend("disqualify", sim.Object{"unfit": []string{"丁一"}}).Body), "结果已登记")
	})
}

func TestEarlierSteps_TheFinalListCutsAPaperRollAndTheStreetIsTold(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.fileEarlier(1)
		e.UntilRoll()
		e.Submit("roll", sim.Object{"voters": 1000, "representatives": []string{"代甲", "代乙"}})
		e.untilFinalByTasks()

		e.Submit("final", sim.Object{"voters": 300, "roll_note": "两栋楼已迁出", "representatives": []string{"代甲", "代丙"}})

		sim.RequireWords(t, e.LastNotice("更正公告"), "更正后共 300 人", "名单公布时为 1000 人", "两栋楼已迁出")
		require.Contains(t, e.LastNotice("居民代表名单"), "代甲、代丙")
		copies := sim.EventsOf[procedure.Copied](e.Case, procedure.CaseCopied)
		last := copies[len(copies)-1].Value
		sim.RequireWords(t, last.Why, "由 1000 人减为 300 人")
		require.Equal(t, procedure.StreetOffice, last.To.Role)

		e.electByTasks(160)
		require.Contains(t, e.reviewBrief(), "按公布的人数计算，须有 501 人投票，实有 160 人")
	})
}

func TestEarlierSteps_ACorrectionAtTheObjectionsIsTheReasonForAnotherSize(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.fileEarlier(1)
		e.UntilNomination()
		e.To("2026-11-03")
		e.Do(e.Organiser, "decision", "publish", nil)
		e.untilFinalByTasks()

		e.Submit("final", sim.Object{"voters": 1002})

		require.Contains(t, e.LastNotice("更正公告"), "更正后共 1002 人")
		require.Len(t, sim.CopyReasons(e.Case), 1, "only a cut is copied to the street")
	})
}

func TestEarlierSteps_AWithdrawalTakesNoSignerAfterIt(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.fileEarlier(1)
		e.UntilNomination()
		e.untilFinalByTasks()
		e.Submit("final", sim.Object{})
		add := func(stage string, action procedure.Action) *sim.Response {
			return sim.Hand(e.Organiser, e.OpenTask(stage).ID, action, e.Street)
		}

		e.Refused(add("stand_down", procedure.ActAddAfter), "amend.add_after", "前加签")
		add("stand_down", procedure.ActAddBefore).Must()
		add("place", procedure.ActAddAfter).Must()
	})
}

func TestEarlierSteps_AVoidingTakesNoSignerAfterIt(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilElectedByTasks()
		e.Do(e.Street, "review", "object", nil)
		signer := e.W.Appoint(sim.GovernmentOffice, procedure.GovernmentOffice)
		task := e.OpenTask("bar").ID

		e.Refused(sim.Hand(e.Street, task, procedure.ActAddAfter, signer), "amend.add_after", "前加签")
		sim.Hand(e.Street, task, procedure.ActAddBefore, signer).Must()
	})
}

func TestEarlierSteps_AnEarlierDayDoesNotShortenThePeriodForObjections(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.fileEarlier(3)
		e.UntilRoll()
		e.To("2026-10-31")

		e.enterLate("roll", procedure.Submit, "2026-10-28", sim.Object{"voters": 1000})

		e.Submit("nomination", sim.Object{"people": ScriptedPeople(ScriptedNames...)}) // it plans the days again
		require.Equal(t, []string{"2026-11-05"}, e.Days("objection"))
		sim.RequireWords(t, e.LastNotice("选民名单公告"), "11月5日", "张贴日期：2026年10月28日")
	})
}
