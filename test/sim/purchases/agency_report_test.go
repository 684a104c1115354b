package purchases

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// fileFinished files a 磋商 that an agency has announced on a day, and enters its approvals with their days on paper.
func (s *ScriptedTender) fileFinished(invited calendar.Date) {
	form := s.talksForm(withoutDeposit(sim.Object{
		"contact":         sampleContact,
		"finished":        true,
		"consulted_from":  invited.AddDays(-50).String(),
		"consulted_until": invited.AddDays(-43).String(),
		"intent_on":       invited.AddDays(-35).String(),
		"start":           invited.String(),
		"from":            invited.AddDays(40).String(),
		"until":           invited.AddDays(340).String(),
	}))
	drawMandate(s.W, form, s.Street)
	delete(form["agency"].(sim.Object), "agent")
	form["agency"].(sim.Object)["project_no"] = "HZ-1"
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
		sim.RequireWords(t, notices[1].Copy, "原公告已于"+invited.Long()+"发布", "HZ-1（本件编号 "+s.C.Number)
		sim.RequireWords(t, notices[2].Copy, "原公告已于"+opened.AddDays(3).Long()+"发布")
		require.NotContains(t, notices[1].Copy, "不收取", "nothing is known of a deposit")
		require.Regexp(t, "(?s)供应商名称：示例-乙.*评审总得分：86.50", notices[2].Copy)
		for _, n := range notices {
			require.False(t, n.Required, n.Title)
		}

		contract := s.contractOf(opened.AddDays(17))
		contract["parts"] = []sim.Object{{"day": s.C.Form()["until"], "price": 901_000_00}}
		s.Answer(s.C, "signed", "submit", contract).Must()
		s.W.Observe()
		s.C.CheckPapers(s.Clerk())
		papers := string(s.Clerk().Get("/cases/" + s.C.Number + "/documents").Must().Body)
		require.NotRegexp(t, "磋商文件|开标记录|评审报告|成交通知书|purchase.contract", papers)
		s.Clerk().Get("/cases/" + s.C.Number + "/archive").Must()
	})
}

func TestAMissedDayOfAFinishedPurchaseIsCorrected(t *testing.T) {
	for name, isKnown := range map[string]bool{"the report has the result's day": true, "it has none": false} {
		t.Run(name, func(t *testing.T) {
			PlayTender(t, func(s *ScriptedTender) { s.correctMissedDays(t, isKnown) })
		})
	}
}

