package cases

import (
	"testing"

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
			desk, err := w.service.Desk(w.as(t, user), grantNumber)
			for _, open := range desk.Tasks {
				tasks = append(tasks, task{isMine: open.Mine, refused: len(open.Refused)})
			}
			return tasks, err
		}, func(w *workplace) { w.review().Options = w.review().Options[:2] })
	}

	by("li").gives([]task{{isMine: true}}, "the holder")
	by("li").gives([]task{{isMine: true, refused: 2}}, "a party", func(w *workplace) {
		w.nameParty(procedure.Party{User: "li"})
	})
	by("zhao").gives([]task{{}}, "another post")
	by("li").gives(nil, "the task is answered", reviewIsDone)
}
