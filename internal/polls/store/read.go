package store

import (
	"context"
	"database/sql"
	"strings"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
	"gongzhi/rules"
)

// Poll finds a poll by the number of its case.
func (r *Reader) Poll(ctx context.Context, number string) (ballot.Poll, error) {
	row, err := r.loadPollRow(ctx, number)
	if err != nil {
		return ballot.Poll{}, err
	}
	return row.poll()
}

func (r *Reader) loadPollRow(ctx context.Context, number string) (pollRow, error) {
	return db.One[pollRow](r.db.Read(ctx).Where("number = ?", number), "the poll", errNoPoll(number))
}

// PollsOf lists the polls that a unit organised, newest first.
func (r *Reader) PollsOf(ctx context.Context, unit string, limit int) ([]ballot.Poll, error) {
	q := r.db.Read(ctx).Where("unit = ?", unit).Order("prepared DESC, number DESC").Limit(limitOrDefault(limit))
	return db.List(q, "polls", pollRow.poll)
}

// OpenPolls returns the numbers of the polls that are open, or closed without a result.
func (r *Reader) OpenPolls(ctx context.Context) ([]string, error) {
	return r.listNumbers(ctx, "open polls", "state IN ?", []string{string(ballot.Open), string(ballot.Closed)})
}

// listNumbers returns the sorted numbers of the polls that meet a condition. what names them in an error.
func (r *Reader) listNumbers(ctx context.Context, what, condition string, args ...any) ([]string, error) {
	numbers := []string{}
	result := r.db.Read(ctx).Model(&pollRow{}).Where(condition, args...).Order("number").Pluck("number", &numbers)
	return numbers, db.ErrorOf(result, "read "+what)
}

// CountBallots computes the totals from the ballots, not from the running sums.
func (r *Reader) CountBallots(ctx context.Context, number string) (rules.Totals, error) {
	p, err := r.Poll(ctx, number)
	if err != nil {
		return rules.Totals{}, err
	}
	return countBallots(r.db.Read(ctx), number, p.Options.Counting)
}

// Channels returns the number of a poll's current ballots (each voter's last) by the way they were cast:
// web, paper or door.
func (r *Reader) Channels(ctx context.Context, number string) (map[ballot.Channel]int64, error) {
	row, err := r.loadPollRow(ctx, number)
	if err != nil {
		return nil, err
	}
	return row.channels(), nil
}

func (r pollRow) channels() map[ballot.Channel]int64 {
	return map[ballot.Channel]int64{ballot.Web: r.Web, ballot.Paper: r.Paper, ballot.Door: r.Door}
}

// Leaves lists the ledger from an index on, in order.
func (r *Reader) Leaves(ctx context.Context, number string, from int64, limit int) ([]ballot.LeafRow, error) {
	var leaf ballot.LeafRow
	scan := func(rows *sql.Rows) (ballot.LeafRow, error) {
		err := rows.Scan(&leaf.Index, &leaf.Text)
		return leaf, err
	}
	return db.Gather(r.db.Read(ctx), "the ledger", scan,
		"SELECT idx, text FROM poll_leaves WHERE poll = ? AND idx >= ? ORDER BY idx LIMIT ?",
		number, from, limitOrDefault(limit))
}

// Overruled reports whether any voter of the poll has replaced a ballot that was taken at the door with a web ballot.
func (r *Reader) Overruled(ctx context.Context, number string) (bool, error) {
	var n int64
	err := r.db.Read(ctx).
		Raw(`SELECT count(*) FROM (SELECT 1 FROM poll_leaves own JOIN poll_leaves before
		ON before.poll = own.poll AND before.voter = own.voter AND before.n = own.n - 1
		WHERE own.poll = ? AND own.n > 1 AND own.channel = ? AND before.channel = ? LIMIT 1) found`,
			number, ballot.Web, ballot.Door).
		Scan(&n).Error
	return n > 0, db.Wrap(err, "read the ledger")
}

// LeafByTracker finds a ballot by the tracker on its receipt.
func (r *Reader) LeafByTracker(ctx context.Context, number, tracker string) (ballot.LeafRow, error) {
	// The closing entry is left out. It has the totals, and a receipt's proof can contain its hash.
	q := r.db.Read(ctx).Where("poll = ? AND tracker = ? AND kind = ?", number, strings.ToUpper(tracker), leafBallot).
		Order("idx")
	row, err := db.One[leafRow](q, "the ledger", db.NotFound(ballot.CodeReceipt, "未找到编号为 %.40q 的回执", tracker))
	return ballot.LeafRow{Index: row.Idx, Text: row.Text}, err
}

// IsReplaced reports whether the voter of the ballot at an index of the ledger has cast a later one.
func (r *Reader) IsReplaced(ctx context.Context, number string, index int64) (bool, error) {
	var n int64
	err := r.db.Read(ctx).
		Raw(`SELECT count(*) FROM poll_leaves l JOIN poll_voters v ON v.poll = l.poll AND v.no = l.voter
		WHERE l.poll = ? AND l.idx = ? AND v.n > l.n`, number, index).Scan(&n).Error
	return n > 0, db.Wrap(err, "read the ledger")
}

// Ballots returns all versions of a voter's ballot, oldest first.
func (r *Reader) Ballots(ctx context.Context, number, voter string) ([]ballot.Receipt, error) {
	q := r.db.Read(ctx).Where("poll = ? AND voter = ? AND kind = ?", number, voter, leafBallot).Order("n")
	return db.List(q, "the ballots of a voter", leafRow.receipt)
}
