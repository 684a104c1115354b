package consent

import (
	"context"

	"gongzhi/internal/procedure"
)

// describeMatter says what is voted on, what it costs, where, and by which rule.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	return procedure.NewMatter(
		in.Field("", "question"),
		in.Field("费用", "cost"),
		in.Field("范围", "estate"),
		in.Field("计票单位", "counting"),
		in.Field("通过条件", "rule"),
		in.Filer("组织单位"),
	), nil
}
