// Package law has one possible mistake of each kind.
package law

// Day counts days.
type Day int

// AddDays is a later day.
func (d Day) AddDays(n int) Day { return d + Day(n) }

// Passes tells whether a vote has passed.
func Passes(heads, area int) bool { return heads >= 3 && area > 0 }

// Due is the last day to answer.
func Due(from Day, urgent bool) Day {
	days := 5
	if urgent {
		days = 1
	}
	return from.AddDays(days)
}
