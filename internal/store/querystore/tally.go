package querystore

import (
	"context"
	"database/sql"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file counts the cases of a list's filter for the leader's page, so that each figure opens exactly its cases.

// Tally counts the cases that Cases lists for f: in all, by procedure, and for each part as with the part for f.Area.
// The parts lie within f.Area, and do not overlap. f does not select the cases that are on time.
func (r *Reader) Tally(
	ctx context.Context, s record.Scope, f record.CaseFilter, parts []record.Part,
) (record.Tally, error) {
	t := record.Tally{Kinds: map[procedure.Kind]int{}, Parts: map[string]int{}}
	err := r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		matching, err := r.narrowedCases(tx, s, f)
		if err != nil {
			return err
		}

		err = db.Each(db.Fresh(tx), func(rows *sql.Rows) error {
			var kind procedure.Kind
			var n int
			err := rows.Scan(&kind, &n)
			t.Kinds[kind] = n
			t.Total += n
			return err
		}, "?", []any{matching.Select("kind, count(*)").Group("kind")})
		if err != nil || t.Total == 0 || len(parts) == 0 {
			return err
		}

		q := r.countByPart(s, f, matching.Select("number"), parts)
		return db.Each(db.Fresh(tx), func(rows *sql.Rows) error {
			var part string
			var n int
			err := rows.Scan(&part, &n)
			t.Parts[part] = n
			return err
		}, q.SQL(), q.Args())
	})
	return t, db.Wrap(err, "count cases")
}

// countByPart returns a query for each part's code and number of cases. numbers is the query for the cases of f.
func (r *Reader) countByPart(s record.Scope, f record.CaseFilter, numbers *gorm.DB, parts []record.Part) db.Condition {
	var whole, alone []string
	for _, p := range parts {
		if p.Itself {
			alone = append(alone, p.Unit)
		} else {
			whole = append(whole, p.Unit)
		}
	}
	units := db.Where(`SELECT below.code AS unit, part.code AS part FROM units AS part
		JOIN units AS below ON below.path >= part.path AND below.path < part.path || ? WHERE part.code IN ?
		UNION ALL SELECT code, code FROM units WHERE code IN ?`, string(db.MaxRune), whole, alone)

	work, isJudged := r.judgedWork(f)
	counted := db.Where("work.case_number IN (?)", numbers)
	if isJudged {
		counted = counted.And(isOwnWork(s, "work.unit", "work.case_number", ""))
	} else {
		work = db.Where("SELECT case_number, unit FROM case_holders")
	}

	return db.Where("SELECT parts.part, count(DISTINCT work.case_number) FROM ("+work.SQL()+") AS work CROSS JOIN ("+
		units.SQL()+") AS parts WHERE parts.unit = work.unit AND "+counted.SQL()+" GROUP BY 1",
		slices.Concat(work.Args(), units.Args(), counted.Args())...)
}

// ComingCases returns the cases of FocusSoon with HeldByOwn in an area, the nearest first.
func (r *Reader) ComingCases(
	ctx context.Context, s record.Scope, area string, now time.Time,
) ([]record.ComingCase, error) {
	title := "coalesce(" + r.db.AsJSON("cases.body") + " ->> 'title', '" + damage.Title + "')"
	q := ownRows("work.case_number, "+title+", work.due, work.unit", r.comingWork(soonBounds(now)), s, area).
		And(db.Where("cases.open = TRUE"))

	scan := func(rows *sql.Rows) (c record.ComingCase, err error) {
		var due int64
		err = rows.Scan(&c.Case, &c.Title, &due, &c.Unit)
		c.Day = calendar.DateOf(db.Moment(due - 1)) // 24:00 is stored as 00:00 of the next day
		return c, err
	}
	all, err := db.Gather(r.db.Read(ctx), "what falls due", scan, q.SQL()+" ORDER BY 3, 1, 4", q.Args()...)

	listed := map[string]bool{}
	return slices.DeleteFunc(all, func(c record.ComingCase) bool {
		isRepeated := listed[c.Case]
		listed[c.Case] = true
		return isRepeated
	}), err
}
