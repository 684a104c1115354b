package store

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/visibility"
)

// This file stores "warned payments": payments that went ahead despite a warning, and advances whose case ended without
// an approval.

const warnedPaymentsTable = "warned_payments"

type warnedPaymentRow struct {
	Source     string `gorm:"primaryKey"`
	CaseNumber string
	Day        int64
	Body       string
}

func (warnedPaymentRow) TableName() string { return warnedPaymentsTable }

// SaveWarnedPayment stores a warned payment once, in the transaction that records the payment.
func SaveWarnedPayment(tx *gorm.DB, p record.WarnedPayment) error {
	p.At = db.Clean(p.At)
	body, err := db.Encode(p)
	if err != nil {
		return err
	}
	row := warnedPaymentRow{Source: p.Source, CaseNumber: p.Case, Day: projection.DayNumberOf(p.At), Body: body}
	return db.ErrorOf(db.Once(db.Fresh(tx), "source").Create(&row), "store a warned payment")
}

func deleteWarnedPayments(tx *gorm.DB, sources []string) error {
	return db.ErrorOf(db.Fresh(tx).Where("source IN ?", sources).Delete(&warnedPaymentRow{}), "delete warned payments")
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
	c := projection.DaysMatching(f.Altered).And(db.Either([]db.Condition{db.Where("case_number = ''"), db.Exists(ofCase)}))
	return readWarnedPayments(r.db.Read(ctx).Where(c.SQL(), c.Args()...))
}

func readWarnedPayments(q *gorm.DB) ([]record.WarnedPayment, error) {
	list, err := db.Bodies[record.WarnedPayment](q.Table(warnedPaymentsTable).Order("day, source"),
		"the warned payments")
	slices.SortStableFunc(list, func(a, b record.WarnedPayment) int { return a.At.Compare(b.At) })
	return list, err
}
