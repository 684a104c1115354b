package cases

import (
	"context"
	"slices"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
)

// This file has what the lists of ticked cases share: the poster (公示名单) and the list of payments (发放表).

// MaxTicked is the most cases that one list takes.
const MaxTicked = 500

// LeftOut is a chosen case that a list does not include.
type LeftOut struct {
	Case   string `json:"case" doc:"the number of the case"`
	Title  string `json:"title,omitempty" doc:"the title of the case; absent if the caller does not see the case"`
	Reason string `json:"reason" doc:"the reason why the list lacks the case, in Chinese"`
}

// OfferedLists reports whether the cases of a procedure can be put on a poster, and on a list of payments.
func (s *Service) OfferedLists(ctx context.Context, p procedure.Procedure) (notices, pays bool, _ error) {
	if p.Definition == "" {
		return false, false, nil
	}
	published, err := s.Definitions.Published(ctx, p.Kind, p.Version)
	if published == nil {
		return false, false, err
	}

	notices = slices.ContainsFunc(published.Definition.Lines(), func(l *flow.Line) bool { return l.Show != nil })
	return notices, payouts.HasPayments(p), nil
}

// VisitTicked calls visit once for each case of a designed procedure that the session sees. visit returns the reasons
// for which it leaves out the case or a part of it. The other cases are left out too.
func (s *Service) VisitTicked(
	ctx context.Context, numbers []string, visit func(Loaded) (reasons []string, _ error),
) ([]LeftOut, error) {
	if len(numbers) > MaxTicked {
		return nil, procedure.Invalidf("list.many", "一次最多选择 %d 件，现已选择 %d 件。请分批办理。",
			MaxTicked, len(numbers))
	}

	left := []LeftOut{}
	for _, number := range record.AppendOnce(nil, numbers...) {
		var reasons []string
		loaded, err := s.LoadForReading(ctx, number)
		isLoaded := err == nil
		if isLoaded && loaded.Proc.Definition != "" {
			reasons, err = visit(loaded)
		}

		switch {
		case damage.Is(err):
			damage.Note(ctx, err)
			reasons = []string{"本办件或相关办件的" + damage.Title}
		case !isLoaded && procedure.IsNotFound(err):
			left = append(left, LeftOut{Case: number, Reason: "未找到该办件，或无权查看"})
		case err != nil:
			return nil, err
		case loaded.Proc.Definition == "":
			reasons = []string{"不属于本区设计的事项"}
		}

		for _, reason := range reasons {
			left = append(left, LeftOut{Case: number, Title: loaded.Case.Title, Reason: reason})
		}
	}
	return left, nil
}

// DescribeEarlyEnd returns the state of a case that has ended without being completed, and otherwise "".
func (loaded Loaded) DescribeEarlyEnd() string {
	c := loaded.Case
	if c.State.Open() || c.State == procedure.Completed {
		return ""
	}
	return "办件已结束（" + loaded.Proc.StateName(c.State) + "）"
}
