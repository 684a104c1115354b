package store

import (
	"context"
	"encoding/json"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

type draftRow struct {
	UserID  string `gorm:"primaryKey"`
	ID      string `gorm:"primaryKey"`
	Unit    string
	Kind    string
	Title   string
	Form    string
	Files   string
	Saved   int64
	Version int64
}

func (draftRow) TableName() string { return "drafts" }

// SaveDraft stores an unsent form and returns it with its new version. Version 0 creates a draft. Any other must be the
// version last saved, or the result is CodeStale.
func (s *Store) SaveDraft(ctx context.Context, d record.Draft) (record.Draft, error) {
	if err := db.CheckText(d.ID, d.Title, string(d.Form)); err != nil {
		return record.Draft{}, err
	}

	if len(d.Form) == 0 {
		d.Form = json.RawMessage(`{}`)
	}
	if !json.Valid(d.Form) {
		return record.Draft{}, db.Invalid(db.CodeText, "草稿内容不是有效的 JSON")
	}

	files, err := db.Encode(append([]string{}, d.Files...))
	if err != nil {
		return record.Draft{}, err
	}
	old := d.Version
	if d.Saved.IsZero() {
		d.Saved = s.now()
	}

	d.Version, d.Saved = old+1, db.Clean(d.Saved)
	row := draftRow{
		UserID:  d.User,
		ID:      d.ID,
		Unit:    d.Unit,
		Kind:    string(d.Kind),
		Title:   d.Title,
		Form:    string(d.Form),
		Files:   files,
		Saved:   db.Micros(d.Saved),
		Version: d.Version,
	}
	if row, err = s.vault.encryptDraft(row); err != nil {
		return record.Draft{}, err
	}

	var result *gorm.DB
	tx := s.db.Write(ctx)
	if old == 0 {
		result = db.Once(tx, "user_id", "id").Create(&row)
	} else {
		result = tx.Model(&draftRow{}).Where("user_id = ? AND id = ? AND version = ?", d.User, d.ID, old).
			Select("unit", "kind", "title", "form", "files", "saved", "version").Updates(row)
	}

	err = db.RequireChange(result, "save the draft", db.Conflict(CodeStale, "草稿已在其他页面保存，请重新打开后修改"))
	if err != nil {
		return record.Draft{}, err
	}
	return d, nil
}

// DeleteDraft removes a draft. Removing one that is gone is no error.
func (s *Store) DeleteDraft(ctx context.Context, user, id string) error {
	return db.ErrorOf(s.db.Write(ctx).Where("user_id = ? AND id = ?", user, id).Delete(&draftRow{}), "delete the draft")
}

func (r draftRow) draft() (record.Draft, error) {
	files, err := db.Decode[[]string](r.Files)
	return record.Draft{
		ID:      r.ID,
		User:    r.UserID,
		Unit:    r.Unit,
		Kind:    procedure.Kind(r.Kind),
		Title:   r.Title,
		Form:    json.RawMessage(r.Form),
		Files:   files,
		Saved:   db.Moment(r.Saved),
		Version: r.Version,
	}, err
}

// Drafts lists a user's drafts, last saved first.
func (r *Reader) Drafts(ctx context.Context, user string) ([]record.Draft, error) {
	return db.List(r.db.Read(ctx).Where("user_id = ?", user).Order("saved DESC, id"), "drafts", r.vault.decryptDraft)
}

// Draft finds a user's draft; CodeDraft when there is none.
func (r *Reader) Draft(ctx context.Context, user, id string) (record.Draft, error) {
	return db.Get(r.db.Read(ctx).Where("user_id = ? AND id = ?", user, id), "the draft",
		db.NotFound(CodeDraft, "草稿不存在"), r.vault.decryptDraft)
}

// KeepOpinion saves the opinion of the refused command c as its user's draft, replacing an earlier such draft
// for the same task.
func (s *Store) KeepOpinion(ctx context.Context, c record.Command) error {
	all := record.Scope{{Everything: true}}
	kase, err := s.Case(ctx, all, c.Case)
	if err != nil {
		return err
	}

	var task record.Task
	if c.Task != "" {
		if task, err = s.Task(ctx, all, c.Task); err != nil && !procedure.IsNotFound(err) {
			return err
		}
	}

	d, err := c.OpinionDraft(kase, task.Title)
	if err != nil {
		return err
	}
	old, err := s.Draft(ctx, d.User, d.ID)
	if err != nil && !procedure.IsNotFound(err) {
		return err
	}

	d.Version = old.Version
	_, err = s.SaveDraft(ctx, d)
	return err
}
