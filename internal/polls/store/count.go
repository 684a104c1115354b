package store

import (
	"context"
	"database/sql"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
	"gongzhi/rules"
)

type voterTally struct {
	heads, area int64
	n           int64 // the version of the newest ballot found, or 0 if there is none
	choice      ballot.Choice
	signed      bool
}

// countBallots counts the last ballot of each voter in the ledger, by the weights of the frozen roll. It looks neither
// at the running sums nor at what the voters' rows say of ballots. It reads roll and ledger once each, in any order.
func countBallots(tx *gorm.DB, number string, counting rules.Counting) (rules.Totals, error) {
	var size int64
	if err := tx.Raw("SELECT COUNT(*) FROM poll_voters WHERE poll = ?", number).Scan(&size).Error; err != nil {
		return rules.Totals{}, fmt.Errorf("count the roll: %w", err)
	}

	voters := make([]voterTally, 0, size)
	place := make(map[string]int32, size) // each number's index in voters

	// Declared outside the closures, to avoid an allocation for each row.
	var no, choice string
	var n int64
	var v voterTally

	read := func(rows *sql.Rows) error {
		err := rows.Scan(&no, &v.heads, &v.area, &v.signed)
		place[no] = int32(len(voters))
		voters = append(voters, v)
		return err
	}
	if err := db.Each(tx, read, "SELECT no, heads, area, signed FROM poll_voters WHERE poll = ?", []any{
		number,
	}); err != nil {
		return rules.Totals{}, fmt.Errorf("count the roll: %w", err)
	}

	count := func(rows *sql.Rows) error {
		if err := rows.Scan(&no, &n, &choice); err != nil {
			return err
		}
		i, known := place[no]
		if !known || !ballot.Choice(choice).Valid() {
			return fmt.Errorf("ballot %d of voter %q says %q: there is no such voter, or no such choice", n, no, choice)
		}
		if v := &voters[i]; n > v.n {
			v.n, v.choice = n, ballot.Choice(choice)
		}
		return nil
	}

	err := db.Each(tx, count, "SELECT voter, n, choice FROM poll_leaves WHERE poll = ? AND kind = ?",
		[]any{number, leafBallot})
	if err != nil {
		return rules.Totals{}, fmt.Errorf("count the ballots: %w", err)
	}

	var row sumRow
	for _, v := range voters {
		w := rules.Weight{Heads: v.heads, Area: v.area}
		row.Roll.add(1, w)
		switch {
		case v.n > 0:
			row.sumFor(string(v.choice)).add(1, w)
		case v.signed:
			row.Signed.add(1, w)
		}
	}

	return row.totals(counting), nil
}

// CountedVoters lists the voters whose numbers follow after, in order, each with the ballot that counts, if
// the voter has one.
func (r *Reader) CountedVoters(ctx context.Context, number, after string, limit int) ([]ballot.CountedVoter, error) {
	return readCountedVoters(r.db.Read(ctx), number, after, limitOrDefault(limit))
}

func readCountedVoters(q *gorm.DB, number, after string, limit int) ([]ballot.CountedVoter, error) {
	var v ballot.CountedVoter
	scan := func(rows *sql.Rows) (ballot.CountedVoter, error) {
		err := rows.Scan(&v.No, &v.Masked, &v.Building, &v.Weight.Heads, &v.Weight.Area, &v.Signed, &v.Choice,
			&v.Leaf, &v.Sealed)
		return v, err
	}
	return db.Gather(
		q,
		"the voters with their ballots",
		scan,
		`SELECT v.no, v.masked, v.building, v.heads, v.area, v.signed, v.choice, COALESCE(l.text, ''), COALESCE(l.sealed, '')
		FROM poll_voters v LEFT JOIN poll_leaves l ON l.poll = v.poll AND l.idx = v.leaf
		WHERE v.poll = ? AND v.no > ? ORDER BY v.no LIMIT ?`,
		number,
		after,
		limit,
	)
}
