package store

import (
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// addEscalation collects m, the message of the report e, for each of those who are told. task looks up a task by id.
func (o *outbox) addEscalation(m notify.Message, e procedure.Event, task func(id string) (record.Task, error)) error {
	t, err := task(m.Task)
	if err != nil || IsReportToSelf(e, t.Holder) {
		return err
	}

	for _, m.To = range PayloadOf[procedure.Reminded](e).Told(e) {
		o.add(m)
	}
	return nil
}
