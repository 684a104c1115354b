package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/features/polls/ballot"
	"gongzhi/rules"
	"gongzhi/store/db"
)

// ClosePoll appends the closing leaf once the window is over by the database's clock. A closed poll stays as it is.
func (w *Writer) ClosePoll(ctx context.Context, number string, clock func(time.Time) time.Time) (ballot.Poll, error) {
	var closed ballot.Poll
	err := w.changePoll(ctx, number, func(tx *gorm.DB, p *pollRow) error {
		if err := w.closePoll(tx, p, clock); err != nil {
			return err
		}
		var err error
		closed, err = p.poll()
		return err
	})
	return closed, err
}

func (w *Writer) closePoll(tx *gorm.DB, p *pollRow, clock func(time.Time) time.Time) error {
	switch ballot.PollState(p.State) {
	case ballot.Preparing:
		return db.Conflict(ballot.CodeNotOpen, "表决 %s 尚未开始", p.Number)
	case ballot.Void:
		return db.Conflict(ballot.CodeOver, "表决 %s 已作废", p.Number)
	case ballot.Closed, ballot.Counted, ballot.Final:
		return nil
	}
	if p.Held {
		return ballot.Held()
	}
	now, err := w.pollTime(tx, clock)
	if err != nil {
		return err
	}
	at := p.since(now)
	if db.Micros(at) < p.Closes {
		return db.Conflict(ballot.CodeEarly, "表决 %s 尚未到截止时间", p.Number)
	}
	terms, err := p.terms()
	if err != nil {
		return err
	}
	totals, err := countBallots(tx, p.Number, terms.Options.Counting)
	if err != nil {
		return err
	}
	text := ballot.CloseText(p.Number, totals, p.Ballots, at)
	if terms.Sealed {
		read := func(after string, limit int) ([]ballot.CountedVoter, error) {
			return countedVoters(tx, p.Number, after, limit)
		}
		lists, err := ballot.PublishLists(read, terms.Rule.Silent == rules.SilentAbstains, func(ballot.ListedVoter) {})
		if err != nil {
			return err
		}
		text = ballot.CloseLists(text, lists.Fingerprint)
		if terms.WithholdAreas {
			text = ballot.CloseHeads(p.Number, totals, p.Ballots, at, lists.Fingerprint)
		}
	}
	leaf := leafRow{
		Poll: p.Number, Idx: p.Leaves, Kind: leafClose, At: db.Micros(at), Text: text, Tracker: ballot.Tracker(text), Files: "[]",
	}
	if err := tx.Create(&leaf).Error; err != nil {
		return fmt.Errorf("append the close: %w", err)
	}
	p.Leaves++
	p.LastAt, p.State = leaf.At, string(ballot.Closed)
	return nil
}
