package record

import (
	"encoding/json"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// The inputs of each case's workflow are also stored in the database, as its journal. If Temporal (the engine) loses
// the workflow, the case is rebuilt by replaying them as a "script". This file has the types, timeouts and errors for
// that.

// RecoveredWorkflow is the workflow type of a case that was rebuilt from its record, or has continued as new
// with its journal.
const RecoveredWorkflow = "recovered"

// LongTaskTimeout is the time for a workflow task of a long case: the most that Temporal allows. Each worker that
// loads a run replays its script and its history within one task. The case is also delayed for that long when a
// worker dies during a task.
const LongTaskTimeout = 2 * time.Minute

// TaskTimeout returns the workflow task timeout of a rebuilt case: LongTaskTimeout if it resumes from a checkpoint or
// its script has 4 KiB or more, and otherwise 0, which is Temporal's default of 10 seconds.
func TaskTimeout(filing procedure.Filing, script []byte) time.Duration {
	const shortScript = 4 << 10 // some dozens of moves
	if filing.Resume == nil && len(script) < shortScript {
		return 0
	}
	return LongTaskTimeout
}

// CodeEngineBehind is the code of ErrEngineBehind.
const CodeEngineBehind = "engine.behind"

// The types of the errors with which a workflow hands back a command when its run ends.
const (
	CodeContinuing = "engine.continuing" // it continues as new, and the sender tries again
	CodeRunFailed  = "engine.run_failed" // the case waits to be rebuilt
)

// RecordedInputs are the inputs of a workflow that were stored with the event Seq.
type RecordedInputs struct {
	Seq int64
	procedure.Inputs
}

// engineLost is what a user is told about a case that the engine cannot continue.
const engineLost = "本办件在流程引擎中的进度丢失，暂无法办理。办理记录完整，请联系运行监控人员「校正」后继续办理。"

// ErrEngineBehind refuses a command because the case's workflow is older than its record.
func ErrEngineBehind() *procedure.Error {
	return procedure.Errorf(procedure.Conflict, CodeEngineBehind, engineLost)
}

// ErrEngineLost returns the refusal of a command to an open case without a running workflow. It has
// procedure.CaseOver's code.
func ErrEngineLost() *procedure.Error {
	return procedure.Errorf(procedure.Conflict, procedure.CaseOver().Code, engineLost)
}

// AwaitsRecovery reports whether a refusal is ErrEngineBehind or ErrEngineLost, which end when the case is rebuilt.
func AwaitsRecovery(e *procedure.Error) bool {
	return e.Code == CodeEngineBehind || e.Message == engineLost
}

// Drift is how the workflow of a case differs from its record.
type Drift string

// The drifts.
const (
	InStep     Drift = ""
	Missing    Drift = "missing"    // the case is open, and the engine does not have it
	Ended      Drift = "ended"      // the case is open, and its workflow has failed or was terminated
	Behind     Drift = "behind"     // the workflow lacks events of the record
	Ahead      Drift = "ahead"      // the record lacks events that the workflow has recorded
	Outlived   Drift = "outlived"   // the case is closed, and an older workflow runs
	Damaged    Drift = "damaged"    // the history of the workflow cannot be read or decrypted
	Unrecorded Drift = "unrecorded" // the record has no event of the case
	Long       Drift = "long"       // the workflow is in step, and near a limit of the engine
)

// Text returns the drift's description in Chinese.
func (d Drift) Text() string {
	return map[Drift]string{
		InStep:     "引擎与记录一致",
		Missing:    "引擎里没有",
		Ended:      "引擎里已经结束",
		Behind:     "引擎比记录旧",
		Ahead:      "引擎比记录新",
		Outlived:   "已经办结，引擎里还在运行",
		Damaged:    "引擎里的历史损坏或者解不开",
		Unrecorded: "记录里没有",
		Long:       "引擎里的历史过长",
	}[d]
}

// Running reports whether the workflow is running or paused.
func (in Inside) Running() bool { return in.Status == "Running" || in.Status == "Paused" }

// ForWorkflow returns the part of the command that the workflow gets. It clears Amended.Title, which the store adds to
// the event itself.
func (c Command) ForWorkflow() procedure.Command {
	if c.Amended != nil {
		amended := *c.Amended
		amended.Title, c.Amended = "", &amended
	}
	return c.Command
}

// Progress is what the history of a workflow says about one event of its case.
type Progress struct {
	// Damaged: the engine cannot read the history.
	Damaged bool
	// Reached: the workflow has emitted that event. Type and At are then set, unless it began with a later one.
	Reached bool
	Type    procedure.EventType
	At      time.Time
	// Later is the command of the last event after it that has one.
	Later string
	// Recorded is the last event that the workflow takes to be on record.
	Recorded int64
}

// PastCall is a call of an activity that a case has made in the past.
type PastCall struct {
	Activity string
	Args     []any
	// Before and After are the case's events before and after the call returned.
	Before, After []procedure.Event
	// Calendars may have been in force then, the likeliest first.
	Calendars []*calendar.Calendar
}

// Subject returns the reason with which the activity probably refused or failed. It takes the subject of the
// first task opened after the call, where workflows put that reason. If there is no such subject, it returns a
// general Chinese reason.
func (c PastCall) Subject() string {
	o := FirstPayload(c.After, procedure.TaskOpened, func(procedure.Opened) bool { return true })
	if o != nil && o.Subject != "" {
		return o.Subject
	}
	return "上次没有办成"
}

// FirstPayload returns the decoded payload of the first event of type kind for which wanted returns true, or nil.
func FirstPayload[P any](events []procedure.Event, kind procedure.EventType, wanted func(P) bool) *P {
	for _, e := range events {
		var payload P
		if e.Type == kind && json.Unmarshal(e.Data, &payload) == nil && wanted(payload) {
			return &payload
		}
	}
	return nil
}
