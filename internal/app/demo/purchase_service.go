package demo

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/purchase"
)

// playService accepts and pays both milestones of the contract. The first fails, and is rectified before the payment.
func (b *buyer) playService() error {
	for i, part := range []struct {
		accept, pay string // the moment of the acceptance; the last day for the payment
		bad         bool
	}{
		{accept: "2027-06-02 10:00", pay: "2027-07-02", bad: true},
		{accept: "2027-12-02 10:00", pay: "2028-01-03", bad: false},
	} {
		if err := b.advanceTo(part.accept); err != nil {
			return err
		}

		err := b.answerAll(purchase.Opinion.Name, procedure.Satisfied, "", directors[:len(b.form.Communities)]...)
		if err != nil {
			return err
		}
		today := mustParseDate(part.accept[:len("2006-01-02")])
		if err := b.recordWork(i+1, today); err != nil {
			return err
		}

		if part.bad {
			err := b.acceptMilestone(i+1, today, contracts.Judged{Verdict: contracts.Rework, Why: "助浴少 12 次"})
			if err != nil {
				return err
			}
		}

		if err := b.acceptMilestone(i+1, today, contracts.Judged{Verdict: contracts.Passed}); err != nil {
			return err
		}
		if err := b.expectDueDay(purchase.Payment.Name, "支付的最后一天", part.pay); err != nil {
			return err
		}
		if err := b.payMilestone(i+1, today, part.pay); err != nil {
			return err
		}
	}
	b.expectSettled()
	return nil
}

func (b *buyer) evaluateAndArchive() error {
	return runSteps(
		b.answerStep(purchase.Archive.Name, procedure.Submit, "服务 312 位老人，满意率 96%。", buyerLogin),
		func() error {
			return b.expectResult("结果", "服务已完成，分 2 期验收并支付，档案已归档")
		},
		b.expectEventLogIntact)
}
