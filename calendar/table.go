package calendar

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"
	"time"
)

// YearTable is the official arrangement of one year (节假日安排): the days off and
// the weekend days that are worked instead (补班), with the notice they come from.
//
// A notice can touch the last days of the previous December. Such a change belongs
// into a new version of the previous year's table.
type YearTable struct {
	Year    int    `json:"year"`
	Source  string `json:"source"`  // the notice, in Chinese, with its number or date
	Version string `json:"version"` // the version of this transcription, such as 2026-1
	Off     []Date `json:"off"`
	Work    []Date `json:"work"`
	// Holidays name the breaks for the ledger; they do not change any count.
	Holidays []Holiday `json:"holidays,omitempty"`
}

// Holiday names one break of a YearTable, such as 国庆节.
type Holiday struct {
	Name     string `json:"name"`
	From     Date   `json:"from"`
	Through  Date   `json:"through"`            // inclusive
	Adjusted bool   `json:"adjusted,omitempty"` // 调休: other days are worked for it
}

// label returns the note that a deadline's ledger shows for a day of this holiday, such as 国庆节放假（调休）.
func (h Holiday) label() string {
	if h.Adjusted {
		return h.Name + "放假（调休）"
	}
	return h.Name + "放假"
}

const (
	maxTableBytes = 64 << 10
	firstYear     = 1900
	lastYear      = 2300
	// minWorkdays refuses a table that can only be a mistake: real years have about 248 working days.
	minWorkdays = 200
)

// ParseYear decodes and validates a YearTable. It refuses JSON with trailing text, or with an unknown, repeated or
// wrongly cased key.
func ParseYear(data []byte) (YearTable, error) {
	t, err := decodeTable(data)
	if err != nil {
		return YearTable{}, err
	}
	return t, t.Validate()
}

// decodeTable decodes strict JSON without validating the table.
func decodeTable(data []byte) (YearTable, error) {
	if len(data) > maxTableBytes {
		return YearTable{}, newError(CodeTableSyntax, "节假日数据过大：%d 字节，最多 %d 字节", len(data), maxTableBytes)
	}
	if err := checkFields(data); err != nil {
		return YearTable{}, err
	}

	var t YearTable
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.DisallowUnknownFields()

	if err := dec.Decode(&t); err != nil {
		var own *Error
		switch {
		case errors.As(err, &own):
			return YearTable{}, own
		case strings.HasPrefix(err.Error(), "json: unknown field"):
			return YearTable{}, newError(CodeTableUnknown, "节假日数据含有位置有误的字段：%s",
				strings.TrimPrefix(err.Error(), "json: unknown field "))
		}
		return YearTable{}, newError(CodeTableSyntax, "节假日数据不是有效的 JSON:%v", err)
	}

	if _, err := dec.Token(); err != io.EOF {
		return YearTable{}, newError(CodeTableSyntax, "节假日数据之后还有多余内容")
	}
	return t, nil
}

var tableFields = []string{
	"year", "source", "version", "off", "work", "holidays", "name", "from", "through", "adjusted",
}

// checkFields refuses invalid JSON, an unknown key, and what the decoder would accept: a repeated key, and a key in
// another letter case (Off for off).
func checkFields(data []byte) error {
	type frame struct {
		object bool
		key    bool // the next token is a key
		seen   map[string]bool
	}

	var stack []*frame
	valueDone := func() {
		if n := len(stack); n > 0 && stack[n-1].object {
			stack[n-1].key = true
		}
	}

	dec := json.NewDecoder(bytes.NewReader(data))
	for {
		token, err := dec.Token()
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return newError(CodeTableSyntax, "节假日数据不是有效的 JSON:%v", err)
		}

		switch v := token.(type) {
		case json.Delim:
			switch v {
			case '{', '[':
				stack = append(stack, &frame{object: v == '{', key: v == '{', seen: map[string]bool{}})
			default:
				stack = stack[:len(stack)-1]
				valueDone()
			}
		case string:
			top := len(stack) - 1
			if top < 0 || !stack[top].key {
				valueDone()
				continue
			}
			if !slices.Contains(tableFields, v) {
				return newError(CodeTableUnknown, "节假日数据含有未知字段 %.40q", v)
			}
			if stack[top].seen[v] {
				return newError(CodeTableDuplicate, "节假日数据的字段 %q 重复", v)
			}
			stack[top].seen[v], stack[top].key = true, false
		default:
			valueDone()
		}
	}
}

// Validate refuses a table without source or version, a day given twice, a day of another year, a day both off and
// worked, a worked day (补班) that is an ordinary weekday, a statutory day that is missing (春节 and the other lunar
// and solar festivals included, for the years 2008 to 2060), a year after those, and a year with too few working days.
func (t YearTable) Validate() error { return t.validateWith(t.checkFestivals) }

