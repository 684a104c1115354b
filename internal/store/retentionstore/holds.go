package retentionstore

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/personal"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file tracks the retention periods of a case's personal data, such as the names on its roll (list of voters). The
// data is divided into parts with separate periods. The erasure of a part is first announced, and done later.

// erasureRow records when the erasure of one part of a case's personal data was announced and done.
// Roll is the case number.
type erasureRow struct {
	Roll      string        `gorm:"primaryKey"`
	Part      personal.Part `gorm:"primaryKey"`
	Announced int64
	Erased    int64
}

func (erasureRow) TableName() string { return "roll_erasures" }

type holdRow struct {
	Roll   string `gorm:"primaryKey"`
	ByName string
	Why    string
	At     int64
}

func (holdRow) TableName() string { return "roll_holds" }

var rollParts = []personal.Part{personal.Phones, personal.Names, personal.Private}

// rollPart is the retention state of one part of a case's roll.
type rollPart struct {
	Number                       string
	Open                         bool
	ChangedAt, Announced, Erased int64
}

// queryRollParts starts a query for the retention state (rollPart) of one part of personal data, in each case
// that has that part.
func (r *Reader) queryRollParts(tx *gorm.DB, part personal.Part) *gorm.DB {
	return tx.Table("cases").
		Select("number, open, changed_at, COALESCE(announced, 0) AS announced, COALESCE(erased, 0) AS erased").
		Joins("LEFT JOIN roll_erasures ON roll = number AND part = ?", part).
		Where("number IN (?)", r.core.RollsWith(part))
}

// Erasures returns, for each part of a case's personal data, when the case ended and when erasure was announced and
// done. It also returns the hold that suspends erasure, or nil. It implements personal.Store.
func (r *Reader) Erasures(ctx context.Context, number string) ([]personal.Erasure, *personal.Hold, error) {
	var all []personal.Erasure
	for _, part := range rollParts {
		var rows []rollPart
		if err := r.queryRollParts(r.db.Read(ctx), part).Where("number = ?", number).Scan(&rows).Error; err != nil {
			return nil, nil, fmt.Errorf("read the periods of a roll: %w", err)
		}
		for _, row := range rows {
			e := personal.Erasure{Part: part}
			if !row.Open {
				e.Ended = db.Moment(row.ChangedAt)
			}
			if row.Announced != 0 {
				e.Announced = db.Moment(row.Announced)
			}
			if row.Erased != 0 {
				e.Erased = db.Moment(row.Erased)
			}
			all = append(all, e)
		}
	}

	hold, held, err := db.Optional[holdRow](r.db.Read(ctx).Where("roll = ?", number), "who holds a roll")
	if !held {
		return all, nil, err
	}
	return all, &personal.Hold{By: hold.ByName, Why: hold.Why, At: db.Moment(hold.At)}, nil
}

// HoldRoll suspends the erasure of a case's roll and private fields or, if held is false, lifts that hold.
// Either cancels pending announcements of erasure, and is audited. It refuses if nothing is left to erase. It
// implements personal.Store.
func (s *Store) HoldRoll(ctx context.Context, number string, held bool, h personal.Hold) error {
	if err := db.CheckText(h.By, h.Why); err != nil {
		return err
	}
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := store.LockDeclaredClaims(tx); err != nil {
			return err
		}

		entry, err := lockRoll(tx, number)
		if err != nil {
			return err
		}

		var kept string
		for _, p := range []struct {
			part personal.Part
			name string
		}{{personal.Private, personal.Private.Title()}, {personal.Names, "名单"}} {
			var n int64
			err := s.queryRollParts(tx, p.part).Where("number = ? AND COALESCE(erased, 0) = 0", number).Count(&n).Error
			if err != nil {
				return fmt.Errorf("look for the roll: %w", err)
			}
			if n > 0 {
				kept = p.name
			}
		}

		if kept == "" {
			return db.Conflict("roll.erased", "本办件无待删除的名单和保密字段，或相关内容已删除")
		}
		row := holdRow{Roll: number, ByName: h.By, Why: h.Why, At: db.Micros(h.At)}

		var done *gorm.DB
		if held {
			entry.What, done = "暂缓删除"+kept, db.Replace(tx, "roll").Create(&row)
		} else {
			entry.What, done = "不再暂缓删除"+kept, tx.Delete(&row)
		}

		if done.Error != nil || done.RowsAffected == 0 {
			return done.Error
		}
		if err := tx.Where("roll = ? AND erased = 0", number).Delete(&erasureRow{}).Error; err != nil {
			return fmt.Errorf("take an announcement back: %w", err)
		}

		entry.Changes = store.AppendChange(nil, "原因", "", h.Why)
		return store.Audit(tx, entry)
	})
}

// lockRoll locks a case against concurrent holds and erasures of its roll, and returns an audit entry for the
// caller to complete.
func lockRoll(tx *gorm.DB, number string) (record.AuditEntry, error) {
	var row projection.CaseRow
	if err := db.ForUpdate(tx).Where("number = ?", number).Take(&row).Error; err != nil {
		return record.AuditEntry{}, fmt.Errorf("lock the case of a roll: %w", err)
	}
	kase, err := db.Decode[record.Case](row.Body)
	if err != nil { // its personal data is still erased in time
		kase = row.Remains()
	}
	area, err := store.AreaOfUnit(tx, row.Unit)
	return record.AuditEntry{Kind: record.AuditRetention, Thing: number, Name: kase.Title, Area: area}, err
}
