package store

import (
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/projection"
)

// addEscalation collects m, the message of the report e, for each of those who are told. task looks up a task by id.
func (o *outbox) addEscalation(m notify.Message, e procedure.Event, task func(id string) (record.Task, error)) error {
	t, err := task(m.Task)
	if err != nil || projection.IsReportToSelf(e, t.Holder) {
		return err
	}

	for _, m.To = range procedure.PayloadOf[procedure.Reminded](e).Told(e) {
		o.add(m)
	}
	return nil
}
