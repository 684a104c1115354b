package querystore

import (
	"context"
	"slices"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/visibility"
)

// This file selects the tasks on a user's to-do list. Nobody may review their own application, so the list leaves out
// such tasks even if they are addressed to the user's post. A scope (what a reader may see) consists of grants, for the
// reader's own posts and for those of the people for whom the reader acts as a deputy.

// todoConditions returns the condition for the open tasks of each holder of a scope, without those that an applicant
// must leave to his colleagues.
func (r *Reader) todoConditions(ctx context.Context, s record.Scope) ([]db.Condition, error) {
	var list []db.Condition
	for _, g := range s {
		recused, err := r.findRecusedTasks(ctx, g)
		if err != nil {
			return nil, err
		}
		for _, c := range openTaskConditions(g) {
			if len(recused) > 0 {
				c = c.And(db.Where("id NOT IN ?", recused))
			}
			list = append(list, c)
		}
	}
	return list, nil
}

func openTaskConditions(g record.Grant) []db.Condition {
	return visibility.OwnerConditions(
		visibility.HoldersOf(record.Scope{g}, visibility.IsWritingRole),
		projection.TasksTable,
		db.Where("open = TRUE"),
	)
}

// findRecusedTasks returns the ids of a grant's open tasks from which its user is recused as the applicant. Damaged
// rows are left out, since signing in needs the counts; nobody can answer their tasks.
func (r *Reader) findRecusedTasks(ctx context.Context, g record.Grant) ([]string, error) {
	users := slices.Compact(visibility.GrantUsers(g))
	if len(users) != 1 {
		return nil, nil
	}

	isOwn := db.Where("open = TRUE AND initiator = ?", users[0])
	filed := db.UnionOfRows("number", projection.CasesTable,
		visibility.OwnerConditions(visibility.FilersOf(record.Scope{g}), projection.CasesTable, isOwn))
	held := db.Either(openTaskConditions(g))

	// The CASE expression stops the query planner from using the indexes on the holder columns.
	q := r.db.Read(ctx).
		Model(&projection.TaskRow{}).
		Where("case_number IN (SELECT number FROM "+filed.SQL()+")", filed.Args()...).
		Where("superseded = FALSE AND CASE WHEN "+held.SQL()+" THEN TRUE END", held.Args()...)
	tasks, err := projection.ListOfCases[record.Task](
		q.Select("case_number, body"),
		"the tasks in the user's own cases",
	)
	if len(tasks) == 0 {
		return nil, each.IgnoreBadItems(err)
	}

	numbers := db.Map(tasks, func(t record.Task) string { return t.Case })
	q = r.db.Read(ctx).Table(projection.CasesTable).Select("number AS case_number, body").Where("number IN ?", numbers)
	cases, err := projection.ListOfCases[projection.CaseDoc](q, "the user's own cases")
	if err := each.IgnoreBadItems(err); err != nil {
		return nil, err
	}

	var ids []string
	for _, c := range cases {
		p, err := r.core.ProcedureOfCase(r.db.Read(ctx), c)
		if err != nil {
			return nil, err
		}
		for _, t := range tasks {
			if p != nil && t.Case == c.Number && t.IsLeftToColleagues(c.Case, *p) {
				ids = append(ids, t.ID)
			}
		}
	}

	return ids, nil
}
