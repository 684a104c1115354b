package querystore

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/unittable"
	"gongzhi/internal/store/visibility"
)

// caseOrder is a way of sorting cases.
type caseOrder struct {
	db.Order[int64]
	column   string
	key      func(projection.CaseRow) int64
	keyOrder db.Order[int64] // the same order of the columns sort_key and candidate
}

var caseOrders = map[string]caseOrder{
	"due": {
		Order:    db.Ascending("cases.due", "next_due", "number"),
		column:   "next_due",
		key:      func(c projection.CaseRow) int64 { return c.NextDue },
		keyOrder: db.Ascending("", "sort_key", "candidate"),
	},
	"started": {
		Order:    db.Descending("cases.started", "started_at", "number"),
		column:   "started_at",
		key:      func(c projection.CaseRow) int64 { return c.StartedAt },
		keyOrder: db.Descending("", "sort_key", "candidate"),
	},
	"changed": {
		Order:    db.Descending("cases.changed", "changed_at", "number"),
		column:   "changed_at",
		key:      func(c projection.CaseRow) int64 { return c.ChangedAt },
		keyOrder: db.Descending("", "sort_key", "candidate"),
	},
}

// Cases lists the cases that the scope sees and the filter chooses, a page at a time.
func (r *Reader) Cases(ctx context.Context, s record.Scope, f record.CaseFilter) (record.Page[record.Case], error) {
	if f.Sort == "amount" {
		return r.casesByAmount(ctx, s, f)
	}

	var page record.Page[record.Case]
	o, ok := caseOrders[cmp.Or(f.Sort, "due")]
	if !ok {
		return page, db.Invalid(store.CodeFilter, "排序方式 %.40q 无效：应为 due、started、changed 或 amount", f.Sort)
	}

	chosen, ok := r.chosenByFocus(s, f)
	if !ok {
		return page, db.Invalid(store.CodeFilter, "筛选条件 %.40q 无效", f.Focus)
	}
	limit, err := db.PageSize(f.Limit)
	if err != nil {
		return page, err
	}

	c := visibility.To(s, projection.CasesTable, "number").And(chosen)
	var rows []projection.CaseRow
	err = r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		keys, err := o.After(
			db.Fresh(tx).
				Table(projection.CasesTable).
				Select("number AS candidate, ? AS sort_key", clause.Column{Name: o.column}),
			f.After,
		)
		if err != nil {
			return err
		}
		matching := o.keyOrder.Sorted(r.filterCases(db.Fresh(tx).Where(c.SQL(), c.Args()...), s, f))
		rows, err = r.findFirstCases(matching, keys, limit+1, func() ([]db.Condition, error) {
			return r.candidateSets(tx, s, f)
		})
		return err
	})
	if err != nil {
		return page, err
	}

	rows, page.Next = db.Cut(
		o.Order,
		rows,
		limit,
		func(c projection.CaseRow) (int64, string) { return o.key(c), c.Number },
	)
	page.Items, err = r.decodeCases(ctx, rows)
	return page, err
}

// casesMatching returns a query of all the cases that the scope sees and the filter chooses, which may be used
// several times.
func (r *Reader) casesMatching(tx *gorm.DB, s record.Scope, f record.CaseFilter) (*gorm.DB, error) {
	chosen, ok := r.chosenByFocus(s, f)
	if !ok {
		return nil, db.Invalid(store.CodeFilter, "筛选条件 %.40q 无效", f.Focus)
	}
	c := visibility.To(s, projection.CasesTable, "number").And(chosen)
	chosenCases := db.Fresh(tx).Table(projection.CasesTable).Where(c.SQL(), c.Args()...)
	return r.filterCases(chosenCases, s, f).Session(&gorm.Session{}), nil
}

