package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// closeWithTwoOnline plays a tender of 2,400,000 元 until its offers close. Two have come online, with
// the prices in fen.
func (s *scriptedTender) closeWithTwoOnline() (bidders []sim.Object) {
	today := s.w.Today()
	sim.FillPurchasePosts(s.w, s.street)
	s.c = sim.MustFile(s.clerk(), "purchase", s.purchaseForm(second(sim.Object{
		"channel": "tender",
		"budget":  240_000_000,
		"urgent":  true,
		"start":   today.AddDays(9).String(),
		"from":    today.AddDays(150).String(),
		"until":   today.AddDays(150).AddMonths(12).AddDays(-1).String(),
	})))

	s.answer(s.c, "need", "submit", s.needFields(sim.Object{"industry": "餐饮业", "rhythm": "half_yearly"})).Must()
	s.answer(s.c, "funding", "accept", nil).Must()
	s.passReviews()
	s.task(s.c, "start")
	s.publishInvitation(sim.Object{"open": s.w.Today().AddDays(30).String()}).Must()

	for i, price := range []string{"2345678", "2287654"} {
		s.bidOnline(i, price)
		bidders = append(bidders, sim.Object{
			"name":   scriptedFirms[i].name,
			"code":   scriptedFirms[i].code,
			"passed": true,
		})
	}

	s.task(s.c, "open")
	return bidders
}

// requireSealed fails if one of the answers has a price or the statement of the offers.
func (s *scriptedTender) requireSealed(answers ...*sim.Response) {
	s.Helper()
	for _, path := range []string{
		"", "/offers?round=1", "/offers/1/files/1?round=1", "/archive", "/evaluation", "/events",
	} {
		answers = append(answers, s.clerk().Get("/cases/"+s.c.Number+path), s.w.Auditor.Get("/cases/"+s.c.Number+path))
	}
	for _, r := range answers {
		for _, secret := range []string{
			"2345678",
			"2,345,678",
			"2287654",
			"2,287,654",
			"每日送餐。",
			"方案" + scriptedFirms[0].code,
		} {
			require.NotContains(s, string(r.Body), secret)
		}
	}
}

func TestATenderWithTwoOffersStaysSealedAndGoesOnAsANegotiation(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		bidders := s.closeWithTwoOnline()
		sim.ReadPaper(t, s.clerk(), s.c, "purchase.solicitation", "所属行业：餐饮业", "属于餐饮业，", "每半年验收、支付一次", "价款的 6/12")
		for _, rows := range [][]sim.Object{
			nil,
			bidders,
			{{"name": bidders[0]["name"], "code": bidders[0]["code"], "price": 1}, bidders[1], {"name": "示例-丙"}},
		} {
			form := sim.WholeForm(s.c, sim.Object{"bidders": append([]sim.Object{}, rows...)})
			s.requireSealed(
				s.clerk().Post("/tasks/"+s.task(s.c, "open").ID+"/check", sim.Object{"form": form}).Must(),
				s.clerk().Post("/cases/"+s.c.Number+"/document-drafts", sim.Object{
					"kind":  "purchase.opening",
					"stage": "open",
					"form":  form,
				}).Must(),
			)
		}
		sim.RequireWords(t, string(s.clerk().Get("/cases/"+s.c.Number).Must().Body), "先清点，后拆封")
		s.answer(s.c, "open", "submit", sim.Object{"bidders": bidders}).Must()
		sim.RequireWords(t, string(s.clerk().Get("/cases/"+s.c.Number).Must().Body), "已经公告的采购终止了")
		s.requireSealed()
		require.NotContains(t, sim.ReadPaper(t, s.clerk(), s.c, "purchase.opening", "不得开标"), "2,345,678")
		sim.RequireWords(t, sim.NoticeTexts(s.c, "void")[0], "投标人只有 2 家，不足 3 家，没有开标")
		sim.RequireWords(t, s.page(0), "贵单位的文件没有开启")

		s.answer(s.c, "again", "submit", sim.Object{
			"channel":  "negotiation",
			"approval": "云财采〔2026〕8号",
			"start":    s.w.Today().String(),
			"bidders":  bidders,
		}).Must() // from a program's own copy
		s.passReviews()
		s.publishInvitation(nil).Must()
		require.NotContains(t, s.c.Form(), "bidders")
		s.answer(s.c, "change", "publish", sim.Object{"change": "响应文件一式三份。", "bidders": bidders}).Must()
		require.NotContains(t, s.c.Form(), "bidders")
		s.answer(s.c, "open", "submit", sim.Object{"bidders": bidders}).Must()
		offers := []sim.Object{
			{"name": bidders[0]["name"], "code": bidders[0]["code"], "price": 220_000_000},
			{"name": bidders[1]["name"], "code": bidders[1]["code"], "price": 221_000_000},
		}
		s.answer(s.c, "report", "submit", scriptedReport(func(r sim.Object, _ []sim.Object) { r["offers"] = offers })).
			Must()
		s.award(s.c)
		s.requireSealed()
		s.task(s.c, "signed")
	})
}

func TestACountedPaperOfferOpensTheTender(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		bidders := s.closeWithTwoOnline()
		s.c.Act(s.clerk(), sim.Object{"action": "amend", "stage": "count"}).Must()
		s.answer(s.c, "count", "submit", sim.Object{"on_paper": []string{"示例-邻里家政"}}).Must()
		require.Contains(t, string(s.clerk().Get("/cases/"+s.c.Number+"/offers").Must().Body), "234567800")
		s.refused(s.answer(s.c, "open", "submit", sim.Object{"bidders": bidders}), "purchase.bidder_left_out")
		bidders = append(bidders, sim.Object{"name": "示例-邻里家政", "price": 239_000_000, "passed": true})
		s.answer(s.c, "open", "submit", sim.Object{"bidders": bidders}).Must()
		var sheets []sim.Object

		s.answer(s.c, "report", "submit", scriptedReport(func(r sim.Object, offers []sim.Object) {
			for i, fen := range []int{239_000_000, 234_567_800, 228_765_400} {
				offers[i]["price"] = fen
				delete(offers[i], "points")
			}
			for _, judge := range r["judges"].([]sim.Object) {
				for _, bidder := range []string{"示例-邻里家政", scriptedFirms[0].code, scriptedFirms[1].code} {
					sheets = append(sheets, sim.Object{
						"expert": judge["name"],
						"bidder": bidder,
						"marks":  "70",
						"total":  "70",
					})
				}
			}
			r["sheets"] = sheets
		})).Must()

		s.award(s.c)
		s.answer(s.c, "signed", "submit", sim.Object{
			"parts": []sim.Object{{"day": s.c.Form()["until"], "price": 228_765_400}},
		}).Must()
		s.answer(s.c, "contract_notice", procedure.Publish, nil).Must()
	})
}
