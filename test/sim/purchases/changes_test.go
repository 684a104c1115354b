package purchases

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestReviewedTermsChangeOnlyWithTheReviewGroup(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.prepare(s.talksForm(withoutDeposit(sim.Object{"need": "为独居老人上门探访，陪同就医。"})))
		s.publishInvitation(nil).Must()
		s.Refused(s.Answer(s.C, "change", "publish", sim.Object{"change_was": "陪同就医", "change": "代为取药"}),
			"purchase.change_reviewed")
		s.Answer(s.C, "change", "publish", sim.Object{"change_was": "响应文件一式两份", "change": "响应文件一式三份"}).Must()
		sim.RequireWords(t, sim.NoticeTexts(s.C, "change")[0], "不因本公告改变")
		require.Contains(t, sim.Correct(s.C, s.Clerk(), sim.Object{"change": "响应文件一式四份"}).String(), "请重新办理「澄清和修改」")
		s.Answer(s.C, "change", "publish", sim.Object{"change_was": "", "change": "需求不变，答疑会每家限 2 人"}).Must()
		sim.RequireDoubt(t, s.C, s.Clerk(), "purchase.change_mentions", "“需求”")

		terms := sim.Object{"need": "为独居老人上门探访，代为取药。", "qualifications": "有护理员证书"}
		s.CorrectAndConfirm(s.C, terms, procedure.StreetCounsel, procedure.PurchaseReview)
		sim.RequireWords(t, strings.Join(sim.NoticeTexts(s.C, procedure.NoticeOfCorrection), ""), "竞争性磋商公告",
			"代为取药", "有护理员证书")
		require.NotContains(t, s.paper(s.C, "solicitation", "", "代为取药", "有护理员证书"), "陪同就医")
	})
}

func TestALotsNeedIsCorrectedWithTheReviewGroup(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.prepare(s.talksForm(withoutDeposit(sim.Object{"lots": twoLots()})))
		s.publishInvitation(nil).Must()
		s.Refused(s.Answer(s.C, "change", "publish", sim.Object{"change_was": "每日送餐", "change": "两餐"}),
			"purchase.change_reviewed")
		s.Answer(s.C, "change", "publish", sim.Object{"change": "响应文件一式三份。"}).Must()
		_, lots := s.lots()
		require.Equal(t, "响应文件一式三份。", lots[0].Form()["change"])
		s.CorrectAndConfirm(lots[0], sim.Object{"need": "午餐和晚餐都送。"}, procedure.PurchaseReview)
		s.paper(lots[0], "solicitation", "", "午餐和晚餐都送")
	})
}

func TestACorrectionLeavesTheNoticesOfAnEndedRound(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(withoutDeposit(nil))
		s.Answer(s.C, "open", "submit", sim.Object{"bidders": qualified(1)}).Must()
		s.Answer(s.C, "again", "submit", sim.Object{"start": s.W.Today().String()}).Must()
		s.publishInvitation(nil).Must()
		s.CorrectAndConfirm(s.C, sim.Object{"criteria": oneFactor("每缺一个方面扣 5 分")}, procedure.PurchaseReview)
		require.Len(t, sim.NoticeTexts(s.C, procedure.NoticeOfCorrection), 1)
	})
}

func TestTheDepositOfAWinnerThatDoesNotSignIsDecidedOn(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(nil)
		s.evaluateOnPaper()
		s.award(s.C)
		s.Answer(s.C, "bond_losers", "submit", nil).Must()
		s.Answer(s.C, "signed", "declined", nil).Must()
		sim.RequireWords(t, string(s.Clerk().Get("/tasks/"+s.Task(s.C, "bond_declined").ID).Must().Body),
			paperBidders[0]+"，报价")
		s.Answer(s.C, "bond_declined", procedure.Keep, nil).Must()
		require.Equal(t, []string{"decide"}, sim.OpenStageNames(s.C))
	})
}

func TestAComplaintAboutTheDocumentsIsUpheldOnlyWithACorrection(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(withoutDeposit(nil))
		challenge := s.challengeOnPaper("documents")
		s.Answer(challenge, "answer", "object", nil).Must()

		complaint := sim.MustFile(
			s.W.Actor(sim.DistrictCode+"-CZJ", procedure.PurchaseOffice),
			"purchase-complaint",
			sim.Object{
				"purchase":  s.C.Number,
				"challenge": challenge.Number,
				"by":        "示例-乙",
				"received":  s.W.Today().String(),
				"points":    "对答复不满意。",
			},
		)

		for !complaint.At("decision") {
			task := complaint.OpenTasks()[0]
			s.Answer(complaint, task.Stage, task.Options[0].Answer, nil).Must()
		}
		s.Refused(s.Answer(complaint, "decision", procedure.Keep, nil), "remedy.ruling")
		s.Answer(s.C, "change", "publish", sim.Object{"change": "不再要求提交样品。"}).Must()
		s.Answer(complaint, "decision", procedure.Keep, nil).Must()
	})
}

