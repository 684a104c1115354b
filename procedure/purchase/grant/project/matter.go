package project

import (
	"context"
	"fmt"

	"gongzhi/procedure"
)

// describeMatter says how much a project is granted, whom it serves and when.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	line := procedure.MatterFact{
		Text: fmt.Sprintf("本项目在公益创投 %s 中排名第 %d，签订协议后分期拨款。", in.Text("call"), in.Number("place")),
	}
	return procedure.NewMatter(
		line,
		in.Field("资助金额", "fen"),
		in.Field("认定的支出", "spent"),
		in.Field("服务对象", "communities"),
		in.Period("项目时间", "from", "until"),
		in.Field("中期评估", "mid"),
		in.Filer("资助单位"),
	), nil
}
