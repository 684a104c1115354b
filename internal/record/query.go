package record

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// Page is a page of a list with the cursor of the next.
type Page[T any] struct {
	Items []T    `json:"items" doc:"the items of this page"`
	Next  string `json:"next,omitempty" doc:"the cursor to send as after for the next page; empty on the last page"`
}

// Scope is what a reader may see: the union of its grants. An empty scope sees nothing.
type Scope []Grant

// Grant is the visibility that the reader's own posts give, or the work that a delegator has handed over (委托授权).
type Grant struct {
	Kinds      []procedure.Kind // cases of these procedures only; empty: of all
	Everything bool             // every case
	Paths      []string         // unit path prefixes whose cases are visible
	// Confined has the unit path prefixes whose confidential cases are visible too. See procedure.Filing.Confined.
	Confined []string
	// Holders see their tasks and copies, and the cases to which those belong. A holder with a User and a post sees
	// what was assigned to that user by name in that post. A holder with only a User sees that user's tasks in any
	// post, as a service account does.
	Holders  []procedure.Holder
	Users    []string    // users whose answers are listed as the reader's own; this makes no case visible
	KeptFrom []Exclusion // these cases are left out
	// OverseesKinds says that the deadline board and the performance report count the work on Kinds below Paths.
	// They ignore other grants that are limited to procedures.
	OverseesKinds bool
	// Deputy is set if the grant is a deputy's. Holders and Users are then the delegator's, and Paths is empty.
	Deputy *Deputy
}

// Deputy says which cases a deputy sees besides those in which the delegator has an open task. He does not see the
// delegator's past.
type Deputy struct {
	// He sees the cases in which he, User, has acted since a moment for the delegator For; without For, for anybody.
	User, For string
	Since     time.Time
	Duties    []string         // the numbers of the cases in which the delegator owes work without a task
	Served    []procedure.Kind // he sees the running cases of these, whose ballots or meeting's results he enters
}

// ConfinedArea returns the name under which the confined cases of the subtree with a path are listed.
// It is no unit's path.
func ConfinedArea(path string) string { return "!" + path }

// Areas returns the names of the areas whose cases g sees: its paths, and the confined areas that it oversees.
func (g Grant) Areas() []string {
	return slices.Concat(g.Paths, slicex.Map(g.Confined, ConfinedArea))
}

// SameLimits reports whether two grants are limited to the same procedures in the same way, and have the same
// exclusions.
func (g Grant) SameLimits(o Grant) bool {
	return slices.Equal(g.Kinds, o.Kinds) && g.OverseesKinds == o.OverseesKinds && g.Deputy == o.Deputy &&
		slices.Equal(g.KeptFrom, o.KeptFrom)
}

// Exclusion covers the complaints about a community: see procedure.Filing.KeptFrom.
type Exclusion struct {
	Unit           string
	FiledBefore    time.Time // when the reader left the community; zero: the reader is still there
	UnlessAssigned bool      // it ends when the case is assigned to the community
}

// CaseFilter selects cases. Zero values do not filter.
type CaseFilter struct {
	Kind    procedure.Kind
	Kinds   []procedure.Kind // one of these; none: all
	Segment string           // a part of the stage bar
	Numbers []string         // one of these; nil: all
	State   procedure.CaseState
	Open    *bool
	Card    string // yellow, red
	Unit    string // subtree of this unit code
	Area    string // filed or ever held in the subtree of this unit code
	Focus   Focus
	HeldBy  HeldBy // with a Focus that IsHeld, Area selects the holders too
	Altered AlterationFilter
	Now     time.Time // case time, which Focus needs
	Mine    bool      // started by one of the scope's people
	Text    string    // words, each in the number, the title, the unit, the applicant or the form
	Phrase  string    // as typed, in the number, the title, the unit or the applicant
	Sort    string    // due (default), started, changed
	After   string    // cursor
	Limit   int       // 1..200; 0 means 50

	Started, Closed Days
	Due             Days          // an open task falls due, or a wait ends
	LateOn          calendar.Date // was late at the end of this day
	OnTime          *bool         // has ended, without or with a delay
}

// IsJudgedByHolder reports whether f selects cases by the work of some units only: see HeldBy.
func (f CaseFilter) IsJudgedByHolder() bool {
	return f.HeldBy != "" && (f.Focus.IsHeld() || !f.LateOn.IsZero() || (f.OnTime != nil && !*f.OnTime))
}

// TaskBox is a tab of the workbench (工作台).
type TaskBox string

// The boxes.
const (
	BoxTodo    TaskBox = "todo"    // 待办, nearest deadline first
	BoxDone    TaskBox = "done"    // 已办
	BoxOverdue TaskBox = "overdue" // 超期
)

// TaskFilter selects tasks.
type TaskFilter struct {
	Box    TaskBox
	Others bool // only the tasks of others that the scope follows: those below its units, and in the cases it filed
	Case   string
	Due    string // today, yellow, red; empty: all
	Today  string // the civil day that Due "today" means, in case time
	Text   string
	Kind   procedure.Kind // empty: of every procedure
	Sort   string         // due (default), opened: the newest first; 已办 always begins with the last
	Now    time.Time      // the moment at which Others finds the late cases for BoxOverdue, in case time
	After  string
	Limit  int
}

// Counts are the counters of the workbench (工作台).
type Counts struct {
	Todo            int `json:"todo" doc:"the number of open tasks that wait for the caller"`
	Today           int `json:"today" doc:"the number of the caller's open tasks that are due today and not suspended"`
	Yellow          int `json:"yellow" doc:"the number of the caller's open tasks that are close to their deadline (黄牌) and not suspended"`
	Red             int `json:"red" doc:"the number of the caller's open tasks that are overdue (红牌) and not suspended"`
	Done            int `json:"done" doc:"the number of tasks that were answered by or for the caller"`
	Started         int `json:"started" doc:"the number of open cases that the caller has filed"`
	Copied          int `json:"copied" doc:"the number of unread copies (抄送)"`
	Overdue         int `json:"overdue" doc:"the number of overdue open tasks that the caller sees, whoever holds them"`
	Messages        int `json:"messages" doc:"the number of the caller's own unread messages, counted up to 1000"`
	Optional        int `json:"optional,omitempty" doc:"the number of tasks in todo that may be left unanswered"`
	OverdueOfOthers int `json:"overdue_of_others,omitempty" doc:"the number of tasks that box=overdue lists with others=true"`
	// Duties is what the duties add to Todo for the rows of the desk. The other numbers count tasks only.
	Duties int `json:"duties,omitempty" doc:"the number of duties that wait for the caller besides todo, less the further tasks that one duty answers together; absent in the event stream"`
}
