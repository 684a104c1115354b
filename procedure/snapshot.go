package procedure

import (
	"slices"
	"strings"
	"time"
)

// Snapshot is the state of a case that decides who may do what now. The rules in may.go use nothing else. The workflow builds it from
// its own state and the server from the projections, so that buttons and workflow agree. What the projections lack is left out there and
// refuses nobody; the workflow has the final say.
type Snapshot struct {
	Of        Procedure
	Now       time.Time // case time
	State     CaseState
	Still     *Suspension     // it is suspended by an operator
	Initiator Actor           // who filed it, in which post. Without a role: any post that may start the procedure
	Applicant string          // the initiator's unit by name, where it is known
	Sealed    bool            // nobody withdraws it any more
	Tasks     []TaskSnapshot  // its tasks, in the order they were opened
	Clocks    []ClockSnapshot // its clocks
	Bearers   []string        // units that carry the matter out
	Displayed bool            // a notice was on display, and can be again
	Amended   int64           // the event that last changed the form
	// What amendments depend on: the stages and waits that are open, the figures of the case, and the units that have a part in it.
	Open []string
	// Joined: it waits for the case that it is joined to (并案).
	Joined  bool
	Figures map[string]int64
	Units   []string
	// Objections are those to its notices.
	Objections Objections
	// Passed reports whether the case has gone past the step that followed the round of a task.
	Passed func(TaskSnapshot) bool
}

// TaskSnapshot is the state of one task (待办) in a Snapshot.
type TaskSnapshot struct {
	Task    string
	Lane    string // its parallel branch, as Opened.Lane; empty: not recorded
	Parent  string // the task it was added to
	Added   string // before, after
	Stage   Stage
	Options []Option // its answers, as they were offered
	Round   int64    // equal for neighbours, greater for a round that was entered later
	Holder  Holder
	Owner   *Holder        // while a helper has it (委派): to whom it returns
	Clock   *ClockSnapshot // the clock it runs on, unless that has stopped

	Live    bool   // somebody still has to do something
	Blocked bool   // but others first: an extra signer
	Late    bool   // its round wants no answer any more, although the task has not been closed yet
	Done    bool   // answered
	Answer  Answer // what
	Label   string // the same, as its button says it
	User    string // who answered
	For     string // whom he represented
	Name    string // of who answered
	Shut    string // why it was closed without an answer, or will be

	Back     []string  // the stages to which the matter can be sent back from here
	Corrects bool      // the application itself can come corrected with the answer
	Alone    bool      // nobody stands above its holder to whom it could be reported
	Told     time.Time // when an operator last reported it
	Urged    time.Time
	Nudges   int // when it was urged last, and how often on that day

	Unmanned bool   // nobody is in the post
	Reader   string // who has read it
}

// ClockSnapshot is the state of one clock (期限) in a Snapshot.
type ClockSnapshot struct {
	Name     string
	Title    string
	Most     int  // days of its period
	Stopped  bool // its duty is fulfilled
	Stands   bool
	ByHand   bool // paused because an official said so, and for nothing else
	Fixed    bool // its last day was announced, or is named by the matter: nothing moves it
	Extended bool
}

// Answers returns the task's current options: its own, or a helper's while it is delegated.
func (t TaskSnapshot) Answers() []Option {
	if t.Owner != nil {
		return HelperOptions()
	}
	return t.Options
}

// Beside reports whether t runs in parallel to o: neither on its lane nor below it.
func (t TaskSnapshot) Beside(o TaskSnapshot) bool {
	return t.Lane != "" && o.Lane != "" && t.Lane != o.Lane && !strings.HasPrefix(t.Lane, o.Lane+".")
}

func (d Snapshot) findTask(task string) *TaskSnapshot {
	i := slices.IndexFunc(d.Tasks, func(t TaskSnapshot) bool { return t.Task == task })
	if i < 0 {
		return nil
	}
	return &d.Tasks[i]
}

// signers are the extra signers of a task who have not acted.
func (d Snapshot) signers(t TaskSnapshot) []TaskSnapshot {
	return slices.DeleteFunc(slices.Clone(d.Tasks), func(o TaskSnapshot) bool { return o.Parent != t.Task || !o.Live })
}
