package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func TestThePlanCountsFromTheRealDayOfAResult(t *testing.T) {
	t.Parallel()
	var s State
	s.Answers = []procedure.TaskAnswer{{
		Moment:   procedure.Moment{Typed: day(t, "2026-12-07").Start()},
		Answered: procedure.Answered{Stage: Result, Happened: &procedure.Happened{Day: day(t, "2026-12-01")}},
	}}
	resultDay := func(ended string) string {
		return s.realDays(map[string]calendar.Date{Result: day(t, ended)})[Result].String()
	}

	require.Equal(t, "2026-12-01", resultDay("2026-12-07"))
	require.Equal(t, "2026-12-20", resultDay("2026-12-20"), "a later round has ended without that answer")
}
