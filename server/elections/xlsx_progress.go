package elections

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/cases/dayplan"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
)

// This file builds the export's sheet 进度, which has a row for each election and a column for each step.

// progressRow is an election in the sheet 进度.
type progressRow struct {
	ElectionRow
	state string // the name of the case's state
}

var dayStates = map[string]string{
	"done":     " 已办",
	"late":     " 已过期",
	"today":    " 今天",
	dayFailed:  " 没有成立",
	daySkipped: " 不需要",
	dayRunning: " 进行中",
	dayHeld:    " 等投票结果",
}

// buildProgressSheet lists the open elections, and then the closed ones. Programs read the sheet by position, so a
// closed election moves no cell of an open one: the steps that only closed elections have are the last columns.
func buildProgressSheet(rows []progressRow) spreadsheet.Worksheet {
	open := slicex.Filter(rows, func(r progressRow) bool { return r.Case.State.Open() })
	closed := slicex.Filter(rows, func(r progressRow) bool { return !r.Case.State.Open() })
	steps := listFurtherSteps(open, nil)
	further := listFurtherSteps(closed, steps)

	sheet := spreadsheet.Worksheet{Name: "进度"}
	addColumn := func(head string, width float64) {
		sheet.Heads = append(sheet.Heads, head)
		sheet.Texts = append(sheet.Texts, width)
	}
	addColumn("选举", 36)
	addColumn("编号", 16)
	addColumn("选举日", 12)
	addColumn("已过期（项）", 9)
	for _, step := range steps {
		addColumn(step.Title, 16)
	}
	addColumn("投票结果", 28)
	addColumn("说明", 60)
	addColumn("状态", 12)
	for _, step := range further {
		addColumn(step.Title, 16)
	}

	for _, row := range slices.Concat(open, closed) {
		sheet.Rows = append(sheet.Rows, row.cells(steps, further))
	}
	return sheet
}

// listFurtherSteps returns the steps of some elections that are not among known, each once. Those of the longest
// schedule come first.
func listFurtherSteps(rows []progressRow, known []dayplan.DayMark) (further []dayplan.DayMark) {
	if len(rows) == 0 {
		return nil
	}

	longest := slices.MaxFunc(rows, func(a, b progressRow) int { return cmp.Compare(len(a.Line), len(b.Line)) })
	for _, row := range slices.Concat([]progressRow{longest}, rows) {
		for _, step := range row.Line {
			isSame := func(other dayplan.DayMark) bool { return other.Key == step.Key }
			if !slices.ContainsFunc(known, isSame) && !slices.ContainsFunc(further, isSame) {
				further = append(further, step)
			}
		}
	}
	return further
}

// cells returns the election's row, with a cell for each of steps and of further. Nothing is overdue in a closed
// election.
func (r progressRow) cells(steps, further []dayplan.DayMark) []any {
	late := r.Late
	if !r.Case.State.Open() {
		late = 0
	}

	describe := func(step dayplan.DayMark) any { return r.describeStep(step.Key) }
	return slices.Concat(
		[]any{r.Case.Title, r.Case.Number, r.Day, late},
		slicex.Map(steps, describe),
		r.outcomeCells(),
		[]any{r.state},
		slicex.Map(further, describe),
	)
}

// describeStep returns a step's day and state. It is empty if the election has no such step, or closed before it.
func (r progressRow) describeStep(key string) string {
	mark := slicex.First(r.Line, func(m dayplan.DayMark) bool { return m.Key == key })
	isSettled := slices.Contains([]string{"done", dayFailed, daySkipped}, mark.State)
	if !r.Case.State.Open() && !isSettled {
		return ""
	}
	return mark.Day.String() + dayStates[mark.State]
}

// outcomeCells returns two cells: the outcome, and what has been decided about stations or ruled on the election.
func (r ElectionRow) outcomeCells() []any {
	label, notes := "", strings.Join(r.Boxes, "")
	if r.Outcome != nil {
		label = r.Outcome.Label
	}
	for _, ruling := range r.Rulings {
		notes += ruling.Text
	}
	return []any{label, notes}
}
