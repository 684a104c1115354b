package querystore

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"slices"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/visibility"
)

// Overview returns counts of the open and ended cases that a scope sees, filtered as in Cases, and their
// nearest deadlines.
func (r *Reader) Overview(ctx context.Context, s record.Scope, f record.OverviewFilter) (record.Overview, error) {
	o := record.Overview{
		Kinds: map[procedure.Kind]record.CaseCount{},
		Parts: map[string]record.CaseCount{},
		Ended: map[procedure.Kind]int{},
	}
	visible := visibility.To(s, projection.CasesTable, "number")
	chosen := visible.And(concerningUnit(f.Area))
	var late []projection.CaseRow

	err := r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		if r.db.Postgres() { // starting its parallel workers takes longer than these queries
			if err := tx.Exec("SET LOCAL max_parallel_workers_per_gather = 0").Error; err != nil {
				return err
			}
		}

		held, err := r.readHeldCases(tx, s, f)
		if err != nil {
			return err
		}
		countHeldCases(held, f, &o)
		if late, err = readLongestOverdue(tx, held, f.Lines); err != nil {
			return err
		}
		return errors.Join(
			r.countSegments(tx, chosen, f, &o),
			countParts(tx, visible, f, &o),
			r.countEnded(tx, chosen, f, &o),
			r.readAgenda(tx, s, f, &o),
		)
	})
	if err == nil && len(late) > 0 {
		o.Late, err = r.decodeCases(ctx, late)
	}
	return o, db.Wrap(err, "read the overview")
}

// heldCase is the work of one street, or of the units outside the streets, that makes a case late, due soon or stuck.
type heldCase struct {
	number string
	kind   procedure.Kind
	focus  record.Focus
	street string // empty outside the streets
	due    int64  // the earliest
	items  int
}

// readHeldCases returns the work for which the scope's units in f.Area answer, in the open cases that it sees.
func (r *Reader) readHeldCases(tx *gorm.DB, s record.Scope, f record.OverviewFilter) ([]heldCase, error) {
	work, streets := r.heldWork(f.Now, record.FocusLate, record.FocusSoon, record.FocusStuck), unitsOfStreets()
	own := isOwnWork(s, "work.unit", "work.case_number", f.Area)
	visible := visibility.To(s, projection.CasesTable, "number")
	grouped := db.Where(`SELECT work.case_number, work.cause, coalesce(streets.street, '') AS street,
			min(work.due) AS due, count(*) AS items
		FROM (`+work.SQL()+`) AS work LEFT JOIN `+streets.SQL()+` AS streets ON streets.unit = work.unit
		WHERE `+own.SQL()+` GROUP BY 1, 2, 3`, slices.Concat(work.Args(), streets.Args(), own.Args())...)

	scan := func(rows *sql.Rows) (h heldCase, err error) {
		var cause string
		err = rows.Scan(&h.number, &h.kind, &cause, &h.street, &h.due, &h.items)
		h.focus = focusOfCause(cause)
		return h, err
	}
	return db.Gather(db.Fresh(tx), "the work of the units", scan,
		`SELECT cases.number, cases.kind, held.cause, held.street, held.due, held.items FROM (`+grouped.SQL()+`) AS held
		CROSS JOIN cases WHERE cases.number = held.case_number AND cases.open = TRUE AND `+visible.SQL(),
		slices.Concat(grouped.Args(), visible.Args())...)
}

// countHeldCases sets the counts by focus of o.Kinds, o.Parts and o.Departments, and o.LateTasks. A case counts once
// for its procedure, and once for each street in which it has the focus.
func countHeldCases(held []heldCase, f record.OverviewFilter, o *record.Overview) {
	type mark struct {
		number, row string
		focus       record.Focus
	}
	counted := map[mark]bool{}
	causes := record.StuckCauses()
	add := func(n record.CaseCount, row string, h heldCase) record.CaseCount {
		if n.Focus == nil {
			n.Focus = map[record.Focus]int{}
		}
		focuses := []record.Focus{h.focus}
		if slices.Contains(causes, h.focus) {
			focuses = append(focuses, record.FocusStuck)
		}

		for _, focus := range focuses {
			if m := (mark{number: h.number, row: row, focus: focus}); !counted[m] {
				counted[m] = true
				n.Focus[focus]++
			}
		}
		return n
	}

	for _, h := range held {
		o.Kinds[h.kind] = add(o.Kinds[h.kind], "kind", h)
		if h.focus == record.FocusLate {
			o.LateTasks += h.items
		}

		switch {
		case slices.Contains(f.Parts, h.street):
			o.Parts[h.street] = add(o.Parts[h.street], "street "+h.street, h)
		case h.street == "" && len(f.Parts) > 0:
			o.Departments = add(o.Departments, "departments", h)
		}
	}
}

// readLongestOverdue returns the n cases whose late work in held was due first, in that order.
func readLongestOverdue(tx *gorm.DB, held []heldCase, n int) ([]projection.CaseRow, error) {
	late := slicex.Filter(held, func(h heldCase) bool { return h.focus == record.FocusLate })
	slices.SortFunc(late, func(a, b heldCase) int {
		return cmp.Or(cmp.Compare(a.due, b.due), cmp.Compare(a.number, b.number))
	})

	var numbers []string
	for _, h := range late {
		if len(numbers) < n {
			numbers = record.AppendOnce(numbers, h.number)
		}
	}
	if len(numbers) == 0 {
		return nil, nil
	}

	var rows []projection.CaseRow
	err := db.Fresh(tx).Where("number IN ?", numbers).Find(&rows).Error
	slices.SortFunc(rows, func(a, b projection.CaseRow) int {
		return slices.Index(numbers, a.Number) - slices.Index(numbers, b.Number)
	})
	return rows, err
}

