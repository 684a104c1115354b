package purchases

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/sampleform"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// taskPage returns the case as the holder of a stage gets it, with the brief of the task.
func (s *ScriptedTender) taskPage(stage string) string {
	task := s.Task(s.C, stage)
	return string(s.W.Actor(task.Holder.Unit, task.Holder.Role).Get("/cases/" + s.C.Number).Must().Body)
}

func (s *ScriptedTender) publishInvitation(fields sim.Object) *sim.Response {
	s.Task(s.C, "start")
	return s.Answer(s.C, "start", "publish",
		sampleform.Override(sim.Object{"open": sim.AddWorkingDays(s.W.Today(), 20).String()}, fields))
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
	PlayTender(t, func(s *ScriptedTender) {
		filing := s.talksForm(sim.Object{"contact": sampleContact})
		untyped := []string{"channel", "start", "deposit", "from", "until"}
		maps.DeleteFunc(filing, func(field string, _ any) bool { return slices.Contains(untyped, field) })
		fields := countControls(filing)
		var first, check hook.Check // the method comes first, and the days follow from it
		s.Clerk().Post("/procedures/purchase/check", sim.Object{"form": filing}).Into(&first)
		filing["channel"] = first.Proposed["channel"]
		s.Clerk().Post("/procedures/purchase/check", sim.Object{"form": filing}).Into(&check)
		s.C = sim.MustFile(s.Clerk(), "purchase", withProposals(filing, check.Proposed))
		enter := func(stage string, answer procedure.Answer, typed sim.Object, opinion string) {
			task := s.Task(s.C, stage)
			r := sim.Reply{Opinion: opinion}
			if typed != nil {
				var check hook.Check
				s.Clerk().Post("/tasks/"+task.ID+"/check", sim.Object{"form": s.C.Form()}).Into(&check)
				r.Form = sim.WholeForm(s.C, withProposals(typed, check.Proposed))
			}
			sim.SendAnswer(s.C, stage, answer, r).Must()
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
		enter("review", "agree", nil, "两项审查都未发现问题。")
		enter("start", "publish", sim.Object{}, "")
		bidders := qualified(3)
		enter("open", "submit", sim.Object{"bidders": bidders}, "")
		enter("report", "submit", sim.Object{"offers": paperOffers(), "judges": threeJudges, "sheets": sheets}, "")
		enter("decide", "agree", nil, "")
		enter("result", "publish", sim.Object{"awardee": sim.Object{"address": "江宁路 20 号", "phone": "010-5550166"}}, "")

		const filledByTheGrid = 4 // the offer's name, and a sheet's member, bidder and total
		require.Equal(t, 23, fields-filledByTheGrid)
		require.Len(t, sim.EventsOf[procedure.Answered](s.C, procedure.TaskAnswered), 10)
		require.Equal(t, []string{"need", "intent", "start", "result-1"},
			slicex.Map(s.C.Notices, func(n cases.NoticeView) string { return n.What }))
	})
}

func TestScoringRulesAreReviewedBeforeTheyArePublished(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.C = sim.MustFile(s.Clerk(), "purchase", s.talksForm(nil))
		s.Refused(s.Answer(s.C, "need", "submit", s.needFields(sim.Object{"criteria": oneFactor("")})),
			"purchase.standard")
		s.Refused(s.Answer(s.C, "need", "submit", s.needFields(sim.Object{"bond_rate": 11})), "rules.bond_too_high")
		biased := s.needFields(sim.Object{
			"criteria":     oneFactor("在本街道注册满五年的得 50 分"),
			"advance_rate": 30,
			"bond_rate":    5,
		})
		s.draft("solicitation", "need", sim.WholeForm(s.C, biased), "在本街道注册满五年")
		s.Answer(s.C, "need", "submit", biased).Must()
		s.Answer(s.C, "funding", "accept", nil).Must()
		s.Answer(s.C, "counsel", "agree", nil).Must()
		sim.RequireWords(t, s.taskPage("review"), "在本街道注册满五年的得 50 分", "限定供应商的所在地", "以经营年限为条件")
		require.Empty(t, sim.NoticeTexts(s.C, "intent"))
		s.Answer(s.C, "review", "agree", nil).Must()

		const fair = "每缺一个方面扣 10 分"
		s.publishInvitation(sim.Object{"criteria": oneFactor(fair)}).Must()
		require.Empty(t, sim.NoticeTexts(s.C, "start"))
		s.passReviews()
		s.publishInvitation(sim.Object{"deposit_account": "示例-街道 6200 0001"}).Must()
		require.Len(t, sim.NoticeTexts(s.C, "intent"), 1)
		sim.RequireWords(t, sim.NoticeTexts(s.C, "start")[0], fair, "预付款：合同金额的 30%",
			"履约保证金：合同金额的 5%", "收款账户：示例-街道 6200 0001")
		s.paper(s.C, "solicitation", "", fair, "预付款 为合同金额的 30%",
			"履约保证金 为合同金额的 5%", "示例-街道 6200 0001", "除因不可抗力或者采购文件认可的情形以外")

		s.Refused(s.Answer(s.C, "change", "publish", sim.Object{
			"change":   "改评分。",
			"criteria": oneFactor("凭印象"),
		}), "purchase.scoring_reviewed")
		s.CorrectAndConfirm(s.C, sim.Object{"criteria": oneFactor("每缺一个方面扣 5 分")}, procedure.PurchaseReview)
		sim.RequireWords(t, sim.NoticeTexts(s.C, procedure.NoticeOfCorrection)[0], "现为：服务方案的评分标准：每缺一个方面扣 5 分")
		s.evaluateOnPaper()
		s.paper(s.C, "score_sheet", "", "每缺一个方面扣 5 分")
		s.award(s.C)
		sim.RequireWords(t, s.taskPage("bond_losers"), "不予退还的情形", "第二十条")
		var check hook.Check
		s.Clerk().Post("/tasks/"+s.Task(s.C, "signed").ID+"/check", sim.Object{"form": s.C.Form()}).Into(&check)
		require.EqualValues(t, 270_000_00, check.Proposed["advance"])
		require.EqualValues(t, 45_000_00, check.Proposed["performance_bond"])
	})
}

