package store

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

// Two people must enter a paper ballot. One that is neither counted nor set aside blocks the
// count,
// unless it is overtaken. That means that its voter has since voted on the web, and the paper may not replace that
// ballot.

// overtakenReason is recorded for a paper ballot that is still overtaken when the ledger closes.
const overtakenReason = "本人已在网上表决，以网上表决为准"

// selectUnfinishedPapers selects the paper ballots that are neither counted nor set aside, of voters with a ballot
// (voted) or without one.
func selectUnfinishedPapers(tx *gorm.DB, number string, voted bool) *gorm.DB {
	return tx.Model(&paperRow{}).Where("poll = ? AND state <> ? AND NOT aside", number, ballot.PaperCounted).
		Where("(SELECT n > 0 FROM poll_voters v WHERE v.poll = poll_sheets.poll AND v.no = poll_sheets.voter) = ?",
			voted)
}

// decryptPapers runs query, and returns its paper ballots decrypted and in the order of voters.
func decryptPapers(tx, query *gorm.DB, safe *rolls.Safe, number string) ([]paperDoc, error) {
	var rows []paperRow
	if err := query.Order("voter").Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the sheets: %w", err)
	}
	if len(rows) == 0 {
		return nil, nil
	}
	people, err := safe.Roll(tx, number)
	if err != nil {
		return nil, err
	}
	return db.Convert(rows, func(row paperRow) (paperDoc, error) {
		return rolls.Open[paperDoc](people, row.encryptionLabel(), row.Body)
	})
}

// loadReplacingPapers returns the unfinished paper ballots of voters who already have a ballot, if the paper ballot is
// to replace it.
func loadReplacingPapers(tx *gorm.DB, safe *rolls.Safe, number string) ([]paperDoc, error) {
	docs, err := decryptPapers(tx, selectUnfinishedPapers(tx, number, true), safe, number)
	return slices.DeleteFunc(docs, func(doc paperDoc) bool { return !doc.replacesBallot() }), err
}

// countWaiting counts the unfinished paper ballots that block the count: those of voters without a ballot, and those
// that replace one.
func countWaiting(tx *gorm.DB, safe *rolls.Safe, number string) (int64, error) {
	var n int64
	if err := selectUnfinishedPapers(tx, number, false).Count(&n).Error; err != nil {
		return 0, fmt.Errorf("count the waiting sheets: %w", err)
	}
	replacing, err := loadReplacingPapers(tx, safe, number)
	return n + int64(len(replacing)), err
}

// PaperCounts counts the paper ballots that wait, that were entered after the close, and that are set aside.
func (r *Reader) PaperCounts(ctx context.Context, number string) (c ballot.PaperCounts, err error) {
	tx := r.db.Read(ctx)
	err = tx.Model(&paperRow{}).
		Select("count(CASE WHEN late THEN 1 END) AS late, count(CASE WHEN aside THEN 1 END) AS set_aside").
		Where("poll = ?", number).
		Scan(&c).Error
	if err != nil {
		return c, fmt.Errorf("count the sheets: %w", err)
	}

	mistyped, err := countMistyped(tx, r.rolls, number)
	if err != nil {
		return c, err
	}
	c.SetAside -= mistyped

	c.Waiting, err = countWaiting(tx, r.rolls, number)
	return c, err
}

// WaitingPapers returns the paper ballots that block the count: up to limit whose voters have no ballot, then all that
// replace a ballot.
func (r *Reader) WaitingPapers(ctx context.Context, number string, limit int) ([]ballot.WaitingPaper, error) {
	tx := r.db.Read(ctx)
	docs, err := decryptPapers(tx, selectUnfinishedPapers(tx, number, false).Limit(limit), r.rolls, number)
	if err != nil {
		return nil, err
	}
	replacing, err := loadReplacingPapers(tx, r.rolls, number)
	if err != nil {
		return nil, err
	}
	return db.Convert(append(docs, replacing...), func(doc paperDoc) (ballot.WaitingPaper, error) {
		return ballot.WaitingPaper{PaperBallot: doc.PaperBallot, By: doc.FirstBy}, nil
	})
}

