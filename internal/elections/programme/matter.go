package programme

import (
	"context"

	"gongzhi/internal/procedure"
)

// describeMatter says which bodies are elected. It names neither communities nor days, because each election can be
// moved or withdrawn in its own case.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	line := procedure.MatterFact{Text: "各社区的选举分别办理，日期和进度以各社区的办件为准。"}
	return procedure.NewMatter(line, in.Field("换届范围", "parts"), in.Filer("部署单位")), nil
}
