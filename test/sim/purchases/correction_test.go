package purchases

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

// reportWith plays a 磋商 to its report, whose first mark is typed as first.
func (s *ScriptedTender) reportWith(first int) {
	s.announce(nil)
	s.Answer(s.C, "open", "submit", sim.Object{"bidders": qualified(3)}).Must()
	s.Answer(s.C, "report", "submit", sim.Object{
		"offers": paperOffers(),
		"judges": threeJudges,
		"sheets": markSheets(first),
	}).Must()
}

func (s *ScriptedTender) requireFinal(c *sim.Case, values sim.Object, remedy string) {
	s.Helper()
	r := sim.Correct(c, s.Clerk(), values)
	s.Refused(r, "correction.final")
	require.Contains(s, string(r.Body), remedy)
}

func (s *ScriptedTender) sign(fen int64, fields sim.Object) {
	s.Task(s.C, "signed")
	terms := sim.Object{
		"signed_on": s.W.Today().String(),
		"parts":     []sim.Object{{"day": s.C.Form()["until"], "price": fen}},
	}
	s.Answer(s.C, "signed", "submit", sampleform.Override(terms, fields)).Must()
}

func (s *ScriptedTender) requireCandidate(subject string) {
	s.Helper()
	require.Equal(s, []string{"decide"}, sim.OpenStageNames(s.C))
	head := s.W.Actor(s.Street, procedure.StreetHead)
	require.Contains(s, string(head.Get("/tasks/"+sim.OpenTask(s.C, "decide").ID).Must().Body), subject)
}

func TestAMiscopiedMarkChangesTheCandidateAndNotTheReport(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.reportWith(7)
		s.requireCandidate("第 1 名候选供应商：示例-乙")
		sim.Correct(s.C, s.Clerk(), sim.Object{"sheets": markSheets(70)}).Must()
		s.Refused(s.Answer(s.C, "decide", "agree", nil), "correction.holds")
		s.W.Advance(s.W.Now().AddDate(0, 0, 14))
		s.W.Observe()
		require.False(t, s.C.At("result"), "the head's silence does not count meanwhile")

		sim.ConfirmCorrection(s.C)
		s.requireCandidate("第 1 名候选供应商：示例-甲")
		require.Contains(t, s.C.Form()["ranking"], "1. 示例-甲 900,000.00 元，90.00 分")
		s.award(s.C)
		sim.RequireWords(t, sim.NoticeTexts(s.C, "result-1")[0], "供应商名称：示例-甲")
		require.Empty(t, sim.NoticeTexts(s.C, procedure.NoticeOfCorrection))
	})
}

func TestAChangedResultIsConfirmedByFinanceAndPublishedAgain(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.reportWith(7)
		s.award(s.C)
		s.Answer(s.C, "bond_losers", "submit", nil).Must()
		s.advanceTo(sim.AddWorkingDays(s.W.Today(), 9))
		s.CorrectAndConfirm(s.C, sim.Object{"sheets": markSheets(70)}, procedure.PurchaseOffice)
		s.requireCandidate("第 1 名候选供应商：示例-甲")
		retraction := sim.NoticeTexts(s.C, procedure.NoticeOfCorrection)
		require.Len(t, retraction, 1)
		require.NotContains(t, sim.RequireWords(t, retraction[0], "公告作废"), "示例-甲", "the head has not decided yet")

		s.award(s.C)
		published := s.W.Today()
		sim.RequireWords(t, sim.NoticeTexts(s.C, "result-1")[1], "供应商名称：示例-甲", "开标或评审的记录经更正")
		sim.RequireWords(t, string(s.Clerk().Get("/tasks/"+s.Task(s.C, "bond_losers").ID).Must().Body),
			"原成交供应商示例-乙以外各供应商的")
		sim.RequireWords(t, s.Public("/cg/"+s.C.Number), "已作废", "更正公告")
		s.Task(s.C, "signed")
		require.Contains(t, sim.TaskAs(s.C, s.Clerk(), "signed").Brief.Note,
			"质疑期截至"+sim.AddWorkingDays(published, 8).Long(), "the result can be challenged again")
		awards := s.openData(s.C).last(s.C.Number).Awards.String()
		require.Regexp(t, `(?s)cancelled.*示例-乙.*示例-甲`, awards)

		s.CorrectAndConfirm(s.C, sim.Object{"title": "居家养老服务"}, procedure.PurchaseReview)
		require.Regexp(t, `(?s)cancelled.*示例-乙.*示例-甲`,
			s.openData(s.C).last(s.C.Number).Awards.String(), "the void result keeps its winner")
		s.sign(900_000_00, nil)
		s.requireFinal(s.C, sim.Object{"sheets": markSheets(7)}, "书面报告财政部门")
		s.CorrectAndConfirm(s.C, sim.Object{"sheets": markSheets(69)}, procedure.StreetHead)
	})
}

