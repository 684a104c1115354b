package calendar

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
)

// Calendar determines which days are working days. It is immutable: loading a year gives a new Calendar. It is safe for
// concurrent use.
//
// A year without a table is provisional: Monday to Friday minus the statutory days of fixed date (1 January, 1–2 May,
// 1–3 October). The lunar statutory days (春节、 清明、端午、中秋) and all adjusted breaks of such a year are unknown
// and are counted as ordinary days; nothing is invented. WithFestivals adds the lunar statutory days.
type Calendar struct {
	tables  map[int]YearTable
	off     map[Date]string // label for the ledger
	work    map[Date]bool
	version string

	festivals bool // see WithFestivals
}

// fixedStatutoryDays lists the statutory days (法定休假日) whose date is the same each year
// (全国年节及纪念日放假办法, revision of 2024).
var fixedStatutoryDays = [...]struct {
	month time.Month
	day   int
	name  string
}{
	{month: time.January, day: 1, name: "元旦"},
	{month: time.May, day: 1, name: "劳动节"},
	{month: time.May, day: 2, name: "劳动节"},
	{month: time.October, day: 1, name: "国庆节"},
	{month: time.October, day: 2, name: "国庆节"},
	{month: time.October, day: 3, name: "国庆节"},
}

// New returns a Calendar of the given tables. It refuses an invalid table and a year given twice. Without any table
// every year is provisional.
//
// Unlike YearTable.Validate, it does not require the lunar and solar festivals: a stored calendar must load even if it
// is incomplete. Validate a table before it is stored.
func New(tables ...YearTable) (*Calendar, error) {
	c := &Calendar{tables: map[int]YearTable{}, off: map[Date]string{}, work: map[Date]bool{}}
	for _, t := range tables {
		if err := t.validateWith(t.checkFixedDays); err != nil {
			return nil, err
		}
		if c.Loaded(t.Year) {
			return nil, newError(CodeTableTwice, "%d 年的节假日数据重复", t.Year)
		}
		c.addTable(t.clone())
	}

	version, err := c.computeVersion()
	if err != nil {
		return nil, err
	}
	c.version = version
	return c, nil
}

func (c *Calendar) addTable(t YearTable) {
	c.tables[t.Year] = t
	for _, d := range t.Off {
		c.off[d] = "放假"
	}
	for _, h := range t.Holidays {
		for d := h.From; !d.After(h.Through); d = d.AddDays(1) {
			c.off[d] = h.label()
		}
	}
	for _, d := range t.Work {
		c.work[d] = true
	}
}

// With returns a new Calendar that also holds t, in place of any table of the same year. It refuses what New refuses.
func (c *Calendar) With(t YearTable) (*Calendar, error) {
	tables := []YearTable{t}
	for year, old := range c.tables {
		if year != t.Year {
			tables = append(tables, old)
		}
	}

	next, err := New(tables...)
	if err != nil {
		return nil, err
	}
	return next.WithFestivals(c.festivals), nil
}

// WithFestivals returns a Calendar of the same tables and the same Version. If off is true, 春节, 清明节, 端午节 and
// 中秋节 are days off in its years without a table, from 2008 to 2060. Such a year then has all 13 statutory days of
// 全国年节及纪念日放假办法, art. 2 (国务院令第795号, in force since 1 January 2025). The weekday that replaces a
// statutory day on a weekend (补假, art. 6) stays a working day, because only the year's notice says which day it is.
func (c *Calendar) WithFestivals(off bool) *Calendar {
	next := *c
	next.festivals = off
	return &next
}

// Years returns the loaded tables in order of the year. They are copies.
func (c *Calendar) Years() []YearTable {
	years := make([]YearTable, 0, len(c.tables))
	for _, t := range c.tables {
		years = append(years, t.clone())
	}
	slices.SortFunc(years, func(a, b YearTable) int { return a.Year - b.Year })
	return years
}

