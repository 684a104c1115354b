package notify

import (
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file tells the units that have accepted work that its first day has come.

// reachedWait returns the wait that the event WaitClosed has ended, and whether it has lasted until its day. The timer
// of a clock that runs fast can fire a moment early.
func reachedWait(e procedure.Event) (w procedure.Waiting, isReached bool) {
	if json.Unmarshal(e.Data, &w) != nil || w.Until == nil {
		return w, false
	}
	return w, w.Until.Sub(e.At) < ownActWithin
}

// reportStart returns a message to each unit that has accepted the work, if e ends the wait for its beginning. There is
// none if the work begins with an answer, because that answer is the acceptance.
func (s CaseState) reportStart(e procedure.Event) []Message {
	w, isReached := reachedWait(e)
	_, isBeginning := s.Procedure.Beginnings[w.What]
	if !isReached || !isBeginning || len(s.lastActors(e)) > 0 {
		return nil
	}

	var accepters []procedure.Holder
	for _, t := range s.Tasks {
		hasAccepted := s.handsOutWork(t) && t.State == record.TaskDone && t.Answer == s.Procedure.WorkAcceptance.Answer
		if hasAccepted && t.Added == "" {
			accepters = record.AppendOnce(accepters, t.Post())
		}
	}

	m := newMessage(e, s.Case)
	m.Kind = Update
	m.Subject = "本单位承接"
	m.Remark = "该事项自 " + calendar.DateOf(*w.Until).Long() + "起开始执行，工作内容和报送要求见办件"
	return addressTo(m, accepters)
}
