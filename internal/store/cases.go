package store

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/unittable"
	"gongzhi/internal/store/visibility"
)

// This file reads single cases. Most queries take a record.Scope, which says what the reader may see. A "desk"
// (record.Desk) is a case together with its tasks and stages.

// Case returns a case that the scope sees. It returns CodeCase both for an invisible and for an unknown one.
func (r *Reader) Case(ctx context.Context, s record.Scope, number string) (record.Case, error) {
	var body string
	var unit unittable.Row
	c := visibility.To(s, projection.CasesTable, "number")
	err := r.db.Read(ctx).Raw("SELECT body, "+filingUnit+" FROM cases WHERE number = ? AND "+c.SQL(),
		append([]any{number}, c.Args()...)...).Row().Scan(&body, &unit.Name, &unit.Former)
	if errors.Is(err, sql.ErrNoRows) {
		return record.Case{}, errNoCase(number)
	}
	if err != nil {
		return record.Case{}, fmt.Errorf("read the case: %w", err)
	}
	return r.DecodeCase(number, body, unit)
}

// filingUnit selects the name and the former names of the unit that filed a case.
const filingUnit = `coalesce((SELECT name FROM units WHERE code = cases.unit), '') AS unit_name,
	coalesce((SELECT former FROM units WHERE code = cases.unit), '') AS unit_former`

func errNoCase(number string) error {
	return db.NotFound(CodeCase, "未找到编号为 %.40s 的办件，或您无权查看", number)
}

// CaseDesk reads one snapshot of a case with its tasks and stages, each in the order in which they began. It returns
// CodeCase if the case is unknown or the scope does not see it.
func (r *Reader) CaseDesk(ctx context.Context, s record.Scope, number string) (record.Desk, error) {
	return r.readDesk(ctx, s, number, "")
}

// CurrentDesk is like CaseDesk, but leaves out superseded tasks: those of a stage that the case has since entered
// again. So it stays fast for a case that has repeated its stages many times.
func (r *Reader) CurrentDesk(ctx context.Context, s record.Scope, number string) (record.Desk, error) {
	return r.readDesk(ctx, s, number, " AND superseded = FALSE")
}

// HasSupersededTasks reports whether CurrentDesk leaves out at least n tasks of a case. It asks for the nth in the
// order of the index: for EXISTS or a count, PostgreSQL scans the table if the case has a large share of its rows.
func (r *Reader) HasSupersededTasks(ctx context.Context, number string, n int) (bool, error) {
	var nth []int64
	err := r.db.Read(ctx).Raw(`SELECT opened_seq FROM tasks WHERE case_number = ? AND superseded = TRUE
		ORDER BY opened_seq LIMIT 1 OFFSET ?`, number, n-1).Scan(&nth).Error
	return len(nth) > 0, db.Wrap(err, "look for superseded tasks")
}

// readDesk reads a case with its tasks and stages in one query. ofTasks is SQL that is appended to the
// condition on tasks.
func (r *Reader) readDesk(ctx context.Context, s record.Scope, number, ofTasks string) (record.Desk, error) {
	desk := record.Desk{Tasks: []record.Task{}, Stages: []record.Stage{}}
	c := visibility.To(s, projection.CasesTable, "number")
	found := false

	scan := func(rows *sql.Rows) error {
		var what, id, body string
		var seq int64
		var unit unittable.Row
		err := rows.Scan(&what, &seq, &id, &body, &unit.Name, &unit.Former)
		switch {
		case err != nil:
			return err
		case what == "case":
			found = true
			desk.Case, err = r.DecodeCase(number, body, unit)
		case !found: // the case comes first, if the scope sees it
			return errNoCase(number)
		case what == "task" || what == "superseded":
			if what == "superseded" {
				desk.Superseded = append(desk.Superseded, len(desk.Tasks))
			}
			var t record.Task
			t, err = r.decodeTask(number, body)
			if t.Unfinished() { // its unit may have been renamed since it was opened
				RenameNextHolder(&desk.Case, t.Holder, unit.Name)
				t.Holder = WithUnitName(t.Holder, unit.Name)
			} else if err == nil {
				err = setNameAtClosing(&t, unit)
			}
			desk.Tasks = append(desk.Tasks, t)
		default:
			var stage record.Stage
			stage, err = projection.DecodeOfCase[record.Stage](number, body)
			desk.Stages = append(desk.Stages, stage)
		}

		return err
	}

	err := db.Each(r.db.Read(ctx), scan, `SELECT 'case' AS what, 0 AS seq, number AS id, body, `+filingUnit+`
		FROM cases WHERE number = ? AND `+c.SQL()+`
		UNION ALL SELECT CASE WHEN superseded THEN 'superseded' ELSE 'task' END, opened_seq, id, body, `+holderNames+`
			FROM tasks WHERE case_number = ?`+ofTasks+`
		UNION ALL SELECT 'stage', seq, id, body, '', '' FROM stages WHERE case_number = ?
		ORDER BY seq, id`, append(append([]any{number}, c.Args()...), number, number))
	if err == nil && !found {
		err = errNoCase(number)
	}

	if err != nil {
		return record.Desk{}, fmt.Errorf("read the case with its tasks: %w", err)
	}
	return desk, nil
}

