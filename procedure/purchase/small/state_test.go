package small

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

func TestFoldVoidsReplacedDisplays(t *testing.T) {
	t.Parallel()
	day := calendar.Date{Year: 2026, Month: 9, Day: 24}
	event := func(kind procedure.EventType, payload any) procedure.Event {
		return procedure.NewEvent(kind, day.Start(), procedure.SystemEngine, "", payload)
	}
	posted := func(id, what string) procedure.Event {
		return event(procedure.NoticePosted, procedure.Posted{Notice: id, What: what})
	}

	s, err := Fold([]procedure.Event{
		posted("first", NoticeChoice),
		event(procedure.StageEntered, procedure.Entered{Stage: Signing.Name}),
		event(procedure.StageEntered, procedure.Entered{Stage: Revision.Name}),
		posted("second", NoticeChoice), posted("overrun", NoticeOverrun), posted("another", NoticeOverrun),
	})
	require.NoError(t, err)
	require.Len(t, s.Void, 2)
	require.Contains(t, s.Void["first"], "重新报批")
	require.Contains(t, s.Void["overrun"], "实际金额有变")
	require.Zero(t, s.SignableFrom)
}
