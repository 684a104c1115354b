package elections

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/server/elections"
	"gongzhi/test/sim"
)

// untilGroupedReview has the witness, who is the second typist, confirm a count that fills all seats.
func (e *ScriptedElection) untilGroupedReview() {
	e.UntilGroupedPoll()
	e.Sheet("一站", 90, 90, EvenVotes(80, FiveWinners...))
	require.Contains(e.T, e.OpenStages(), "count", "one station is missing")
	e.Sheet("二站", 150, 150, EvenVotes(120, FiveWinners...))
	e.Confirm()
}

func (e *ScriptedElection) takeOffice(by *sim.Actor) {
	e.Do(by, "handover", "submit", nil)
	e.Do(by, "leaders", "submit", sim.Object{"supervisors": []string{VoterName(1)}})
	e.Do(e.Street, "review", "agree", nil)
	e.W.Observe()
}

// countSteps returns how many tasks people have answered in some cases, and how often the account changed, the first
// sign-in included.
func countSteps(all ...*sim.Case) (tasks, signIns int) {
	var acts []cases.EventView
	for _, c := range all {
		for _, e := range c.Events {
			if e.Actor.User != "" && (e.Type == procedure.TaskAnswered || e.Type == procedure.CaseStarted) {
				acts = append(acts, e)
			}
		}
	}

	slices.SortStableFunc(acts, func(a, b cases.EventView) int { return a.At.Compare(b.At) })
	for i, e := range acts {
		if e.Type == procedure.TaskAnswered {
			tasks++
		}
		if i == 0 || e.Actor.User != acts[i-1].Actor.User {
			signIns++
		}
	}

	return tasks, signIns
}

func TestElection_TakesTwelveTasksAndPublishesEveryNotice(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilGroupedReview()
		e.takeOffice(e.Street)
		require.Equal(t, procedure.Completed, e.Case.Case.State)

		tasks, signIns := countSteps(e.Case)
		require.Equal(t, 12, tasks)
		require.Equal(t, 7, signIns)
		var published []string
		for _, n := range sim.EventsOf[procedure.Posted](e.Case, procedure.NoticePosted) {
			published = append(published, n.Value.What)
		}
		require.Equal(t,
			strings.Fields(
				"day audit committee registration roll nomination nominees final place void proxies result leaders",
			),
			published,
		)
		for _, step := range e.Board().Line {
			require.Contains(t, []string{"done", "skipped"}, step.State, step.Key)
		}
		require.Contains(t, e.LastNotice("选举结果"), "第 7 届居民委员会选举的结果公布如下。名单共 300 人，发出选票 240 张，收回 240 张，选举有效。")
		e.Paper("filing", "", "主甲 | 男 | 1970年1月 | 中共党员", "副甲 | 男 | 1970年1月 | 群众")
		e.Paper("nominations", "", "政治面貌 | 中共党员")
	})
}

// The count includes the administrator, who appoints the chair of the election committee. The witness is the second
// typist, and the candidates come with the Party's request. The task of the count is not among the 19, because
// nobody answers it.
func TestBothElections_TakeNineteenTasksAndTwelveSignIns(t *testing.T) {
	t.Parallel()
	tasks, signIns := playBothElections(t, false)
	require.Equal(t, 19, tasks)
	require.Equal(t, 12, signIns)
}

func TestBothElections_TakeElevenSignInsIfTheSecretaryIsTheDirector(t *testing.T) {
	t.Parallel()
	_, signIns := playBothElections(t, true)
	require.Equal(t, 11, signIns)
}

