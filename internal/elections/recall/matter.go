package recall

import (
	"context"

	"gongzhi/internal/procedure"
)

// describeMatter says whose recall is demanded, why, by how many, and when the vote is.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	day := in.Field("重新投票日", "next")
	if day.Text == "" {
		day = in.Field("投票日", "day")
	}

	return procedure.NewMatter(
		in.Field("", "reasons"),
		in.Field("罢免对象", "people"),
		in.Field("社区", "community"),
		in.Count("联名人数", "signed", "人"),
		in.Field("收到日期", "received"),
		day,
	), nil
}
