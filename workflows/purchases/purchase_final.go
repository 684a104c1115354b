package purchases

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
)

// awaitFinalPrices waits until the deadline for the suppliers' final prices. It returns early when the buyer calls for
// final prices again, or when the evaluation is over.
func (c purchaseCase) awaitFinalPrices() {
	until, calls := c.facts.FinalUntil, c.Amendments(purchase.FinalCall)
	c.Await(
		procedure.Waiting{
			What:         purchase.WaitFinal,
			For:          "最后报价截止（各供应商均已提交的，提前开启）",
			AwaitedParty: procedure.Time,
			Outside:      true,
			Until:        &until,
			Basis:        purchase.FinalCall.Basis,
			Segment:      purchase.FinalCall.Segment,
		},
		func() bool {
			return c.Amendments(purchase.FinalCall) != calls || !c.IsOpen(purchase.Evaluation.Name)
		},
	)
}
