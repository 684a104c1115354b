package querystore

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/reports/indicators"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/registerstore"
	"gongzhi/internal/store/visibility"
)

// This file computes performance indicators (指标). Each data source of an indicator is one SQL query. The indicator's
// figures count the rows of that query and its detail list shows them, so the two cannot differ.

// indicatorRow is a row of an indicator's query: a case, a task or a row of a register.
type indicatorRow struct {
	ID     string
	Number string // the number of the case; empty for a row of a register
	Unit   string
	At     int64
	Counts int    // 1 or 0: SQLite has no truth values
	Note   string // why the item does not count; for a row of a register, its state
}

// indicatorQuery returns the query for the indicatorRows of a source, in the units that the scope oversees.
func (r *Reader) indicatorQuery(
	ctx context.Context, s record.Scope, src indicators.Source, q indicators.Question,
) (db.Condition, error) {
	first, last := q.Period.First, q.Period.Last()
	from, until := db.Micros(first.Start()), db.Micros(last.End())
	kind := string(src.Kind)
	switch src.Way {
	case indicators.Cases: // the last change of a closed case is its end
		c := db.Where("kind = ? AND NOT open AND changed_at >= ? AND changed_at < ?", kind, from, until).
			And(r.workedOnBy(s, q.Unit))
		return db.Where(
			`SELECT number AS id, number, unit, changed_at AS at, CASE WHEN state = 'completed' THEN 1 ELSE 0 END AS counts,
			'' AS note FROM cases WHERE `+c.SQL(),
			c.Args()...,
		), nil
	case indicators.Timely: // unanswered tasks count too, or a unit that answers nothing would look punctual
		ended := db.Where("p.what = 'task' AND p.dated AND p.kind = ? AND p.closed >= ? AND p.closed <= ?",
			kind, projection.DayNumber(first), projection.DayNumber(last)).
			And(inOverseenSubtree(s, "p.unit", q.Unit))
		return db.UnionAll(
			db.Where(
				`SELECT t.id, t.case_number AS number, p.unit, t.closed_at AS at,
				CASE WHEN p.late OR p.card = '`+projection.BackfilledCard+`' THEN 0 ELSE 1 END AS counts, '' AS note
			FROM spells p JOIN tasks t ON t.id = p.id WHERE `+ended.SQL(),
				ended.Args()...,
			),
			r.unansweredLateTasks(s, src.Kind, q),
		), nil
	case indicators.Answers:
		// If a stage was repeated, only the answer of its last round counts. Added signers only advise, so their
		// answers do not count.
		body := r.db.AsJSON("t.body")
		c := db.Where(
			"p.what = 'task' AND NOT p.silent AND p.kind = ? AND p.stage = ? AND p.closed >= ? AND p.closed <= ?",
			kind, src.Stage, projection.DayNumber(first), projection.DayNumber(last),
		).And(r.workedOnBy(s, q.Unit))
		except := db.Where("1 = 1")
		if len(src.Except) > 0 {
			except = db.Where("(note <> '' OR answer NOT IN ?)", src.Except)
		}
		answered := db.Where(
			`SELECT id, number, unit, at, CASE WHEN answer IN ? AND note = '' THEN 1 ELSE 0 END AS counts, note FROM (
			SELECT t.id, cases.number, cases.unit, t.closed_at AS at, `+body+` ->> 'answer' AS answer, `+
				reopenedNote(body)+` AS note,
				rank() OVER (PARTITION BY cases.number ORDER BY CAST(`+body+` ->> 'round' AS BIGINT) DESC) AS back
			FROM spells p JOIN tasks t ON t.id = p.id JOIN cases ON cases.number = p.case_number
			WHERE `+body+` ->> 'added' IS NULL AND `+c.SQL()+`) answered WHERE back = 1`,
			append([]any{src.Answers}, c.Args()...)...,
		).And(except)
		return db.UnionAll(answered, r.overdueWithoutAnswer(s, src, q)), nil
	case indicators.Rows, indicators.States:
		rows, err := r.registers.RegisterRowsBefore(r.db.Read(ctx), record.AllEntries, q.District, src.Register, until,
			inOverseenSubtree(s, "unit", q.Unit))
		return db.Where(
			`SELECT row_id AS id, '' AS number, unit, at, CASE WHEN ? IN ('', state) THEN 1 ELSE 0 END AS counts, state AS note
			FROM (`+rows.SQL()+`) stood`,
			append([]any{src.State}, rows.Args()...)...,
		), err
	}

	return db.Condition{}, db.Invalid(store.CodeFilter, "指标来源无效")
}

