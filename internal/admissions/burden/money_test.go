package burden_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/burden"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// money is what was promised, paid and confirmed.
type money [3]int64

func moneyOf(f burden.Figures) money { return money{f.PromisedFen, f.PaidFen, f.ConfirmedFen} }

func TestTheMoneyOfEachCommunity(t *testing.T) {
	t.Parallel()
	type tasks = []record.TaskProgress
	const running, over = procedure.Running, procedure.Completed
	asked := answered(admission.Handover, "b", "")
	denied := answered(admission.Handover, "b", procedure.Missing)
	idle := answered(admission.Handover, "b", admission.NotBegun)
	disputed := answered(admission.Funding, "", admission.NotBegun)

	for name, test := range map[string]struct {
		story
		a, b money
	}{
		"published and expired unpaid": {
			story: story{state: procedure.Lapsed, closed: "2026-06-11", tasks: tasks{agreed, listed, unpaid}},
			a:     money{100, 0, 0},
			b:     money{100, 0, 0},
		},
		"published and ended unpaid before its start": {
			story: story{state: procedure.Cancelled, closed: "2026-06-02", tasks: tasks{agreed, listed, unpaid}},
		},
		"denied and never repeated": {
			story: story{state: over, closed: "2026-06-11", tasks: tasks{agreed, listed, paid, received, denied}},
			a:     money{100, 100, 100},
			b:     money{100, 0, 0},
		},
		"denied and repeated": {
			story: story{state: running, tasks: tasks{agreed, listed, paid, received, denied, paid, asked}},
			a:     money{100, 100, 100},
			b:     money{100, 100, 0},
		},
		"denied, and the applicant answers that no work was done": {
			story: story{state: running, urgent: true, tasks: tasks{listed, paid, received, denied, disputed, asked}},
			a:     money{100, 100, 100},
			b:     money{100, 0, 0},
		},
		"denied by both and repeated for one": {
			story: story{state: running, tasks: tasks{
				agreed, listed, paid, answered(admission.Handover, "a", procedure.Missing), denied, unpaid, paid, asked,
			}},
			a: money{100, 0, 0},
			b: money{100, 100, 0},
		},
		"paid to a community that has not begun": {
			story: story{state: running, urgent: true, tasks: tasks{on("2026-06-05", paid), received, idle}},
			a:     money{100, 100, 100},
			b:     money{100, 100, 0},
		},
	} {
		rows := compute(2026, nil, test.read(t)).Communities
		require.Equal(t, test.a, moneyOf(rows["a"]), name)
		require.Equal(t, test.b, moneyOf(rows["b"]), name)
	}
}

func answerEvent(seq int64, task record.TaskProgress) procedure.Event {
	payload := procedure.Answered{Stage: task.Stage, Round: task.Round, Holder: task.Holder, Answer: task.Answer}
	e := procedure.NewEvent(procedure.TaskAnswered, task.ClosedAt, procedure.Actor{}, "", payload)
	e.Seq = seq
	return e
}

func TestACorrectionChangesOnlyTheLaterPaymentsAndConfirmations(t *testing.T) {
	t.Parallel()
	denied := answered(admission.Handover, "b", procedure.Missing)
	repeated := on("2026-06-02", paid)
	late := on("2026-06-02", answered(admission.Handover, "b", procedure.Received))
	m := story{
		state:     procedure.Executing,
		corrected: 150,
		tasks:     []record.TaskProgress{agreed, listed, paid, received, denied, repeated, late},
		events: []procedure.Event{
			answerEvent(1, paid),
			answerEvent(2, received),
			answerEvent(3, denied),
			answerEvent(correctionSeq+1, repeated),
			answerEvent(correctionSeq+2, late),
		},
	}.read(t)

	rows := compute(2026, nil, m).Communities
	require.Equal(t, money{150, 100, 100}, moneyOf(rows["a"]))
	require.Equal(t, money{150, 150, 150}, moneyOf(rows["b"]))
}

func TestASettlementPaysTheAmountAtTheEndOfTheCase(t *testing.T) {
	t.Parallel()
	end := procedure.NewEvent(procedure.CaseClosed, paid.ClosedAt, procedure.Actor{}, "", procedure.Closed{})
	m := story{
		state:     procedure.Terminated,
		closed:    "2026-06-05",
		owes:      true,
		settled:   true,
		corrected: 150,
		tasks:     []record.TaskProgress{agreed, listed, unpaid},
		events:    []procedure.Event{end},
	}.read(t)

	require.Equal(t, money{300, 200, 0}, moneyOf(compute(2026, nil, m).Total))
}
