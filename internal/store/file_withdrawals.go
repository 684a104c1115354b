package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file stores which files were taken off the public pages, and what has replaced them.

type fileWithdrawalRow struct {
	SHA256     string `gorm:"primaryKey;column:sha256"`
	UploadedAt int64  `gorm:"primaryKey;autoIncrement:false"`
	CaseNumber string
	Owed       bool
	Body       string
}

func (fileWithdrawalRow) TableName() string { return "file_withdrawals" }

func (r fileWithdrawalRow) withdrawal() (record.FileWithdrawal, error) {
	return db.Decode[record.FileWithdrawal](r.Body)
}

// FileWithdrawals returns the withdrawals of the files that have some digests.
func (r *Reader) FileWithdrawals(ctx context.Context, digests []string) ([]record.FileWithdrawal, error) {
	return db.List(r.db.Read(ctx).Where("sha256 IN ?", digests), "the withdrawn files", fileWithdrawalRow.withdrawal)
}

// CasesOwingFiles returns the cases in which a withdrawn file has yet to be replaced. Damaged cases are named as bad
// items.
func (r *Reader) CasesOwingFiles(ctx context.Context) ([]record.Case, error) {
	q := r.db.Read(ctx).Table(projection.CasesTable).Where("number IN (SELECT case_number FROM file_withdrawals WHERE owed)")
	return projection.ListOfCases[record.Case](q.Select("number AS case_number, body"), "the cases that owe a file")
}

// AddFileWithdrawal stores and audits a withdrawal, and tells superior unless it is zero. It refuses a second one.
func (s *Store) AddFileWithdrawal(
	ctx context.Context, c record.Case, w record.FileWithdrawal, superior procedure.Holder,
) error {
	if err := db.CheckText(w.Reason); err != nil {
		return err
	}
	body, err := db.Encode(w)
	if err != nil {
		return err
	}

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		added := db.Once(tx, "sha256", "uploaded_at").Create(&fileWithdrawalRow{
			SHA256:     w.File.SHA256,
			UploadedAt: db.Micros(w.File.At),
			CaseNumber: w.Case,
			Owed:       w.IsOwed(),
			Body:       body,
		})
		err := db.RequireChange(added, "withdraw a file", db.Conflict("file.withdrawn", "该文件已撤下，请刷新页面"))
		if err != nil {
			return err
		}

		err = tellOfFile(tx, c, notify.Message{
			Source: "file.withdrawn." + w.File.ID,
			To:     superior,
			At:     w.At,
			Remark: w.By.Title() + "撤下了一份应当公开的文件，尚待补发。理由请打开办件查看",
		})
		if err != nil {
			return err
		}

		return Audit(tx, record.AuditEntry{
			Kind:    record.AuditCase,
			What:    "撤下公开文件",
			Thing:   w.Case,
			Name:    w.Case,
			Changes: AppendChange(AppendChange(nil, "公开文件", w.File.Name, ""), "理由", "", w.Reason),
		})
	})
}

// AddFileReplacement stores and audits w.Replacement, adds its files to the case, and tells superior unless it is zero.
// It refuses unless the replacement is owed.
func (s *Store) AddFileReplacement(
	ctx context.Context, c record.Case, w record.FileWithdrawal, superior procedure.Holder,
) error {
	body, err := db.Encode(w)
	if err != nil {
		return err
	}

	done := fmt.Sprintf("补发了 %d 份文件", len(w.Replacement.Files))
	if len(w.Replacement.Files) == 0 {
		done = "确认其余文件已齐全，无需补发"
	}

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		replaced := tx.Model(&fileWithdrawalRow{}).
			Where("sha256 = ? AND uploaded_at = ? AND owed", w.File.SHA256, db.Micros(w.File.At)).
			Updates(map[string]any{"owed": false, "body": body})
		err := db.RequireChange(replaced, "replace a file", db.Conflict("file.replaced", "该文件已补发，请刷新页面"))
		if err != nil {
			return err
		}
		if err := Attach(tx, w.Case, w.Replacement.Files); err != nil {
			return err
		}

		err = tellOfFile(tx, c, notify.Message{
			Source: "file.replaced." + w.File.ID,
			To:     superior,
			At:     w.Replacement.At,
			Remark: "公开文件撤下后，" + w.Replacement.By.Title() + done,
		})
		if err != nil {
			return err
		}

		return Audit(tx, record.AuditEntry{
			Kind:    record.AuditCase,
			What:    "补发公开文件",
			Thing:   w.Case,
			Name:    w.Case,
			Changes: AppendChange(nil, "公开文件", w.File.Name, done),
		})
	})
}

// tellOfFile enqueues a message about a public file of a case, unless it has no addressee.
func tellOfFile(tx *gorm.DB, c record.Case, m notify.Message) error {
	if m.To.Unit == "" {
		return nil
	}

	m.Kind = notify.Corrected
	m.Case = c.Number
	m.Title = c.Title
	m.Procedure = c.Kind
	return EnqueueInTx(tx, m)
}
