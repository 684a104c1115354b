package refusal

import (
	"context"

	"gongzhi/internal/procedure"
)

// describeMatter says what a community has refused, who demanded it, and why it was refused.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	line := in.Field("", "matter")
	line.Text = "社区拒绝承担：" + procedure.FullStop(line.Text)
	return procedure.NewMatter(
		line,
		in.Filer("提出拒绝的社区"),
		in.Field(assignerTitle, "department"),
		in.Field("布置日期", "demanded"),
		in.Field("拒绝理由", "reason"),
	), nil
}
