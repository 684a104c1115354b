package store

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

// Freezing makes a poll's roll, the list of who may vote, final. This file then writes the voters, the hashes of
// their voting codes and the initial totals of each building in bulk, because a roll can have a million voters.

// rollFreezer stores the voters of a roll that is being frozen. It holds two batches in memory: one is filled
// while one is written.
type rollFreezer struct {
	script  *db.Script
	writing errgroup.Group // writes the codes or the previous batch
	number  string
	people  rolls.Roll
	filling *voterBatch
	written *voterBatch
	check   *rollCheck
	sums    map[string]*sumRow // keyed by building
	areas   []int64            // the area of every voter
}

type voterBatch struct {
	voters, persons *db.Bulk
	texts           []*rolls.Texts
	size            int
	first, last     string // their numbers
}

const voterBatchSize = 32 * rollBatch

func newRollFreezer(script *db.Script, people rolls.Roll, version pollRollRow) *rollFreezer {
	empty := func() *voterBatch {
		return &voterBatch{
			voters: script.Bulk("poll_voters",
				"poll no pseudonym masked building heads area code_hash choice channel n leaf proxy signed"),
			persons: script.Bulk("poll_persons", "poll no body"),
		}
	}
	return &rollFreezer{
		script:  script,
		number:  version.Poll,
		people:  people,
		filling: empty(),
		written: empty(),
		check:   newRollCheck(version),
		sums:    map[string]*sumRow{},
	}
}

// save stores the codes, the voters and the initial sums of each building, and refuses voters who do not match the
// roll's version. It writes the codes while it waits for the first voter.
func (f *rollFreezer) save(codes iter.Seq2[string, ballot.Digest], voters iter.Seq2[ballot.Voter, error]) error {
	defer f.writing.Wait() // nothing outlives the transaction
	f.writing.Go(func() error { return storeCodes(f.script, f.check.version, codes) })
	for v, err := range voters {
		if err != nil {
			return err
		}
		if err := f.add(v); err != nil {
			return err
		}
		if f.filling.size == voterBatchSize {
			if err := f.flush(); err != nil {
				return err
			}
		}
	}

	if err := f.flush(); err != nil {
		return err
	}
	if err := f.check.verify(); err != nil {
		return err
	}
	if err := f.writing.Wait(); err != nil {
		return err
	}

	sums := slices.SortedFunc(maps.Values(f.sums), func(a, b *sumRow) int {
		return strings.Compare(a.Building, b.Building)
	})
	return db.ErrorOf(f.script.TX.CreateInBatches(sums, rollBatch), "store the sums")
}

// add validates a voter, encrypts the personal data and adds the voter to the current batch and to the sums.
func (f *rollFreezer) add(v ballot.Voter) error {
	if v.No == "" || v.Pseudonym == "" || v.Key == "" || len(v.Units) == 0 || v.Weight.Heads < 1 || v.Weight.Area < 0 {
		return db.Invalid(ballot.CodeRoll, "清册中第 %.20q 号信息不完整：须有编号、代号和户号，且票数至少为 1", v.No)
	}
	person, err := f.people.Seal(personLabel(v.No), &Person{
		Key:       v.Key,
		Units:     v.Units,
		Address:   v.Address,
		Names:     v.Names,
		Speaker:   v.Speaker,
		Contact:   v.Contact,
		Developer: v.Developer,
	})
	if err != nil {
		return err
	}
	b := f.filling
	if b.size == 0 {
		b.first = v.No
	}
	if b.size%rollBatch == 0 {
		b.texts = append(b.texts, &rolls.Texts{})
	}
	if err := b.texts[len(b.texts)-1].Add(searchTexts(v)); err != nil {
		return err
	}
	b.voters.Row(f.number, v.No, v.Pseudonym, v.Masked, v.Building, v.Weight.Heads, v.Weight.Area, "", "", "", int64(0),
		int64(-1), "", false)
	b.persons.Row(f.number, v.No, person)
	b.size, b.last = b.size+1, v.No
	f.check.add(v)
	f.areas = append(f.areas, v.Weight.Area)

	sum := f.sums[v.Building]
	if sum == nil {
		sum = &sumRow{Poll: f.number, Building: v.Building, FirstNo: v.No}
		f.sums[v.Building] = sum
	}
	sum.Roll.add(1, v.Weight)
	sum.FirstNo, sum.LastNo = min(sum.FirstNo, v.No), max(sum.LastNo, v.No)
	return nil
}

// flush waits for the previous write, and then starts to write the current batch in the background.
func (f *rollFreezer) flush() error {
	if err := f.writing.Wait(); err != nil {
		return err
	}
	f.filling, f.written = f.written, f.filling
	f.filling.size, f.filling.texts = 0, nil
	f.writing.Go(func() error { return f.write(f.written) })
	return nil
}

// write stores a batch of voters with their personal data and search texts.
func (f *rollFreezer) write(b *voterBatch) error {
	err := b.voters.Write()
	if db.IsDuplicateKey(err) {
		return db.Invalid(ballot.CodeRoll, "清册中存在重复编号，位于第 %s 号至第 %s 号之间", b.first, b.last)
	}
	if err != nil {
		return fmt.Errorf("store the voters: %w", err)
	}
	if err := b.persons.Write(); err != nil {
		return fmt.Errorf("store the persons: %w", err)
	}
	return f.people.StoreTexts(f.script.TX, b.texts...)
}
