package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// closeWithTwoOnline plays a tender of 2,400,000 元 until its offers close. Two have come online, with
// the prices in fen.
func (s *ScriptedTender) closeWithTwoOnline() (bidders []sim.Object) {
	today := s.W.Today()
	sim.FillPurchasePosts(s.W, s.Street)
	s.C = sim.MustFile(s.Clerk(), "purchase", s.purchaseForm(withoutDeposit(sim.Object{
		"channel": "tender",
		"budget":  240_000_000,
		"urgent":  true,
		"start":   today.AddDays(9).String(),
		"from":    today.AddDays(150).String(),
		"until":   today.AddDays(150).AddMonths(12).AddDays(-1).String(),
	})))

	s.Answer(s.C, "need", "submit", s.needFields(sim.Object{"industry": "餐饮业", "rhythm": "half_yearly"})).Must()
	s.Answer(s.C, "funding", "accept", nil).Must()
	s.passReviews()
	s.Task(s.C, "start")
	s.publishInvitation(sim.Object{"open": s.W.Today().AddDays(30).String()}).Must()

	for i, price := range []string{"2345678", "2287654"} {
		s.bidOnline(i, price)
		bidders = append(bidders, sim.Object{
			"name":   ScriptedFirms[i].name,
			"code":   ScriptedFirms[i].Code,
			"passed": true,
		})
	}

	s.Task(s.C, "open")
	return bidders
}

// requireSealed fails if one of the answers has a price or the statement of the offers.
func (s *ScriptedTender) requireSealed(answers ...*sim.Response) {
	s.Helper()
	for _, path := range []string{
		"", "/offers?round=1", "/offers/1/files/1?round=1", "/archive", "/evaluation", "/events",
	} {
		answers = append(answers, s.Clerk().Get("/cases/"+s.C.Number+path), s.W.Auditor.Get("/cases/"+s.C.Number+path))
	}
	for _, r := range answers {
		for _, secret := range []string{
			"2345678",
			"2,345,678",
			"2287654",
			"2,287,654",
			"每日送餐。",
			"方案" + ScriptedFirms[0].Code,
		} {
			require.NotContains(s, string(r.Body), secret)
		}
	}
}

func TestATenderWithTwoOffersStaysSealedAndGoesOnAsANegotiation(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		bidders := s.closeWithTwoOnline()
		sim.ReadPaper(t, s.Clerk(), s.C, "purchase.solicitation", "所属行业：餐饮业", "属于餐饮业，", "每半年验收、支付一次", "价款的 6/12")
		for _, rows := range [][]sim.Object{
			nil,
			bidders,
			{{"name": bidders[0]["name"], "code": bidders[0]["code"], "price": 1}, bidders[1], {"name": "示例-丙"}},
		} {
			form := sim.WholeForm(s.C, sim.Object{"bidders": append([]sim.Object{}, rows...)})
			s.requireSealed(
				s.Clerk().Post("/tasks/"+s.Task(s.C, "open").ID+"/check", sim.Object{"form": form}).Must(),
				s.Clerk().Post("/cases/"+s.C.Number+"/document-drafts", sim.Object{
					"kind":  "purchase.opening",
					"stage": "open",
					"form":  form,
				}).Must(),
			)
		}
		sim.RequireWords(t, string(s.Clerk().Get("/cases/"+s.C.Number).Must().Body), "请先清点、后拆封")
		s.Answer(s.C, "open", "submit", sim.Object{"bidders": bidders}).Must()
		sim.RequireWords(t, string(s.Clerk().Get("/cases/"+s.C.Number).Must().Body), "已公告的采购已终止")
		s.requireSealed()
		require.NotContains(t, sim.ReadPaper(t, s.Clerk(), s.C, "purchase.opening", "不得开标"), "2,345,678")
		sim.RequireWords(t, sim.NoticeTexts(s.C, "void")[0], "投标人仅 2 家，不足 3 家，未开标")
		sim.RequireWords(t, s.page(0), "贵单位的文件未开启")

		s.Answer(s.C, "again", "submit", sim.Object{
			"channel":  "negotiation",
			"approval": "云财采〔2026〕8号",
			"start":    s.W.Today().String(),
			"bidders":  bidders,
		}).Must() // from a program's own copy
		s.passReviews()
		s.publishInvitation(nil).Must()
		require.NotContains(t, s.C.Form(), "bidders")
		s.Answer(s.C, "change", "publish", sim.Object{"change": "响应文件一式三份。", "bidders": bidders}).Must()
		require.NotContains(t, s.C.Form(), "bidders")
		s.Answer(s.C, "open", "submit", sim.Object{"bidders": bidders}).Must()
		offers := []sim.Object{
			{"name": bidders[0]["name"], "code": bidders[0]["code"], "price": 220_000_000},
			{"name": bidders[1]["name"], "code": bidders[1]["code"], "price": 221_000_000},
		}
		s.Answer(s.C, "report", "submit", unscoredReport(func(r sim.Object, _ []sim.Object) { r["offers"] = offers })).
			Must()
		s.award(s.C)
		s.requireSealed()
		s.Task(s.C, "signed")
	})
}

func TestACountedPaperOfferOpensTheTender(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		bidders := s.closeWithTwoOnline()
		s.C.Act(s.Clerk(), sim.Object{"action": "amend", "stage": "count"}).Must()
		s.Answer(s.C, "count", "submit", sim.Object{"on_paper": []string{"示例-邻里家政"}}).Must()
		require.Contains(t, string(s.Clerk().Get("/cases/"+s.C.Number+"/offers").Must().Body), "234567800")
		s.Refused(s.Answer(s.C, "open", "submit", sim.Object{"bidders": bidders}), "purchase.bidder_left_out")
		bidders = append(bidders, sim.Object{"name": "示例-邻里家政", "price": 239_000_000, "passed": true})
		s.Answer(s.C, "open", "submit", sim.Object{"bidders": bidders}).Must()

		s.Answer(s.C, "report", "submit", scriptedReport(func(_ sim.Object, offers []sim.Object) {
			for i, fen := range []int{239_000_000, 234_567_800, 228_765_400} {
				offers[i]["price"] = fen
			}
		})).Must()

		s.award(s.C)
		s.Answer(s.C, "signed", "submit", sim.Object{
			"parts": []sim.Object{{"day": s.C.Form()["until"], "price": 228_765_400}},
		}).Must()
		s.Answer(s.C, "contract_notice", procedure.Publish, nil).Must()
	})
}
