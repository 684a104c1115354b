package project

import (
	"context"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// describeMatter says how much a project is granted, whom it serves and when. A project that was stopped ends on
// that day.
func (i intake) describeMatter(ctx context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	s, err := procedure.ReadState(ctx, i, in.Case, Fold)
	if err != nil {
		return procedure.Matter{}, err
	}
	var stopped calendar.Date
	if s.Stopped != nil {
		stopped = calendar.DateOf(s.Stopped.At)
	}

	line := procedure.MatterFact{
		Text: fmt.Sprintf("本项目在公益创投 %s 中排名第 %d。", in.Text("call"), in.Number("place")),
	}
	return procedure.NewMatter(
		line,
		in.Field("资助金额", "fen"),
		in.Field("认定的支出", "spent"),
		in.Field("服务对象", "communities"),
		in.PeriodWithin("项目时间", "from", "until", calendar.Date{}, stopped),
		in.Filer("资助单位"),
	), nil
}
