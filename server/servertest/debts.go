package servertest

import (
	"context"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// EndsInDebt terminates the sample case, whose applicant then owes money.
func (w *World) EndsInDebt() { w.endInDebtTo(nil) }

// EndsSettled terminates the sample case with a debt to its applicant's own post, which is recorded as settled.
func (w *World) EndsSettled() {
	w.T.Helper()
	c, err := w.Store.Reader().Case(w.T.Context(), access.Everything, SampleNumber)
	require.NoError(w.T, err)
	w.endInDebtTo([]procedure.Holder{{Unit: c.Unit, Role: procedure.DepartmentClerk}})
	require.NoError(w.T, w.Store.AddSettlement(w.T.Context(), c, record.Settlement{Note: "已经付清"}, nil))
}

func (w *World) endInDebtTo(creditors []procedure.Holder) {
	w.T.Helper()
	intake := w.App.Cases.Intakes[w.Kind.Kind]
	intake.FindDebt = func(context.Context, hook.Interruption) (*hook.Debt, error) {
		return &hook.Debt{Title: "结清经费", Role: procedure.DepartmentClerk, Creditors: creditors, Workdays: 5}, nil
	}
	w.App.Cases.Intakes[w.Kind.Kind] = intake
	w.CloseCase(SampleNumber, procedure.Terminated)
}