func playBothElections(t *testing.T, isSecretaryDirector bool) (tasks, signIns int) {
	model := sim.Model{Name: "scripted", Kinds: []procedure.Kind{"election-programme", "party", "election"}}
	sim.PlayScript(t, sim.ScriptSeed, model, func(w *sim.World) {
		e := &ScriptedElection{T: t, Case: &sim.Case{W: w}}
		e.To("2026-09-08")
		p := DeployParty(w)
		programme := w.Case(p.Case.Case.Parent)
		e.Case = w.Case(sim.EventsOf[procedure.Child](programme, procedure.ChildOpened)[1].Value.Case)
		community := p.Secretary.Unit
		e.Street, e.Witness = w.Actor(w.StreetOf(community), procedure.StreetOffice),
			w.Appoint(community, procedure.Witness)
		if isSecretaryDirector {
			e.Director = w.GivePost(
				w.NewActor(p.Secretary.User, p.Secretary.Name, community, procedure.CommunityDirector),
			)
		} else {
			e.Director = w.Appoint(community, procedure.CommunityDirector)
		}
		e.Organiser = w.Appoint(community, procedure.ElectionCommittee)
		administration := &sim.Case{}
		countAppointment := func() {
			// a sign-in without a task
			visit := procedure.Event{Type: procedure.CaseStarted, At: w.Now(), Actor: procedure.Actor{User: "admin"}}
			administration.Events = append(administration.Events, cases.EventView{Event: visit})
		}

		for _, step := range []func(){
			e.UntilMethod,
			func() { p.Display(PartyCandidates...) },
			func() { p.count(45, 40, 38, 10) },
			func() { sim.SendAnswer(p.Case, "approval", procedure.Agree, sim.Reply{}).Must() },
			countAppointment,
			e.Method,
			e.untilGroupedReview,
			func() { e.takeOffice(e.Street) },
			func() {
				sim.SendAnswer(programme, "conclude", procedure.Submit, sim.Reply{Opinion: "已办结。"}).Must()
			},
		} {
			w.Advance(w.Now().Add(time.Minute)) // countSteps orders the answers of different cases by time
			step()
		}
		require.Equal(t, procedure.Completed, programme.Case.State)
		tasks, signIns = countSteps(programme, p.Case, e.Case, administration)
	})
	return tasks, signIns
}

func TestElection_AnObjectionTypedLateGetsItsTask(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilGroupedVetting()
		e.To("2026-11-03")
		require.Equal(t, []string{"vetting"}, e.OpenStages())
		e.Organiser.Post("/elections/"+e.Number+"/roll/objections", sim.Object{"who": "王芳", "text": "漏了我。"}).Must()
		e.Vet()
		e.To("2026-11-06")
		require.Equal(t, []string{"decision"}, e.OpenStages())
		require.Equal(t, []string{"late"}, e.states("decision"))
		e.Street.Post("/cases/"+e.Number+"/forecast", sim.Object{}).Must()
	})
}

func TestElection_ACorrectedOrPaperRollGetsItsTask(t *testing.T) {
	rolls := map[string]func(*ScriptedElection){
		"corrected": func(e *ScriptedElection) {
			e.untilGroupedVetting()
			e.Organiser.Post("/elections/"+e.Number+"/roll/corrections",
				sim.Object{"strike": []string{"00002"}, "why": "已迁出"}).Must()
		},
		"on paper": func(e *ScriptedElection) {
			e.UntilNomination()
		},
	}
	for name, publish := range rolls {
		t.Run(name, func(t *testing.T) {
			ScriptElection(t, func(e *ScriptedElection) {
				publish(e)
				e.To("2026-11-03")
				require.Contains(t, e.OpenStages(), "decision")
			})
		})
	}
}

func TestElection_ALateVettingCannotPublishTheNominees(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilGroupedVetting()
		e.To("2026-11-09")
		e.Refused(e.Try(e.Street, "vetting", "agree", nil), "election.passed", "公布被提名人名单")
		e.Move("2026-11-29").Must()
		e.Vet()
		require.Contains(t, e.LastNotice("被提名人名单"), "委戊")
	})
}

func TestElection_TheStreetsHeadLetsALateVettingPublishTheNominees(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilGroupedVetting()
		e.To("2026-11-10")
		e.Refused(e.Try(e.Street, "vetting", "agree", nil), "election.passed", "同意逾期审查")
		e.Refused(e.Act(e.Street, sim.Object{"action": "amend", "stage": "late_vetting"}), "amend.not_decider", "街道负责人")
		head := e.W.Actor(e.Street.Unit, procedure.StreetHead)
		e.Amend(head, "late_vetting")
		e.Do(head, "late_vetting", "submit", nil)
		e.Vet()
		require.Contains(t, e.LastNotice("被提名人名单"), "委戊")
		e.To("2026-11-16")
		require.Empty(t, e.Board().Findings)
		e.Submit("final", GroupedArrangements())
		e.To("2026-11-22")
		require.Equal(t, []string{"count"}, e.OpenStages())
	})
}

