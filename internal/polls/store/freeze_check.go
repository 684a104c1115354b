package store

import (
	"hash/maphash"
	"slices"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
	"gongzhi/rules"
)

// rollCheck verifies that the voters match the figures stored with their version of the roll. It finds duplicates by
// sorting 64-bit hashes, which is much faster than a map of the texts. A collision refuses a roll of a million voters
// about once in twenty million attempts; the next attempt has another seed.
type rollCheck struct {
	version           pollRollRow
	seed              maphash.Seed
	units, pseudonyms []uint64
	total             rules.Weight
}

func newRollCheck(v pollRollRow) *rollCheck {
	return &rollCheck{
		version:    v,
		seed:       maphash.MakeSeed(),
		units:      make([]uint64, 0, v.Lines),
		pseudonyms: make([]uint64, 0, v.Voters),
	}
}

// add notes a voter's pseudonym, units and weight for verify.
func (c *rollCheck) add(v ballot.Voter) {
	c.pseudonyms = append(c.pseudonyms, maphash.String(c.seed, v.Pseudonym))
	for _, unit := range v.Units {
		c.units = append(c.units, maphash.String(c.seed, unit))
	}
	c.total.Heads += v.Weight.Heads
	c.total.Area += v.Weight.Area
}

// verify refuses duplicate pseudonyms or units, and voters who do not add up to the version's figures.
func (c *rollCheck) verify() error {
	switch v := c.version; {
	case hasDuplicates(c.pseudonyms):
		return db.Invalid(ballot.CodeRoll, "清册中存在重复代号")
	case hasDuplicates(c.units):
		return db.Invalid(ballot.CodeRoll, "清册中存在重复户号")
	case v.Voters == 0, len(c.pseudonyms) != v.Voters, len(c.units)+v.Excluded != v.Lines,
		c.total != rules.Weight{Heads: v.Heads, Area: v.Area}:
		return errRollMismatch(v)
	}
	return nil
}

// hasDuplicates reports whether a value occurs twice. It reorders and overwrites list.
func hasDuplicates(list []uint64) bool {
	slices.Sort(list)
	return len(slices.Compact(list)) < len(list)
}

func errRollMismatch(v pollRollRow) error {
	return db.Conflict(ballot.CodeRoll, "计票清册与表决 %s 的清册第 %d 版不符：清册可能已被更正，请重新核对",
		v.Poll, v.Version)
}
