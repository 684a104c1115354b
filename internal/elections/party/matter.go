package party

import (
	"context"
	"fmt"

	"gongzhi/internal/procedure"
)

// describeMatter says which Party committee is elected, when, and who leads it. It names no leaders while they
// or the members are being elected again.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	line := procedure.MatterFact{
		Text: fmt.Sprintf("%s党员大会选举第 %d 届党组织的委员，再选出书记。", in.Text("community"), in.Number("term")),
	}

	var secretary, deputies procedure.MatterFact
	if !in.IsAt(Assembly.Name) && !in.IsAt(Session.Name) {
		secretary = in.Field("书记", "secretary")
		deputies = in.Field("副书记", "deputies")
	}

	return procedure.NewMatter(
		line,
		secretary,
		deputies,
		in.Field("党员大会", chooseMeetingDay(in)),
		in.Count("委员名额", "seats", "名"),
		in.Filer("发起单位"),
	), nil
}

// chooseMeetingDay returns the field with the day of the members' meeting. That is the day on which it was held, unless
// it is still to come, or has failed and was moved to a later day.
func chooseMeetingDay(in procedure.MatterSource) string {
	held := in.Day("held")
	wasMovedSince := !in.LeftOn[MoveDay.Name].Before(held) && in.Day("day").After(held)
	if held.IsZero() || (wasMovedSince && !in.HasLastPassed(Assembly.Name)) {
		return "day"
	}
	return "held"
}
