package convention

import (
	"context"

	"gongzhi/procedure"
)

// describeMatter says why a convention is made or revised, who votes on it, and how they voted.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	return procedure.NewMatter(in.Field("", "why"),
		in.Filer("社区"), in.Field("表决主体", "body"), in.Field("会议日期", "held"),
		in.Count("到会", "present", "人"), in.Count("同意", "yes", "人"),
	), nil
}
