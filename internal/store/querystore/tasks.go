package querystore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/unittable"
	"gongzhi/internal/store/visibility"
)

// taskOrders are the orders of the boxes; the empty box holds every task that the scope sees.
var taskOrders = map[record.TaskBox]taskOrder{
	record.BoxTodo:    {db.Ascending("tasks.todo", "due", "id"), dueSortKey},
	record.BoxOverdue: {db.Ascending("tasks.overdue", "due", "id"), dueSortKey},
	record.BoxDone: {
		db.Descending("tasks.done", "closed_at", "id"),
		func(t projection.TaskRow) int64 { return t.ClosedAt },
	},
	"": {db.Ascending("tasks", "due", "id"), dueSortKey},
}

type taskOrder struct {
	db.Order[int64]
	key func(projection.TaskRow) int64
}

func dueSortKey(t projection.TaskRow) int64 { return t.Due }

// taskOrderOf returns the sort order that f asks for; answered tasks ignore f.Sort. It refuses an
// unknown f.Box or f.Sort.
func taskOrderOf(f record.TaskFilter) (taskOrder, error) {
	o, ok := taskOrders[f.Box]
	switch {
	case !ok:
		return o, db.Invalid(store.CodeFilter, "待办分类 %.40q 无效：应为 todo、done 或 overdue", f.Box)
	case f.Sort == "" || f.Sort == "due" || f.Box == record.BoxDone:
		return o, nil
	case f.Sort == "opened":
		return taskOrder{
			db.Descending("tasks."+string(f.Box)+".opened", "opened_at", "id"),
			func(t projection.TaskRow) int64 { return t.OpenedAt },
		}, nil
	}
	return o, db.Invalid(store.CodeFilter, "排序方式 %.40q 无效：应为 due 或 opened", f.Sort)
}

// Tasks returns a page of the tasks in the list that f.Box names: the open tasks assigned to the scope (待办), those
// that its users answered (已办), or the overdue ones, which have a "red card", in all cases that it sees (超期). An
// empty f.Box selects all tasks of the cases that the scope sees.
func (r *Reader) Tasks(ctx context.Context, s record.Scope, f record.TaskFilter) (record.Page[record.Task], error) {
	var page record.Page[record.Task]
	o, err := taskOrderOf(f)
	if err != nil {
		return page, err
	}

	q, err := filterTasks(r.db.Read(ctx).Model(&projection.TaskRow{}), f)
	if err != nil {
		return page, err
	}
	if f.Due != "" { // a suspended task shows no card and no day
		q = q.Where(r.isRunning("case_number"))
	}
	if f.Others && f.Box != record.BoxOverdue {
		if q, err = r.limitToOthers(ctx, q, s); err != nil {
			return page, err
		}
	}
	q, limit, err := o.Page(q, f.After, f.Limit)
	if err != nil {
		return page, err
	}

	switch f.Box {
	case record.BoxTodo:
		var todo []db.Condition
		todo, err = r.todoConditions(ctx, s)
		q = o.Sorted(db.UnionOfPages(q, todo)).Limit(limit + 1)
	case record.BoxDone:
		q, err = r.limitToAnswered(q, s, f, o, limit)
	case record.BoxOverdue:
		q, err = r.limitToOverdue(ctx, q, s, f)
	default:
		q = visibility.LimitToScope(q, s, projection.TasksTable, "case_number")
	}

	if err != nil {
		return page, err
	}
	var rows []projection.TaskRow
	if err := q.Find(&rows).Error; err != nil {
		return page, fmt.Errorf("read tasks: %w", err)
	}

	rows, page.Next = db.Cut(o.Order, rows, limit, func(t projection.TaskRow) (int64, string) { return o.key(t), t.ID })
	page.Items = r.decodeListedTasks(ctx, rows)
	return page, errors.Join(
		r.fillApplicants(ctx, page.Items),
		r.fillGists(ctx, page.Items),
		r.showPresentHolderNames(ctx, page.Items),
	)
}