func TestACorrectedPriceIsPublishedAndSigned(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(nil)
		s.Answer(s.C, "open", "submit", sim.Object{"bidders": qualified(3)}).Must()
		offers := paperOffers()
		offers[0]["price"] = 809_000_00
		s.Answer(s.C, "report", "submit", sim.Object{
			"offers": offers,
			"judges": threeJudges,
			"sheets": markSheets(70),
		}).Must()
		s.award(s.C)
		s.CorrectAndConfirm(s.C, sim.Object{"offers": paperOffers()}, procedure.PurchaseOffice)
		s.award(s.C)
		sim.RequireWords(t, sim.NoticeTexts(s.C, "result-1")[1], "900,000.00 元", "作废")
		s.sign(900_000_00, nil)
	})
}

func TestCandidatesWhoHaveDroppedOutStayOut(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.reportWith(70)
		s.Answer(s.C, "decide", "next", nil).Must()
		sheets := markSheets(70)
		sheets[1]["marks"], sheets[1]["total"] = "40", "40"
		s.CorrectAndConfirm(s.C, sim.Object{"sheets": sheets}, procedure.StreetHead)
		s.requireCandidate("第 2 名候选供应商：示例-丙")
	})
}

func TestATenderThatFailedByASlipIsResumed(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(nil)
		s.Answer(s.C, "open", "submit", sim.Object{"bidders": qualified(1)}).Must()
		require.ElementsMatch(t, []string{"bond_losers", "again"}, sim.OpenStageNames(s.C))
		s.CorrectAndConfirm(s.C, sim.Object{"bidders": qualified(3)}, procedure.StreetHead)
		require.Equal(t, []string{"report"}, sim.OpenStageNames(s.C))
		sim.RequireWords(t, sim.NoticeTexts(s.C, procedure.NoticeOfCorrection)[0], "终止公告", "公告作废")

		s.Answer(s.C, "report", "submit", sim.Object{
			"offers": paperOffers(),
			"judges": threeJudges,
			"sheets": markSheets(70),
		}).Must()
		s.award(s.C)
		require.ElementsMatch(t, []string{"signed", "bond_losers"}, sim.OpenStageNames(s.C))
		require.Contains(t, s.openData(s.C).last(s.C.Number).Awards.String(), "示例-甲", "it is still the first tender")
	})
}

func TestAMisspeltBidderIsCorrectedEverywhereWithoutGoingBack(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.reportWith(70)
		s.award(s.C)
		task := s.Task(s.C, "signed").ID
		bidders := qualified(3)
		bidders[0]["name"] = "示例-申"
		s.CorrectAndConfirm(s.C, sim.Object{"bidders": bidders}, procedure.StreetHead)
		require.Equal(t, task, sim.OpenTask(s.C, "signed").ID)
		require.NotContains(t, fmt.Sprint(s.C.Form()), "示例-甲")
		sim.RequireWords(t, sim.NoticeTexts(s.C, procedure.NoticeOfCorrection)[0], "原为：供应商名称：示例-甲", "现为：供应商名称：示例-申")
		s.sign(900_000_00, nil)
		s.Answer(s.C, "contract_notice", "publish", nil).Must()
		sim.RequireWords(t, sim.NoticeTexts(s.C, "contract")[0], "供应商（乙方）：示例-申")
	})
}

