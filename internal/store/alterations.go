package store

import (
	"context"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/visibility"
)

// This file stores and queries alterations: changes made to a case after the fact, such as a correction or a deadline
// that was moved after it had passed. Auditors list and count cases by them.

// alterationsMatching returns the table and the WHERE clause of the rows that f selects. They have the
// column case_number.
func alterationsMatching(f record.AlterationFilter) db.Condition {
	if f.How == record.AlteredPayment {
		return db.Where("warned_payments WHERE case_number <> ''").And(daysMatching(f))
	}
	return db.Where("alterations WHERE how = ?", string(f.How)).And(daysMatching(f))
}

// daysMatching returns the condition that the column day is in the period of f.
func daysMatching(f record.AlterationFilter) db.Condition {
	c := db.Where("1 = 1")
	if !f.From.IsZero() {
		c = c.And(db.Where("day >= ?", dayNumber(f.From)))
	}
	if !f.To.IsZero() {
		c = c.And(db.Where("day <= ?", dayNumber(f.To)))
	}
	return c
}

// alteredCases returns a query for the numbers of the cases that f selects, in the column case_number.
func alteredCases(f record.AlterationFilter) db.Condition {
	c := alterationsMatching(f)
	return db.Where("SELECT DISTINCT case_number FROM "+c.SQL(), c.Args()...)
}

// CountAlteredCases returns, for each of some alterations, how many cases Cases lists for f with that one in
// f.Altered.How. f must have no Focus.
func (r *Reader) CountAlteredCases(
	ctx context.Context, s record.Scope, f record.CaseFilter, ways ...record.Alteration,
) (map[record.Alteration]int, error) {
	period := f.Altered
	f.Altered = record.AlterationFilter{}
	altered := db.UnionAll(db.Map(ways, func(how record.Alteration) db.Condition {
		period.How = how
		set := alteredCases(period)
		return db.Where("SELECT CAST(? AS TEXT) AS how, case_number FROM ("+set.SQL()+") AS altered",
			append([]any{string(how)}, set.Args()...)...)
	})...)

	c := visibility.To(s, casesTable, "number").And(concerningUnit(f.Area))
	var rows []struct {
		How record.Alteration
		N   int
	}
	err := r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		matching := r.filterCases(db.Fresh(tx).Where(c.SQL(), c.Args()...), s, f)
		return r.joinByLookup(matching, altered, "case_number", casesTable, "number").
			Select("sought.how, count(*) AS n").Group("sought.how").Scan(&rows).Error
	})

	counts := map[record.Alteration]int{}
	for _, row := range rows {
		counts[row.How] = row.N
	}
	return counts, db.Wrap(err, "count the altered cases")
}

// saveAlterations writes the new rows, and then deletes the retracted ones.
func saveAlterations(tx *gorm.DB, rows []alterationRow) error {
	var noted, retracted []alterationRow
	for _, row := range rows {
		if row.isRetracted {
			retracted = append(retracted, row)
		} else {
			noted = append(noted, row)
		}
	}

	if err := db.Upsert(tx, noted, "case_number", "seq", "how"); err != nil {
		return err
	}

	for _, row := range retracted {
		err := tx.Exec("DELETE FROM alterations WHERE case_number = ? AND seq = ? AND how = ?",
			row.CaseNumber, row.Seq, row.How).Error
		if err != nil {
			return err
		}
	}

	return nil
}
