package cases

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// alsoFor returns, by task id, the other units for which the person who answered a task has answered in the same segment. Somebody with
// posts in a street and a community may give both opinions of a consultation, and readers must not take them for two people's.
func (m Loaded) alsoFor() map[string][]string {
	type key struct{ user, segment string }
	answered := map[key][]record.Task{}
	for _, t := range m.Tasks {
		if stage, _ := m.proc.Stage(t.Stage); t.State == record.TaskDone && t.ActorUser != "" {
			k := key{t.ActorUser, stage.Segment}
			answered[k] = append(answered[k], t)
		}
	}
	units := map[string][]string{}
	for _, tasks := range answered {
		for _, t := range tasks {
			for _, other := range tasks {
				if h := other.Holder; h.Unit != t.Holder.Unit && !slices.Contains(units[t.ID], h.UnitName) {
					units[t.ID] = append(units[t.ID], h.UnitName)
				}
			}
		}
	}
	return units
}

// answeredTask returns the id of the task that an event answers, or nothing.
func answeredTask(e procedure.Event) string {
	var p procedure.Tasked
	if e.Type != procedure.TaskAnswered || json.Unmarshal(e.Data, &p) != nil {
		return ""
	}
	return p.Task
}
