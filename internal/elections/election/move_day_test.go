package election

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// stubRecords is a case with some events and no imported roll.
type stubRecords struct {
	Records
	events []procedure.Event
}

func (r stubRecords) Events(context.Context, string, int64, int) ([]procedure.Event, error) {
	return r.events, nil
}

func (stubRecords) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

func (stubRecords) Mentioning(context.Context, string, ...procedure.Kind) ([]procedure.Filed, error) {
	return nil, nil
}

func (stubRecords) VotersOn(context.Context, string) (int64, error) { return 0, nil }

func TestWhoMovesTheDaySignsItsNotice(t *testing.T) {
	t.Parallel()
	f := Form{Community: "0201", Term: 7, Day: day(t, "2026-11-29"), Chooser: Representatives}.InTodaysSteps()
	for _, tc := range []struct {
		decider       int64
		stage, signed string
	}{
		{StreetDecides, MoveDay.Name, "望潮街道换届选举工作指导小组"},
		{OrganisersDecide, MoveDay.Name, "潮声社区居民选举委员会"},
		{OrganisersDecide, NewDay.Name, "望潮街道换届选举工作指导小组"}, // after a failed vote it is always the street
	} {
		figures := pack(t).Values()
		figures[DeciderFigure] = tc.decider
		facts, err := f.Facts(rules.District{}, calendar.Official(), "潮声社区", "望潮街道")
		require.NoError(t, err)
		who := procedure.Filer{Case: "XW-XJ-2026-001", Stage: tc.stage}
		facts, err = f.Replan(t.Context(), stubRecords{events: record(t, f, figures)}, who,
			day(t, "2026-09-24").Start(), facts)
		require.NoError(t, err)
		require.Equal(t, tc.signed, facts.Notice(NoticeNewDay).Signed)
	}
}

// The scheme of a by-election still chooses the day. At a later stage only an amendment moves it.
func TestReview_SaysHowToGetAnotherDay(t *testing.T) {
	t.Parallel()
	f := Form{Community: "0201", Term: 7, Day: day(t, "2026-09-25"), Partial: true}.InTodaysSteps()
	for stage, want := range map[string]string{SchemeStage: "请另选投票日", Nominees.Name: "变更选举日"} {
		check, err := f.CheckStage(
			t.Context(),
			stubRecords{events: record(t, f, pack(t).Values())},
			procedure.Filer{Stage: stage},
			day(t, "2026-09-24").Start(),
		)
		require.NoError(t, err)
		require.Contains(t, fmt.Sprint(check.Findings), want)
	}
}
