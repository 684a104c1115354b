package querystore

import (
	"context"
	"database/sql"
	"fmt"
	"strconv"
	"strings"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file has the queries of the performance report (效能报表). It counts the tasks and waits that ended in a period
// ("spells"), grouped by how many working days they took. That histogram stays small however many tasks there were, and
// gives exact quantiles on both SQLite and PostgreSQL.

// numberedDaysBack is how many days before a period the working days are numbered for the database. Older spells are
// rare, and are counted one by one in Go.
const numberedDaysBack = 400

const maxReportDays = 366

// spellsMatching selects the spells of f's unit and procedure that a scope oversees.
func spellsMatching(s record.Scope, f record.SpellFilter) db.Condition {
	c := isOverseenWork(s, "unit", "kind IN ?", f.Unit)
	if f.Kind != "" {
		c = c.And(db.Where("kind = ?", string(f.Kind)))
	}
	return c
}

// SpellSums counts the tasks and waits that ended in f's period (at most maxReportDays) and that a scope oversees,
// grouped by procedure, stage, unit, awaited party and duration, in no order. Durations are working days, without
// the first day and paused days.
func (r *Reader) SpellSums(
	ctx context.Context, s record.Scope, cal *calendar.Calendar, f record.SpellFilter,
) ([]record.SpellSum, error) {
	if f.To.Before(f.From) || f.From.DaysUntil(f.To) >= maxReportDays {
		return nil, db.Invalid(store.CodeFilter, "期间无效：应为 1 至 %d 天", maxReportDays)
	}

	c := spellsMatching(s, f)
	w := newWorkdays(cal, f.From.AddDays(-numberedDaysBack), f.To)
	first := projection.DayNumber(w.first)
	text, args := spellsSQLite, []any{first, w.fixedWidthText(), first, w.fixedWidthText(), first}
	if r.db.Postgres() {
		text, args = spellsPostgres, []any{w.postgresArray(), first - 1, first - 1} // arrays begin with 1
	}

	args = append(append(args, projection.DayNumber(f.From), projection.DayNumber(f.To)), c.Args()...)
	var sums []record.SpellSum
	err := r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		return db.Each(tx, func(rows *sql.Rows) error {
			sum, err := w.scan(rows)
			sums = append(sums, sum)
			return err
		}, text+c.SQL()+sumSpells, args)
	})
	return sums, db.Wrap(err, "read how long things took")
}

// SpellCases counts, by procedure, the cases with a task that was answered, or ended late without an answer, in f's
// period.
func (r *Reader) SpellCases(ctx context.Context, s record.Scope, f record.SpellFilter) (map[procedure.Kind]int, error) {
	c := spellsMatching(s, f)
	counts := map[procedure.Kind]int{}

	err := r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		return db.Each(
			tx,
			func(rows *sql.Rows) error {
				var kind string
				var n int
				err := rows.Scan(&kind, &n)
				counts[procedure.Kind(kind)] = n
				return err
			},
			"SELECT kind, count(DISTINCT case_number) FROM spells WHERE what = 'task' AND closed >= ? AND closed <= ? AND "+
				c.SQL()+" GROUP BY kind",
			append([]any{projection.DayNumber(f.From), projection.DayNumber(f.To)}, c.Args()...),
		)
	})

	return counts, db.Wrap(err, "count the cases of a period")
}

