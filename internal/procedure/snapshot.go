package procedure

import (
	"slices"
	"strings"
	"time"

	"gongzhi/rules"
)

// Snapshot is the state of a case that decides who may do what now. The rules in may.go use nothing else. The workflow
// builds it from its own state and the server from the projections, so that buttons and workflow agree. What the
// projections lack is left out there and refuses nobody; the workflow has the final say.
type Snapshot struct {
	Procedure Procedure
	Now       time.Time // case time
	State     CaseState
	Suspended *Suspension     // set while an operator has suspended the case
	Initiator Actor           // who filed it, in which post. Without a role: any post that may start the procedure
	Applicant string          // the initiator's unit by name, where it is known
	Sealed    bool            // the case is irrevocable
	Withdrawn bool            // the case is withdrawn, and stays open to settle what it owes
	Tasks     []TaskSnapshot  // its tasks, in the order they were opened
	Clocks    []ClockSnapshot // its clocks
	Bearers   []string        // units that carry the matter out
	Displayed bool            // the case has a notice that can be displayed again
	Amended   int64           // the event that last changed the form
	// Open names the open stages and waits. Amendments depend on it, and on Figures and Units.
	Open []string
	// Joined is set while the case waits for the lead case that it is joined to (并案).
	Joined  bool
	Figures map[string]int64 // the figures that the case has pinned
	Units   []string         // the units that have a part in the case; nil: not known
	// EndRecorded is set if the case has ended and that is on record. It then takes corrections, without its workflow.
	EndRecorded bool
	// IsSetAside is set if the case is a refusal of work that has been set aside.
	IsSetAside bool
	// Correction waits for its confirmation; nil: none does.
	Correction *PendingCorrection
	// Objections is the state of the objections to the case's notices.
	Objections Objections
	// Passed reports whether the case has gone past the step that followed the round of a task.
	Passed func(TaskSnapshot) bool
}

// TaskSnapshot is the state of one task (待办) in a Snapshot.
type TaskSnapshot struct {
	Task    string
	Lane    string // its parallel branch, as Opened.Lane; empty: not recorded
	Parent  string // the task it was added to
	Added   string // "before" or "after": when the added signer signs, relative to Parent
	Stage   Stage
	Options []Option // its answers, as they were offered
	Round   int64    // equal within a round, greater for a later round
	Holder  Holder
	Owner   *Holder        // while a helper has it (委派): to whom it returns
	Clock   *ClockSnapshot // the clock it runs on, unless that has stopped

	Live    bool   // the task is open
	Blocked bool   // it is open, but waits for another signer
	Late    bool   // its round takes no more answers, although the task is not closed yet
	Done    bool   // answered
	Answer  Answer // the answer that was given
	Label   string // the label of that answer's button
	User    string // who answered
	For     string // the user whom User represented
	Name    string // the display name of User
	Shut    string // the reason why the task was or will be closed without an answer

	Back      []string  // the stages to which the case can be returned from here
	EditsForm bool      // the answer may edit the form
	Alone     bool      // the holder has no superior to escalate to
	Told      time.Time // when an operator last escalated it
	Urged     time.Time // when it was last urged
	Nudges    int       // how often it was urged on that day

	Unmanned bool   // nobody is in the post
	Reader   string // the name of the user who has read it; empty: it is unread
}

// ClockSnapshot is the state of one clock (期限) in a Snapshot.
type ClockSnapshot struct {
	Name     string
	Title    string
	Most     int  // the length of its period, which is also the longest extension of a legal one
	Stopped  bool // its duty is fulfilled
	Stands   bool // it is paused
	ByHand   bool // it is paused only on an official's order
	Fixed    bool // its last day was announced or is set by the case, and cannot move
	Extended bool
	// IsDefault is set if no law sets the period, so that it can be extended or paused for any stated reason.
	IsDefault bool
}

// MaxExtension is the most days that one command can add to a period.
const MaxExtension = 366

// LongestExtension returns the most days that an operator may add to the period at once.
func (k ClockSnapshot) LongestExtension() int {
	if k.IsDefault {
		return MaxExtension
	}
	return k.Most
}

// TakesGround reports whether a pause on a ground applies to the clock.
func (k ClockSnapshot) TakesGround(ground string) bool { return ground != GroundOther || k.IsDefault }

// CanPauseFor reports whether a pause on a ground would stop one of the case's clocks.
func (d Snapshot) CanPauseFor(ground string) bool {
	return slices.ContainsFunc(d.Clocks, func(k ClockSnapshot) bool {
		return !k.Stands && !k.Stopped && !k.Fixed && k.TakesGround(ground)
	})
}

// IsDefault reports whether the basis is a default of the district or the product, and not a law.
func (b Basis) IsDefault() bool { return b.Tag == rules.Default }

// Answers returns the task's current options: its own, or a helper's while it is delegated.
func (t TaskSnapshot) Answers() []Option {
	if t.Owner != nil {
		return HelperOptions()
	}
	return t.Options
}

// IsParallelTo reports whether t's lane is neither o's lane nor nested in it. It is false if either lane
// was not recorded.
func (t TaskSnapshot) IsParallelTo(o TaskSnapshot) bool {
	return t.Lane != "" && o.Lane != "" && t.Lane != o.Lane && !strings.HasPrefix(t.Lane, o.Lane+".")
}

func (d Snapshot) findTask(task string) *TaskSnapshot {
	i := slices.IndexFunc(d.Tasks, func(t TaskSnapshot) bool { return t.Task == task })
	if i < 0 {
		return nil
	}
	return &d.Tasks[i]
}

func (d Snapshot) openSignerTasksOf(t TaskSnapshot) []TaskSnapshot {
	return slices.DeleteFunc(slices.Clone(d.Tasks), func(o TaskSnapshot) bool { return o.Parent != t.Task || !o.Live })
}

// Suspension records that an operator has suspended a case (挂起), and why.
type Suspension struct {
	By    string    `json:"by" doc:"the operator who suspended the case, as text for display"`
	Since time.Time `json:"since" doc:"the time at which the case was suspended (挂起)"`
	Why   string    `json:"why" doc:"the reason that the operator gave"`
}
