package party

import (
	"strings"
	"time"
)

// joinedLayouts are the ways in which offices write when somebody has joined the Party (入党时间).
var joinedLayouts = []string{
	"2006年1月", "2006年1月2日", "2006.1", "2006.1.2", "2006-1", "2006-1-2", "2006/1", "2006/1/2", "200601", "20060102",
}

// formatJoined writes the month of joining as papers do: 1990年6月. A text that is no date stays as it was typed.
func formatJoined(typed string) string {
	compact := strings.Join(strings.Fields(typed), "")
	for _, layout := range joinedLayouts {
		if joined, err := time.Parse(layout, compact); err == nil {
			return joined.Format("2006年1月")
		}
	}
	return typed
}
