package peoplestore

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

type delegationRow struct {
	ID       string `gorm:"primaryKey"`
	FromUser string
	ToUser   string
	Kinds    string
	BeginDay string
	EndDay   string
	Revoked  int64
	FromName string `gorm:"->"` // joined when read
	ToName   string `gorm:"->"`
}

func (delegationRow) TableName() string { return "delegations" }

func (r delegationRow) delegation() (record.Delegation, error) {
	kinds, err := db.Decode[[]procedure.Kind](r.Kinds)
	return record.Delegation{
		ID:       r.ID,
		From:     r.FromUser,
		FromName: r.FromName,
		To:       r.ToUser,
		ToName:   r.ToName,
		Kinds:    kinds,
		Begin:    r.BeginDay,
		End:      r.EndDay,
		Revoked:  db.MomentPtr(r.Revoked),
	}, err
}

// SaveDelegation adds or replaces a delegation (委托授权), and audits it. It refuses one without a last day, or
// to the delegator.
func (s *Store) SaveDelegation(ctx context.Context, d record.Delegation) error {
	if d.End == "" {
		return db.Invalid(store.CodeTerm, "委托须有终止日期")
	}
	if err := checkTerm(d.Begin, d.End); err != nil {
		return err
	}
	if d.From == d.To {
		return db.Invalid(store.CodeDelegation, "不能委托给自己")
	}

	d.ID = db.NewID(d.ID)
	kinds, err := db.Encode(append([]procedure.Kind{}, d.Kinds...))
	if err != nil {
		return err
	}

	row := delegationRow{
		ID:       d.ID,
		FromUser: d.From,
		ToUser:   d.To,
		Kinds:    kinds,
		BeginDay: d.Begin,
		EndDay:   d.End,
		Revoked:  db.MicrosOr(d.Revoked, db.Never),
	}
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		for _, user := range []string{d.From, d.To} {
			if err := db.RequireRow(tx, "users", "id", user, store.CodeUser, "账号"); err != nil {
				return err
			}
		}
		if err := db.Replace(tx, "id").Create(&row).Error; err != nil {
			return fmt.Errorf("save the delegation: %w", err)
		}
		return auditDelegation(tx, "委托代办", row)
	})
}

// RevokeDelegation ends a delegation at once, at the case time at, and audits that. It returns CodeDelegation if it is
// unknown or revoked.
func (s *Store) RevokeDelegation(ctx context.Context, id string, at time.Time) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		result := tx.Model(&delegationRow{}).
			Where("id = ? AND revoked = ?", id, db.Never).
			Update("revoked", db.Micros(at))
		err := db.RequireChange(result, "revoke the delegation",
			db.NotFound(store.CodeDelegation, "委托不存在或已撤销"))
		if err != nil {
			return err
		}
		var row delegationRow
		if err := tx.Select(delegationColumns).Where("id = ?", id).Take(&row).Error; err != nil {
			return fmt.Errorf("read the delegation: %w", err)
		}
		return auditDelegation(tx, "收回委托", row)
	})
}

func (r *Reader) delegationQuery(ctx context.Context) *gorm.DB {
	return r.db.Read(ctx).Select(delegationColumns + ", a.name AS from_name, b.name AS to_name").
		Joins("JOIN users AS a ON a.id = delegations.from_user").
		Joins("JOIN users AS b ON b.id = delegations.to_user").Order("begin_day DESC, delegations.id")
}

// DelegationsOf returns all delegations that a user has received, including future and revoked ones, newest first.
func (r *Reader) DelegationsOf(ctx context.Context, user string) ([]record.Delegation, error) {
	return r.readDelegationsWithTitles(ctx, r.delegationQuery(ctx).Where("to_user = ?", user))
}

// DelegationsFrom returns all delegations a user ever gave, newest first.
func (r *Reader) DelegationsFrom(ctx context.Context, user string) ([]record.Delegation, error) {
	return r.readDelegationsWithTitles(ctx, r.delegationQuery(ctx).Where("from_user = ?", user))
}

func (r *Reader) readDelegationsWithTitles(ctx context.Context, q *gorm.DB) ([]record.Delegation, error) {
	return db.List(q, "delegations", func(row delegationRow) (record.Delegation, error) {
		d, err := row.delegation()
		if err != nil {
			return d, err
		}
		namesakes, err := r.namesakesAmong(ctx, d.From, d.To)
		d.FromTitle, d.ToTitle = namesakes[d.From].Title(), namesakes[d.To].Title()
		return d, err
	})
}

const delegationColumns = `delegations.id, delegations.from_user, delegations.to_user, delegations.kinds, delegations.begin_day,
	delegations.end_day, delegations.revoked`
