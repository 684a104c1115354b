package admissions

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admissions"
	"gongzhi/test/sim"
)

// otherUnit is a department in which the convenor does not work.
const otherUnit = sim.DistrictCode + "-CGJ"

// meeting is a district with applications whose hearings have ended in silence, and whose reviews are open.
type meeting struct {
	*testing.T
	w                *sim.World
	office, convenor *sim.Actor
	cases            []*sim.Case
	day              calendar.Date
}

// holdMeeting files some applications, and plays a script a day after their meeting.
func holdMeeting(t *testing.T, applications int, script func(m meeting)) {
	holdMeetingOn(t, make([]sim.Object, applications), script)
}

// holdMixedMeeting is holdMeeting for an application of version 1, whose joint review never ends by itself, and one of
// today's steps.
func holdMixedMeeting(t *testing.T, script func(m meeting)) {
	holdMeetingOn(t, []sim.Object{{"version": 1}, nil}, script)
}

// holdMeetingOn is holdMeeting for applications that have further fields.
func holdMeetingOn(t *testing.T, applications []sim.Object, script func(m meeting)) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		w.HasCorrections = true // the models reckon their periods from the time of typing
		m := meeting{
			T:        t,
			w:        w,
			office:   w.Holders("", procedure.AdmissionOffice)[0],
			convenor: w.Holders("", procedure.JointMeeting)[0],
		}
		for _, fields := range applications {
			if fields["version"] != nil {
				w.AllowEarlierSteps()
			}
			m.cases = append(m.cases, m.fileAccepted(sim.StatisticsBureau, fields))
		}

		passWorkingDays(w, 6)
		m.day = w.Today()
		passWorkingDays(w, 1)
		script(m)
	})
}

func (m meeting) fileAccepted(department string, fields sim.Object) *sim.Case {
	start := sim.AddWorkingDays(m.w.Today(), sim.AdmissionLeadDays+10)
	form := sim.Object{
		"start":       start.String(),
		"end":         start.AddDays(20).String(),
		"communities": []string{"0101", "0201"},
	}
	maps.Copy(form, fields)

	c := applyFor(m.w, department, 5, 1000, form)
	answerStage(c, "formal-review", procedure.Accept)
	return c
}

func (m meeting) enter(by *sim.Actor, c *sim.Case, answer procedure.Answer, more sim.Object) *sim.Response {
	body := sim.Object{"day": m.day.String(), "answer": answer, "opinion": "会议议定。"}
	for name, value := range more {
		body[name] = value
	}
	defer m.w.Observe()
	return by.Do(http.MethodPut, "/cases/"+c.Number+"/meeting-result", body)
}

func (m meeting) read(by *sim.Actor, c *sim.Case, query string) (found admissions.MeetingItem) {
	var sheet admissions.MeetingSheet
	by.Get("/meeting" + query).Must().Into(&sheet)
	for _, item := range sheet.Items {
		if item.Number == c.Number {
			found = item
		}
	}
	return found
}

func (m meeting) confirmRead(by *sim.Actor, item admissions.MeetingItem) *sim.Response {
	defer m.w.Observe()
	return by.Post("/cases/"+item.Number+"/meeting-result/confirm", sim.Object{"fingerprint": item.Entry.Fingerprint})
}

func (m meeting) confirm(by *sim.Actor, c *sim.Case) *sim.Response {
	return m.confirmRead(by, m.read(by, c, ""))
}

// archivedFiles returns the contents of the files in the archive of a case that a user exports.
func (m meeting) archivedFiles(by *sim.Actor, c *sim.Case) (contents []string) {
	body := by.Post("/cases/"+c.Number+"/archive.zip", sim.Object{}).Must().Body
	archive, err := zip.NewReader(bytes.NewReader(body), int64(len(body)))
	require.NoError(m, err)

	for _, file := range archive.File {
		reader, err := file.Open()
		require.NoError(m, err)
		content, err := io.ReadAll(reader)
		require.NoError(m, err)
		contents = append(contents, string(content))
	}
	return contents
}

