package payments

import (
	"context"
	"strings"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// caseSource is the source of the payments that cases record.
type caseSource struct {
	cases       *cases.Service
	corrections *corrections.Service
}

func (s caseSource) List(ctx context.Context, f payments.Filter) ([]payments.Row, error) {
	return s.cases.ListPayments(ctx, f)
}

func (caseSource) Owns(id string) bool { return strings.HasPrefix(id, payouts.IDPrefix) }

func (s caseSource) Return(ctx context.Context, id string, r payments.Return) error {
	result, err := s.corrections.ReturnPayment(ctx, rest.CallOf(ctx), id, r)
	if err == nil && result.State == record.CommandPending {
		return procedure.Conflictf("payment.pending", "退票已提交，系统尚在处理。请稍后刷新，无需重新登记。")
	}
	return err
}
