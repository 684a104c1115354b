package calendar

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"unicode/utf8"
)

// Transcript is a year's holiday arrangement parsed from a text. It is not checked for completeness (use
// YearTable.Validate); source and version may still be missing.
type Transcript struct {
	Table YearTable `json:"table"`
	Notes []string  `json:"notes"` // in Chinese: what the text says and the table cannot hold, or does not say
}

// Transcribe parses a year's holidays from the text of the State Council's notice, from the common open-data format
// (a JSON object whose days have isOffDay), or from the format of ParseYear. It refuses, with CodeNotice or a code
// of ParseYear, a wrong weekday, a wrong number of days, and a day that is declared neither off nor worked. It
// includes regional holidays under their own names, and applies an extension of a holiday that follows the notice.
// It quotes any other text with a date, such as a recommendation, in the notes and does not apply it. It ignores
// the date under a signature.
func Transcribe(text []byte) (Transcript, error) {
	text = bytes.TrimSpace(bytes.TrimPrefix(bytes.TrimSpace(text), []byte("\ufeff")))
	switch {
	case len(text) == 0:
		return Transcript{}, newError(CodeNotice, "内容为空，请粘贴通知全文")
	case len(text) > maxTableBytes:
		return Transcript{}, newError(CodeNotice, "内容过长：%d 字节，最多 %d 字节，请仅粘贴通知正文",
			len(text), maxTableBytes)
	case !utf8.Valid(text):
		return Transcript{}, newError(CodeNotice, "文件不是 UTF-8 编码的文本，请打开文件并复制内容后粘贴")
	case text[0] != '{':
		return transcribeNotice(string(text))
	}

	var public struct {
		Year   int         `json:"year"`
		Papers []string    `json:"papers"`
		Days   []listedDay `json:"days"`
	}
	if json.Unmarshal(text, &public) == nil && public.Days != nil {
		return transcribeList(public.Year, public.Papers, public.Days)
	}

	t, err := decodeTable(text)
	if err != nil {
		return Transcript{Notes: []string{}}, err
	}
	return Transcript{Table: t, Notes: []string{}}, t.checkDays()
}

// checkDays refuses a year outside 1900 to 2300, and days that do not exist, belong to another year or come
// twice in one list.
func (t YearTable) checkDays() error {
	if t.Year < firstYear || t.Year > lastYear {
		return newError(CodeTableYear, "年份 %d 无效：应在 %d 至 %d 之间", t.Year, firstYear, lastYear)
	}
	if _, err := t.daySet("放假日", t.Off); err != nil {
		return err
	}
	_, err := t.daySet("补班日", t.Work)
	return err
}

// listedDay is one day in the common open-data format.
type listedDay struct {
	Name string `json:"name"`
	Date Date   `json:"date"`
	Off  *bool  `json:"isOffDay"`
}

// transcribeList builds a year's table from the open-data format. papers are the addresses of the notices
// that the data cites.
func transcribeList(year int, papers []string, days []listedDay) (Transcript, error) {
	a := arrangement{year: year}
	var names []string
	off, work := map[string][]Date{}, map[string][]Date{}
	for _, d := range days {
		if d.Off == nil || !d.Date.Valid() {
			return Transcript{}, newError(CodeNotice, "days 中每项均须包含日期（date）和是否放假（isOffDay）")
		}
		if !slices.Contains(names, d.Name) {
			names = append(names, d.Name)
		}
		if *d.Off {
			off[d.Name] = append(off[d.Name], d.Date)
		} else {
			work[d.Name] = append(work[d.Name], d.Date)
		}
	}

	for _, name := range names {
		a.addHoliday(name, off[name], work[name])
	}

	source := ""
	if len(papers) > 0 {
		source = fmt.Sprintf("国务院办公厅关于%d年部分节假日安排的通知（%s）", year, papers[len(papers)-1])
	} else {
		a.notes = append(a.notes,
			"该数据未注明所依据的通知，可能仅为预测。请对照国务院办公厅的通知逐日核对后填写来源。")
	}

	return a.toTranscript(source)
}

// arrangement gathers the days of a year, holiday by holiday.
type arrangement struct {
	year      int
	off, work []Date
	holidays  []Holiday
	notes     []string
}

// addHoliday adds the days off and the make-up working days of one holiday. A day of another year is left
// out, with a note.
func (a *arrangement) addHoliday(name string, off, work []Date) {
	own := func(days []Date, what string) []Date {
		days = slices.SortedFunc(slices.Values(days), Date.Compare)
		return slices.DeleteFunc(days, func(d Date) bool {
			if d.Year != a.year {
				a.notes = append(a.notes, fmt.Sprintf("%s%s，不属于 %d 年：请核对 %d 年的数据，需要时另行修改。",
					d.Long(), what, a.year, d.Year))
			}
			return d.Year != a.year
		})
	}

	off, work = own(off, "放假"), own(work, "上班")
	a.off, a.work = append(a.off, off...), append(a.work, work...)
	for i, d := range off {
		if i == 0 || off[i-1].AddDays(1) != d {
			a.holidays = append(a.holidays, Holiday{Name: name, From: d, Adjusted: len(work) > 0})
		}
		a.holidays[len(a.holidays)-1].Through = d
	}
}

// toTranscript returns the gathered days as a sorted table with that source, and the notes. It refuses what
// checkDays refuses.
func (a *arrangement) toTranscript(source string) (Transcript, error) {
	t := YearTable{Year: a.year, Source: source, Off: a.off, Work: a.work, Holidays: a.holidays}
	if err := t.checkDays(); err != nil {
		return Transcript{}, err
	}
	return Transcript{Table: t.clone(), Notes: append([]string{}, a.notes...)}, nil
}
