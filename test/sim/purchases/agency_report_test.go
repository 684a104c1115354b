package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// fileFinished files a 磋商 that an agency has announced on a day, and enters its approvals with their days on paper.
func (s *ScriptedTender) fileFinished(invited calendar.Date) {
	form := s.talksForm(second(sim.Object{
		procedure.VersionField: LatestVersion(),
		"contact":              sampleContact,
		"finished":             true,
		"consulted_from":       invited.AddDays(-50).String(),
		"consulted_until":      invited.AddDays(-43).String(),
		"intent_on":            invited.AddDays(-35).String(),
		"start":                invited.String(),
		"from":                 invited.AddDays(40).String(),
		"until":                invited.AddDays(340).String(),
	}))
	drawMandate(s.W, form, s.Street)
	delete(form["agency"].(sim.Object), "agent")
	s.C = sim.MustFile(s.Clerk(), "purchase", form)

	s.answerOn(
		invited.AddDays(-40),
		"need",
		"submit",
		s.needFields(sim.Object{"survey": invited.AddDays(-41).String()}),
	)
	s.answerOn(invited.AddDays(-38), "funding", "accept", nil)
	s.answerOn(invited.AddDays(-39), "counsel", "agree", nil)
	s.answerOn(invited.AddDays(-36), "review", "agree", nil)
	require.Equal(s, []string{"agency_report"}, sim.OpenStageNames(s.C))
}

// agencyReport returns a report in which the second supplier has the best total, with some fields replaced.
func agencyReport(opened calendar.Date, fields sim.Object) sim.Object {
	return sampleform.Override(sim.Object{
		"open":      opened.String(),
		"open_at":   "09:30",
		"place":     "江宁路 8 号",
		"judges":    threeJudges,
		"offers":    paperRows(func(i int) sim.Object { return sim.Object{"total": []string{"80", "86.5", "70"}[i]} }),
		"result_on": opened.AddDays(3).String(),
		"awardee":   sim.Object{"address": "江宁路 20 号"},
	}, fields)
}

func TestAFinishedPurchaseIsEnteredFromItsReport(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		today := s.W.Today()
		invited := sim.AddWorkingDays(today.AddDays(-70), 1)
		opened := sim.AddWorkingDays(invited, 12)
		s.fileFinished(invited)

		report := func(fields sim.Object) *sim.Response {
			return s.Answer(s.C, "agency_report", "submit", agencyReport(opened, fields))
		}
		overBudget := paperRows(func(int) sim.Object { return sim.Object{"total": "80", "price": 990_000_00} })
		s.Refused(report(sim.Object{"offers": overBudget}), "rules.invalid_offer")
		s.Refused(report(sim.Object{"offers": paperOffers()}), "purchase.total_score")
		s.Refused(report(sim.Object{"offers": paperOffers()[:1]}), "rules.too_few_suppliers")
		s.Refused(report(sim.Object{"open": today.AddDays(1).String()}), "purchase.open_early")
		report(nil).Must()

		require.Equal(t, []string{"decide"}, sim.OpenStageNames(s.C))
		s.answerOn(opened.AddDays(1), "decide", "agree", nil)
		require.Equal(t, []string{"signed"}, sim.OpenStageNames(s.C))
		require.Equal(t, today, s.W.Today(), "nobody has waited")

		notices := s.placements().Notices
		require.Len(t, notices, 3)
		sim.RequireWords(t, notices[0].Copy, invited.AddDays(-43).Long()+"，已结束")
		sim.RequireWords(t, notices[1].Copy, "本公告已于"+invited.Long()+"在其他媒体发布")
		sim.RequireWords(t, notices[2].Copy, "本公告已于"+opened.AddDays(3).Long()+"在其他媒体发布")
		require.Regexp(t, "(?s)供应商名称：示例-乙.*评审总得分：86.50", notices[2].Copy)
		for _, n := range notices {
			require.False(t, n.Required, n.Title)
		}

		contract := s.contractOf(opened.AddDays(17))
		contract["parts"] = []sim.Object{{"day": s.C.Form()["until"], "price": 901_000_00}}
		s.Answer(s.C, "signed", "submit", contract).Must()
		s.C.SamplePapers()
		s.Clerk().Get("/cases/" + s.C.Number + "/archive").Must()
	})
}

func TestAMistypedTotalOfAReportIsCorrected(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		invited := sim.AddWorkingDays(s.W.Today().AddDays(-70), 1)
		opened := sim.AddWorkingDays(invited, 3) // too soon, which is listed
		s.fileFinished(invited)
		s.Answer(s.C, "agency_report", "submit", agencyReport(opened, nil)).Must()
		s.W.Observe()
		require.Contains(t, string(s.W.Auditor.Get("/cases/"+s.C.Number+"/events").Must().Body), "期限不足")

		offers := paperRows(func(i int) sim.Object { return sim.Object{"total": []string{"90", "86.5", "70"}[i]} })
		sim.Correct(s.C, s.Clerk(), sim.Object{"offers": offers}).Must()
		sim.ConfirmCorrection(s.C)
		s.answerOn(opened.AddDays(1), "decide", "agree", nil)
		notices := s.placements().Notices
		sim.RequireWords(t, notices[len(notices)-1].Copy, "供应商名称：示例-甲")
	})
}
