package purchases

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

var paperBidders = []string{"示例-甲", "示例-乙", "示例-丙"}

// paperRows returns a row for each of paperBidders, with the prices 900,000, 901,000 and 904,000 yuan and the
// fields of its index.
func paperRows(fields func(i int) sim.Object) (rows []sim.Object) {
	for i, name := range paperBidders {
		rows = append(rows,
			sampleform.Override(sim.Object{"name": name, "price": 900_000_00 + i*i*1_000_00}, fields(i)))
	}
	return rows
}

// qualified returns the record of the opening, in which the first n bidders have passed.
func qualified(n int) []sim.Object {
	return paperRows(func(i int) sim.Object {
		if i >= n {
			return sim.Object{"passed": false, "why": "资格证明不齐全"}
		}
		return sim.Object{"passed": true}
	})
}

// markSheets returns the sheets of threeJudges, who give the bidders 70, 65 and 60 points. The very first mark
// is typed as first.
func markSheets(first int) (sheets []sim.Object) {
	for _, judge := range threeJudges {
		for i, name := range paperBidders {
			sheets = append(sheets, sim.Object{
				"expert": judge["name"],
				"bidder": name,
				"marks":  fmt.Sprint(70 - 5*i),
				"total":  fmt.Sprint(70 - 5*i),
			})
		}
	}
	sheets[0]["marks"], sheets[0]["total"] = fmt.Sprint(first), fmt.Sprint(first)
	return sheets
}

func paperOffers() []sim.Object { return paperRows(func(int) sim.Object { return nil }) }

// reportWith plays a 磋商 to its report, whose first mark is typed as first.
func (s *scriptedTender) reportWith(first int) {
	s.announce(nil)
	s.answer(s.c, "open", "submit", sim.Object{"bidders": qualified(3)}).Must()
	s.answer(s.c, "report", "submit", sim.Object{
		"offers": paperOffers(),
		"judges": threeJudges,
		"sheets": markSheets(first),
	}).Must()
}

// CorrectAndConfirm has the clerk correct values, and expects these posts to confirm.
func (s *scriptedTender) correctAndConfirm(c *sim.Case, values sim.Object, confirmers ...procedure.Role) {
	s.Helper()
	preview := sim.PreviewCorrection(c, s.clerk(), values)
	require.True(s, preview.OK, "%v", preview.Findings)
	require.ElementsMatch(s, confirmers, sim.ConfirmingRoles(preview))
	sim.Correct(c, s.clerk(), values).Must()
	sim.ConfirmCorrection(c)
}

func (s *scriptedTender) requireFinal(c *sim.Case, values sim.Object, remedy string) {
	s.Helper()
	r := sim.Correct(c, s.clerk(), values)
	s.refused(r, "correction.final")
	require.Contains(s, string(r.Body), remedy)
}

// passReviews has the counsel and the review group agree, and expects that the finance department is not asked.
func (s *scriptedTender) passReviews() {
	s.Helper()
	stages := []string{"counsel", "general", "focused"}
	if s.isSecondVersion() {
		stages = []string{"counsel", "review"}
	}
	for _, stage := range stages {
		require.Equal(s, []string{stage}, sim.OpenStageNames(s.c))
		s.answer(s.c, stage, "agree", nil).Must()
	}
}

func (s *scriptedTender) sign(fen int64, fields sim.Object) {
	s.task(s.c, "signed")
	terms := sim.Object{
		"signed_on": s.w.Today().String(),
		"parts":     []sim.Object{{"day": s.c.Form()["until"], "price": fen}},
	}
	s.answer(s.c, "signed", "submit", sampleform.Override(terms, fields)).Must()
}

func (s *scriptedTender) requireCandidate(subject string) {
	s.Helper()
	require.Equal(s, []string{"decide"}, sim.OpenStageNames(s.c))
	head := s.w.Actor(s.street, procedure.StreetHead)
	require.Contains(s, string(head.Get("/tasks/"+sim.OpenTask(s.c, "decide").ID).Must().Body), subject)
}