// validateWith validates the table as Validate describes, but checks the statutory days with the given function.
func (t YearTable) validateWith(statutory func(off, work map[Date]bool) error) error {
	switch {
	case t.Year < firstYear || t.Year > lastYear:
		return newError(CodeTableYear, "年份 %d 无效：应在 %d 至 %d 之间", t.Year, firstYear, lastYear)
	case strings.TrimSpace(t.Source) == "":
		return newError(CodeTableSource, "%d 年节假日数据缺少来源（source）", t.Year)
	case strings.TrimSpace(t.Version) == "":
		return newError(CodeTableVersion, "%d 年节假日数据缺少版本（version）", t.Year)
	}

	off, err := t.daySet("off", t.Off)
	if err != nil {
		return err
	}
	work, err := t.daySet("work", t.Work)
	if err != nil {
		return err
	}

	for _, d := range t.Work {
		if off[d] {
			return newError(CodeTableBoth, "%s 既列为放假又列为上班", d)
		}
		if !isWeekend(d) {
			return newError(CodeTableWork, "%s 是%s，本为工作日，不得列为补班", d, weekdays[d.Weekday()])
		}
	}

	if err := statutory(off, work); err != nil {
		return err
	}
	if n := t.countWorkdays(off, work); n < minWorkdays {
		return newError(CodeTableTooFew, "%d 年仅有 %d 个工作日，少于 %d 个，数据有误", t.Year, n, minWorkdays)
	}

	return t.checkHolidays(off)
}

// daySet returns the days as a set. It refuses a day that is invalid, of another year or repeated; field names
// the list in errors.
func (t YearTable) daySet(field string, days []Date) (map[Date]bool, error) {
	set := make(map[Date]bool, len(days))
	for _, d := range days {
		switch {
		case !d.Valid():
			return nil, newError(CodeDate, "%s 中有空白或不存在的日期", field)
		case d.Year != t.Year:
			return nil, newError(CodeTableForeign, "%s 不是 %d 年的日期", d, t.Year)
		case set[d]:
			return nil, newError(CodeTableDuplicate, "%s 在 %s 中重复", d, field)
		}
		set[d] = true
	}
	return set, nil
}

// checkFixedDays refuses t if a statutory day of fixed date, such as 1 May, is a working day, given t's days off
// and make-up working days. It accepts every year before 2025, because 2 May is a statutory day only since the
// revision of 2024.
func (t YearTable) checkFixedDays(off, work map[Date]bool) error {
	if t.Year < 2025 {
		return nil
	}
	for _, s := range fixedStatutoryDays {
		d := Date{Year: t.Year, Month: s.month, Day: s.day}
		if work[d] || (!off[d] && !isWeekend(d)) {
			return newError(CodeTableStatutory, "%s（%s）是法定休假日，数据中未列为放假。", d, s.name)
		}
	}
	return nil
}

func (t YearTable) countWorkdays(off, work map[Date]bool) int {
	n := 0
	for d := (Date{Year: t.Year, Month: time.January, Day: 1}); d.Year == t.Year; d = d.AddDays(1) {
		if work[d] || (!off[d] && !isWeekend(d)) {
			n++
		}
	}
	return n
}

// checkHolidays refuses a named holiday that is malformed, includes a day which is not off, or overlaps another.
func (t YearTable) checkHolidays(off map[Date]bool) error {
	named := map[Date]bool{}
	for _, h := range t.Holidays {
		if strings.TrimSpace(h.Name) == "" || !h.From.Valid() || !h.Through.Valid() ||
			h.From.Year != t.Year || h.Through.Year != t.Year || h.Through.Before(h.From) {
			return newError(CodeTableHoliday, "假期 %.40q 的名称或起止日期无效", h.Name)
		}
		for d := h.From; !d.After(h.Through); d = d.AddDays(1) {
			if !off[d] {
				return newError(CodeTableHoliday, "%s 属于假期“%.40s”，但未列为放假", d, h.Name)
			}
			if named[d] {
				return newError(CodeTableHoliday, "%s 属于两个假期", d)
			}
			named[d] = true
		}
	}
	return nil
}

// clone returns a deep copy of t with its days and holidays sorted by date.
func (t YearTable) clone() YearTable {
	t.Off = slices.SortedFunc(slices.Values(t.Off), Date.Compare)
	t.Work = slices.SortedFunc(slices.Values(t.Work), Date.Compare)
	t.Holidays = slices.Clone(t.Holidays)
	slices.SortFunc(t.Holidays, func(a, b Holiday) int { return a.From.Compare(b.From) })
	return t
}