func TestASealedPriceIsNotOvertyped(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.open(nil)
		s.Answer(s.C, "report", "submit", scriptedReport(func(sim.Object, []sim.Object) {})).Must()
		cheaper := scriptedReport(func(_ sim.Object, o []sim.Object) { o[1]["price"] = 230_000_000 })
		s.Refused(sim.Correct(s.C, s.Clerk(), sim.Object{"offers": cheaper["offers"]}), "purchase.price")

		s.award(s.C)
		better := withSheets(cheaper, 76, 84, 76)
		s.CorrectAndConfirm(s.C, sim.Object{"sheets": better["sheets"]}, procedure.PurchaseOffice)
		s.award(s.C)
		sim.RequireWords(t, s.page(0), "贵单位成交")
		sim.RequireWords(t, s.page(1), "贵单位的成交结果已作废")
	})
}

func TestAContractIsCorrectedUntilItsBookHasAnEntry(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.reportWith(70)
		s.award(s.C)
		from, until := s.W.Today().AddDays(20), s.W.Today().AddDays(300)
		s.sign(0, sim.Object{
			"contract_no": "HT-7",
			"pay_within":  3,
			"from":        from.AddDays(10).String(),
			"until":       until.String(),
			"parts":       []sim.Object{{"day": until.String(), "price": 900_000_00}},
		})
		bidders := qualified(3)
		bidders[0]["code"] = ScriptedFirms[0].Code
		s.CorrectAndConfirm(s.C, sim.Object{"bidders": bidders}, procedure.StreetHead)
		s.CorrectAndConfirm(s.C, sim.Object{"contract_no": "HT-1", "pay_within": 30, "from": from.String()})
		require.True(t, from.Start().Equal(*s.C.Waiting("begin").Until))
		require.Equal(t, "HT-1", s.ContractOf(s.C).Terms.Number)
		s.Enter(s.Clerk(), s.C, "already_paid", sim.Object{"milestone": 1, "fen": 100_00, "voucher": "P-1"}).Must()
		s.requireFinal(s.C, sim.Object{"pay_within": 20}, "作废登记")
	})
}

func TestTheBudgetIsOpenUntilTheInvitation(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.C = sim.MustFile(s.Clerk(), "purchase", s.talksForm(nil))
		s.Answer(s.C, "voices", "agree", nil).Must()
		s.CorrectAndConfirm(s.C, sim.Object{"budget": 950_000_00})
		survey := s.needFields(sim.Object{"title": "助餐", "budget": 300_000_00})
		s.Refused(s.Answer(s.C, "need", "submit", survey), "rules.bond_too_high")
		survey["budget"] = 940_000_00
		s.Answer(s.C, "need", "submit", survey).Must()
		require.Equal(t, "助餐", s.C.Case.Title)
		s.Answer(s.C, "funding", "accept", nil).Must()
		s.passReviews()

		s.CorrectAndConfirm(s.C, sim.Object{"budget": 930_000_00}, procedure.PurchaseOffice, procedure.StreetCounsel,
			procedure.PurchaseReview)
		sim.RequireWords(t, sim.NoticeTexts(s.C, procedure.NoticeOfCorrection)[0], "采购意向", "现为")
		require.Len(t, sim.NoticeTexts(s.C, "need"), 1)
		s.CorrectAndConfirm(s.C, sim.Object{
			"urgent": true,
			"start":  s.W.Today().String(),
		}, procedure.PurchaseOffice, procedure.PurchaseReview)
		require.Equal(t, []string{"start"}, sim.OpenStageNames(s.C), "an urgent purchase does not wait")

		s.publishInvitation(nil).Must()
		sim.RequireWords(t, sim.NoticeTexts(s.C, "start")[0], "930,000.00 元")
		s.requireFinal(s.C, sim.Object{"steady": true}, "澄清和修改")
	})
}

