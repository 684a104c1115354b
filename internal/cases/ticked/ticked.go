// Package ticked has the lists of the cases that a user has ticked. It chooses the payments for a list that goes to a
// bank or to finance (发放表), and says why a case is left out of such a list or of a poster (公示名单).
//
// Begin with [Service.ListPayouts] and [Visit].
package ticked

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/payments"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
)

// Service makes the lists of ticked cases.
type Service struct {
	Cases       Cases
	Definitions Definitions
	Lists       Lists
}

// Loader loads a case that the session sees.
type Loader interface {
	LoadForReading(ctx context.Context, number string) (cases.Loaded, error)
}

// Cases is what the package needs of the case service.
type Cases interface {
	Loader
	ExplainSingly(ctx context.Context, loaded cases.Loaded, t record.Task) (string, error)
	LoadMoneyEvents(ctx context.Context, c record.Case) ([]procedure.Event, error)
	LoadPayment(
		ctx context.Context, loaded cases.Loaded, stage procedure.Stage, t record.Task, payer procedure.Actor,
		form json.RawMessage,
	) (money.Payment, error)
	NewPayoutReader(
		ctx context.Context, loaded cases.Loaded, events []procedure.Event, hidden []string, noted cases.Reading,
	) payouts.Reader
	WithVouchers(ctx context.Context, all []payouts.Payout) ([]payments.Row, error)
}

// Definitions reads published definitions.
type Definitions interface {
	Published(ctx context.Context, kind procedure.Kind, version int) (*flow.Published, error)
}

// Lists finds the payments that were made despite a warning.
type Lists interface {
	WarnedPaymentsOf(ctx context.Context, numbers []string) (map[string][]record.WarnedPayment, error)
}

// MaxCases is the most cases that one list takes.
const MaxCases = 500

// LeftOut is a chosen case that a list does not include.
type LeftOut struct {
	Case   string `json:"case" doc:"the number of the case"`
	Title  string `json:"title,omitempty" doc:"the title of the case; absent if the caller does not see the case"`
	Reason string `json:"reason" doc:"the reason why the list lacks the case, in Chinese"`
}

// OfferedLists reports whether the cases of a procedure can be put on a poster, and on a list of payments.
func (s Service) OfferedLists(ctx context.Context, p procedure.Procedure) (notices, pays bool, _ error) {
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

// Visit calls visit once for each case of a designed procedure that the session sees. visit returns the reasons
// for which it leaves out the case or a part of it. The other cases are left out too.
func Visit(
	ctx context.Context, loader Loader, numbers []string, visit func(cases.Loaded) (reasons []string, _ error),
) ([]LeftOut, error) {
	if len(numbers) > MaxCases {
		return nil, procedure.Invalidf("list.many", "一次最多选择 %d 件，现已选择 %d 件。请分批办理。",
			MaxCases, len(numbers))
	}

	left := []LeftOut{}
	for _, number := range record.AppendOnce(nil, numbers...) {
		var reasons []string
		loaded, err := loader.LoadForReading(ctx, number)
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
func DescribeEarlyEnd(loaded cases.Loaded) string {
	c := loaded.Case
	if c.State.Open() || c.State == procedure.Completed {
		return ""
	}
	return "办件已结束（" + loaded.Proc.StateName(c.State) + "）"
}
