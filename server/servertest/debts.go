package servertest

import (
	"context"

	"gongzhi/procedure"
)

// EndsInDebt terminates the sample case, whose applicant then owes money.
func (w *World) EndsInDebt() {
	w.T.Helper()
	intake := w.App.Cases.Intakes[w.Kind.Kind]
	intake.FindDebt = func(context.Context, procedure.Interruption) (*procedure.Debt, error) {
		return &procedure.Debt{Title: "结清经费", Role: procedure.DepartmentClerk, Workdays: 5}, nil
	}
	w.App.Cases.Intakes[w.Kind.Kind] = intake
	w.CloseCase(SampleNumber, procedure.Terminated)
}