func TestAnIntentionThatIsPublicAlreadyCountsFromItsOwnDay(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		public := s.W.Today().AddDays(-10)
		s.prepare(s.talksForm(withoutDeposit(sim.Object{"intent_on": public.String(), "start": s.W.Today().String()})))
		require.Equal(t, public.AddDays(30), s.W.Today())
		require.Empty(t, sim.NoticeTexts(s.C, "intent"))
	})
}

func TestAMistypedBudgetIsCorrectedWhileSuppliersHaveTime(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.prepare(s.talksForm(withoutDeposit(nil)))
		s.publishInvitation(nil).Must()
		sim.RequireWords(t,
			fmt.Sprint(sim.PreviewCorrection(s.C, s.Clerk(), sim.Object{"budget": 690_000_00}).Findings), "响应截止时间不变")
		sim.RequireWords(t,
			fmt.Sprint(sim.PreviewCorrection(s.C, s.Clerk(), sim.Object{"title": "助餐"}).Findings), "及时获知")
		s.CorrectAndConfirm(s.C, sim.Object{"budget": 690_000_00}, procedure.PurchaseOffice, procedure.StreetCounsel,
			procedure.PurchaseReview)
		sim.RequireWords(t, strings.Join(sim.NoticeTexts(s.C, procedure.NoticeOfCorrection), ""), "竞争性磋商公告",
			"现为：预算金额：690,000.00 元")
		require.NotContains(t, s.paper(s.C, "solicitation", "", "690,000.00"), "960,000.00")

		s.W.Advance(s.C.Waiting("offers").Until.AddDate(0, 0, -1))
		s.W.Observe()
		s.Refused(sim.Correct(s.C, s.Clerk(), sim.Object{"budget": 950_000_00}), "purchase.late_change")
		s.Answer(s.C, "change", "publish", sim.Object{
			"change": "顺延截止时间。",
			"open":   sim.AddWorkingDays(s.W.Today(), 10).String(),
		}).Must()
		s.CorrectAndConfirm(s.C, sim.Object{"budget": 950_000_00}, procedure.PurchaseOffice, procedure.StreetCounsel,
			procedure.PurchaseReview)
		s.Task(s.C, "open")
		s.requireFinal(s.C, sim.Object{"budget": 940_000_00}, "响应已截止")
	})
}

