package flow

import (
	"fmt"
	"strings"
)

// ExplainFailedCount explains, with the numbers, a jump that is taken because a share such as a quorum was not reached. It
// returns "" for any other line.
func (d *Definition) FailedCount(l Line, values Values) string {
	var reasons []string
	for _, t := range leaves(l.When) {
		if l.Go == "" || t.Share == nil || values.meets(t) {
			continue
		}
		part, whole := d.Field(t.Of), d.Field(t.Share.Of)
		n, of := values.Get(t.Of).number(), values.Get(t.Share.Of).number()
		if !t.Not || part == nil || whole == nil || part.ForStaff() || whole.ForStaff() || n == missing || of == missing {
			continue
		}
		verb := "不到"
		if t.Share.Strict {
			verb = "没有超过"
		}
		reasons = append(reasons, fmt.Sprintf("「%s」是 %s，%s「%s」%s%s", part.Title, part.figure(n), verb, whole.Title, whole.figure(of),
			when(t.Share.Num != t.Share.Den, fmt.Sprintf(" 的 %d/%d", t.Share.Num, t.Share.Den))))
	}
	return strings.Join(reasons, "；")
}
