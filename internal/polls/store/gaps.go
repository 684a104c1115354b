package store

import (
	"context"
	"fmt"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// A gap is a range of entries that were signed but are missing from a poll's ledger (its append-only log of ballots),
// as after the restore of an older backup. This file records gaps, and suspends and resumes voting.

type gapRow struct {
	Poll    string `gorm:"primaryKey"`
	N       int    `gorm:"primaryKey;autoIncrement:false"`
	Size    int64
	Signed  int64
	Leaves  int64
	Note    string
	Found   int64
	Decided int64
	ByUser  string
	ByName  string
	Reason  string
}

func (gapRow) TableName() string { return "poll_gaps" }

func (r gapRow) gap() (ballot.Gap, error) {
	g := ballot.Gap{
		Size:   r.Size,
		Signed: db.Moment(r.Signed),
		Leaves: r.Leaves,
		Note:   r.Note,
		Found:  db.Moment(r.Found),
		By:     r.ByName,
		Reason: r.Reason,
	}
	if r.Decided != 0 {
		g.Decided = new(db.Moment(r.Decided))
	}
	return g, nil
}

// HoldPoll records a gap in the ledger, suspends voting until an administrator has decided about it, and returns true.
// For a gap that is recorded already it changes nothing, and returns whether that gap is still undecided.
func (w *Writer) HoldPoll(ctx context.Context, number string, g ballot.Gap) (bool, error) {
	held := false
	err := w.changePoll(ctx, number, func(tx *gorm.DB, p *pollRow) error {
		old, found, err := db.Optional[gapRow](tx.Where("poll = ? AND note = ?", number, g.Note), "the gap")
		if err != nil || found {
			held = found && old.Decided == 0
			return err
		}
		p.Held, held = true, true
		p.Gaps++
		row := gapRow{
			Poll:   number,
			N:      p.Gaps,
			Size:   g.Size,
			Signed: db.Micros(g.Signed),
			Leaves: g.Leaves,
			Note:   g.Note,
			Found:  db.Micros(db.Clean(g.Found)),
		}
		return db.ErrorOf(tx.Create(&row), "keep the gap")
	})
	return held, err
}

// ResumePoll resumes a suspended poll without the missing entries, and records the decision. The reason is required,
// and is published.
func (w *Writer) ResumePoll(ctx context.Context, number, reason string, by procedure.Actor, at time.Time) error {
	reason = strings.TrimSpace(reason)
	if err := db.CheckText(reason); err != nil {
		return err
	}
	if reason == "" {
		return db.Invalid(ballot.CodeHeld, "请填写理由，该理由将在表决公示页公布")
	}

	return w.changePoll(ctx, number, func(tx *gorm.DB, p *pollRow) error {
		if !p.Held {
			return db.Conflict(ballot.CodeHeld, "表决 %s 未停止收票", number)
		}
		p.Held = false
		result := tx.Model(&gapRow{}).Where("poll = ? AND decided = 0", number).
			Updates(map[string]any{
				"decided": db.Micros(db.Clean(at)),
				"by_user": by.User,
				"by_name": by.Name,
				"reason":  reason,
			})
		if result.Error != nil {
			return fmt.Errorf("decide about the gap: %w", result.Error)
		}
		return p.writeAuditEntry(tx, "缺少记录的表决继续收票", record.AuditChange{Name: "理由", After: reason})
	})
}

// Gaps returns the gaps in a poll's ledger, oldest first.
func (r *Reader) Gaps(ctx context.Context, number string) ([]ballot.Gap, error) {
	return db.List(r.db.Read(ctx).Where("poll = ?", number).Order("n"), "the gaps", gapRow.gap)
}

// HeldPolls returns the numbers of the polls that are suspended because of a gap.
func (r *Reader) HeldPolls(ctx context.Context) ([]string, error) {
	return r.listNumbers(ctx, "held polls", "held = ?", true)
}
