package api

import (
	"slices"

	"gongzhi/procedure/blocks"
	"gongzhi/procedure/election/electing"
)

// formerPolling returns the polling hours and stations in the body of a notice that an earlier release
// recorded without blocks.
func formerPolling(body blocks.Body) blocks.Body {
	for _, b := range body {
		if i := slices.IndexFunc(b.Rows, func(r blocks.Row) bool { return r.Head == "投票时间" }); i >= 0 {
			return blocks.Table(electing.BlockPolling, b.Rows[i:]...)
		}
	}
	return nil
}
