package notify_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
)

func TestOvertakenRemindersAreNotTold(t *testing.T) {
	t.Parallel()
	at := func(day, hour int) time.Time {
		return time.Date(2026, time.September, day, hour, 0, 0, 0, calendar.Zone)
	}
	for _, c := range []struct {
		due  string
		now  time.Time
		want []notify.Kind
	}{
		{"2026-09-10", at(9, 23), []notify.Kind{notify.Early, notify.Yellow, notify.Due, notify.Red}},
		{"2026-09-10", at(10, 9), []notify.Kind{notify.Due, notify.Red}},
		{"2026-09-10", at(15, 9), []notify.Kind{notify.Red}},
		{"2026-09-10 12:00", at(10, 11), []notify.Kind{notify.Early, notify.Yellow, notify.Due, notify.Red}},
		{"2026-09-10 12:00", at(10, 13), []notify.Kind{notify.Red}},
	} {
		var told []notify.Kind
		for _, kind := range []notify.Kind{notify.Early, notify.Yellow, notify.Due, notify.Red} {
			m := notify.Message{Kind: kind, Day: c.due, At: at(8, 9)}
			if len(notify.FanOut(m, notify.Person{User: "li"}, notify.Choice{}, notify.Route{}, notify.Letter{}, notify.Tick{Case: c.now})) > 0 {
				told = append(told, kind)
			}
		}
		require.Equal(t, c.want, told, "due %s, at %s", c.due, c.now)
	}
}