func TestReviewsLapseWhenANewTenderRewritesTheNeed(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(sim.Object{"deposit": 0})
		s.Answer(s.C, "open", "submit", sim.Object{"bidders": qualified(1)}).Must()
		s.Answer(s.C, "again", "submit", sim.Object{"start": s.W.Today().String(), "qualifications": "只许本街道的单位"}).Must()
		s.requireFinal(s.C, sim.Object{"bidders": qualified(3)}, "重新采购")
		require.Equal(t, []string{"counsel"}, sim.OpenStageNames(s.C))

		sim.Act(
			s.W.Actor(s.Street, procedure.StreetCounsel),
			sim.OpenTask(s.C, "counsel").ID,
			sim.Object{
				"action":    "answer",
				"answer":    "return",
				"return_to": "need",
				"mode":      "rerun",
				"opinion":   "不得限定地域。",
			},
		).
			Must()

		s.Answer(s.C, "need", "submit", sim.Object{"qualifications": ""}).Must()
		s.Answer(s.C, "funding", "accept", nil).Must()
		s.passReviews()
		require.Equal(t, []string{"start"}, sim.OpenStageNames(s.C))
	})
}

func TestLotsAddedToTheInvitationAreReviewedFirst(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.prepare(s.talksForm(nil))
		notice := sim.Object{
			"open": sim.AddWorkingDays(s.W.Today(), 14).String(),
			"lots": twoLots(),
		}
		s.Answer(s.C, "start", "publish", notice).Must()
		require.Empty(t, sim.NoticeTexts(s.C, "start"))
		s.passReviews()
		s.Answer(s.C, "start", "publish", notice).Must()
		require.Len(t, sim.NoticeTexts(s.C, "start"), 1)
		_, lots := s.lots()
		s.requireFinal(s.C, sim.Object{"title": "养老服务"}, "各采购包")
		s.awardTo(lots[0], 600_000_00)
	})
}

func TestTheDeadlinesOfALetterFollowItsCorrectedDay(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.reportWith(70)
		s.award(s.C)
		received := s.W.Today()
		s.W.Advance(sim.AddWorkingDays(received, 2).Start())
		letter := s.challengeOnPaper("outcome")
		s.CorrectAndConfirm(letter, sim.Object{"received": received.String()})
		require.True(t, sim.AddWorkingDays(received, 7).End().Equal(*sim.OpenTask(letter, "answer").Due))
		s.requireFinal(letter, sim.Object{"purchase": "CG-1"}, "项目重新登记")
	})
}

func TestACorrectedAmountGetsTheApprovalsOfItsTier(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		c := s.File(800, nil)
		s.Answer(c, "approval", "agree", nil).Must()
		s.CorrectAndConfirm(c, sim.Object{
			"amount": 80_000_00,
			"quotes": OtherQuotes(81_000, 82_000),
			"from":   s.W.Today().AddDays(20).String(),
			"until":  s.W.Today().AddDays(30).String(),
		}, procedure.StreetHead)
		require.Equal(t, []string{"meeting"}, sim.OpenStageNames(c))
		s.Answer(c, "meeting", "agree", nil).Must()
		s.Task(c, "signing")
		sim.RequireWords(t, sim.NoticeTexts(c, "choice")[0], "80,000.00 元")
	})
}

func TestACorrectedFinalAmountAboveTheApprovedOneIsApproved(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		c := s.File(3000, nil)
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 400).Must()
		require.Contains(t, string(s.Clerk().Get("/cases/"+c.Number).Must().Body), "small.final_far")
		payment := sim.OpenTask(c, "payment").ID
		s.CorrectAndConfirm(c, sim.Object{"final": 2900_00})
		require.Equal(t, payment, sim.OpenTask(c, "payment").ID)

		s.CorrectAndConfirm(c, sim.Object{"final": 4000_00, "why_over": "临时加了话筒"}) // nobody has acted on it
		require.Equal(t, []string{"overrun_approval"}, sim.OpenStageNames(c))
		s.Answer(c, "overrun_approval", "agree", nil).Must()
		s.Pay(c, "0012").Must()
		require.Equal(t, "验收合格，已支付 4,000.00 元", c.Case.Result)
	})
}

