package count

import (
	"strconv"

	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// NotEntered is printed in place of a figure that nobody has entered.
const NotEntered = "—"

// MissingMarks says which of a person's optional figures were left empty. A sheet stores those as 0, so a 0 counts as
// entered only if the person's line accounts for every valid ballot.
type MissingMarks struct {
	NoAgainst bool `json:"no_against,omitempty" doc:"a station has not entered the votes against, so against is no total"`
	NoAbstain bool `json:"no_abstain,omitempty" doc:"a station has not entered the abstentions, so abstain is no total"`
}

// FindMissingMarks returns the figures of a person that at least one of the sheets lacks.
func FindMissingMarks(office rules.Office, name string, sheets ...rules.CountSheet) (m MissingMarks) {
	for _, s := range sheets {
		o := slicex.First(s.Offices, func(o rules.OfficeCount) bool { return o.Office == office })
		v := slicex.First(o.Votes, func(v rules.Votes) bool { return v.Name == name })
		if totalMarks(v) < s.Returned-o.Void-o.Blank {
			m.NoAgainst = m.NoAgainst || v.Against == 0
			m.NoAbstain = m.NoAbstain || v.Abstain == 0
		}
	}
	return m
}

// Format returns the votes against and the abstentions of v as they are printed.
func (m MissingMarks) Format(v rules.Votes) (against, abstain string) {
	format := func(n int64, isMissing bool) string {
		if isMissing {
			return NotEntered
		}
		return strconv.FormatInt(n, 10)
	}
	return format(v.Against, m.NoAgainst), format(v.Abstain, m.NoAbstain)
}

// hasCountedVotes reports whether the sheet is agreed, and has votes that are in the ballot's total.
func (b Ballot) hasCountedVotes(s Sheet) bool {
	return s.Agreed() && s.EnteredOn == "" && !s.isUncounted() && b.WhyLeftOut(s) == ""
}

// CountedSheets returns the figures of the sheets whose votes are in the ballot's total, with the names as the
// total spells them.
func (b Ballot) CountedSheets(sheets []Sheet) (counted []rules.CountSheet) {
	known := b.knownSpellings()
	for _, s := range sheets {
		if b.hasCountedVotes(s) {
			counted = append(counted, known.respellSheet(s.mixedCount()))
		}
	}
	return counted
}
