package store

import (
	"context"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/visibility"
)

// This file stores and queries alterations: changes made to a case after the fact, such as a correction or a deadline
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
