package convention

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

func TestAMeetingFollowsItsNotice(t *testing.T) {
	t.Parallel()
	called := calendar.Date{Year: 2026, Month: 6, Day: 2}
	notice := func(days int, by procedure.Actor) procedure.Event {
		return procedure.NewEvent(procedure.NoticePosted, called.AddDays(days).Start(), by, "",
			procedure.Posted{What: NoticeMeeting, Least: &calendar.Period{N: 10, Unit: calendar.Day}})
	}

	events := []procedure.Event{
		notice(-30, procedure.SystemEngine),
		notice(0, procedure.SystemEngine),
		notice(12, procedure.Actor{User: "operator"}),
	}

	s, err := Fold(events)
	require.NoError(t, err)
	for days, want := range map[int]procedure.Weight{
		-1: procedure.Block,
		0:  procedure.Warn,
		9:  procedure.Warn,
		10: "",
	} {
		found := checkNoticePeriod(called.AddDays(days), s)
		var got procedure.Weight
		for _, f := range found {
			got += f.Level
		}
		require.Equal(t, want, got, "%d days after the notice", days)
	}
}
