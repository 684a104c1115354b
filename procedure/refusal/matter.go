package refusal

import (
	"context"

	"gongzhi/procedure"
)

// describeMatter says what a community has refused, who demanded it, and why it was refused.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	return procedure.NewMatter(in.Field("", "matter"),
		in.Filer("拒绝的社区"), in.Field("布置部门", "department"), in.Field("布置日期", "demanded"), in.Field("拒绝理由", "reason"),
	), nil
}