func TestAClosedSmallPurchaseCountsWithItsCorrectedAmount(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		c := s.File(4000, nil)
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 400).Must()
		s.Pay(c, "0012").Must()
		s.CorrectAndConfirm(c, sim.Object{"final": 4000_00}, procedure.StreetHead)
		require.Equal(t, procedure.Completed, c.Case.State)
		require.Regexp(t, "应为 4,000.00 元.*已支付 400.00 元", s.W.ReadPage(c.Number).Sentence.Text)
		require.NotContains(t, sim.RequireWords(t, s.paper(c, "small.acceptance"), "4,000.00 元"), "400.00 元")
		require.Contains(t, s.File(500, nil).Form()["assessment"], "合计 4,500.00 元")
	})
}

func TestTheIntentionFollowsACorrectedUrgency(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.C = sim.MustFile(s.Clerk(), "purchase", s.talksForm(nil))
		s.Answer(s.C, "need", "submit", s.needFields(nil)).Must()
		s.Answer(s.C, "funding", "accept", nil).Must()
		s.CorrectAndConfirm(s.C, sim.Object{"urgent": true}, procedure.PurchaseOffice)
		s.passReviews()
		require.Empty(t, sim.NoticeTexts(s.C, "intent"))

		s.CorrectAndConfirm(s.C, sim.Object{"urgent": false}, procedure.PurchaseOffice, procedure.PurchaseReview)
		require.Len(t, sim.NoticeTexts(s.C, "intent"), 1)

		s.CorrectAndConfirm(s.C, sim.Object{"urgent": true}, procedure.PurchaseOffice, procedure.PurchaseReview)
		sim.RequireWords(t, sim.NoticeTexts(s.C, procedure.NoticeOfCorrection)[0], "无需公开采购意向")
		require.Len(t, sim.NoticeTexts(s.C, "need"), 1)
	})
}

func TestACorrectedCommunityIsAskedAndTheReviewsStand(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.prepare(s.talksForm(nil))
		communities := s.W.CommunitiesOf(s.Street)
		s.W.Actor(communities[1].Code, procedure.CommunityDirector)
		s.CorrectAndConfirm(s.C, sim.Object{
			"communities": []string{communities[0].Code, communities[1].Code},
		}, procedure.PurchaseReview)
		require.Equal(t, []string{"voices"}, sim.OpenStageNames(s.C))
		require.Equal(t, communities[1].Code, sim.OpenTask(s.C, "voices").Holder.Unit)
		s.Answer(s.C, "voices", "agree", nil).Must()
		require.Equal(t, []string{"start"}, sim.OpenStageNames(s.C))
		require.Len(t, sim.NoticeTexts(s.C, "intent"), 1)
	})
}

func TestACorrectedAgentGetsTheOpenTask(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		mandate := sim.Object{}
		wrong := drawMandate(s.W, mandate, s.Street)
		right := s.W.Appoint(s.Street, procedure.PurchaseAgent)
		s.prepare(s.talksForm(mandate))
		before := sim.OpenTask(s.C, "start")
		require.Equal(t, wrong.User, before.Holder.User)
		for name, user := range map[string]string{right.Name: right.User, "": ""} {
			agency := sampleform.Override(mandate["agency"].(sim.Object), sim.Object{"agent": name})
			s.CorrectAndConfirm(s.C, sim.Object{"agency": agency}, procedure.PurchaseReview)
			require.Equal(t, []string{"start"}, sim.OpenStageNames(s.C))
			require.Equal(t, user, sim.OpenTask(s.C, "start").Holder.User)
			require.Equal(t, before.Day, sim.OpenTask(s.C, "start").Day)
		}
	})
}

