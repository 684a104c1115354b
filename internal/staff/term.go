package staff

import (
	"regexp"
	"strings"

	"gongzhi/internal/spreadsheet"
)

// termPattern has two days or months in one text: 2026.1-2027.12.
var termPattern = regexp.MustCompile(`^([0-9]{4}.*?)\s*(?:[-~—–至到]+\s*([0-9]{4}.*)|[-~—–]*至?今)$`)

// splitTerm moves a term of office written in one cell, such as 2026.1-2027.12, into the row's from and to cells. It
// rejects an unreadable term.
func splitTerm(row *spreadsheet.Row) {
	text := row.Text(postTerm)
	switch m := termPattern.FindStringSubmatch(text); {
	case text == "" || text == "长期" || row.Text(postTo) != "":
	case m == nil:
		row.Reject(postTerm, "无法识别起止日期，格式如 2026-09-01至2031-08-31")
	default:
		row.SetCell(postFrom, spreadsheet.Cell{Text: m[1]})
		row.SetCell(postTo, spreadsheet.Cell{Text: m[2]})
		row.SetCell(postTerm, spreadsheet.Cell{})
	}
}

// readTermDay rewrites a term's start or end cell as a date and returns it, or "" if the cell is empty or open-ended. A
// month means its first day in the start column and its last day in the end column. An unreadable cell gives "", and
// rejects the row unless it is a start in an earlier year.
func (r *reader) readTermDay(row *spreadsheet.Row, column int) string {
	if text := row.Cell(column).Text; text == "" || (column == postTo && (text == "长期" || text == "至今")) {
		return ""
	}

	day, last, why := row.Cell(column).Span()
	if cell := row.Cell(column); !cell.Number && strings.HasSuffix(cell.Text, ".1") && why == "" && day != last {
		last = day.AddMonths(1).AddDays(-1) // as a text it has lost no zero
	}
	if why == "" && day.AddMonths(1).Before(last) {
		why = "无法识别月份，格式如 2026-03-02"
	}

	if why != "" && column == postFrom && r.isInEarlierYear(row.Cell(column).Text) {
		return "" // the post holds from today either way
	}
	if why != "" {
		row.Reject(column, "%s", why)
		return ""
	}

	if column == postTo {
		day = last
	}
	row.SetCell(column, spreadsheet.Cell{Text: day.String()})
	return day.String()
}

var leadingYear = regexp.MustCompile(`^(19|20)[0-9]{2}(\D|$)`)

// isInEarlierYear reports whether a text begins with a year before the current one.
func (r *reader) isInEarlierYear(text string) bool {
	return leadingYear.MatchString(text) && text[:4] < r.known.Today[:4]
}

// hasLeft leaves out a row whose day of leaving (离任时间) has passed, and reports whether it has done so. A day in the
// future ends the term.
func (r *reader) hasLeft(row *placedRow) bool {
	cell := row.Cell(postLeft)
	_, last, why := cell.Span()
	switch {
	case stillServes.MatchString(cell.Text):
	case why == "" && last.String() < r.known.Today, r.isInEarlierYear(cell.Text):
		row.LeaveOut("已离任。如仍在任，请清空本行的离任时间")
		return true
	case why != "":
		row.Doubt(postLeft, "无法识别日期，按在任导入。如已离任，请取消勾选本行")
	case row.Text(postTo)+row.Text(postTerm) == "":
		row.SetCell(postTo, spreadsheet.Cell{Text: last.String()})
	}
	return false
}

var stillServes = whole(`[-—–/／无]*|至今|在任|现任|在职|长期`)
