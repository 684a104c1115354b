package elections

import (
	"bytes"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/documents"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// routesShowing returns the ways on which a person who sees a case learns that it holds a text.
func routesShowing(t *testing.T, c *sim.Case, by *sim.Actor, text string) (routes []string) {
	page := "/cases/" + c.Number
	paths := []string{
		"/tasks?box=overdue",
		"/drafts",
		"/me/messages",
		"/elections/" + c.Number,
		"/elections/" + c.Number + "/choices",
	}

	for _, part := range []string{
		"", "/events?limit=500", "/corrections", "/archive", "/graph", "/deliveries", "/verify",
	} {
		paths = append(paths, page+part)
	}

	for _, task := range c.Tasks {
		paths = append(paths, "/tasks/"+task.ID)
	}
	shown := map[string]string{"archive.zip": sim.ExportedText(t, c, by, sim.Object{})}
	for _, path := range paths {
		shown[path] = string(by.Get(path).Body)
	}

	var papers struct{ Items []documents.DocumentView }
	by.Get(page + "/documents").Into(&papers)
	for _, paper := range papers.Items {
		if r := sim.DownloadPapers(by, paper); r.OK() {
			shown[paper.Kind] += sim.WordText(r.Body)
		}
	}

	for route, body := range shown {
		if strings.Contains(body, text) {
			routes = append(routes, route)
		}
	}

	if bytes.Contains(by.Get("/cases?text="+url.QueryEscape(text)).Must().Body, []byte(c.Number)) {
		routes = append(routes, "search")
	}
	return routes
}

func TestWithheld_OnlyReadersOfTheRollReadAMobileBoxsVoters(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		ill := VoterName(151)
		wrong := VoterName(152)
		right := VoterName(153)
		e.UntilGroupedFinal()
		w, page := e.W, "/cases/"+e.Number
		e.Submit("final", MobileArrangements(ill, wrong))
		e.Corrects(e.Organiser, sim.Object{"stations": MobileArrangements(ill, right)["stations"]})

		for _, reader := range []*sim.Actor{e.Organiser, e.Street, e.Witness, w.Auditor} {
			require.Contains(t, string(reader.Get(page).Body), ill, reader.Role)
			require.Contains(t, string(reader.Get(page+"/corrections").Body), right, reader.Role)
		}
		require.Subset(t, routesShowing(t, e.Case, w.Auditor, right),
			[]string{page + "/events?limit=500", "archive.zip"})
		supervisor := w.Appoint(w.Auditor.Unit, procedure.Supervision)
		for _, other := range []*sim.Actor{w.Appoint(ScriptedCommunity, procedure.GridWorker), w.Operator, supervisor} {
			require.Equal(t, http.StatusForbidden, other.Get("/elections/"+e.Number+"/roll/voters").Status)
			require.Empty(t, routesShowing(t, e.Case, other, right), other.Role)
			require.Contains(t, string(other.Get(page).Body), `{"mobile":2,"name":"东箱"`)
		}
		require.Empty(t, routesShowing(t, e.Case, supervisor, e.Events[len(e.Events)-1].Hash),
			"a hash would confirm a guess")
		require.Contains(t, sim.ExportedText(t, e.Case, w.Auditor, sim.Object{}), wrong)
		require.NotContains(t, sim.ExportedText(t, e.Case, w.Auditor, sim.Object{"black_out": true}), wrong)
	})
}

func TestWithheld_VotersWhoAreAddedToAMobileBoxAndWhy(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		const stage, matter = "add_mobile_voters", "骨折卧床"
		first, added := VoterName(151), VoterName(153)
		e.UntilGroupedFinal()
		page := "/cases/" + e.Number
		e.Submit("final", MobileArrangements(first))
		e.Amend(e.Organiser, stage)
		reply := sim.Reply{By: e.Organiser, Form: WithMobileVoters(first, added), Opinion: "上周" + matter}
		sim.SendAnswer(e.Case, stage, procedure.Submit, reply).Must()

		others := []*sim.Actor{e.W.Appoint(ScriptedCommunity, procedure.GridWorker), e.W.Operator}
		for _, private := range []string{added, matter} {
			for _, reader := range []*sim.Actor{e.Organiser, e.Street, e.W.Auditor} {
				require.Contains(t, string(reader.Get(page).Body), private, reader.Role)
			}
			for _, other := range others {
				require.Empty(t, routesShowing(t, e.Case, other, private), other.Role)
			}
			require.NotContains(t, e.ResidentsPage(), private)
		}
	})
}

func TestWithheld_PapersCountAStruckVoterForEveryReader(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilGroupedFinal()
		e.Submit("final", MobileArrangements(VoterName(0), VoterName(1)))
		e.Organiser.Post("/elections/"+e.Number+"/roll/corrections",
			sim.Object{"strike": []string{"00001"}, "why": "去世"}).Must()
		for _, reader := range []*sim.Actor{e.Organiser, e.W.Appoint(ScriptedCommunity, procedure.GridWorker)} {
			require.Contains(t, routesShowing(t, e.Case, reader, "流动投票 1 人"), "election.count_sheet", reader.Role)
			require.True(t, reader.Get("/cases/"+e.Number).Must().Mentions("现有 1 人（登记 2 人，除名 1 人）"), reader.Role)
		}
	})
}