func TestACorrectedSmallPurchaseKeepsItsPlaceInTheYearsTotal(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		first := s.File(3000, nil)
		assessment := first.Form()["assessment"]
		s.W.Advance(s.W.Now().Add(time.Minute))
		second := s.File(4000, sim.Object{"quotes": OtherQuotes(4100, 4200)})
		s.CorrectAndConfirm(first, sim.Object{"quotes": OtherQuotes(2900), "why_chosen": sim.GoodReason})
		require.Contains(t, first.Form()["assessment"], assessment, "the later purchase does not count")
		preview := sim.PreviewCorrection(first, s.W.Actor(first.Case.Unit, procedure.StreetOffice),
			sim.Object{"amount": 2800_00})
		require.True(t, preview.OK)
		sim.RequireWords(t, preview.Findings[len(preview.Findings)-1].Message, second.Number, "不随更正改变")
		s.CorrectAndConfirm(second, sim.Object{"amount": 3900_00})
	})
}

func TestACorrectedSmallPurchaseIsAssessedWithThePurchasesOfItsTime(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		first := s.File(3000, nil)
		s.W.Advance(s.W.Now().Add(time.Minute))
		second := s.File(4000, sim.Object{"why_few": sim.GoodReason})
		s.W.Advance(s.W.Now().Add(time.Minute))
		s.Answer(first, "approval", "object", nil).Must()
		require.False(t, first.Case.State.Open())
		s.CorrectAndConfirm(second, sim.Object{"amount": 3900_00})
		require.Contains(t, second.Form()["assessment"], "合计 6,900.00 元")
	})
}

func TestACorrectedSmallPurchaseIsNotAssessedWithALaterFinalAmount(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		first := s.File(3000, nil)
		s.Answer(first, "approval", "agree", nil).Must()
		s.Answer(first, "acceptance", "rework", nil).Must()
		s.W.Advance(s.W.Now().Add(time.Minute))
		second := s.File(4000, sim.Object{"why_few": sim.GoodReason})
		s.W.Advance(s.W.Now().Add(time.Minute))
		s.Accept(first, 3001).Must()
		s.CorrectAndConfirm(second, sim.Object{"amount": 3900_00})
		require.Contains(t, second.Form()["assessment"], "合计 6,900.00 元")
	})
}

func TestTheVoidAcceptanceNoteKeepsItsReasonAfterACorrection(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		c := s.File(3000, nil)
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 3000).Must()
		s.Answer(c, "payment", "redo", nil).Must()
		s.Answer(c, "acceptance", "abandon", nil).Must()
		before := s.paper(c, "small.acceptance")
		s.CorrectAndConfirm(c, sim.Object{"need": "重阳节活动用"}, procedure.StreetHead)
		_, reason, _ := strings.Cut(before, "验收后不再购买：")
		sim.RequireWords(t, s.paper(c, "small.acceptance"), "验收后不再购买："+string([]rune(reason)[:4]))
	})
}

func TestARenewalKeepsWhatItHasCopiedAndIsCorrectedItself(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(sim.Object{"renewals": 1, "steady": true, "deposit": 0})
		s.awardTo(s.C, 900_000_00)
		s.signYear(s.C, 900_000_00, "HT-1")
		heard := sim.Object{"heard": "采纳了两条意见"}
		require.Empty(t, sim.PreviewCorrection(s.C, s.Clerk(), heard).Findings)
		second := s.renewal(s.C)
		sim.RequireWords(t, fmt.Sprint(sim.PreviewCorrection(s.C, s.Clerk(), heard).Findings), procedure.CodeNotUndone,
			second.Number)

		sim.Correct(second, s.Clerk(), heard).Must()
		sim.ConfirmCorrection(second)
		require.Equal(t, heard["heard"], second.Form()["heard"])
		s.requireFinal(second, sim.Object{"offers": []sim.Object{{"name": "示例-甲", "price": 950_000_00}}}, "停止续签")
	})
}
