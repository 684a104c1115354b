package convention

import (
	"context"

	"gongzhi/internal/procedure"
)

// describeMatter says why a convention is made or revised, who votes on it, and how they voted. While another
// meeting is to come, it leaves out the figures of the last one.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	facts := []procedure.MatterFact{in.Filer("社区"), in.Field("表决主体", "body")}
	if in.HasLastPassed(Assembly.Name, Draft.Name) {
		facts = append(facts,
			in.Field("会议日期", "held"), in.Count("到会", "present", "人"), in.Count("同意", "yes", "人"))
	}
	return procedure.NewMatter(in.Field("", "why"), facts...), nil
}