// countSegments sets o.Segments, and the numbers of open cases of o.Kinds and o.Departments.
func (r *Reader) countSegments(tx *gorm.DB, c db.Condition, f record.OverviewFilter, o *record.Overview) error {
	segment, err := r.segmentOfOpenCases(tx)
	if err != nil {
		return err
	}

	ofDepartments := db.Where("1 = 0")
	if len(f.Parts) > 0 {
		ofDepartments = concerningDepartments()
	}
	var rows []struct {
		Kind           procedure.Kind
		Segment        sql.NullString
		N, Departments int
	}

	err = db.Fresh(tx).Table(projection.CasesTable).
		Select("cases.kind, ? AS segment, count(*) AS n, count(CASE WHEN ? THEN 1 END) AS departments",
			segment, gorm.Expr(ofDepartments.SQL(), ofDepartments.Args()...)).
		Where("cases.open = TRUE").
		Where(c.SQL(), c.Args()...).
		Group("1, 2").
		Scan(&rows).Error

	for _, row := range rows {
		o.Segments = append(o.Segments, record.SegmentCount{Kind: row.Kind, Segment: row.Segment.String, Open: row.N})
		kind := o.Kinds[row.Kind]
		kind.Open += row.N
		o.Kinds[row.Kind] = kind
		o.Departments.Open += row.Departments
	}
	return err
}

// countParts sets the numbers of open cases of o.Parts.
func countParts(tx *gorm.DB, c db.Condition, f record.OverviewFilter, o *record.Overview) error {
	if len(f.Parts) == 0 {
		return nil
	}

	inPart := db.Exists(db.Where(
		"case_areas WHERE path IN (part.path, CAST(? AS TEXT) || part.path) AND case_number = cases.number",
		record.ConfinedArea(""),
	))
	c = db.Where("cases.open = TRUE AND part.code IN ?", f.Parts).And(inPart).And(c)
	var rows []struct {
		Code string
		N    int
	}

	err := db.Fresh(tx).Table(projection.CasesTable).
		Joins("CROSS JOIN units AS part").
		Select("part.code, count(*) AS n").
		Where(c.SQL(), c.Args()...).
		Group("part.code").
		Scan(&rows).Error

	for _, row := range rows {
		part := o.Parts[row.Code]
		part.Open = row.N
		o.Parts[row.Code] = part
	}
	return err
}

// countEnded sets o.Ended: how many cases of each procedure in f.Ended have closed this year.
func (r *Reader) countEnded(tx *gorm.DB, c db.Condition, f record.OverviewFilter, o *record.Overview) error {
	if len(f.Ended) == 0 {
		return nil
	}

	ended, _ := r.focusCondition(record.FocusEnded, f.Now)
	c = db.Where("kind IN ?", f.Ended).And(ended).And(c)
	var rows []struct {
		Kind procedure.Kind
		N    int
	}

	err := db.Fresh(tx).Table(r.closedCasesTable()).
		Select("kind, count(*) AS n").
		Where(c.SQL(), c.Args()...).
		Group("kind").
		Scan(&rows).Error

	for _, row := range rows {
		o.Ended[row.Kind] = row.N
	}
	return err
}

// readAgenda sets o.Agenda to the next f.Lines deadlines and ends of waits within soonBounds for which the scope's
// units answer, as in comingWork. It merges a case's lines that are equal.
func (r *Reader) readAgenda(tx *gorm.DB, s record.Scope, f record.OverviewFilter, o *record.Overview) error {
	from, to := soonBounds(f.Now)
	seen := visibility.To(s, projection.CasesTable, "number")
	visible := db.Fresh(tx).Table(projection.CasesTable).
		Select("coalesce(?, ?)", r.db.BodyMember("title"), damage.Title).
		Where("cases.number = coming.case_number AND cases.open = TRUE AND "+r.isRunning("coming.case_number")).
		Where(seen.SQL(), seen.Args()...)

	tasks := db.Where("SELECT case_number, due AS at, ? AS what FROM tasks WHERE open AND due > ? AND due <= ?",
		r.db.BodyMember("title"), from, to).And(isOwnWork(s, "holder_unit", "tasks.case_number", f.Area))
	filed := db.Where("cases AS filed WHERE filed.number = waits.case_number").
		And(isOwnWork(s, "filed.unit", "filed.number", f.Area)).And(r.isNotIdle())
	waits := db.Where("SELECT case_number, until, ? FROM waits WHERE open = TRUE AND until > ? AND until <= ?",
		r.db.BodyMember("for"), from, to).And(db.Exists(filed))

	var rows []struct {
		CaseNumber, What, Title string
		At                      int64
	}

	err := db.Fresh(tx).Raw(`SELECT * FROM (SELECT coming.*, (?) AS title
			FROM (`+tasks.SQL()+` UNION `+waits.SQL()+`) AS coming) AS titled
		WHERE title IS NOT NULL ORDER BY at, case_number, what LIMIT ?`,
		slices.Concat([]any{visible}, tasks.Args(), waits.Args(), []any{f.Lines})...).Scan(&rows).Error

	for _, row := range rows {
		day := calendar.DateOf(db.Moment(row.At - 1)) // 24:00 is stored as 00:00 of the next day
		o.Agenda = append(o.Agenda, record.AgendaLine{
			Case:  row.CaseNumber,
			Title: row.Title,
			Day:   day.String(),
			What:  cmp.Or(row.What, damage.Title),
		})
	}

	return err
}