func TestAMiscopiedMarkChangesTheCandidateAndNotTheReport(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.reportWith(7)
		s.requireCandidate("第 1 名候选供应商：示例-乙")
		sim.Correct(s.c, s.clerk(), sim.Object{"sheets": markSheets(70)}).Must()
		s.refused(s.answer(s.c, "decide", "agree", nil), "correction.holds")
		s.w.Advance(s.w.Now().AddDate(0, 0, 14))
		s.w.Observe()
		require.False(t, s.c.At("result"), "the head's silence does not count meanwhile")

		sim.ConfirmCorrection(s.c)
		s.requireCandidate("第 1 名候选供应商：示例-甲")
		require.Contains(t, s.c.Form()["ranking"], "1. 示例-甲 900,000.00 元，90.00 分")
		s.award(s.c)
		sim.RequireWords(t, sim.NoticeTexts(s.c, "result-1")[0], "供应商名称：示例-甲")
		require.Empty(t, sim.NoticeTexts(s.c, procedure.NoticeOfCorrection))
	})
}

func TestAChangedResultIsConfirmedByFinanceAndPublishedAgain(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.reportWith(7)
		s.award(s.c)
		s.answer(s.c, "bond_losers", "submit", nil).Must()
		s.task(s.c, "signed")
		s.correctAndConfirm(s.c, sim.Object{"sheets": markSheets(70)}, procedure.PurchaseOffice)
		s.requireCandidate("第 1 名候选供应商：示例-甲")
		retraction := sim.NoticeTexts(s.c, procedure.NoticeOfCorrection)
		require.Len(t, retraction, 1)
		require.NotContains(t, sim.RequireWords(t, retraction[0], "公告作废"), "示例-甲", "the head has not decided yet")

		s.award(s.c)
		published := s.w.Today()
		sim.RequireWords(t, sim.NoticeTexts(s.c, "result-1")[1], "供应商名称：示例-甲", "开标或者评审的记录经更正")
		sim.RequireWords(t, string(s.clerk().Get("/tasks/"+s.task(s.c, "bond_losers").ID).Must().Body),
			"原成交供应商示例-乙以外各家的")
		sim.RequireWords(t, s.public("/cg/"+s.c.Number), "已作废", "更正公告")
		s.task(s.c, "signed")
		require.True(t, s.w.Today().After(sim.AddWorkingDays(published, 8)), "the result can be challenged again")
		awards := s.openData(s.c).last(s.c.Number).Awards.String()
		require.Regexp(t, `(?s)cancelled.*示例-乙.*示例-甲`, awards)

		s.correctAndConfirm(s.c, sim.Object{"title": "居家养老服务"}, procedure.PurchaseReview)
		require.Regexp(t, `(?s)cancelled.*示例-乙.*示例-甲`,
			s.openData(s.c).last(s.c.Number).Awards.String(), "the void result keeps its winner")
		s.sign(900_000_00, nil)
		s.requireFinal(s.c, sim.Object{"sheets": markSheets(7)}, "解除合同")
		s.correctAndConfirm(s.c, sim.Object{"sheets": markSheets(69)}, procedure.StreetHead)
	})
}

func TestACorrectedPriceIsPublishedAndSigned(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(nil)
		s.answer(s.c, "open", "submit", sim.Object{"bidders": qualified(3)}).Must()
		offers := paperOffers()
		offers[0]["price"] = 809_000_00
		s.answer(s.c, "report", "submit", sim.Object{
			"offers": offers,
			"judges": threeJudges,
			"sheets": markSheets(70),
		}).Must()
		s.award(s.c)
		s.correctAndConfirm(s.c, sim.Object{"offers": paperOffers()}, procedure.PurchaseOffice)
		s.award(s.c)
		sim.RequireWords(t, sim.NoticeTexts(s.c, "result-1")[1], "900,000.00 元", "作废")
		s.sign(900_000_00, nil)
	})
}

func TestCandidatesWhoHaveDroppedOutStayOut(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.reportWith(70)
		s.answer(s.c, "decide", "next", nil).Must()
		sheets := markSheets(70)
		sheets[1]["marks"], sheets[1]["total"] = "40", "40"
		s.correctAndConfirm(s.c, sim.Object{"sheets": sheets}, procedure.StreetHead)
		s.requireCandidate("第 2 名候选供应商：示例-丙")
	})
}

func TestATenderThatFailedByASlipIsResumed(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(nil)
		s.answer(s.c, "open", "submit", sim.Object{"bidders": qualified(1)}).Must()
		require.ElementsMatch(t, []string{"bond_losers", "again"}, sim.OpenStageNames(s.c))
		s.correctAndConfirm(s.c, sim.Object{"bidders": qualified(3)}, procedure.StreetHead)
		require.Equal(t, []string{"report"}, sim.OpenStageNames(s.c))
		sim.RequireWords(t, sim.NoticeTexts(s.c, procedure.NoticeOfCorrection)[0], "终止公告", "公告作废")

		s.answer(s.c, "report", "submit", sim.Object{
			"offers": paperOffers(),
			"judges": threeJudges,
			"sheets": markSheets(70),
		}).Must()
		s.award(s.c)
		require.Equal(t, []string{"bond_losers"}, sim.OpenStageNames(s.c))
		require.Contains(t, s.openData(s.c).last(s.c.Number).Awards.String(), "示例-甲", "it is still the first tender")
	})
}

