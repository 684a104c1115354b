package remedy

import (
	"context"

	"gongzhi/internal/procedure"
)

// describeMatter says what a supplier asks or objects to, in which purchase.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	return procedure.NewMatter(
		in.Field("", "points"),
		in.Field("供应商", "by"),
		in.Field("质疑对象", "about"),
		in.Field("收到日期", "received"),
		in.Field("相关采购项目", "purchase"),
	), nil
}
