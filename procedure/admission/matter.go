package admission

import (
	"context"

	"gongzhi/procedure"
)

// describeMatter says what the communities are to do, for whom, when, and for how much.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	return procedure.NewMatter(in.Field("", "content"),
		in.Filer("申请单位"), in.Field("涉及社区", "communities"), in.Period("工作时间", "start", "end"),
		in.Count("每社区工作量", "person_days", "人·天"), in.Field("每社区经费", "fen"),
	), nil
}
