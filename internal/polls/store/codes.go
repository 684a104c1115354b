package store

import (
	"bytes"
	"cmp"
	"context"
	"database/sql"
	"encoding/binary"
	"fmt"
	"iter"
	"slices"
	"time"

	"gongzhi/internal/platform/groupcommit"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
)

// Each voter gets a personal code with which to vote online. This file stores the hashes of the codes, and finds the
// voter for a hash.

// storeCodes writes the digests of the voting codes, sorted so that index pages fill in order. It refuses unless there
// are v.Voters codes.
func storeCodes(script *db.Script, v pollRollRow, codes iter.Seq2[string, ballot.Digest]) error {
	type code struct {
		hash ballot.Digest
		no   string
	}
	all := make([]code, 0, v.Voters)
	for no, hash := range codes {
		all = append(all, code{hash, no})
	}

	if len(all) != v.Voters {
		return errRollMismatch(v)
	}
	slices.SortFunc(all, func(a, b code) int {
		return cmp.Compare(binary.BigEndian.Uint64(a.hash[:]), binary.BigEndian.Uint64(b.hash[:]))
	})

	rows := script.Bulk("poll_codes", "hash poll no")
	for part := range slices.Chunk(all, voterBatchSize) {
		for i := range part {
			rows.Row(part[i].hash[:], v.Poll, part[i].no)
		}
		if err := rows.Write(); err != nil {
			return fmt.Errorf("store the codes: %w", err)
		}
	}

	return nil
}

// codeLookup is the search for one personal code. Lookups that arrive during a query share the next query, because a
// query costs more than its rows.
type codeLookup struct {
	hash     ballot.Digest
	poll, no string
}

// newCodeLookups returns the batcher that resolves concurrent lookups of voting codes with one query.
func newCodeLookups(r *db.Reader) *groupcommit.Writer[*codeLookup] {
	return &groupcommit.Writer[*codeLookup]{
		Most:   64,
		Budget: 30 * time.Second,
		Write: func(ctx context.Context, all []*codeLookup) error {
			hashes := db.Map(all, func(l *codeLookup) []byte { return l.hash[:] })
			read := func(rows *sql.Rows) error {
				var hash []byte
				var poll, no string
				err := rows.Scan(&hash, &poll, &no)
				for _, l := range all {
					if bytes.Equal(l.hash[:], hash) {
						l.poll, l.no = poll, no
					}
				}
				return err
			}
			err := db.Each(r.Read(ctx), read, "SELECT hash, poll, no FROM poll_codes WHERE hash IN ?",
				[]any{db.Padded(hashes)})
			return db.Wrap(err, "look for the code")
		},
	}
}

// VoterByCode returns the poll and voter numbers for the hash of a personal code.
func (r *Reader) VoterByCode(ctx context.Context, hash ballot.Digest) (number, no string, _ error) {
	l := &codeLookup{hash: hash}
	if err := r.lookups.Do(ctx, l); err != nil {
		return "", "", err
	}
	if l.no == "" {
		return "", "", db.NotFound(ballot.CodeCode, "投票码无效，请核对后重新输入")
	}
	return l.poll, l.no, nil
}
