package purchases

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
	"gongzhi/test/sim"
)

// second returns the fields of a filing of version 2 without a deposit, and further ones.
func second(fields sim.Object) sim.Object {
	return sampleform.Override(sim.Object{"version": 2, "deposit": 0}, fields)
}

// evaluateOnPaper opens three offers on paper, and scores them.
func (s *scriptedTender) evaluateOnPaper() {
	s.answer(s.c, "open", "submit", sim.Object{"bidders": qualified(3)}).Must()
	s.answer(s.c, "report", "submit", sim.Object{
		"offers": paperOffers(),
		"judges": threeJudges,
		"sheets": markSheets(70),
	}).Must()
}

// taskPage returns the case as the holder of a stage gets it, with the brief of the task.
func (s *scriptedTender) taskPage(stage string) string {
	task := s.task(s.c, stage)
	return string(s.w.Actor(task.Holder.Unit, task.Holder.Role).Get("/cases/" + s.c.Number).Must().Body)
}

func (s *scriptedTender) publishInvitation(fields sim.Object) *sim.Response {
	s.task(s.c, "start")
	return s.answer(s.c, "start", "publish",
		sampleform.Override(sim.Object{"open": sim.AddWorkingDays(s.w.Today(), 20).String()}, fields))
}

// withProposals returns typed with the values that the page proposes for the other fields.
func withProposals(typed sim.Object, proposed map[string]any) sim.Object {
	form := maps.Clone(typed)
	for path, value := range proposed {
		field, member, isNested := strings.Cut(path, ".")
		switch {
		case typed[field] != nil, field == "contact":
		case isNested:
			form[field] = sim.Object{member: value}
		default:
			form[field] = value
		}
	}
	return form
}

// countControls returns how many controls a value is typed in. Each column of a table counts once.
func countControls(value any) (n int) {
	switch v := value.(type) {
	case sim.Object:
		for _, member := range v {
			n += countControls(member)
		}
		return n
	case []sim.Object:
		return countControls(v[0])
	}
	return 1
}

func TestAPlainConsultationTakesTenTasksToItsResult(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		filing := s.talksForm(sim.Object{"contact": sampleContact})
		untyped := []string{"channel", "start", "deposit", "from", "until"}
		maps.DeleteFunc(filing, func(field string, _ any) bool { return slices.Contains(untyped, field) })
		fields := countControls(filing)
		filing["version"] = 2
		var first, check procedure.Check // the method comes first, and the days follow from it
		s.clerk().Post("/procedures/purchase/check", sim.Object{"form": filing}).Into(&first)
		filing["channel"] = first.Proposed["channel"]
		s.clerk().Post("/procedures/purchase/check", sim.Object{"form": filing}).Into(&check)
		s.c = sim.MustFile(s.clerk(), "purchase", withProposals(filing, check.Proposed))
		enter := func(stage string, answer procedure.Answer, typed sim.Object, opinion string) {
			task := s.task(s.c, stage)
			r := sim.Reply{Opinion: opinion}
			if typed != nil {
				var check procedure.Check
				s.clerk().Post("/tasks/"+task.ID+"/check", sim.Object{"form": s.c.Form()}).Into(&check)
				r.Form = sim.WholeForm(s.c, withProposals(typed, check.Proposed))
			}
			sim.SendAnswer(s.c, stage, answer, r).Must()
			fields += countControls(typed) + min(len(opinion), 1)
		}
		sheets := markSheets(70)
		for i := range sheets {
			sheets[i]["marks"], sheets[i]["total"] = fmt.Sprint(45-5*(i%3), " 20 10"), fmt.Sprint(75-5*(i%3))
		}
		enter("voices", "agree", nil, "")
		enter("need", "submit", sim.Object{"asked": paperBidders}, "")
		enter("funding", "accept", nil, "")
		enter("counsel", "agree", nil, "")
		enter("review", "agree", nil, "两项审查都没有发现问题。")
		enter("start", "publish", sim.Object{}, "")
		bidders := qualified(3)
		enter("open", "submit", sim.Object{"bidders": bidders}, "")
		enter("report", "submit", sim.Object{"offers": paperOffers(), "judges": threeJudges, "sheets": sheets}, "")
		enter("decide", "agree", nil, "")
		enter("result", "publish", sim.Object{"awardee": sim.Object{"address": "江宁路 20 号", "phone": "010-5550166"}}, "")

		const filledByTheGrid = 4 // the offer's name, and a sheet's member, bidder and total
		require.Equal(t, 23, fields-filledByTheGrid)
		require.Len(t, sim.EventsOf[procedure.Answered](s.c, procedure.TaskAnswered), 10)
		require.Equal(t, []string{"need", "intent", "start", "result-1"},
			slicex.Map(s.c.Notices, func(n cases.NoticeView) string { return n.What }))
	})
}

