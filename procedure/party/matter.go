package party

import (
	"context"
	"fmt"

	"gongzhi/procedure"
)

// describeMatter says which Party committee is elected, when, and who leads it.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	line := procedure.MatterFact{
		Text: fmt.Sprintf("%s党员大会选举第 %d 届党组织的委员，再选出书记。", in.Text("community"), in.Number("term")),
	}
	return procedure.NewMatter(
		line,
		in.Field("书记", "secretary"),
		in.Field("副书记", "deputies"),
		in.Field("党员大会", "day"),
		in.Count("委员名额", "seats", "名"),
		in.Count("候选人", "people", "人"),
		in.Filer("发起单位"),
	), nil
}