// findFirstCases returns the first n cases that the query matching accepts, in the order of keys, a sorted query
// for all case numbers. candidates returns queries for supersets of the matches, in the column case_number. A scan
// in order is fast if many cases match, and sorting a superset is fast if it is small, but the databases cannot
// tell which holds. So findFirstCases scans growing windows of keys, until it has n cases or a superset is small
// compared with the next window.
func (r *Reader) findFirstCases(
	matching, keys *gorm.DB, n int, candidates func() ([]db.Condition, error),
) ([]projection.CaseRow, error) {
	matching, keys = matching.Limit(n).Session(&gorm.Session{}), keys.Session(&gorm.Session{})
	walk := func(keys *gorm.DB, window int) (rows []projection.CaseRow, err error) {
		first := db.Where("?", keys.Limit(window))
		result := r.db.JoinByLookup(matching, first, "candidate", projection.CasesTable, "number").Find(&rows)
		return rows, db.ErrorOf(result, "read cases")
	}

	var sets []db.Condition
	for window := 4 * n; ; {
		rows, err := walk(keys, window)
		if err != nil || len(rows) == n {
			return rows, err
		}

		if sets == nil {
			if sets, err = candidates(); err != nil {
				return nil, err
			}
		}

		window *= 6
		set, found, err := intersectSmall(matching, sets, 2*window) // which is sure to fill the page
		if err != nil {
			return nil, err
		}
		if found {
			return walk(r.db.JoinByLookup(keys, set, "case_number", projection.CasesTable, "number"), math.MaxInt32)
		}
		if _, found, err = intersectSmall(matching, []db.Condition{db.Where("?", keys)}, window); err != nil {
			return nil, err
		}
		if found {
			return walk(keys, math.MaxInt32)
		}
	}
}

// intersectSmall returns a query that intersects those sets whose row count does not exceed most. found is false if
// no set is so small.
func intersectSmall(tx *gorm.DB, sets []db.Condition, most int) (_ db.Condition, found bool, err error) {
	var small []db.Condition
	for _, set := range sets {
		var n int
		err := db.Fresh(tx).
			Raw("SELECT count(*) FROM (SELECT 1 FROM ("+set.SQL()+") AS candidates LIMIT ?) AS some_of_them",
				append(slices.Clip(set.Args()), most+1)...).Row().Scan(&n)
		if err != nil {
			return db.Condition{}, false, fmt.Errorf("count the candidates of a list: %w", err)
		}
		if n <= most {
			small = append(small,
				db.Where("SELECT DISTINCT case_number FROM ("+set.SQL()+") AS candidates", set.Args()...))
		}
	}
	return db.JoinSQL(" INTERSECT ", small), len(small) > 0, nil
}

// candidateSets returns queries for supersets of the cases that s sees and f matches: one for s, and one for
// each indexed filter.
func (r *Reader) candidateSets(tx *gorm.DB, s record.Scope, f record.CaseFilter) ([]db.Condition, error) {
	var sets []db.Condition
	add := func(c db.Condition) { sets = append(sets, projection.CasesWhere(c)) }
	if (f.Open != nil && *f.Open) || (f.Focus != "" && f.Focus != record.FocusEnded) {
		add(db.Where("open = TRUE"))
	}
	if f.Card != "" {
		add(db.Where("card = ? AND card <> ''", f.Card))
	}
	if set, limited := visibility.CaseSet(s); limited {
		sets = append(sets, set)
	}
	if f.Area != "" && !f.IsJudgedByHolder() { // a unit can owe a duty in a case that it never held
		area := projection.InAreaOf(f.Area)
		sets = append(sets, db.Where("SELECT case_number FROM case_areas WHERE "+area.SQL(), area.Args()...))
	}

	if kinds := f.Kinds; f.Kind != "" || len(kinds) > 0 {
		if f.Kind != "" {
			kinds = []procedure.Kind{f.Kind}
		}
		closed := db.Where("open = FALSE")
		if f.Focus == record.FocusEnded {
			closed, _ = r.focusCondition(f.Focus, f.Now)
		}
		sets = append(sets, r.casesOfKinds(kinds, closed))
	}

	for _, period := range r.periodConditions(f) {
		add(period)
	}
	if !f.LateOn.IsZero() {
		sets = append(sets, r.lateWorkOn(f.LateOn, f.Now))
	}
	if f.State != "" {
		add(db.Where("state = ?", string(f.State)))
	}
	if f.Altered.How != "" {
		sets = append(sets, projection.AlteredCases(f.Altered))
	}
	if f.Mine {
		add(visibility.AnyOwner(visibility.FilersOf(s), projection.CasesTable))
	}
	if f.Unit != "" {
		add(db.Where("unit IN (?)", unittable.Below(tx, f.Unit)))
	}

	texts := record.SearchWords(f.Text)
	if strings.TrimSpace(f.Phrase) != "" {
		texts = append(texts, f.Phrase)
	}
	found, err := r.core.SearchCandidates(tx, texts)
	return append(sets, found...), err
}

