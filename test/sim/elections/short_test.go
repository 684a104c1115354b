package elections

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	electionapi "gongzhi/features/elections/api"
	"gongzhi/internal/cases"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
	"gongzhi/test/sim"
)

// shortVoters is the size of the roll of the stories of version 2. Its last lines are the nominees.
const shortVoters = 300

func shortVoterName(i int) string {
	return string([]rune{[]rune("陈林周吴郑王冯褚卫蒋沈韩杨朱秦")[i/20], []rune("安平原桦兰宁成亮和文明芳强丽军敏伟静磊燕")[i%20], '华'})
}

// importGroupedRoll brings a roll of three equal groups, in which only 主甲 is a Party member. It has the
// scriptedNames and others.
func (e *scriptedElection) importGroupedRoll(others ...string) {
	named := slices.Concat(others, scriptedNames)
	table := "姓名,身份证号,出生日期,居民小组,房号,类别,政治面貌\n"
	for i := range shortVoters {
		name, party := shortVoterName(i), "群众"
		if at := i - (shortVoters - len(named)); at >= 0 {
			name = named[at]
		}
		if name == "主甲" {
			party = "中共党员"
		}
		table += fmt.Sprintf("%s,990101********%04d,1970-01-01,%d组,%d-101,本地户籍,%s\n", name, i, 1+i/100, i+1, party)
	}
	file := sim.File{Field: "file", Name: "选民.csv", Content: []byte(table)}
	e.organiser.Upload("/elections/"+e.Number+"/roll", map[string]string{"accept": "true"}, file).Must()
}

func (e *scriptedElection) fileShort(chooser string) {
	e.file("election", sim.Object{
		"version":   2,
		"community": scriptedCommunity,
		"term":      7,
		"day":       "2026-11-22",
		"chooser":   chooser,
	})
}

// untilShortVetting plays an election of version 2 until its nominees are entered.
func (e *scriptedElection) untilShortVetting() {
	if e.Number == "" { // otherwise a programme has opened it, and its method is adopted
		e.fileShort("representatives")
		e.untilMethod()
		e.method()
	}
	e.to("2026-10-28")
	e.importGroupedRoll()
	e.submit("roll", sim.Object{"voters": shortVoters})
	e.submit("nomination", sim.Object{"people": scriptedPeople(scriptedNames...)})
}

func (e *scriptedElection) untilShortFinal() {
	e.untilShortVetting()
	e.to("2026-11-03")
	e.do(e.street, "vetting", "agree", nil)
	e.to("2026-11-16")
}

// shortArrangements has 1组 vote at one station, and the other groups at a second.
func shortArrangements() sim.Object {
	return sim.Object{
		"hours": "8:00 至 18:00",
		"stations": []sim.Object{
			{"name": "一站", "place": "服务中心", "groups": []string{"1组"}}, {"name": "二站", "place": "小学"},
		},
		"proxies": []sim.Object{{"voter": shortVoterName(150), "agent": shortVoterName(0)}},
	}
}

func (e *scriptedElection) untilShortPoll() {
	e.untilShortFinal()
	e.submit("final", shortArrangements())
	e.submit("candidates_meeting", nil)
	e.to("2026-11-22")
}

// untilShortReview has the witness, who is the second typist, confirm a count that fills all seats.
func (e *scriptedElection) untilShortReview() {
	e.untilShortPoll()
	e.sheet("一站", 90, 90, evenVotes(80, fiveWinners...))
	e.W.Observe()
	require.Contains(e.t, e.openStages(), "count", "one station is missing")
	e.sheet("二站", 150, 150, evenVotes(120, fiveWinners...))
	e.W.Observe()
	e.do(e.witness, "witness", "agree", nil)
}

func (e *scriptedElection) takeOffice() {
	e.do(e.director, "handover", "submit", nil)
	e.do(e.director, "leaders", "submit", sim.Object{"supervisors": []string{shortVoterName(1)}})
	e.do(e.street, "review", "agree", nil)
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

func TestShortElection_TakesTwelveTasksAndPublishesEveryNotice(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortReview()
		e.takeOffice()
		require.Equal(t, procedure.Completed, e.Case.Case.State)

		tasks, signIns := countSteps(e.Case)
		require.Equal(t, 12, tasks)
		require.Equal(t, 8, signIns)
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
		for _, step := range e.board().Line {
			require.Contains(t, []string{"done", "skipped"}, step.State, step.Key)
		}
		require.Contains(t, e.lastNotice("选举结果"), "第 7 届居民委员会选举的结果公布如下。名单上有 300 人，发出选票 240 张，收回 240 张，选举有效。")
		e.paper("filing", "", "主甲 | 男 |  | 中共党员", "副甲 | 男 |  | 非中共党员")
		e.paper("nominations", "", "政治面貌 | 中共党员")
	})
}

