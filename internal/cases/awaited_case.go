package cases

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/cases/standing"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Awaiting is what the head of a case's page needs in order to name the people for whom the case waits.
type Awaiting struct {
	Tasks   []string `json:"tasks,omitempty" doc:"the ids of the open tasks for which the case waits, the most pressing first"`
	IsWhole bool     `json:"whole,omitempty" doc:"whether these tasks and the remarks say all that the case's sentence says; not so while a clock is paused, for example"`
	Remarks string   `json:"remarks,omitempty" doc:"the part of the case's sentence that is not about these tasks; only with whole"`
}

// describeAwaiting returns the tasks for which the case waits. That of a suspended case has none.
func (loaded Loaded) describeAwaiting(waits []record.Wait) Awaiting {
	tasks := slicex.Filter(loaded.Tasks, loaded.Standing().WaitsForTask)
	if len(tasks) == 0 || loaded.Case.Suspended != nil {
		return Awaiting{}
	}

	slices.SortStableFunc(tasks, func(a, b record.Task) int {
		return cmp.Or(loaded.rankAwaited(a)-loaded.rankAwaited(b), standing.CompareTasksByDue(a, b))
	})
	a := Awaiting{Tasks: slicex.Map(tasks, func(t record.Task) string { return t.ID })}

	isPaused := slices.ContainsFunc(loaded.deadlines, func(d record.Deadline) bool { return d.State == "paused" })
	if isPaused || !loaded.Case.State.Open() || loaded.Case.WithdrawnAt != nil || loaded.Proc.AtOnce {
		return a
	}

	var said wording.Sentence
	ofParties := slicex.Filter(loaded.Standing().ListOpenWaits(waits), func(w procedure.Waiting) bool {
		return w.AwaitedParty != "" && w.AwaitedParty != procedure.Time
	})
	if len(ofParties) > 0 {
		said = wording.Situation{Now: loaded.Now, State: procedure.Running, Waits: ofParties}.Say()
		said.Text = strings.Replace(said.Text, "当前等待", "同时等待", 1)
	}

	said = loaded.withClerkNote(loaded.withLapseNote(standing.WithWaitNotes(said, loaded.Proc, waits), loaded.Now))
	a.IsWhole, a.Remarks = true, said.Text
	return a
}

// rankAwaited orders tasks for the head: late ones and those of other systems, the user's own, the others, and last
// those that wait for another.
func (loaded Loaded) rankAwaited(t record.Task) int {
	switch {
	case t.State == record.TaskBlocked:
		return 3
	case t.Card == procedure.CardRed, t.Holder.Role == procedure.Service:
		return 0
	case loaded.HoldsTask(t):
		return 1
	}
	return 2
}
