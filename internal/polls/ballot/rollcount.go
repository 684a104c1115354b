package ballot

import (
	"errors"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file adds up a roll, the list of who may vote. One voter may own several properties (units) and so have
// several lines. A speaker is the person who votes for joint owners or for a minor.

// RollCount is what the lines of a roll add up to.
type RollCount struct {
	Voters   int
	Total    rules.Weight
	Excluded []string // the codes of the units that do not count, in DeliveryOrder
	Exposure *Exposure
}

// CountVoters counts and refuses a roll as freezing it does, without the work of ordering, numbering and
// addressing each voter.
func CountVoters(lines []Line, o rules.RollOptions) (RollCount, error) {
	units := make([]rules.RollUnit, len(lines))
	for i := range lines {
		units[i] = newRollUnit(lines[i], o)
	}
	roll, err := countUnits(units, o)
	if err != nil {
		return RollCount{}, err
	}
	if err := checkSpeakers(lines, roll); err != nil {
		return RollCount{}, err
	}

	areas := slicex.Map(roll.Entries, func(e rules.RollEntry) int64 { return e.Weight.Area })
	count := RollCount{Voters: len(roll.Entries), Total: roll.Total, Exposure: new(ExposureOf(areas))}
	for _, l := range selectLines(lines, roll.Excluded) {
		count.Excluded = append(count.Excluded, l.Code)
	}

	return count, nil
}

// countUnits is rules.CountRoll with an error for the user.
func countUnits(units []rules.RollUnit, o rules.RollOptions) (rules.Roll, error) {
	roll, err := rules.CountRoll(units, o)
	if refusal, ok := errors.AsType[*rules.Error](err); ok {
		err = refuse(procedure.Invalid, refusal.Code, "%s", refusal.Text)
	}
	return roll, err
}

// checkSpeakers refuses a roll on which the lines of one voter name different people to vote.
func checkSpeakers(lines []Line, roll rules.Roll) error {
	var codes []string
	entryOf := map[string]int{}
	for i, e := range roll.Entries {
		if len(e.Units) == 1 {
			continue
		}
		codes = append(codes, e.Units...)
		for _, code := range e.Units {
			entryOf[code] = i
		}
	}

	linesOf := map[int][]Line{}
	for _, l := range selectLines(lines, codes) {
		i := entryOf[l.Code]
		linesOf[i] = append(linesOf[i], *l)
		if len(linesOf[i]) < len(roll.Entries[i].Units) {
			continue
		}
		if _, err := newVoter(roll.Entries[i], linesOf[i], roll.Counting); err != nil {
			return err
		}
		delete(linesOf, i)
	}

	return nil
}

// selectLines returns the lines that have one of the codes, in DeliveryOrder.
func selectLines(lines []Line, codes []string) []*Line {
	wanted := make(map[string]bool, len(codes))
	for _, code := range codes {
		wanted[code] = true
	}
	found := slicex.Filter(lines, func(l Line) bool { return wanted[l.Code] })
	return slicex.Map(DeliveryOrder(found), func(i int32) *Line { return &found[i] })
}
