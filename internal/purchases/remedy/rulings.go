package remedy

import (
	"cmp"
	"context"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
)

// This file helps the official who decides on a supplier's challenge (质疑) or complaint (投诉). It supplies
// warnings, and refuses the decisions (rulings) that the state of the purchase no longer allows.

// NameSubject returns the text shown with the Receipt and Answer tasks of a challenge. It warns that the supplier did
// not bid, or that the contract was signed after the letter came, and is "" if neither applies. If the letter came
// online, no official has seen these warnings before.
func (i intake) NameSubject(ctx context.Context, number, stage, _ string) (string, error) {
	if stage != Receipt.Name && stage != Answer.Name {
		return "", nil
	}

	form, err := purchases.ReadForm[storedForm](ctx, i, number, i.definition().Kind)
	if err != nil || form == nil {
		return "", err
	}
	r, _, err := i.readPurchase(ctx, form.Purchase)
	if err != nil {
		return "", err
	}

	ch := checker{form: form.Form, today: form.Received}
	if err := i.checkChallengeAdmissible(ctx, &ch, r); err != nil {
		return "", err
	}
	hints := map[string]string{
		"remedy.outsider":         "开标时登记的供应商中无" + form.By,
		"remedy.signed_meanwhile": "合同签订于收到质疑之后",
	}

	var said []string
	for _, f := range ch.Findings {
		if hint := hints[f.Code]; hint != "" {
			said = append(said, hint)
		}
	}

	return strings.Join(said, "；"), nil
}

// RefusedAnswers returns an error for each ruling that the purchase's state rules out, such as a new award
// during performance.
func (i intake) RefusedAnswers(
	ctx context.Context, number, stage string, _ time.Time,
) (map[procedure.Answer]*procedure.Error, error) {
	if stage != Answer.Name && stage != Decision.Name {
		return nil, nil
	}

	form, err := purchases.ReadForm[storedForm](ctx, i, number, i.definition().Kind)
	if err != nil || form == nil {
		return nil, err
	}
	r, someServed, err := i.readPurchase(ctx, form.Purchase)
	if err != nil {
		return nil, err
	}

	refuse := func(text string) *procedure.Error {
		return procedure.Errorf(procedure.Conflict, "remedy.ruling", "%s（%s第十六条、第三十二条）。",
			text, lawProtests)
	}

	// Once the contract is being performed or has been terminated, the purchase cannot go back to its candidates.
	if r.State.Serving || !r.Form.TerminatedOn.IsZero() {
		performed := refuse("合同已履行或解除，不得改由下一名成交或重新采购。请选择「合同已履行或解除」；无该选项的，请选择「继续采购」，并在意见中写明赔偿责任")
		return map[procedure.Answer]*procedure.Error{purchase.Next: performed, purchase.Anew: performed}, nil
	}
	refused := map[procedure.Answer]*procedure.Error{
		Compensate: refuse("合同尚未开始履行：影响结果的，请选择由下一名成交或重新采购"),
	}
	if someServed { // the other lots can still start anew
		delete(refused, Compensate)
	}
	if why := r.Form.WhyNoNextCandidate(r.State); why != "" || !r.Filed.State.Open() {
		refused[purchase.Next] = refuse(cmp.Or(why, "当前无下一名候选供应商") + "：影响结果的，请选择重新采购")
	}

	isUnamended := r.State.IsStageOpen(purchase.Change.Name) && r.State.Amended.Before(form.Received)
	about, err := i.findSubject(ctx, form.Form)
	if err != nil {
		return nil, err
	}

	if about == purchases.AboutDocuments && isUnamended {
		refused[procedure.Keep] = refuse(
			"对采购文件的质疑、投诉成立的，须修改采购文件后方可继续采购。请社区办先在采购办件中公布更正公告，再作答复",
		)
	}

	return refused, nil
}

// findSubject returns what a letter is about. A complaint has the subject of the challenge that it follows.
func (i intake) findSubject(ctx context.Context, f Form) (purchases.LetterAbout, error) {
	if f.Challenge == "" {
		return f.About, nil
	}
	challenge, err := purchases.ReadForm[storedForm](ctx, i, f.Challenge, purchase.Challenge)
	if challenge == nil {
		return "", err
	}
	return challenge.About, err
}

// readPurchase reads a purchase, and returns a NotFound error if there is none. For a purchase with lots, it sets
// r.State.Serving and someServed to the results all and some of lotsInService. Without lots, someServed is false.
func (i intake) readPurchase(ctx context.Context, number string) (r *purchase.Record, someServed bool, err error) {
	r, err = purchases.RequireRecord[purchase.Form](ctx, i, number, purchase.Fold)
	if err != nil || len(r.Form.Lots) == 0 {
		return r, false, err
	}
	someServed, r.State.Serving, err = i.lotsInService(ctx, r)
	return r, someServed, err
}
