package flow

import (
	"fmt"
	"strings"

	"gongzhi/internal/procedure/flow/internal/phrase"
)

// ExplainFailedCount explains in Chinese, with the numbers, that the jump step l is taken because a required share was
// not reached, as when too few people attend a meeting. It returns "" for any other step, and omits a share whose
// numbers are missing or for staff only.
func (d *Definition) ExplainFailedCount(l Line, values Values) string {
	var reasons []string
	for _, t := range FlattenTests(l.When) {
		if l.Go == "" || t.Share == nil || values.MeetsIgnoringNot(t) {
			continue
		}
		part, whole := d.Field(t.Of), d.Field(t.Share.Of)
		n, of := values.Get(t.Of).Number(), values.Get(t.Share.Of).Number()
		mayBeShown := part != nil && whole != nil && !part.ForStaff() && !whole.ForStaff()
		if !t.Not || !mayBeShown || n == NoNumber || of == NoNumber {
			continue
		}
		verb := "未达到"
		if t.Share.Strict {
			verb = "未超过"
		}
		reasons = append(reasons, fmt.Sprintf("「%s」为 %s，%s「%s」%s%s",
			part.Title, part.FormatNumber(n), verb, whole.Title, whole.FormatNumber(of),
			phrase.If(t.Share.Num != t.Share.Den, fmt.Sprintf(" 的 %d/%d", t.Share.Num, t.Share.Den))))
	}
	return strings.Join(reasons, "；")
}
