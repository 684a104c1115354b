package electorate

import (
	"strings"

	"gongzhi/calendar"
)

// since reads the day from which somebody has lived or worked in the community. A month or a year is enough if all of its days agree on
// whether that makes the required months by the election day.
func (r *reader) since(d *draft, col, months int) calendar.Date {
	cell := d.row.Cells[col]
	first, last, ok := cell.Period()
	if !ok {
		return r.day(d, col)
	}
	if first.AddMonths(months).After(r.Day) != last.AddMonths(months).After(r.Day) {
		r.blame(d, col, cell.Text, "到选举日是否满 %d 个月，要看是哪一天：请写成 2026-03-02", months)
	}
	return last
}

// sinceText returns what since has read, as precisely as it was written.
func sinceText(d *draft, col int, day calendar.Date) string {
	cell := d.row.Cells[col]
	if _, _, ok := cell.Period(); ok {
		return strings.TrimSpace(cell.Whole())
	}
	return day.Long()
}
