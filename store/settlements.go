package store

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// A case that was withdrawn or terminated may still owe money. This file stores settlements, which record that such a
// debt was paid or is no longer owed.

type settlementRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Body       string
}

func (settlementRow) TableName() string { return "settlements" }

// UnsettledCases returns the withdrawn and terminated cases of some kinds that have no settlement, and are neither
// marked as debtless nor given up. units are those that have filed them; nil means all. Damaged cases are named as bad
// items.
func (r *Reader) UnsettledCases(ctx context.Context, kinds []procedure.Kind, units []string) ([]record.Case, error) {
	if len(kinds) == 0 {
		return nil, nil
	}
	table := casesTable + r.indexedBy("cases_may_owe") // SQLite would read all cases of the units
	q := r.db.Read(ctx).Table(table).
		Where("state IN ('withdrawn', 'cancelled', 'terminated') AND debtless_at <> changed_at AND kind IN ?", kinds).
		Where("NOT EXISTS (SELECT 1 FROM settlements WHERE settlements.case_number = cases.number)").
		Where("NOT " + IsGivenUp)
	if units != nil {
		q = q.Where("unit IN ?", units)
	}
	return listOfCases[record.Case](q.Select("number AS case_number, body"), "the unsettled cases")
}

// debtlessBatch is how many cases one transaction marks, so that other writers wait only briefly.
const debtlessBatch = 200

// MarkDebtless records that some cases owe nothing. The mark is the time of a case's last event, so a later event
// makes it void.
func (s *Store) MarkDebtless(ctx context.Context, cases []record.Case) error {
	for batch := range slices.Chunk(cases, debtlessBatch) {
		err := s.db.Transaction(ctx, func(tx *gorm.DB) error {
			for _, c := range batch {
				marked := tx.Exec("UPDATE cases SET debtless_at = ? WHERE number = ?", db.Micros(c.ChangedAt), c.Number)
				if err := db.ErrorOf(marked, "mark a case as debtless"); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// CaseSettlement returns the settlement of a case, or nil.
func (r *Reader) CaseSettlement(ctx context.Context, number string) (*record.Settlement, error) {
	row, found, err := db.Optional[settlementRow](r.db.Read(ctx).Where("case_number = ?", number), "the settlement")
	if err != nil || !found {
		return nil, err
	}
	return db.Decode[*record.Settlement](row.Body)
}

// AddSettlement stores and audits the settlement of a case. It refuses a second one.
func (s *Store) AddSettlement(ctx context.Context, number string, settled record.Settlement) error {
	if err := db.CheckText(settled.Note); err != nil {
		return err
	}

	body, err := db.Encode(settled)
	if err != nil {
		return err
	}

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		added := db.Once(tx, "case_number").Create(&settlementRow{CaseNumber: number, Body: body})
		if err := db.ErrorOf(added, "add a settlement"); err != nil {
			return err
		}
		if added.RowsAffected == 0 {
			return db.Conflict("settlement.exists", "该项已由他人登记，请刷新页面")
		}
		return Audit(tx, record.AuditEntry{
			Kind:    record.AuditCase,
			What:    "登记" + settled.Title,
			Thing:   number,
			Name:    number,
			Changes: AppendChange(nil, "办理情况", "", settled.Note),
		})
	})
}
