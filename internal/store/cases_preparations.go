package store

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// CodePreparationStale is the refusal of a change to a preparation that somebody else has changed first.
const CodePreparationStale = "preparation.stale"

type preparationRow struct {
	ID      string `gorm:"primaryKey"`
	Unit    string
	Version int64
	At      int64
	State   string
	Body    string
}

func (preparationRow) TableName() string { return "preparations" }

// SavePreparation stores a filing that is drafted for another user to sign (代拟稿), notifies its signer or author, and
// returns it with its new version. Version 0 adds one; any other must be the version last saved.
func (s *Store) SavePreparation(ctx context.Context, p record.Preparation) (record.Preparation, error) {
	read := p.Version
	p.Version, p.At = read+1, db.Clean(p.At)
	body, err := db.Encode(p)
	if err != nil {
		return p, err
	}
	if body, err = s.vault.Seal(body, preparationAssociatedData(p.ID)); err != nil {
		return p, err
	}

	row := preparationRow{
		ID:      p.ID,
		Unit:    p.Unit,
		Version: p.Version,
		At:      db.Micros(p.At),
		State:   string(p.State),
		Body:    body,
	}
	return p, s.db.Transaction(ctx, func(tx *gorm.DB) error {
		var result *gorm.DB
		if read == 0 {
			result = db.Once(tx, "id").Create(&row)
		} else {
			result = tx.Model(&preparationRow{}).
				Where("id = ? AND version = ?", p.ID, read).
				Select("version", "at", "state", "body").
				Updates(row)
		}
		err := db.RequireChange(result, "save the preparation",
			db.Conflict(CodePreparationStale, "该代拟稿已由他人处理，请刷新页面"))
		if err != nil {
			return err
		}
		return notifyOfPreparation(tx, p)
	})
}

// DeletePreparation removes a preparation. Removing one that is gone is no error.
func (s *Store) DeletePreparation(ctx context.Context, id string) error {
	return db.ErrorOf(s.db.Write(ctx).Where("id = ?", id).Delete(&preparationRow{}), "delete the preparation")
}

// Preparations returns the preparations of some units, newest first. Those submitted before since are left out.
func (r *Reader) Preparations(ctx context.Context, units []string, since time.Time) ([]record.Preparation, error) {
	q := r.db.Read(ctx).
		Where("unit IN ? AND (state <> ? OR at >= ?)", units, string(record.PreparationSubmitted), db.Micros(since)).
		Order("at DESC, id")
	return db.List(q, "preparations", r.vault.decryptPreparation)
}

// notifyOfPreparation queues a message to the signer of a waiting preparation (代拟稿), or to the author of a returned
// one. The message omits the filing's title, which belongs to no case yet and could not be erased with one.
func notifyOfPreparation(tx *gorm.DB, p record.Preparation) error {
	m := notify.Message{
		Source:    fmt.Sprintf("preparation.%s.%d", p.ID, p.Version),
		At:        p.At,
		Case:      p.Case,
		Procedure: p.Kind,
	}
	switch p.State {
	case record.PreparationWaiting:
		m.Kind = notify.Prepared
		m.From = p.ByName
		m.To = procedure.Holder{Unit: p.Unit, Role: p.Role}
	case record.PreparationReturned:
		m.Kind = notify.Returned
		m.From = p.Signer
		m.To = procedure.Holder{Unit: p.Unit, User: p.By}
	default:
		return nil
	}

	if p.Sheet == nil {
		return EnqueueInTx(tx, m)
	}

	var lastSigned int64
	signed := tx.Model(&preparationRow{}).Where("unit = ? AND state = ?", p.Unit, string(record.PreparationSubmitted))
	if err := db.ErrorOf(signed.Select("COALESCE(MAX(at), 0)").Scan(&lastSigned), "read the last signing"); err != nil {
		return err
	}
	return EnqueueInTx(tx, aboutSheet(m, p, lastSigned))
}

// aboutSheet returns m, the message about p, as it leads to the sheet of p's meeting. The signer's message names no
// case, because it stands for all results of that meeting that are entered on one day, and after lastSigned, the time
// at which his unit last submitted a preparation. A result that he has sent back is announced on its own.
func aboutSheet(m notify.Message, p record.Preparation, lastSigned int64) notify.Message {
	m.Source += fmt.Sprintf(".%d", db.Micros(p.At)) // a result that is withdrawn and entered again has version 1 again
	m.Page = p.Sheet.Page
	if p.State == record.PreparationReturned {
		m.To.Unit = p.Sheet.Office.Unit
		return m
	}

	if !p.IsReentered {
		meeting := fmt.Sprintf("%s.%s.%s", p.Kind, p.Unit, p.Content.HappenedOn)
		m.Source = fmt.Sprintf("sheet.%s.%s.%d", meeting, calendar.DateOf(p.At).String(), lastSigned)
	}
	m.Case = ""
	m.Subject = p.Sheet.Title
	m.Except = []string{p.By}
	return m
}

// WaitingPreparations returns the preparations of some units that wait for their signers. nil means all units.
func (r *Reader) WaitingPreparations(ctx context.Context, units []string) ([]record.Preparation, error) {
	q := r.db.Read(ctx).Where("state = 'waiting'").Order("id")
	if units != nil {
		q = q.Where("unit || '' IN ?", units) // the index of units would lead through all that were ever submitted
	}
	list, err := db.List(q, "the waiting preparations", r.vault.decryptPreparation)
	isLost := func(p record.Preparation) bool { return p.State == "" }
	return slices.DeleteFunc(list, isLost), err
}
