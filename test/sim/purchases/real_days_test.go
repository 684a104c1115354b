package purchases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

// answerOn answers an open stage, and says that its step was taken on an earlier day.
func (s *ScriptedTender) answerOn(day calendar.Date, stage string, answer procedure.Answer, fields sim.Object) {
	s.Helper()
	if demanded := demandedFields(stage); demanded != nil {
		fields = sampleform.Override(demanded, fields)
	}
	reply := sim.Reply{Opinion: "意见见附件。", Form: sim.WholeForm(s.C, fields), Attach: true, Happened: day.String()}
	sim.SendAnswer(s.C, stage, answer, reply).Must()
}

func (s *ScriptedTender) advanceTo(day calendar.Date) { s.W.Advance(day.Start().Add(9 * time.Hour)) }

// contractOf returns the terms of a contract in one part for the winner of paperOffers.
func (s *ScriptedTender) contractOf(signed calendar.Date) sim.Object {
	return sim.Object{
		"signed_on":     signed.String(),
		"contract_no":   "HT-1",
		"provider_code": ScriptedFirms[0].Code,
		"parts":         []sim.Object{{"day": s.C.Form()["until"], "price": 900_000_00}},
	}
}

func TestAnAgencysTenderWithLotsIsEnteredInOneSitting(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		form := withoutDeposit(sim.Object{"lots": []sim.Object{
			{"title": "助餐", "need": "每日送餐", "budget": 920_000_00},
			{"title": "助浴", "need": "每周助浴", "budget": 40_000_00},
		}})
		drawMandate(s.W, form, s.Street)
		delete(form["agency"].(sim.Object), "agent")
		form["agency"].(sim.Object)["until"] = s.W.Today().AddDays(200).String()
		s.prepare(s.talksForm(form))

		invited := sim.AddWorkingDays(s.W.Today(), 1)
		opened := sim.AddWorkingDays(invited, 12)
		announced := sim.AddWorkingDays(opened, 2)
		signed := sim.AddWorkingDays(announced, 9)
		s.advanceTo(sim.AddWorkingDays(signed, 4))
		today := s.W.Today()

		s.answerOn(invited, "start", "publish", sim.Object{"open": opened.String()})
		sim.ConfirmCorrection(s.C) // dated today, the invitation would be refused
		_, lots := s.lots()
		s.C = lots[0]
		s.answerOn(opened, "open", "submit", sim.Object{"bidders": qualified(3)})
		s.answerOn(opened, "report", "submit", sim.Object{
			"offers": paperOffers(),
			"judges": threeJudges,
			"sheets": markSheets(70),
		})
		s.answerOn(sim.AddWorkingDays(opened, 1), "decide", "agree", nil)
		s.answerOn(announced, "result", "publish", nil)

		notices := s.placements().Notices
		result := notices[len(notices)-1]
		sim.RequireWords(t, result.Copy, "本公告已于"+announced.Long()+"在其他媒体发布")
		s.Clerk().Post("/cases/"+s.C.Number+"/placements", sim.Object{
			"notice": result.ID,
			"medium": "政府采购网",
			"where":  "第 7 号",
			"day":    announced.String(),
		}).Must()

		// The challenge was posted on the last day, and came after it.
		letter := sim.Object{
			"purchase": s.C.Number,
			"by":       "示例-乙",
			"received": signed.String(),
			"about":    "outcome",
			"points":   "评分有误。",
		}
		late := sim.MustFile(s.Clerk(), "purchase-challenge", letter)
		require.True(t, late.At("dismissal"), "without its day of posting it is late")
		letter["posted"] = sim.AddWorkingDays(announced, 8).String()
		challenge := sim.MustFile(s.Clerk(), "purchase-challenge", letter)
		sim.SendAnswer(challenge, "answer", "object", sim.Reply{Opinion: "不成立。", Happened: signed.String()}).Must()

		tooEarly := s.contractOf(announced.AddDays(-1))
		s.Refused(s.Answer(s.C, "signed", "submit", tooEarly), "purchase.signed_on")
		s.Answer(s.C, "signed", "submit", s.contractOf(signed)).Must()
		require.Equal(t, today, s.W.Today(), "nobody has waited")
		require.False(t, s.C.Case.WasLate)

		// The contract's notice is the buyer's own duty, and was due two working days after the signing.
		s.Answer(s.C, "contract_notice", "publish", nil).Must()
		require.True(t, s.C.Case.WasLate)
	})
}
