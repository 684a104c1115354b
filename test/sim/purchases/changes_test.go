package purchases

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/test/sim"
)

func TestReviewedTermsChangeOnlyWithTheReviewGroup(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.prepare(s.talksForm(second(sim.Object{"need": "为独居老人上门探访，陪同就医。"})))
		s.publishInvitation(nil).Must()
		s.refused(s.answer(s.c, "change", "publish", sim.Object{"change_was": "陪同就医", "change": "代为取药"}),
			"purchase.change_reviewed")
		s.answer(s.c, "change", "publish", sim.Object{"change_was": "响应文件一式两份", "change": "响应文件一式三份"}).Must()
		sim.RequireWords(t, sim.NoticeTexts(s.c, "change")[0], "不因本公告改变")
		require.Contains(t, sim.Correct(s.c, s.clerk(), sim.Object{"change": "响应文件一式四份"}).String(), "请再办理一次「澄清和修改」")
		s.answer(s.c, "change", "publish", sim.Object{"change_was": "", "change": "需求不变，答疑会每家限 2 人"}).Must()
		sim.RequireDoubt(t, s.c, s.clerk(), "purchase.change_mentions", "“需求”")

		terms := sim.Object{"need": "为独居老人上门探访，代为取药。", "qualifications": "有护理员证书"}
		s.correctAndConfirm(s.c, terms, procedure.StreetCounsel, procedure.PurchaseReview)
		sim.RequireWords(t, strings.Join(sim.NoticeTexts(s.c, procedure.NoticeOfCorrection), ""), "竞争性磋商公告",
			"代为取药", "有护理员证书")
		require.NotContains(t, s.paper(s.c, "solicitation", "", "代为取药", "有护理员证书"), "陪同就医")
	})
}

func TestALotsNeedIsCorrectedWithTheReviewGroup(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.prepare(s.talksForm(second(sim.Object{"lots": twoLots()})))
		s.publishInvitation(nil).Must()
		s.refused(s.answer(s.c, "change", "publish", sim.Object{"change_was": "每日送餐", "change": "两餐"}),
			"purchase.change_reviewed")
		s.answer(s.c, "change", "publish", sim.Object{"change": "响应文件一式三份。"}).Must()
		_, lots := s.lots()
		require.Equal(t, "响应文件一式三份。", lots[0].Form()["change"])
		s.correctAndConfirm(lots[0], sim.Object{"need": "午餐和晚餐都送。"}, procedure.PurchaseReview)
		s.paper(lots[0], "solicitation", "", "午餐和晚餐都送")
	})
}

func TestACorrectionLeavesTheNoticesOfAnEndedRound(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(second(nil))
		s.answer(s.c, "open", "submit", sim.Object{"bidders": qualified(1)}).Must()
		s.answer(s.c, "again", "submit", sim.Object{"start": s.w.Today().String()}).Must()
		s.publishInvitation(nil).Must()
		s.correctAndConfirm(s.c, sim.Object{"criteria": oneFactor("每缺一个方面扣 5 分")}, procedure.PurchaseReview)
		require.Len(t, sim.NoticeTexts(s.c, procedure.NoticeOfCorrection), 1)
	})
}

func TestTheDepositOfAWinnerThatDoesNotSignIsDecidedOn(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(sim.Object{"version": 2})
		s.evaluateOnPaper()
		s.award(s.c)
		s.answer(s.c, "bond_losers", "submit", nil).Must()
		s.answer(s.c, "signed", "declined", nil).Must()
		sim.RequireWords(t, string(s.clerk().Get("/tasks/"+s.task(s.c, "bond_declined").ID).Must().Body),
			paperBidders[0]+"，报价")
		s.answer(s.c, "bond_declined", procedure.Keep, nil).Must()
		require.Equal(t, []string{"decide"}, sim.OpenStageNames(s.c))
	})
}

func TestAComplaintAboutTheDocumentsIsUpheldOnlyWithACorrection(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(second(nil))
		challenge := s.challengeOnPaper("documents")
		s.answer(challenge, "answer", "object", nil).Must()

		complaint := sim.MustFile(
			s.w.Actor(sim.DistrictCode+"-CZJ", procedure.PurchaseOffice),
			"purchase-complaint",
			sim.Object{
				"purchase":  s.c.Number,
				"challenge": challenge.Number,
				"by":        "示例-乙",
				"received":  s.w.Today().String(),
				"points":    "对答复不满意。",
			},
		)

		for !complaint.At("decision") {
			task := complaint.OpenTasks()[0]
			s.answer(complaint, task.Stage, task.Options[0].Answer, nil).Must()
		}
		s.refused(s.answer(complaint, "decision", procedure.Keep, nil), "remedy.ruling")
		s.answer(s.c, "change", "publish", sim.Object{"change": "不再要求提交样品。"}).Must()
		s.answer(complaint, "decision", procedure.Keep, nil).Must()
	})
}

