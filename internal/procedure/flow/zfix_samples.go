package flow

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// AddChange adds to d an execution, during which the change «changed» can update the amount.
func AddChange(d *Definition) *Definition {
	month := Line{Name: "month", Wait: &Wait{Title: "等一个月", For: &Period{N: 1, Unit: calendar.Month}, Basis: Own}}
	Insert(d, "done", Line{Name: "running", Phase: "发放中"}, month, NewWork("monthly"))
	change := NewWork("changed")
	change.Ask.Anytime, change.Ask.Updates = true, []string{"amount"}
	d.Order = append(d.Order, change, Line{Name: "resumed", Go: Back})
	return d
}

// ApproveChange adds an approval after «changed», and returns it. Its refusal leaves the case running.
func ApproveChange(d *Definition) *Stage {
	Insert(d, "resumed", NewApproval("confirm"))
	d.Stage("confirm").Answers[1].Then = "resumed"
	return d.Stage("confirm")
}

// NewSpending returns an application of staff with an amount and these lines before its ends.
func NewSpending(fields []Field, lines ...Line) *Definition {
	d := NewApplication()
	d.Public = false
	d.Form = append(d.Form, fields...)
	d.Order = append(lines, d.Order[1:]...)
	return d
}

// NewApplication returns a resident's application with the single approval «review».
func NewApplication() *Definition {
	d := Template("simple")
	d.Template = ""
	d.Public = true
	d.Concerned = "community"
	d.Form = append(
		d.Form,
		Field{Name: "community", Title: "社区", Type: procedure.FieldUnit, Level: procedure.Community},
		Field{Name: "amount", Title: "金额", Type: procedure.FieldMoney},
		Field{Name: "minor", Title: "未成年人", Type: procedure.FieldYes},
	)
	return d
}

// NewApproval returns a stage that consents or refuses.
func NewApproval(name string) Line {
	l := Template("simple").Order[0]
	l.Name, l.Ask.Title = name, name
	return l
}

// NewWork returns a stage whose only answer reports that the work is done.
func NewWork(name string) Line {
	l := NewApproval(name)
	l.Ask.Answers = []Answer{{Answer: "done", Label: "已办好", Means: MeansDone}}
	return l
}

// NewPayment returns a stage whose only answer pays.
func NewPayment(name string) Line {
	l := NewWork(name)
	l.Ask.Answers[0].Pays = true
	return l
}

// NewDisplay returns a notice that hangs for seven days and takes objections.
func NewDisplay(name string) Line {
	return Line{
		Name: name,
		Show: &Notice{
			Title:   "公示",
			Text:    "{matter}",
			For:     &Period{N: 7, Unit: calendar.Day},
			Basis:   Own,
			Hearing: &Hearing{Who: Who{Role: procedure.StreetOffice, At: "streets"}, Refuses: "rejected"},
		},
	}
}

// GrantTime lets a stage of its own clock give itself more time.
func GrantTime(d *Definition, stage string) {
	d.Clocks = []Clock{{Name: "total", Title: "总时限", Within: []Period{{N: 30, Unit: calendar.Day}}, Basis: Own}}
	Insert(d, d.Order[0].Name, Line{Name: "begin", Clock: &Act{Do: Start, Clock: "total"}})
	s := d.Stage(stage)
	s.Answers = append(s.Answers, Answer{
		Answer: "longer",
		Label:  "同意延期",
		Means:  MeansConsent,
		Then:   stage,
		Clocks: []Act{{Do: Extend, Clock: "total", By: &Period{N: 5, Unit: calendar.Day}}},
	})
}

// NewRepair returns a definition in which the head approves the cost of a repair above a limit, and the cashier pays.
func NewRepair() *Definition {
	limit := int64(500_000)
	head := HeldBy(procedure.StreetHead, NewApproval("head"))
	head.When = []Test{{Of: "cost", AtLeast: &limit}}
	pay := HeldBy(procedure.StreetCashier, NewPayment("pay"))
	pay.Ask.Payment = &Payment{
		Amount:   "cost",
		Payees:   []string{"firm", "actual"},
		Accounts: []string{"bank"},
		Bank:     "branch",
	}

	return NewSpending([]Field{
		{Name: "firm", Title: "施工单位", Type: procedure.FieldText},
		{Name: "bank", Title: "打到哪里", Type: procedure.FieldText},
		{Name: "branch", Title: "网点", Type: procedure.FieldText},
		{Name: "cost", Title: "工程款", Type: procedure.FieldMoney},
		{Name: "other", Title: "实付保险金", Type: procedure.FieldMoney},
		{Name: "actual", Title: "实际收款单位", Type: procedure.FieldText, At: "pay"},
	}, NewApproval("first"), head, pay)
}
