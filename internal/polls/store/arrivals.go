package store

import (
	"context"
	"database/sql"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
)

// Arrivals lists how the ballots that count came in, in the order of their voters' numbers.
func (r *Reader) Arrivals(ctx context.Context, number string) ([]ballot.Arrival, error) {
	scan := func(rows *sql.Rows) (ballot.Arrival, error) {
		var voter, proxy string
		var at int64
		err := rows.Scan(&voter, &at, &proxy)
		return ballot.Arrival{Voter: voter, At: db.Moment(at), IsByProxy: proxy != ""}, err
	}
	return db.Gather(r.db.Read(ctx), "the ballots that count", scan,
		`SELECT v.no, l.at, l.proxy FROM poll_voters v JOIN poll_leaves l ON l.poll = v.poll AND l.idx = v.leaf
		WHERE v.poll = ? AND v.n > 0 ORDER BY v.no`, number)
}
