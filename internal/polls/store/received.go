package store

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
	"gongzhi/rules"
)

// This file keeps and weighs the paper ballots that have come and are not counted yet: see ballot.ReceivedPaper.

// hasWaitingPaper is a condition on poll_voters.
const hasWaitingPaper = `EXISTS (SELECT 1 FROM poll_sheets s
	WHERE s.poll = poll_voters.poll AND s.voter = poll_voters.no AND s.state <> 'counted' AND NOT s.aside)`

// StatePaper replaces and audits the statement of how many paper ballots are not entered yet. It refuses after the
// close, in a poll whose extension does not depend on it, and more ballots than there are voters without one. clock
// converts the database's time to case time.
func (w *Writer) StatePaper(
	ctx context.Context, number string, ballots int64, by procedure.Actor, clock func(time.Time) time.Time,
) error {
	return w.changePoll(ctx, number, func(tx *gorm.DB, row *pollRow) error {
		p, err := row.poll()
		if err != nil {
			return err
		}
		now, err := w.db.Clock(tx, clock)
		if err != nil {
			return err
		}

		if err := row.checkVotingWindow(now); err != nil {
			return err
		}
		if !p.CountsReceivedPaper || !p.MayBeExtended() {
			return db.Conflict(ballot.CodeTerms, "本次表决不按登记的张数判断是否延长，请直接录入纸质票")
		}

		var silent int64
		if err := selectSilentVoters(tx, number).Count(&silent).Error; err != nil {
			return fmt.Errorf("count the voters without a ballot: %w", err)
		}
		if ballots > silent {
			return db.Invalid(ballot.CodeSheet, "清册中仅有 %d 张表决票尚未投出或录入。已在网上表决或已录入的，请勿计入", silent)
		}

		stated := ballot.StatedPaper{Ballots: ballots, By: by.Name, At: db.Clean(now), Leaves: row.Leaves}
		if stated.EnteredBefore, err = countEnteredPaper(tx, w.rolls, number, stated); err != nil {
			return err
		}
		if row.StatedPaper, err = db.Encode(stated); err != nil {
			return err
		}

		change := record.AuditChange{Name: "张数", After: strconv.FormatInt(ballots, 10)}
		return row.writeAuditEntry(tx, "登记未录入的纸质票", change)
	})
}

// SetWeighedPaper stores ballot.Poll.WeighedPaper.
func (w *Writer) SetWeighedPaper(ctx context.Context, number string, ballots int64) error {
	return w.changePoll(ctx, number, func(_ *gorm.DB, row *pollRow) error {
		row.WeighedPaper = ballots
		return nil
	})
}

// selectSilentVoters selects the voters who have no ballot that counts or waits.
func selectSilentVoters(tx *gorm.DB, number string) *gorm.DB {
	return tx.Model(&voterRow{}).Where("poll = ? AND n = 0", number).Where("NOT " + hasWaitingPaper)
}

// countEnteredPaper counts the entered paper ballots of the voters who had no ballot at the time of a statement,
// whatever has become of them since. It leaves out door ballots, mistyped numbers, and what was set aside by then.
func countEnteredPaper(tx *gorm.DB, safe *rolls.Safe, number string, stated ballot.StatedPaper) (int64, error) {
	query := tx.Model(&paperRow{}).Where("poll = ?", number).
		Where("voter NOT IN (SELECT voter FROM poll_leaves WHERE poll = ? AND idx < ?)", number, stated.Leaves)
	docs, err := decryptPapers(tx, query, safe, number)

	return int64(slicex.Count(docs, func(doc paperDoc) bool {
		isLeftOut := doc.Aside != nil && (doc.Aside.Mistyped || doc.Aside.At.Before(stated.At))
		return doc.First != nil && doc.Channel != ballot.Door && !isLeftOut
	})), err
}

// ReceivedPaper weighs the ballots of a poll that have come and are not counted yet.
func (r *Reader) ReceivedPaper(ctx context.Context, p ballot.Poll) (received ballot.ReceivedPaper, _ error) {
	tx := r.db.Read(ctx)
	var waiting []voterRow
	if err := tx.Where("poll = ? AND n = 0", p.Number).Where(hasWaitingPaper).Find(&waiting).Error; err != nil {
		return received, fmt.Errorf("read the voters whose ballots wait: %w", err)
	}

	var lightest, heaviest []voterRow
	if stated := p.StatedPaper; stated != nil {
		entered, err := countEnteredPaper(tx, r.rolls, p.Number, *stated)
		if err != nil {
			return received, err
		}
		received.EnteredSince = max(entered-stated.EnteredBefore, 0)

		if lightest, heaviest, err = loadExtremeVoters(tx, p, stated.Ballots-received.EnteredSince); err != nil {
			return received, err
		}
	}

	received.Ballots = int64(len(waiting) + len(lightest))
	received.Least = weighNewParticipants(p.Rule, slices.Concat(waiting, lightest))
	received.Most = weighNewParticipants(p.Rule, slices.Concat(waiting, heaviest))
	return received, nil
}

// loadExtremeVoters returns the n voters without a ballot who would add least to the turnout, and the n who would
// add most.
func loadExtremeVoters(tx *gorm.DB, p ballot.Poll, n int64) (lightest, heaviest []voterRow, _ error) {
	if n <= 0 {
		return nil, nil, nil
	}

	ascending, descending := "area", "area DESC"
	if p.Rule.Silent == rules.SilentAbstains {
		ascending, descending = "signed DESC, area", "signed, area DESC"
	}

	err := selectSilentVoters(tx, p.Number).Order(ascending).Limit(int(n)).Find(&lightest).Error
	if err == nil {
		err = selectSilentVoters(tx, p.Number).Order(descending).Limit(int(n)).Find(&heaviest).Error
	}
	return lightest, heaviest, db.Wrap(err, "read the voters without a ballot")
}

// weighNewParticipants sums some voters, without those who take part anyway because they have signed for a ballot.
func weighNewParticipants(rule rules.ConsentRule, voters []voterRow) (sum rules.Weight) {
	for _, v := range voters {
		if !v.Signed || rule.Silent != rules.SilentAbstains {
			sum.Heads += v.Heads
			sum.Area += v.Area
		}
	}
	return sum
}
