package procedure

import "time"

// Overdue records that the deadline of a stage has passed, and that a task reached the official who now has it (its
// holder) after that deadline or on its last day. The holder has a deadline of his own, usually the end of the next
// working day. The earlier delay is attributed to whoever had the case then.
type Overdue struct {
	Due    time.Time `json:"due" doc:"the stage's deadline, which has passed; the task reached its present holder after it or on its last day"`
	Day    string    `json:"day" doc:"the last day of the stage's period, as YYYY-MM-DD"`
	By     *Holder   `json:"by,omitempty" doc:"the holder of the task when the period ran out; absent: there was none"`
	Counts bool      `json:"counts,omitempty" doc:"whether a deadline that passed before the task opened is missed unless the answer names a day within it, and so is backfilled"`

	OnLastDay  bool    `json:"on_last_day,omitempty" doc:"whether the task reached its present holder on the last day of its deadline"`
	Suspended  bool    `json:"suspended,omitempty" doc:"whether the holder has a deadline of his own because the case was suspended"`
	HandedOnBy *Holder `json:"handed_on_by,omitempty" doc:"the holder who handed the task on on the last day of his own time, and is late because it was not done that day"`
}
