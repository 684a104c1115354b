package store

import (
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// isOpenedByAnswer reports whether c is a poll that its initiator started personally, by answering a task in the parent
// case. It only checks that a task of the parent offers such an answer, because the answer itself may be stored after
// the poll's first events.
func isOpenedByAnswer(tx *gorm.DB, c record.Case, p procedure.Procedure) (bool, error) {
	if c.Parent == "" || p.Board != voting.Polls {
		return false, nil
	}
	tasks, err := db.Bodies[record.Task](db.Fresh(tx).Table(projection.TasksTable).Where("case_number = ?", c.Parent),
		"the tasks of a parent")
	opensIt := func(o procedure.Option) bool { return o.Opens != nil && o.Opens.Kind == c.Kind }
	return slices.ContainsFunc(tasks, func(t record.Task) bool {
		return slices.ContainsFunc(t.Options, opensIt)
	}), err
}
