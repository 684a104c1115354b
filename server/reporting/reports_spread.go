package reporting

import (
	"maps"
	"slices"

	"gongzhi/internal/record"
)

// histogram counts durations in working days. Quantiles are exact, as with PostgreSQL's percentile_disc: the smallest value that at least
// the given share of all values does not exceed.
type histogram map[int]int

// percentile returns the given percentile, or 0 if nothing was counted.
func (s histogram) percentile(percent int) int {
	need := (sum(s)*percent + 99) / 100
	for _, days := range slices.Sorted(maps.Keys(s)) {
		need -= s[days]
		if need <= 0 {
			return days
		}
	}
	return 0
}

func (s histogram) longest() int {
	longest := 0
	for days := range s {
		longest = max(longest, days)
	}
	return longest
}

// tally accumulates the durations and counts of finished tasks or waits.
type tally struct {
	days histogram
	sum  record.SpellSum
}

func (t *tally) add(s record.SpellSum) {
	if t.days == nil {
		t.days = histogram{}
	}
	t.days[s.Days] += s.Count
	t.sum.Days += s.Days * s.Count
	t.sum.Count += s.Count
	t.sum.Dated += s.Dated
	t.sum.Late += s.Late
	t.sum.Silent += s.Silent
	t.sum.Returned += s.Returned
	t.sum.Yellow += s.Yellow
	t.sum.Red += s.Red
}

func (t *tally) figures() Figures {
	return Figures{
		Count: t.sum.Count, Median: t.days.percentile(50), P90: t.days.percentile(90), Longest: t.days.longest(),
		Dated: t.sum.Dated, Late: t.sum.Late, LatePercent: percent(t.sum.Late, t.sum.Dated), Silent: t.sum.Silent,
		Returned: t.sum.Returned, ReturnedPercent: percent(t.sum.Returned, t.sum.Count), Yellow: t.sum.Yellow, Red: t.sum.Red,
	}
}

// percent returns part as a percentage of whole, rounded down so that it never overstates. It is 0 if whole is.
func percent(part, whole int) int {
	if whole == 0 {
		return 0
	}
	return part * 100 / whole
}

type tallies map[string]*tally

func (t tallies) getOrCreate(name string) *tally {
	if t[name] == nil {
		t[name] = &tally{}
	}
	return t[name]
}