// These are the parts of the query of SpellSums. Its column days is NULL for a spell that began before the first
// numbered working day (see workdays).
const (
	// A holder who passed a task on late gave no answer either. The id of that spell ends with the unit.
	spellColumns = `SELECT kind, stage, unit, court, stood, opened, closed, dated, late, returned, card,
		(silent OR (late AND id LIKE '%/' || unit)) AS silent, `

	// PostgreSQL looks up the running counts of working days in an array that is built once. Joining them as rows takes
	// many times as long.
	spellsPostgres = `WITH days AS MATERIALIZED (SELECT CAST(? AS BIGINT[]) AS n), counted AS (` + spellColumns + `
		(SELECT n FROM days)[closed - ?] - (SELECT n FROM days)[opened - ?] AS days FROM spells WHERE closed >= ? AND closed <= ? AND `

	// SQLite has no arrays, so the query cuts each count out of a text of fixed-width numbers. Joining them as rows
	// takes many times as long here, too.
	spellsSQLite = `WITH counted AS (` + spellColumns + `
		CASE WHEN opened >= ? THEN CAST(CAST(substr(CAST(? AS BLOB), (closed - ?) * 4 + 1, 4) AS TEXT) AS INTEGER)
			- CAST(CAST(substr(CAST(? AS BLOB), (opened - ?) * 4 + 1, 4) AS TEXT) AS INTEGER) END AS days
		FROM spells WHERE closed >= ? AND closed <= ? AND `

	sumSpells = `)
		SELECT kind, stage, unit, court, days,
			CASE WHEN days IS NULL OR stood <> '' THEN opened || '-' || closed || ' ' || stood ELSE '' END AS odd,
			count(*), count(CASE WHEN dated THEN 1 END), count(CASE WHEN late THEN 1 END), count(CASE WHEN silent THEN 1 END),
			count(CASE WHEN returned THEN 1 END), count(CASE WHEN card = 'yellow' THEN 1 END), count(CASE WHEN card = 'red' THEN 1 END),
			count(CASE WHEN card = '` + projection.BackfilledCard + `' THEN 1 END)
		FROM counted GROUP BY 1, 2, 3, 4, 5, 6`
)

// workdays holds a running count of the working days from first on, so that the database can compute durations by
// subtraction. For earlier days it uses the calendar.
type workdays struct {
	cal   *calendar.Calendar
	first calendar.Date
	n     []int64 // working days since first, by day
}

func newWorkdays(cal *calendar.Calendar, first, last calendar.Date) workdays {
	w := workdays{cal: cal, first: first}
	n := int64(0)
	for d := first; !d.After(last); d = d.AddDays(1) {
		if d != first && cal.IsWorkday(d) {
			n++
		}
		w.n = append(w.n, n)
	}
	return w
}

func (w workdays) postgresArray() string {
	texts := db.Map(w.n, func(n int64) string { return strconv.FormatInt(n, 10) })
	return "{" + strings.Join(texts, ",") + "}"
}

// fixedWidthText concatenates the running counts of working days, each padded to four characters, because
// SQLite has no arrays.
func (w workdays) fixedWidthText() string {
	var b strings.Builder
	for _, n := range w.n {
		fmt.Fprintf(&b, "%4d", n)
	}
	return b.String()
}

// scan reads a row of the query of SpellSums, and counts its working days if the database could not.
func (w workdays) scan(rows *sql.Rows) (record.SpellSum, error) {
	s := record.SpellSum{What: record.SpellTask}
	var kind, odd string
	var days *int

	err := rows.Scan(&kind, &s.Stage, &s.Unit, &s.AwaitedParty, &days, &odd, &s.Count, &s.Dated, &s.Late, &s.Silent,
		&s.Returned, &s.Yellow, &s.Red, &s.Backfilled)
	if err != nil {
		return s, err
	}

	s.Kind = procedure.Kind(kind)
	if s.AwaitedParty != "" {
		s.What = record.SpellWait
	}
	if odd == "" && days != nil {
		s.Days = *days
		return s, nil
	}

	s.Days, err = w.countUnpausedDays(odd)
	return s, err
}

// countUnpausedDays counts the working days of the first range in a text, «20700-20730», less those of the
// pauses that follow it. The day on which a clock is paused still counts, and the day on which it resumes does
// not (see calendar.Pause).
func (w workdays) countUnpausedDays(odd string) (int, error) {
	n := 0
	for i, part := range strings.Fields(odd) {
		from, to, _ := strings.Cut(part, "-")
		a, err := strconv.ParseInt(from, 10, 64)
		if err != nil {
			return 0, fmt.Errorf("read %q: %w", odd, err)
		}
		b, err := strconv.ParseInt(to, 10, 64)
		if err != nil {
			return 0, fmt.Errorf("read %q: %w", odd, err)
		}
		if i == 0 {
			n = w.countBetween(a, b)
		} else {
			n -= w.countBetween(a, b)
		}
	}
	return max(n, 0), nil
}

// countBetween counts the working days in (after, through]. Both are day numbers: see DayNumber.
func (w workdays) countBetween(after, through int64) int {
	return w.cal.WorkdaysBetween(projection.Epoch.AddDays(int(after)), projection.Epoch.AddDays(int(through)))
}
