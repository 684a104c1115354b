package count

import (
	"slices"

	"gongzhi/rules"
)

// Quorum compares a ballot's turnout with the threshold: by its result, or before that by the agreed sheets. required
// is false if no minimum turnout applies, as in a tie-break.
func (b Ballot) Quorum(sheets []Sheet) (t rules.ElectionTest, required bool) {
	r := b.Result
	if r == nil {
		r = new(b.sumSheets(slices.DeleteFunc(slices.Clone(sheets), func(s Sheet) bool { return !s.Agreed() }),
			b.knownSpellings()))
	}
	t, required = b.Election.Quorum(r.Sheet)
	return t, required && b.Tie == nil
}
