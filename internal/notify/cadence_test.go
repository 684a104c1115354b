package notify

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/domain/awaited"
)

func TestARequestAtShortNoticeServesAsTheWarning(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		request Message
		want    bool
	}{
		"seven working days": {Message{Kind: Opened, Day: "2026-09-10"}, true},
		"eight working days": {Message{Kind: Opened, Day: "2026-09-11"}, false},
		"handed on":          {Message{Kind: Moved, Day: "2026-09-03"}, true},
		"in hours":           {Message{Kind: Opened, Day: "2026-09-03 12:00"}, false},
		"a legal day":        {Message{Kind: Opened, Day: "2026-09-03", LegalDay: true}, false},
		"an emergency":       {Message{Kind: Opened, Day: "2026-09-03", Emergency: true}, false},
	} {
		c.request.At = calendar.Date{Year: 2026, Month: 9, Day: 1}.Start()
		require.Equal(t, c.want, c.request.servesAsWarning(calendar.Official()), name)
	}
}

func TestDigestsAfterADeadlineOnFriday(t *testing.T) {
	t.Parallel()
	cal := calendar.Official()
	friday := calendar.Date{Year: 2026, Month: 11, Day: 6}
	for pressing, want := range map[bool][]int{false: {10, 11, 12, 16}, true: {9, 10, 11, 12, 13, 16, 17}} {
		item := awaited.Item{Day: friday, Due: friday.End(), Deadline: true, Pressing: pressing}
		var days []int
		for day := friday; day.Day <= 17; day, _ = cal.AddWorkdays(day, 1) {
			m := DigestInput{Now: DigestTime(day), Calendar: cal}
			if m.needsDigest(item) {
				days = append(days, day.Day)
			}
		}
		require.Equal(t, want, days)
	}
}
