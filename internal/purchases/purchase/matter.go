package purchase

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// describeMatter returns the summary for the case's page: what is bought, for whom, how and for how much. Once a
// result has been published, it names the winner and the price. A termination ends the period of the service.
func (i intake) describeMatter(ctx context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	var winner, price procedure.MatterFact
	if in.HasEntered(Decided) {
		r, err := i.requireRecord(ctx, in.Case)
		if err != nil {
			return procedure.Matter{}, err
		}

		result := r.State.Result()
		isGivenUp := !r.Filed.State.Open() && purchases.IsAborted(r.Filed.State) && !r.State.hasContractInForce()
		if result.Winner != nil && result.Void.Cause == "" && !isGivenUp {
			winner = procedure.MatterFact{Title: "成交供应商", Text: result.Winner.Name}
			price = procedure.MatterFact{Title: "成交金额", Text: procedure.ShortYuan(result.Winner.Price)}
		}
	}

	var terminated calendar.Date
	if in.HasEntered(Signed) {
		var err error
		if terminated, err = purchases.FindTermination(ctx, i, in.Case); err != nil {
			return procedure.Matter{}, err
		}
	}

	return procedure.NewMatter(
		in.Field("", "need"),
		winner,
		price,
		in.Field("预算", "budget"),
		in.Field("采购方式", "channel"),
		in.PeriodWithin("服务期限", "from", "until", calendar.Date{}, terminated),
		in.Field("服务对象", "communities"),
		in.Filer("采购人"),
	), nil
}
