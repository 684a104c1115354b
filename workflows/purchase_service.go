package workflows

import (
	"fmt"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

// awaitService has a signed contract published and filed, and waits for the first day of service. It reports false when an upheld remedy
// cancels the contract before that day.
func (c purchaseCase) awaitService() bool {
	duties := []procedure.Stage{purchase.Contract}
	if purchase.Lawful(c.matter.Channel) {
		duties = append(duties, purchase.Copy)
	}
	if c.matter.Deposit {
		duties = append(duties, purchase.Winner)
	}
	lanes := []func(Case){func(k Case) {
		c.on(k).pass("begin", "服务开始", c.matter.From.Start(), purchase.Signature.Basis, nil)
	}}
	for _, s := range duties {
		lanes = append(lanes, func(k Case) {
			if k.Decide(s, c.on(k).afterSigning(s)...) == procedure.Publish {
				c.on(k).post(purchase.PaperContract)
			}
		})
	}
	c.Together(lanes...)
	return !c.over() && c.asked() == nil
}

// serve takes a purchase from the first day of service to the archive.
func (c purchaseCase) serve() (procedure.Outcome, error) {
	c.carryOut()
	c.Decide(purchase.Performance)
	c.Decide(purchase.Archive)
	return c.Close(procedure.Completed, fmt.Sprintf("服务已完成，分 %d 期验收并支付，档案已归档", len(c.matter.Parts)))
}

// carryOut accepts and pays the service part by part. What those who are served say comes first.
func (c purchaseCase) carryOut() {
	c.serving = true
	c.Phase(procedure.Executing, "合同已签订，开始服务")
	for i, day := range c.matter.Parts {
		part := About(fmt.Sprintf("第 %d 期", i+1))
		c.pass("service", fmt.Sprintf("第 %d 期服务期满", i+1), day.End(), purchase.Acceptance.Basis, nil)
		c.take(purchase.Opinion, part)
		for good := false; !good && !c.over(); {
			c.take(purchase.Acceptance, part)
			c.post(purchase.PaperAccepted)
			if good = c.matter.Refused == 0; !good {
				c.take(purchase.Rectify, part)
			}
		}
		c.take(purchase.Payment, part)
	}
}
