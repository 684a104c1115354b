package money

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// perUnitProcedure has each unit ask for the amount "sum" at the stage "work". The amount "budget" is filed once.
func perUnitProcedure() procedure.Procedure {
	p := sampleProcedure()
	p.Amounts, p.Payees = []string{"budget", "sum"}, nil
	p.Tables = []procedure.Table{{Name: "Sets_work", Stage: "work", Fields: []string{"sum"}}}
	p.Stages[0].Asks = []string{"sum"}
	for _, i := range []int{0, 1, 3} { // the stage "last" approves the whole case
		p.Stages[i].Lane.Units = "each"
	}
	p.Stages[3].Pays = &procedure.Payout{Amount: "sum", Limit: "budget"}
	return p
}

// answerFor returns the events of a task about one unit. form is empty if its answer has none.
func answerFor(unit, user, stage string, a procedure.Answer, form string) []procedure.Event {
	task := stage + unit
	opened := procedure.Opened{Task: task, Stage: stage, Set: procedure.Set{Unit: unit}}
	answered := procedure.Answered{Task: task, Stage: stage, Answer: a, Amends: &procedure.Amends{}}
	return []procedure.Event{
		event(procedure.TaskOpened, "", opened, ""),
		event(procedure.TaskAnswered, user, answered, form),
	}
}

func TestAUnitsPaymentIsComparedWithItsOwnApproval(t *testing.T) {
	t.Parallel()
	const budget = `{"budget":1000}`
	asks := func(unit string, a, b int) []procedure.Event {
		form := fmt.Sprintf(`{"budget":1000,"Sets_work":[{"unit":"A","sum":%d},{"unit":"B","sum":%d}]}`, a, b)
		return answerFor(unit, "clerk"+unit, "work", procedure.Submit, form)
	}
	approves := func(unit string) []procedure.Event { return answerFor(unit, "head", "first", procedure.Agree, "") }
	approvesBudget := []procedure.Event{answer("head", "last", "")}
	paysB := answerFor("B", "cashier", "pay", procedure.Paid, "")

	for name, c := range map[string]struct {
		steps [][]procedure.Event
		want  string
	}{
		"approved":                   {[][]procedure.Event{asks("A", 400, 0), approves("A")}, ""},
		"only the other is approved": {[][]procedure.Event{asks("A", 400, 500), approves("B")}, CodeUnapproved},
		"raised": {
			[][]procedure.Event{asks("A", 400, 0), approves("A"), asks("A", 500, 0)}, CodeAboveApproval,
		},
		"the other is raised":     {[][]procedure.Event{asks("A", 400, 0), approves("A"), asks("B", 400, 900)}, ""},
		"within the budget":       {[][]procedure.Event{approvesBudget, asks("A", 400, 600), paysB}, ""},
		"together they exceed it": {[][]procedure.Event{approvesBudget, asks("A", 400, 700), paysB}, CodeAboveApproval},
	} {
		p, events := perUnitProcedure(), filed(budget, slices.Concat(c.steps...)...)
		own := procedure.Set{Unit: "A"}
		payment := NewPayment(p, hook.Intake{}, events, p.Stages[3], own, person("cashier"), nil)
		require.Equal(t, c.want, append(codesOf(payment.Doubts()), "")[0], name)
	}
}
