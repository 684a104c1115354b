package complaints

import (
	"strings"

	"gongzhi/procedure/election/electing"
)

// formerDecision reads a decision from its notice, which an earlier release recorded without facts.
func formerDecision(title, text string) *electing.ComplaintDecision {
	var d electing.ComplaintDecision
	d.Election, _, _ = strings.Cut(title, "：")
	_, d.Decision, _ = strings.Cut(text, "。") // the first sentence says when it was received
	return &d
}