// DecodeCase decodes a case and fills in the names of its procedure and unit, and of an end for which its
// procedure has own words.
func (r *Reader) DecodeCase(number, body string, unit unittable.Row) (record.Case, error) {
	c, err := projection.DecodeOfCase[record.Case](number, body)
	if err != nil {
		return c, err
	}
	c = WithFormerEndCause(c)
	c.KindName = r.KindName(c.Kind)
	if p := r.BuiltInProcedure(c.Kind); p.Ends[c.State] != "" {
		c.StateName = p.StateName(c.State)
	}
	c.UnitName, err = unit.NameInCase(c.ClosedAt)
	return c, err
}

// CaseDeadlines returns the clocks of a case, without the day-by-day ledger.
func (r *Reader) CaseDeadlines(ctx context.Context, number string) ([]record.Deadline, error) {
	return readCaseBodies[record.Deadline](r.db.Read(ctx), projection.DeadlinesTable, number)
}

// CurrentDeadlines is CaseDeadlines with only the named clocks and those that have not stopped. The condition on the
// body is that of the index deadlines_unstopped.
func (r *Reader) CurrentDeadlines(ctx context.Context, number string, clocks []string) ([]record.Deadline, error) {
	return db.Gather(r.db.Read(ctx), "the current deadlines", projection.ScanOfCase[record.Deadline],
		`SELECT case_number, body FROM (
		SELECT case_number, seq, id, body FROM deadlines WHERE case_number = ? AND id IN ?
		UNION SELECT case_number, seq, id, body FROM deadlines
			WHERE case_number = ? AND body NOT LIKE `+jsonlike.DeadlineStopped+`
		) AS clocks ORDER BY seq, id`, number, clocks, number)
}

// ClockDeadlines returns the case's clock with the name clock as a list of one, or an empty list if the case
// has no such clock.
func (r *Reader) ClockDeadlines(ctx context.Context, number, clock string) ([]record.Deadline, error) {
	return readCaseBodies[record.Deadline](r.db.Read(ctx).Where("id = ?", clock), projection.DeadlinesTable, number)
}

// CaseWaits returns the waits of a case, closed ones too.
func (r *Reader) CaseWaits(ctx context.Context, number string) ([]record.Wait, error) {
	list, err := readCaseBodies[record.Wait](r.db.Read(ctx), projection.WaitsTable, number)
	for i, w := range list {
		list[i] = projection.CompleteLegacyWait(w)
	}
	return list, err
}

// OpenWaits returns the open waits of some cases, sorted by case number and then oldest first. Damaged ones are left
// out, and their cases noted.
func (r *Reader) OpenWaits(ctx context.Context, numbers []string) ([]record.Wait, error) {
	if len(numbers) == 0 {
		return nil, nil
	}
	q := r.db.Read(ctx).Table(projection.WaitsTable).Select("case_number, body").
		Where("case_number IN ? AND "+projection.StillOpen, numbers).Order("case_number, seq, id")
	waits, err := projection.ListOfCases[record.Wait](q, "what cases wait for")
	damage.Note(ctx, err)
	return slicex.Map(waits, projection.CompleteLegacyWait), each.IgnoreBadItems(err)
}

