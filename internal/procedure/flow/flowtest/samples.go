package flowtest

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
)

// AddChange adds to d an execution, during which the change «changed» can update the amount.
func AddChange(d *flow.Definition) *flow.Definition {
	month := flow.Line{
		Name: "month",
		Wait: &flow.Wait{Title: "等一个月", For: &flow.Period{N: 1, Unit: calendar.Month}, Basis: Own},
	}
	Insert(d, "done", flow.Line{Name: "running", Phase: "发放中"}, month, NewWork("monthly"))
	change := NewWork("changed")
	change.Ask.Anytime, change.Ask.Updates = true, []string{"amount"}
	d.Order = append(d.Order, change, flow.Line{Name: "resumed", Go: flow.Back})
	return d
}

// ApproveChange adds an approval after «changed», and returns it. Its refusal leaves the case running.
func ApproveChange(d *flow.Definition) *flow.Stage {
	Insert(d, "resumed", NewApproval("confirm"))
	d.Stage("confirm").Answers[1].Then = "resumed"
	return d.Stage("confirm")
}

// NewSpending returns an application of staff with an amount and these lines before its ends.
func NewSpending(fields []flow.Field, lines ...flow.Line) *flow.Definition {
	d := NewApplication()
	d.Public = false
	d.Form = append(d.Form, fields...)
	d.Order = append(lines, d.Order[1:]...)
	return d
}

// NewApplication returns a resident's application with the single approval «review».
func NewApplication() *flow.Definition {
	d := library.Template("simple")
	d.Template = ""
	d.Public = true
	d.Concerned = "community"
	d.Form = append(
		d.Form,
		flow.Field{Name: "community", Title: "社区", Type: procedure.FieldUnit, Level: procedure.Community},
		flow.Field{Name: "amount", Title: "金额", Type: procedure.FieldMoney},
		flow.Field{Name: "minor", Title: "未成年人", Type: procedure.FieldYes},
	)
	return d
}

// NewApproval returns a stage that consents or refuses.
func NewApproval(name string) flow.Line {
	l := library.Template("simple").Order[0]
	l.Name, l.Ask.Title = name, name
	return l
}

// NewWork returns a stage whose only answer reports that the work is done.
func NewWork(name string) flow.Line {
	l := NewApproval(name)
	l.Ask.Answers = []flow.Answer{{Answer: "done", Label: "已办好", Means: flow.MeansDone}}
	return l
}

// NewPayment returns a stage whose only answer pays.
func NewPayment(name string) flow.Line {
	l := NewWork(name)
	l.Ask.Answers[0].Pays = true
	return l
}

// NewDisplay returns a notice that hangs for seven days and takes objections.
func NewDisplay(name string) flow.Line {
	return flow.Line{
		Name: name,
		Show: &flow.Notice{
			Title:   "公示",
			Text:    "{matter}",
			For:     &flow.Period{N: 7, Unit: calendar.Day},
			Basis:   Own,
			Hearing: &flow.Hearing{Who: flow.Who{Role: procedure.StreetOffice, At: "streets"}, Refuses: "rejected"},
		},
	}
}

// GrantTime lets a stage of its own clock give itself more time.
func GrantTime(d *flow.Definition, stage string) {
	d.Clocks = []flow.Clock{
		{Name: "total", Title: "总时限", Within: []flow.Period{{N: 30, Unit: calendar.Day}}, Basis: Own},
	}
	Insert(d, d.Order[0].Name, flow.Line{Name: "begin", Clock: &flow.Act{Do: flow.Start, Clock: "total"}})
	s := d.Stage(stage)
	s.Answers = append(s.Answers, flow.Answer{
		Answer: "longer",
		Label:  "同意延期",
		Means:  flow.MeansConsent,
		Then:   stage,
		Clocks: []flow.Act{{Do: flow.Extend, Clock: "total", By: &flow.Period{N: 5, Unit: calendar.Day}}},
	})
}

// NewRepair returns a definition in which the head approves the cost of a repair above a limit, and the cashier pays.
func NewRepair() *flow.Definition {
	limit := int64(500_000)
	head := HeldBy(procedure.StreetHead, NewApproval("head"))
	head.When = []flow.Test{{Of: "cost", AtLeast: &limit}}
	pay := HeldBy(procedure.StreetCashier, NewPayment("pay"))
	pay.Ask.Payment = &flow.Payment{
		Amount:   "cost",
		Payees:   []string{"firm", "actual"},
		Accounts: []string{"bank"},
		Bank:     "branch",
	}

	return NewSpending([]flow.Field{
		{Name: "firm", Title: "施工单位", Type: procedure.FieldText},
		{Name: "bank", Title: "打到哪里", Type: procedure.FieldText},
		{Name: "branch", Title: "网点", Type: procedure.FieldText},
		{Name: "cost", Title: "工程款", Type: procedure.FieldMoney},
		{Name: "other", Title: "实付保险金", Type: procedure.FieldMoney},
		{Name: "actual", Title: "实际收款单位", Type: procedure.FieldText, At: "pay"},
	}, NewApproval("first"), head, pay)
}
