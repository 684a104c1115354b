package admissions

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// These tests have meetings that put a case off, or whose results are entered when a period has nearly or fully ended.

const deferred procedure.Answer = "deferred"

func (m meeting) fileEmergency(department string) *sim.Case {
	c := applyFor(m.w, department, 5, 1000, sim.Object{
		"urgent":      true,
		"declaration": "临政发7号",
		"start":       m.w.Today().String(),
		"end":         m.w.Today().AddDays(40).String(),
		"communities": []string{"0101"},
	})
	answerStage(c, "formal-review", procedure.Accept)
	return c
}

func hasLapseDuty(a *sim.Actor) bool {
	return slices.ContainsFunc(dutiesOf(a), func(d awaited.DutyView) bool { return d.Title == "审定公布或延长补办时限" })
}

func TestMeeting_PutsACaseOffUntilALaterOne(t *testing.T) {
	holdMixedMeeting(t, func(m meeting) {
		first := m.day.String()
		for _, c := range m.cases {
			require.True(t, m.enter(m.office, c, deferred, sim.Object{"opinion": " "}).Says("opinion.required"))
			require.True(t, c.At("joint-review"))
			m.enter(m.office, c, procedure.Agree, nil).Must()
			m.enter(m.office, c, deferred, sim.Object{"opinion": "经费来源待明确。"}).Must()

			require.Nil(t, m.read(m.office, c, "").Entry)
			seen := sim.ApplicantOf(c).Get("/cases/" + c.Number).Must()
			require.True(t, seen.Mentions("会议决定暂缓"))
			sim.RequireWords(t, sim.RecordOf(c), procedure.WithoutWeekdays(m.day.Long())+"的会议决定暂缓")
		}
		require.Len(t, sim.MessagesOf(sim.ApplicantOf(m.cases[0]), notify.Delayed), len(m.cases))
		require.Len(t, sim.MessagesOf(m.convenor, notify.Prepared), 1)

		passWorkingDays(m.w, 20)
		m.day = m.w.Today()
		m.enter(m.office, m.cases[0], deferred, sim.Object{"opinion": "仍未明确。"}).Must()
		require.True(t, m.office.Get("/meeting").Must().Mentions("仍未明确"))
		m.w.LoseEngine()

		passWorkingDays(m.w, 2)
		m.day = m.w.Today().AddDays(-1)
		for _, c := range m.cases {
			m.enter(m.office, c, procedure.Agree, nil).Must()
			m.confirm(m.convenor, c).Must()

			require.True(t, c.At("publication"))
			require.False(t, c.Case.Paused)
			require.False(t, sim.FindAnswered(t, c, "decision").Late)
			_, since, _ := strings.Cut(sim.RecordOf(c), "会议决定暂缓")
			require.NotRegexp(t, "[红黄]牌|提醒", since)
			require.Equal(t, c.Number, m.read(m.office, c, "?day="+first).Number)
		}
		require.True(t, m.office.Get("/meeting?day="+first).Must().Mentions("经费来源待明确"))
		require.True(t, m.office.Get("/meeting").Must().Mentions(first))
	})
}

func TestMeeting_ADeferralThatIsStillPendingLeavesNoResultToConfirm(t *testing.T) {
	holdMeeting(t, 1, func(m meeting) {
		c := m.cases[0]
		m.enter(m.office, c, procedure.Agree, nil).Must()

		m.w.Engine.OnUpdate = func() error { return errors.New("the engine does not answer") }
		response := m.enter(m.office, c, deferred, nil)
		m.w.Engine.OnUpdate = nil

		require.True(t, response.Says("meeting.deferring"), response.String())
		require.Nil(t, m.read(m.convenor, c, "").Entry)
	})
}

func TestMeeting_ADeferralCountsFromItsOwnDay(t *testing.T) {
	holdMeeting(t, 2, func(m meeting) {
		timely, late := m.cases[0], m.cases[1]
		for _, c := range m.cases {
			c.Act(m.office, sim.Object{"action": procedure.ActCloseReview}).Must()
		}
		passWorkingDays(m.w, 20)

		m.enter(m.office, timely, deferred, nil).Must()
		m.day = m.w.Today().AddDays(-1)
		m.enter(m.office, late, deferred, nil).Must()

		passWorkingDays(m.w, 2)
		m.day = m.w.Today()
		for _, c := range m.cases {
			m.enter(m.office, c, procedure.Object, nil).Must()
			m.confirm(m.convenor, c).Must()

			decision := sim.FindAnswered(t, c, "decision")
			require.Equal(t, c == late, decision.Late)
			require.Equal(t, c == late, c.Case.WasLate)
			require.Equal(t, c == timely, decision.Backfilled)
			require.Equal(t, c == timely, strings.Contains(sim.RecordOf(c), "记为事后补录"))
		}
	})
}

