package elections

import (
	"slices"
	"time"
)

// Chair is a chair of the election committee (选举委员会主任), from the event that has made him so.
type Chair struct {
	Name  string
	Seq   int64
	Since time.Time
}

// Chairs are the successive chairs of an election's committee, oldest first.
type Chairs []Chair

// AtEvent returns the name of the chair once the event seq has happened, or "".
func (all Chairs) AtEvent(seq int64) string {
	return all.findLast(func(c Chair) bool { return c.Seq <= seq })
}

// At returns the name of the chair at a time, or "".
func (all Chairs) At(at time.Time) string {
	return all.findLast(func(c Chair) bool { return !c.Since.After(at) })
}

func (all Chairs) findLast(fits func(Chair) bool) string {
	for _, c := range slices.Backward(all) {
		if fits(c) {
			return c.Name
		}
	}
	return ""
}
