package notify

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/domain/awaited"
	"gongzhi/internal/record"
)

func TestADigestHidesTheTitleOfAConfinedCase(t *testing.T) {
	t.Parallel()
	for confined, title := range map[bool]string{false: "丁一请病假", true: "请假"} {
		m := DigestInput{Cases: map[string]record.Case{"QJ-1": {Title: "丁一请病假", KindName: "请假", Confined: confined}}}
		require.Equal(t, title, m.lineOf(awaited.Item{Case: "QJ-1"}).Title)
	}
}

func TestOnlyPressingItemsAreRemindedDailyAfterAWeek(t *testing.T) {
	t.Parallel()
	wednesday := time.Date(2026, time.November, 18, 9, 0, 0, 0, calendar.Zone)
	m := DigestInput{Now: wednesday, Calendar: calendar.Official()}
	for _, c := range []struct {
		daysLate           int
		pressing, reminded bool
	}{{2, false, true}, {15, false, false}, {15, true, true}} {
		item := awaited.Item{Day: calendar.DateOf(wednesday).AddDays(-c.daysLate), Pressing: c.pressing}
		require.Equal(t, c.reminded, m.needsDigest(item), "%+v", c)
	}
}