func dutiesOf(a *sim.Actor) (duties []awaited.DutyView) {
	a.Get("/duties?box=todo").Must().Into(&duties)
	return duties
}

func TestMeeting_IsEnteredOnceAndConfirmedTogether(t *testing.T) {
	holdMeeting(t, 3, func(m meeting) {
		m.office = m.w.Appoint(otherUnit, procedure.AdmissionOffice)
		minutes := sim.Object{"files": []string{m.office.Attach()}}
		m.enter(m.office, m.cases[0], procedure.Agree, minutes).Must()
		m.enter(m.office, m.cases[1], procedure.Object, minutes).Must()
		minutes["form"] = sim.Object{"fen": 50_000, "communities": []string{"0101"}}
		m.enter(m.office, m.cases[2], procedure.AgreeIf, minutes).Must()

		require.Len(t, sim.MessagesOf(m.convenor, notify.Prepared), 1)
		require.Empty(t, sim.MessagesOf(m.convenor, notify.Opened))
		duties := dutiesOf(m.convenor)
		require.Len(t, duties, 1)
		require.Len(t, duties[0].Tasks, 3)
		require.Len(t, m.read(m.convenor, m.cases[2], "").Entry.Changes, 2)

		for _, c := range m.cases {
			file := "/attachments/" + m.read(m.convenor, c, "").Entry.Minutes[0].ID
			m.convenor.Get(file).Must()
			m.confirm(m.convenor, c).Must()

			require.Equal(t, m.day, sim.FindAnswered(t, c, "decision").HappenedOn)
			sim.RequireWords(t, sim.RecordOf(c), m.convenor.Name, m.office.Name+" 代拟")
			text := string(m.office.Get(file).Must().Body)
			for _, outsider := range []*sim.Actor{sim.ApplicantOf(c), m.w.Actor("0101", procedure.CommunityDirector)} {
				require.Equal(t, http.StatusNotFound, outsider.Get(file).Status)
				require.True(t, outsider.Get("/cases/"+c.Number).Must().Mentions("会议议定"))
			}
			require.Contains(t, m.archivedFiles(m.office, c), text)
			require.NotContains(t, m.archivedFiles(sim.ApplicantOf(c), c), text)
		}

		require.Equal(t, "final", m.cases[0].Form()["reports"])
		require.Equal(t, procedure.Rejected, m.cases[1].Case.State)
		require.EqualValues(t, 50_000, m.cases[2].Form()["fen"])
		require.Len(t, m.read(m.office, m.cases[2], "?day="+m.day.String()).Result.Changes, 2)
		require.Empty(t, dutiesOf(m.convenor))
	})
}

func TestMeeting_AClosedReviewIsSilenceAndNoDelay(t *testing.T) {
	holdMixedMeeting(t, func(m meeting) {
		closing := sim.Object{"action": procedure.ActCloseReview}
		for _, c := range m.cases {
			answerStage(c, "joint-review", procedure.Agree)
			silent := c.OpenTasks()
			require.Equal(t, http.StatusForbidden, c.Act(sim.ApplicantOf(c), closing).Status)
			c.Act(m.office, closing).Must()
			m.w.Observe()

			require.True(t, c.At("decision"))
			for _, task := range silent {
				require.Equal(t, procedure.DropCutOff, c.TaskByID(task.ID).DropCause)
				require.False(t, c.TaskByID(task.ID).Late)
				sim.RequireWords(t, sim.RecordOf(c), task.Holder.Title()+"未反馈")
			}

			opinions := m.read(m.office, c, "").Opinions
			require.Equal(t, procedure.Silent, opinions[len(opinions)-2].Answer)
			require.Equal(t, procedure.Agree, opinions[len(opinions)-1].Answer)
			require.True(t, c.Act(m.office, closing).Says("review.not_open"))
		}
		require.Len(t, sim.MessagesOf(m.convenor, notify.Opened), 1)
	})
}

