package admissions

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// passStages gives the first answer of each open task, until the case has reached a stage or has no task.
func passStages(c *sim.Case, until string) *sim.Case {
	for len(c.OpenTasks()) > 0 && !c.At(until) {
		task := c.OpenTasks()[0]
		by := c.W.Actor(task.Holder.Unit, task.Holder.Role)
		reply := sim.Object{"action": procedure.ActAnswer, "answer": task.Options[0].Answer}
		if task.Options[0].Attachment {
			reply["files"] = []string{by.Attach()}
		}
		sim.Act(by, task.ID, reply).Must()
		c.Refresh()
	}
	return c
}

// fileRevision files a revision that changes or removes the admitted work of cases, under another title.
func fileRevision(w *sim.World, ops map[string]string) *sim.Case {
	var changes []sim.Object
	for _, item := range w.ListedItems() {
		if op := ops[item.Case]; op != "" {
			changes = append(changes, sim.Object{
				"op":   op,
				"item": sim.Object{"no": item.No, "title": "另一个名称", "kind": "assist"},
			})
		}
	}
	office := w.Actor(sim.SocialWorkOffice, procedure.AdmissionOffice)
	return sim.MustFile(office, "revision", sim.Object{"title": "清单调整", "why": "减负", "changes": changes})
}

func lastNotice(c *sim.Case) string {
	notices := sim.EventsOf[procedure.Posted](c, procedure.NoticePosted)
	return notices[len(notices)-1].Value.Text
}

func TestWorkThatARevisionRemovesEndsAlsoAfterARecovery(t *testing.T) {
	sim.InCalmDistrict(t, func(w *sim.World) {
		running := passStages(sim.FileSampleAdmission(w, false), "")
		unpaid := passStages(sim.FileSampleAdmission(w, false), "funding")
		changed := passStages(sim.FileSampleAdmission(w, false), "")
		director := w.Actor("0101", procedure.CommunityDirector)
		w.Advance(sim.AtHour(sim.AddWorkingDays(w.Today(), sim.AdmissionLeadDays+11), 10))
		sim.RequireWords(t, strings.Join(sim.MessagesOf(director, notify.Update), "\n"), running.Number, "起开始执行")

		was := w.ListedItems()[2]
		revision := fileRevision(w, map[string]string{
			running.Number: "remove",
			unpaid.Number:  "remove",
			changed.Number: "change",
		})
		passStages(revision, "publication")
		w.LoseEngine()
		passStages(revision, "")
		running.Refresh()
		unpaid.Refresh()

		sim.RequireWords(t, lastNotice(revision), "停止执行", running.Case.Title, unpaid.Case.Title)
		require.Equal(t, procedure.Terminated, running.Case.State)
		require.Equal(t, "已移出清单", running.Case.EndName)
		require.False(t, running.Case.WasLate)
		require.Len(t, sim.EventsOf[procedure.Published](running, procedure.ListPublished), 1)
		sim.RequireWords(t, strings.Join(sim.MessagesOf(director, notify.Ended), "\n"),
			running.Number, unpaid.Number, revision.Number, "无需继续办理")
		require.True(t, sim.ApplicantOf(unpaid).Get("/cases/"+unpaid.Number).Mentions("结清已到期的经费"))
		require.False(t, sim.ApplicantOf(running).Get("/cases/"+running.Number).Mentions("结清已到期的经费"))

		listed := w.ListedItems()
		require.Len(t, listed, 1)
		require.Equal(t, "另一个名称", listed[0].Title)
		require.Equal(t, changed.Number, listed[0].Case)
		require.Equal(t, was.Start, listed[0].Start)
		require.Equal(t, was.ValidUntil, listed[0].ValidUntil)
		require.Equal(t, was.Communities, listed[0].Communities)

		sim.Terminate(changed, "政策已废止。").Must()
		changed.Refresh()
		sim.RequireWords(t, lastNotice(changed), "事项停止执行：")
		require.Empty(t, w.ListedItems())
	})
}

func TestWorkIsCalledFinishedEarlyOnlyIfItsApplicantSaysSo(t *testing.T) {
	sim.InCalmDistrict(t, func(w *sim.World) {
		withdraw := func(c *sim.Case, ground string) *sim.Response {
			defer c.Refresh()
			request := sim.Object{"action": procedure.ActWithdraw, "opinion": "工作已提前完成。"}
			if ground != "" {
				request["ground"] = ground
			}
			return c.Act(sim.ApplicantOf(c), request)
		}

		finished := passStages(sim.FileSampleAdmission(w, false), "funding")
		require.True(t, withdraw(finished, procedure.GroundFinished).Says("ground.unexpected"), "nobody has begun")
		passStages(finished, "")
		require.True(t, withdraw(finished, procedure.GroundFinished).Says("ground.unexpected"), "it starts later")
		w.Advance(sim.AtHour(sim.AddWorkingDays(w.Today(), sim.AdmissionLeadDays+11), 10))
		require.Equal(t, http.StatusUnprocessableEntity, withdraw(finished, "review").Status)
		withdraw(finished, procedure.GroundFinished).Must()

		require.Equal(t, []string{"准入后撤销", "提前完成"}, []string{finished.Case.StateName, finished.Case.EndName})
		sim.RequireWords(t, finished.Sentence.Text, "提前完成")
		sim.RequireWords(t, lastNotice(finished), "提前完成：")
		sim.RequireWords(t, sim.MessagesOf(w.Actor("0101", procedure.CommunityDirector), notify.Ended)[0], "工作已完成")

		givenUp := passStages(sim.FileSampleAdmission(w, false), "")
		withdraw(givenUp, "").Must()
		require.Equal(t, procedure.Cancelled, givenUp.Case.State)
		require.Equal(t, "申请单位终止", givenUp.Case.EndName)
	})
}