func TestAMisspeltBidderIsCorrectedEverywhereWithoutGoingBack(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.reportWith(70)
		s.award(s.c)
		task := s.task(s.c, "signed").ID
		bidders := qualified(3)
		bidders[0]["name"] = "示例-申"
		s.correctAndConfirm(s.c, sim.Object{"bidders": bidders}, procedure.StreetHead)
		require.Equal(t, task, sim.OpenTask(s.c, "signed").ID)
		require.NotContains(t, fmt.Sprint(s.c.Form()), "示例-甲")
		sim.RequireWords(t, sim.NoticeTexts(s.c, procedure.NoticeOfCorrection)[0], "原为：供应商名称：示例-甲", "现为：供应商名称：示例-申")
		s.sign(900_000_00, nil)
		s.answer(s.c, "contract_notice", "publish", nil).Must()
		sim.RequireWords(t, sim.NoticeTexts(s.c, "contract")[0], "供应商（乙方）：示例-申")
	})
}

func TestASealedPriceIsNotOvertyped(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.open(sim.Object{"weight": 15, "deduction": 10})
		s.answer(s.c, "report", "submit", scriptedReport(func(sim.Object, []sim.Object) {})).Must()
		cheaper := scriptedReport(func(_ sim.Object, o []sim.Object) { o[1]["price"] = 230_000_000 })
		s.refused(sim.Correct(s.c, s.clerk(), sim.Object{"offers": cheaper["offers"]}), "purchase.price")

		s.award(s.c)
		better := scriptedReport(func(_ sim.Object, o []sim.Object) { o[1]["points"] = "420" })
		s.correctAndConfirm(s.c, sim.Object{"offers": better["offers"]}, procedure.PurchaseOffice)
		s.award(s.c)
		sim.RequireWords(t, s.page(0), "贵单位成交")
		sim.RequireWords(t, s.page(1), "贵单位的成交结果已经作废")
	})
}

func TestAContractIsCorrectedUntilItIsRegistered(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.reportWith(70)
		s.award(s.c)
		from, until := s.w.Today().AddDays(20), s.w.Today().AddDays(300)
		s.sign(0, sim.Object{
			"contract_no": "HT-7",
			"pay_within":  3,
			"from":        from.AddDays(10).String(),
			"until":       until.String(),
			"parts":       []sim.Object{{"day": until.String(), "price": 900_000_00}},
		})
		bidders := qualified(3)
		bidders[0]["code"] = scriptedFirms[0].code
		s.correctAndConfirm(s.c, sim.Object{"bidders": bidders}, procedure.StreetHead)
		s.correctAndConfirm(s.c, sim.Object{"contract_no": "HT-1", "pay_within": 30, "from": from.String()})
		require.True(t, from.Start().Equal(*s.c.Waiting("begin").Until))
		sim.RequireWords(t, string(s.registerContract(nil).Must().Body), "HT-1")
		s.requireFinal(s.c, sim.Object{"pay_within": 20}, "作废登记")
	})
}

