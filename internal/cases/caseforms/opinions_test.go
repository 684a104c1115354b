package caseforms

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestAnInstructionOnAButtonIsNotPrinted(t *testing.T) {
	t.Parallel()
	describe := func(o procedure.Option) string {
		return describeOutcome(cases.TaskView{Task: record.Task{Answer: o.Answer, Label: o.Label, Options: []procedure.Option{o}}})
	}
	for _, label := range []string{"写明理由，公布新的选举日", "说明原因，公布新的选举日"} {
		o := procedure.AmendmentOptions(label)[0]
		require.Equal(t, "已变更", describe(o))
		o.Opinion = false
		require.Equal(t, label, describe(o), "a button that asks for no opinion says what was done")
	}
}

func TestAUnitThatACorrectionHasReleasedIsNotCountedAsSilent(t *testing.T) {
	t.Parallel()
	heard := func(unit string, round int, label string) cases.TaskView {
		return cases.TaskView{Task: record.Task{Stage: "hearing", Title: "听取意见", Round: round, Holder: procedure.Holder{Unit: unit},
			Sign: procedure.Collect, State: record.TaskDone, Label: label}}
	}
	released := heard("0102", 1, "")
	released.State, released.DropCause = record.TaskClosed, procedure.DropUnneeded
	tasks := []cases.TaskView{heard("0101", 1, "同意"), released, heard("0201", 2, "不同意")}
	require.Equal(t, []string{"听取意见：同意 1，不同意 1"}, tallyStages(tasks))
}

func TestAnObjectionStandsUntilItsUnitAnswersAgain(t *testing.T) {
	t.Parallel()
	asked := func(round int, state record.TaskState, answer procedure.Answer) cases.TaskView {
		return cases.TaskView{Task: record.Task{Stage: "approval", Round: round, Holder: procedure.Holder{Unit: "01"}, State: state, Answer: answer}}
	}
	objected := asked(1, record.TaskDone, procedure.Object)
	require.Len(t, listObjections([]cases.TaskView{objected, asked(2, record.TaskClosed, "")}), 1)
	require.Empty(t, listObjections([]cases.TaskView{objected, asked(2, record.TaskDone, procedure.Agree)}))
}

func TestGivingUpOnesOwnMatterIsNoObjection(t *testing.T) {
	t.Parallel()
	options := []procedure.Option{{Answer: procedure.Abandon, Danger: true}}
	require.Empty(t, listObjections([]cases.TaskView{{Task: record.Task{State: record.TaskDone, Answer: procedure.Abandon, Options: options}}}))
}
