package project

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases/grant"
	"gongzhi/rules"
)

// The lists of fields that the tasks of several stages show: see procedure.Stage.Shows.
var (
	acceptedFields = []string{"checked", "heard", "satisfied"}
	sumFields      = []string{"fen", "first", "second", "rest", "spent"}
)

// brief returns the summary for the tasks that pay an instalment. It says who approved the grant, which is recorded
// in the case of the call for proposals.
func (i intake) brief(ctx context.Context, in hook.Briefing) (b hook.Brief, err error) {
	f, err := Parse(in.Form)
	if err != nil || !slices.Contains([]string{First.Name, Second.Name, Rest.Name}, in.Stage) {
		return b, err
	}
	call, err := procedure.ReadState(ctx, i, f.Call, grant.Fold)
	if decision, isDecided := call.LastAnswer(grant.Decision.Name); isDecided {
		b.Headline = hook.DescribeApproval(decision.Moment, decision.Title, "资助 "+rules.Yuan(f.Fen)+" 元")
	}
	return b, err
}
