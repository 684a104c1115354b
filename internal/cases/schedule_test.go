package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

func TestDaysAreMarked(t *testing.T) {
	t.Parallel()
	at := func(day string) calendar.Date { d, err := calendar.ParseDate(day); require.NoError(t, err); return d }
	step := func(stage, day string) procedure.DayStep {
		return procedure.DayStep{Key: stage + day, Stage: stage, Day: at(day)}
	}

	steps := []procedure.DayStep{
		step("audit", "2026-10-08"),
		step("", "2026-10-09"),
		step("committee", "2026-10-13"),
		step("method", "2026-10-16"),
		step("roll", "2026-10-17"),
		step("", "2026-10-18"),
		step("final", "2026-10-19"),
	}

	states := map[string]string{}
	for _, m := range markDays(procedure.DayPlan{Steps: steps}, map[string]calendar.Date{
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