func TestTheBudgetIsOpenUntilTheInvitation(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.c = sim.MustFile(s.clerk(), "purchase", s.talksForm(nil))
		s.answer(s.c, "voices", "agree", nil).Must()
		s.correctAndConfirm(s.c, sim.Object{"budget": 950_000_00})
		survey := sim.Object{
			"survey": s.w.Today().String(),
			"asked":  []string{"甲", "乙", "丙"},
			"heard":  "已采纳。",
			"title":  "助餐",
			"budget": 300_000_00,
		}
		s.refused(s.answer(s.c, "need", "submit", survey), "rules.bond_too_high")
		survey["budget"] = 940_000_00
		s.answer(s.c, "need", "submit", survey).Must()
		require.Equal(t, "助餐", s.c.Case.Title)
		s.answer(s.c, "funding", "accept", nil).Must()
		s.answer(s.c, "counsel", "agree", nil).Must()
		s.answer(s.c, "intent", "publish", nil).Must()
		s.answer(s.c, "general", "agree", nil).Must()
		s.answer(s.c, "focused", "agree", nil).Must()

		s.correctAndConfirm(s.c, sim.Object{"budget": 930_000_00}, procedure.PurchaseOffice, procedure.StreetCounsel,
			procedure.PurchaseReview)
		sim.RequireWords(t, sim.NoticeTexts(s.c, procedure.NoticeOfCorrection)[0], "采购意向", "现为")
		require.Len(t, sim.NoticeTexts(s.c, "need"), 1)
		s.correctAndConfirm(s.c, sim.Object{
			"urgent": true,
			"start":  s.w.Today().String(),
		}, procedure.PurchaseOffice, procedure.PurchaseReview)
		require.Equal(t, []string{"start"}, sim.OpenStageNames(s.c), "an urgent purchase does not wait")

		s.answer(s.c, "start", "publish", sim.Object{
			"open":      sim.AddWorkingDays(s.w.Today(), 14).String(),
			"weight":    20,
			"deduction": 10,
		}).Must()
		sim.RequireWords(t, sim.NoticeTexts(s.c, "start")[0], "930,000.00 元")
		s.requireFinal(s.c, sim.Object{"steady": true}, "澄清和修改")
	})
}

func TestReviewsLapseWhenANewTenderRewritesTheNeed(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(sim.Object{"deposit": 0})
		s.answer(s.c, "open", "submit", sim.Object{"bidders": qualified(1)}).Must()
		s.answer(s.c, "again", "submit", sim.Object{"start": s.w.Today().String(), "qualifications": "只许本街道的单位"}).Must()
		s.requireFinal(s.c, sim.Object{"bidders": qualified(3)}, "重新采购")
		require.Equal(t, []string{"counsel"}, sim.OpenStageNames(s.c))

		sim.Act(
			s.w.Actor(s.street, procedure.StreetCounsel),
			sim.OpenTask(s.c, "counsel").ID,
			sim.Object{
				"action":    "answer",
				"answer":    "return",
				"return_to": "need",
				"mode":      "rerun",
				"opinion":   "不得限定地域。",
			},
		).
			Must()

		s.answer(s.c, "need", "submit", sim.Object{"qualifications": ""}).Must()
		s.answer(s.c, "funding", "accept", nil).Must()
		s.passReviews()
		require.Equal(t, []string{"start"}, sim.OpenStageNames(s.c))
	})
}

func TestLotsAddedToTheInvitationAreReviewedFirst(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.prepare(s.talksForm(nil))
		notice := sim.Object{
			"open":      sim.AddWorkingDays(s.w.Today(), 14).String(),
			"weight":    20,
			"deduction": 10,
			"lots":      twoLots(),
		}
		s.answer(s.c, "start", "publish", notice).Must()
		require.Empty(t, sim.NoticeTexts(s.c, "start"))
		s.passReviews()
		s.answer(s.c, "start", "publish", notice).Must()
		require.Len(t, sim.NoticeTexts(s.c, "start"), 1)
		_, lots := s.lots()
		s.requireFinal(s.c, sim.Object{"title": "养老服务"}, "各采购包")
		s.awardTo(lots[0], 600_000_00)
	})
}

func TestTheDeadlinesOfALetterFollowItsCorrectedDay(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.reportWith(70)
		s.award(s.c)
		received := s.w.Today()
		s.w.Advance(sim.AddWorkingDays(received, 2).Start())
		letter := s.challengeOnPaper("outcome")
		s.correctAndConfirm(letter, sim.Object{"received": received.String()})
		require.True(t, sim.AddWorkingDays(received, 7).End().Equal(*sim.OpenTask(letter, "answer").Due))
		s.requireFinal(letter, sim.Object{"purchase": "CG-1"}, "另行登记")
	})
}

func TestACorrectedAmountGetsTheApprovalsOfItsTier(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		c := s.file(800, nil)
		s.answer(c, "approval", "agree", nil).Must()
		s.correctAndConfirm(c, sim.Object{
			"amount": 80_000_00,
			"quotes": otherQuotes(81_000, 82_000),
			"from":   s.w.Today().AddDays(20).String(),
			"until":  s.w.Today().AddDays(30).String(),
		}, procedure.StreetHead)
		require.Equal(t, []string{"meeting"}, sim.OpenStageNames(c))
		s.answer(c, "meeting", "agree", nil).Must()
		s.task(c, "signing")
		sim.RequireWords(t, sim.NoticeTexts(c, "choice")[0], "80,000.00 元")
	})
}

