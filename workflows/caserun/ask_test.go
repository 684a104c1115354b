package caserun

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestWhatAnAlarmOfAStageDoes(t *testing.T) {
	t.Parallel()
	const red, yellow = "task.reminded first red", "task.reminded first yellow"
	for name, c := range map[string]struct {
		silence  procedure.Silence
		isUrgent bool
		rung     procedure.Rung
		want     []string
		ends     bool
	}{
		"a red card for a duty": {silence: procedure.Duty, rung: procedure.RungRed, want: []string{red}},
		"a red card in an emergency": {
			silence:  procedure.Duty,
			isUrgent: true,
			rung:     procedure.RungRed,
			want:     []string{red, "task.reminded first escalate street"},
		},
		"a yellow card in an emergency": {
			silence:  procedure.Duty,
			isUrgent: true,
			rung:     procedure.RungYellow,
			want:     []string{yellow},
		},
		"a red card for silence": {
			silence:  procedure.Noted,
			isUrgent: true,
			rung:     procedure.RungRed,
			want:     []string{red, "task.closed first"},
			ends:     true,
		},
		"a yellow card before silence": {silence: procedure.Noted, rung: procedure.RungYellow, want: []string{yellow}},
	} {
		b := newBench(t, november(3, 0))
		b.addTask("answered").state = taskDone
		b.r.stage.Silence = c.silence
		b.facts.Urgent = c.isUrgent
		b.r.waiting = make([]assignment, 1)
		b.fireAlarm(b.r, procedure.Alarm{Rung: c.rung})
		require.Equal(t, c.want, b.recorded(), name)
		require.Equal(t, c.ends, b.task.state == taskSilent && b.task.answer == procedure.Silent, name)
		require.Equal(t, c.ends, len(b.r.waiting) == 0, name)
		require.Equal(t, c.ends, b.r.hasEnded(), name)
	}
}

func TestAnEmergencyIsReportedOnlyToASuperiorAndForATaskThatIsLate(t *testing.T) {
	t.Parallel()
	b := newBench(t, november(3, 0))
	b.facts.Urgent = true
	b.task.state = taskBlocked
	b.fireAlarm(b.r, procedure.Alarm{Rung: procedure.RungRed})
	b.escalateAtOnce(b.task)
	require.Empty(t, b.recorded())

	b.task.state, b.r.superior = taskOpen, nil
	b.fireAlarm(b.r, procedure.Alarm{Rung: procedure.RungRed})
	require.Equal(t, []string{"task.reminded first red"}, b.recorded())
}

func TestAnOptionalStageRemindsOnlyInEarlierReleases(t *testing.T) {
	t.Parallel()
	for isNew, reminders := range map[bool]int{true: 0, false: 1} {
		b := newBench(t, november(3, 0))
		b.setGates(isNew)
		b.r.stage.OptionalDuring = "display"
		b.fireAlarm(b.r, procedure.Alarm{Rung: procedure.RungRed})
		require.Len(t, b.recorded(), reminders)
	}
}

func TestWhatCancelsARound(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*Round){
		"a take-back":          func(r *Round) { r.undone = &task{} },
		"a parallel return":    func(r *Round) { r.off = true },
		"a migration":          func(r *Round) { r.replaced = true },
		"it is needed no more": func(r *Round) { r.moot = func() bool { return true } },
	} {
		r := newBench(t, november(2, 9)).r
		r.moot = func() bool { return false }
		require.False(t, r.hasEnded(), name)
		change(r)
		require.True(t, r.hasEnded(), name)
	}
}

func TestTheInstructionOfATask(t *testing.T) {
	t.Parallel()
	r := &Round{stage: procedure.Stage{Does: "计票"}}
	require.Equal(t, "计票", r.taskText(postOf("first")))
	r.failed = "票数不符"
	require.Equal(t, "计票（上次票数不符）", r.taskText(postOf("first")))
	r.stage.System = "热线"
	require.Equal(t, "跟进「热线」的答复，对方未答复时代为登记", r.taskText(postOf("first")))
	require.Equal(t, "计票（上次票数不符）", r.taskText(procedure.Holder{Role: procedure.Service}))
}

func TestARoundAsksTheDeclaredStageWithItsOwnEdits(t *testing.T) {
	t.Parallel()
	b := newBench(t, november(2, 9))
	b.def.Stages = []procedure.Stage{{Name: "count", Title: "计票", Options: []procedure.Option{{Label: "送监票"}}}}
	relabel := func(s procedure.Stage) procedure.Stage {
		s.Options[0].Label = "开票"
		return s
	}

	asked := b.declaredStage(procedure.Stage{Name: "count"}, askOptions{
		edits: []func(procedure.Stage) procedure.Stage{relabel},
	})
	require.Equal(t, procedure.Stage{Name: "count", Title: "计票", Options: []procedure.Option{{Label: "开票"}}}, asked)
	require.Equal(t, "送监票", b.def.Stages[0].Options[0].Label)
	require.Equal(t, "other", b.declaredStage(procedure.Stage{Name: "other"}, askOptions{}).Name)

	b.interpreter = &Interpreter{}
	require.Empty(t, b.declaredStage(procedure.Stage{Name: "count"}, askOptions{}).Title,
		"a definition builds its own stages")
}

func TestAReturnOnAnAdvisersTaskBecomesTheAnswerOfTheRound(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		state            taskState
		answer, round    procedure.Answer
		isNew, isApplied bool
	}{
		"returned":              {taskDone, procedure.Return, procedure.NoAnswer, true, true},
		"agreed":                {taskDone, procedure.Agree, procedure.NoAnswer, true, false},
		"closed":                {taskClosed, procedure.Return, procedure.NoAnswer, true, false},
		"the round is returned": {taskDone, procedure.Return, procedure.Return, true, false},
		"an earlier release":    {taskDone, procedure.Return, procedure.NoAnswer, false, false},
	} {
		b := newBench(t, november(2, 9))
		b.setGates(c.isNew)
		b.task.state = c.state
		b.task.answer = c.answer
		b.r.answer = c.round
		b.applyOperatorReturn(b.r)
		require.Equal(t, c.isApplied, b.r.back == b.task, name)
		require.Equal(t, c.isApplied, b.r.answer == procedure.Return && b.r.text != "", name)
	}
}

func TestARoundReportsWhoAnsweredAndWhetherAFormCame(t *testing.T) {
	t.Parallel()
	b := newBench(t, november(2, 9))
	b.task.state = taskDone
	b.task.answer = procedure.Agree
	b.task.actor = procedure.Actor{User: "sun"}
	b.r.answer, b.r.facts = procedure.Agree, json.RawMessage(`{}`)
	asked := askOptions{answerer: new(procedure.Actor), hasForm: new(bool)}
	b.r.report(asked)
	require.Equal(t, "sun", asked.answerer.User)
	require.True(t, *asked.hasForm)
}

func TestMustReachOutlastsACheckpointAndAMigration(t *testing.T) {
	t.Parallel()
	b := newBench(t, november(3, 0))
	b.r.lane = b.lane
	declared := b.r.stage
	b.r.stage.MustReach = true
	c := Control{b.Case}

	var saved *SavedLineRound
	c.Save(func(save func(*Round) *SavedLineRound) { saved = save(b.r) })
	require.True(t, c.RestoreRound(saved, b.r.lane).stage.MustReach)

	b.r.Renew(declared, nil, nil)
	require.True(t, b.r.stage.MustReach)
}
