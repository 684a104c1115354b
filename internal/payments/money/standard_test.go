package money

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestANewStandardApprovesOnlyWhatItChanges(t *testing.T) {
	t.Parallel()
	const form = `{"rows":[1],"total":500}`
	standard := procedure.Standard{
		Approver: person("bureau"),
		Changes:  []procedure.AmountChange{{Field: "total", Was: 500, Is: 900}},
	}
	raise := event(procedure.CaseMigrated, "admin", procedure.Migrated{Standard: &standard}, `{"rows":[1],"total":900}`)

	trail := Read(sampleProcedure(), filed(form, answer("head", "last", form), raise))
	require.Equal(t, []procedure.Actor{person("head"), person("bureau")}, trail.Approvers())
	require.Equal(t, map[string]int64{"total": 900}, trail.Approvals[1].Amounts)
	require.Contains(t, trail.Authors, Author{By: person("admin"), Field: "total"})

	require.Empty(t, Read(sampleProcedure(), filed(form, raise)).Approvers(), "nobody has checked the rows")
}

func TestAPayerIsToldNoAmountThatAFormulaHasReplaced(t *testing.T) {
	t.Parallel()
	const form = `{"rows":[1],"total":500}`
	standard := procedure.Standard{
		Approver: person("bureau"),
		Changes:  []procedure.AmountChange{{Field: "total", Was: 500, Is: 900}},
	}
	raise := event(procedure.CaseMigrated, "admin", procedure.Migrated{Standard: &standard}, `{"rows":[1],"total":900}`)
	payment := Payment{Trail: Read(sampleProcedure(), filed(form, answer("head", "last", form), raise))}
	require.Len(t, payment.DescribeApprovals(), 1)
	require.Contains(t, payment.DescribeApprovals()[0].Message, "9.00 元")

	payment.enter(99, []byte(`{"rows":[1],"total":3000}`))
	require.Len(t, payment.DescribeApprovals(), 1)
	require.Contains(t, payment.DescribeApprovals()[0].Message, "30.00 元")
}

func TestAnArrearOfAWaivedPaymentIsNotCalledDue(t *testing.T) {
	t.Parallel()
	paid := event(procedure.TaskAnswered, "payer",
		procedure.Answered{Task: "pay", Stage: "pay", Answer: procedure.Paid}, "")
	trail := Read(sampleProcedure(), filed(`{"sum":160000}`, paid))
	describeAfter := func(moved procedure.Transfer) string {
		moved.Task = "pay"
		trail.followTransfer(procedure.Event{Seq: 3}, moved)
		return trail.DescribeArrear(procedure.Arrear{Payment: 2, Was: 1600_00, Is: 1800_00})
	}

	require.Contains(t, describeAfter(procedure.Transfer{IsReturn: true}), "已退票，除原金额外另应补发 200.00 元")
	require.Contains(t, describeAfter(procedure.Transfer{Waiver: procedure.NotOwed}),
		"已退票，经确认不再发放；差额 200.00 元请核实")
}
