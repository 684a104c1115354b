package elections

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// withoutCommitteePost leaves the community without an account of its election committee, and returns new workers of
// the community with some names.
func withoutCommitteePost(e *ScriptedElection, names ...string) (workers []*sim.Actor) {
	for _, chair := range e.W.Holders(ScriptedCommunity, procedure.ElectionCommittee) {
		e.W.Dismiss(chair)
	}
	hash, err := sim.PasswordHash()
	require.NoError(e.T, err)

	for i, name := range names {
		worker := e.W.NewActor(fmt.Sprintf("worker%d", i), name, ScriptedCommunity, procedure.Assistant)
		require.NoError(e.T, e.W.Change(func(w *sim.World) error {
			return w.Program.Store.CreateUser(e.T.Context(), record.User{ID: worker.User, Name: name}, hash)
		}))
		workers = append(workers, e.W.GivePost(worker))
	}
	e.W.Actors = append(e.W.Actors, workers...)
	return workers
}

func fileWithClerks(e *ScriptedElection, clerks ...string) {
	form := ScriptedForm()
	if len(clerks) > 0 {
		form["clerks"] = clerks
	}
	e.File("election", form)
}

// chooseCommitteeAs plays an election until its method is adopted, with a clerk in the organiser's place.
func chooseCommitteeAs(e *ScriptedElection, clerk *sim.Actor) {
	e.Organiser = clerk
	e.Do(e.Street, "audit", "publish", nil)
	e.Submit("committee", sim.Object{"organisers": []string{"选甲", "选乙", "选丙"}})
	e.Method()
}

func nameClerk(e *ScriptedElection, by, clerk *sim.Actor) *sim.Response {
	r := by.Post("/cases/"+e.Number+"/clerks", sim.Object{"users": []string{clerk.User}})
	e.W.Observe()
	return r
}

func TestClerk_TakesAnElectionFromTheCommitteeToTheHandover(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		workers := withoutCommitteePost(e, "社甲", "社乙")
		clerk := workers[1]
		fileWithClerks(e, "社乙")
		chooseCommitteeAs(e, clerk)
		require.Contains(t, e.LastNotice("登记"), "选举委员会主任：选甲")

		e.UntilGroupedPoll()
		require.Equal(t, clerk.User, e.OpenTask("count").Holder.User)
		require.False(t, workers[0].Get("/elections/"+e.Number+"/roll/voters").OK(), "she is not named")
		clerk.Get("/elections/" + e.Number + "/roll/voters").Must()

		var page cases.CaseDetail
		clerk.Get("/cases/" + e.Number).Into(&page)
		for _, task := range page.Tasks {
			switch task.Stage {
			case "vetting":
				require.Equal(t, "（涉及个人情况，不显示）", task.Opinion)
			case "method":
				require.Contains(t, task.ActorName, "社乙（经办人，代选举委员会录入）")
			}
		}

		votes := map[string]int{"主甲": 200, "副甲": 200, "委甲": 200, "委乙": 190, "委戊": 180}
		e.ClosePolls()
		e.Sheet("一站", 100, 100, halve(votes))
		require.Empty(t, e.Board().Ballots[0].Sheets[0].MaySecond)
		e.PostSheet(clerk, 1, e.sheetOf("二站", 100, 100, halve(votes))).Must()
		maySecond := e.Board().Ballots[0].Sheets[1].MaySecond
		require.Subset(t, maySecond, []string{e.Witness.Name, e.Street.Name})
		require.NotContains(t, maySecond, clerk.Name)
		e.Sheet("二站", 100, 100, halve(votes))
		require.False(t, e.Try(clerk, "witness", "agree", nil).OK())
		e.Confirm()

		require.ElementsMatch(t, StagesAfterResult, e.OpenStages())
		e.Paper("report", "", "选举委员会主任选甲：")
		e.Paper("filing", "", "选举委员会主任：选甲")
		e.Paper("handover", "", "居民选举委员会主任选甲")
		e.Submit("handover", nil)
		e.Submit("leaders", sim.Object{"supervisors": []string{"监甲", "监乙", "监丙"}})
		e.Do(e.Street, "review", "agree", nil)

		require.NotContains(t, e.DuePosts(), "选举已结束")
		e.W.Appoint(ScriptedCommunity, procedure.ElectionCommittee)
		require.Contains(t, e.DuePosts(), "选举已结束", "a holder of the committee's post has to leave it")
	})
}

// findTaskView returns the open task of a stage as a user sees it on the page of its case.
func findTaskView(by *sim.Actor, c *sim.Case, stage string) cases.TaskView {
	var page cases.CaseDetail
	by.Get("/cases/" + c.Number).Must().Into(&page)
	return slicex.First(page.Tasks, func(t cases.TaskView) bool { return t.Stage == stage && t.Unfinished() })
}

// readBrief returns the findings that a user reads above the open task of a stage.
func readBrief(by *sim.Actor, c *sim.Case, stage string) string {
	return strings.Join(FindingTexts(findTaskView(by, c, stage).Brief.Findings), "\n")
}

func TestClerk_TheRecordNamesTheChairOfEachDay(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		clerk := withoutCommitteePost(e, "社甲")[0]
		fileWithClerks(e)
		chooseCommitteeAs(e, clerk)
		e.Amend(clerk, "change_organisers")
		e.Do(clerk, "change_organisers", "submit", sim.Object{"organisers": []string{"选乙", "选丙", "选丁"}})

		titles := []string{"代居民委员会录入", "代选举委员会主任选甲录入", "代选举委员会主任选乙录入"}
		sim.RequireWords(t, string(clerk.Get("/cases/"+e.Number+"/events?limit=500").Must().Body), titles...)
		form := e.Street.Get("/documents/approval/docx?case=" + e.Number).Must()
		sim.RequireWords(t, documenttest.TextOf(t, form.Body), titles...)
		sim.RequireWords(t, sim.ExportedText(t, e.Case, e.W.Auditor, sim.Object{}), titles...)
		for _, answer := range sim.EventsOf[procedure.Answered](e.Case, procedure.TaskAnswered) {
			require.NotContains(t, answer.Actor.Post, "选甲", "an actor passes through the workflow")
		}
	})
}

