package small

import (
	"context"

	"gongzhi/procedure"
)

// describeMatter says what is bought, from whom, for how much and when.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	line := in.Field("", "need")
	if line.Text == "" {
		line.Text = "向" + in.Text("supplier") + "购买：" + procedure.FullStop(in.Text("title"))
	}
	return procedure.NewMatter(
		line,
		in.Field("金额", "amount"),
		in.Field("实际金额", "final"),
		in.Field("供应商", "supplier"),
		in.Period("时间", "from", "until"),
		in.Filer("采购单位"),
	), nil
}
