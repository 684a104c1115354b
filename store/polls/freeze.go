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
	texts   []rolls.Text
	rows    []voterRow
	persons []personRow
	voters  int
	units   []string // of all voters
	aliases []string // their pseudonyms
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
	if err := f.ownPseudonyms(); err != nil {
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
	f.rows, f.persons, f.texts = append(f.rows, row), append(f.persons, person), append(f.texts, searched(v))
	f.units, f.aliases = append(f.units, v.Units...), append(f.aliases, v.Pseudonym)
	f.voters++
	f.total.Heads += v.Weight.Heads
	f.total.Area += v.Weight.Area
	if f.sums[v.Building] == nil {
		f.sums[v.Building] = &sumRow{Poll: f.number, Building: v.Building}
	}
	f.sums[v.Building].Roll.add(1, v.Weight)
	return nil
}

func (f *freezing) flush() error {
	if err := f.writing.Wait(); err != nil || len(f.rows) == 0 {
		return err
	}
	rows, persons, texts := f.rows, f.persons, f.texts
	f.rows, f.persons, f.texts = make([]voterRow, 0, len(rows)), make([]personRow, 0, len(rows)), make([]rolls.Text, 0, len(rows))
	f.writing.Go(func() error { return f.write(rows, persons, texts) })
	return nil
}

func (f *freezing) write(rows []voterRow, persons []personRow, texts []rolls.Text) error {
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
	for part := range slices.Chunk(texts, rollBatch) {
		if err := f.people.AddTexts(f.script.TX, part); err != nil {
			return err
		}
	}
	return nil
}

// ownPseudonyms refuses two voters who would be one in the ledger.
func (f *freezing) ownPseudonyms() error {
	slices.Sort(f.aliases)
	if len(slices.Compact(f.aliases)) != f.voters {
		return db.Invalid(ballot.CodeRoll, "清册中有代号出现两次")
	}
	return nil
}

// sameUnits refuses voters that were not made from the newest version: all units of the voters are its lines, each of one voter, and
// the lines that are left are the excluded ones.
func (f *freezing) sameUnits(p *pollRow, v pollRollRow) error {
	slices.Sort(f.units)
	for i, unit := range f.units {
		if i > 0 && f.units[i-1] == unit {
			return db.Invalid(ballot.CodeRoll, "清册中 %.60s 出现两次", unit)
		}
	}
	found := 0
	compare := func(rows *sql.Rows) error {
		var code string
		err := rows.Scan(&code)
		if _, ours := slices.BinarySearch(f.units, code); ours {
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