func TestElection_NobodyLetsALateVettingPassALegalLimit(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.AdoptProvince("四川")
		e.untilGroupedVetting()
		e.To("2026-11-10")
		head := e.W.Actor(e.Street.Unit, procedure.StreetHead)
		e.Amend(head, "late_vetting")
		e.Refused(e.Try(head, "late_vetting", "submit", nil), "election.late", "四川")
		e.Refused(e.Try(e.Street, "vetting", "agree", nil), "election.passed", "须推迟选举日（四川")
	})
}

func TestElection_ALateFinalListIsIrregularAndKeepsTheDay(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilGroupedFinal()
		e.To("2026-11-18")
		e.Submit("final", GroupedArrangements())
		e.To("2026-11-22")
		require.Equal(t, []string{"count"}, e.OpenStages())
		require.Len(t, e.Warnings, 2)
		require.True(t, e.Warnings[0].Irregular)
	})
}

func TestElection_HasNoAddedSignersAndChangesItsFinalListByAnAmendment(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilGroupedFinal()
		var task cases.TaskDetail
		e.Organiser.Get("/tasks/" + e.OpenTask("final").ID).Into(&task)
		actions := slicex.Map(task.Actions, func(a cases.ActionView) procedure.Action { return a.Action })
		require.Contains(t, actions, procedure.ActTransfer)
		require.NotContains(t, actions, procedure.ActAddBefore)
		require.NotContains(t, actions, procedure.ActAddAfter)

		e.Refused(e.Try(e.Organiser, "final", "submit", sim.Object{}), "form.required", "投票时间")
		resized := GroupedArrangements()
		resized["voters"] = 100
		e.Refused(e.Try(e.Organiser, "final", "submit", resized), "form.fixed", "名单人数")
		byCandidate := GroupedArrangements()
		byCandidate["proxies"] = []sim.Object{{"voter": VoterName(150), "agent": "主甲"}}
		e.Refused(e.Try(e.Organiser, "final", "submit", byCandidate), "election.proxy", "主甲是候选人")

		e.Refused(
			e.Act(e.Organiser, sim.Object{"action": "amend", "stage": "stand_down"}),
			"amend.closed",
			"仅可在正式候选人公布后",
		)
		e.Submit("final", GroupedArrangements())
		require.NotContains(t, e.OpenStages(), "stand_down")

		e.Decided(e.Organiser, "stand_down", sim.Object{"withdrawn": []string{"委丙"}, "people": e.Form()["people"]})
		require.Contains(t, e.LastNotice("正式候选人变动"), "委丙")
		e.Submit("renomination", sim.Object{
			"people": ScriptedPeople(append(slices.Clone(ScriptedNames), VoterName(5))...),
		})
		e.Do(e.Street, "revetting", "agree", nil)
		e.To("2026-11-22")
		require.Contains(t, e.Board().Ballots[0].Contests[2].Candidates, VoterName(5))
	})
}

func TestElection_WithoutProxiesNothingWaitsForThem(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilGroupedFinal()
		arranged := GroupedArrangements()
		delete(arranged, "proxies")
		e.Submit("final", arranged)
		require.Empty(t, e.NoticeTexts("委托投票"))
		e.Paper("register", "&id=1-1", "一站")

		e.Move("2026-11-29").Must()
		e.PaperWaits("voter_cards", "投票时间和地点")
		e.Submit("place", sim.Object{})
		e.To("2026-11-27")
		require.Empty(t, e.Board().Findings)
		e.Decided(e.Organiser, "more_proxies", sim.Object{"proxies": GroupedArrangements()["proxies"]})
		e.Paper("proxy_cards", "", VoterName(150))
		e.To("2026-11-29")
		require.Equal(t, []string{"count"}, e.OpenStages())
	})
}

func TestElection_IsRepeatedWithTheSameStepsAndStations(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilGroupedReview()
		again := e.Annul("count").RepeatOn("2026-12-06")
		again.Submit("final", sim.Object{})
		sim.RequireWords(t, again.LastNotice("投票时间和地点"), "2026年12月6日", "1组的选民在本站投票")
		again.To("2026-12-06")
		require.Equal(t, []string{"count"}, again.OpenStages())
	})
}