func TestScoringRulesAreReviewedBeforeTheyArePublished(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.c = sim.MustFile(s.clerk(), "purchase", s.talksForm(sim.Object{"version": 2}))
		s.refused(s.answer(s.c, "need", "submit", s.needFields(sim.Object{"criteria": oneFactor("")})),
			"purchase.standard")
		s.refused(s.answer(s.c, "need", "submit", s.needFields(sim.Object{"bond_rate": 11})), "rules.bond_too_high")
		biased := s.needFields(sim.Object{
			"criteria":     oneFactor("在本街道注册满五年的得 50 分"),
			"advance_rate": 30,
			"bond_rate":    5,
		})
		s.draft("solicitation", "need", sim.WholeForm(s.c, biased), "在本街道注册满五年")
		s.answer(s.c, "need", "submit", biased).Must()
		s.answer(s.c, "funding", "accept", nil).Must()
		s.answer(s.c, "counsel", "agree", nil).Must()
		sim.RequireWords(t, s.taskPage("review"), "在本街道注册满五年的得 50 分", "限定供应商的所在地", "以经营年限为条件")
		require.Empty(t, sim.NoticeTexts(s.c, "intent"))
		s.answer(s.c, "review", "agree", nil).Must()

		const fair = "每缺一个方面扣 10 分"
		s.publishInvitation(sim.Object{"criteria": oneFactor(fair)}).Must()
		require.Empty(t, sim.NoticeTexts(s.c, "start"))
		s.passReviews()
		s.publishInvitation(sim.Object{"deposit_account": "示例-街道 6200 0001"}).Must()
		require.Len(t, sim.NoticeTexts(s.c, "intent"), 1)
		sim.RequireWords(t, sim.NoticeTexts(s.c, "start")[0], fair, "预付款：合同金额的 30%",
			"履约保证金：合同金额的 5%", "收款账户：示例-街道 6200 0001")
		s.paper(s.c, "solicitation", "", fair, "预付款 为合同金额的 30%",
			"履约保证金 为合同金额的 5%", "示例-街道 6200 0001", "除因不可抗力或者采购文件认可的情形以外")

		s.refused(s.answer(s.c, "change", "publish", sim.Object{
			"change":   "改评分。",
			"criteria": oneFactor("凭印象"),
		}), "purchase.scoring_reviewed")
		s.correctAndConfirm(s.c, sim.Object{"criteria": oneFactor("每缺一个方面扣 5 分")}, procedure.PurchaseReview)
		sim.RequireWords(t, sim.NoticeTexts(s.c, procedure.NoticeOfCorrection)[0], "现为：服务方案的评分标准：每缺一个方面扣 5 分")
		s.evaluateOnPaper()
		s.paper(s.c, "score_sheet", "", "每缺一个方面扣 5 分")
		s.award(s.c)
		sim.RequireWords(t, s.taskPage("bond_losers"), "不予退还的情形", "第二十条")
		var check procedure.Check
		s.clerk().Post("/tasks/"+s.task(s.c, "signed").ID+"/check", sim.Object{"form": s.c.Form()}).Into(&check)
		require.EqualValues(t, 270_000_00, check.Proposed["advance"])
		require.EqualValues(t, 45_000_00, check.Proposed["performance_bond"])
	})
}

func TestAnIntentionThatIsPublicAlreadyCountsFromItsOwnDay(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		public := s.w.Today().AddDays(-10)
		s.prepare(s.talksForm(second(sim.Object{"intent_on": public.String(), "start": s.w.Today().String()})))
		require.Equal(t, public.AddDays(30), s.w.Today())
		require.Empty(t, sim.NoticeTexts(s.c, "intent"))
	})
}

func TestAMistypedBudgetIsCorrectedWhileSuppliersHaveTime(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.prepare(s.talksForm(second(nil)))
		s.publishInvitation(nil).Must()
		sim.RequireWords(t,
			fmt.Sprint(sim.PreviewCorrection(s.c, s.clerk(), sim.Object{"budget": 690_000_00}).Findings), "响应截止时间不变")
		sim.RequireWords(t,
			fmt.Sprint(sim.PreviewCorrection(s.c, s.clerk(), sim.Object{"title": "助餐"}).Findings), "才来得及看到")
		s.correctAndConfirm(s.c, sim.Object{"budget": 690_000_00}, procedure.PurchaseOffice, procedure.StreetCounsel,
			procedure.PurchaseReview)
		sim.RequireWords(t, strings.Join(sim.NoticeTexts(s.c, procedure.NoticeOfCorrection), ""), "竞争性磋商公告",
			"现为：预算金额：690,000.00 元")
		require.NotContains(t, s.paper(s.c, "solicitation", "", "690,000.00"), "960,000.00")

		s.w.Advance(s.c.Waiting("offers").Until.AddDate(0, 0, -1))
		s.w.Observe()
		s.refused(sim.Correct(s.c, s.clerk(), sim.Object{"budget": 950_000_00}), "purchase.late_change")
		s.answer(s.c, "change", "publish", sim.Object{
			"change": "顺延截止时间。",
			"open":   sim.AddWorkingDays(s.w.Today(), 10).String(),
		}).Must()
		s.correctAndConfirm(s.c, sim.Object{"budget": 950_000_00}, procedure.PurchaseOffice, procedure.StreetCounsel,
			procedure.PurchaseReview)
		s.task(s.c, "open")
		s.requireFinal(s.c, sim.Object{"budget": 940_000_00}, "响应已经截止")
	})
}

