package store

import (
	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file stores "warned payments": payments that went ahead despite a warning, and advances whose case ended without
// an approval.

// WarnedPaymentsTable is the table of warned payments. A row has the JSON of a record.WarnedPayment.
const WarnedPaymentsTable = "warned_payments"

type warnedPaymentRow struct {
	Source     string `gorm:"primaryKey"`
	CaseNumber string
	Day        int64
	Body       string
}

func (warnedPaymentRow) TableName() string { return WarnedPaymentsTable }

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
