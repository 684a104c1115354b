package store

import (
	"context"
	core "gongzhi/store"

	"gorm.io/gorm"

	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/store/db"
)

// SaveCertified stores the certified result of an official platform. Until it is confirmed it may be entered anew; the same again
// by another person confirms it.
func (w *Writer) SaveCertified(ctx context.Context, number string, c ballot.Certified) error {
	if err := db.CheckText(c.Platform, c.Document, c.File, c.By, c.Second); err != nil {
		return err
	}
	if c.Platform == "" || c.Document == "" || c.By == "" || c.By == c.Second {
		return db.Invalid(ballot.CodeResult, "须写明平台、证明编号和录入人，复核须由另一人")
	}
	return w.changePoll(ctx, number, func(tx *gorm.DB, p *pollRow) error {
		terms, err := p.terms()
		if err != nil {
			return err
		}
		if terms.Platform == "" {
			return db.Conflict(ballot.CodeResult, "表决 %s 在本系统进行，不能以外来的结果代替表决票", number)
		}
		if p.Certified != "" {
			old, err := db.Decode[ballot.Certified](p.Certified)
			if err != nil {
				return err
			}
			again := c
			again.By, again.Second = old.By, old.Second
			if again == old { // the same result
				if c.By != old.By && old.Second == "" {
					if err := record.CheckSecond(ctx, record.Act{User: old.By}); err != nil {
						return err
					}
					old.Second = c.By
				}
				p.Certified, err = db.Encode(old)
				return err
			}
			if old.Second != "" {
				return db.Conflict(ballot.CodeResult, "表决 %s 已有经复核的平台结果，不可更改", number)
			}
		}
		if p.Result != "" || p.State == string(ballot.Void) {
			return db.Conflict(ballot.CodeResult, "表决 %s 已有结果或已作废，不能导入平台结果", number)
		}
		if err := core.Attach(tx, number, []string{c.File}); err != nil {
			return err
		}
		p.Certified, err = db.Encode(c)
		return err
	})
}
