package small

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// describeMatter says what is bought, from whom, for how much and when.
func (i intake) describeMatter(ctx context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	days, err := i.describeDays(ctx, in)
	if err != nil {
		return procedure.Matter{}, err
	}

	line := in.Field("", "need")
	if line.Text == "" {
		line.Text = "向" + in.Text("supplier") + "购买：" + procedure.FullStop(in.Text("title"))
	}
	return procedure.NewMatter(
		line,
		in.Field("金额", "amount"),
		in.Field("实际金额", "final"),
		in.Field("供应商", "supplier"),
		days,
		in.Filer("采购单位"),
	), nil
}

// describeDays returns the day of the acceptance. Until then it returns the agreed period, which a termination of the
// contract ends.
func (i intake) describeDays(ctx context.Context, in procedure.MatterSource) (fact procedure.MatterFact, err error) {
	if accepted := in.Field("验收日期", "accepted_on"); accepted.Text != "" {
		return accepted, nil
	}

	var terminated calendar.Date
	if in.HasEntered(Performance.Name) {
		terminated, err = purchases.FindTermination(ctx, i, in.Case)
	}
	return in.PeriodWithin("时间", "from", "until", calendar.Date{}, terminated), err
}
