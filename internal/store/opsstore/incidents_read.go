package opsstore

import (
	"context"
	"database/sql"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongzhi/calendar"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/unittable"
)

// incidentsInArea limits a query to the incidents of the units in a subtree, and the technical ones,
// which have no unit.
func incidentsInArea(q *gorm.DB, area string) *gorm.DB {
	return q.Where("unit = ? OR unit IN (?)", "", unittable.UnderPath(q, area))
}

var (
	incidentOrder = db.Ascending("incidents", "place", "id")
	endedOrder    = db.Descending("incidents.ended", "ended", "id")
)

// Incidents returns a page of an area's incidents that match f, without their cases: the most harmful kind
// first, then the oldest. An empty f.State selects the live ones; ops.Resolved lists the resolved ones, the
// most recently ended first.
func (r *Reader) Incidents(ctx context.Context, area string, f ops.Filter) (record.Page[ops.Incident], error) {
	var page record.Page[ops.Incident]
	q := incidentsInArea(r.db.Read(ctx), area)
	o := incidentOrder
	switch f.State {
	case "":
		q = q.Where("live")
	case ops.Resolved:
		q, o = q.Where("NOT live"), endedOrder
	case ops.Open, ops.Acknowledged, ops.Assigned:
		q = q.Where("live").Where("state = ?", string(f.State))
	case ops.All:
	default:
		return page, db.Invalid(store.CodeFilter, "状态 %.40q 无效", f.State)
	}

	if f.Kind != "" {
		q = q.Where("kind = ?", string(f.Kind))
	}

	if f.Unit != "" {
		// A vacancy in several units is filed under the unit above them, and is found under each.
		vacancies := db.Fresh(q).Table(affectedTable).Select("1").Joins("JOIN tasks ON tasks.id = incident_cases.task").
			Where("incident = incidents.id AND holder_unit IN (?)", unittable.Below(q, f.Unit))
		q = q.Where("unit IN (?) OR kind = ? AND EXISTS (?)",
			unittable.Below(q, f.Unit), string(ops.Unmanned), vacancies)
	}

	if f.Assignee != "" {
		q = q.Where("assignee = ?", f.Assignee)
	}
	if f.Case != "" {
		q = q.Where("id IN (?)", db.Fresh(q).Table(affectedTable).Select("incident").Where("case_number = ?", f.Case))
	}
	if f.Phrase != "" {
		q = store.ContainingPhrase(q, "search", f.Phrase)
	}

	q = store.Containing(q, "search", f.Text)
	rows, next, err := db.ReadPage(o, q, f.After, f.Limit, func(row incidentRow) (int64, string) {
		if f.State == ops.Resolved {
			return row.Ended, row.ID
		}
		return row.Place, row.ID
	})
	if err != nil {
		return page, err
	}

	page.Next = next
	seen, err := r.readLastSuccesses(ctx)
	if err != nil {
		return page, err
	}

	page.Items, err = db.Convert(rows, func(row incidentRow) (ops.Incident, error) { return row.incident(seen) })
	return page, err
}

// Incident returns an incident that an area sees, without its cases. It returns CodeIncident for an
// invisible or unknown one.
func (r *Reader) Incident(ctx context.Context, area, id string) (ops.Incident, error) {
	row, err := readIncidentRow(r.db.Read(ctx), area, id)
	if err != nil {
		return ops.Incident{}, err
	}
	seen, err := r.readLastSuccesses(ctx)
	if err != nil {
		return ops.Incident{}, err
	}
	return row.incident(seen)
}

// readLastSuccesses returns the time of each detector's last successful run, by kind.
func (r *Reader) readLastSuccesses(ctx context.Context) (map[string]int64, error) {
	var rows []runRow
	if err := r.db.Read(ctx).Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the runs of detectors: %w", err)
	}
	return slicex.Index(rows, func(row runRow) (string, int64) { return row.Kind, lastOK(row) }), nil
}

// Runs returns the last run of each detector, sorted by kind. It omits the detectors of a later release, which stop
// after a rollback.
func (r *Reader) Runs(ctx context.Context) ([]ops.Run, error) {
	runs, err := db.List(r.db.Read(ctx), "the runs of detectors", runRow.run)
	runs = slices.DeleteFunc(runs, func(run ops.Run) bool { return !slices.Contains(ops.Kinds(), run.Kind) })
	slices.SortFunc(runs, func(a, b ops.Run) int {
		return slices.Index(ops.Kinds(), a.Kind) - slices.Index(ops.Kinds(), b.Kind)
	})
	return runs, err
}

