package grant

import (
	"context"
	"fmt"

	"gongzhi/internal/procedure"
)

// describeMatter says who calls for projects, with how much money, and until when.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	line := procedure.MatterFact{
		Text: fmt.Sprintf("%s就社区的 %d 项需求向社会组织征集项目，择优资助。", in.Applicant, in.Number("needs")),
	}

	var expected procedure.MatterFact
	if in.Number("proposals") == 0 { // the proposals then decide how many projects are funded
		expected = in.Count("预计资助", "expected", "个")
	}

	return procedure.NewMatter(
		line,
		in.Field("总预算", "budget"),
		in.Field("单项资助上限", "ceiling"),
		in.Period("项目时间", "from", "until"),
		in.Field("申报截止", "last"),
		expected,
	), nil
}