// SetAside records and audits that a voter's paper ballot, entered or not, does not count. A repeated call keeps the
// first reason. It refuses a ballot that is already counted, and a poll that takes no paper ballots. clock converts the
// database's time to case time.
func (w *Writer) SetAside(
	ctx context.Context, number, voter, reason string, by procedure.Actor, clock func(time.Time) time.Time,
) (ballot.PaperBallot, error) {
	return w.setAside(ctx, number, voter, ballot.Aside{Reason: reason}, by, clock)
}

// setAside implements SetAside and WithdrawEntry. Of why it reads Reason and Mistyped.
func (w *Writer) setAside(
	ctx context.Context, number, voter string, why ballot.Aside, by procedure.Actor, clock func(time.Time) time.Time,
) (ballot.PaperBallot, error) {
	reason := strings.TrimSpace(why.Reason)
	if err := db.CheckText(voter, reason); err != nil {
		return ballot.PaperBallot{}, err
	}
	if reason == "" {
		return ballot.PaperBallot{}, db.Invalid(ballot.CodeSheet, "请填写不计入的原因，供监票人核对")
	}

	var doc paperDoc
	err := w.changePoll(ctx, number, func(tx *gorm.DB, p *pollRow) error {
		if !p.acceptsPaperBallots() {
			return db.Conflict(ballot.CodeOver, "表决尚未开始或已开票，无法登记")
		}
		if _, err := loadVoterRow[voterRow](tx, number, voter); err != nil {
			return err
		}

		people, err := w.rolls.Roll(tx, number)
		if err != nil {
			return err
		}
		if doc, err = readPaper(tx, people, number, voter); err != nil {
			return err
		}
		if doc.Counted != nil {
			return p.withdrawReentry(tx, people, &doc)
		}

		followsMistyped := doc.IsOnlyMistyped() && !why.Mistyped // the voter's own paper has come since
		if doc.State == ballot.PaperAside && !followsMistyped {
			return nil
		}
		if why.Mistyped && !doc.WasEntered() {
			return db.Conflict(ballot.CodeSheet, "第 %s 号无录入记录，无需撤回。请核对票号", voter)
		}
		if doc.State == ballot.PaperCounted {
			return db.Conflict(ballot.CodeVoted,
				"第 %s 号表决票两次录入一致，已计票，不得改为不计入。"+remedyOfMiscount, voter)
		}

		now, err := w.db.Clock(tx, clock)
		if err != nil {
			return err
		}
		doc.State = ballot.PaperAside
		doc.Aside = &ballot.Aside{
			Reason:   reason,
			By:       by.User,
			Name:     by.Name,
			At:       p.notBeforeLastLeaf(now),
			Mistyped: why.Mistyped,
		}
		if err := savePaper(tx, people, number, doc); err != nil {
			return err
		}

		return p.writeAuditEntry(tx, "登记不计入的表决票", record.AuditChange{
			Name:  "第 " + voter + " 号",
			After: reason,
		})
	})

	return doc.PaperBallot, err
}

// setAsideOvertaken sets aside all unfinished paper ballots of voters who have a ballot. The caller must ensure that
// none is
// to replace a ballot.
func setAsideOvertaken(tx *gorm.DB, safe *rolls.Safe, number string, at time.Time) error {
	docs, err := decryptPapers(tx, selectUnfinishedPapers(tx, number, true), safe, number)
	if err != nil || len(docs) == 0 {
		return err
	}

	people, err := safe.Roll(tx, number)
	if err != nil {
		return err
	}

	for _, doc := range docs {
		doc.State = ballot.PaperAside
		doc.Aside = &ballot.Aside{Reason: overtakenReason, At: at}
		if err := savePaper(tx, people, number, doc); err != nil {
			return err
		}
	}

	return nil
}