// The count includes the administrator, who appoints the chair of the election committee. The witness is the second
// typist, and the candidates come with the Party's request. The task of the count is not among the 19, because
// nobody answers it.
func TestBothElections_TakeNineteenTasksAndThirteenSignIns(t *testing.T) {
	t.Parallel()
	tasks, signIns := playBothElections(t, false)
	require.Equal(t, 19, tasks)
	require.Equal(t, 13, signIns)
}

func TestBothElections_TakeTwelveSignInsIfTheSecretaryIsTheDirector(t *testing.T) {
	t.Parallel()
	_, signIns := playBothElections(t, true)
	require.Equal(t, 12, signIns)
}

func playBothElections(t *testing.T, isSecretaryDirector bool) (tasks, signIns int) {
	model := sim.Model{Name: "scripted", Kinds: []procedure.Kind{"election-programme", "party", "election"}}
	sim.PlayScript(t, sim.ScriptSeed, model, func(w *sim.World) {
		e := &scriptedElection{t: t, Case: &sim.Case{W: w}}
		e.to("2026-09-08")
		p := deployParty(w)
		programme := w.Case(p.Case.Case.Parent)
		e.Case = w.Case(sim.EventsOf[procedure.Child](programme, procedure.ChildOpened)[1].Value.Case)
		community := p.secretary.Unit
		e.street, e.witness = w.Actor(w.StreetOf(community), procedure.StreetOffice),
			w.Appoint(community, procedure.Witness)
		if isSecretaryDirector {
			e.director = w.GivePost(
				w.NewActor(p.secretary.User, p.secretary.Name, community, procedure.CommunityDirector),
			)
		} else {
			e.director = w.Appoint(community, procedure.CommunityDirector)
		}
		e.organiser = w.Appoint(community, procedure.ElectionCommittee)
		administration := &sim.Case{}
		countAppointment := func() {
			// a sign-in without a task
			visit := procedure.Event{Type: procedure.CaseStarted, At: w.Now(), Actor: procedure.Actor{User: "admin"}}
			administration.Events = append(administration.Events, cases.EventView{Event: visit})
		}

		for _, step := range []func(){
			e.untilMethod,
			func() { p.display(partyCandidates...) },
			func() { p.count(45, 40, 38, 10) },
			func() { sim.SendAnswer(p.Case, "approval", procedure.Agree, sim.Reply{}).Must() },
			countAppointment,
			e.method,
			e.untilShortReview,
			e.takeOffice,
			func() {
				sim.SendAnswer(programme, "conclude", procedure.Submit, sim.Reply{Opinion: "已经办结。"}).Must()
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

func TestShortElection_AnObjectionTypedLateGetsItsTask(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortVetting()
		e.to("2026-11-03")
		require.Equal(t, []string{"vetting"}, e.openStages())
		e.organiser.Post("/elections/"+e.Number+"/roll/objections", sim.Object{"who": "王芳", "text": "漏了我。"}).Must()
		e.do(e.street, "vetting", "agree", nil)
		e.to("2026-11-06")
		require.Equal(t, []string{"decision"}, e.openStages())
		require.Equal(t, []string{"late"}, e.states("decision"))
		e.street.Post("/cases/"+e.Number+"/forecast", sim.Object{}).Must()
	})
}

func TestShortElection_ACorrectedOrPaperRollGetsItsTask(t *testing.T) {
	rolls := map[string]func(*scriptedElection){
		"corrected": func(e *scriptedElection) {
			e.untilShortVetting()
			e.organiser.Post("/elections/"+e.Number+"/roll/corrections",
				sim.Object{"strike": []string{"00002"}, "why": "已迁出"}).Must()
		},
		"on paper": func(e *scriptedElection) {
			e.fileShort("representatives")
			e.untilNomination()
		},
	}
	for name, publish := range rolls {
		t.Run(name, func(t *testing.T) {
			scriptElection(t, func(e *scriptedElection) {
				publish(e)
				e.to("2026-11-03")
				require.Contains(t, e.openStages(), "decision")
			})
		})
	}
}

func TestShortElection_ALateVettingCannotPublishTheNominees(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortVetting()
		e.to("2026-11-09")
		e.refused(e.try(e.street, "vetting", "agree", nil), "election.passed", "公布被提名人名单")
		e.move("2026-11-29").Must()
		e.do(e.street, "vetting", "agree", nil)
		require.Contains(t, e.lastNotice("被提名人名单"), "委戊")
	})
}

func TestShortElection_TheStreetsHeadLetsALateVettingPublishTheNominees(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortVetting()
		e.to("2026-11-10")
		e.refused(e.try(e.street, "vetting", "agree", nil), "election.passed", "同意逾期审查")
		e.refused(e.Act(e.street, sim.Object{"action": "amend", "stage": "late_vetting"}), "amend.not_decider", "街道负责人")
		head := e.W.Actor(e.street.Unit, procedure.StreetHead)
		e.amend(head, "late_vetting")
		e.do(head, "late_vetting", "submit", nil)
		e.do(e.street, "vetting", "agree", nil)
		require.Contains(t, e.lastNotice("被提名人名单"), "委戊")
		e.to("2026-11-16")
		require.Empty(t, e.board().Findings)
		e.submit("final", shortArrangements())
		e.to("2026-11-22")
		require.Equal(t, []string{"count"}, e.openStages())
	})
}

