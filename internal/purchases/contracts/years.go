package contracts

import (
	"maps"
	"slices"
)

// YearPaid is the money that has moved under a contract in a calendar year, by the days on its vouchers.
type YearPaid struct {
	Year           int
	Paid, Returned int64
}

// ListYearsPaid returns the years in which money was paid or came back, the earliest first.
func (b *Book) ListYearsPaid() []YearPaid {
	years := map[int]YearPaid{}
	add := func(year int, paid, returned int64) {
		years[year] = YearPaid{Year: year, Paid: years[year].Paid + paid, Returned: years[year].Returned + returned}
	}

	for _, row := range b.ListPaid() {
		add(row.Day.Year, max(row.Fen, 0), max(-row.Fen, 0))
	}
	return slices.SortedFunc(maps.Values(years), func(a, b YearPaid) int { return a.Year - b.Year })
}

// UnpaidAdvance returns the part of what is owed that is an advance, and so is not for accepted work.
func (b *Book) UnpaidAdvance() (fen int64) {
	for _, s := range b.Stages {
		if s.Advance {
			fen += s.Accepted - s.Paid
		}
	}
	return fen
}
