package store

import (
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// Preparations and proposals wait for a person without being tasks, so no event announces them.

func enqueueIn(tx *gorm.DB, m notify.Message) error {
	row, err := newOutboxRow(m)
	if err == nil {
		err = db.Once(tx, "source", "unit", "role", "user_id").Create(&row).Error
	}
	if err != nil {
		return fmt.Errorf("queue the message: %w", err)
	}
	return nil
}

// tellOfPreparation tells the signer of a preparation that waits, and the author of one that was returned. The message has no title: that
// of a filing belongs to no case yet, and could not be erased with one.
func tellOfPreparation(tx *gorm.DB, p record.Preparation) error {
	m := notify.Message{Source: fmt.Sprintf("preparation.%s.%d", p.ID, p.Version), At: p.At, Case: p.Case, Procedure: p.Kind}
	switch p.State {
	case record.PreparationWaiting:
		m.Kind, m.From, m.To = notify.Prepared, p.ByName, procedure.Holder{Unit: p.Unit, Role: p.Role}
	case record.PreparationReturned:
		m.Kind, m.From, m.To = notify.Returned, p.Signer, procedure.Holder{Unit: p.Unit, User: p.By}
	default:
		return nil
	}
	return enqueueIn(tx, m)
}

// tellConfirmers tells the officers who can be the second person for a proposal about rules, posts or accounts.
func tellConfirmers(tx *gorm.DB, p ops.Proposal) error {
	var posts []struct{ Unit, UserID, Path, District string }
	day := calendar.DateOf(p.At).String()
	err := tx.Table("posts").Select("posts.unit, posts.user_id, units.path, units.district").Joins("JOIN units ON units.code = posts.unit").
		Where("posts.role IN ? AND posts.user_id <> ?", procedure.Separated(), p.By).
		Where("posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?)", day, day).Order("posts.id").Scan(&posts).Error
	if err != nil {
		return fmt.Errorf("read the officers: %w", err)
	}
	for _, post := range posts {
		if !strings.HasPrefix(p.Area, record.AreaOf(record.Unit{Path: post.Path, District: post.District})) {
			continue
		}
		err := enqueueIn(tx, notify.Message{Source: "proposal." + p.ID, Kind: notify.Review, At: p.At, Title: p.Label, From: p.ByName,
			To: procedure.Holder{Unit: post.Unit, User: post.UserID}})
		if err != nil {
			return err
		}
	}
	return nil
}
