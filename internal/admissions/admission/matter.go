package admission

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// describeMatter says what the communities are to do, for whom, when, and for how much. Long-term work names the
// period of its amounts.
func describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	var period string
	if in.Text("end") == "" && in.Text("start") != "" {
		period = "（全期合计）"
	}

	return procedure.NewMatter(in.Field("", "content"),
		in.Filer("申请单位"), in.Field("涉及社区", "communities"), describeWorkingDays(in),
		in.Count("每社区工作量"+period, "person_days", "人·天"), in.Field("每社区经费"+period, "fen"),
	), nil
}

// describeWorkingDays returns the period of the work. A late publication puts off its start, and work that has begun
// ends with its case.
func describeWorkingDays(in procedure.MatterSource) procedure.MatterFact {
	form := Form{Start: in.Day("start"), End: in.Day("end"), Urgent: in.IsSet("urgent")}
	isPublished := in.HasLastPassed(Publication.Name, Supplement.Name, Decision.Name)

	var begun, ended calendar.Date
	if isPublished {
		begun = form.firstDayIfPublishedOn(in.LeftOn[Publication.Name])
	}
	if isPublished || form.Urgent {
		ended = in.ClosedOn
	}
	return in.PeriodWithin("工作时间", "start", "end", begun, ended)
}
