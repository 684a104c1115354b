package elections

import (
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure/blocks"
)

// formerPolling returns the polling hours and stations in the body of a notice that an earlier release
// recorded without blocks.
func formerPolling(body blocks.Body) blocks.Body {
	for _, b := range body {
		if i := slices.IndexFunc(b.Rows, func(r blocks.Row) bool { return r.Head == "投票时间" }); i >= 0 {
			return blocks.Table(elections.BlockPolling, b.Rows[i:]...)
		}
	}
	return nil
}
