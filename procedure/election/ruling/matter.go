package ruling

import (
	"context"

	"gongzhi/procedure"
)

// describeMatter says what is alleged against which election, and what has been declared void. It never
// names the complainant.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	return procedure.NewMatter(
		in.Field("", "points"),
		in.Field("社区", "community"),
		in.Field("涉及的选举", "election"),
		in.Field("认定无效", "scope"),
		in.Field("重新选举", "day"),
		in.Field("收到日期", "received"),
		in.Field("类别", "round"),
	), nil
}

// describePostponement says why which communities elect later, and until when.
func describePostponement(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	return procedure.NewMatter(
		in.Field("", "reason"),
		in.Field("社区", "communities"),
		in.Field("延期至", "until"),
		in.Field("新的选举日", "day"),
		in.Filer("请示单位"),
	), nil
}