// correctMissedDays answers the award and the notice of a finished purchase as of today, and corrects their days.
func (s *ScriptedTender) correctMissedDays(t *testing.T, isResultDayKnown bool) {
	invited := sim.AddWorkingDays(s.W.Today().AddDays(-70), 1)
	opened := sim.AddWorkingDays(invited, 12)
	announced, signed := opened.AddDays(3), opened.AddDays(17)
	s.fileFinished(invited)
	report := agencyReport(opened, nil)
	if !isResultDayKnown {
		delete(report, "result_on")
	}
	s.Answer(s.C, "agency_report", "submit", report).Must()

	head := s.W.Actor(s.Street, procedure.StreetHead)
	needsOf := func(by *sim.Actor, answer procedure.Answer) cases.Needs {
		var page cases.CaseDetail
		by.Get("/cases/" + s.C.Number).Into(&page)
		return slicex.First(page.Actions, func(a cases.ActionView) bool { return a.Answer == answer }).Needs
	}
	require.Equal(t, isResultDayKnown, needsOf(head, procedure.Agree).AsksDay)
	if isResultDayKnown {
		s.Refused(s.Answer(s.C, "decide", "agree", nil), "happened.day")
	}
	s.answerOn(s.W.Today(), "decide", "agree", nil)
	require.Equal(t, isResultDayKnown, needsOf(s.Clerk(), procedure.Publish).KnownDay == announced)
	s.Answer(s.C, "result", "publish", nil).Must()
	s.W.Observe()
	require.True(t, s.C.Case.WasLate)
	require.Equal(t, isResultDayKnown, strings.Contains(fmt.Sprint(sim.DoubtsOf(s.C, head)), "早于本系统记录"))

	check := sim.Object{
		"form":     sim.WholeForm(s.C, sim.Object{"signed_on": signed.String()}),
		"happened": sim.Object{"day": signed.String()},
		"mark":     []string{"signed_on", "parts"},
	}
	s.Clerk().Post("/tasks/"+s.Task(s.C, "signed").ID+"/check", check).Must()

	correct := func(by *sim.Actor, stage string, day calendar.Date) {
		opinions := []corrections.RightOpinion{{Task: sim.LastTaskOf(s.C, stage).ID, Day: day.String()}}
		by.Post("/cases/"+s.C.Number+"/corrections", sim.Object{"opinions": opinions, "reason": "漏填日期。"}).Must()
		s.W.Observe()
		sim.ConfirmCorrection(s.C)
	}
	correct(head, "decide", opened.AddDays(1))
	if !isResultDayKnown {
		correct(s.Clerk(), "result", announced)
	}
	require.NotContains(t, fmt.Sprint(sim.DoubtsOf(s.C, head)), "早于本系统记录")
	require.Nil(t, sim.LastTaskOf(s.C, "decide").Missed)
	require.Contains(t, s.Public(""), announced.Long()+"公布")

	contract := s.contractOf(signed)
	contract["parts"] = []sim.Object{{"day": s.C.Form()["until"], "price": 901_000_00}}
	s.answerOn(signed, "signed", "submit", contract)
	require.True(t, s.challengeOnPaper("outcome").At("dismissal"), "the period for a challenge is long over")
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

// offersWith returns the offers of agencyReport with the second supplier's price and total replaced.
func offersWith(price int, total string) []sim.Object {
	return paperRows(func(i int) sim.Object {
		return []sim.Object{{"total": "80"}, {"total": total, "price": price}, {"total": "70"}}[i]
	})
}

func TestASlipInAReportIsCorrectedWithoutANewAward(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		invited := sim.AddWorkingDays(s.W.Today().AddDays(-70), 1)
		opened := sim.AddWorkingDays(invited, 12)
		s.fileFinished(invited)
		s.Answer(s.C, "agency_report", "submit", agencyReport(opened, nil)).Must()
		s.W.Observe()
		sim.CorrectAndConfirm(s.C, sim.Object{"open": opened.AddDays(-1).String()})
		events := s.Clerk().Get("/cases/" + s.C.Number + "/events?limit=200").Must()
		require.Contains(t, string(events.Body), "摘要登记有误")
		s.answerOn(opened.AddDays(1), "decide", "agree", nil)

		announced := opened.AddDays(4)
		sim.CorrectAndConfirm(s.C, sim.Object{"result_on": announced.String()})
		sim.CorrectAndConfirm(s.C, sim.Object{"offers": offersWith(902_000_00, "86.5")})
		require.Equal(t, []string{"signed"}, sim.OpenStageNames(s.C))

		parts := func(price int) []sim.Object { return []sim.Object{{"day": s.C.Form()["until"], "price": price}} }
		sign := func(day calendar.Date) *sim.Response {
			contract := sampleform.Override(s.contractOf(day), sim.Object{"parts": parts(902_000_00)})
			return s.Answer(s.C, "signed", "submit", contract)
		}
		s.Refused(sign(announced.AddDays(-1)), "purchase.signed_on")
		sign(opened.AddDays(17)).Must()
		s.W.Observe()

		sim.CorrectAndConfirm(s.C, sim.Object{"offers": offersWith(903_000_00, "86.5"), "parts": parts(903_000_00)})
		sim.CorrectAndConfirm(s.C, sim.Object{
			"start":     invited.AddDays(1).String(),
			"intent_on": invited.AddDays(-34).String(),
			"budget":    950_000_00,
		})
		require.Equal(t, invited.AddDays(1).String(), s.C.Form()["start"])
		require.Contains(t, string(s.Clerk().Get("/contracts").Must().Body), "90300000")
		require.NotContains(t, string(s.Clerk().Get("/cases/"+s.C.Number).Must().Body), "公告作废")

		refused := sim.Correct(s.C, s.Clerk(), sim.Object{"offers": offersWith(903_000_00, "60")})
		s.Refused(refused, "correction.final")
		require.NotContains(t, string(refused.Body), "解除")
	})
}
