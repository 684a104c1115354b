package record

import (
	"cmp"
	"encoding/json"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// CaseHead names a case and its latest change. What was derived from the case holds as long as its head is the same.
type CaseHead struct {
	Number string
	Hash   string // the hash of its last event
	// IsSettled is set if the case has a Settlement that stands, which is no event.
	IsSettled bool
}

// CaseProgress is what a report needs to know of how far a case has come.
type CaseProgress struct {
	Case Case
	// Form is the form in force. Its private fields are not readable.
	Form json.RawMessage
	// Tasks are the open tasks and those of the requested stages, in the order in which they were opened.
	Tasks []TaskProgress
}

// TaskProgress is the part of a Task that says who was asked and what was answered.
type TaskProgress struct {
	Stage    string            `json:"stage"`
	Round    int               `json:"round"`
	State    TaskState         `json:"state"`
	Holder   procedure.Holder  `json:"holder"`
	Owner    *procedure.Holder `json:"owner"`
	Seat     *procedure.Holder `json:"seat"`
	Added    string            `json:"added"`
	Answer   procedure.Answer  `json:"answer"`
	OpenedAt time.Time         `json:"opened_at"`
	ClosedAt time.Time         `json:"closed_at"`
	// HappenedOn is zero unless the step was taken before the day of ClosedAt.
	HappenedOn calendar.Date `json:"happened_on"`
}

// Unit returns the unit to which the stage assigned the task, whoever has answered it.
func (t TaskProgress) Unit() string { return cmp.Or(t.Seat, t.Owner, &t.Holder).Unit }
