package complaints

import (
	"strings"

	"gongzhi/internal/elections"
)

// formerDecision reads a decision from its notice, which an earlier release recorded without facts.
func formerDecision(title, text string) *elections.ComplaintDecision {
	var d elections.ComplaintDecision
	d.Election, _, _ = strings.Cut(title, "：")
	_, d.Decision, _ = strings.Cut(text, "。") // the first sentence says when it was received
	return &d
}
