package payments

import (
	"fmt"

	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
)

// This file adds up payments, for the list and for its exports.

// Total adds up the chosen payments of one state.
type Total struct {
	State   State  `json:"state" enum:"due,paid,returned" doc:"the state of the payments"`
	Count   int    `json:"count" doc:"the number of payments"`
	Fen     *int64 `json:"fen,omitempty" doc:"the sum in fen of the amounts that are given; absent if there are payments and none is given"`
	Unknown int    `json:"unknown,omitempty" doc:"the number of payments whose amount is hidden or not known, and so is not in the sum"`
}

// AddUp returns the total of those rows that have a state.
func AddUp(rows []Row, state State) Total {
	own := slicex.Filter(rows, func(row Row) bool { return row.State == state })
	given := slicex.Filter(own, func(row Row) bool { return row.NoSum == "" })

	total := Total{State: state, Count: len(own), Unknown: len(own) - len(given)}
	if len(given) > 0 || len(own) == 0 {
		total.Fen = new(slicex.Sum(given, func(row Row) int64 { return row.Fen }))
	}
	return total
}

// SumCell returns the amount for a sheet, or why it is not given.
func (r Row) SumCell() any {
	if r.NoSum != "" {
		return r.NoSum
	}
	return spreadsheet.Yuan(r.Fen)
}

// SumCell returns the sum for a sheet, or that there is none.
func (t Total) SumCell() any {
	if t.Fen == nil {
		return "（无法合计）"
	}
	return spreadsheet.Yuan(*t.Fen)
}

// Notes say what the sum leaves out.
func (t Total) Notes() []string {
	if t.Unknown == 0 {
		return nil
	}
	return []string{fmt.Sprintf("不含未列出金额的 %d 笔", t.Unknown)}
}
