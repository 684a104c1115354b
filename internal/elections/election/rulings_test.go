package election

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// endingTerm is the record of an election planned for 22 November, whose outgoing committee sits until the 30th.
type endingTerm struct{ Records }

func (endingTerm) TermEnds(context.Context, string) (calendar.Date, error) {
	return calendar.ParseDate("2026-11-30")
}

func (endingTerm) Filed(context.Context, string) (*procedure.Filed, error) {
	return &procedure.Filed{Form: []byte(`{"day":"2026-11-22"}`)}, nil
}

func TestWithinTerm_OnlyTheLocalLawRefusesADayAfterTheTerm(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		day, stage string
		forbidden  int64
		want       procedure.Weight
	}{
		{"2026-11-30", MoveDay.Name, 1, ""},
		{"2026-12-01", MoveDay.Name, 1, procedure.Block},
		{"2026-12-01", MoveDay.Name, 0, procedure.Warn},
		{"2026-12-01", NewDay.Name, 1, ""}, // a vote has failed: the law itself asks for another
	} {
		day, err := calendar.ParseDate(row.day)
		require.NoError(t, err)
		ch := checker{form: Form{Day: day}, figures: map[string]int64{LateFigure: row.forbidden}}
		if consult := rulesByStage[row.stage].consult; consult != nil {
			require.NoError(t, consult(&ch, t.Context(), endingTerm{}, nil))
		}
		var got procedure.Weight
		for _, f := range ch.Findings {
			got = f.Level
		}
		require.Equal(t, row.want, got, row)
	}
}
