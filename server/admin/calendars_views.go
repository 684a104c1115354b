package admin

import (
	"gongzhi/calendar"
	"gongzhi/server/rest"
)

// CalendarYear is one year of the calendar in force.
type CalendarYear struct {
	Year    int      `json:"year"`
	Loaded  bool     `json:"loaded"`
	Source  string   `json:"source,omitempty"`
	Version string   `json:"version,omitempty"`
	Off     []string `json:"off" doc:"the civil days off"`
	Work    []string `json:"work" doc:"the make-up days (调休上班)"`
	// Holidays name the breaks.
	Holidays []calendar.Holiday `json:"holidays,omitempty"`
	Problem  string             `json:"problem,omitempty" doc:"the thing that the year's table lacks: load it again"`
}

// CalendarChanges is what a calendar would change.
type CalendarChanges struct {
	Off       []string         `json:"off" doc:"the working days that would be off"`
	Work      []string         `json:"work" doc:"the days off that would be worked"`
	Deadlines []DeadlineChange `json:"deadlines" doc:"the running deadlines that would end on another day, the first 500"`
	Total     int              `json:"total" doc:"the number of all such deadlines"`
}

// DeadlineChange is a running deadline that a calendar would move.
type DeadlineChange struct {
	Case        string `json:"case"`
	CaseTitle   string `json:"case_title"`
	Clock       string `json:"clock"`
	Title       string `json:"title"`
	From        string `json:"from"`
	To          string `json:"to"`
	Provisional bool   `json:"provisional" doc:"whether the deadline moves by itself when the year is loaded"`
	Passed      bool   `json:"passed" doc:"whether the new deadline would have passed already"`
}

// Redating is the result of recomputing deadlines.
type Redating struct {
	Done    int             `json:"done"`
	Pending int             `json:"pending" doc:"the number of cases that did not answer in time: they are asked again every minute"`
	Left    int             `json:"left" doc:"the number of cases beyond the 1000 of one order"`
	Refused []RedateRefusal `json:"refused"`
}

// RedateRefusal is a case whose deadlines were not recomputed, with the reason.
type RedateRefusal struct {
	Case string `json:"case"`
	Why  string `json:"why"`
}

// Calendars is the calendar in force.
type Calendars struct {
	Version string         `json:"version"`
	Years   []CalendarYear `json:"years"`
	rest.Revised
}
