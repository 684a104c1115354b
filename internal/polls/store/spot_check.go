package store

import (
	"context"
	cryptorand "crypto/rand"
	"database/sql"
	"fmt"
	"math/rand/v2"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// drawSpotCheck sets r.SpotCheck. It runs once, in the transaction that closes the ledger, so nobody knows the draw
// while a ballot can still be cast, and nobody can ask for another.
func (r *pollRow) drawSpotCheck(tx *gorm.DB) error {
	var reissues []reissueRow
	if err := tx.Where("poll = ?", r.Number).Order("n DESC").Find(&reissues).Error; err != nil {
		return fmt.Errorf("read the reissued codes: %w", err)
	}
	newCodeFrom := map[string]int64{}
	for _, reissue := range reissues {
		newCodeFrom[reissue.Voter] = reissue.Leaves
	}

	var ballots []ballot.WebBallot
	var replaced []string
	read := func(rows *sql.Rows) error {
		var voter, counts string
		var index, at, n, lastN int64
		if err := rows.Scan(&voter, &index, &at, &n, &lastN, &counts); err != nil {
			return err
		}

		from, isReissued := newCodeFrom[voter]
		switch {
		case n == lastN:
			ballots = append(ballots, ballot.WebBallot{
				Voter:   voter,
				At:      db.Moment(at),
				Changed: n > 1,
				NewCode: isReissued && index >= from,
			})
		case n == 1 && counts != string(ballot.Web):
			replaced = append(replaced, voter)
		}
		return nil
	}

	err := db.Each(tx, read, `SELECT l.voter, l.idx, l.at, l.n, v.n, v.channel
		FROM poll_leaves l JOIN poll_voters v ON v.poll = l.poll AND v.no = l.voter
		WHERE l.poll = ? AND l.channel = ?`, []any{r.Number, string(ballot.Web)})
	if err != nil {
		return fmt.Errorf("read the web ballots: %w", err)
	}
	slices.Sort(replaced)

	var seed [32]byte
	_, _ = cryptorand.Read(seed[:]) // never fails
	check := ballot.NewSpotCheck(ballots, replaced, db.Moment(r.Closes), rand.New(rand.NewChaCha8(seed)))
	r.SpotCheck, err = db.Encode(check)
	return err
}

// RecordCall stores and audits what a drawn voter told the witness. A denial is final, and is also stored as an upheld
// objection to the result, so that only the street can let the result stand. It is idempotent, and refuses unless the
// result is provisional.
func (w *Writer) RecordCall(ctx context.Context, number string, call ballot.Call) error {
	if err := db.CheckText(call.Voter, call.Name); err != nil {
		return err
	}

	return w.changePoll(ctx, number, func(tx *gorm.DB, p *pollRow) error {
		var check ballot.SpotCheck
		if err := decodeOptional(p.SpotCheck, &check); err != nil {
			return err
		}

		i := slices.IndexFunc(check.Calls, func(c ballot.Call) bool { return c.Voter == call.Voter })
		switch {
		case i < 0:
			return db.NotFound(ballot.CodeCall, "第 %.20s 号不在抽查名单中", call.Voter)
		case check.Calls[i].Answer == call.Answer:
			return nil
		case p.State != string(ballot.Counted):
			return db.Conflict(ballot.CodeCall, "抽查回访结果仅可在开票后、结果确定前登记")
		case check.Calls[i].Answer == ballot.CallDenied:
			return db.Conflict(ballot.CodeCall, "第 %s 号已登记为否认曾投票，不得更改。登记有误的，请向街道说明", call.Voter)
		}

		change := record.AuditChange{Name: "询问结果", Before: check.Calls[i].Answer.Label(), After: call.Answer.Label()}
		call.CastAt, call.At = check.Calls[i].CastAt, db.Clean(call.At)
		check.Calls[i] = call

		var err error
		if p.SpotCheck, err = db.Encode(check); err != nil {
			return err
		}
		if call.Answer == ballot.CallDenied {
			if err := w.addDenial(tx, number, call); err != nil {
				return err
			}
		}

		return p.writeAuditEntry(tx, "登记网上票抽查", change)
	})
}

// addDenial stores a voter's denial as an objection to the result that is already upheld.
func (w *Writer) addDenial(tx *gorm.DB, number string, call ballot.Call) error {
	o := ballot.Objection{
		ID:       cryptorand.Text(), // everybody who sees the case can list the ids, so they name no voter
		About:    aboutResult,
		Who:      "第 " + call.Voter + " 号表决人",
		Text:     "第 " + call.Voter + " 号有网上票计入，本人否认曾投票。",
		At:       call.At,
		Answer:   "经监票人抽查询问发现，须报街道决定结果是否有效。",
		Upheld:   true,
		Answered: &call.At,
		By:       call.Name,
	}
	return w.insertObjection(tx, number, &o)
}