// IncidentCases returns a page of an incident's cases that the scope sees, by number. It omits a case without a row
// in the table cases.
func (r *Reader) IncidentCases(
	ctx context.Context, s record.Scope, id, after string, limit int,
) (record.Page[ops.Affected], error) {
	var page record.Page[ops.Affected]
	err := r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		rows, next, err := db.ReadPage(
			affectedOrder,
			db.Fresh(tx).Model(&affectedRow{}).Where("incident = ?", id).Where(visibleAffectedCases(s)),
			after,
			limit,
			func(row affectedRow) (string, string) { return row.CaseNumber, row.Task },
		)
		if err != nil {
			return err
		}
		page.Next = next
		page.Items, err = readAffectedWithTitles(tx, rows)
		return err
	})
	return page, db.Wrap(err, "read the cases of the incident")
}

// affectedOrder is that of the table itself: an incident may have thousands of cases, of which a page reads no
// more than it shows.
var affectedOrder = db.Alphabetic("incident.cases", "case_number", "task")

// visibleAffectedCases returns the SQL condition for the rows of incident_cases whose case exists and is
// visible in the scope s.
func visibleAffectedCases(s record.Scope) clause.Expr {
	return gorm.Expr("? AND EXISTS (SELECT 1 FROM cases WHERE cases.number = incident_cases.case_number)",
		store.VisibleCases(s, affectedTable, "case_number"))
}

func readAffectedWithTitles(tx *gorm.DB, rows []affectedRow) ([]ops.Affected, error) {
	numbers := db.Map(rows, func(row affectedRow) string { return row.CaseNumber })
	cases, err := store.ReadCases(tx, numbers)
	if err := each.IgnoreBadItems(err); err != nil { // a damaged case is listed without its title
		return nil, err
	}
	return db.Convert(rows, func(a affectedRow) (ops.Affected, error) {
		return ops.Affected{Number: a.CaseNumber, Title: cases[a.CaseNumber].Title, Task: a.Task}, nil
	})
}

// FirstCases returns up to n visible cases of each incident, by incident id.
func (r *Reader) FirstCases(
	ctx context.Context, s record.Scope, ids []string, n int,
) (map[string][]ops.Affected, error) {
	if len(ids) == 0 {
		return nil, nil
	}

	first := make(map[string][]ops.Affected, len(ids))
	err := r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		var found []struct{ ID, Keys string }
		err := db.Fresh(tx).
			Raw(`SELECT id, coalesce((SELECT string_agg(case_number || ' ' || task, ',') FROM (SELECT case_number, task
			FROM `+affectedTable+
				` WHERE incident = incidents.id AND ? ORDER BY case_number, task LIMIT ?) AS first), '') AS keys
			FROM incidents WHERE id IN ?`, visibleAffectedCases(s), n, ids).Scan(&found).Error
		if err != nil {
			return err
		}

		var rows []affectedRow
		for _, f := range found {
			for _, key := range slices.Sorted(
				slices.Values(strings.FieldsFunc(f.Keys, func(r rune) bool { return r == ',' })),
			) {
				number, task, _ := strings.Cut(key, " ")
				rows = append(rows, affectedRow{Incident: f.ID, CaseNumber: number, Task: task})
			}
		}

		all, err := readAffectedWithTitles(tx, rows)
		for i, row := range rows[:len(all)] {
			first[row.Incident] = append(first[row.Incident], all[i])
		}
		return err
	})

	return first, db.Wrap(err, "read the cases of incidents")
}

// IncidentHistory returns the changes of an incident, oldest first.
func (r *Reader) IncidentHistory(ctx context.Context, id string) ([]ops.Entry, error) {
	return db.List(r.db.Read(ctx).Where("incident = ?", id).Order("n"), "the history of the incident", entryRow.entry)
}

