package table

import (
	"fmt"
	"regexp"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"gongzhi/calendar"
)

// datePattern matches year, month and day in this order, with the usual separators and an optional midnight time.
var datePattern = regexp.MustCompile(`^([0-9]{4})(?:年|[-/.] ?)([0-9]{1,2})(?:月|[-/.] ?)([0-9]{1,2})日?(?:[T ]00?:00(?::00)?(?:\.0+)?)?$`)

// Day parses a date in any of the usual notations. why says in Chinese why it is invalid or ambiguous: 3/4/2026 may be
// in March or in April.
func (c Cell) Day() (day calendar.Date, why string) {
	text := strings.TrimSpace(norm.NFKC.String(c.Whole()))
	if m := datePattern.FindStringSubmatch(text); m != nil {
		text = m[1] + "-" + m[2] + "-" + m[3]
	} else if len(text) == len("20060102") && digits(text) {
		text = text[:4] + "-" + text[4:6] + "-" + text[6:]
	}
	t, err := time.Parse("2006-1-2", text)
	switch {
	case err == nil && calendar.CheckTyped(t.Format(time.DateOnly)) != nil:
		return day, fmt.Sprintf("不在 %d 年至 %d 年之间，请核对年份", calendar.MinTypedYear, calendar.MaxTypedYear)
	case err == nil:
		return calendar.Date{Year: t.Year(), Month: t.Month(), Day: t.Day()}, ""
	case c.Number:
		return day, "以数字存放，看不出是哪一天，请把这一列设为日期格式"
	}
	return day, "看不出是哪一天，请写成 2026-03-02"
}

// periodPattern matches a year, with or without a month.
var periodPattern = regexp.MustCompile(`^([0-9]{4})(?:年|(?:年|[-/.] ?)([0-9]{1,2})月?)?$`)

// Period parses a year or a month, and returns its first and its last day. A month that is stored as a number is not read: 2020.1 may have
// been typed as 2020.10.
func (c Cell) Period() (first, last calendar.Date, ok bool) {
	m := periodPattern.FindStringSubmatch(strings.TrimSpace(norm.NFKC.String(c.Whole())))
	if m == nil || c.Number && m[2] != "" {
		return first, last, false
	}
	month, months := m[2], 1
	if month == "" {
		month, months = "1", 12
	}
	first, why := Cell{Text: m[1] + "-" + month + "-1"}.Day()
	if why != "" {
		return first, last, false
	}
	return first, first.AddMonths(months).AddDays(-1), true
}