func TestWithheld_NamesOutlastAnAnswerOfSomebodyWhoCannotReadThem(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		ill := VoterName(151)
		e.UntilGroupedFinal()
		e.Submit("final", MobileArrangements(ill))
		e.Amend(e.Street, "disqualify")
		task, clerk := "/tasks/"+e.OpenTask("disqualify").ID, e.W.Assistant(e.Street.Unit)
		var seen struct{ Filing struct{ Form sim.Object } }
		require.NotContains(t, string(clerk.Get(task+"/preparation").Must().Body), ill)
		clerk.Get("/cases/" + e.Number).Into(&seen)
		form := Decisions([]string{"主乙"}, "主乙", "convicted", UnfitReason)
		form["stations"] = seen.Filing.Form["stations"]
		answer := sim.Object{"action": "answer", "answer": "submit", "opinion": "见判决书", "form": form}
		prepared := clerk.Do(http.MethodPut, task+"/preparation", answer).Must()
		require.NotContains(t, string(prepared.Body), ill)
		require.Contains(t, string(e.Street.Get(task).Body), ill, "the signer gets the prepared form with its names")

		e.Amend(e.Organiser, "change_place")
		task, form = "/tasks/"+e.OpenTask("change_place").ID, seen.Filing.Form
		form["hours"] = "9:00 至 18:00"
		worker := e.W.Appoint(ScriptedCommunity, procedure.GridWorker)
		target := sim.Object{"unit": worker.Unit, "user": worker.User}
		e.Organiser.Post(task+"/actions", sim.Object{"action": "transfer", "opinion": "请代办", "target": target}).Must()
		e.W.Observe()
		sim.SendAnswer(e.Case, "change_place", procedure.Submit, sim.Reply{By: worker, Form: form}).Must()
		e.Organiser.Get("/cases/" + e.Number).Into(&seen)
		require.Equal(t, map[string]any{
			"name":   "东箱",
			"place":  "幸福路",
			"voters": []any{ill},
		}, seen.Filing.Form["stations"].([]any)[1])
	})
}

func TestWithheld_WhyAPartyCandidateIsUnfit(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		const matter = "受过行政拘留"
		p := DeployParty(w)
		member := w.Appoint(w.Auditor.Unit, procedure.AdmissionMember)
		p.request(PartyCandidates...)
		sim.SendAnswer(p.Case, "reply", procedure.Agree, sim.Reply{
			Form: sim.Object{"departments": []string{member.Unit}},
		}).Must()
		require.Contains(t, string(member.Get("/cases/"+p.Number).Body), `"private":true`)
		task, helper := "/tasks/"+sim.OpenTask(p.Case, "vetting").ID, w.Appoint(member.Unit, procedure.DepartmentClerk)
		member.Post(task+"/actions", sim.Object{
			"action":  "delegate",
			"opinion": "请查",
			"target":  sim.Object{"unit": helper.Unit, "user": helper.User},
		}).Must()
		var asked cases.TaskDetail
		helper.Get(task).Into(&asked)
		helper.Post(task+"/actions", sim.Object{
			"action":  "answer",
			"answer":  asked.Actions[0].Answer,
			"opinion": "查到" + matter,
		}).Must()
		w.Observe()
		require.Empty(t, routesShowing(t, p.Case, w.Operator, matter))
		sim.SendAnswer(p.Case, "vetting", procedure.Object, sim.Reply{
			By:      member,
			Opinion: "丁一因赌博" + matter,
			Attach:  true,
		}).Must()
		sim.CorrectOpinion(p.Case, member, "vetting", "丁一因酒驾"+matter).Must()
		sim.ConfirmCorrection(p.Case)
		answer, _ := slicex.Find(p.Events, func(e cases.EventView) bool { return len(e.Files) > 0 })
		file := "/attachments/" + answer.Files[0]

		for _, reader := range []*sim.Actor{member, p.Secretary, p.Street, w.Auditor} {
			require.Contains(t, string(reader.Get("/cases/"+p.Number).Body), matter, reader.Role)
			reader.Get(file).Must()
		}
		for _, other := range []*sim.Actor{
			w.Appoint(p.Secretary.Unit, procedure.Witness),
			w.Assistant(p.Street.Unit),
			w.Operator,
		} {
			require.Empty(t, routesShowing(t, p.Case, other, matter), other.Role)
			require.Equal(t, http.StatusNotFound, other.Get(file).Status, other.Role)
		}
		require.NotContains(t, sim.ExportedText(t, p.Case, w.Auditor, sim.Object{"black_out": true}), matter)
	})
}

func TestWithheld_ThePapersOfADeparture(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilFiled()
		judgment := e.Street.Attach()
		form := sim.Object{
			"community": ScriptedCommunity,
			"name":      "主甲",
			"cause":     "sentence",
			"day":       e.W.Today(),
			"proof":     "判决书",
			"serving":   5,
		}
		var filed struct{ Number string }
		e.Street.Post("/cases", sim.Object{"kind": "departure", "form": form, "files": []string{judgment}}).Into(&filed)
		e.W.Auditor.Get("/attachments/" + judgment).Must()
		require.Equal(t, http.StatusNotFound, e.W.Operator.Get("/attachments/"+judgment).Status)
		require.NotContains(t, string(e.W.Operator.Get("/cases/"+filed.Number).Must().Body), judgment)
	})
}