// limitToOverdue limits q to the tasks of BoxOverdue. With f.Others these are one task for each case that others make
// late (他人超期): the one that was due first.
func (r *Reader) limitToOverdue(
	ctx context.Context, q *gorm.DB, s record.Scope, f record.TaskFilter,
) (*gorm.DB, error) {
	if !f.Others {
		c := overdueCondition(s)
		return q.Where(c.SQL(), c.Args()...), nil
	}

	late := r.lateTasks("id", f.Now)
	seen := db.Where("id IN ("+late.SQL()+")", late.Args()...).
		And(visibility.To(s, projection.TasksTable, "case_number"))
	ofOthers, err := r.limitToOthers(
		ctx,
		r.db.Read(ctx).Table(projection.TasksTable).Where(seen.SQL(), seen.Args()...),
		s,
	)
	if err != nil {
		return nil, err
	}

	ranked := ofOthers.Select("id, row_number() OVER (PARTITION BY case_number ORDER BY due, id) AS place")
	return q.Where("id IN (SELECT id FROM (?) AS ranked WHERE place = 1)", ranked), nil
}

// limitToOthers leaves out of q the tasks that are on the scope's own list (待办), those of suspended cases, and those
// that it does not follow. It follows the tasks of the units whose cases it sees, and all tasks of the cases that it
// has filed. So a street does not follow another street's tasks in a case that runs in both.
func (r *Reader) limitToOthers(ctx context.Context, q *gorm.DB, s record.Scope) (*gorm.DB, error) {
	mine, err := r.todoConditions(ctx, s)
	if err != nil {
		return nil, err
	}
	own := db.UnionOfRows("id", projection.TasksTable, mine)

	following := slices.Clone(s)
	for i, g := range following {
		following[i].OverseesKinds = len(g.Kinds) > 0
	}
	filed := db.Where("cases WHERE cases.number = tasks.case_number").
		And(visibility.AnyOwner(visibility.FilersOf(s), projection.CasesTable))
	followed := db.Either(
		[]db.Condition{isOwnWork(following, "holder_unit", "tasks.case_number", ""), db.Exists(filed)},
	)

	c := db.Where("id NOT IN (SELECT id FROM "+own.SQL()+")", own.Args()...).And(followed)
	return q.Where(c.SQL(), c.Args()...).Where(r.isRunning("case_number")), nil
}

// fillApplicants sets Task.Applicant to the name of the unit that filed each task's case.
func (r *Reader) fillApplicants(ctx context.Context, tasks []record.Task) error {
	numbers := db.Map(tasks, func(t record.Task) string { return t.Case })
	var rows []struct {
		Number, Name, Former string
		Open                 bool
		ChangedAt            int64
	}

	err := r.db.Read(ctx).Table(projection.CasesTable).
		Select("cases.number, cases.open, cases.changed_at, units.name, units.former").
		Joins("JOIN units ON units.code = cases.unit").
		Where("cases.number IN ?", numbers).
		Scan(&rows).Error
	if err != nil {
		return fmt.Errorf("read who filed the cases: %w", err)
	}

	units := make(map[string]string, len(rows))
	for _, row := range rows {
		var closed *time.Time
		if !row.Open {
			closed = new(db.Moment(row.ChangedAt))
		}
		if units[row.Number], err = (unittable.Row{Name: row.Name, Former: row.Former}).NameInCase(closed); err != nil {
			return err
		}
	}

	for i := range tasks {
		tasks[i].Applicant = units[tasks[i].Case]
	}
	return nil
}

// overdueCondition selects the open tasks that have a red card, in all cases that a scope sees.
func overdueCondition(s record.Scope) db.Condition {
	return db.Where("open = TRUE AND card = 'red'").And(visibility.To(s, projection.TasksTable, "case_number"))
}

// maxTaskCases is the number of cases up to which a filter of 已办 reads the tasks of these cases, rather than those of
// the scope's people.
const maxTaskCases = 2500

