package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/store/db"
)

// Usage returns the number and size of the current and withdrawn offers in a round, of one bidder and of all.
func (r *Reader) Usage(ctx context.Context, round, bidder string) (bidding.Usage, error) {
	return readUsage(r.db.Read(ctx), round, bidder)
}

func readUsage(tx *gorm.DB, round, bidder string) (u bidding.Usage, err error) {
	var rows []struct {
		Bidder string
		Size   int64
	}
	const query = "SELECT bidder, size FROM offers WHERE round = ? UNION ALL SELECT bidder, size FROM former_offers WHERE round = ?"
	if err := tx.Raw(query, round, round).Scan(&rows).Error; err != nil {
		return u, fmt.Errorf("count the offers: %w", err)
	}

	for _, row := range rows {
		u.All, u.AllBytes = u.All+1, u.AllBytes+row.Size
		if row.Bidder == bidder {
			u.Own, u.OwnBytes = u.Own+1, u.OwnBytes+row.Size
		}
	}

	return u, nil
}

// RoundOffers returns the encrypted offers of a round in order of arrival.
func (r *Reader) RoundOffers(ctx context.Context, round string) ([]bidding.Sealed, error) {
	return db.List(r.db.Read(ctx).Where("round = ?", round).Order("at, bidder"), "the offers", offerRow.toSealed)
}
