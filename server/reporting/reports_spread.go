package reporting

import (
	"maps"
	"slices"

	"gongzhi/internal/record"
)

// histogram counts durations in working days. Quantiles are exact, as with PostgreSQL's percentile_disc: the smallest
// value that at least the given share of all values does not exceed.
type histogram map[int]int

// percentile returns the shortest duration in days that at least percent % of the durations do not exceed,
// or 0 if s is empty.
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

// summarizeDurations returns the counts, the median, p90 and longest duration, and the shares late and
// returned, of tasks or waits. A task without an answer counts as late, but neither as done nor in the durations.
func summarizeDurations(sums []record.SpellSum) (f Figures) {
	days := histogram{}
	for _, s := range sums {
		if done := s.Count - s.Silent; done > 0 {
			days[s.Days] += done
			f.Count += done
		}
		f.Dated += s.Dated
		f.Late += s.Late
		f.Backfilled += s.Backfilled
		f.Silent += s.Silent
		f.Returned += s.Returned
		f.Yellow += s.Yellow
		f.Red += s.Red
	}

	f.Median = days.percentile(50)
	f.P90 = days.percentile(90)
	f.Longest = days.percentile(100)
	f.LatePercent, f.ReturnedPercent = percent(f.Late, f.Dated), percent(f.Returned, f.Count)
	return f
}

// percent returns part as a percentage of whole, rounded down so that it never overstates. It is 0 if whole is.
func percent(part, whole int) int {
	if whole == 0 {
		return 0
	}
	return part * 100 / whole
}