func TestMeeting_TheHearingRunsInFull(t *testing.T) {
	holdMeeting(t, 1, func(m meeting) {
		heard := m.fileAccepted(sim.StatisticsBureau, nil)
		require.Equal(t, "hearing", m.read(m.office, heard, "").Step)
		require.True(t, heard.Act(m.office, sim.Object{"action": procedure.ActCloseReview}).Says("review.not_open"))
		require.True(t, m.enter(m.office, heard, procedure.Agree, nil).Says("meeting.not_waiting"))

		c := m.cases[0]
		early := sim.Object{"day": m.read(m.office, c, "").EarliestDay.AddDays(-1).String()}
		require.True(t, m.enter(m.office, c, procedure.Agree, early).Says("meeting.before_hearing"))
		for _, day := range []string{"昨天", m.w.Today().AddDays(1).String()} {
			require.True(t, m.enter(m.office, c, procedure.Agree, sim.Object{"day": day}).Says("meeting.day"))
		}
		require.True(t, m.enter(m.convenor, c, procedure.Agree, nil).Says("meeting.not_office"))
		foreign := sim.Object{"files": []string{m.convenor.Attach()}}
		require.True(t, m.enter(m.office, c, procedure.Agree, foreign).Says("attachment.unknown"))
		require.True(t, c.At("joint-review"))
		require.Empty(t, m.read(sim.ApplicantOf(c), c, "").Number)
	})
}

func TestMeeting_TheConvenorConfirmsOnlyWhatHeHasRead(t *testing.T) {
	holdMeeting(t, 1, func(m meeting) {
		c := m.cases[0]
		m.office = m.w.Appoint(otherUnit, procedure.AdmissionOffice)
		m.enter(m.office, c, procedure.Agree, nil).Must()
		read := m.read(m.convenor, c, "")

		colleague := m.w.Appoint(m.office.Unit, procedure.AdmissionOffice)
		colleague.Do(http.MethodDelete, "/preparations/"+read.Entry.ID, nil).Must()
		m.enter(colleague, c, procedure.Object, nil).Must()
		require.True(t, m.confirmRead(m.convenor, read).Says("preparation.stale"))
		require.Equal(t, http.StatusNotFound, m.confirm(m.office, c).Status)

		m.convenor.Post("/preparations/"+read.Entry.ID+"/return", sim.Object{"reason": "应为准入"}).Must()
		require.Equal(t, "应为准入", m.read(m.office, c, "").Entry.Reason)
		require.Len(t, sim.MessagesOf(colleague, notify.Returned), 1)
		require.Len(t, dutiesOf(m.office), 1)

		m.enter(m.office, c, procedure.Agree, nil).Must()
		m.confirm(m.convenor, c).Must()
		require.True(t, c.At("publication"))
	})
}

func TestMeeting_AFailureStopsOnlyItsCase(t *testing.T) {
	holdMeeting(t, 3, func(m meeting) {
		suspended, withdrawn := m.cases[0], m.cases[1]
		for _, c := range m.cases {
			m.enter(m.office, c, procedure.Agree, nil).Must()
		}
		first, second := m.read(m.convenor, suspended, ""), m.read(m.convenor, withdrawn, "")
		suspended.Act(m.w.Operator, sim.Object{"action": procedure.ActSuspend, "opinion": "待核。"}).Must()
		withdrawn.Act(sim.ApplicantOf(withdrawn), sim.Object{"action": procedure.ActWithdraw, "opinion": "取消。"}).Must()

		require.False(t, m.confirmRead(m.convenor, first).OK())
		require.False(t, m.confirmRead(m.convenor, second).OK())
		m.confirm(m.convenor, m.cases[2]).Must()

		for _, reader := range []*sim.Actor{m.office, m.convenor} {
			require.Contains(t, m.read(reader, suspended, "").Entry.Reason, "挂起")
		}
		require.Equal(t, "void", m.read(m.office, withdrawn, "").Entry.State)
	})
}