// casesOfKinds returns a query for the numbers of the cases of kinds that are open or meet closed, a condition
// for closed cases.
func (r *Reader) casesOfKinds(kinds []procedure.Kind, closed db.Condition) db.Condition {
	of := db.Where("kind IN ?", kinds)
	closed = of.And(closed)
	return db.UnionAll(projection.CasesWhere(of.And(db.Where("open = TRUE"))),
		db.Where("SELECT number AS case_number FROM "+r.closedCasesTable()+" WHERE "+closed.SQL(), closed.Args()...))
}

// closedCasesTable returns the table expression for a query of the closed cases of some procedures. It names the index
// for SQLite, which would otherwise read all closed cases when given eight or more procedures.
func (r *Reader) closedCasesTable() string {
	return projection.CasesTable + r.db.IndexedBy("cases_closed_kind")
}

// filterCases adds the conditions of f to a query of cases, except those of chosenByFocus. It checks no
// visibility: s only serves f.Mine.
func (r *Reader) filterCases(q *gorm.DB, s record.Scope, f record.CaseFilter) *gorm.DB {
	if f.Kind != "" {
		q = q.Where("kind = ?", string(f.Kind))
	}
	if len(f.Kinds) > 0 {
		q = q.Where("kind IN ?", f.Kinds)
	}
	if f.Numbers != nil {
		q = q.Where("number IN ?", f.Numbers)
	}
	if f.Segment != "" {
		kinds := f.Kinds
		if f.Kind != "" {
			kinds = []procedure.Kind{f.Kind}
		}
		q = q.Where("? = ?", r.segmentExpr(kinds...), f.Segment)
	}
	if f.State != "" {
		q = q.Where("state = ?", string(f.State))
	}

	for _, period := range r.periodConditions(f) {
		q = q.Where(period.SQL(), period.Args()...)
	}
	if f.Open != nil {
		q = q.Where("open = ?", *f.Open)
	}
	if f.Card != "" {
		q = q.Where("card = ?", f.Card)
	}
	if f.Altered.How != "" {
		altered := db.Exists(projection.AlterationsMatching(f.Altered).And(db.Where("case_number = cases.number")))
		q = q.Where(altered.SQL(), altered.Args()...)
	}
	if f.Mine {
		mine := visibility.AnyOwner(visibility.FilersOf(s), projection.CasesTable)
		q = q.Where(mine.SQL(), mine.Args()...)
	}
	if f.Unit != "" {
		// The CASE expression keeps this condition a filter. If PostgreSQL planned it as a join, it would expect one
		// unit and scan the cases once for each unit.
		q = q.Where("CASE WHEN unit IN (?) THEN TRUE END", unittable.Below(q, f.Unit))
	}

	if f.Phrase != "" {
		q = q.Where(
			store.ContainingPhrase(db.Fresh(q), "search", f.Phrase).Or("unit IN (?)", store.UnitsNamed(q, f.Phrase)),
		)
	}
	return store.SearchCases(q, f.Text)
}

// RecentCases returns the cases of some kinds that are open or have changed since a moment, the one that has changed
// last first. units are those that have filed them; nil means all. Damaged cases are named as bad items.
func (r *Reader) RecentCases(
	ctx context.Context, kinds []procedure.Kind, units []string, since time.Time,
) ([]record.Case, error) {
	if len(kinds) == 0 {
		return nil, nil
	}
	recent := r.casesOfKinds(kinds, db.Where("open = FALSE AND changed_at >= ?", db.Micros(since)))
	q := r.db.JoinByLookup(r.db.Read(ctx), recent, "case_number", projection.CasesTable, "number")
	if units != nil {
		q = q.Where("unit IN ?", units)
	}
	q = q.Select("number AS case_number, body")
	return projection.ListOfCases[record.Case](q.Order("changed_at DESC, number"), "the recent cases")
}