func TestClerk_AReturnedNominationSendsHerToTheStreetForTheReason(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		clerk := withoutCommitteePost(e, "社甲")[0]
		fileWithClerks(e)
		chooseCommitteeAs(e, clerk)
		e.untilGroupedVetting()
		e.To("2026-11-03")
		e.Do(e.Street, "vetting", election.Replace, nil)

		require.Equal(t, "退回原因请向街道了解。", findTaskView(clerk, e.Case, "nomination").Asked.Text)
		require.Equal(t, "台风", findTaskView(e.Street, e.Case, "nomination").Asked.Text)
	})
}

func halve(votes map[string]int) map[string]int {
	half := map[string]int{}
	for name, n := range votes {
		half[name] = n / 2
	}
	return half
}

func TestClerk_TheOnlyWorkerIsTheDefaultAndThePostStillActs(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		clerk := withoutCommitteePost(e, "社甲")[0]
		fileWithClerks(e)
		e.Do(e.Street, "audit", "publish", nil)
		require.Equal(t, clerk.User, e.OpenTask("committee").Holder.User)

		committee := sim.Object{"organisers": []string{"选甲", "选乙", "选丙"}}
		require.False(t, e.Try(e.Witness, "committee", "submit", committee).OK())
		e.Do(e.Director, "committee", "submit", committee)

		method := sim.Object{"mode": "all_voters", "chairs": 1, "vices": 1, "members": 3}
		require.False(t, e.Try(e.Director, "method", "submit", method).OK(), "it is the election committee's")
		e.Amend(clerk, "change_organisers")
		require.Equal(t, clerk.User, e.OpenTask("change_organisers").Holder.User)
		e.Do(clerk, "change_organisers", "abandon", nil)
		e.Do(e.W.Appoint(ScriptedCommunity, procedure.ElectionCommittee), "method", "submit", method)
	})
}

func TestClerk_TheStreetHasTheWorkUntilItNamesOne(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		workers := withoutCommitteePost(e, "社甲", "社乙")
		fileWithClerks(e)
		e.UntilMethod()
		method := e.OpenTask("method")
		require.Equal(t, procedure.StreetOffice, method.Holder.Role)
		require.False(t, method.Unmanned)

		require.True(t, nameClerk(e, e.Director, workers[0]).Says("clerk.forbidden"))
		require.True(t, nameClerk(e, e.Street, e.Witness).Says("clerk.unfit"))
		for _, clerk := range workers {
			nameClerk(e, e.Street, clerk).Must()
			require.Equal(t, clerk.User, e.OpenTask("method").Holder.User)
		}
	})
}

func TestClerk_TheNominationWarnsHerBeforeSheLeaves(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		clerk := withoutCommitteePost(e, "委甲")[0]
		fileWithClerks(e)
		chooseCommitteeAs(e, clerk)
		e.To("2026-10-28")
		e.ImportGroupedRoll()
		e.Submit("roll", sim.Object{"voters": GroupedVoters})

		form := sim.WholeForm(e.Case, sim.Object{"people": ScriptedPeople(ScriptedNames...)})
		check := clerk.Post("/tasks/"+e.OpenTask("nomination").ID+"/check", sim.Object{"form": form}).Must()
		sim.RequireWords(t, string(check.Body), "clerk.party", "提交后不再担任本件经办人")
	})
}

func TestClerk_HerRightsEndWhenSheIsNominated(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		workers := withoutCommitteePost(e, "委甲", "社乙")
		fileWithClerks(e, "委甲")
		chooseCommitteeAs(e, workers[0])
		e.UntilGroupedFinal()

		require.False(t, workers[0].Get("/elections/"+e.Number+"/roll/voters").OK())
		require.Equal(t, procedure.StreetOffice, e.OpenTask("final").Holder.Role)
		e.W.RunPeriodicWork()
		sim.RequireWords(t, readBrief(e.Street, e.Case, "final"), "原经办人委甲", "候选人", "「经办人」中另行指定")
		require.True(t, e.Street.Get("/me/messages").Must().Mentions("请另行指定经办人"))
		require.True(t, e.Director.Get("/me/messages").Must().Mentions("已通知街道另行指定"))
		require.True(t, nameClerk(e, e.Street, workers[0]).Says("clerk.unfit"))

		nameClerk(e, e.Street, workers[1]).Must()
		require.NotContains(t, readBrief(workers[1], e.Case, "final"), "原经办人")
		e.Do(workers[1], "final", "submit", GroupedArrangements())
	})
}

func TestClerk_AProgrammeNamesHerForEachElection(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		clerk := withoutCommitteePost(e, "社甲", "社乙")[1]
		e.File("election-programme", sim.Object{
			"parts":       "committee",
			"communities": []string{ScriptedCommunity},
			"term":        7,
			"day":         "2026-11-22",
			"chooser":     "assembly",
			"clerks":      []string{"社乙"},
		})

		var page cases.CaseDetail
		e.Street.Get("/cases/" + e.Number).Into(&page)
		child := e.On(e.W.Case(page.Family.Children[0].Number))
		require.Equal(t, clerk.User, child.OpenTask("meeting_notice").Holder.User)
	})
}