func TestElection_ACorrectionThatAddsAProxyPublishesTheList(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilGroupedFinal()
		arranged := GroupedArrangements()
		delete(arranged, "proxies")
		e.Submit("final", arranged)
		stations := GroupedArrangements()["stations"].([]sim.Object)
		stations[0]["groups"] = []string{"2组"}
		sim.Correct(e.Case, e.Organiser, sim.Object{"stations": stations, "proxies": GroupedArrangements()["proxies"]}).
			Must()
		sim.ConfirmCorrection(e.Case)
		require.Contains(t, e.LastNotice("委托投票"), VoterName(150))
		e.Paper("register", "&id=1-1", "本站：2组")
	})
}

func TestStations_PapersAndTheTableFollowTheGroups(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilGroupedPoll()
		first, second := VoterName(0), VoterName(100)
		sim.RequireWords(t, e.LastNotice("投票时间和地点"), "服务中心（1组的选民在本站投票）", "小学（其余居民小组的选民在本站投票）")
		cards := e.Paper("voter_cards", "")
		require.Equal(t, 100, strings.Count(cards, "地点：一站（服务中心）\n"))
		require.Equal(t, 200, strings.Count(cards, "地点：二站（小学）\n"))
		require.NotContains(t, e.Paper("register", "&id=1-1", "本站：1组，共 100 人", first), second)
		require.NotContains(t, e.Paper("register", "&id=1-2", "本站：2组、3组，共 200 人", second), "00002")
		e.Paper("proxy_cards", "", "请到二站领票")
		sheets := e.Paper("count_sheet", "", "唱票记录：一站", "唱票记录：二站")
		require.Equal(t, len(ScriptedNames), strings.Count(sheets, "\n200 |"),
			"only the second station needs a second row of 正")

		table := "/elections/" + e.Number + "/ballots/1/voters"
		var found []elections.TableVoter
		e.Organiser.Get(table + "?text=101").Into(&found)
		require.Equal(t, "二站", found[0].Station)
		require.Equal(t, []string{"二站"}, found[0].Served)
		e.Refused(e.Organiser.Do(http.MethodPut, table+"/00101", sim.Object{"station": "一站"}), "handout.station",
			"2组的选民应在二站投票")
		e.Organiser.Do(http.MethodPut, table+"/00101", sim.Object{"station": "二站"}).Must()
		e.Organiser.Do(http.MethodPut, table+"/00102", sim.Object{"station": "一站", "elsewhere": true}).Must()
	})
}

func TestStations_MoreBallotsThanOwnVotersAreQuestioned(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilGroupedPoll()
		e.Sheet("一站", 120, 120, EvenVotes(110, FiveWinners...))
		e.Sheet("二站", 150, 150, EvenVotes(120, FiveWinners...))
		require.Contains(t, string(e.Witness.Get("/elections/"+e.Number).Must().Body), "发出选票 120 张，在本站投票的小组仅有 100 名选民")

		stations := []sim.Object{
			{"name": "一站", "place": "服务中心"},
			{"name": "二站", "place": "小学", "groups": []string{"1组"}},
		}
		sim.Correct(e.Case, e.Organiser, sim.Object{"stations": stations}).Must()
		sim.ConfirmCorrection(e.Case)
		e.Confirm()
		page := string(e.Witness.Get("/elections/" + e.Number).Must().Body)
		require.NotContains(t, page, "发出选票 120 张，在本站投票的小组", "the doubt follows the corrected groups")
		require.Contains(t, page, "发出选票 150 张，在本站投票的小组仅有 100 名选民")
	})
}

func TestElection_ItsResultNoticeIsCorrectedAndAnOrderReopensItsCount(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilGroupedReview()
		sim.CorrectAndConfirm(e.Case, sim.Object{"term": 8})
		require.Contains(t, strings.Join(sim.NoticeTexts(e.Case, procedure.NoticeOfCorrection), ""),
			"第 8 届居民委员会选举的结果公布如下")

		e.Complain(nil).Do(e.Street, "decide", "recount", nil)
		e.W.Observe()
		require.Equal(t, []string{"count"}, e.OpenStages())
		require.Len(t, e.NoticeTexts("重新清点公告"), 1)
	})
}
