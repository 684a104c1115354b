package smallpapers

import (
	"context"
	_ "embed"
	"slices"
	"time"

	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

//go:embed acceptance.txt
var acceptanceTemplate string

type acceptance struct {
	Purchase
	Approved string    `doc:"批准金额" help:"采购前批准的金额（元）"`
	Failures []failure `doc:"不合格记录" help:"此前各次验收不合格的情况"`
	Passed   bool      `doc:"合格" help:"是否验收合格；尚未验收时为供现场填写的空白验收单"`
	Failed   bool      `doc:"不合格" help:"验收不合格，办件已结束"`
	Day      time.Time `doc:"验收日期" help:"验收合格的日期"`
	Final    string    `doc:"实际金额,required" help:"单位为元"`
	Capital  string    `doc:"实际金额大写" help:"如“人民币叁仟元整”"`
	Overrun  string    `doc:"超支" help:"超出批准金额的数额、原因及审批情况"`
	Opinion  string    `doc:"验收意见" help:"验收时填写的意见；可为空"`
	Clerk    string    `doc:"登记人" help:"登记验收结果的人员"`
}

type failure struct {
	Day     time.Time `doc:"日期" help:"登记不合格的日期"`
	Problem string    `doc:"问题" help:"整改要求"`
}

func defineAcceptance() document.Kind {
	return document.Define(document.Spec[acceptance]{
		Key:        "small.acceptance",
		Title:      "验收单",
		Procedures: []procedure.Kind{purchases.Small},
		Template:   acceptanceTemplate,
		OnePage:    true,
		List:       listAcceptance,
		Sample: acceptance{
			Purchase: samplePurchase,
			Approved: "3,000.00",
			Passed:   true,
			Day:      time.Date(2026, time.October, 18, 0, 0, 0, 0, time.UTC),
			Final:    "2,800.00",
			Capital:  rules.CapitalYuan(2800_00),
			Opinion:  "设备齐全，使用正常。",
			Clerk:    "丁一",
		},
	})
}

// listAcceptance returns the acceptance note (验收单) of a small purchase: a placeholder before its task opens,
// then blank, completed once it has passed, and void or failed if the purchase was given up. A purchase with a
// contract has none.
func listAcceptance(_ context.Context, c document.Case) ([]document.Document[acceptance], error) {
	f, err := procedure.Decode[purchases.SmallForm](c.Form)
	if err != nil || !f.SignedOn.IsZero() {
		return nil, err
	}

	data, doc := acceptance{Approved: rules.Yuan(f.Amount)}, document.Document[acceptance]{}
	var passed *record.Task // the acceptance, unless a later answer has sent the case back to it
	var last *record.Task   // the last acceptance that passed, unless the delivery failed afterwards
	since, _ := answeredTasks(c)
	for _, t := range since {
		switch {
		case t.Stage == purchases.SmallAcceptance && t.Answer == procedure.Submit:
			passed, last = &t, &t
		case t.Answer == purchases.Rework:
			data.Failures, last = append(data.Failures, failure{*t.ClosedAt, t.Opinion}), nil
		case t.Answer != procedure.Agree && t.Answer != procedure.Paid:
			passed = nil
		}
	}

	open := slices.IndexFunc(c.Tasks, func(t record.Task) bool {
		return t.Stage == purchases.SmallAcceptance && t.Unfinished()
	})
	switch {
	case open >= 0:
		doc.Title, doc.At = "验收单（空白）", c.Tasks[open].OpenedAt
	case passed != nil:
		doc.At = *passed.ClosedAt
		data.Passed = true
		data.Day = f.AcceptedOn.Start()
		data.Opinion = passed.Opinion
		data.Clerk = passed.ActorName
		data.Final = rules.Yuan(f.Final)
		data.Capital = rules.CapitalYuan(f.Final)
		data.Overrun = describeOverrun(c, f, *passed)
	case c.State.Open():
		return []document.Document[acceptance]{{WaitsFor: "批准购买后；须签订合同的，在合同中登记验收"}}, nil
	case last != nil && f.Final > 0: // accepted, and given up afterwards
		doc.Title = "验收单（已作废）"
		doc.At = *last.ClosedAt
		data.Passed = true
		data.Day = f.AcceptedOn.Start()
		data.Clerk = last.ActorName
		data.Final, data.Capital = rules.Yuan(f.Final), rules.CapitalYuan(f.Final)
		data.Opinion = "本单已作废，不得据以付款。验收后不再购买：" + procedure.FullStop(since[len(since)-1].Opinion)
	case len(data.Failures) > 0:
		doc.Title = "验收单（不合格）"
		doc.At = data.Failures[len(data.Failures)-1].Day
		data.Failed = true
	default:
		return nil, nil
	}

	data.Purchase = commonPlaceholders(c, f, doc.At)
	doc.Data = func(context.Context) (acceptance, error) { return data, nil }
	return []document.Document[acceptance]{doc}, nil
}

// describeOverrun says by how much the final sum exceeds the approved one and whether it may be paid, or returns "".
func describeOverrun(c document.Case, f purchases.SmallForm, accepted record.Task) string {
	if f.Final <= f.Amount {
		return ""
	}
	text := "超出批准金额 " + rules.Yuan(f.Final-f.Amount) + " 元。原因：" + procedure.FullStop(f.WhyOver)
	if slices.ContainsFunc(c.Tasks, func(t record.Task) bool {
		return t.Stage == purchases.SmallPayment && t.Seq > accepted.Seq
	}) {
		return text + "已重新批准。"
	}
	return text + "重新审批完成前不得支付。"
}
