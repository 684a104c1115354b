package ruling

import (
	"context"

	"gongzhi/internal/procedure"
)

// describeMatter says what is alleged against which election, and what has been declared void. It never
// names the complainant. The day of a repeated election is left to that election's case, where it can be moved.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	return procedure.NewMatter(
		in.Field("", "points"),
		in.Field("社区", "community"),
		in.Field("涉及的选举", "election"),
		in.Field("认定无效", "scope"),
		in.Field("收到日期", "received"),
		in.Field("类别", "round"),
	), nil
}

// describePostponement says why which communities ask to elect later, and until when. The new days are left to the
// elections' cases, where they can be moved again.
func describePostponement(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	return procedure.NewMatter(
		in.Field("", "reason"),
		in.Field("社区", "communities"),
		in.Field("请示延期至", "until"),
		in.Filer("请示单位"),
	), nil
}
