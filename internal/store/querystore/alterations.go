package querystore

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/visibility"
)

// This file queries alterations: changes made to a case after the fact, such as a correction or a deadline
// that was moved after it had passed. Auditors list and count cases by them.

// CountAlteredCases returns, for each of some alterations, how many cases Cases lists for f with that one in
// f.Altered.How. f must have no Focus.
func (r *Reader) CountAlteredCases(
	ctx context.Context, s record.Scope, f record.CaseFilter, ways ...record.Alteration,
) (map[record.Alteration]int, error) {
	period := f.Altered
	f.Altered = record.AlterationFilter{}
	altered := db.UnionAll(db.Map(ways, func(how record.Alteration) db.Condition {
		period.How = how
		set := projection.AlteredCases(period)
		return db.Where("SELECT CAST(? AS TEXT) AS how, case_number FROM ("+set.SQL()+") AS altered",
			append([]any{string(how)}, set.Args()...)...)
	})...)

	c := visibility.To(s, projection.CasesTable, "number").And(concerningUnit(f.Area))
	var rows []struct {
		How record.Alteration
		N   int
	}
	err := r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		matching := r.filterCases(db.Fresh(tx).Where(c.SQL(), c.Args()...), s, f)
		return r.db.JoinByLookup(matching, altered, "case_number", projection.CasesTable, "number").
			Select("sought.how, count(*) AS n").Group("sought.how").Scan(&rows).Error
	})

	counts := map[record.Alteration]int{}
	for _, row := range rows {
		counts[row.How] = row.N
	}
	return counts, db.Wrap(err, "count the altered cases")
}

// WarnedPaymentsOf returns the warned payments of some cases by their numbers, oldest first. It checks no scope.
func (r *Reader) WarnedPaymentsOf(ctx context.Context, numbers []string) (map[string][]record.WarnedPayment, error) {
	byCase := map[string][]record.WarnedPayment{}
	for part := range slices.Chunk(numbers, 512) {
		list, err := readWarnedPayments(r.db.Read(ctx).Where("case_number IN ?", part))
		if err != nil {
			return nil, err
		}
		for _, p := range list {
			byCase[p.Case] = append(byCase[p.Case], p)
		}
	}
	return byCase, nil
}

// WarnedPayments returns the warned payments of the period f.Altered, oldest first: those of the cases that s and f
// select, and those of all contracts without a case. The caller decides who sees the latter.
func (r *Reader) WarnedPayments(
	ctx context.Context, s record.Scope, f record.CaseFilter,
) ([]record.WarnedPayment, error) {
	ofCase := db.Where("cases WHERE cases.number = warned_payments.case_number").
		And(visibility.To(s, projection.CasesTable, "number")).And(concerningUnit(f.Area))
	if f.Kind != "" {
		ofCase = ofCase.And(db.Where("cases.kind = ?", string(f.Kind)))
	}
	c := projection.DaysMatching(f.Altered).
		And(db.Either([]db.Condition{db.Where("case_number = ''"), db.Exists(ofCase)}))
	return readWarnedPayments(r.db.Read(ctx).Where(c.SQL(), c.Args()...))
}

func readWarnedPayments(q *gorm.DB) ([]record.WarnedPayment, error) {
	list, err := db.Bodies[record.WarnedPayment](q.Table(store.WarnedPaymentsTable).Order("day, source"),
		"the warned payments")
	slices.SortStableFunc(list, func(a, b record.WarnedPayment) int { return a.At.Compare(b.At) })
	return list, err
}