// workedOnBy selects the cases that a unit has filed, or in which it has held a task to its end: a case that a street
// accepts and a community settles is the work of both. Copies and misrouted tasks do not count.
func (r *Reader) workedOnBy(s record.Scope, unit string) db.Condition {
	worked := inOverseenSubtree(s, "w.unit", unit)
	return db.Either([]db.Condition{
		inOverseenSubtree(s, "cases.unit", unit),
		db.Where(
			"EXISTS (SELECT 1 FROM spells w WHERE w.case_number = cases.number AND w.what = 'task' AND w.closed <> ? AND "+
				worked.SQL()+" AND NOT EXISTS (SELECT 1 FROM tasks m WHERE m.id = w.id AND "+
				r.db.AsJSON("m.body")+" ->> 'misrouted' IS NOT NULL))",
			append([]any{db.Never}, worked.Args()...)...,
		),
	})
}

// IndicatorTally returns an indicator's denominator (all items of a source) and numerator (those that count), for a
// unit and those below it, as far as the scope oversees them. It notes the unreadable cases that the figures may lack.
func (r *Reader) IndicatorTally(
	ctx context.Context, s record.Scope, src indicators.Source, q indicators.Question,
) (indicators.Tally, error) {
	var t indicators.Tally
	c, err := r.indicatorQuery(ctx, s, src, q)
	if err != nil {
		return t, err
	}
	if err := r.noteSuspectsOf(ctx, src, q); err != nil {
		return t, err
	}

	err = r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		return db.FromSubquery(tx, c).Select("count(*) AS whole, count(CASE WHEN counts = 1 THEN 1 END) AS part").
			Scan(&t).Error
	})
	return t, db.Wrap(err, "count an indicator")
}

// noteSuspectsOf notes the suspects among the district's cases of a source's procedure that were open in q.Period.
// Which units have worked on them may be unreadable too.
func (r *Reader) noteSuspectsOf(ctx context.Context, src indicators.Source, q indicators.Question) error {
	if src.Way.OfRegister() {
		return nil
	}

	numbers, err := db.Gather(r.db.Read(ctx), "the suspects of an indicator", db.ScanText,
		`SELECT case_number FROM faults WHERE `+store.IsSuspicion+` AND EXISTS (SELECT 1 FROM cases
			WHERE number = faults.case_number AND kind = ? AND district = ? AND started_at < ? AND (open OR changed_at >= ?))`,
		string(src.Kind), q.District, db.Micros(q.Period.Last().End()), db.Micros(q.Period.First.Start()))
	for _, number := range numbers {
		damage.Note(ctx, damage.Of(number, errSuspect))
	}
	return err
}

var errSuspect = errors.New("it could not be read before")

// IsSourceInUse reports whether any unit of q.District had, by the end of q.Period, written in the source's register
// or filed a case of its procedure.
func (r *Reader) IsSourceInUse(ctx context.Context, src indicators.Source, q indicators.Question) (bool, error) {
	until := db.Micros(q.Period.Last().End())
	filed := db.Where("kind = ? AND district = ? AND started_at < ?", string(src.Kind), q.District, until)
	isUsed := db.Either([]db.Condition{
		db.Exists(
			db.Where(projection.CasesTable + r.db.IndexedBy("cases_open_kind") + " WHERE open = TRUE").And(filed),
		),
		db.Exists(db.Where(r.closedCasesTable() + " WHERE open = FALSE").And(filed)),
	})
	if src.Way.OfRegister() {
		isUsed = db.Exists(
			db.Where(
				"register_entries WHERE district = ? AND register = ? AND at < ?",
				q.District,
				src.Register,
				until,
			),
		)
	}

	var used int
	err := r.db.Read(ctx).Raw("SELECT CASE WHEN "+isUsed.SQL()+" THEN 1 ELSE 0 END", isUsed.Args()...).Row().Scan(&used)
	return used == 1, db.Wrap(err, "look for the first use of an indicator's source")
}

// IndicatorItems lists what IndicatorTally counts, the latest first, a page at a time. A scope that oversees a unit
// sees all cases that the unit worked on, so it can open every listed case.
func (r *Reader) IndicatorItems(
	ctx context.Context, s record.Scope, src indicators.Source, q indicators.Question, l indicators.Listing,
) (record.Page[indicators.Item], error) {
	var page record.Page[indicators.Item]
	c, err := r.indicatorQuery(ctx, s, src, q)
	if err != nil {
		return page, err
	}

	order := db.Descending("indicator", "at", "id")
	err = r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		chosen := db.FromSubquery(tx, c)
		if l.Counts != nil {
			chosen = chosen.Where("(counts = 1) = ?", *l.Counts)
		}
		chosen, limit, err := order.Page(chosen, l.After, l.Limit)
		if err != nil {
			return err
		}
		var found []indicatorRow
		if err := chosen.Scan(&found).Error; err != nil {
			return fmt.Errorf("list what an indicator counts: %w", err)
		}
		found, page.Next = db.Cut(order, found, limit, func(one indicatorRow) (int64, string) { return one.At, one.ID })
		page.Items, err = r.describeIndicatorRows(tx, s, src.Way, found)
		return err
	})

	return page, err
}

