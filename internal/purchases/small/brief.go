package small

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/procedure/hook"
)

// The lists of fields that the tasks of several stages show: see procedure.Stage.Shows.
var (
	requestFields = []string{
		"item", "communities", "supplier", "amount", "budget_line", "from", "until", "need", "quotes", "why_chosen",
		"why_few",
	}
	overrunFields = []string{"supplier", "amount", "final", "why_over", "why_unmet", "variance"}
	orderedFields = []string{"supplier", "amount", "from", "until", "need"}
)

// brief returns the summary for the tasks that approve a small purchase. It shows each line of the form's computed
// Assessment, which says what an approver should notice.
func brief(_ context.Context, in hook.Briefing) (b hook.Brief, err error) {
	if !slices.Contains([]string{Review.Name, Approval.Name, Meeting.Name}, in.Stage) {
		return b, nil
	}

	f, err := Parse(in.Form)
	if err != nil {
		return b, err
	}

	for line := range strings.Lines(f.Assessment) {
		text, isWarning := strings.CutPrefix(strings.TrimRight(line, "。\n"), warningLead)
		if isWarning {
			b.Findings.Warn("small.assessment", "assessment", "%s", text)
		} else {
			b.Findings.Fine("small.tier", "assessment", "%s", text)
		}
	}

	return b, nil
}
