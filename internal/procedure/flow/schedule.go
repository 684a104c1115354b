package flow

import (
	"fmt"
	"strconv"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
)

// This file handles procedures whose cases are filed automatically every month, quarter or year.

// Schedule files one case in each period for each unit, in the first post of Starts.
type Schedule struct {
	Every Cycle `json:"every" enum:"month,quarter,year" doc:"the interval at which cases are filed"`
	Month int   `json:"month,omitempty" doc:"the month of the quarter or the year; absent: the first"`
	Day   int   `json:"day" doc:"the day of the month; a shorter month has its last day. A day off moves to the next working day"`
	// Units narrow the units of the post's level. One that is merged later leads to its successor.
	Units []NamedUnit `json:"units,omitempty" doc:"the units for which cases are filed; absent: each community, or each street"`

	PeriodField string `json:"period_field" doc:"the text field that gets the period: 2027年第1季度"`
	UnitField   string `json:"unit_field" doc:"the field that gets the unit"`
	Previous    bool   `json:"previous,omitempty" doc:"the case is about the period that has just ended, as a report is"`
}

// Cycle is the period of a Schedule.
type Cycle string

// The cycles.
const (
	Monthly   Cycle = "month"
	Quarterly Cycle = "quarter"
	Yearly    Cycle = "year"
)

// Title returns the cycle's Chinese name.
func (c Cycle) Title() string {
	return map[Cycle]string{Monthly: "每月", Quarterly: "每季度", Yearly: "每年"}[c]
}

// months returns the length of a cycle, or 0 for an unknown one.
func (c Cycle) months() int { return map[Cycle]int{Monthly: 1, Quarterly: 3, Yearly: 12}[c] }

// Occurrence is one period of a schedule.
type Occurrence struct {
	First       calendar.Date `json:"-"` // the first day of the period
	Day         calendar.Date `json:"day" doc:"the day on which the cases are filed"`
	Period      string        `json:"period" doc:"the period that the cases are about"`
	Provisional bool          `json:"provisional,omitempty" doc:"the holidays of that year are not known yet"`
}

// occurrence returns the period, with its filing day, that lies n periods after the one which contains the date of.
func (s *Schedule) occurrence(cal *calendar.Calendar, of calendar.Date, n int) Occurrence {
	months := s.Every.months()
	first := calendar.Date{
		Year:  of.Year,
		Month: time.Month((int(of.Month)-1)/months*months + 1),
		Day:   1,
	}.AddMonths(n * months)

	month := first.AddMonths(max(s.Month, 1) - 1)
	month.Day = min(s.Day, month.AddMonths(1).AddDays(-1).Day)
	o := Occurrence{First: first}
	o.Day, o.Provisional = cal.AddWorkdays(month.AddDays(-1), 1)
	if s.Previous {
		first = first.AddMonths(-months)
	}

	o.Period = fmt.Sprintf("%d年", first.Year) + map[Cycle]string{
		Monthly:   fmt.Sprintf("%d月", first.Month),
		Quarterly: fmt.Sprintf("第%d季度", (first.Month+2)/3),
		Yearly:    "度",
	}[s.Every]
	return o
}

// Latest returns the last period whose filing day is today or earlier.
func (s *Schedule) Latest(cal *calendar.Calendar, today calendar.Date) Occurrence {
	for n := 0; ; n-- {
		if o := s.occurrence(cal, today, n); !o.Day.After(today) {
			return o
		}
	}
}

// Next returns the first count periods whose filing day is today or later.
func (s *Schedule) Next(cal *calendar.Calendar, today calendar.Date, count int) []Occurrence {
	last := s.Latest(cal, today.AddDays(-1))
	next := make([]Occurrence, count)
	for i := range next {
		next[i] = s.occurrence(cal, last.First, i+1)
	}
	return next
}

// Valid reports whether the schedule has a valid cycle, month and day.
func (s *Schedule) Valid() bool {
	return s != nil && s.Every.months() > 0 && s.Month >= 0 && s.Month <= s.Every.months() && s.Day >= 1 && s.Day <= 31
}

// Form returns the form of a scheduled filing: the name of the period o and the unit, by field name.
func (s *Schedule) Form(o Occurrence, unit string) map[string]string {
	return map[string]string{s.PeriodField: o.Period, s.UnitField: unit}
}

// ScheduledPost is the post in which the cases of a schedule are filed.
func (d *Definition) ScheduledPost() Who {
	w := Who{At: string(procedure.AtDistrict), Units: d.Schedule.Units}
	if len(d.Starts) > 0 {
		w.Role = d.Starts[0]
	}
	return w
}

func (d *Definition) describeSchedule() string {
	s := d.Schedule
	if s == nil {
		return ""
	}

	month := map[Cycle]string{
		Quarterly: "第 " + strconv.Itoa(max(s.Month, 1)) + " 个月",
		Yearly:    " " + strconv.Itoa(max(s.Month, 1)) + " 月",
	}[s.Every]
	units := "每个" + d.ScheduledPost().Role.Level().Title()
	if len(s.Units) > 0 {
		units = phrase.Join(s.Units, func(u NamedUnit) string { return u.Name })
	}

	return fmt.Sprintf("%s%s %d 日，为%s各发起一件；%s填入%s，%s填入单位",
		s.Every.Title(), month, s.Day, units, d.FieldDisplayName(s.PeriodField),
		map[bool]string{true: "上一期", false: "本期"}[s.Previous], d.FieldDisplayName(s.UnitField))
}
