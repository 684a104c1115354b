package store

import (
	"context"
	"crypto/rand"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// reissueRow stores that a voter was given a new code.
type reissueRow struct {
	Poll   string `gorm:"primaryKey"`
	N      int64  `gorm:"primaryKey;autoIncrement:false"`
	Voter  string
	Nonce  string
	Ended  []byte // the digest of the code before
	Leaves int64  // the size of the ledger: the voter's web ballots from this index on have the new code
	ByUser string
	ByName string
	At     int64
}

func (reissueRow) TableName() string { return "poll_reissues" }

func (r reissueRow) reissue() (ballot.Reissue, error) {
	return ballot.Reissue{Voter: r.Voter, By: r.ByUser, Name: r.ByName, At: db.Moment(r.At), Nonce: r.Nonce}, nil
}

// ReissueCode ends a voter's code, stores the digest of a new one, and audits that. secret is that of the poll's codes.
// It refuses unless the poll has Terms.NeedsReceipt, since the new code would otherwise show the voter's ballot.
func (w *Writer) ReissueCode(ctx context.Context, number string, secret ballot.Secret, r ballot.Reissue) error {
	if err := db.CheckText(r.Voter, r.By, r.Name); err != nil {
		return err
	}

	return w.changePoll(ctx, number, func(tx *gorm.DB, p *pollRow) error {
		if err := p.checkReissue(); err != nil {
			return err
		}
		if _, err := loadVoterRow[voterRow](tx, number, r.Voter); err != nil {
			return err
		}

		var earlier []reissueRow
		if err := tx.Where("poll = ?", number).Order("n").Find(&earlier).Error; err != nil {
			return fmt.Errorf("read the reissued codes: %w", err)
		}
		lastNonce := ""
		for _, e := range earlier {
			if e.Voter == r.Voter {
				lastNonce = e.Nonce
			}
		}

		ended := ballot.CodeHash(secret.CurrentCode(number, r.Voter, lastNonce))
		row := reissueRow{
			Poll:   number,
			N:      int64(len(earlier)) + 1,
			Voter:  r.Voter,
			Nonce:  rand.Text(),
			Ended:  ended[:],
			Leaves: p.Leaves,
			ByUser: r.By,
			ByName: r.Name,
			At:     db.Micros(db.Clean(r.At)),
		}
		if err := row.replaceCode(tx, ballot.CodeHash(secret.CurrentCode(number, r.Voter, row.Nonce))); err != nil {
			return err
		}

		return p.writeAuditEntry(tx, "补发投票码", record.AuditChange{Name: "第 " + r.Voter + " 号", After: "原投票码作废"})
	})
}

// checkReissue refuses unless the poll's codes can be reissued now.
func (r pollRow) checkReissue() error {
	terms, err := r.terms()
	switch {
	case err != nil:
		return err
	case !terms.NeedsReceipt():
		return db.Conflict(ballot.CodeTerms, "按公告的规则，本次表决不予更换投票码，请重新打印原通知信")
	case r.State != string(ballot.Preparing) && r.State != string(ballot.Open):
		return db.Conflict(ballot.CodeOver, "表决已结束，无法补发投票码")
	}
	return nil
}

// replaceCode stores r, and the digest of the new code in the place of r.Ended.
func (r reissueRow) replaceCode(tx *gorm.DB, code ballot.Digest) error {
	result := tx.Exec("UPDATE poll_codes SET hash = ? WHERE hash = ?", code[:], r.Ended)
	if result.Error != nil {
		return fmt.Errorf("replace the code: %w", result.Error)
	}
	if result.RowsAffected != 1 {
		return fmt.Errorf("the secret of this program is not the one with which the codes of %s were made", r.Poll)
	}
	return db.ErrorOf(tx.Create(&r), "keep the reissue")
}

// Reissues lists the reissued codes of a poll, oldest first.
func (r *Reader) Reissues(ctx context.Context, number string) ([]ballot.Reissue, error) {
	return db.List(r.db.Read(ctx).Where("poll = ?", number).Order("n"), "the reissued codes", reissueRow.reissue)
}

// IsCodeEnded reports whether hash is the digest of a code that a reissue has ended.
func (r *Reader) IsCodeEnded(ctx context.Context, hash ballot.Digest) (bool, error) {
	var n int64
	result := r.db.Read(ctx).Model(&reissueRow{}).Where("ended = ?", hash[:]).Count(&n)
	return n > 0, db.ErrorOf(result, "look for the ended code")
}

// HasPrintedCodes reports whether a user has printed a letter with a voting code of the poll.
func (r *Reader) HasPrintedCodes(ctx context.Context, number, user string) (bool, error) {
	var n int64
	result := r.db.Read(ctx).Model(&letterRow{}).Where("poll = ? AND by_user = ?", number, user).Count(&n)
	return n > 0, db.ErrorOf(result, "read the runs of letters")
}
