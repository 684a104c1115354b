package record

import (
	"time"

	"gongzhi/internal/procedure"
)

// Focus selects the cases behind one number of the overview (总览). The count and the list use the same condition.
type Focus string

// The values of Focus. All but FocusEnded select open cases.
const (
	FocusLate  Focus = "late"  // see LateWork
	FocusSoon  Focus = "soon"  // a task falls due, or a wait ends, within SoonDays
	FocusEnded Focus = "ended" // ended in the current year
	FocusStuck Focus = "stuck" // any of StuckCauses

	FocusAwaited Focus = "awaited" // an open task; a case without one is with the unit that filed it

	FocusUnmanned    Focus = "unmanned"
	FocusFault       Focus = "fault" // a technical failure
	FocusChildFailed Focus = "child_failed"
	FocusClock       Focus = "clock"
	FocusLost        Focus = "lost"
	FocusSilent      Focus = "silent"
	FocusCircling    Focus = "circling"
	FocusSuspended   Focus = "suspended"
)

// IsHeld reports whether a unit answers for the cases that f selects, which is so for all that are late, due or stuck.
func (f Focus) IsHeld() bool { return f != "" && f != FocusEnded }

// HeldBy narrows a Focus, LateOn and OnTime to the work of some units. Without it, they judge the whole case.
type HeldBy string

// The values of HeldBy.
const (
	HeldByOwn         HeldBy = "own"         // the units whose tasks are on the reader's deadline board
	HeldByDepartments HeldBy = "departments" // those of them that belong to no street
	HeldByItself      HeldBy = "itself"      // the filter's Area, without the units below it
)

// OwnShare says how the open tasks of a case are divided between the reader's units and all others.
type OwnShare struct {
	Next            *Task // the most pressing task of the reader's units; nil: they hold none
	IsLate          bool  // a task of the reader's units is overdue
	IsLateElsewhere bool  // a task of another unit is overdue
}

// SoonDays is how many days after today FocusSoon covers.
const SoonDays = 7

// StuckCauses lists the reasons for which a case counts as stuck. A case can have several.
func StuckCauses() []Focus {
	return []Focus{
		FocusUnmanned, FocusFault, FocusChildFailed, FocusClock, FocusLost, FocusSilent, FocusCircling, FocusSuspended,
	}
}

var focusTitles = map[Focus]string{
	FocusLate:        "已超期",
	FocusSoon:        "7 天内到期",
	FocusEnded:       "今年已结束",
	FocusStuck:       "有卡点",
	FocusAwaited:     "正在办理",
	FocusUnmanned:    "无人可办",
	FocusFault:       "系统故障",
	FocusChildFailed: "子办件未办成",
	FocusClock:       "法定时限有误",
	FocusLost:        "表决已不可能通过",
	FocusSilent:      "长期未办",
	FocusCircling:    "反复退回",
	FocusSuspended:   "已挂起",
}

// Title returns the display name.
func (f Focus) Title() string { return focusTitles[f] }

// ExportTitle returns the name in exported files. Programs read those, so they keep the released words.
func (f Focus) ExportTitle() string {
	released := map[Focus]string{FocusStuck: "卡住了", FocusChildFailed: "子办件没有办成", FocusSilent: "久无回音"}
	if title, ok := released[f]; ok {
		return title
	}
	return f.Title()
}

// OverviewFilter says what an overview covers.
type OverviewFilter struct {
	Now   time.Time        // case time
	Area  string           // as CaseFilter.Area
	Parts []string         // codes of streets that get counts of their own
	Ended []procedure.Kind // procedures whose ended cases are counted
	Lines int              // length of Overview.Late and Overview.Agenda
}

// Overview holds the counts of the cases that a scope sees. A Focus counts as with HeldByOwn.
type Overview struct {
	Segments    []SegmentCount
	Kinds       map[procedure.Kind]CaseCount
	Parts       map[string]CaseCount // by unit code; absent without open cases
	Departments CaseCount            // as with HeldByDepartments; counted only beside Parts
	Ended       map[procedure.Kind]int
	LateTasks   int          // the tasks that make the cases late
	Late        []Case       // the longest overdue first
	Agenda      []AgendaLine // the nearest first
}

// CaseCount is a number of open cases, and how many of them each Focus selects.
type CaseCount struct {
	Open  int
	Focus map[Focus]int
}

// SegmentCount counts the open cases in one part of a procedure's stage bar.
type SegmentCount struct {
	Kind    procedure.Kind
	Segment string
	Open    int
}

// AgendaLine is a deadline, or the end of a wait, within SoonDays.
type AgendaLine struct {
	Case  string `json:"case"`
	Title string `json:"title"`
	Day   string `json:"day"`
	What  string `json:"what" doc:"the stage that falls due, or what is waited for"`
}

// Topic is a group of procedures that the overview shows stage by stage, such as all kinds of election.
type Topic struct {
	Title string
	Kinds []procedure.Kind
}
