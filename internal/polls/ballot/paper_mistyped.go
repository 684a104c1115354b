package ballot

import "slices"

// IsOnlyMistyped reports whether the paper ballot is set aside, and only ever was because somebody typed its number for
// that
// of another ballot. No paper was discarded then, so the result does not mention it. The witness still sees it.
func (s PaperBallot) IsOnlyMistyped() bool {
	isDiscarded := func(earlier EarlierPaper) bool { return !earlier.Aside.Mistyped }
	return s.Aside != nil && !slices.ContainsFunc(s.History(), isDiscarded)
}
