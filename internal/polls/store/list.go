package store

import (
	"context"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/record"
	core "gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

var newestFirst = db.Descending("polls", "prepared", "number")

// PollPage lists the polls whose cases the scope may see, newest first, with their running totals and their cases.
func (r *Reader) PollPage(
	ctx context.Context, s record.Scope, f ballot.PollFilter,
) (record.Page[ballot.Listed], error) {
	var page record.Page[ballot.Listed]
	q := core.FilterCases(r.db.Read(ctx), s, "polls", f.Unit, f.Text)
	if f.State != "" {
		q = q.Where("state = ?", string(f.State))
	}

	rows, next, err := db.ReadPage(newestFirst, q, f.After, f.Limit, func(p pollRow) (int64, string) {
		return p.Prepared, p.Number
	})
	if err != nil {
		return page, err
	}

	page.Next = next
	numbers := db.Map(rows, func(row pollRow) string { return row.Number })
	sums, err := r.loadSums(ctx, numbers)
	if err != nil {
		return page, err
	}

	cases, err := r.cases.CasesByNumber(ctx, numbers)
	if err != nil {
		return page, err
	}

	page.Items, err = db.Convert(rows, func(row pollRow) (ballot.Listed, error) {
		p, err := row.poll()
		return ballot.Listed{
			Poll:     p,
			Case:     cases[row.Number],
			Totals:   sums[row.Number].totals(p.Options.Counting),
			Channels: row.channels(),
		}, err
	})
	return page, err
}

// RunningPolls returns the polls that are not over, newest first. The query's first condition repeats that of a
// partial index, so that the index is used.
func (r *Reader) RunningPolls(ctx context.Context) ([]ballot.Poll, error) {
	q := r.db.Read(ctx).Where("state IN ('preparing', 'open', 'closed')").Where("state <> 'closed' OR entering")
	return db.List(newestFirst.Sorted(q), "the running polls", pollRow.poll)
}

// SettlingPolls returns the polls that take no more ballots and have no final result yet, newest first.
func (r *Reader) SettlingPolls(ctx context.Context) ([]ballot.Poll, error) {
	q := r.db.Read(ctx).Where("state IN ('closed', 'counted')").Where("state <> 'closed' OR NOT entering")
	return db.List(newestFirst.Sorted(q), "the settling polls", pollRow.poll)
}