func TestARulingIsCopiedToFinanceAndPassesTheAwardOnOnlyWhileEnoughAreQualified(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(second(nil))
		s.evaluateOnPaper()
		s.award(s.c)

		uphold := func(letter *sim.Case, ruling procedure.Answer) {
			s.answer(letter, "answer", ruling, nil).Must()
			require.Len(t, letter.Copies, 1, ruling)
			to := letter.Copies[0].To
			require.Equal(t, procedure.PurchaseOffice, to.Role)
			sim.RequireWords(t, string(s.w.Actor(to.Unit, to.Role).Get("/cases/"+letter.Number).Must().Body), "采购结果改变")
			sim.RequireWords(t, sim.ApprovalText(letter, s.clerk()), "报财政部门", to.UnitName, "采购结果改变")
		}

		dismissed := s.challengeOnPaper("outcome")
		s.answer(dismissed, "answer", procedure.Object, nil).Must()
		require.Empty(t, dismissed.Copies)
		uphold(s.challengeOnPaper("outcome"), "next")
		s.award(s.c)
		letter := s.challengeOnPaper("outcome")
		r := s.answer(letter, "answer", "next", nil)
		s.refused(r, "remedy.ruling")
		sim.RequireWords(t, string(r.Body), "不够法定的家数")
		uphold(letter, "anew")
		s.task(s.c, "again")
	})
}

func TestAWinnerThatRefusesToSignIsOutOfTheNextRound(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(second(nil))
		s.evaluateOnPaper()
		require.False(t, s.answer(s.c, "decide", "anew", nil).OK(), "nobody has dropped out")
		s.award(s.c)
		s.answer(s.c, "signed", "declined", nil).Must()
		sim.RequireWords(t, s.taskPage("decide"), "第 1 名拒绝签订合同")
		s.answer(s.c, "decide", "anew", nil).Must()
		sim.RequireWords(t, sim.NoticeTexts(s.c, "void")[0], "采购人决定重新采购")

		s.answer(s.c, "again", "submit", sim.Object{"start": s.w.Today().String()}).Must()
		s.publishInvitation(nil).Must()
		sim.RequireWords(t, sim.NoticeTexts(s.c, "start")[1], "拒绝签订合同的供应商不得参加")
		s.refused(s.answer(s.c, "open", "submit", sim.Object{"bidders": qualified(3)}), "purchase.excluded")
		s.answer(s.c, "open", "submit", sim.Object{
			"bidders": paperRows(func(i int) sim.Object { return sim.Object{"passed": i > 0} }),
		}).Must()
		sim.RequireWords(t, fmt.Sprint(s.c.Form()["bidders"]), "第二十二条")
	})
}

func TestDocumentsCanBeChallengedWhileTheyCanBeHad(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.prepare(s.talksForm(second(nil)))
		s.publishInvitation(sim.Object{"open": sim.AddWorkingDays(s.w.Today(), 28).String()}).Must()
		s.w.Advance(sim.AddWorkingDays(s.w.Today(), 18).Start())
		letter := s.challengeOnPaper("documents")
		s.refused(s.answer(letter, "answer", procedure.Keep, nil), "remedy.ruling")
		s.correctAndConfirm(s.c, sim.Object{"need": "为老人送餐，送达时间不限。"}, procedure.StreetCounsel, procedure.PurchaseReview)
		s.answer(letter, "answer", procedure.Keep, nil).Must()
	})
}

func TestTheStreetsOwnStaffAreNoDrawnExperts(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.open(sim.Object{"weight": 15, "deduction": 10})
		s.refused(s.c.Act(s.clerk(), sim.Object{"action": "amend", "stage": "final_prices"}), "purchase.final_channel")
		with := func(role procedure.Role, seat int) sim.Object {
			return scriptedReport(func(r sim.Object, _ []sim.Object) {
				r["judges"].([]sim.Object)[seat]["name"] = s.w.Actor(s.street, role).Name
			})
		}
		const expert, representative = 0, 4
		s.refused(s.answer(s.c, "report", "submit", with(procedure.StreetHead, expert)), "purchase.own_expert")
		s.refused(s.answer(s.c, "report", "submit", with(s.appointToFinance(s.street, "分管领导").Role, expert)),
			"purchase.own_expert")
		report := with(procedure.StreetHead, representative)
		report["judges"].([]sim.Object)[expert]["name"] = s.w.Actor(s.street, procedure.StreetCounsel).Name
		s.answer(s.c, "report", "submit", report).Must()
		sim.RequireWords(t, s.taskPage("decide"), "与本街道的法律顾问同名")
		s.refused(sim.Correct(s.c, s.clerk(), sim.Object{"ranking": "1. 别家"}), "correction.not_entered")
	})
}