// describeIndicatorRows returns an item for each row, with a title and a note on its outcome. It hides register titles
// that scope may not read.
func (r *Reader) describeIndicatorRows(
	tx *gorm.DB, scope record.Scope, way indicators.Way, found []indicatorRow,
) ([]indicators.Item, error) {
	if len(found) == 0 {
		return nil, nil
	}

	items, ids := make([]indicators.Item, len(found)), make([]string, len(found))
	for i, one := range found {
		ids[i] = one.ID
		if one.Note == handedOnLate && !way.OfRegister() {
			ids[i] = strings.TrimSuffix(one.ID, "/"+one.Unit)
		}
		items[i] = indicators.Item{
			ID:     one.ID,
			Counts: one.Counts == 1,
			Case:   one.Number,
			Unit:   one.Unit,
			Day:    calendar.DateOf(db.Moment(one.At)).String(),
			Note:   one.Note,
		}
	}

	switch {
	case way.OfRegister():
		rows, err := registerstore.AssembleRegisterRows(
			registerstore.QueryReadableEntries(tx, record.RegisterReader{Scope: scope}),
			ids,
		)
		for i, row := range rows {
			if row.ID == "" {
				items[i].Title = titleOutOfScope
			} else if json.Unmarshal(row.Name.Value, &items[i].Title) != nil {
				items[i].Title = string(row.Name.Value)
			}
		}
		return items, err
	case way == indicators.Cases:
		cases, err := projection.ReadCaseMap(
			db.Fresh(tx).Table(projection.CasesTable).Where("number IN ?", db.Padded(ids)),
		)
		for i, id := range ids {
			c := store.WithFormerEndCause(cases[id])
			items[i].Title = cmp.Or(c.Title, damage.Title)
			items[i].Note = cmp.Or(c.EndCause.Title(), r.core.BuiltInProcedure(c.Kind).Ending(c.State))
		}
		if err != nil {
			return nil, err
		}
		return items, hideConfinedTitles(tx, scope, items)
	}

	q := db.Fresh(tx).Table(projection.TasksTable).Select("case_number, body").Where("id IN ?", db.Padded(ids))
	list, err := projection.ListOfCases[record.Task](q, "the tasks")
	err = damage.Skip(tx.Statement.Context, err)
	tasks := slicex.Index(list, func(t record.Task) (string, record.Task) { return t.ID, t })
	for i, id := range ids {
		t, isRead := tasks[id]
		if !isRead {
			items[i].Title = damage.Title
			continue
		}

		note := cmp.Or(items[i].Note, t.Label)
		if way == indicators.Timely || t.Unfinished() {
			note = cmp.Or(items[i].Note, describePunctuality(t))
		}
		items[i].Title, items[i].Note = t.CaseTitle, t.Title+"："+note
	}

	if err != nil {
		return nil, err
	}
	return items, hideConfinedTitles(tx, scope, items)
}

const titleOutOfScope = "（不在您的查看范围内）"

// hideConfinedTitles replaces the title of each item whose case is confined to others than s.
func hideConfinedTitles(tx *gorm.DB, s record.Scope, items []indicators.Item) error {
	away := visibility.IsConfinedAway(s, projection.CasesTable, "number")
	numbers := db.Map(items, func(item indicators.Item) string { return item.Case })
	hidden, err := db.Column[string](
		db.Fresh(tx).Table(projection.CasesTable).Where("number IN ?", numbers).Where(away.SQL(), away.Args()...),
		"number",
		"confined cases",
	)
	for i := range items {
		if slices.Contains(hidden, items[i].Case) {
			items[i].Title = titleOutOfScope
		}
	}
	return err
}

// describePunctuality returns a Chinese note on whether t was answered in time, late or never. An open t is
// taken to be overdue.
func describePunctuality(t record.Task) string {
	switch {
	case t.Unfinished():
		return "超期未办"
	case t.State == record.TaskClosed && t.ClosedFor() != procedure.DropSilent:
		return "超期未办（待办已关闭）"
	case t.State == record.TaskClosed:
		return procedure.WhySilent
	case t.Late:
		return "超期办理"
	case t.Backfilled:
		return "事后补录"
	}
	return "按期办理"
}
