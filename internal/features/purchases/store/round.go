package store

import (
	"context"
	"fmt"

	"gongzhi/internal/features/purchases/bidding"
	"gongzhi/store/db"
)

// RoundOffers returns the encrypted offers of a round in order of arrival.
func (r *Reader) RoundOffers(ctx context.Context, round string) ([]bidding.Sealed, error) {
	var rows []offerRow
	if err := r.db.Read(ctx).Where("round = ?", round).Order("at, bidder").Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the offers: %w", err)
	}
	return db.Convert(rows, offerRow.sealed)
}