func TestACorrectedFinalAmountAboveTheApprovedOneIsApproved(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		c := s.file(3000, nil)
		s.answer(c, "approval", "agree", nil).Must()
		s.accept(c, 400).Must()
		require.Contains(t, string(s.clerk().Get("/cases/"+c.Number).Must().Body), "small.final_far")
		payment := sim.OpenTask(c, "payment").ID
		s.correctAndConfirm(c, sim.Object{"final": 2900_00})
		require.Equal(t, payment, sim.OpenTask(c, "payment").ID)

		s.correctAndConfirm(c, sim.Object{"final": 4000_00, "why_over": "临时加了话筒"}) // nobody has acted on it
		require.Equal(t, []string{"overrun_approval"}, sim.OpenStageNames(c))
		s.answer(c, "overrun_approval", "agree", nil).Must()
		s.pay(c, "0012").Must()
		require.Equal(t, "验收合格，已支付 4,000.00 元", c.Case.Result)
	})
}

func TestAClosedSmallPurchaseCountsWithItsCorrectedAmount(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		c := s.file(4000, nil)
		s.answer(c, "approval", "agree", nil).Must()
		s.accept(c, 400).Must()
		s.pay(c, "0012").Must()
		s.correctAndConfirm(c, sim.Object{"final": 4000_00}, procedure.StreetHead)
		require.Equal(t, procedure.Completed, c.Case.State)
		sim.RequireWords(t, s.w.ReadPage(c.Number).Sentence.Text, "已支付 400.00 元", "应为 4,000.00 元")
		require.NotContains(t, sim.RequireWords(t, s.paper(c, "small.acceptance"), "4,000.00 元"), "400.00 元")
		require.Contains(t, s.file(500, nil).Form()["assessment"], "合计 4,500.00 元")
	})
}

func TestTheIntentionFollowsACorrectedUrgency(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.c = sim.MustFile(s.clerk(), "purchase", s.talksForm(nil))
		s.answer(s.c, "need", "submit", sim.Object{
			"survey": s.w.Today().String(),
			"asked":  []string{"甲", "乙", "丙"},
			"heard":  "已采纳。",
		}).Must()
		s.answer(s.c, "funding", "accept", nil).Must()
		s.correctAndConfirm(s.c, sim.Object{"urgent": true}, procedure.PurchaseOffice)
		s.answer(s.c, "counsel", "agree", nil).Must()
		require.Equal(t, []string{"general"}, sim.OpenStageNames(s.c))

		s.correctAndConfirm(s.c, sim.Object{"urgent": false}, procedure.PurchaseOffice)
		require.Equal(t, []string{"intent"}, sim.OpenStageNames(s.c))
		s.answer(s.c, "intent", "publish", nil).Must()
		s.correctAndConfirm(s.c, sim.Object{"urgent": true}, procedure.PurchaseOffice)
		sim.RequireWords(t, sim.NoticeTexts(s.c, procedure.NoticeOfCorrection)[0], "不须公开采购意向")
		require.Equal(t, []string{"general"}, sim.OpenStageNames(s.c))
		require.Len(t, sim.NoticeTexts(s.c, "need"), 1)
	})
}

func TestACorrectedCommunityIsAskedAndTheReviewsStand(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.prepare(s.talksForm(nil))
		communities := s.w.CommunitiesOf(s.street)
		s.w.Actor(communities[1].Code, procedure.CommunityDirector)
		s.correctAndConfirm(s.c, sim.Object{
			"communities": []string{communities[0].Code, communities[1].Code},
		}, procedure.PurchaseReview)
		require.Equal(t, []string{"voices"}, sim.OpenStageNames(s.c))
		require.Equal(t, communities[1].Code, sim.OpenTask(s.c, "voices").Holder.Unit)
		s.answer(s.c, "voices", "agree", nil).Must()
		require.Equal(t, []string{"start"}, sim.OpenStageNames(s.c))
		require.Len(t, sim.NoticeTexts(s.c, "intent"), 1)
	})
}

