package programme

import (
	"context"
	"fmt"

	"gongzhi/procedure"
)

// describeMatter says which communities elect, and on which days.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	line := procedure.MatterFact{
		Text: fmt.Sprintf("%s部署 %d 个社区换届，各社区的选举分别办理。", in.Applicant, in.Number("communities")),
	}
	return procedure.NewMatter(
		line,
		in.Field("社区", "communities"),
		in.Field("换届范围", "parts"),
		in.Field("党员大会", "party_day"),
		in.Field("居委会选举日", "day"),
	), nil
}
