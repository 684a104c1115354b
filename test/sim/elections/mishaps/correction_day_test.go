package mishaps

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

var pollingPlaces = sim.Object{"hours": "8:00 至 18:00", "stations": []sim.Object{{"name": "中心", "place": "服务中心"}}}

// tryOn has the election committee answer a stage whose step happened on a day.
func tryOn(e *elections.ScriptedElection, day, stage string, answer procedure.Answer, fields sim.Object) *sim.Response {
	return sim.SendAnswer(e.Case, stage, answer, sim.Reply{
		By:       e.Organiser,
		Form:     sim.WholeForm(e.Case, fields),
		Happened: day,
	})
}

func TestANoticePostedInTimeAndTypedLateKeepsTheElectionDay(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.AdoptProvince("四川") // its law sets the last day for the notice
		e.UntilPaperFinal()
		e.To("2026-11-18")
		e.Refused(e.Try(e.Organiser, "final", "submit", pollingPlaces), "election.passed", "实际办理日期")
		e.Refused(tryOn(e, "2026-11-01", "final", "submit", pollingPlaces), "happened.day", "不能早于")
		e.Refused(tryOn(e, "2026-11-19", "final", "submit", pollingPlaces), "happened.day", "不能晚于今天")

		tryOn(e, "2026-11-16", "final", "submit", pollingPlaces).Must()
		require.Empty(t, e.NoticeTexts("投票时间"), "nothing is published before the confirmation")
		require.Equal(t, procedure.StreetOffice, e.OpenTask(procedure.ConfirmationStage).Holder.Role)
		e.Refused(tryOn(e, "2026-11-16", "final", "submit", pollingPlaces), "correction.holds", "待上级确认")
		var waiting corrections.CorrectionsView
		e.Street.Get("/cases/" + e.Number + "/corrections").Into(&waiting)
		require.Contains(t, waiting.Pending.Reason, "经办人外出")
		require.Contains(t, waiting.Pending.Changes[0].Now, "16")

		e.W.LoseEngine()
		sim.ConfirmCorrection(e.Case)
		e.W.LoseEngine()
		place := sim.FindAnswered(t, e.Case, "final")
		require.Equal(t, "2026-11-16", place.HappenedOn.String())
		require.False(t, place.Late)
		require.Nil(t, e.Case.Case.Correction)
		require.Contains(t, e.LastNotice("投票时间"), "服务中心")
		require.Equal(t, "2026-11-22", e.Form()["day"])
		require.Equal(t, []string{"2026-11-16"}, e.Days("place"))
		require.Contains(t, string(e.Street.Get("/cases/"+e.Number+"/events").Must().Body), "事后登记（当天已经办了，经办人外出）")
		require.Equal(t, "2026-11-16", e.OpenTask("candidates_meeting").Reached.String(),
			"the next step may have happened from that day on")
	})
}

func TestAnEarlierDayThatTheSuperiorRefusesLeavesTheStepOpen(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		vetOn := func(day string) *sim.Response {
			return sim.SendAnswer(e.Case, "vetting", "agree", sim.Reply{By: e.Street, Happened: day})
		}
		e.UntilNomination()
		e.Submit("nomination", sim.Object{"people": elections.ScriptedPeople(elections.ScriptedNames...)})

		e.To("2026-11-09")
		e.Refused(e.Try(e.Street, "vetting", "agree", nil), "election.passed", "实际办理日期")
		e.Refused(vetOn("2026-11-08"), "election.passed", "同意逾期审查")

		vetOn("2026-11-06").Must()
		sim.SendAnswer(e.Case, procedure.ConfirmationStage, procedure.Object, sim.Reply{Opinion: "当天没有审查。"}).Must()
		require.Contains(t, e.OpenStages(), "vetting")
		require.Empty(t, e.NoticeTexts("被提名人名单"))

		vetOn("2026-11-07").Must()
		sim.ConfirmCorrection(e.Case)
		require.Contains(t, e.LastNotice("被提名人名单"), elections.ScriptedNames[0])
		require.Equal(t, "2026-11-22", e.Form()["day"])
	})
}

func TestTheNextPeriodRunsFromTheDayOfTheAct(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.FileScriptedParty(w)
		p.AskVetters(1)
		happened := w.Today()
		w.Advance(happened.AddDays(1).End().Add(-time.Hour))
		sim.SendAnswer(p.Case, "recommend", procedure.Submit, sim.Reply{
			Form:     sim.Object{"people": elections.PartyCandidates},
			Happened: happened.String(),
		}).Must()
		require.Equal(t, []string{"vetting"}, sim.OpenStageNames(p.Case),
			"it was timely on either day, so nobody confirms")
		w.LoseEngine()
		last := p.Deadlines[len(p.Deadlines)-1]
		require.True(t, procedure.Happened{Day: happened}.Time().Equal(last.Deadline.Deadline.Anchor), "%+v", last)
	})
}