func TestACorrectedAgentGetsTheOpenTask(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		mandate := sim.Object{}
		wrong := drawMandate(s.w, mandate, s.street)
		right := s.w.Appoint(s.street, procedure.PurchaseAgent)
		s.prepare(s.talksForm(mandate))
		before := sim.OpenTask(s.c, "start")
		require.Equal(t, wrong.User, before.Holder.User)
		for name, user := range map[string]string{right.Name: right.User, "": ""} {
			agency := sampleform.Override(mandate["agency"].(sim.Object), sim.Object{"agent": name})
			s.correctAndConfirm(s.c, sim.Object{"agency": agency}, procedure.PurchaseReview)
			require.Equal(t, []string{"start"}, sim.OpenStageNames(s.c))
			require.Equal(t, user, sim.OpenTask(s.c, "start").Holder.User)
			require.Equal(t, before.Day, sim.OpenTask(s.c, "start").Day)
		}
	})
}

func TestACorrectedSmallPurchaseKeepsItsPlaceInTheYearsTotal(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		first := s.file(3000, nil)
		assessment := first.Form()["assessment"]
		s.w.Advance(s.w.Now().Add(time.Minute))
		second := s.file(4000, sim.Object{"quotes": otherQuotes(4100, 4200)})
		s.correctAndConfirm(first, sim.Object{"quotes": otherQuotes(2900), "why_chosen": sim.GoodReason})
		require.Contains(t, first.Form()["assessment"], assessment, "the later purchase does not count")
		preview := sim.PreviewCorrection(first, s.w.Actor(first.Case.Unit, procedure.StreetOffice),
			sim.Object{"amount": 2800_00})
		require.True(t, preview.OK)
		sim.RequireWords(t, preview.Findings[len(preview.Findings)-1].Message, second.Number, "不随更正改变")
		s.correctAndConfirm(second, sim.Object{"amount": 3900_00})
	})
}

func TestACorrectedSmallPurchaseIsAssessedWithThePurchasesOfItsTime(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		first := s.file(3000, nil)
		s.w.Advance(s.w.Now().Add(time.Minute))
		second := s.file(4000, sim.Object{"why_few": sim.GoodReason})
		s.w.Advance(s.w.Now().Add(time.Minute))
		s.answer(first, "approval", "object", nil).Must()
		require.False(t, first.Case.State.Open())
		s.correctAndConfirm(second, sim.Object{"amount": 3900_00})
		require.Contains(t, second.Form()["assessment"], "合计 6,900.00 元")
	})
}

func TestACorrectedSmallPurchaseIsNotAssessedWithALaterFinalAmount(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		first := s.file(3000, nil)
		s.answer(first, "approval", "agree", nil).Must()
		s.answer(first, "acceptance", "rework", nil).Must()
		s.w.Advance(s.w.Now().Add(time.Minute))
		second := s.file(4000, sim.Object{"why_few": sim.GoodReason})
		s.w.Advance(s.w.Now().Add(time.Minute))
		s.accept(first, 3001).Must()
		s.correctAndConfirm(second, sim.Object{"amount": 3900_00})
		require.Contains(t, second.Form()["assessment"], "合计 6,900.00 元")
	})
}

func TestTheVoidAcceptanceNoteKeepsItsReasonAfterACorrection(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		c := s.file(3000, nil)
		s.answer(c, "approval", "agree", nil).Must()
		s.accept(c, 3000).Must()
		s.answer(c, "payment", "redo", nil).Must()
		s.answer(c, "acceptance", "abandon", nil).Must()
		before := s.paper(c, "small.acceptance")
		s.correctAndConfirm(c, sim.Object{"need": "重阳节活动用"}, procedure.StreetHead)
		_, reason, _ := strings.Cut(before, "验收以后不再购买：")
		sim.RequireWords(t, s.paper(c, "small.acceptance"), "验收以后不再购买："+string([]rune(reason)[:4]))
	})
}

func TestARenewalKeepsWhatItHasCopiedAndIsCorrectedItself(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(sim.Object{"renewals": 1, "steady": true, "deposit": 0})
		s.awardTo(s.c, 900_000_00)
		s.signYear(s.c, 900_000_00, "HT-1")
		heard := sim.Object{"heard": "采纳了两条意见"}
		require.Empty(t, sim.PreviewCorrection(s.c, s.clerk(), heard).Findings)
		second := s.renewal(s.c)
		sim.RequireWords(t, fmt.Sprint(sim.PreviewCorrection(s.c, s.clerk(), heard).Findings), procedure.CodeNotUndone,
			second.Number)

		sim.Correct(second, s.clerk(), heard).Must()
		sim.ConfirmCorrection(second)
		require.Equal(t, heard["heard"], second.Form()["heard"])
		s.requireFinal(second, sim.Object{"offers": []sim.Object{{"name": "示例-甲", "price": 950_000_00}}}, "不再续签")
	})
}
