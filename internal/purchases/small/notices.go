package small

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/purchase/noticeformat"
	"gongzhi/rules"
)

// The codes of the public notices of an approved purchase, and of an approved overrun, which is a final sum above the
// approved one.
const (
	NoticeChoice  = purchases.SmallDisplay
	NoticeOverrun = "overrun"
)

// DisplayTitle names the period of a public display.
const DisplayTitle = "采购公示"

// DisplayNotice returns the notice of an approved purchase or overrun. what is its code, and until the last day of its
// display. WriteNotice adds the supplier and sums when it is recorded.
func (f Facts) DisplayNotice(what, until string) procedure.Posted {
	text := "下列小额采购已批准，公示期满后购买。"
	switch {
	case what == NoticeOverrun:
		text = "下列小额采购的实际金额超过原批准金额，已重新批准，公示期满后支付。"
	case f.Begun:
		text = "下列小额采购已先行实施，现已补办审批。"
	}
	return procedure.Posted{
		What:   what,
		Title:  f.Title + "：小额采购公示",
		Text:   text + "有异议的，请在公示期内向" + f.Host + "提出。",
		Signed: f.Host,
		Until:  until,
	}
}

// TerminationNotice returns the notice that ends a purchase which was on display.
func (f Facts) TerminationNotice() procedure.Posted {
	return procedure.Posted{
		What:   purchase.NoticeVoid,
		Title:  f.Title + "：终止公告",
		Text:   "下列小额采购已终止，此前的公示不再有效。",
		Signed: f.Host,
	}
}

// WriteNotice returns the body of a notice: the item, the supplier, the amounts and the reasons given.
func (intake) WriteNotice(notice procedure.Posted, raw []byte, before []procedure.Event) (procedure.Content, error) {
	f, s, err := purchases.ParseAndFold[Form](raw, before, Fold)
	if err != nil {
		return procedure.Content{}, err
	}

	var body blocks.Body
	row := func(head, text string) { body = blocks.Join(body, blocks.Pair(head, text)) }
	if len(before) > 0 {
		row("项目编号", before[0].Case)
	}

	row("品目", f.Item)
	row("供应商", f.Supplier)
	if notice.What == NoticeOverrun {
		row("原批准金额", rules.Yuan(f.Amount)+" 元")
		row("实际金额", rules.Yuan(f.Final)+" 元")
		row("超支的原因", f.WhyOver)
	} else {
		row("金额", rules.Yuan(f.Amount)+" 元")
	}

	if notice.What == purchase.NoticeVoid {
		row("终止的理由", endReason(s))
		return procedure.Content{Body: body}, nil
	}
	row("报价的供应商", fmt.Sprintf("%d 家", len(f.Quotes)+1))
	if strings.TrimSpace(f.WhyFew) != "" {
		row("报价不足的理由", f.WhyFew)
	}
	if f.PassesOverLowest() {
		row("不选最低报价的理由", f.WhyChosen)
	}

	if notice.What == NoticeOverrun && f.WhyUnmet != "" {
		if strings.Contains(f.Variance, noContract) {
			body = blocks.Join(body, blocks.Text("按实际金额"+noContract))
		}
		row("未比价或未签订合同的理由", f.WhyUnmet)
	}

	return procedure.Content{Body: blocks.Join(body, noticeformat.DisplayRow(notice))}, nil
}

// endReason returns in Chinese, for the termination notice, why a purchase ended early. It never quotes an
// approver's opinion.
func endReason(s State) string {
	if s.Closing != nil && s.Closing.Command != "" {
		return purchase.AbortReason("采购", *s.Closing)
	}
	if len(s.Answers) > 0 {
		switch last := s.Answers[len(s.Answers)-1]; last.Answer {
		case procedure.Abandon:
			return procedure.FullStop(cmp.Or(strings.TrimSpace(last.Note), "不再购买"))
		case procedure.Object:
			return "重新报批未获批准。"
		}
	}
	return "不再购买。"
}

// Announce returns the display notice if the answer is the last approval in a tier that requires a display,
// and otherwise nil.
func (intake) Announce(
	facts []byte, stage string, answer procedure.Answer, on hook.NoticeInputs,
) ([]procedure.Posted, error) {
	var f Facts
	if err := json.Unmarshal(facts, &f); err != nil || answer != procedure.Agree || !f.Tier.Display {
		return nil, err
	}

	last := func(stages []procedure.Stage) bool { return stages[len(stages)-1].Name == stage }
	what := NoticeChoice
	if last(f.Tier.OverrunApprovals()) {
		what = NoticeOverrun
	} else if !last(f.Tier.Approvals()) {
		return nil, nil
	}

	period, err := DisplayPeriod.Period(on.Figures)
	if err != nil {
		return nil, err
	}
	due, err := on.Calendar.Deadline(on.Now, calendar.Within(period), nil)
	return []procedure.Posted{f.DisplayNotice(what, due.Day.String())}, err
}
