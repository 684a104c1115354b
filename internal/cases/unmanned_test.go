package cases

import (
	"testing"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
)

func TestTheRecordSaysWhyNobodyCouldActOnATask(t *testing.T) {
	t.Parallel()
	const either = "东街的办公室岗位空缺或账号停用"
	disabled := func(w *workplace) { w.Disabled = []string{"li"} }
	holds := func(from, to string) func(*workplace) {
		return func(w *workplace) { w.Posts[1].From, w.Posts[1].To = from, to }
	}
	rule := serviceRuleOf(t, func(w *workplace) (string, error) {
		event := w.Events[len(w.Events)-1]
		return w.service.SpecifyUnmannedCause(t.Context(), Loaded{Case: w.Case, Tasks: w.Tasks}, event, either)
	}, func(w *workplace) {
		w.Review().Holder.UnitName, w.Review().Holder.RoleName = "东街", "办公室"
		w.Log(procedure.TaskUnmanned, procedure.SystemEngine, procedure.Tasked{Task: w.Review().ID, Text: either})
	})

	rule.gives("东街的办公室岗位空缺", "the holder had left", holds("2026-01-01", "2026-10-13"))
	rule.gives("东街的办公室岗位空缺", "he had not yet come", holds("2026-10-15", ""))
	rule.gives("东街的办公室账号已停用", "he held the post on that day", holds("2026-10-14", "2026-10-14"), disabled)
	rule.gives(either, "he can act again")
	rule.gives(either, "a colleague can", disabled, func(w *workplace) {
		w.Appoint("wang", "street", procedure.StreetOffice)
	})
	rule.gives("东街的办公室账号已停用", "the task has moved since", disabled, func(w *workplace) {
		w.Review().Seat, w.Review().Holder = new(w.Review().Holder), casestest.StreetHead()
	})
	rule.gives(either, "the case has ended", disabled, grantIsCompleted)
	rule.gives(either, "the task is unknown", disabled, func(w *workplace) { w.Tasks = nil })
	rule.gives(either, "another event", disabled, func(w *workplace) { w.Events[2].Type = procedure.TaskReminded })
}

func TestWhenATaskWaitsForADisabledAccount(t *testing.T) {
	t.Parallel()
	rule := serviceRuleOf(t, func(w *workplace) (bool, error) {
		return w.service.hasOnlyDisabledHolders(t.Context(), *w.Review())
	}, func(w *workplace) { w.Review().Unmanned, w.Disabled = true, []string{"li"} })

	rule.gives(true, "its only holder is disabled")
	rule.gives(false, "its post is vacant", func(w *workplace) { w.Dismiss("li") })
	rule.gives(false, "he is enabled again", func(w *workplace) { w.Disabled = nil })
	rule.gives(false, "it is not marked yet", func(w *workplace) { w.Review().Unmanned = false })
}
