package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
	"gongzhi/rules"
)

// A vote closes in two steps. First it stops receiving ballots. Then, once the paper ballots that arrived in time
// have been typed in, its ledger (the append-only log of ballots) is closed with a final entry.

// EndVoting stops the receipt of ballots, and reports whether the ledger stays open for entering paper ballots. It
// stays open if an entered ballot is unfinished or if lateEntry is set, which allows new entries before until;
// otherwise it is closed. EndVoting is idempotent, and refuses before the end of the voting window. clock converts the
// database's time to case time.
func (w *Writer) EndVoting(
	ctx context.Context, number string, until time.Time, lateEntry bool, clock func(time.Time) time.Time,
) (entering bool, err error) {
	err = w.changePoll(ctx, number, func(tx *gorm.DB, p *pollRow) error {
		entering = p.Entering
		if entering || p.isLedgerClosed() {
			return nil
		}

		at, err := w.closingTime(tx, p, clock)
		if err != nil {
			return err
		}
		waiting, err := countWaiting(tx, w.rolls, number)
		if err != nil {
			return err
		}

		entering = lateEntry || waiting > 0
		if !entering {
			return w.closeLedger(tx, p, at)
		}
		p.State = string(ballot.Closed)
		p.Entering = true
		p.EntryUntil = p.Closes // its notice has announced no later entry
		if lateEntry {
			p.EntryUntil = db.Micros(db.Clean(until))
		}

		p.LastAt = db.Micros(at) // no later entry is dated before the close
		return nil
	})
	return entering, err
}

// ClosePoll closes the ledger, unless it is closed, and returns the poll. It refuses for the same reasons as closePoll.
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

// closePoll closes a locked poll's ledger unless it is closed. It refuses while a paper ballot waits, and whenever
// closingTime refuses.
func (w *Writer) closePoll(tx *gorm.DB, p *pollRow, clock func(time.Time) time.Time) error {
	if p.isLedgerClosed() {
		return nil
	}

	at, err := w.closingTime(tx, p, clock)
	if err != nil {
		return err
	}
	waiting, err := countWaiting(tx, w.rolls, p.Number)
	if err != nil {
		return err
	}
	if err := ballot.CheckNoPapersWaiting(waiting); err != nil {
		return err
	}

	return w.closeLedger(tx, p, at)
}

func (r pollRow) isLedgerClosed() bool {
	state := ballot.PollState(r.State)
	return (state == ballot.Closed && !r.Entering) || state == ballot.Counted || state == ballot.Final
}

// closingTime returns the current case time, never before the last leaf. It refuses a void or suspended poll, and one
// before its close.
func (w *Writer) closingTime(tx *gorm.DB, p *pollRow, clock func(time.Time) time.Time) (time.Time, error) {
	switch {
	case p.State == string(ballot.Preparing):
		return time.Time{}, db.Conflict(ballot.CodeNotOpen, "表决 %s 尚未开始", p.Number)
	case p.State == string(ballot.Void):
		return time.Time{}, db.Conflict(ballot.CodeOver, "表决 %s 已作废", p.Number)
	case p.Held:
		return time.Time{}, ballot.HeldError()
	}

	now, err := w.db.Clock(tx, clock)
	if err != nil {
		return time.Time{}, err
	}
	at := p.notBeforeLastLeaf(now)
	if db.Micros(at) < p.Closes {
		return time.Time{}, db.Conflict(ballot.CodeEarly, "表决 %s 尚未到截止时间", p.Number)
	}

	return at, nil
}

// closeLedger sets aside the unfinished paper ballots of voters who already have a ballot, makes the draw for the
// witness,
// appends the closing leaf and sets p's state to Closed.
func (w *Writer) closeLedger(tx *gorm.DB, p *pollRow, at time.Time) error {
	if err := setAsideOvertaken(tx, w.rolls, p.Number, at); err != nil {
		return err
	}

	terms, err := p.terms()
	if err != nil {
		return err
	}
	if terms.NeedsReceipt() {
		if err := p.drawSpotCheck(tx); err != nil {
			return err
		}
	}

	totals, err := countBallots(tx, p.Number, terms.Options.Counting)
	if err != nil {
		return err
	}

	text := ballot.CloseText(p.Number, totals, p.Ballots, at)
	if terms.Sealed {
		read := func(after string, limit int) ([]ballot.CountedVoter, error) {
			return readCountedVoters(tx, p.Number, after, limit)
		}
		lists, err := ballot.BuildLists(read, terms.Rule.Silent == rules.SilentAbstains, func(ballot.ListedVoter) {})
		if err != nil {
			return err
		}
		text = ballot.CloseLists(text, lists.Fingerprint)
		if terms.WithholdAreas {
			text = ballot.CloseHeads(p.Number, totals, p.Ballots, at, lists.Fingerprint)
		}
	}

	leaf := leafRow{
		Poll:    p.Number,
		Idx:     p.Leaves,
		Kind:    leafClose,
		At:      db.Micros(at),
		Text:    text,
		Tracker: ballot.Tracker(text),
		Files:   "[]",
	}
	if err := tx.Create(&leaf).Error; err != nil {
		return fmt.Errorf("append the close: %w", err)
	}

	p.Leaves++
	p.LastAt, p.State = leaf.At, string(ballot.Closed)
	p.Entering = false
	return nil
}
