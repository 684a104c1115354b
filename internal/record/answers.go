package record

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
)

// StageAnswer is an answer at a stage, with its event.
type StageAnswer struct {
	procedure.Answered
	Event procedure.Event
}

// DecisiveAnswers returns the answers that decided a stage the last time that the case left it, without those that
// were taken back. If some match the stage's result, it returns only those. It leaves out the answers of extra
// signers and helpers, whom it finds in tasks.
func DecisiveAnswers(events []procedure.Event, stage string, tasks []Task) (ended []StageAnswer) {
	var open []StageAnswer
	for _, e := range events {
		var a procedure.Answered // the other two payloads have the members that are read of them
		if !slices.Contains([]procedure.EventType{
			procedure.TaskAnswered, procedure.TaskReopened, procedure.StageLeft,
		}, e.Type) ||
			json.Unmarshal(e.Data, &a) != nil {
			continue
		}

		open = slices.DeleteFunc(open, func(old StageAnswer) bool { return old.Task == a.Task })
		switch {
		case a.Stage != stage:
		case e.Type == procedure.StageLeft && len(open) == 0:
			// This is another unit's parallel visit to the stage, which the refusal of one unit has ended.
		case e.Type == procedure.StageLeft:
			prevailed := slices.DeleteFunc(slices.Clone(open), func(o StageAnswer) bool { return o.Answer != a.Answer })
			ended, open = open, nil
			if len(prevailed) > 0 {
				ended = prevailed
			}
		case !slices.ContainsFunc(tasks, func(t Task) bool { return t.ID == a.Task && t.Added != "" }):
			open = append(open, StageAnswer{a, e})
		}
	}
	return ended
}
