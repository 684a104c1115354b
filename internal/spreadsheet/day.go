package spreadsheet

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/rules/pattern"
)

// datePattern matches year, month and day in this order, with the usual separators and an optional midnight time.
var datePattern = regexp.MustCompile(
	`^([0-9]{4})(?:年|[-/.] ?)([0-9]{1,2})(?:月|[-/.] ?)([0-9]{1,2})[日号]?(?:[T ]00?:00(?::00)?(?:\.0+)?)?$`,
)

var (
	// deadlineWords is what stands around the day by which, or until which, something holds.
	deadlineWords  = pattern.MustCompile(`^(不晚于|不迟于|截至|截止|至)|([之以]?前(完成)?|为?止|起)$`)
	dayWithoutYear = regexp.MustCompile(`^[0-9]{1,2}月[0-9]{1,2}[日号]?$`)
)

// Day parses a date that begins with the year. It ignores words such as 截止 and 前, and reads 2026年3月底 as that
// month's last day. why says in Chinese why the date is invalid or ambiguous: 3/4/2026 may be in March or in April.
func (c Cell) Day() (day calendar.Date, why string) {
	text := strings.TrimSpace(deadlineWords.ReplaceAllString(foldWidth(c.Whole()), ""))
	if month, ok := strings.CutSuffix(strings.Replace(text, "月末", "月底", 1), "底"); ok {
		_, last, why := Cell{Text: month}.Span()
		return last, why
	}
	if c.Month && strings.HasSuffix(text, "-01") { // typed as a month
		return day, "仅有年月，请填写完整日期，格式如 2026-03-02"
	}

	if m := datePattern.FindStringSubmatch(text); m != nil {
		text = m[1] + "-" + m[2] + "-" + m[3]
	} else if len(text) == len("20060102") && isDigits(text) {
		text = text[:4] + "-" + text[4:6] + "-" + text[6:]
	}

	t, err := time.Parse("2006-1-2", text)
	switch {
	case err == nil && calendar.CheckTyped(t.Format(time.DateOnly)) != nil:
		return day, fmt.Sprintf("不在 %d 年至 %d 年之间，请核对年份", calendar.MinTypedYear, calendar.MaxTypedYear)
	case err == nil:
		return calendar.Date{Year: t.Year(), Month: t.Month(), Day: t.Day()}, ""
	case dayWithoutYear.MatchString(text):
		return day, "未填写年份，格式如 2026-03-02"
	case c.Number:
		return day, "为数字格式，无法识别日期，请将该列设为日期格式"
	}

	return day, "无法识别日期，格式如 2026-03-02"
}

// dayOfSerial returns the day that a spreadsheet stores as this number, from 1957 to 2099, or "". A lower one may be a
// year and a month.
func dayOfSerial(text string) string {
	if len(text) != len("46085") {
		return ""
	}
	days, err := strconv.Atoi(text)
	if err != nil || days < 21000 || days > 73050 {
		return ""
	}
	return time.Date(1899, 12, 30+days, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
}

// periodPattern matches a year, with or without a month. A year of two digits needs the word 年.
var periodPattern = regexp.MustCompile(
	`^(?:([0-9]{4})(?:年|(?:年|[-/.] ?)([0-9]{1,2})月?份?|([01][0-9]))?|([0-9]{2})年([0-9]{1,2})月)$`,
)

// Span parses a day, a month or a year, and returns the first and the last day that it may mean, or in Chinese why
// it is invalid. An ambiguous text spans all readings: 2020.1 may have been typed as 2020.10, and 20年1月 may lie
// in either century.
func (c Cell) Span() (first, last calendar.Date, why string) {
	text := strings.TrimSpace(foldWidth(c.Whole()))
	if c.Month && len(text) == len(time.DateOnly) {
		text = text[:len("2006-01")]
	}
	m := periodPattern.FindStringSubmatch(text)
	if m == nil {
		first, why = c.Day()
		return first, first, why
	}

	year := m[1]
	lastYear := m[1]
	month := m[2] + m[3] + m[5]

	if m[4] != "" {
		year, lastYear = "19"+m[4], "19"+m[4]
		if m[4] < "40" {
			lastYear = "20" + m[4]
		}
	}

	lastMonth := month
	switch {
	case month == "":
		month, lastMonth = "1", "12"
	case strings.HasSuffix(text, ".1"):
		lastMonth = "10"
	}

	if first, why = (Cell{Text: year + "-" + month + "-1"}).Day(); why == "" {
		last, why = Cell{Text: lastYear + "-" + lastMonth + "-1"}.Day()
	}
	if why != "" {
		return calendar.Date{}, calendar.Date{}, why
	}

	return first, last.AddMonths(1).AddDays(-1), ""
}