// cancelLastHalf plays a contract whose second half is cancelled, until it is to be archived.
func (s *scriptedTender) cancelLastHalf() {
	first, last := s.signHalves()
	cut := sim.Object{
		"signed": s.w.Today().String(),
		"why":    "后一半不再需要",
		"cuts":   []sim.Object{{"milestone": 3, "item": 1, "fen": 450_000_00}},
	}

	s.clerk().Post("/contracts/"+s.contractOf(s.c).ID+"/entries", sim.Object{"reduction": cut}).Must()
	s.answer(s.c, "contract_change", "publish", sim.Object{}).Must()
	s.enter(s.clerk(), s.c, "payment", sim.Object{"milestone": 1, "fen": 180_000_00, "voucher": "P-1"}).Must()
	s.hear(first, procedure.Satisfied, "")
	s.enter(s.clerk(), s.c, "acceptance", acceptanceOf(2, sim.Object{"verdict": "passed"})).Must()
	s.enter(s.clerk(), s.c, "payment", sim.Object{"milestone": 2, "fen": 270_000_00, "voucher": "P-2"}).Must()
	s.w.Advance(last.End().Add(9 * time.Hour))
	s.w.Observe()
	require.Equal(s, []string{"archive"}, sim.OpenStageNames(s.c))
}

func TestContract_AcceptingAPartThatTheCaseHasSkippedIsACorrection(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.cancelLastHalf()
		s.enter(s.clerk(), s.c, "undo", sim.Object{"seq": 2, "why": "登记错了"}).Must()
		s.answer(s.c, "contract_change", "publish", sim.Object{}).Must()
		s.enter(s.clerk(), s.c, "acceptance", acceptanceOf(3, sim.Object{"verdict": "passed"})).Must()
		require.Contains(t, sim.OpenStageNames(s.c), "correction")
		s.answer(s.c, "correction", "publish", sim.Object{}).Must()
		sim.RequireWords(t, fmt.Sprint(s.c.Form()["corrected"]), "“第 2 期”的验收结果以本公告为准")
	})
}

func TestContract_ACancelledPartIsNeitherRatedNorAccepted(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.cancelLastHalf()
		s.answer(s.c, "archive", "submit", nil).Must()
		require.Len(t, sim.NoticeTexts(s.c, "accepted"), 1)
	})
}

func TestContract_ThePartAfterACancelledOneKeepsItsNumber(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		_, last := s.signHalves()
		cut := sim.Object{
			"signed": s.w.Today().String(),
			"why":    "前一半不再需要",
			"cuts":   []sim.Object{{"milestone": 2, "item": 1, "fen": 450_000_00}},
		}
		s.clerk().Post("/contracts/"+s.contractOf(s.c).ID+"/entries", sim.Object{"reduction": cut}).Must()
		s.answer(s.c, "contract_change", "publish", sim.Object{}).Must()
		s.hear(last, procedure.Satisfied, "")
		require.Equal(t, "第 2 期", s.task(s.c, "accepted").Subject)
		s.enter(s.clerk(), s.c, "acceptance", acceptanceOf(3, sim.Object{"verdict": "passed"})).Must()
		require.Equal(t, []string{"payment"}, sim.OpenStageNames(s.c))
		sim.RequireWords(t, sim.NoticeTexts(s.c, "accepted")[0], "第 2 期（共 2 期）")
	})
}

func TestContract_ATerminationIsConfirmedAndPublishedInOneTask(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.signHalves()
		s.enter(s.clerk(), s.c, "termination", sim.Object{"ground": "agreement", "why": "对方已经停业", "earned": 0}).Must()
		task := s.task(s.c, "termination")
		require.False(t, task.Optional)
		require.NotNil(t, task.Due)
		s.answer(s.c, "termination", "publish", sim.Object{}).Must()
		notice := sim.RequireWords(t, sim.NoticeTexts(s.c, "terminated")[0], "没有履行的部分不再履行")
		require.NotContains(t, notice, "意见见附件")
		require.False(t, s.c.At("termination_notice"))
	})
}

func TestContract_AConfirmedWriteOffEndsTheFinalAccount(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		cashier := s.appointToFinance(s.street, "出纳")
		s.signHalves()
		sim.RequireWords(t, string(cashier.Get("/cases/"+s.c.Number+"/events").Must().Body), "有预付款待支付")
		s.enter(cashier, s.c, "payment", sim.Object{"milestone": 1, "fen": 360_000_00, "voucher": "P-1"}).Must()
		s.enter(s.clerk(), s.c, "termination", sim.Object{"ground": "agreement", "why": "对方已经停业", "earned": 0}).Must()
		s.answer(s.c, "termination", "publish", sim.Object{}).Must()
		s.enter(s.clerk(), s.c, "write_off", sim.Object{"fen": 360_000_00, "why": "两次催收，对方已经注销"}).Must()
		require.True(t, s.c.At("final_account"))
		review := sim.Object{"seq": s.contractOf(s.c).Lines[0].Seq, "approved": true}
		s.enter(s.w.Actor(s.street, procedure.StreetHead), s.c, "review", review).Must()
		require.False(t, s.c.At("final_account"))
	})
}
