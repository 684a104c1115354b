package notifystore

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

type choiceRow struct {
	UserID string `gorm:"primaryKey"`
	Body   string
}

func (choiceRow) TableName() string { return "notify_choices" }

type templateRow struct {
	Kind    string `gorm:"primaryKey"`
	Subject string
	Text    string
	ByUser  string
	At      int64
}

func (templateRow) TableName() string { return "notify_templates" }

// readChoices returns the stored or default preferences of some users, without decrypting them. Preferences that
// cannot be read give way to the default, and are shown to their owner as lost.
func readChoices(tx *gorm.DB, users []string) (map[string]choiceDoc, error) {
	choices := slicex.Index(users, func(user string) (string, choiceDoc) {
		return user, choiceDoc{Choice: notify.DefaultChoice()}
	})
	if len(users) == 0 {
		return choices, nil
	}

	asked := slices.Collect(maps.Keys(choices))
	err := db.Each(tx, func(rows *sql.Rows) error {
		var user, body string
		if err := rows.Scan(&user, &body); err != nil {
			return err
		}
		c, err := db.Decode[choiceDoc](body)
		if err != nil {
			c = choiceDoc{Choice: notify.DefaultChoice()}
			c.Lost = true
		}
		choices[user] = c
		return nil
	}, "SELECT user_id, body FROM notify_choices WHERE user_id IN ?", []any{asked})

	return choices, db.Wrap(err, "read how people want to be told")
}

// NotifyChoice returns a user's notification preferences.
func (r *Reader) NotifyChoice(ctx context.Context, user string) (notify.Choice, error) {
	choices, err := readChoices(r.db.Read(ctx), []string{user})
	if err != nil {
		return notify.Choice{}, err
	}
	return r.decryptChoice(user, choices[user])
}

// SaveNotifyChoice validates a user's notification preferences together with the account's addresses, and stores them.
func (s *Store) SaveNotifyChoice(ctx context.Context, user string, c notify.Choice) error {
	contacts, err := s.people.Contacts(ctx, user)
	if err != nil {
		return err
	}
	if err := c.WithContact(contacts[user]).Check(); err != nil {
		return err
	}
	row, err := s.encryptChoice(user, c)
	if err != nil {
		return err
	}

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := store.LockDeclaredClaims(tx); err != nil {
			return err
		}
		return db.ErrorOf(db.Replace(tx, "user_id").Create(&row), "save how somebody wants to be told")
	})
}

// NotifyTemplates returns the templates that an administrator has changed or reset. Reset ones have no text.
func (r *Reader) NotifyTemplates(ctx context.Context) ([]notify.Edit, error) {
	return readEditedTemplates(r.db.Read(ctx))
}

func readEditedTemplates(tx *gorm.DB) ([]notify.Edit, error) {
	var rows []struct {
		Kind, Subject, Text, ByUser, ByName string
		At                                  int64
	}

	err := tx.Table("notify_templates").Select(templateColumns + ", coalesce(users.name, '') AS by_name").
		Joins("LEFT JOIN users ON users.id = notify_templates.by_user").Order("kind").Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the templates: %w", err)
	}

	list := make([]notify.Edit, len(rows))
	for i, r := range rows {
		t := notify.Template{Kind: notify.Kind(r.Kind), Subject: r.Subject, Text: r.Text}
		list[i] = notify.Edit{Template: t, By: r.ByUser, ByName: r.ByName, At: db.Moment(r.At)}
	}

	return list, nil
}

// SaveNotifyTemplate validates, stores and audits a template. The default text is stored as empty, so later
// releases can update it.
func (s *Store) SaveNotifyTemplate(ctx context.Context, t notify.Template, user string, at time.Time) error {
	if _, err := t.Parse(); err != nil {
		return err
	}

	row := templateRow{Kind: string(t.Kind), Subject: t.Subject, Text: t.Text, ByUser: user, At: db.Micros(at)}
	if t == notify.Default(t.Kind) {
		row.Subject, row.Text = "", ""
	}

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := store.LockDeclaredClaims(tx); err != nil {
			return err
		}

		own := notify.Default(t.Kind)
		old := templateRow{Kind: string(t.Kind)}
		if err := tx.Where("kind = ?", old.Kind).Limit(1).Find(&old).Error; err != nil {
			return fmt.Errorf("read the template: %w", err)
		}
		if err := db.Replace(tx, "kind").Create(&row).Error; err != nil {
			return fmt.Errorf("save the template: %w", err)
		}

		d := record.AuditEntry{
			Kind:  record.AuditTemplate,
			What:  "修改通知模板",
			Thing: string(t.Kind),
			Name:  t.Kind.Title(),
			Area:  record.Everywhere,
		}

		d.Changes = store.AppendChange(d.Changes, "标题", cmp.Or(old.Subject, own.Subject), t.Subject)
		d.Changes = store.AppendChange(d.Changes, "正文", cmp.Or(old.Text, own.Text), t.Text)
		return store.Audit(tx, d)
	})
}

const templateColumns = `notify_templates.kind, notify_templates.subject, notify_templates.text, notify_templates.by_user, notify_templates.at`
