package elections

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/documents"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// fileAuditedParty is FileScriptedParty for an election whose record the model audits.
func fileAuditedParty(w *sim.World) ScriptedParty {
	p := staffParty(w)
	p.Case = sim.MustFile(p.Secretary, "party", partyRequest(w))
	return p
}

// approvePosted takes the election through the approval of candidates whose list was posted on an earlier day.
func (p ScriptedParty) approvePosted(day calendar.Date) {
	p.AskVetters(1)
	sim.SendAnswer(p.Case, "recommend", procedure.Submit, sim.Reply{Form: sim.Object{"people": PartyCandidates}}).Must()
	sim.SendAnswer(p.Case, "vetting", procedure.Agree, sim.Reply{}).Must()
	p.Street.Post("/tasks/"+sim.OpenTask(p.Case, "approve").ID+"/actions", sim.Object{
		"action":   "answer",
		"answer":   procedure.Agree,
		"happened": sim.Object{"day": day, "reason": "名单已在社区张贴"},
	}).Must()
	p.W.Observe()
}

func TestParty_AMeetingDuringTheDisplayIsRecordedAndShownToTheStreet(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := fileAuditedParty(w)
		posted := w.Today().AddDays(-20)
		p.approvePosted(posted)
		require.True(t, p.At("meeting"), "the display on paper is over")

		votes := PartyVotes(45, 40, 38, 10)
		form := sim.Object{
			"held":      posted.AddDays(2),
			"due":       50,
			"present":   50,
			"issued":    50,
			"returned":  50,
			"votes":     votes,
			"secretary": "丁一",
		}
		sim.SendAnswer(p.Case, "meeting", procedure.Submit, sim.Reply{Form: form, Attach: true}).Must()
		p.Recheck(votes).Must()

		var page cases.CaseDetail
		p.Street.Get("/cases/" + p.Number).Into(&page)
		approval := slicex.First(page.Tasks, func(t cases.TaskView) bool { return t.Stage == "approval" })
		require.Equal(t, "party.short_display", approval.Brief.Findings[0].Code)
		require.Equal(t, "party.early_display", approval.Brief.Findings[1].Code, "the list was recommended only today")
		require.Contains(t, string(p.Street.Get("/cases?altered=irregular").Must().Body), p.Number)
	})
}

func TestParty_ACandidateWhoWasNotOnThePaperIsDisplayedInFull(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := fileAuditedParty(w)
		p.approvePosted(w.Today().AddDays(-20))

		sim.CorrectAndConfirm(p.Case, sim.Object{"people": append(PartyCandidates[:4:4], "赵五")})
		require.False(t, p.At("meeting"))
		notices := sim.EventsOf[procedure.Posted](p.Case, procedure.NoticePosted)
		require.Greater(t, notices[len(notices)-1].Value.Until, w.Today().String())
	})
}

func TestParty_TheReplyOffersOnlyDepartmentsThatCanVet(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := fileAuditedParty(w)
		departments := sim.DepartmentsWith(procedure.AdmissionMember)
		sim.DismissAll(w, departments[0], procedure.AdmissionMember)
		form := sim.Object{"departments": departments[:2]}

		var check hook.Check
		r := p.Street.Post("/tasks/"+sim.OpenTask(p.Case, "reply").ID+"/check", sim.Object{"form": form}).Must()
		require.NoError(t, json.Unmarshal(r.Body, &check))
		require.ElementsMatch(t, departments[1:], check.Offered["departments"])
		require.Equal(t, "party.departments", check.Findings[0].Code)

		sim.SendAnswer(p.Case, "reply", procedure.Agree, sim.Reply{Form: form}).Must()
	})
}

func TestParty_TheStreetsLettersAndNoticesBearTheirTrueDays(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := fileAuditedParty(w)
		today := w.Today()
		answerOn := func(daysAgo int, stage string, answer procedure.Answer, reply sim.Reply) {
			task := sim.OpenTask(p.Case, stage)
			by := w.Actor(task.Holder.Unit, task.Holder.Role)
			body := sim.Object{
				"action":   procedure.ActAnswer,
				"answer":   answer,
				"happened": sim.Object{"day": today.AddDays(-daysAgo)},
			}
			if reply.Form != nil {
				body["form"] = reply.Form
			}
			if reply.Attach {
				body["files"] = []string{by.Attach()}
			}
			sim.Act(by, task.ID, body).Must()
		}

		answerOn(40, "reply", procedure.Agree, sim.Reply{Form: sim.Object{"departments": []string{}}})
		answerOn(35, "recommend", procedure.Submit, sim.Reply{Form: sim.Object{"people": PartyCandidates}})
		answerOn(30, "approve", procedure.Agree, sim.Reply{Attach: true})
		votes := PartyVotes(45, 40, 38, 10)
		form := sim.Object{
			"held":      today.AddDays(-5),
			"due":       50,
			"present":   50,
			"issued":    50,
			"returned":  50,
			"votes":     votes,
			"secretary": "丁一",
		}
		answerOn(5, "meeting", procedure.Submit, sim.Reply{Form: form, Attach: true})
		p.Recheck(votes).Must()
		require.Equal(t, today.AddDays(-5), sim.OpenTask(p.Case, "approval").Reached, "no earlier than the meeting")
		answerOn(3, "approval", procedure.Agree, sim.Reply{})

		var papers struct{ Items []documents.DocumentView }
		p.Street.Get("/cases/" + p.Number + "/documents").Into(&papers)
		letters := slicex.FilterMap(papers.Items, func(d documents.DocumentView) (calendar.Date, bool) {
			return calendar.DateOf(d.At), d.Kind == "party.reply"
		})
		require.ElementsMatch(t, []calendar.Date{today.AddDays(-40), today.AddDays(-30), today.AddDays(-3)}, letters)

		notices := sim.EventsOf[procedure.Posted](p.Case, procedure.NoticePosted)
		require.Equal(t, today.AddDays(-30), calendar.DateOf(notices[0].Value.From))
		require.Equal(t, today.AddDays(-3), calendar.DateOf(notices[1].Value.From))
	})
}
