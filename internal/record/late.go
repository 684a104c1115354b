package record

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// LateWork is a task that makes its case late (超期). internal/store/querystore/late.go has the definition.
type LateWork struct {
	Case string
	Task string
	Unit string    // that holds the task
	Due  time.Time // the deadline that it has missed
}

// LateSpan is the days at whose end one task made its case late.
type LateSpan struct {
	Case string
	Days Days // To is zero while the task is late
}

// Days is a period of civil days. Both ends are included, and a zero one is no limit.
type Days struct {
	From calendar.Date `json:"from" doc:"the first day of the period"`
	To   calendar.Date `json:"to" doc:"the last day of the period"`
}

// IsZero reports whether d has no limit.
func (d Days) IsZero() bool { return d.From.IsZero() && d.To.IsZero() }

// Without returns the parts of d that lie in none of some gaps, which are in order. Each period has a first day.
func (d Days) Without(gaps []Days) (parts []Days) {
	for _, gap := range gaps {
		if !d.To.IsZero() && gap.From.After(d.To) {
			break
		}
		if gap.From.After(d.From) {
			parts = append(parts, Days{From: d.From, To: gap.From.AddDays(-1)})
		}
		if gap.To.IsZero() {
			return parts
		}
		if !gap.To.Before(d.From) {
			d.From = gap.To.AddDays(1)
		}
	}

	if d.To.IsZero() || !d.From.After(d.To) {
		parts = append(parts, d)
	}
	return parts
}

// Part is a row of a table of units.
type Part struct {
	Unit   string
	Itself bool // without the units below it
}

// Tally counts the cases of a filter. A case counts once in the total, and once for each part that the filter selects
// it for.
type Tally struct {
	Total int
	Kinds map[procedure.Kind]int
	Parts map[string]int // by unit code
}

// ComingCase is a case with the nearest deadline, or end of a wait, that FocusSoon selects it for.
type ComingCase struct {
	Case  string
	Title string
	Day   calendar.Date
	Unit  string
}