func TestMeeting_AVoidResultOutlastsTheEntryOfAnother(t *testing.T) {
	holdMeeting(t, 2, func(m meeting) {
		withdrawn := m.cases[0]
		m.enter(m.office, withdrawn, procedure.Agree, nil).Must()
		withdrawn.Act(sim.ApplicantOf(withdrawn), sim.Object{"action": procedure.ActWithdraw, "opinion": "取消。"}).Must()
		m.enter(m.office, m.cases[1], procedure.Agree, nil).Must()

		entry := m.read(m.office, withdrawn, "").Entry
		require.NotNil(t, entry)
		require.Equal(t, "void", entry.State)
		m.office.Do(http.MethodDelete, "/preparations/"+entry.ID, nil).Must()
	})
}

func TestMeeting_ARefusedResultLeavesTheReviewOpen(t *testing.T) {
	holdMeeting(t, 1, func(m meeting) {
		refused := []struct {
			answer procedure.Answer
			more   sim.Object
		}{
			{procedure.Object, sim.Object{"opinion": " "}},
			{procedure.Object, sim.Object{"form": sim.Object{"fen": 1}}},
			{procedure.Agree, sim.Object{"form": sim.Object{"fen": 1}}},
			{procedure.AgreeIf, sim.Object{"form": []string{"fen"}}},
			{procedure.AgreeIf, sim.Object{"form": sim.Object{"end": "2020-01-01"}}},
		}
		for _, c := range m.cases {
			for _, result := range refused {
				require.False(t, m.enter(m.office, c, result.answer, result.more).OK(), result)
				require.True(t, c.At("joint-review"), result)
			}
		}
	})
}

func TestMeeting_ThePageOfTheTaskStartsFromTheWholeForm(t *testing.T) {
	holdMeeting(t, 1, func(m meeting) {
		c := m.cases[0]
		m.enter(m.office, c, procedure.AgreeIf, sim.Object{"form": sim.Object{"fen": 50_000}}).Must()

		var page cases.CaseDetail
		m.convenor.Get("/cases/" + c.Number).Must().Into(&page)
		var form sim.Object
		for _, task := range page.Tasks {
			if task.Preparation != nil {
				require.NoError(t, json.Unmarshal(task.Preparation.Content.Form, &form))
			}
		}
		require.EqualValues(t, 50_000, form["fen"])
		require.Equal(t, c.Form()["start"], form["start"])
	})
}

func TestMeeting_ALaterResultIsAnnouncedToo(t *testing.T) {
	holdMeeting(t, 4, func(m meeting) {
		m.enter(m.office, m.cases[0], procedure.Agree, nil).Must()
		m.confirm(m.convenor, m.cases[0]).Must()
		m.enter(m.office, m.cases[1], procedure.Agree, nil).Must()
		m.enter(m.office, m.cases[2], procedure.Agree, nil).Must()
		require.Len(t, sim.MessagesOf(m.convenor, notify.Prepared), 2)

		passWorkingDays(m.w, 1)
		m.enter(m.office, m.cases[3], procedure.Agree, nil).Must()
		require.Len(t, sim.MessagesOf(m.convenor, notify.Prepared), 3)
	})
}

