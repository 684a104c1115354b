package notify

import (
	"encoding/json"
	"slices"
	"time"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// executionStart returns when the work was first handed to a unit, or else when the case went into execution, or nil if it never did.
func (s CaseState) executionStart() (*time.Time, error) {
	for _, t := range s.Tasks {
		if s.Procedure.Bears != nil && t.Stage == s.Procedure.Bears.Stage {
			return &t.OpenedAt, nil
		}
	}
	phases, err := s.Earlier(procedure.CasePhased)
	if err != nil {
		return nil, err
	}
	for _, e := range phases {
		var p procedure.Phased
		if err := json.Unmarshal(e.Data, &p); err != nil {
			return nil, err
		}
		if p.State == procedure.Executing {
			return &e.At, nil
		}
	}
	return nil, nil
}

// reportEndOfExecution returns the messages that tell the holders of execution tasks that the execution has ended. The post that accepted
// the case also gets the result, with the holders who let a task lapse. The applicant gets the message Closed.
func (s CaseState) reportEndOfExecution(e procedure.Event) ([]Message, error) {
	start, err := s.executionStart()
	if err != nil || start == nil {
		return nil, err
	}
	m := newMessage(e, s.Case)
	m.Source += ".ended"
	m.Kind, m.Except = Ended, append(s.lastActors(e), s.Case.Initiator)
	m.Remark = s.resultText()
	var holders []procedure.Holder
	var silent []string
	for _, t := range s.Tasks {
		if t.OpenedAt.Before(*start) {
			continue
		}
		holders = append(holders, t.Holder)
		if t.ClosedFor() == procedure.DropSilent {
			silent = record.AppendOnce(silent, t.Holder.Title())
		}
	}
	var list []Message
	add := func(m Message, to procedure.Holder) {
		told := slices.ContainsFunc(list, func(other Message) bool { return other.To.IsSame(to) })
		if !told && !isApplicant(to, s.Case) && !to.IsMissing() && to.Role != procedure.Service {
			m.To = to
			list = append(list, m)
		}
	}
	if first := slices.IndexFunc(s.Tasks, func(t record.Task) bool { return t.OpenedAt.Before(*start) && s.passesReview(t) }); first >= 0 {
		summary := m
		if len(silent) > 0 {
			summary.Remark += "。执行中，" + listNames(silent) + "有过逾期未反馈"
		}
		add(summary, s.Tasks[first].Holder)
	}
	m.Remark = "这件事的待办不用再办"
	if s.Case.State != procedure.Completed {
		m.Remark = s.Procedure.Ending(s.Case.State) + "。" + m.Remark
	}
	for _, h := range holders {
		add(m, h)
	}
	return list, nil
}
