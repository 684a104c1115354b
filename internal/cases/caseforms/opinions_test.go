package caseforms

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestAnInstructionOnAButtonIsNotPrinted(t *testing.T) {
	t.Parallel()
	for _, label := range []string{"写明理由，公布新的选举日", "填写理由并公布"} {
		task := record.Task{Answer: procedure.Submit, Label: label, Options: procedure.AmendmentOptions(label)}
		require.Equal(t, "已变更", describeOutcome(cases.TaskView{Task: task}))

		task.Options[0].Opinion = false
		require.Equal(t, label, describeOutcome(cases.TaskView{Task: task}))
	}
}

func TestAUnitThatACorrectionHasReleasedIsNotCountedAsSilent(t *testing.T) {
	t.Parallel()
	heard := func(unit string, round int, label string) cases.TaskView {
		return cases.TaskView{
			Task: record.Task{
				Stage:  "hearing",
				Title:  "听取意见",
				Round:  round,
				Holder: procedure.Holder{Unit: unit},
				Sign:   procedure.Collect,
				State:  record.TaskDone,
				Label:  label,
			},
		}
	}

	released := heard("0102", 1, "")
	released.State, released.DropCause = record.TaskClosed, procedure.DropUnneeded
	tasks := []cases.TaskView{heard("0101", 1, "同意"), released, heard("0201", 2, "不同意")}
	require.Equal(t, []string{"听取意见：同意 1，不同意 1"}, tallyStages(tasks))
}

func TestAnObjectionStandsUntilItsUnitAnswersAgain(t *testing.T) {
	t.Parallel()
	asked := func(round int, state record.TaskState, answer procedure.Answer) cases.TaskView {
		return cases.TaskView{
			Task: record.Task{
				Stage:  "approval",
				Round:  round,
				Holder: procedure.Holder{Unit: "01"},
				State:  state,
				Answer: answer,
			},
		}
	}

	objected := asked(1, record.TaskDone, procedure.Object)
	require.Len(t, listObjections([]cases.TaskView{objected, asked(2, record.TaskClosed, "")}), 1)
	require.Empty(t, listObjections([]cases.TaskView{objected, asked(2, record.TaskDone, procedure.Agree)}))
}

func TestGivingUpOnesOwnMatterIsNoObjection(t *testing.T) {
	t.Parallel()
	options := []procedure.Option{{Answer: procedure.Abandon, Danger: true}}
	require.Empty(t, listObjections([]cases.TaskView{
		{Task: record.Task{State: record.TaskDone, Answer: procedure.Abandon, Options: options}},
	}))
}

func TestAnOpinionHasTheDayOnWhichItsStepWasTaken(t *testing.T) {
	t.Parallel()
	day := calendar.Date{Year: 2026, Month: 9, Day: 14}
	rows := opinionRows([]cases.TaskView{
		{Task: record.Task{State: record.TaskDone, HappenedOn: day, ClosedAt: new(day.AddDays(2).Start())}},
	})
	require.Equal(t, "2026年9月14日（周一）\n登记于 2026年9月16日（周三） 00:00", rows[0].At)
}

func TestALapsedAnswerIsCountedApart(t *testing.T) {
	t.Parallel()
	agreed := func(unit string) cases.TaskView {
		return cases.TaskView{
			Task: record.Task{
				ID:     unit,
				Title:  "听取意见",
				Holder: procedure.Holder{Unit: unit},
				Sign:   procedure.Collect,
				State:  record.TaskDone,
				Label:  "同意",
			},
		}
	}

	tasks := markLapsed([]cases.TaskView{agreed("01"), agreed("02")}, func(task string) bool { return task == "02" })
	require.Equal(t, []string{"听取意见：同意 1，同意（此后经退回或更正，已失效） 1"}, tallyStages(tasks))
}

func TestAUnitThatCouldNotOrNeedNotAnswerIsNotCalledSilent(t *testing.T) {
	t.Parallel()
	for want, task := range map[string]record.Task{
		"逾期未反馈": {DropCause: procedure.DropSilent, WhyClosed: procedure.WhySilent},
		"无人可办：到期时该岗位无人可办": {DropCause: procedure.DropSilent, WhyClosed: procedure.WhySilent, Unmanned: true},
		"无需答复：内容已更正":      {DropCause: procedure.DropUnneeded, WhyClosed: "内容已更正"},
		"未答复：内容已更正":       {DropCause: procedure.DropUnneeded, WhyClosed: "内容已更正", Late: true},
	} {
		task.State = record.TaskClosed
		require.Equal(t, want, describeOutcome(cases.TaskView{Task: task}))
	}
}
