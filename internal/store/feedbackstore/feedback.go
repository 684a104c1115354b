package feedbackstore

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/unittable"
)

type feedbackRow struct {
	ID         string `gorm:"primaryKey"`
	Kind       string
	Desk       record.FeedbackDesk
	State      record.FeedbackState
	Unit       string
	UserID     string
	UserName   string
	About      string
	AboutName  string
	Body       string
	Answer     string
	AnsweredBy string
	At         int64
	ToldAt     int64 // only earlier releases read it
	ClosedAt   int64
}

func (feedbackRow) TableName() string { return "feedback" }

// feedbackOwner and feedbackAnswerOwner return the associated data that ties an encrypted text to its row.
func feedbackOwner(id string) string       { return "feedback " + id }
func feedbackAnswerOwner(id string) string { return "feedback answer " + id }

func (r *Reader) decryptFeedback(row feedbackRow) (record.Feedback, error) {
	f := record.Feedback{
		ID:         row.ID,
		Kind:       row.Kind,
		Desk:       row.Desk,
		State:      row.State,
		Unit:       row.Unit,
		User:       row.UserID,
		UserName:   row.UserName,
		About:      row.About,
		AboutName:  row.AboutName,
		AnsweredBy: row.AnsweredBy,
		At:         db.Moment(row.At),
	}

	if row.State != record.FeedbackWaiting {
		f.ClosedAt = new(db.Moment(row.ClosedAt))
	}
	opened := true
	if row.Body != "" {
		f.Text, opened = r.core.Vault().Open(row.Body, feedbackOwner(row.ID))
	}
	if row.Answer != "" && opened {
		f.Answer, opened = r.core.Vault().Open(row.Answer, feedbackAnswerOwner(row.ID))
	}

	if !opened {
		return f, fmt.Errorf("feedback %s cannot be decrypted", row.ID)
	}
	return f, nil
}

// feedbackQuery selects the feedback that f.User wrote or, with f.Received, that f.Grants let the user answer. The
// latter leaves out what is withdrawn, and what is by or about the user. f.State and f.ID narrow both.
func (r *Reader) feedbackQuery(ctx context.Context, f record.FeedbackFilter) *gorm.DB {
	q := r.db.Read(ctx).Model(&feedbackRow{})
	if f.Received {
		granted := db.Fresh(q).Where("1 = 0")
		for _, g := range f.Grants {
			granted = granted.Or("desk = ? AND unit IN (?)", string(g.Desk), unittable.Below(q, g.Unit))
		}
		q = q.Where(granted).Where("user_id <> ? AND about <> ? AND state <> ?",
			f.User, f.User, string(record.FeedbackWithdrawn))
	} else {
		q = q.Where("user_id = ?", f.User)
	}

	if f.State != "" {
		q = q.Where("state = ?", string(f.State))
	}
	if f.ID != "" {
		q = q.Where("id = ?", f.ID)
	}

	return q
}

// Feedback returns a page of what feedbackQuery selects, decrypted and newest first; received feedback filtered as
// waiting is oldest first.
func (r *Reader) Feedback(ctx context.Context, f record.FeedbackFilter) (page record.Page[record.Feedback], _ error) {
	micros, id, _ := strings.Cut(f.After, ".")
	at, err := strconv.ParseInt(micros, 10, 64)
	if f.After != "" && err != nil {
		return page, db.Invalid("feedback.cursor", "分页参数无效，请刷新页面。")
	}
	if err := db.CheckText(id, f.ID); err != nil {
		return page, err
	}

	q, oldestFirst := r.feedbackQuery(ctx, f), f.Received && f.State == record.FeedbackWaiting
	switch {
	case f.After == "":
	case oldestFirst:
		q = q.Where("(at > ? OR at = ? AND id > ?)", at, at, id)
	default:
		q = q.Where("(at < ? OR at = ? AND id < ?)", at, at, id)
	}

	if oldestFirst {
		q = q.Order("at, id")
	} else {
		q = q.Order("at DESC, id DESC")
	}

	var rows []feedbackRow
	if err := q.Limit(f.Limit + 1).Find(&rows).Error; err != nil {
		return page, fmt.Errorf("read feedback: %w", err)
	}
	if len(rows) > f.Limit {
		rows = rows[:f.Limit]
		page.Next = fmt.Sprintf("%d.%s", rows[f.Limit-1].At, rows[f.Limit-1].ID)
	}

	page.Items, err = db.Convert(rows, r.decryptFeedback)
	return page, err
}

// CountFeedback counts what Feedback would list on all its pages.
func (r *Reader) CountFeedback(ctx context.Context, f record.FeedbackFilter) (n int64, _ error) {
	result := r.feedbackQuery(ctx, f).Count(&n)
	return n, db.ErrorOf(result, "count feedback")
}