// limitToAnswered limits the query page, which has order o and size limit, to the tasks answered by or for the
// users of a scope.
func (r *Reader) limitToAnswered(
	page *gorm.DB, s record.Scope, f record.TaskFilter, o taskOrder, limit int,
) (*gorm.DB, error) {
	var sets []db.Condition
	if f.Case != "" {
		sets = append(sets, projection.CasesWhere(db.Where("number = ?", f.Case)))
	}
	if words := record.SearchWords(f.Text); len(words) > 0 {
		sets = append(sets, r.core.FullTextCandidates(words...))
	}
	if f.Kind != "" {
		sets = append(sets, r.casesOfKinds([]procedure.Kind{f.Kind}, db.Where("open = FALSE")))
	}

	set, few, err := intersectSmall(page, sets, maxTaskCases)
	if err != nil {
		return nil, err
	}

	mine := visibility.OwnerConditions(visibility.ActorsOf(s), projection.TasksTable, db.Where("state = 'done'"))
	if few { // CASE keeps the indexes of actors out of the plan
		c := db.Either(mine)
		candidates := db.Where("SELECT case_number AS candidate FROM ("+set.SQL()+") AS candidates", set.Args()...)
		return r.db.JoinByLookup(page, candidates, "candidate", projection.TasksTable, "case_number").
			Where("CASE WHEN "+c.SQL()+" THEN TRUE END", c.Args()...), nil
	}

	return o.Sorted(db.UnionOfPages(page, mine)).Limit(limit + 1), nil
}

// filterTasks adds f's case, text, kind and due conditions to q. It refuses an unknown f.Due, and
// "today" without f.Today.
func filterTasks(q *gorm.DB, f record.TaskFilter) (*gorm.DB, error) {
	if f.Case != "" {
		q = q.Where("case_number = ?", f.Case)
	}
	q = store.Containing(q, "search", f.Text)
	if f.Kind != "" {
		q = q.Where("EXISTS (SELECT 1 FROM cases WHERE number = case_number AND kind = ?)", string(f.Kind))
	}

	switch f.Due {
	case "":
	case "today":
		if f.Today == "" {
			return nil, db.Invalid(store.CodeFilter, "筛选今日到期须指定日期")
		}
		q = q.Where("day = ?", f.Today)
	case projection.Yellow, projection.Red:
		q = q.Where("card = ?", f.Due)
	default:
		return nil, db.Invalid(store.CodeFilter, "到期筛选 %.40q 无效：应为 today、yellow 或 red", f.Due)
	}

	return q, nil
}

// Copies lists copies (抄送) to the posts and people of a scope, newest first.
func (r *Reader) Copies(
	ctx context.Context, s record.Scope, unreadOnly bool, after string, limit int,
) (record.Page[record.Copy], error) {
	var page record.Page[record.Copy]
	o := db.Descending("copies", "at", "id")
	mine := visibility.OwnerConditions(visibility.HoldersOf(s, visibility.AnyRole), projection.CopiesTable,
		db.Where("unread = TRUE"))
	if !unreadOnly {
		mine = append(
			mine,
			visibility.OwnerConditions(visibility.HoldersOf(s, visibility.AnyRole), projection.CopiesTable,
				db.Where("unread = FALSE"))...)
	}

	q, limit, err := o.Page(r.db.Read(ctx).Model(&projection.CopyRow{}), after, limit)
	if err != nil {
		return page, err
	}
	var rows []projection.CopyRow
	if err := o.Sorted(db.UnionOfPages(q, mine)).Limit(limit + 1).Find(&rows).Error; err != nil {
		return page, fmt.Errorf("read copies: %w", err)
	}

	rows, page.Next = db.Cut(o, rows, limit, func(c projection.CopyRow) (int64, string) { return c.At, c.ID })
	numbers := db.Map(rows, func(c projection.CopyRow) string { return c.CaseNumber })
	kinds, err := r.core.KindsOfCases(ctx, numbers)
	if err != nil {
		return page, err
	}

	gists, err := r.core.ReadGists(r.db.Read(ctx), kinds)
	if err != nil {
		return page, err
	}

	page.Items, err = db.Convert(rows, func(row projection.CopyRow) (record.Copy, error) {
		c, err := projection.DecodeOfCase[record.Copy](row.CaseNumber, row.Body)
		if err != nil {
			c = record.Copy{ID: row.ID, Case: row.CaseNumber, CaseTitle: damage.Title, At: db.Moment(row.At)}
		}
		c.KindName = r.core.KindName(kinds[c.Case])
		c.Gist = gists[c.Case]
		return c, damage.Skip(ctx, err)
	})
	if err != nil {
		return page, err
	}

	return page, r.core.FillLaterReads(ctx, page.Items)
}