// CaseCopies returns the copies (抄送) of a case.
func (r *Reader) CaseCopies(ctx context.Context, number string) ([]record.Copy, error) {
	list, err := readCaseBodies[record.Copy](r.db.Read(ctx), projection.CopiesTable, number)
	if err != nil || len(list) == 0 {
		return list, err
	}
	kinds, err := r.KindsOfCases(ctx, []string{number})
	if err != nil {
		return nil, err
	}
	for i := range list {
		list[i].KindName = r.KindName(kinds[number])
	}
	return list, r.FillLaterReads(ctx, list)
}

// readCaseBodies decodes a case's rows in a projection table, in the order of the events that created them.
func readCaseBodies[V any](tx *gorm.DB, table, number string) ([]V, error) {
	q := tx.Table(table).Select("case_number, id, seq, body").Where("case_number = ?", number).Order("seq, id")
	return db.List(
		q,
		table,
		func(row projection.BodyRow) (V, error) { return projection.DecodeOfCase[V](number, row.Body) },
	)
}

// Events returns the events of a case after a sequence number, in order; limit 0 returns all.
func (r *Reader) Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error) {
	if limit <= 0 {
		limit = math.MaxInt32
	}
	if past, is := procedure.PastOf(ctx, number); is {
		later := slices.DeleteFunc(slices.Clone(past.Events), func(e procedure.Event) bool { return e.Seq <= afterSeq })
		return later[:min(limit, len(later))], nil
	}
	return r.readEvents(ctx, number, "seq > ? ORDER BY seq LIMIT ?", afterSeq, limit)
}

// EventsOfTypes is Events for the events of some types up to a sequence number.
func (r *Reader) EventsOfTypes(
	ctx context.Context, number string, upTo int64, types []procedure.EventType,
) ([]procedure.Event, error) {
	if past, is := procedure.PastOf(ctx, number); is {
		return slicex.Filter(past.Events, func(e procedure.Event) bool {
			return e.Seq <= upTo && slices.Contains(types, e.Type)
		}), nil
	}
	return r.readEvents(ctx, number, "seq <= ? AND type IN ? ORDER BY seq", upTo, types)
}

// RareEvents returns the stored events of a case that open a child case, begin a phase, or correct the case or an
// opinion, in order. Unlike Events, it ignores procedure.PastOf. Its condition must be that of the index events_rare,
// so that a long log does not slow it down.
func (r *Reader) RareEvents(ctx context.Context, number string) ([]procedure.Event, error) {
	return r.readEvents(ctx, number,
		"type IN ('child.opened', 'opinion.corrected', 'case.corrected', 'case.phased') ORDER BY seq")
}

// readEvents reads and decrypts events of a case. which is SQL that continues the condition, and args fill
// its placeholders.
func (r *Reader) readEvents(ctx context.Context, number, which string, args ...any) ([]procedure.Event, error) {
	var rows []eventRow
	err := db.Each(
		r.db.Read(ctx),
		func(from *sql.Rows) error {
			e := eventRow{CaseNumber: number}
			err := from.Scan(&e.Seq, &e.Type, &e.At, &e.Actor, &e.Command, &e.Data, &e.Note, &e.Fields, &e.Files,
				&e.Prev, &e.Hash)
			rows = append(rows, e)
			return err
		},
		"SELECT seq, type, at, actor, command, data, note, fields, files, prev, hash FROM events WHERE case_number = ? AND "+
			which,
		append([]any{number}, args...),
	)
	if err != nil {
		return nil, fmt.Errorf("read the record: %w", err)
	}

	list, err := db.Convert(rows, eventRow.event)
	if err != nil {
		return nil, err
	}
	return list, r.decryptEvents(r.db.Read(ctx), list)
}

// Visible returns the set of those case numbers that s may see. The change feed is filtered by it.
func (r *Reader) Visible(ctx context.Context, s record.Scope, numbers []string) (map[string]bool, error) {
	if len(numbers) == 0 {
		return nil, nil
	}
	var found []string
	c := visibility.To(s, projection.CasesTable, "number")
	err := r.db.Read(ctx).Table(projection.CasesTable).
		Where("number IN ?", numbers).
		Where(c.SQL(), c.Args()...).
		Pluck("number", &found).Error
	if err != nil {
		return nil, fmt.Errorf("read visible cases: %w", err)
	}
	return slicex.Index(found, func(number string) (string, bool) { return number, true }), nil
}
