package wording

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func TestNoLineHasAPeriodThatEndsBeforeItBegins(t *testing.T) {
	t.Parallel()
	today := calendar.Date{Year: 2026, Month: 3, Day: 20}
	at := today.Start().Add(10 * time.Hour)
	for last, isOver := range map[calendar.Date]bool{today.AddDays(-1): true, today: false} {
		end := last.End()
		for kind, payload := range map[procedure.EventType]any{
			procedure.ClockStarted: procedure.Clocked{
				Title:    "付款",
				Deadline: calendar.Deadline{Anchor: at, Day: last, Due: end},
			},
			procedure.TaskOpened:   procedure.Opened{Does: "付款", Due: &end},
			procedure.WaitOpened:   procedure.Waiting{For: "履约", Until: &end},
			procedure.NoticePosted: procedure.Posted{Title: "合同公告", Until: last.String()},
		} {
			data, err := json.Marshal(payload)
			require.NoError(t, err)
			text, _ := EventText(procedure.Event{Type: kind, At: at, Actor: procedure.SystemEngine, Data: data})
			if isOver {
				require.Contains(t, text, "届满", kind)
				require.NotContains(t, text, "至", kind)
			} else {
				require.NotContains(t, text, "届满", kind)
			}
		}
	}
}
