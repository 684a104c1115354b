package party

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/hook"
)

func TestBrief_OfAChangeShowsWhatIsInForce(t *testing.T) {
	t.Parallel()
	f := Form{Seats: 3, People: []string{"丁一", "于二", "王三", "李四"}, Day: calendar.Date{Year: 2026, Month: 11, Day: 8}}
	for stage, want := range map[string]string{
		Disqualify.Name: "应选委员 3 人，预备人选 4 人",
		MoveDay.Name:    "当前党员大会日期：2026年11月8日（周日）",
	} {
		b, err := brief(t.Context(), hook.Briefing{Stage: stage, Form: encoded(t, f)})
		require.NoError(t, err)
		require.Equal(t, want, b.Headline)
	}
}

func TestBrief_ATieBreakHasNoThreshold(t *testing.T) {
	t.Parallel()
	f := met(35, 34, 33, 30, 25, 25)
	f.Again = []Vote{vote("戊", 20), vote("己", 17)}

	b, err := brief(t.Context(), hook.Briefing{Stage: Approval.Name, Form: encoded(t, f)})
	require.NoError(t, err)
	require.Equal(t, "需 ≥ 24 票", b.Tables[0].BarHead)
	require.Empty(t, b.Tables[1].BarHead)
	require.Nil(t, b.Tables[1].Rows[0].Bar)
}
