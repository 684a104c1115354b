package polls

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/store/db"
)

// newest is the order in which votes are listed.
var newest = db.Descending("polls", "prepared", "number")

// ListPolls lists votes with their running sums and without their cases, newest first, a page at a time. Who may see which, and what is
// chosen by the case, is up to choose.
func (r *Reader) ListPolls(
	ctx context.Context, f ballot.PollFilter, choose func(*gorm.DB) *gorm.DB,
) (record.Page[ballot.Listed], error) {
	var page record.Page[ballot.Listed]
	q := choose(r.db.Read(ctx))
	if f.State != "" {
		q = q.Where("state = ?", string(f.State))
	}
	q, limit, err := newest.Page(q, f.After, f.Limit)
	if err != nil {
		return page, err
	}
	var rows []pollRow
	if err := q.Find(&rows).Error; err != nil {
		return page, fmt.Errorf("read polls: %w", err)
	}
	rows, page.Next = db.Cut(newest, rows, limit, func(p pollRow) (int64, string) { return p.Prepared, p.Number })
	numbers := make([]string, len(rows))
	for i, row := range rows {
		numbers[i] = row.Number
	}
	sums, err := r.sumsOf(ctx, numbers)
	if err != nil {
		return page, err
	}
	page.Items, err = db.Convert(rows, func(row pollRow) (ballot.Listed, error) {
		p, err := row.poll()
		return ballot.Listed{Poll: p, Totals: sums[row.Number].totals(p.Options.Counting), Channels: row.channels()}, err
	})
	return page, err
}