func TestARulingIsCopiedToFinanceAndPassesTheAwardOnOnlyWhileEnoughAreQualified(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(withoutDeposit(nil))
		s.evaluateOnPaper()
		s.award(s.C)

		uphold := func(letter *sim.Case, ruling procedure.Answer) {
			s.Answer(letter, "answer", ruling, nil).Must()
			require.Len(t, letter.Copies, 1, ruling)
			to := letter.Copies[0].To
			require.Equal(t, procedure.PurchaseOffice, to.Role)
			sim.RequireWords(t, string(s.W.Actor(to.Unit, to.Role).Get("/cases/"+letter.Number).Must().Body), "采购结果改变")
			sim.RequireWords(t, sim.ApprovalText(letter, s.Clerk()), "报财政部门", to.UnitName, "采购结果改变")
		}

		dismissed := s.challengeOnPaper("outcome")
		s.Answer(dismissed, "answer", procedure.Object, nil).Must()
		require.Empty(t, dismissed.Copies)
		uphold(s.challengeOnPaper("outcome"), "next")
		s.award(s.C)
		letter := s.challengeOnPaper("outcome")
		r := s.Answer(letter, "answer", "next", nil)
		s.Refused(r, "remedy.ruling")
		sim.RequireWords(t, string(r.Body), "不足法定数量")
		uphold(letter, "anew")
		s.Task(s.C, "again")
	})
}

func TestAWinnerThatRefusesToSignIsOutOfTheNextRound(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(withoutDeposit(nil))
		s.evaluateOnPaper()
		require.False(t, s.Answer(s.C, "decide", "anew", nil).OK(), "nobody has dropped out")
		s.award(s.C)
		s.Answer(s.C, "signed", "declined", nil).Must()
		sim.RequireWords(t, s.taskPage("decide"), "第 1 名拒绝签订合同")
		s.Answer(s.C, "decide", "anew", nil).Must()
		sim.RequireWords(t, sim.NoticeTexts(s.C, "void")[0], "采购人决定重新采购")

		s.Answer(s.C, "again", "submit", sim.Object{"start": s.W.Today().String()}).Must()
		s.publishInvitation(nil).Must()
		sim.RequireWords(t, sim.NoticeTexts(s.C, "start")[1], "拒绝签订合同的供应商不得参加")
		s.Refused(s.Answer(s.C, "open", "submit", sim.Object{"bidders": qualified(3)}), "purchase.excluded")
		s.Answer(s.C, "open", "submit", sim.Object{
			"bidders": paperRows(func(i int) sim.Object { return sim.Object{"passed": i > 0} }),
		}).Must()
		sim.RequireWords(t, fmt.Sprint(s.C.Form()["bidders"]), "第二十二条")
	})
}

func TestDocumentsCanBeChallengedWhileTheyCanBeHad(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.prepare(s.talksForm(withoutDeposit(nil)))
		s.publishInvitation(sim.Object{"open": sim.AddWorkingDays(s.W.Today(), 28).String()}).Must()
		s.W.Advance(sim.AddWorkingDays(s.W.Today(), 18).Start())
		letter := s.challengeOnPaper("documents")
		s.Refused(s.Answer(letter, "answer", procedure.Keep, nil), "remedy.ruling")
		s.CorrectAndConfirm(s.C, sim.Object{"need": "为老人送餐，送达时间不限。"}, procedure.StreetCounsel, procedure.PurchaseReview)
		s.Answer(letter, "answer", procedure.Keep, nil).Must()
	})
}

func TestTheStreetsOwnStaffAreNoDrawnExperts(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.open(nil)
		s.Refused(s.C.Act(s.Clerk(), sim.Object{"action": "amend", "stage": "final_prices"}), "purchase.final_channel")
		with := func(role procedure.Role, seat int) sim.Object {
			return scriptedReport(func(r sim.Object, _ []sim.Object) {
				r["judges"].([]sim.Object)[seat]["name"] = s.W.Actor(s.Street, role).Name
			})
		}
		const expert, representative = 0, 4
		s.Refused(s.Answer(s.C, "report", "submit", with(procedure.StreetHead, expert)), "purchase.own_expert")
		s.Refused(s.Answer(s.C, "report", "submit", with(s.AppointToFinance(s.Street, "分管领导").Role, expert)),
			"purchase.own_expert")
		report := with(procedure.StreetHead, representative)
		report["judges"].([]sim.Object)[expert]["name"] = s.W.Actor(s.Street, procedure.StreetCounsel).Name
		s.Answer(s.C, "report", "submit", withSheets(report, 76)).Must()
		sim.RequireWords(t, s.taskPage("decide"), "与本街道的法律顾问同名")
		s.Refused(sim.Correct(s.C, s.Clerk(), sim.Object{"ranking": "1. 别家"}), "correction.not_entered")
	})
}
