package cases

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// OtherUnitsByTask returns, by task id, the other units for which the person who answered a task has also answered in
// the same phase (segment) of the case. Somebody who works in both a subdistrict office and a community may give the
// opinions of both, and readers must not take them for two people's.
func (loaded Loaded) OtherUnitsByTask() map[string][]string {
	type key struct{ user, segment string }
	keyOf := func(t record.Task) (_ key, answered bool) {
		stage, _ := loaded.Proc.Stage(t.Stage)
		return key{t.ActorUser, stage.Segment}, t.State == record.TaskDone && t.ActorUser != ""
	}

	holders := map[key][]procedure.Holder{}
	for _, t := range loaded.Tasks {
		if k, answered := keyOf(t); answered && !slices.Contains(holders[k], t.Holder) {
			holders[k] = append(holders[k], t.Holder)
		}
	}

	units := map[string][]string{}
	for _, t := range loaded.Tasks {
		k, answered := keyOf(t)
		if !answered {
			continue
		}
		for _, h := range holders[k] {
			if h.Unit != t.Holder.Unit && !slices.Contains(units[t.ID], h.UnitName) {
				units[t.ID] = append(units[t.ID], h.UnitName)
			}
		}
	}

	return units
}

// AnsweredTask returns the id of the task that e answers, or "" if e is not a TaskAnswered event.
func AnsweredTask(e procedure.Event) string {
	var p procedure.Tasked
	if e.Type != procedure.TaskAnswered || json.Unmarshal(e.Data, &p) != nil {
		return ""
	}
	return p.Task
}