// AddFeedback stores and audits a complaint or suggestion, and queues the messages tell. It refuses if the
// author is at a limit.
func (s *Store) AddFeedback(
	ctx context.Context, f record.Feedback, limits record.FeedbackLimits, tell []notify.Message,
) error {
	body, err := s.core.Vault().Seal(f.Text, feedbackOwner(f.ID))
	if err != nil {
		return err
	}

	row := feedbackRow{
		ID:        f.ID,
		Kind:      f.Kind,
		Desk:      f.Desk,
		State:     record.FeedbackWaiting,
		Unit:      f.Unit,
		UserID:    f.User,
		UserName:  f.UserName,
		About:     f.About,
		AboutName: f.AboutName,
		Body:      body,
		At:        db.Micros(f.At),
		ToldAt:    db.Micros(f.At),
	}

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		var writer []string // locked, so that requests at the same moment count each other
		var today, waiting int64
		err := errors.Join(
			db.ForUpdate(tx).Table("users").Where("id = ?", f.User).Pluck("id", &writer).Error,
			tx.Model(&feedbackRow{}).Where("user_id = ? AND at > ?", f.User, db.Micros(f.At.Add(-24*time.Hour))).
				Count(&today).Error,
			tx.Model(&feedbackRow{}).Where("user_id = ? AND desk = ? AND closed_at = 0", f.User, string(f.Desk)).
				Count(&waiting).Error,
		)

		switch {
		case err != nil:
			return fmt.Errorf("count the writer's feedback: %w", err)
		case today >= limits.PerDay:
			return db.Conflict("feedback.daily", "24 小时内最多提交 %d 条，请明日再提交。", limits.PerDay)
		case waiting >= limits.Waiting:
			return db.Conflict("feedback.waiting",
				"您已有 %d 条投诉建议待该受理方答复。请等待答复、撤回一条或改选另一受理方。", waiting)
		}

		if err := tx.Create(&row).Error; err != nil {
			return fmt.Errorf("store feedback: %w", err)
		}
		return notifyAndAuditFeedback(tx, "提交投诉建议", f.ID, tell)
	})
}

// notifyAndAuditFeedback queues the messages tell, and audits the action what on the feedback id. The entry names
// neither the text, the recipient nor the person complained about, who may be an auditor.
func notifyAndAuditFeedback(tx *gorm.DB, what, id string, tell []notify.Message) error {
	if err := store.EnqueueInTx(tx, tell...); err != nil {
		return err
	}
	return store.Audit(tx, record.AuditEntry{Kind: record.AuditFeedback, What: what, Thing: id})
}

// AnswerFeedback stores and audits the answer, closes the feedback and queues the messages tell. It
// refuses closed feedback.
func (s *Store) AnswerFeedback(ctx context.Context, id, answer, by string, at time.Time, tell []notify.Message) error {
	sealed, err := s.core.Vault().Seal(answer, feedbackAnswerOwner(id))
	if err != nil {
		return err
	}
	return s.closeFeedback(ctx, id, "答复投诉建议", tell, map[string]any{
		"state":       string(record.FeedbackAnswered),
		"closed_at":   db.Micros(at),
		"answer":      sealed,
		"answered_by": by,
	})
}

// WithdrawFeedback closes the feedback id as withdrawn, erases its text and whom it is about, and audits that. It
// refuses closed feedback.
func (s *Store) WithdrawFeedback(ctx context.Context, id string, at time.Time) error {
	return s.closeFeedback(ctx, id, "撤回投诉建议", nil, map[string]any{
		"state":      string(record.FeedbackWithdrawn),
		"closed_at":  db.Micros(at),
		"body":       "",
		"about":      "",
		"about_name": "",
	})
}

// closeFeedback applies changes to waiting feedback, queues the messages and audits it. It refuses if the
// feedback is closed.
func (s *Store) closeFeedback(
	ctx context.Context, id, what string, tell []notify.Message, changes map[string]any,
) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		closed := tx.Model(&feedbackRow{}).Where("id = ? AND closed_at = 0", id).Updates(changes)
		err := db.RequireChange(closed, "close feedback",
			db.Conflict("feedback.closed", "该投诉建议已答复或已撤回，请刷新页面。"))
		if err != nil {
			return err
		}
		return notifyAndAuditFeedback(tx, what, id, tell)
	})
}

// WaitingFeedback returns the feedback that has no answer, without its text, oldest first.
func (r *Reader) WaitingFeedback(ctx context.Context) ([]record.Feedback, error) {
	q := r.db.Read(ctx).Omit("body").Where("closed_at = 0").Order("at, id")
	return db.List(q, "waiting feedback", r.decryptFeedback)
}

// EraseFeedback deletes the feedback that was closed before a time, and writes an audit entry with the
// count, dated now.
func (s *Store) EraseFeedback(ctx context.Context, before, now time.Time) error {
	due := func(tx *gorm.DB) *gorm.DB {
		return tx.Model(&feedbackRow{}).Where("closed_at > 0 AND closed_at < ?", db.Micros(before))
	}
	var n int64
	if err := due(s.db.Read(ctx)).Count(&n).Error; err != nil || n == 0 {
		return err
	}

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		gone := due(tx).Delete(&feedbackRow{})
		if gone.Error != nil || gone.RowsAffected == 0 {
			return gone.Error
		}
		return store.AppendAuditEntry(tx, record.AuditEntry{
			Kind: record.AuditRetention,
			What: fmt.Sprintf("删除期满的投诉建议 %d 条", gone.RowsAffected),
			At:   now,
			By:   procedure.SystemSchedule,
			Area: record.Everywhere,
		})
	})
}
