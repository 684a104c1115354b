package procedure

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
)

func TestNoLineHasAPeriodThatEndsBeforeItBegins(t *testing.T) {
	t.Parallel()
	today := calendar.Date{Year: 2026, Month: 3, Day: 20}
	at := today.Start().Add(10 * time.Hour)
	for last, isOver := range map[calendar.Date]bool{today.AddDays(-1): true, today: false} {
		end := last.End()
		for kind, payload := range map[EventType]any{
			ClockStarted: Clocked{Title: "付款", Deadline: calendar.Deadline{Anchor: at, Day: last, Due: end}},
			TaskOpened:   Opened{Does: "付款", Due: &end},
			WaitOpened:   Waiting{For: "履约", Until: &end},
			NoticePosted: Posted{Title: "合同公告", Until: last.String()},
		} {
			data, err := json.Marshal(payload)
			require.NoError(t, err)
			text, _ := EventText(Event{Type: kind, At: at, Actor: SystemEngine, Data: data})
			if isOver {
				require.Contains(t, text, "届满", kind)
				require.NotContains(t, text, "至", kind)
			} else {
				require.NotContains(t, text, "届满", kind)
			}
		}
	}
}
