package store

import (
	"cmp"
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file stores who is named for the clerical work of a case (经办人). Whether a naming gives its rights today
// depends on posts and on the case, and is not stored.

type clerkRow struct {
	CaseNumber string `gorm:"primaryKey"`
	UserID     string `gorm:"primaryKey"`
	Turn       int    `gorm:"primaryKey;autoIncrement:false"`
	Unit       string
	Listed     bool
	At         int64
	Body       string
}

func (clerkRow) TableName() string { return "case_clerks" }

func (r clerkRow) clerk() (record.Clerk, error) {
	clerk, err := db.Decode[record.Clerk](r.Body)
	clerk.Turn, clerk.Listed = r.Turn, r.Listed
	return clerk, err
}

func encodeClerk(clerk record.Clerk) (string, error) {
	clerk.Active = false
	return db.Encode(clerk)
}

// CaseClerks returns all namings of a case, oldest first. None is marked as Active.
func (r *Reader) CaseClerks(ctx context.Context, number string) ([]record.Clerk, error) {
	q := r.db.Read(ctx).Where("case_number = ?", number).Order("at, user_id, turn")
	return db.List(q, "the clerks", clerkRow.clerk)
}

// CasesListingClerk returns the numbers of the open cases that have a user on their list of clerks.
func (r *Reader) CasesListingClerk(ctx context.Context, user string) (numbers []string, _ error) {
	found := r.db.Read(ctx).Model(&clerkRow{}).
		Where("user_id = ? AND listed", user).
		Where("EXISTS (SELECT 1 FROM cases WHERE cases.number = case_clerks.case_number AND cases.open)").
		Order("case_number").
		Pluck("case_number", &numbers)
	return numbers, db.ErrorOf(found, "read the cases of a clerk")
}

// ChangeClerks stores and audits a change of a case's clerks, and tells those concerned. It skips the parts of the
// change that are stored already.
func (s *Store) ChangeClerks(ctx context.Context, change record.ClerkChange) error {
	kase := change.Case
	kase.Unit = cmp.Or(change.Unit, kase.Unit) // the clerks are addressed in their own unit
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := LockDeclaredClaims(tx); err != nil {
			return err
		}

		var changes []record.AuditChange
		for _, clerk := range change.Removed {
			isNew, err := removeClerk(tx, kase, clerk, change.Lapse)
			if err != nil {
				return err
			}
			if isNew {
				changes = AppendChange(changes, "经办人", clerk.Name, "")
			}
		}

		for _, clerk := range change.Named {
			isNew, err := addClerk(tx, kase, clerk)
			if err != nil {
				return err
			}
			if isNew {
				changes = AppendChange(changes, "经办人", "", clerk.Name)
			}
		}

		if len(changes) == 0 {
			return nil
		}
		if err := tellOfLapse(tx, change); err != nil {
			return err
		}
		if err := addClerksAsHolders(tx, db.Where("case_number = ?", kase.Number)); err != nil {
			return err
		}
		return Audit(tx, record.AuditEntry{
			Kind:    record.AuditCase,
			What:    "指定经办人",
			Thing:   kase.Number,
			Name:    kase.Number,
			Changes: changes,
		})
	})
}

// addClerk stores a naming and tells the clerk. It reports whether the naming is new.
func addClerk(tx *gorm.DB, kase record.Case, clerk record.Clerk) (bool, error) {
	body, err := encodeClerk(clerk)
	if err != nil {
		return false, err
	}

	added := db.Once(tx, "case_number", "user_id", "turn").Create(&clerkRow{
		CaseNumber: kase.Number,
		UserID:     clerk.User,
		Turn:       clerk.Turn,
		Unit:       kase.Unit,
		Listed:     true,
		At:         db.Micros(clerk.NamedAt),
		Body:       body,
	})
	if err := db.ErrorOf(added, "name a clerk"); err != nil || added.RowsAffected == 0 {
		return false, err
	}

	message := newClerkMessage(kase, clerk, "named")
	message.At = clerk.NamedAt
	message.Subject = "请您经办"
	message.Remark = clerk.NamedBy.Title() + "指定您为本件经办人，请办理本件的具体事务。"
	return true, EnqueueInTx(tx, message)
}

// removeClerk takes a naming off the list, and tells the clerk unless it had lapsed. It reports whether the naming was
// still listed. reason is ClerkChange.Lapse.
func removeClerk(tx *gorm.DB, kase record.Case, clerk record.Clerk, reason string) (bool, error) {
	body, err := encodeClerk(clerk)
	if err != nil {
		return false, err
	}

	removed := tx.Model(&clerkRow{}).
		Where("case_number = ? AND user_id = ? AND turn = ? AND listed", kase.Number, clerk.User, clerk.Turn).
		Updates(map[string]any{"listed": false, "body": body})
	if err := db.ErrorOf(removed, "remove a clerk"); err != nil || removed.RowsAffected == 0 {
		return false, err
	}
	if clerk.EndedBy == nil {
		return true, nil
	}

	message := newClerkMessage(kase, clerk, "ended")
	message.At = *clerk.EndedAt
	message.Subject = "不再担任经办人"
	message.Remark = cmp.Or(reason, clerk.EndedBy.Title()+"已调整经办人，您不再担任本件经办人。")
	return true, EnqueueInTx(tx, message)
}

// tellOfLapse asks the post that names clerks for another and tells the community, if the system has ended a naming.
func tellOfLapse(tx *gorm.DB, change record.ClerkChange) error {
	if change.Lapse == "" {
		return nil
	}

	ended := change.Removed[0]
	message := newClerkMessage(change.Case, ended, "lapsed."+ended.User)
	message.To = change.Namer
	message.At = *ended.EndedAt
	message.Subject = "请另行指定经办人"
	message.Remark = change.Lapse + "请在办件页的「经办人」中另行指定。"
	if err := EnqueueInTx(tx, message); err != nil {
		return err
	}

	for _, post := range change.Served {
		news := newClerkMessage(change.Case, ended, "lapsed."+ended.User+"."+string(post.Role))
		news.To = post
		news.At = *ended.EndedAt
		news.Subject = "经办人已回避"
		news.Remark = change.Lapse + "已通知街道另行指定，可向街道推荐人选。"
		if err := EnqueueInTx(tx, news); err != nil {
			return err
		}
	}
	return nil
}

func newClerkMessage(kase record.Case, clerk record.Clerk, occasion string) notify.Message {
	return notify.Message{
		Source:    fmt.Sprintf("clerk.%s.%d.%s", kase.Number, clerk.Turn, occasion),
		Kind:      notify.VoteNews,
		To:        procedure.Holder{Unit: kase.Unit, User: clerk.User, UserName: clerk.Name},
		Case:      kase.Number,
		Title:     kase.Title,
		Procedure: kase.Kind,
	}
}

// addClerksAsHolders lets the clerks of the selected cases see them, like people who were given a task by name.
func addClerksAsHolders(tx *gorm.DB, of db.Condition) error {
	result := tx.Exec(`INSERT INTO case_holders (case_number, unit, role, user_id)
		SELECT case_number, unit, '', user_id FROM case_clerks WHERE `+of.SQL()+`
		ON CONFLICT (case_number, unit, role, user_id) DO NOTHING`, of.Args()...)
	return db.ErrorOf(result, "show cases to their clerks")
}
