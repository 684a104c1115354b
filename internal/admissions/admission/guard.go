package admission

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// RefusedAnswers returns the answers that cannot be given now, with the reason. It only stops the joint meeting from
// admitting work (Agree at Decision) whose last day has passed. Emergency work is exempt, because it has been done by
// then and is admitted with its true dates.
func (i intake) RefusedAnswers(
	ctx context.Context, number, stage string, now time.Time,
) (map[procedure.Answer]*procedure.Error, error) {
	if stage != Decision.Name {
		return nil, nil
	}
	_, form, err := i.loadFiledForm(ctx, number)
	if err != nil || form.Urgent || form.End.IsZero() || !calendar.DateOf(now).After(form.End) {
		return nil, err
	}
	refusal := procedure.Errorf(procedure.Conflict, "admission.expired",
		"申请的结束日期%s已过，无法按原申请准入。仍需开展的，请选择「附条件准入」并重新确定起止日期；不再开展的，请选择「不予准入」。"+
			"会议在结束前已准入的，由准入办按会议日期登记。",
		form.End.Long())
	return map[procedure.Answer]*procedure.Error{procedure.Agree: refusal}, nil
}
