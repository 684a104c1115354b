package caseapi

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/spreadsheet"
)

func TestTheLatestReplyIsDatedByItsTrueDay(t *testing.T) {
	t.Parallel()
	noon := time.Date(2026, time.October, 12, 12, 0, 0, 0, calendar.Zone)
	prompt := cases.Reply{At: noon}
	backdated := cases.Reply{At: noon.AddDate(0, 0, 1), HappenedOn: calendar.DateOf(noon).AddDays(-3)}

	sheet := spreadsheet.Worksheet{Rows: make([][]any, 2)}
	addReplyColumns(&sheet, [][]cases.Reply{{backdated}, {prompt, backdated}})

	assert.Equal(t, "2026-10-09", sheet.Rows[0][1])
	assert.Equal(t, "2026-10-12 12:00", sheet.Rows[1][1])
}