func TestShortElection_NobodyLetsALateVettingPassALegalLimit(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		adoptRules(e.W, sim.Object{"province": "四川", "settings": []sim.Object{}})
		e.untilShortVetting()
		e.to("2026-11-10")
		head := e.W.Actor(e.street.Unit, procedure.StreetHead)
		e.amend(head, "late_vetting")
		e.refused(e.try(head, "late_vetting", "submit", nil), "election.late", "四川")
		e.refused(e.try(e.street, "vetting", "agree", nil), "election.passed", "选举日须推后（四川")
	})
}

func TestShortElection_HasNoAddedSignersAndChangesItsFinalListByAnAmendment(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortFinal()
		var task cases.TaskDetail
		e.organiser.Get("/tasks/" + e.open("final").ID).Into(&task)
		actions := slicex.Map(task.Actions, func(a cases.ActionView) procedure.Action { return a.Action })
		require.Contains(t, actions, procedure.ActTransfer)
		require.NotContains(t, actions, procedure.ActAddBefore)
		require.NotContains(t, actions, procedure.ActAddAfter)

		e.refused(e.try(e.organiser, "final", "submit", sim.Object{}), "form.required", "投票时间")
		resized := shortArrangements()
		resized["voters"] = 100
		e.refused(e.try(e.organiser, "final", "submit", resized), "form.fixed", "名单上的人数")
		byCandidate := shortArrangements()
		byCandidate["proxies"] = []sim.Object{{"voter": shortVoterName(150), "agent": "主甲"}}
		e.refused(e.try(e.organiser, "final", "submit", byCandidate), "election.proxy", "主甲是候选人")

		e.refused(e.Act(e.organiser, sim.Object{"action": "amend", "stage": "stand_down"}), "amend.closed", "正式候选人公布以后")
		e.submit("final", shortArrangements())
		require.NotContains(t, e.openStages(), "stand_down")

		e.decided(e.organiser, "stand_down", sim.Object{"withdrawn": []string{"委丙"}, "people": e.Form()["people"]})
		require.Contains(t, e.lastNotice("正式候选人变动"), "委丙")
		e.submit("renomination", sim.Object{
			"people": scriptedPeople(append(slices.Clone(scriptedNames), shortVoterName(5))...),
		})
		e.do(e.street, "revetting", "agree", nil)
		e.to("2026-11-22")
		require.Contains(t, e.board().Ballots[0].Contests[2].Candidates, shortVoterName(5))
	})
}

func TestShortElection_WithoutProxiesNothingWaitsForThem(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortFinal()
		arranged := shortArrangements()
		delete(arranged, "proxies")
		e.submit("final", arranged)
		require.Empty(t, e.notices("委托投票"))
		e.paper("register", "&id=1-1", "一站")

		e.move("2026-11-29").Must()
		e.paperWaits("voter_cards", "投票时间和地点")
		e.submit("place", sim.Object{})
		e.to("2026-11-27")
		require.Empty(t, e.board().Findings)
		e.submit("proxies", sim.Object{"proxies": shortArrangements()["proxies"]})
		e.paper("proxy_cards", "", shortVoterName(150))
		e.to("2026-11-29")
		require.Equal(t, []string{"count"}, e.openStages())
	})
}

