package polls

import (
	"database/sql"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"gongzhi/internal/ballot"
	"gongzhi/rules"
	"gongzhi/store/db"
	"gongzhi/store/rolls"
)

// freezing is a roll while it becomes voters, of which only a few are in memory at a time.
type freezing struct {
	script  *db.Script
	writing errgroup.Group // the voters before these, while these are made
	number  string
	people  rolls.Roll
	texts   []*rolls.Texts
	rows    []voterRow
	persons []personRow
	voters  int
	units   map[string]bool // of all voters
	aliases map[string]bool // their pseudonyms
	total   rules.Weight
	sums    map[string]*sumRow // by building
}

// save stores the voters as they come.
func (f *freezing) save(voters iter.Seq2[ballot.Voter, error]) error {
	defer f.writing.Wait() // nothing outlives the transaction
	for v, err := range voters {
		if err != nil {
			return err
		}
		if err := f.add(v); err != nil {
			return err
		}
		if len(f.rows) == 8*rollBatch {
			if err := f.flush(); err != nil {
				return err
			}
		}
	}
	if err := f.flush(); err != nil {
		return err
	}
	if err := f.writing.Wait(); err != nil {
		return err
	}
	sums := slices.SortedFunc(maps.Values(f.sums), func(a, b *sumRow) int { return strings.Compare(a.Building, b.Building) })
	if err := f.script.TX.CreateInBatches(sums, rollBatch).Error; err != nil {
		return fmt.Errorf("store the sums: %w", err)
	}
	return nil
}

func (f *freezing) add(v ballot.Voter) error {
	row, person, err := newVoterRows(f.people, f.number, v)
	if err != nil {
		return err
	}
	if err := f.own(v); err != nil {
		return err
	}
	if len(f.rows)%rollBatch == 0 {
		f.texts = append(f.texts, &rolls.Texts{})
	}
	if err := f.texts[len(f.texts)-1].Add(searched(v)); err != nil {
		return err
	}
	f.rows, f.persons = append(f.rows, row), append(f.persons, person)
	f.voters++
	f.total.Heads += v.Weight.Heads
	f.total.Area += v.Weight.Area
	b := f.sums[v.Building]
	if b == nil {
		b = &sumRow{Poll: f.number, Building: v.Building, FirstNo: v.No}
		f.sums[v.Building] = b
	}
	b.Roll.add(1, v.Weight)
	b.FirstNo, b.LastNo = min(b.FirstNo, v.No), max(b.LastNo, v.No)
	return nil
}

func (f *freezing) flush() error {
	if err := f.writing.Wait(); err != nil || len(f.rows) == 0 {
		return err
	}
	rows, persons, texts := f.rows, f.persons, f.texts
	f.rows, f.persons, f.texts = make([]voterRow, 0, len(rows)), make([]personRow, 0, len(rows)), nil
	f.writing.Go(func() error { return f.write(rows, persons, texts) })
	return nil
}

func (f *freezing) write(rows []voterRow, persons []personRow, texts []*rolls.Texts) error {
	err := db.Copy(f.script, "poll_voters", strings.Fields("poll no pseudonym masked building heads area code_hash choice channel n leaf proxy signed"),
		rows, func(r voterRow) []any {
			return []any{r.Poll, r.No, r.Pseudonym, r.Masked, r.Building, r.Heads, r.Area, r.CodeHash, r.Choice, r.Channel, r.N, r.Leaf, r.Proxy, r.Signed}
		})
	if db.Twice(err) {
		return db.Invalid(ballot.CodeRoll, "清册中有编号出现两次，在第 %s 号至第 %s 号之间", rows[0].No, rows[len(rows)-1].No)
	}
	if err != nil {
		return fmt.Errorf("store the voters: %w", err)
	}
	err = db.Copy(f.script, "poll_persons", []string{"poll", "no", "body"}, persons, func(r personRow) []any { return []any{r.Poll, r.No, r.Body} })
	if err != nil {
		return fmt.Errorf("store the persons: %w", err)
	}
	for _, part := range texts {
		if err := f.people.StoreTexts(f.script.TX, part); err != nil {
			return err
		}
	}
	return nil
}

// own refuses a voter who would be one with another in the ledger, or has a unit of another.
func (f *freezing) own(v ballot.Voter) error {
	if f.aliases[v.Pseudonym] {
		return db.Invalid(ballot.CodeRoll, "清册中有代号出现两次")
	}
	f.aliases[v.Pseudonym] = true
	for _, unit := range v.Units {
		if f.units[unit] {
			return db.Invalid(ballot.CodeRoll, "清册中 %.60s 出现两次", unit)
		}
		f.units[unit] = true
	}
	return nil
}

// sameUnits refuses voters that were not made from the newest version: all units of the voters are its lines, and the lines
// that are left are the excluded ones.
func (f *freezing) sameUnits(p *pollRow, v pollRollRow) error {
	found := 0
	compare := func(rows *sql.Rows) error {
		var code string
		err := rows.Scan(&code)
		if f.units[code] {
			found++
		}
		return err
	}
	if err := db.Each(f.script.TX, compare, "SELECT code FROM poll_lines WHERE poll = ? AND version = ?", []any{f.number, p.Roll}); err != nil {
		return fmt.Errorf("compare the roll: %w", err)
	}
	if found != len(f.units) || found+v.Excluded != v.Lines {
		return otherRoll(p)
	}
	return nil
}
