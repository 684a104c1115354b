package store

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/purchases/committee"
	"gongzhi/internal/record"
	core "gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
	"gongzhi/rules/identity"
)

// This file stores the members of the committees that score offers, each encrypted together with his or her scores. A
// meeting is the evaluation of one round of offers.

var _ committee.Store = (*Store)(nil)

type memberRow struct {
	ID         string `gorm:"primaryKey"`
	CaseNumber string
	Round      int
	Place      int64
	Body       string // encrypted; empty until the transaction that inserts the row has filled it
}

func (memberRow) TableName() string { return "committee_members" }

// memberKey is the purpose of the key that names and encrypts the members of a case's committees.
const memberKey = "gongzhi committee 1 "

// decryptMember decrypts the committee member in row. For a row without a body it returns a member with only
// the id and meeting.
func decryptMember(tx *gorm.DB, safe *rolls.Safe, row memberRow) (m committee.Member, err error) {
	m.ID, m.Meeting = row.ID, committee.Meeting{Case: row.CaseNumber, Round: row.Round}
	if row.Body == "" {
		return m, nil
	}
	if _, err := safe.Secret(tx, row.CaseNumber); err != nil {
		return m, err
	}
	text, intact := safe.Lock(memberKey+row.CaseNumber).OpenText(row.ID, row.Body)
	if !intact {
		return m, fmt.Errorf("a member of the committee of %s cannot be decrypted", row.CaseNumber)
	}
	err = json.Unmarshal([]byte(text), &m)
	return m, err
}

// Members returns the decrypted members of a meeting, the earliest first.
func (r *Reader) Members(ctx context.Context, of committee.Meeting) ([]committee.Member, error) {
	q := r.db.Read(ctx).Where("case_number = ? AND round = ?", of.Case, of.Round).Order("place, id")
	return db.List(q, "a committee", func(row memberRow) (committee.Member, error) {
		return decryptMember(r.db.Read(ctx), r.safe, row)
	})
}

// Member returns the member with an id, or the zero value if there is none.
func (r *Reader) Member(ctx context.Context, id string) (committee.Member, error) {
	var row memberRow
	if _, err := hex.DecodeString(id); err != nil { // it comes from a URL
		return committee.Member{}, nil
	}
	if err := r.db.Read(ctx).Where("id = ?", id).Limit(1).Find(&row).Error; err != nil {
		return committee.Member{}, fmt.Errorf("read a member of a committee: %w", err)
	}
	return decryptMember(r.db.Read(ctx), r.safe, row)
}

// ChangeMember applies change to the member of that name, or to a new one, under a lock, and saves it if its history
// has grown. The audit log, which administrators read, gets neither the member's full name nor the marks.
func (w *Writer) ChangeMember(
	ctx context.Context, of committee.Meeting, name string, change func(*committee.Member) error,
) (m committee.Member, err error) {
	if err := db.CheckText(name); err != nil {
		return m, err
	}
	err = w.db.Transaction(ctx, func(tx *gorm.DB) error {
		secret, err := w.safe.CaseKey(tx, of.Case, "")
		if err != nil {
			return err
		}

		key := secret.For(memberKey + of.Case)
		id := hex.EncodeToString(key.For("ids").Digest(fmt.Sprint(of.Round, " ", identity.FoldName(name)))[:12])
		row, err := lockMember(tx, of, id)
		if err != nil {
			return err
		}
		if m, err = decryptMember(tx, w.safe, row); err != nil {
			return err
		}

		if row.Body == "" {
			m.Name = name
		}
		before := len(m.History)
		if err := change(&m); err != nil {
			return err
		}
		if len(m.History) == before {
			return tx.Where("id = ? AND body = ''", id).Delete(&memberRow{}).Error
		}

		body, err := json.Marshal(m)
		if err != nil {
			return err
		}
		err = tx.Model(&row).Update("body", w.safe.Lock(memberKey+of.Case).SealText(id, string(body))).Error
		if err != nil {
			return fmt.Errorf("save a member of a committee: %w", err)
		}

		return core.Audit(tx, record.AuditEntry{
			Kind:  record.AuditSupplier,
			What:  "评审：" + m.History[before].What,
			Thing: of.Case,
			Name:  identity.MaskName(m.Name),
		})
	})
	return m, err
}

// lockMember locks a member's row, which it inserts if there is none. It refuses beyond committee.MaxMembers, and while
// a command of the case is pending, because that command may submit the report with the marks as they were.
func lockMember(tx *gorm.DB, of committee.Meeting, id string) (row memberRow, err error) {
	row = memberRow{ID: id, CaseNumber: of.Case, Round: of.Round}
	if err := tx.Model(&memberRow{}).Where("case_number = ? AND round = ? AND id <> ?", of.Case, of.Round, id).
		Count(&row.Place).Error; err != nil {
		return row, fmt.Errorf("count a committee: %w", err)
	}
	if row.Place >= committee.MaxMembers {
		return row, db.Conflict(committee.CodeMember, "本次评审已登记 %d 人，无法继续添加。其他人员请使用纸质评分表。",
			committee.MaxMembers)
	}
	if err := db.Once(tx, "id").Create(&row).Error; err != nil {
		return row, fmt.Errorf("add a member of a committee: %w", err)
	}
	if err := db.ForUpdate(tx).Where("id = ?", id).Take(&row).Error; err != nil {
		return row, fmt.Errorf("lock a member of a committee: %w", err)
	}

	var pending int64
	if err := tx.Table("commands").Where("state = ? AND case_number = ?", string(record.CommandPending), of.Case).
		Count(&pending).Error; err != nil {
		return row, fmt.Errorf("count pending commands: %w", err)
	}
	if pending > 0 {
		return row, db.Conflict(committee.CodeSending,
			"本办件正在处理其他操作（如送交评审报告）。本次填写的内容未保存，请稍后重试。")
	}

	return row, nil
}
