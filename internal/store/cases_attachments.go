package store

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
)

type attachmentRow struct {
	ID         string `gorm:"primaryKey"`
	Name       string
	Type       string
	Size       int64
	SHA256     string `gorm:"column:sha256"`
	CaseNumber string
	Field      string
	Ballot     bool
	ByUser     string
	ByName     string
	Unit       string
	At         int64
}

func (attachmentRow) TableName() string { return "attachments" }

// SaveAttachment stores an upload's metadata, under a new id if a.ID is empty. It ignores a.Case, a.Field and
// a.Ballot: see Attach.
func (s *Store) SaveAttachment(ctx context.Context, a record.Attachment) error {
	if err := db.CheckText(a.ID, a.Name, a.Type, a.ByName); err != nil {
		return err
	}

	a.ID = db.NewID(a.ID)
	row := attachmentRow{
		ID:     a.ID,
		Name:   a.Name,
		Type:   a.Type,
		Size:   a.Size,
		SHA256: a.SHA256,
		ByUser: a.By,
		ByName: a.ByName,
		Unit:   a.Unit,
		At:     db.Micros(a.At),
	}

	return db.ErrorOf(s.db.Write(ctx).Create(&row), "store the attachment")
}

func (r attachmentRow) attachment() record.Attachment {
	return record.Attachment{
		ID:     r.ID,
		Name:   r.Name,
		Type:   r.Type,
		Size:   r.Size,
		SHA256: r.SHA256,
		Case:   r.CaseNumber,
		Field:  r.Field,
		Ballot: r.Ballot,
		By:     r.ByUser,
		ByName: r.ByName,
		Unit:   r.Unit,
		At:     db.Moment(r.At),
	}
}

// Attach links the uploaded files ids to a case. It refuses an unknown file, and one of another case, which
// strangers could then read.
func Attach(tx *gorm.DB, number string, ids []string) error {
	for _, id := range ids {
		result := tx.Model(&attachmentRow{}).Where("id = ? AND case_number IN ?", id, []string{"", number}).
			Update("case_number", number)
		if result.Error != nil {
			return fmt.Errorf("attach: %w", result.Error)
		}
		if result.RowsAffected == 1 {
			continue
		}
		var n int64
		if err := tx.Model(&attachmentRow{}).Where("id = ?", id).Count(&n).Error; err != nil {
			return fmt.Errorf("attach: %w", err)
		}
		if n == 0 {
			return record.ErrNoFile(id)
		}
		return record.ErrUsedFile(id)
	}
	return nil
}

// KeepUpload takes an upload that is in no case from its uploader, for a record that names it. Nobody can then attach
// it to a case, and it is not erased with a draft.
func KeepUpload(tx *gorm.DB, id string) error {
	result := tx.Model(&attachmentRow{}).Where("id = ? AND case_number = '' AND by_user <> ''", id).
		Update("by_user", "")
	return db.RequireChange(result, "keep an upload", record.ErrUsedFile(id))
}

// attachWithFields attaches the files ids to a case, and links each file in papers to its form field. It refuses a file
// that belongs to another case, or to another field, because the file would get different readers.
func attachWithFields(tx *gorm.DB, number string, ids []string, papers []procedure.Paper) error {
	if err := Attach(tx, number, ids); err != nil {
		return err
	}
	for _, p := range papers {
		result := tx.Model(&attachmentRow{}).
			Where("id = ? AND case_number = ? AND field IN ?", p.ID, number, []string{"", p.Field}).
			Update("field", p.Field)
		if err := db.RequireChange(result, "name a paper", record.ErrUsedFile(p.ID)); err != nil {
			return err
		}
	}
	return nil
}

// eraseFieldAttachments deletes the attachments of some fields of a case, and queues their contents for
// RemoveErasedFiles.
func eraseFieldAttachments(tx *gorm.DB, number string, fields []string) error {
	return errors.Join(
		tx.Exec("INSERT INTO erased_files (sha256) SELECT DISTINCT sha256 FROM attachments WHERE case_number = ? AND field IN ? ON CONFLICT DO NOTHING",
			number, fields).Error,
		tx.Exec("DELETE FROM attachments WHERE case_number = ? AND field IN ?", number, fields).Error,
	)
}

// Attachment finds a file by its id; record.CodeAttachment when there is none. Whether the reader may have it
// depends on its case.
func (r *Reader) Attachment(ctx context.Context, id string) (record.Attachment, error) {
	row, err := db.One[attachmentRow](r.db.Read(ctx).Where("id = ?", id), "the attachment",
		db.NotFound(record.CodeAttachment, "附件不存在"))
	if err != nil {
		return record.Attachment{}, err
	}
	return row.attachment(), nil
}

// Attachments finds files by their ids, in the order asked for. Unknown ids are left out.
func (r *Reader) Attachments(ctx context.Context, ids []string) ([]record.Attachment, error) {
	if len(ids) == 0 {
		return nil, nil
	}

	var rows []attachmentRow
	if err := r.db.Read(ctx).Where("id IN ?", ids).Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read attachments: %w", err)
	}

	found := slicex.Index(rows, func(row attachmentRow) (string, attachmentRow) { return row.ID, row })
	list := make([]record.Attachment, 0, len(rows))
	for _, id := range ids {
		if row, ok := found[id]; ok {
			list = append(list, row.attachment())
		}
	}

	return list, nil
}