func TestAdmission_IsNotWithdrawnWhileOnlyItsLastReportsAreAwaited(t *testing.T) {
	holdMeeting(t, 0, func(m meeting) {
		end := sim.AddWorkingDays(m.w.Today(), 8)
		c := applyFor(m.w, sim.StatisticsBureau, 5, 1000, sim.Object{
			"start":       end.AddDays(-2).String(),
			"end":         end.String(),
			"communities": []string{"0101"},
		})
		for range 20 {
			if open := c.OpenTasks(); len(open) > 0 {
				answers := map[string]procedure.Answer{
					"formal-review": procedure.Accept,
					"publication":   procedure.Publish,
					"funding":       procedure.Paid,
					"handover":      procedure.Received,
				}
				answerStage(c, open[0].Stage, cmp.Or(answers[open[0].Stage], procedure.Agree))
			}
		}
		passWorkingDays(m.w, 9)
		require.NotNil(t, c.Waiting(procedure.AwaitsLastReports))

		var page cases.CaseDetail
		sim.ApplicantOf(c).Get("/cases/" + c.Number).Must().Into(&page)
		require.False(t, slices.ContainsFunc(page.Actions, func(o cases.ActionView) bool {
			return o.Action == procedure.ActWithdraw && !o.Irrelevant
		}))

		withdrawal := sim.Object{"action": procedure.ActWithdraw, "opinion": "不再开展。"}
		require.True(t, c.Act(sim.ApplicantOf(c), withdrawal).Says("withdraw.work_ended"))

		passWorkingDays(m.w, 6)
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestMeeting_ItsResultsKeepACaseWhoseAddedCommunityIsHeard(t *testing.T) {
	holdMeeting(t, 1, func(m meeting) {
		c, ofDay := m.cases[0], "?day="+m.day.String()
		added := sim.Object{"form": sim.Object{"communities": []string{"0101", "0102", "0201"}}}
		m.enter(m.office, c, procedure.AgreeIf, added).Must()
		m.confirm(m.convenor, c).Must()
		require.Equal(t, procedure.AgreeIf, m.read(m.office, c, ofDay).Result.Answer)

		answerStage(c, "community-hearing", procedure.Object)
		require.Equal(t, procedure.AgreeIf, m.read(m.office, c, ofDay).Result.Answer)
		require.Nil(t, m.read(m.office, c, "").Result, "it waits for the next meeting")
	})
}

func TestMeeting_TheOfficeExtendsAnEmergency(t *testing.T) {
	holdMeeting(t, 0, func(m meeting) {
		c, own := m.fileEmergency(sim.StatisticsBureau), m.fileEmergency(otherUnit)
		interested := m.w.Appoint(otherUnit, procedure.AdmissionOffice)
		extension := sim.Object{"action": procedure.ActExtend, "days": 5, "opinion": "等待例会。"}
		require.True(t, own.Act(interested, extension).Says("task.recused"))
		require.Equal(t, http.StatusForbidden, c.Act(m.convenor, extension).Status)
		require.False(t, hasLapseDuty(m.office))

		passWorkingDays(m.w, 8)
		m.day = m.w.Today()
		m.enter(m.office, c, deferred, nil).Must()
		m.enter(m.office, c, procedure.Agree, nil).Must()
		require.True(t, hasLapseDuty(m.office))
		require.Len(t, dutiesOf(interested), 1)
		require.True(t, m.convenor.Get("/meeting").Must().Mentions("lapses_on"))
		require.Equal(t, http.StatusForbidden, sim.Act(m.office, sim.OpenTask(c, "decision").ID, extension).Status)

		c.Act(m.office, extension).Must()
		m.w.Observe()
		require.False(t, hasLapseDuty(interested))

		passWorkingDays(m.w, 5)
		m.confirm(m.convenor, c).Must()
		require.True(t, hasLapseDuty(m.office))
		for range c.OpenTasks() { // both offices are asked
			answerStage(c, "publication", procedure.Publish)
		}
		passWorkingDays(m.w, 3) // the other case lapses, after the days for the meeting's entry
		require.False(t, hasLapseDuty(m.office))

		const advice = "重新提交紧急申请"
		require.False(t, m.office.Get("/cases/"+c.Number).Must().Mentions(advice))
		require.True(t, m.office.Get("/cases/"+own.Number).Must().Mentions(advice))
		again := own.Form()
		again["fen"] = 0
		sim.MustFile(sim.ApplicantOf(own), "admission", again)
	})
}

func TestMeeting_JudgesTheEndOfWorkByItsOwnDay(t *testing.T) {
	holdMeeting(t, 0, func(m meeting) {
		end := sim.AddWorkingDays(m.w.Today(), 8)
		c := applyFor(m.w, sim.StatisticsBureau, 5, 1000, sim.Object{
			"start": end.String(),
			"end":   end.String(),
		})
		answerStage(c, "formal-review", procedure.Accept)
		passWorkingDays(m.w, 10)

		m.day = m.w.Today()
		require.True(t, m.enter(m.office, c, procedure.Agree, nil).Says("admission.expired"))
		require.True(t, c.At("joint-review"))
		m.day = end
		m.enter(m.office, c, procedure.Agree, nil).Must()
		warnings := m.read(m.convenor, c, "").Entry.Warnings
		require.True(t, slices.ContainsFunc(warnings, func(f procedure.Finding) bool {
			return f.Code == "admission.ended_since"
		}))

		require.True(t, m.office.Get("/cases/"+c.Number).Must().Mentions("admission.short_lead"))
		m.confirm(m.convenor, c).Must()
		require.Equal(t, end, sim.FindAnswered(t, c, "decision").HappenedOn)
		require.Equal(t, procedure.Lapsed, c.Case.State)
		require.False(t, m.office.Get("/cases/"+c.Number).Must().Mentions("admission.short_lead"))
	})
}
