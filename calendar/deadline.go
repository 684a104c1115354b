package calendar

import "time"

// Pause is a span in which the clock is stopped (中止计时), such as a correction by the applicant (补正) or an expert
// review (鉴定).
//
// In days: the day on which the clock is stopped still counts, the day on which it is started again does not, so
// exactly the days that remained at the stop remain at the start. In hours: the exact span is left out.
type Pause struct {
	From     time.Time  `json:"from" doc:"the moment at which the clock was stopped"`
	To       *time.Time `json:"to,omitempty" doc:"the moment at which the clock was started again; absent while the pause lasts"`
	Ground   string     `json:"ground" doc:"the reason for the pause (事由), such as 补正"`
	Evidence string     `json:"evidence,omitempty" doc:"the evidence for the reason, if any was given"`
}

// Status is how one day counts in a deadline's ledger.
type Status string

// The statuses of a day.
const (
	StatusStart   Status = "start"   // 起算: the day of the event, not counted
	StatusCounted Status = "counted" // 计入
	StatusOff     Status = "off"     // 休息日, not counted
	StatusPaused  Status = "paused"  // 暂停, not counted
	StatusRolled  Status = "rolled"  // the raw last day, moved because it is a day off
	StatusDue     Status = "due"     // 届满: the last day
)

// LedgerDay is one line of the ledger of a deadline.
type LedgerDay struct {
	Date   Date   `json:"date" doc:"the civil day, as YYYY-MM-DD"`
	Status Status `json:"status" doc:"the way the day is treated: start (the day of the event, not counted), counted, off, paused, rolled (a last day that was moved because it is a day off) or due (the last day)"`
	Count  int    `json:"count" doc:"the number of units counted up to the end of this day: working days, calendar days (also for months and years) or full hours"`
	Note   string `json:"note,omitempty" doc:"the reason why the day counts or not, in Chinese"`
}

// Deadline is a computed deadline (期限) with everything needed to check it by hand.
type Deadline struct {
	Anchor time.Time `json:"anchor" doc:"the moment of the event from which the period is counted"`
	Rule   Rule      `json:"rule" doc:"the rule by which the deadline was computed"`
	// Day is the zero Date, and Due the zero time, while the deadline is Open.
	Day Date      `json:"day,omitzero" doc:"the last day, or the first permitted day under a backward not_before rule; not set while open is true"`
	Due time.Time `json:"due,omitzero" doc:"the exclusive end: 24:00 of day, or the exact moment for hours. What happens at this moment is late, but for not_before and min_publicity it is the first permitted moment. Not set while open is true"`
	// Recompute a provisional deadline once its year's table is loaded.
	Provisional bool `json:"provisional,omitempty" doc:"whether the result depends on a year whose holidays are not loaded (暂定), and so may still change"`
	// Calendar.WithFestivals explains Festivals.
	Festivals       bool        `json:"festivals,omitempty" doc:"whether a provisional deadline was counted with the lunar statutory days off"`
	Open            bool        `json:"open,omitempty" doc:"whether a pause without an end lies before the last day, so that the last day is not known"`
	Remaining       int         `json:"remaining,omitempty" doc:"the number of units left while open is true: working days, calendar days (also for months and years) or hours, rounded up"`
	CalendarVersion string      `json:"calendar_version" doc:"the version of the holiday calendar with which the deadline was computed"`
	Pauses          []Pause     `json:"pauses,omitempty" doc:"the spans in which the clock was stopped"`
	Ledger          []LedgerDay `json:"ledger" doc:"the day-by-day account of the count, for checking it by hand"`
}

// Left is the time remaining until a deadline at one moment.
type Left struct {
	Unit Unit `json:"unit"` // Workday, Day or Hour
	N    int  `json:"n"`    // units left after today; hours rounded up
	// Late is true from the moment Due on. For NotBefore and MinPublicity it means
	// that the time has run in full.
	Late bool `json:"late,omitempty"`
	// Overdue is the number of units since Due; it can be 0 while Late, on the days
	// off that follow a last working day.
	Overdue     int  `json:"overdue,omitempty"`
	Open        bool `json:"open,omitempty"`
	Provisional bool `json:"provisional,omitempty"`
	Kind        Kind `json:"kind"`
}
