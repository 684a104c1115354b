package paymentstore

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/projection"
)

// A case that was withdrawn or terminated may still owe money. This file stores settlements, which record that such a
// debt was paid or is no longer owed.

type settlementRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Body       string
}

func (settlementRow) TableName() string { return "settlements" }

// IsSettled selects the cases that have a settlement which stands.
const IsSettled = "EXISTS (SELECT 1 FROM settlements WHERE settlements.case_number = cases.number " +
	"AND settlements.body NOT LIKE " + jsonlike.SettlementDisputed + ")"

// UnsettledCases returns the withdrawn and terminated cases of some kinds that are not settled, and are neither
// marked as debtless nor given up. units are those that have filed them; nil means all. Damaged cases are named as bad
// items.
func (r *Reader) UnsettledCases(ctx context.Context, kinds []procedure.Kind, units []string) ([]record.Case, error) {
	if len(kinds) == 0 {
		return nil, nil
	}
	table := projection.CasesTable + r.db.IndexedBy("cases_may_owe") // SQLite would read all cases of the units
	q := r.db.Read(ctx).Table(table).
		Where("state IN ('withdrawn', 'cancelled', 'terminated') AND debtless_at <> changed_at AND kind IN ?", kinds).
		Where("NOT " + IsSettled).
		Where("NOT " + store.IsGivenUp)
	if units != nil {
		q = q.Where("unit IN ?", units)
	}
	return projection.ListOfCases[record.Case](q.Select("number AS case_number, body"), "the unsettled cases")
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

// AddSettlement stores and audits the settlement of a case, and tells the creditors. It replaces only one that has been
// disputed.
func (s *Store) AddSettlement(
	ctx context.Context, c record.Case, settled record.Settlement, creditors []procedure.Holder,
) error {
	body, err := encodeSettlement(settled, settled.Note)
	if err != nil {
		return err
	}

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		added := tx.Exec(`INSERT INTO settlements (case_number, body) VALUES (?, ?)
			ON CONFLICT (case_number) DO UPDATE SET body = excluded.body
			WHERE settlements.body LIKE `+jsonlike.SettlementDisputed, c.Number, body)
		err := db.RequireChange(added, "add a settlement", db.Conflict("settlement.exists", "该项已由他人登记，请刷新页面"))
		if err != nil {
			return err
		}

		messages := slicex.Map(creditors, func(to procedure.Holder) notify.Message {
			return notify.Message{
				Source:    fmt.Sprintf("settlement.%s.%d", c.Number, db.Micros(settled.At)),
				To:        to,
				Kind:      notify.Decided,
				At:        settled.At,
				Case:      c.Number,
				Title:     c.Title,
				Procedure: c.Kind,
				Remark:    c.UnitName + "已登记" + settled.Title + "。请打开办件核对，未收到或金额不足的，点击「款项未结清」",
			}
		})
		if err := store.EnqueueInTx(tx, messages...); err != nil {
			return err
		}
		return auditSettlement(tx, c.Number, "登记"+settled.Title, settled.Note)
	})
}

// DisputeSettlement stores and audits settled.Dispute. It refuses if the settlement is disputed already.
func (s *Store) DisputeSettlement(ctx context.Context, number string, settled record.Settlement) error {
	body, err := encodeSettlement(settled, settled.Dispute.Note)
	if err != nil {
		return err
	}

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		changed := tx.Exec("UPDATE settlements SET body = ? WHERE case_number = ? AND body NOT LIKE "+
			jsonlike.SettlementDisputed, body, number)
		refusal := db.Conflict("settlement.open", "已有单位提出款项未结清，请刷新页面")
		if err := db.RequireChange(changed, "dispute a settlement", refusal); err != nil {
			return err
		}
		return auditSettlement(tx, number, "提出款项未结清", settled.Dispute.Note)
	})
}

// encodeSettlement returns the stored form of a settlement. note is the text that has just been typed.
func encodeSettlement(settled record.Settlement, note string) (string, error) {
	if err := db.CheckText(note); err != nil {
		return "", err
	}
	return db.Encode(settled)
}

func auditSettlement(tx *gorm.DB, number, what, note string) error {
	return store.Audit(tx, record.AuditEntry{
		Kind:    record.AuditCase,
		What:    what,
		Thing:   number,
		Name:    number,
		Changes: store.AppendChange(nil, "办理情况", "", note),
	})
}
