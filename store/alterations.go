package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/store/db"
)

// alterationsMatching returns the table and the WHERE clause of the rows that f selects. They have the column case_number.
func alterationsMatching(f record.AlterationFilter) condition {
	if f.How == record.AlteredPayment {
		return where("warned_payments WHERE case_number <> ''").and(daysMatching(f))
	}
	return where("alterations WHERE how = ?", string(f.How)).and(daysMatching(f))
}

// daysMatching returns the condition that the column day is in the period of f.
func daysMatching(f record.AlterationFilter) condition {
	c := where("1 = 1")
	if !f.From.IsZero() {
		c = c.and(where("day >= ?", dayNumber(f.From)))
	}
	if !f.To.IsZero() {
		c = c.and(where("day <= ?", dayNumber(f.To)))
	}
	return c
}

// alteredCases returns a query for the numbers of the cases that f selects, in the column case_number.
func alteredCases(f record.AlterationFilter) condition {
	c := alterationsMatching(f)
	return where("SELECT DISTINCT case_number FROM "+c.sql, c.args...)
}

// CountAlteredCases returns how many cases Cases lists for f, which must have Altered and no Focus.
func (r *Reader) CountAlteredCases(ctx context.Context, s record.Scope, f record.CaseFilter) (int, error) {
	c := visibleTo(s, casesTable, "number").and(concerningUnit(f.Area))
	var n int64
	err := r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		matching := r.filterCases(db.Fresh(tx).Where(c.sql, c.args...), s, f)
		return r.joinByLookup(matching, alteredCases(f.Altered), "case_number", casesTable, "number").Select("count(*)").Scan(&n).Error
	})
	return int(n), db.Wrap(err, "count the altered cases")
}

// FindAlterations examines the cases in which an earlier release has recorded an event that may be an alteration, also while it ran
// beside this one. A corrected case is folded again as a whole, because such a release has not noted its correctors.
// It is safe to repeat, and to run from several processes at once.
func (s *Store) FindAlterations(ctx context.Context) error {
	var found []struct {
		CaseNumber string
		Corrected  int
	}
	err := s.db.Read(ctx).Raw(`SELECT case_number, max(CASE WHEN type = 'case.corrected' THEN 1 ELSE 0 END) AS corrected
		FROM events WHERE (` + eventsToExamine + `) AND NOT EXISTS (
		SELECT 1 FROM alterations WHERE alterations.case_number = events.case_number AND alterations.seq = events.seq)
		GROUP BY case_number ORDER BY case_number`).Scan(&found).Error
	if err != nil {
		return fmt.Errorf("look for events that are not examined: %w", err)
	}
	var others []string
	for _, c := range found {
		if c.Corrected == 0 {
			others = append(others, c.CaseNumber)
		} else if err := s.Refold(ctx, c.CaseNumber); err != nil {
			return err
		}
	}
	return s.refoldInBatches(ctx, others, func(tx *gorm.DB, w rowset) error { return saveAlterations(tx, w.alterations) })
}

func saveAlterations(tx *gorm.DB, rows []alterationRow) error {
	return db.Upsert(tx, rows, "case_number", "seq", "how")
}
