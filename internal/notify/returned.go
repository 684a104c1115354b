package notify

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file notifies the people who lose a task because an operator has sent its case back to an earlier stage
// (退回到环节). The return is recorded as the operator's answer to one task, and the other tasks that were opened
// with it (its round) close as after any answer. Only the tasks of parallel rounds are closed with
// procedure.WhyOperatorReturned.

// findReturnedTask returns the task of a TaskAnswered event, if an operator has returned it in its holder's place.
func (s CaseState) findReturnedTask(e procedure.Event) (t record.Task, found bool, err error) {
	var p procedure.Answered
	if err := json.Unmarshal(e.Data, &p); err != nil {
		return t, false, err
	}
	isByOperator := e.Actor.Role == procedure.Operator && !p.Holder.IsHeldBy(e.Actor)
	if !isByOperator || p.Answer != procedure.Return {
		return t, false, nil
	}
	t, found = s.findTask(p.Task)
	return t, found, nil
}

// reportReturnedTask tells the holder of a task that an operator has returned it.
func (s CaseState) reportReturnedTask(e procedure.Event) ([]Message, error) {
	t, found, err := s.findReturnedTask(e)
	if !found {
		return nil, err
	}
	return s.reportTakenAway(e, t, procedure.WhyOperatorReturned), nil
}

// reportFellowOfReturnedTask tells the holder of the task that e closes, if an operator has returned another
// task of its round.
func (s CaseState) reportFellowOfReturnedTask(e procedure.Event, id string) ([]Message, error) {
	closed, _ := s.findTask(id)
	endedRound := func(t record.Task) bool {
		isSameRound := t.Stage == closed.Stage && t.Round == closed.Round && t.Lane == closed.Lane
		return isSameRound && t.Answer == procedure.Return
	}
	if !slices.ContainsFunc(s.Tasks, endedRound) {
		return nil, nil
	}

	answers, err := s.Earlier(procedure.TaskAnswered)
	if err != nil || len(answers) == 0 {
		return nil, err
	}
	returned, found, err := s.findReturnedTask(answers[len(answers)-1])
	if !found || !endedRound(returned) {
		return nil, err
	}

	return s.reportTakenAway(e, closed, procedure.WhyOperatorReturned), nil
}

func (s CaseState) findTask(id string) (record.Task, bool) {
	i := slices.IndexFunc(s.Tasks, func(t record.Task) bool { return t.ID == id })
	if i < 0 {
		return record.Task{}, false
	}
	return s.Tasks[i], true
}
