package store

import (
	"context"
	"fmt"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/visibility"
)

// Task returns a task of a case that the scope sees. It returns CodeTask both for an invisible and for an unknown one.
func (r *Reader) Task(ctx context.Context, s record.Scope, id string) (record.Task, error) {
	c := visibility.To(s, projection.TasksTable, "case_number")
	return db.Get(r.db.Read(ctx).Where("id = ?", id).Where(c.SQL(), c.Args()...), "the task",
		db.NotFound(CodeTask, "未找到该待办，或您无权查看"), r.DecodeTaskRow)
}

// decodeTask decodes a task and fills in the present name of its procedure.
func (r *Reader) decodeTask(number, body string) (record.Task, error) {
	t, err := projection.DecodeOfCase[record.Task](number, body)
	t.KindName = r.KindName(t.Kind)
	return t, err
}

// DecodeTaskRow decodes a task and fills in the present name of its procedure.
func (r *Reader) DecodeTaskRow(row projection.TaskRow) (record.Task, error) {
	return r.decodeTask(row.CaseNumber, row.Body)
}

// CaseTasks returns all tasks of a case, in the order they were opened.
func (r *Reader) CaseTasks(ctx context.Context, number string) ([]record.Task, error) {
	q := r.db.Read(ctx).Where("case_number = ?", number).Order("opened_seq")
	return db.List(q, "the tasks of the case", r.DecodeTaskRow)
}

// KindsOfCases finds the procedures of cases by their numbers.
func (r *Reader) KindsOfCases(ctx context.Context, numbers []string) (map[string]procedure.Kind, error) {
	if len(numbers) == 0 {
		return nil, nil
	}
	var rows []projection.CaseRow
	err := r.db.Read(ctx).Select("number", "kind").Where("number IN ?", numbers).Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read kinds: %w", err)
	}
	return slicex.Index(rows, func(row projection.CaseRow) (string, procedure.Kind) {
		return row.Number, procedure.Kind(row.Kind)
	}), nil
}

// NextDue returns the earliest deadline of an open task, or end of an open wait, after a moment of case time; false
// if there is none.
func (r *Reader) NextDue(ctx context.Context, after time.Time) (time.Time, bool, error) {
	next := db.Never
	for table, column := range map[string]string{projection.TasksTable: "due", projection.WaitsTable: "until"} {
		var first *int64
		err := r.db.Read(ctx).Table(table).Select("min("+column+")").
			Where("open = ? AND "+column+" > ? AND "+column+" < ?", true, db.Micros(after), db.Never).Scan(&first).Error
		if err != nil {
			return time.Time{}, false, fmt.Errorf("read the next deadline: %w", err)
		}
		if first != nil {
			next = min(next, *first)
		}
	}

	if next == db.Never {
		return time.Time{}, false, nil
	}
	return db.Moment(next), true, nil
}
