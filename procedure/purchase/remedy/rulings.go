package remedy

import (
	"context"
	"strings"
	"time"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

// NameSubject is part of procedure.Intake. It repeats the warnings of the registration for whoever answers a 质疑: a letter that came
// online has shown them to nobody.
func (i intake) NameSubject(ctx context.Context, number, stage, _ string) (string, error) {
	if stage != Receipt.Name && stage != Answer.Name {
		return "", nil
	}
	form, bought, err := i.letter(ctx, number)
	if err != nil || bought == nil {
		return "", err
	}
	k := checker{form: form, today: form.Received}
	if err := i.inTime(ctx, &k, bought); err != nil {
		return "", err
	}
	hints := map[string]string{"remedy.outsider": "开标时登记的供应商里没有" + form.By, "remedy.signed_meanwhile": "合同是在收到质疑以后签订的"}
	var said []string
	for _, f := range k.Findings {
		if hint := hints[f.Code]; hint != "" {
			said = append(said, hint)
		}
	}
	return strings.Join(said, "；"), nil
}

// letter reads the form of a remedy and finds its purchase; nil: there is no such case.
func (i intake) letter(ctx context.Context, number string) (form Form, bought *procedure.Filed, err error) {
	own, err := i.Filed(ctx, number)
	if err != nil || own == nil {
		return form, nil, err
	}
	if form, err = Parse(own.Form); err != nil {
		return form, nil, err
	}
	bought, err = i.Filed(ctx, form.Purchase)
	return form, bought, err
}

// RefusedAnswers is part of procedure.Intake: a ruling may only order what the purchase can still do.
func (i intake) RefusedAnswers(ctx context.Context, number, stage string, _ time.Time) (map[procedure.Answer]*procedure.Error, error) {
	if stage != Answer.Name && stage != Decision.Name {
		return nil, nil
	}
	_, bought, err := i.letter(ctx, number)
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
	if h.Serving || !of.TerminatedOn.IsZero() { // a terminated contract is wound up: the purchase does not return to its candidates
		performed := refuse("合同已经履行或者解除，不能再改由下一名成交或者重新采购：请选择「合同已经履行或者解除」一项；没有这一项的，选择「继续采购」，在意见里写明赔偿责任")
		return map[procedure.Answer]*procedure.Error{purchase.Next: performed, purchase.Anew: performed}, nil
	}
	refused := map[procedure.Answer]*procedure.Error{Compensate: refuse("合同还没有开始履行：影响结果的，请选择由下一名成交，或者重新采购")}
	events, err := i.Events(ctx, bought.Number, 0, 0)
	if err != nil {
		return nil, err
	}
	some, _, err := i.lotsServed(ctx, of, events)
	if err != nil {
		return nil, err
	}
	if some { // the other lots can still start anew
		delete(refused, Compensate)
	}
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
	if err == nil && len(form.Lots) > 0 {
		_, h.Serving, err = i.lotsServed(ctx, form, events)
	}
	return form, h, err
}
