package cases

import (
	"testing"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
)

func TestTheDeskListsTheOpenTasksAndWhatTheHolderCannotAnswer(t *testing.T) {
	t.Parallel()
	type task struct {
		isMine  bool
		refused int
	}
	by := func(user string) workplaceRule[[]task] {
		return serviceRuleOf(t, func(w *workplace) (tasks []task, _ error) {
			desk, err := w.service.Desk(w.As(t, user), casestest.GrantNumber)
			for _, open := range desk.Tasks {
				tasks = append(tasks, task{isMine: open.Mine, refused: len(open.Refused)})
			}
			return tasks, err
		}, func(w *workplace) { w.Review().Options = w.Review().Options[:2] })
	}

	by("li").gives([]task{{isMine: true}}, "the holder")
	by("li").gives([]task{{isMine: true, refused: 2}}, "a party", func(w *workplace) {
		w.NameParty(procedure.Party{User: "li"})
	})
	by("zhao").gives([]task{{}}, "another post")
	by("li").gives(nil, "the task is answered", reviewIsDone)
}
