package store

import (
	"context"
	"database/sql"
	"errors"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
	"gongzhi/store/visibility"
)

// Overview returns counts of the open and ended cases that a scope sees, filtered as in Cases, and their
// nearest deadlines.
func (r *Reader) Overview(ctx context.Context, s record.Scope, f record.OverviewFilter) (record.Overview, error) {
	o := record.Overview{Parts: map[string]record.CaseCount{}, Ended: map[procedure.Kind]int{}}
	visible := visibility.To(s, casesTable, "number")
	chosen := visible.And(concerningUnit(f.Area))
	err := r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		return errors.Join(
			r.countSegments(tx, chosen, f, &o),
			countParts(tx, visible, f, &o),
			r.countEnded(tx, chosen, f, &o),
			r.readAgenda(tx, chosen, f, &o),
		)
	})
	return o, db.Wrap(err, "read the overview")
}

// countOpen groups q's open cases by the two columns in groups. It calls add with each group's two values and its
// counts, also per focus.
func countOpen(
	q *gorm.DB, groups db.Condition, focuses []record.Focus, now time.Time, add func(a, b string, n record.CaseCount),
) error {
	columns := db.Where(groups.SQL()+", count(*)", groups.Args()...)
	for _, focus := range focuses {
		c, _ := focusCondition(focus, now)
		columns = db.Where(columns.SQL()+", count(CASE WHEN "+c.SQL()+" THEN 1 END)",
			append(columns.Args(), c.Args()...)...)
	}

	rows, err := q.Where("cases.open = TRUE").
		Select("?", gorm.Expr(columns.SQL(), columns.Args()...)).
		Group("1, 2").
		Rows()
	if err != nil {
		return err
	}

	for err == nil && rows.Next() {
		var a, b sql.NullString
		n, counts := record.CaseCount{Focus: map[record.Focus]int{}}, make([]int, len(focuses))
		into := []any{&a, &b, &n.Open}
		for i := range counts {
			into = append(into, &counts[i])
		}
		err = rows.Scan(into...)
		for i, focus := range focuses {
			n.Focus[focus] = counts[i]
		}
		add(a.String, b.String, n)
	}

	return errors.Join(err, rows.Err(), rows.Close())
}

// countSegments sets o.Segments: the counts of open cases by procedure and segment of the stage bar.
func (r *Reader) countSegments(tx *gorm.DB, c db.Condition, f record.OverviewFilter, o *record.Overview) error {
	focuses := append(record.StuckCauses(), record.FocusLate, record.FocusStuck, record.FocusSoon)
	return countOpen(
		db.Fresh(tx).Table(casesTable).Where(c.SQL(), c.Args()...),
		db.Where("cases.kind, ?", r.segmentExpr()),
		focuses,
		f.Now,
		func(kind, segment string, n record.CaseCount) {
			o.Segments = append(o.Segments, record.SegmentCount{
				Kind:      procedure.Kind(kind),
				Segment:   segment,
				CaseCount: n,
			})
		},
	)
}

// countParts sets o.Parts: the counts of open cases for each unit in f.Parts.
func countParts(tx *gorm.DB, c db.Condition, f record.OverviewFilter, o *record.Overview) error {
	if len(f.Parts) == 0 {
		return nil
	}

	inPart := db.Exists(db.Where(
		"case_areas WHERE path IN (part.path, CAST(? AS TEXT) || part.path) AND case_number = cases.number",
		record.ConfinedArea(""),
	))
	c = db.Where("part.code IN ?", f.Parts).And(inPart).And(c)
	q := db.Fresh(tx).Table(casesTable).Joins("CROSS JOIN units AS part").Where(c.SQL(), c.Args()...)

	return countOpen(
		q,
		db.Where("part.code, part.name"),
		[]record.Focus{record.FocusLate, record.FocusStuck, record.FocusSoon},
		f.Now,
		func(code, _ string, n record.CaseCount) { o.Parts[code] = n },
	)
}

// countEnded sets o.Ended: how many cases of each procedure in f.Ended have closed this year.
func (r *Reader) countEnded(tx *gorm.DB, c db.Condition, f record.OverviewFilter, o *record.Overview) error {
	if len(f.Ended) == 0 {
		return nil
	}

	ended, _ := focusCondition(record.FocusEnded, f.Now)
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

// readAgenda sets o.Agenda to the next f.Lines deadlines and ends of waits within soonBounds. It merges a case's
// lines that are equal.
func (r *Reader) readAgenda(tx *gorm.DB, c db.Condition, f record.OverviewFilter, o *record.Overview) error {
	from, to := soonBounds(f.Now)
	visible := db.Fresh(tx).Table(casesTable).
		Select("?", r.bodyMember("title")).
		Where("cases.number = coming.case_number AND cases.open = TRUE").
		Where(c.SQL(), c.Args()...)
	var rows []struct {
		CaseNumber, What, Title string
		At                      int64
	}

	err := db.Fresh(tx).Raw(`SELECT * FROM (SELECT coming.*, (?) AS title FROM (
			SELECT case_number, due AS at, ? AS what FROM tasks WHERE open AND due > ? AND due <= ?
			UNION SELECT case_number, until, ? FROM waits WHERE open = TRUE AND until > ? AND until <= ?) AS coming) AS titled
		WHERE title IS NOT NULL ORDER BY at, case_number, what LIMIT ?`,
		visible, r.bodyMember("title"), from, to, r.bodyMember("for"), from, to, f.Lines).Scan(&rows).Error

	for _, row := range rows {
		day := calendar.DateOf(db.Moment(row.At - 1)) // 24:00 is stored as 00:00 of the next day
		o.Agenda = append(o.Agenda, record.AgendaLine{
			Case:  row.CaseNumber,
			Title: row.Title,
			Day:   day.String(),
			What:  row.What,
		})
	}

	return err
}
