package dayplan

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

func TestDaysAreMarked(t *testing.T) {
	t.Parallel()
	at := func(day string) calendar.Date { d, err := calendar.ParseDate(day); require.NoError(t, err); return d }
	step := func(stage, day string) schedule.DayStep {
		return schedule.DayStep{Key: stage + day, Stage: stage, Day: at(day)}
	}

	steps := []schedule.DayStep{
		step("audit", "2026-10-08"),
		step("", "2026-10-09"),
		step("committee", "2026-10-13"),
		step("method", "2026-10-16"),
		step("roll", "2026-10-17"),
		step("", "2026-10-18"),
		step("final", "2026-10-19"),
	}

	states := map[string]string{}
	for _, m := range markDays(schedule.DayPlan{Steps: steps}, map[string]calendar.Date{
		"audit":     at("2026-10-08"),
		"committee": at("2026-10-12"),
	}, at("2026-10-17")) {
		states[m.Key] = m.State
	}

	require.Equal(t, map[string]string{
		"audit2026-10-08":     "done",
		"2026-10-09":          "done",
		"committee2026-10-13": "done",
		"method2026-10-16":    "late",
		"roll2026-10-17":      "today",
		"2026-10-18":          "coming",
		"final2026-10-19":     "coming",
	}, states)
}

func TestOnWhichDayAStageHasEnded(t *testing.T) {
	t.Parallel()
	filed := record.Case{StartedAt: noonOf(8)}
	stages := []record.Stage{
		{Stage: "answered", Left: new(noonOf(9)), Text: "已办"},
		{Stage: "answered", Left: new(noonOf(10)), Text: "已办"},
		{Stage: "dropped", Left: new(noonOf(12))},
		{Stage: "reopened", Left: new(noonOf(13)), Text: "已办"},
		{Stage: "reopened"},
	}
	var election procedure.Procedure
	election.Board = procedure.Elections

	assert.Equal(
		t,
		map[string]calendar.Date{
			"":         casestest.InOctober(8),
			"answered": casestest.InOctober(10),
			"dropped":  casestest.InOctober(12),
		},
		stageEndDays(procedure.Procedure{}, filed, record.Desk{Stages: stages}),
	)
	assert.Equal(t, map[string]calendar.Date{"": casestest.InOctober(8), "answered": casestest.InOctober(10)},
		stageEndDays(election, filed, record.Desk{Stages: stages}), "in an election a round needs an answer")
}

func TestAStageEndsOnTheRealDayOfItsLastRound(t *testing.T) {
	t.Parallel()
	var desk record.Desk
	answer := func(stage string, round, entered int, happened calendar.Date) {
		at := new(noonOf(entered))
		desk.Stages = append(desk.Stages, record.Stage{Stage: stage, Round: round, Left: at})
		desk.Tasks = append(desk.Tasks,
			record.Task{Stage: stage, Round: round, State: record.TaskDone, ClosedAt: at, HappenedOn: happened})
	}
	answer("late", 1, 12, casestest.InOctober(9))
	answer("repeated", 1, 13, casestest.InOctober(10))
	answer("repeated", 2, 13, calendar.Date{})

	days := stageEndDays(procedure.Procedure{}, record.Case{StartedAt: noonOf(8)}, desk)

	assert.Equal(
		t,
		map[string]calendar.Date{
			"":         casestest.InOctober(8),
			"late":     casestest.InOctober(9),
			"repeated": casestest.InOctober(13),
		},
		days,
	)
}

func TestWhenAStepOfAScheduleIsDone(t *testing.T) {
	t.Parallel()
	today := casestest.InOctober(15)
	done := map[string]calendar.Date{"": today, "roll": today}
	step := func(stage string, day int, isDone *bool) schedule.DayStep {
		return schedule.DayStep{Stage: stage, Day: casestest.InOctober(day), Done: isDone}
	}
	states := func(steps ...schedule.DayStep) string {
		marks := markDays(schedule.DayPlan{Steps: steps}, done, today)
		return strings.Join(slicex.Map(marks, func(m DayMark) string { return m.State }), " ")
	}
	roll := step("roll", 20, nil)

	assert.Equal(t, "done today", states(step("", 15, nil), step("", 15, nil)), "the first step is the filing")
	assert.Equal(t, "coming", states(step("", 16, nil)), "but not on another day")
	assert.Equal(t, "done", states(step("", 14, nil)), "a day without a stage has passed")
	assert.Equal(t, "done done coming", states(step("", 16, nil), roll, step("", 21, nil)), "a later stage has ended")
	assert.Equal(t, "coming done", states(step("", 16, new(false)), roll), "unless the plan says otherwise")
	assert.Equal(t, "coming done", states(step("vote", 16, nil), roll), "a stage must end itself")
	assert.Equal(t, "done", states(step("vote", 16, new(true))), "the plan says that it has")
	assert.Equal(t, "late done", states(roll, step("vote", 14, nil)), "steps are sorted by day")
}

func TestOnlyAnOpenStepShowsWhatTheLawHasAgainstIt(t *testing.T) {
	t.Parallel()
	plan := schedule.DayPlan{
		Steps: []schedule.DayStep{
			{Key: "roll", Stage: "roll"},
			{Key: "vote", Stage: "vote"},
			{Key: "end", Stage: "end"},
		},
		Findings: []procedure.Finding{
			{Field: "vote", Level: procedure.Warn, Message: "不足二十日"},
			{Field: "roll", Level: procedure.Warn, Message: "公布太晚"},
			{Field: "end", Level: procedure.Fine, Message: "符合规定"},
		},
	}

	marks := markDays(plan, map[string]calendar.Date{"roll": casestest.InOctober(14)}, casestest.InOctober(15))

	assert.Equal(t, []string{"", "不足二十日", ""}, slicex.Map(marks, func(m DayMark) string { return m.Risk }))
}

// noonOf returns noon of a day of October 2026.
func noonOf(day int) time.Time { return casestest.InOctober(day).Start().Add(12 * time.Hour) }