// Loaded reports whether the official table of the year is present.
func (c *Calendar) Loaded(year int) bool {
	_, ok := c.tables[year]
	return ok
}

// Version identifies the loaded tables by their own versions and a digest of their contents. It is the same
// on every machine.
func (c *Calendar) Version() string { return c.version }

func (c *Calendar) computeVersion() (string, error) {
	years := c.Years()
	raw, err := json.Marshal(years)
	if err != nil {
		return "", fmt.Errorf("calendar: digest: %w", err)
	}
	names := make([]string, 0, len(years))
	for _, t := range years {
		names = append(names, t.Version)
	}
	sum := sha256.Sum256(raw)
	return strings.Join(names, "+") + "@" + hex.EncodeToString(sum[:6]), nil
}

// IsWorkday reports whether d is a working day (工作日), which includes weekend days that are worked to
// make up for a holiday.
func (c *Calendar) IsWorkday(d Date) bool {
	if _, off := c.off[d]; off {
		return false
	}
	if c.work[d] {
		return true
	}
	return !isWeekend(d) && (c.Loaded(d.Year) || c.statutoryName(d) == "")
}

// DayOff returns, in Chinese, why d is a day off (休息日): 周末, 国庆节放假（调休）. It is empty for a working day.
func (c *Calendar) DayOff(d Date) string {
	if c.IsWorkday(d) {
		return ""
	}
	return c.describeDay(d)
}

// describeDay returns the ledger's Chinese note on d: day off, make-up working day, or year not loaded. It is ""
// for a normal weekday.
func (c *Calendar) describeDay(d Date) string {
	if label, off := c.off[d]; off {
		return label
	}

	why, forecast := "", ""
	if c.work[d] {
		why = "补班计入"
	} else if isWeekend(d) {
		why = "周末"
	}

	if !c.Loaded(d.Year) {
		forecast = fmt.Sprintf("%d年安排未载入，暂按推算", d.Year)
		if name := c.statutoryName(d); name != "" {
			why = name + "放假"
		}
	}

	return joinNotes(why, forecast)
}

// statutoryName returns the name of the statutory holiday that c assumes on d if its year has no table, or "".
func (c *Calendar) statutoryName(d Date) string {
	for _, s := range fixedStatutoryDays {
		if d.Month == s.month && d.Day == s.day {
			return s.name
		}
	}
	if c.festivals {
		return statutoryNames()[d]
	}
	return ""
}

func joinNotes(a, b string) string {
	switch {
	case a == "":
		return b
	case b == "":
		return a
	}
	return a + "；" + b
}

func isWeekend(d Date) bool {
	w := d.Weekday()
	return w == time.Saturday || w == time.Sunday
}

// maxWorkdayCount bounds the loop of AddWorkdays.
const maxWorkdayCount = 36_500

// AddWorkdays returns the n-th working day after d, or before d when n is negative. d itself is not counted; for n = 0
// the result is d. provisional is true when the result depends on a year whose table is not loaded. n is limited to
// ±36,500 and d to the years 1 to 9999; a day outside gives the zero Date.
func (c *Calendar) AddWorkdays(d Date, n int) (day Date, provisional bool) {
	if !d.Valid() {
		return Date{}, false
	}

	step := 1
	if n < 0 {
		step = -1
	}

	for left := min(max(n, -maxWorkdayCount), maxWorkdayCount); left != 0; {
		d = d.AddDays(step)
		provisional = provisional || !c.Loaded(d.Year)
		if c.IsWorkday(d) {
			left -= step
		}
	}

	return d, provisional
}

// WorkdaysBetween returns the number of working days later than after, up to and including through. It is 0 when
// through is not later, or when a day is outside the years 1 to 9999.
func (c *Calendar) WorkdaysBetween(after, through Date) int {
	if !after.Valid() || !through.Valid() {
		return 0
	}
	n := 0
	for d := after.AddDays(1); !d.After(through); d = d.AddDays(1) {
		if c.IsWorkday(d) {
			n++
		}
	}
	return n
}