func TestShortElection_IsRepeatedWithTheSameStepsAndStations(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortReview()
		again := e.annul("count").repeatOn("2026-12-06")
		again.submit("final", sim.Object{})
		sim.RequireWords(t, again.lastNotice("投票时间和地点"), "2026年12月6日", "1组的选民在这里投票")
		again.to("2026-12-06")
		require.Equal(t, []string{"count"}, again.openStages())
	})
}

func TestShortElection_ACorrectionThatAddsAProxyPublishesTheList(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortFinal()
		arranged := shortArrangements()
		delete(arranged, "proxies")
		e.submit("final", arranged)
		stations := shortArrangements()["stations"].([]sim.Object)
		stations[0]["groups"] = []string{"2组"}
		sim.Correct(e.Case, e.organiser, sim.Object{"stations": stations, "proxies": shortArrangements()["proxies"]}).
			Must()
		sim.ConfirmCorrection(e.Case)
		require.Contains(t, e.lastNotice("委托投票"), shortVoterName(150))
		e.paper("register", "&id=1-1", "本站：2组")
	})
}

func TestStations_PapersAndTheTableFollowTheGroups(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortPoll()
		first, second := shortVoterName(0), shortVoterName(100)
		sim.RequireWords(t, e.lastNotice("投票时间和地点"), "服务中心（1组的选民在这里投票）", "小学（其余居民小组的选民在这里投票）")
		cards := e.paper("voter_cards", "")
		require.Equal(t, 100, strings.Count(cards, "地点：一站（服务中心）\n"))
		require.Equal(t, 200, strings.Count(cards, "地点：二站（小学）\n"))
		require.NotContains(t, e.paper("register", "&id=1-1", "本站：1组，共 100 人", first), second)
		require.NotContains(t, e.paper("register", "&id=1-2", "本站：2组、3组，共 200 人", second), "00002")
		e.paper("proxy_cards", "", "请到二站领票")
		sheets := e.paper("count_sheet", "", "唱票记录：一站", "唱票记录：二站")
		require.Equal(t, len(scriptedNames), strings.Count(sheets, "\n200 |"),
			"only the second station needs a second row of 正")

		table := "/elections/" + e.Number + "/ballots/1/voters"
		var found []electionapi.TableVoter
		e.organiser.Get(table + "?text=101").Into(&found)
		require.Equal(t, "二站", found[0].Station)
		require.Equal(t, []string{"二站"}, found[0].Served)
		e.refused(e.organiser.Do(http.MethodPut, table+"/00101", sim.Object{"station": "一站"}), "handout.station",
			"2组的选民在二站投票")
		e.organiser.Do(http.MethodPut, table+"/00101", sim.Object{"station": "二站"}).Must()
		e.organiser.Do(http.MethodPut, table+"/00102", sim.Object{"station": "一站", "elsewhere": true}).Must()
	})
}

func TestStations_MoreBallotsThanOwnVotersAreQuestioned(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortPoll()
		e.sheet("一站", 120, 120, evenVotes(110, fiveWinners...))
		e.sheet("二站", 150, 150, evenVotes(120, fiveWinners...))
		e.W.Observe()
		require.Contains(t, string(e.witness.Get("/elections/"+e.Number).Must().Body), "发出选票 120 张，在本站投票的小组只有 100 名选民")

		stations := []sim.Object{
			{"name": "一站", "place": "服务中心"},
			{"name": "二站", "place": "小学", "groups": []string{"1组"}},
		}
		sim.Correct(e.Case, e.organiser, sim.Object{"stations": stations}).Must()
		sim.ConfirmCorrection(e.Case)
		e.do(e.witness, "witness", "agree", nil)
		page := string(e.witness.Get("/elections/" + e.Number).Must().Body)
		require.NotContains(t, page, "发出选票 120 张，在本站投票的小组", "the doubt follows the corrected groups")
		require.Contains(t, page, "发出选票 150 张，在本站投票的小组只有 100 名选民")
	})
}

func TestShortElection_ItsResultNoticeIsCorrectedAndAnOrderReopensItsCount(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortReview()
		sim.CorrectAndConfirm(e.Case, sim.Object{"term": 8})
		require.Contains(t, strings.Join(sim.NoticeTexts(e.Case, procedure.NoticeOfCorrection), ""),
			"第 8 届居民委员会选举的结果公布如下")

		e.complain(nil).do(e.street, "decide", "recount", nil)
		e.W.Observe()
		require.Equal(t, []string{"count"}, e.openStages())
		require.Len(t, e.notices("重新清点公告"), 1)
	})
}
