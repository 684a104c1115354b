package departure

import (
	"context"

	"gongzhi/internal/procedure"
)

// describeMatter says whose office ends, why, and when.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	line := procedure.MatterFact{Text: in.Text("community") + "居民委员会的一名成员在任期内离任。"}
	return procedure.NewMatter(
		line,
		in.Field("成员", "name"),
		in.Field("原因", "cause"),
		in.Field("日期", "day"),
		in.Field("审议会议", "body"),
		in.Field("会议日期", "held"),
	), nil
}
