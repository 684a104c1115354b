package revision

import (
	"context"

	"gongzhi/procedure"
)

// describeMatter says why the list is revised, and how many of its items.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	return procedure.NewMatter(in.Field("", "why"), in.Count("调整事项", "changes", "项"), in.Filer("提出单位")), nil
}