// IncidentCounts counts an area's live incidents by kind, state and unit, and those opened and ended on each of the
// last ops.TrendDays days.
func (r *Reader) IncidentCounts(ctx context.Context, area string, today calendar.Date) (ops.Counts, error) {
	var c ops.Counts
	var groups []struct {
		Kind, State, Unit string
		N                 int
	}

	err := incidentsInArea(r.db.Read(ctx).Table("incidents"), area).
		Where("live").
		Select("kind, state, unit, count(*) AS n").
		Group("kind, state, unit").
		Scan(&groups).Error
	if err != nil {
		return c, fmt.Errorf("count incidents: %w", err)
	}

	kinds := map[ops.Kind]int{}
	states := map[ops.State]int{}
	units := map[string]int{}
	for _, g := range groups {
		c.Total += g.N
		kinds[ops.Kind(g.Kind)] += g.N
		states[ops.State(g.State)] += g.N
		units[g.Unit] += g.N
	}

	for _, k := range ops.Kinds() {
		c.Kinds = append(c.Kinds, ops.KindCount{Kind: k, Title: k.Title(), Count: kinds[k]})
	}

	for _, s := range []ops.State{ops.Open, ops.Acknowledged, ops.Assigned} {
		c.States = append(c.States, ops.StateSum{State: s, Count: states[s]})
	}
	if c.Units, err = r.unitCounts(ctx, units); err != nil {
		return c, err
	}

	c.Trend, err = r.incidentTrend(ctx, area, today)
	return c, err
}

// unitCounts turns counts by unit code into a sorted list with the units' names.
func (r *Reader) unitCounts(ctx context.Context, counts map[string]int) ([]ops.UnitCount, error) {
	units, err := unittable.ByCode(r.db.Read(ctx), slices.Collect(maps.Keys(counts)))
	if err != nil {
		return nil, err
	}
	list := make([]ops.UnitCount, 0, len(counts))
	for code, n := range counts {
		list = append(list, ops.UnitCount{Unit: code, Name: units[code].Name, Count: n})
	}
	slices.SortFunc(list, ops.UnitCount.Compare)
	return list, nil
}

// incidentTrend counts the incidents opened and ended on each of the last civil days. In UTC+8 all days
// have the same length.
func (r *Reader) incidentTrend(ctx context.Context, area string, today calendar.Date) ([]ops.DayCount, error) {
	first := today.AddDays(1 - ops.TrendDays)
	list := make([]ops.DayCount, ops.TrendDays)
	for i := range list {
		list[i].Day = first.AddDays(i).String()
	}

	start, day := db.Micros(first.Start()), (24 * time.Hour).Microseconds()
	for _, text := range []struct {
		days, since string
		add         func(*ops.DayCount, int)
	}{
		{
			days:  "(opened - ?) / ? AS day, count(*) AS n",
			since: "opened >= ? AND opened < ?",
			add:   func(d *ops.DayCount, n int) { d.Opened += n },
		},
		{
			days:  "(ended - ?) / ? AS day, count(*) AS n",
			since: "ended >= ? AND ended < ?",
			add:   func(d *ops.DayCount, n int) { d.Ended += n },
		},
	} {
		var rows []struct{ Day, N int }
		err := incidentsInArea(r.db.Read(ctx).Table("incidents"), area).Select(text.days, start, day).
			Where(text.since, start, start+ops.TrendDays*day).Group("day").Scan(&rows).Error
		if err != nil {
			return nil, fmt.Errorf("count incidents by day: %w", err)
		}
		for _, row := range rows {
			text.add(&list[row.Day], row.N)
		}
	}

	return list, nil
}

// PersistingCauses returns the causes of a kind's incidents that are live, or were closed while the cause persisted.
func (r *Reader) PersistingCauses(ctx context.Context, kind ops.Kind) ([]string, error) {
	q := r.db.Read(ctx).Model(&incidentRow{}).Where("kind = ? AND (live OR quiet)", string(kind)).Order("cause")
	return db.Column[string](q, "cause", "the causes of incidents")
}

// QuietCauses returns the causes of a kind's incidents that a user has closed while the cause persisted.
func (r *Reader) QuietCauses(ctx context.Context, kind ops.Kind) ([]string, error) {
	q := r.db.Read(ctx).Model(&incidentRow{}).Where("kind = ? AND quiet", string(kind))
	return db.Column[string](q, "cause", "the causes of closed incidents")
}

// LiveIncidents counts the live incidents by kind.
func (r *Reader) LiveIncidents(ctx context.Context) (map[ops.Kind]int64, error) {
	counts := map[ops.Kind]int64{}
	err := db.Each(r.db.Read(ctx), func(rows *sql.Rows) error {
		var kind string
		var n int64
		err := rows.Scan(&kind, &n)
		counts[ops.Kind(kind)] = n
		return err
	}, "SELECT kind, count(*) FROM incidents WHERE live GROUP BY kind", nil)
	return counts, db.Wrap(err, "count incidents")
}

// FindIncidents returns the incidents of a query on their table, oldest first and without their cases.
func FindIncidents(q *gorm.DB) ([]ops.Incident, error) {
	return db.List(q.Order("opened, id"), "incidents", func(row incidentRow) (ops.Incident, error) {
		return row.incident(nil)
	})
}
