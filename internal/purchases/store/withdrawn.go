package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/store/db"
)

type withdrawnRow struct {
	Fingerprint    string `gorm:"primaryKey;column:print"`
	Bidder         string
	Round          string
	At             int64
	Ended          int64
	Replaced       bool
	Files          []byte
	FilesKeptUntil int64 `gorm:"column:clears"`
	Size           int64
}

func (withdrawnRow) TableName() string { return "former_offers" }

func (r withdrawnRow) toWithdrawn() (bidding.Withdrawn, error) {
	return bidding.Withdrawn{
		Bidder:         r.Bidder,
		At:             db.Moment(r.At),
		Fingerprint:    r.Fingerprint,
		Ended:          db.Moment(r.Ended),
		Replaced:       r.Replaced,
		FilesKeptUntil: db.Moment(r.FilesKeptUntil),
		Files:          r.Files,
	}, nil
}

// retireOffer moves a bidder's offer to the withdrawn offers, as replaced or else withdrawn, and reports whether there
// was one. Its files are due for deletion after h.Keep. It refuses any existing offer if h.Once is set, and a mismatch
// with h.Replaces if that is set.
func retireOffer(tx *gorm.DB, h bidding.Handover, now time.Time, replaced bool) (was bool, err error) {
	var old []offerRow
	if err := tx.Where("bidder = ? AND round = ?", h.Bidder, h.Round).Find(&old).Error; err != nil {
		return false, fmt.Errorf("read the withdrawn offer: %w", err)
	}
	if h.Once && len(old) > 0 {
		return false, db.Conflict(bidding.CodeChanged, "贵单位已提交，内容不得更改。请查看下方回执。")
	}

	if h.Replaces != "" {
		if len(old) == 0 || bidding.Fingerprint(old[0].Body) != h.Replaces {
			return false, db.Conflict(bidding.CodeChanged,
				"贵单位已在其他页面修改或撤回文件，本次递交未被接收。请刷新页面，核对后重新递交。")
		}
		old[0].Files = h.Unshared
	}

	if len(old) == 0 {
		return false, nil
	}

	row := withdrawnRow{
		Fingerprint:    bidding.Fingerprint(old[0].Body),
		Bidder:         h.Bidder,
		Round:          h.Round,
		At:             old[0].At,
		Ended:          db.Micros(now),
		Replaced:       replaced,
		Files:          old[0].Files,
		Size:           old[0].Size,
		FilesKeptUntil: db.Micros(now.Add(h.Keep)),
	}
	if err := tx.Create(&row).Error; err != nil {
		return true, fmt.Errorf("keep that there was an offer: %w", err)
	}

	return true, db.ErrorOf(tx.Delete(&old[0]), "take an offer away")
}

// WithdrawnOffers returns the replaced and withdrawn offers of the bidders, given by pseudonym.
func (r *Reader) WithdrawnOffers(ctx context.Context, bidders []string) ([]bidding.Withdrawn, error) {
	var all []withdrawnRow
	for piece := range db.Pieces(bidders) {
		var rows []withdrawnRow
		if err := r.db.Read(ctx).Where("bidder IN ?", piece).Order("ended, at").Find(&rows).Error; err != nil {
			return nil, fmt.Errorf("read the withdrawn offers: %w", err)
		}
		all = append(all, rows...)
	}
	return db.Convert(all, withdrawnRow.toWithdrawn)
}

// WithdrawnOffersOf returns the replaced and withdrawn offers of a round, in the order in which they ended.
func (r *Reader) WithdrawnOffersOf(ctx context.Context, round string) ([]bidding.Withdrawn, error) {
	return db.List(r.db.Read(ctx).Where("round = ?", round).Order("ended, at"), "the withdrawn offers of a round",
		withdrawnRow.toWithdrawn)
}

// UnclearedOffers returns the withdrawn offers whose files are due for deletion.
func (w *Writer) UnclearedOffers(
	ctx context.Context, clock func(time.Time) time.Time,
) (offers []bidding.Withdrawn, err error) {
	err = w.db.Transaction(ctx, func(tx *gorm.DB) error {
		now, err := w.db.Clock(tx, clock)
		if err != nil {
			return err
		}
		due := tx.Where("files IS NOT NULL AND clears <= ?", db.Micros(now)).Order("clears")
		offers, err = db.List(due, "the offers with files to delete", withdrawnRow.toWithdrawn)
		return err
	})
	return offers, err
}

// ClearOffer records that the files of a withdrawn offer are deleted.
func (w *Writer) ClearOffer(ctx context.Context, f bidding.Withdrawn) error {
	result := w.db.Write(ctx).Model(&withdrawnRow{}).Where("print = ?", f.Fingerprint).Update("files", nil)
	return db.ErrorOf(result, "note that files are deleted")
}
