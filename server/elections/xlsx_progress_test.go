package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/dayplan"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
)

func TestProgressSheet_AClosedElectionMovesNoCellOfAnOpenOne(t *testing.T) {
	t.Parallel()
	mark := func(title string, day int, state string) dayplan.DayMark {
		step := schedule.DayStep{Key: title, Title: title, Day: calendar.Date{Year: 2026, Month: 11, Day: day}}
		return dayplan.DayMark{DayStep: step, State: state}
	}
	row := func(number string, state procedure.CaseState, marks ...dayplan.DayMark) progressRow {
		r := progressRow{state: string(state)}
		r.Case.Number, r.Case.State = number, state
		r.Line, r.Late = marks, 1
		return r
	}
	cancelled := row("A", procedure.Cancelled, mark("部署", 1, "done"), mark("登记", 2, "done"), mark("投票", 9, "late"))
	short := row("B", procedure.Running, mark("部署", 1, "done"), mark("方案", 3, "done"))
	long := row("C", procedure.Running, mark("部署", 1, "done"), mark("投票", 9, "today"), mark("提名", 20, "late"))

	sheet := buildProgressSheet([]progressRow{cancelled, short, long})

	require.Equal(t, []any{"部署", "投票", "提名", "方案", "投票结果", "说明", "状态", "登记"}, sheet.Heads[4:])
	require.Equal(t, [][]any{
		{"", "B", "", 1, "2026-11-01 已办", "", "", "2026-11-03 已办", "", "", "running", ""},
		{"", "C", "", 1, "2026-11-01 已办", "2026-11-09 今天", "2026-11-20 已过期", "", "", "", "running", ""},
		{"", "A", "", 0, "2026-11-01 已办", "", "", "", "", "", "cancelled", "2026-11-02 已办"},
	}, sheet.Rows)
}