// cancelLastHalf plays a contract whose second half is cancelled, until it is to be archived.
func (s *ScriptedTender) cancelLastHalf() {
	first, last := s.SignHalves()
	cut := sim.Object{
		"signed": s.W.Today().String(),
		"why":    "后一半不再需要",
		"cuts":   []sim.Object{{"milestone": 3, "item": 1, "fen": 450_000_00}},
	}

	s.Clerk().Post("/contracts/"+s.ContractOf(s.C).ID+"/entries", sim.Object{"reduction": cut}).Must()
	s.Answer(s.C, "contract_change", "publish", sim.Object{}).Must()
	s.Enter(s.Clerk(), s.C, "payment", sim.Object{"milestone": 1, "fen": 180_000_00, "voucher": "P-1"}).Must()
	s.Hear(first, procedure.Satisfied, "")
	s.Enter(s.Clerk(), s.C, "acceptance", AcceptanceOf(2, sim.Object{"verdict": "passed"})).Must()
	s.Enter(s.Clerk(), s.C, "payment", sim.Object{"milestone": 2, "fen": 270_000_00, "voucher": "P-2"}).Must()
	s.W.Advance(last.End().Add(9 * time.Hour))
	s.W.Observe()
	require.Equal(s, []string{"archive"}, sim.OpenStageNames(s.C))
}

func TestContract_AcceptingAPartThatTheCaseHasSkippedIsACorrection(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.cancelLastHalf()
		s.Enter(s.Clerk(), s.C, "undo", sim.Object{"seq": 2, "why": "登记有误"}).Must()
		s.Answer(s.C, "contract_change", "publish", sim.Object{}).Must()
		s.Enter(s.Clerk(), s.C, "acceptance", AcceptanceOf(3, sim.Object{"verdict": "passed"})).Must()
		require.Contains(t, sim.OpenStageNames(s.C), "correction")
		s.Answer(s.C, "correction", "publish", sim.Object{}).Must()
		sim.RequireWords(t, fmt.Sprint(s.C.Form()["corrected"]), "“第 2 期”的验收结果以本公告为准")
	})
}

func TestContract_ACancelledPartIsNeitherRatedNorAccepted(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.cancelLastHalf()
		s.Answer(s.C, "archive", "submit", nil).Must()
		require.Len(t, sim.NoticeTexts(s.C, "accepted"), 1)
	})
}

func TestContract_ThePartAfterACancelledOneKeepsItsNumber(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		_, last := s.SignHalves()
		cut := sim.Object{
			"signed": s.W.Today().String(),
			"why":    "前一半不再需要",
			"cuts":   []sim.Object{{"milestone": 2, "item": 1, "fen": 450_000_00}},
		}
		s.Clerk().Post("/contracts/"+s.ContractOf(s.C).ID+"/entries", sim.Object{"reduction": cut}).Must()
		s.Answer(s.C, "contract_change", "publish", sim.Object{}).Must()
		s.Hear(last, procedure.Satisfied, "")
		require.Equal(t, "第 2 期", s.Task(s.C, "accepted").Subject)
		s.Enter(s.Clerk(), s.C, "acceptance", AcceptanceOf(3, sim.Object{"verdict": "passed"})).Must()
		require.Equal(t, []string{"payment"}, sim.OpenStageNames(s.C))
		sim.RequireWords(t, sim.NoticeTexts(s.C, "accepted")[0], "第 2 期（共 2 期）")
	})
}

func TestContract_ATerminationIsConfirmedAndPublishedInOneTask(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.SignHalves()
		s.Enter(s.Clerk(), s.C, "termination", sim.Object{"ground": "agreement", "why": "对方已经停业"}).Must()
		task := s.Task(s.C, "termination")
		require.False(t, task.Optional)
		require.NotNil(t, task.Due)
		s.Answer(s.C, "termination", "publish", sim.Object{}).Must()
		notice := sim.RequireWords(t, sim.NoticeTexts(s.C, "terminated")[0], "未履行的部分不再履行")
		require.NotContains(t, notice, "意见见附件")
	})
}

func TestContract_AConfirmedWriteOffEndsTheFinalAccount(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		cashier := s.AppointToFinance(s.Street, "出纳")
		s.SignHalves()
		sim.RequireWords(t, string(cashier.Get("/cases/"+s.C.Number+"/events").Must().Body), "有预付款待支付")
		s.Enter(cashier, s.C, "payment", sim.Object{"milestone": 1, "fen": 360_000_00, "voucher": "P-1"}).Must()
		s.Enter(s.Clerk(), s.C, "termination", sim.Object{"ground": "agreement", "why": "对方已经停业"}).Must()
		s.Answer(s.C, "termination", "publish", sim.Object{}).Must()
		s.Enter(s.Clerk(), s.C, "write_off", sim.Object{"fen": 360_000_00, "why": "两次催收，对方已经注销"}).Must()
		require.True(t, s.C.At("final_account"))
		review := sim.Object{"seq": s.ContractOf(s.C).Lines[0].Seq, "approved": true}
		s.Enter(s.W.Actor(s.Street, procedure.StreetHead), s.C, "review", review).Must()
		require.False(t, s.C.At("final_account"))
	})
}