func TestMeeting_TwoOfficesShareTheirResults(t *testing.T) {
	holdMeeting(t, 1, func(m meeting) {
		c := m.cases[0]
		other := m.w.Appoint(otherUnit, procedure.AdmissionOffice)
		m.enter(m.office, c, procedure.Agree, sim.Object{"files": []string{m.office.Attach()}}).Must()
		seen := m.read(other, c, "").Entry
		require.NotNil(t, seen)
		m.enter(other, c, procedure.Object, sim.Object{"files": []string{seen.Minutes[0].ID}}).Must()

		read := m.read(m.convenor, c, "")
		interested := m.w.Appoint(sim.StatisticsBureau, procedure.AdmissionOffice)
		require.True(t, interested.Do(http.MethodDelete, "/preparations/"+read.Entry.ID, nil).Says("task.recused"))

		m.enter(m.office, c, deferred, nil).Must()
		require.True(t, m.confirmRead(m.convenor, read).Says("preparation.not_found"))
	})
}

func TestMeeting_ADeputyOfTheOfficeEntersTheResult(t *testing.T) {
	holdMeeting(t, 1, func(m meeting) {
		today := m.w.Today().String()
		deputy := m.w.Appoint(sim.FinanceBureau, procedure.PurchaseOffice)
		m.office.Post("/delegations", sim.Object{"to": deputy.User, "begin": today, "end": today}).Must()

		require.True(t, m.read(deputy, m.cases[0], "").Enters)
		m.enter(deputy, m.cases[0], procedure.Agree, nil).Must()
		m.confirm(m.convenor, m.cases[0]).Must()
	})
}

func TestMeeting_ADeputyAndAConvenorInTheOfficeConfirm(t *testing.T) {
	holdMeeting(t, 2, func(m meeting) {
		today := m.w.Today().String()
		deputy := m.w.Appoint(sim.FinanceBureau, procedure.PurchaseOffice)
		m.convenor.Post("/delegations", sim.Object{"to": deputy.User, "begin": today, "end": today}).Must()
		m.enter(m.office, m.cases[0], procedure.Agree, sim.Object{"files": []string{m.office.Attach()}}).Must()
		require.Len(t, dutiesOf(deputy), 1)
		m.confirm(deputy, m.cases[0]).Must()
		require.Equal(t, m.convenor.User, sim.FindAnswered(t, m.cases[0], "decision").ActorFor)

		both := sim.SecondPost(m.w, m.convenor, m.office.Unit, procedure.AdmissionOffice, today)
		m.enter(both, m.cases[1], procedure.Agree, nil).Must()
		m.confirm(both, m.cases[1]).Must()
		require.Equal(t, record.TaskDone, sim.FindAnswered(t, m.cases[1], "decision").State)
		require.NotContains(t, sim.RecordOf(m.cases[1]), "代拟")
	})
}

func TestMeeting_AVacantPostOfAnEarlierConvenorGetsNoResult(t *testing.T) {
	holdMeeting(t, 1, func(m meeting) {
		sim.DismissAll(m.w, m.convenor.Unit, procedure.JointMeeting)
		successor := m.w.Appoint(sim.DistrictCode+"-ZZB", procedure.JointMeeting)

		m.enter(m.office, m.cases[0], procedure.Object, nil).Must()
		require.Empty(t, sim.MessagesOf(successor, notify.Opened))
		m.confirm(successor, m.cases[0]).Must()
	})
}

func TestMeeting_TheOfficeIsRecusedFromItsOwnUnitsApplication(t *testing.T) {
	holdMeeting(t, 0, func(m meeting) {
		c := m.fileAccepted(otherUnit, nil)
		m.office = m.w.Appoint(otherUnit, procedure.AdmissionOffice)
		passWorkingDays(m.w, 6)
		m.day = m.w.Today()

		require.True(t, c.Act(m.office, sim.Object{"action": procedure.ActCloseReview}).Says("task.recused"))
		require.True(t, m.enter(m.office, c, procedure.Agree, nil).Says("task.recused"))
		answerStage(c, "joint-review", procedure.Object)
		require.True(t, m.enter(m.office, c, procedure.Agree, nil).Says("task.recused"))
		require.Contains(t, m.read(m.office, c, "").WhyNot, "回避")
		require.True(t, m.read(m.convenor, c, "").Decides)
	})
}
