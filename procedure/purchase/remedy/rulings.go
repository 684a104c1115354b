package remedy

import (
	"context"
	"time"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

var _ procedure.AnswerGuard = intake{}

// RefusedAnswers implements procedure.AnswerGuard: a ruling may only order what the purchase can still do.
func (i intake) RefusedAnswers(ctx context.Context, number, stage string, _ time.Time) (map[procedure.Answer]*procedure.Error, error) {
	if stage != Answer.Name && stage != Decision.Name {
		return nil, nil
	}
	own, err := i.Filed(ctx, number)
	if err != nil || own == nil {
		return nil, err
	}
	form, err := Parse(own.Form)
	if err != nil {
		return nil, err
	}
	bought, err := i.Filed(ctx, form.Purchase)
	if err != nil || bought == nil {
		return nil, err
	}
	of, h, err := i.standing(ctx, bought)
	if err != nil {
		return nil, err
	}
	refuse := func(text string) *procedure.Error {
		return procedure.Errorf(procedure.Conflict, "remedy.ruling", "%s（%s第十六条、第三十二条）。", text, lawProtests)
	}
	if h.Serving {
		performed := refuse("合同已经履行，不能再改由下一名成交或者重新采购：请选择「合同已经履行」一项；没有这一项的，选择「继续采购」，在意见里写明赔偿责任")
		return map[procedure.Answer]*procedure.Error{purchase.Next: performed, purchase.Anew: performed}, nil
	}
	refused := map[procedure.Answer]*procedure.Error{Compensate: refuse("合同还没有开始履行：影响结果的，请选择由下一名成交，或者重新采购")}
	next, err := of.HasNextCandidate(h)
	if !next || !bought.State.Open() {
		refused[purchase.Next] = refuse("现在没有下一名候选供应商：影响结果的，请选择重新采购")
	}
	return refused, err
}

// standing reads the form and the record of a purchase.
func (i intake) standing(ctx context.Context, bought *procedure.Filed) (purchase.Form, purchase.History, error) {
	form, err := purchase.Parse(bought.Form)
	if err != nil {
		return form, purchase.History{}, err
	}
	events, err := i.Events(ctx, bought.Number, 0, 0)
	if err != nil {
		return form, purchase.History{}, err
	}
	h, err := purchase.HistoryOf(events)
	return form, h, err
}
