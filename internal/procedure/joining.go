package procedure

import "slices"

// A case about the same problem as an earlier one can be joined to it (并案). It then has no tasks of its own, and ends
// with the earlier one, which is called the lead case.

// Joined is the payload of CaseJoined. The joined case records Into, and the lead case records Case.
type Joined struct {
	Into   string `json:"into,omitempty"`
	Case   string `json:"case,omitempty"`
	Undone bool   `json:"undone,omitempty"`
	Why    string `json:"why,omitempty"` // set if the system undid the join
}

// WaitJoined is the code of a joined case's wait for its lead case.
const WaitJoined = "joined"

// JoinSignal is the signal between a joined case and its lead case. Its payload is JoinNews.
const JoinSignal = "join"

// JoinNews is the payload of JoinSignal.
type JoinNews struct {
	Case  string     `json:"case"` // the sender
	Event JoinChange `json:"event"`
}

// JoinChange is what a JoinNews reports.
type JoinChange string

// JoinAdded and JoinRemoved go to the lead case. The others go from it to the joined cases.
const (
	JoinAdded     JoinChange = "added"
	JoinRemoved   JoinChange = "removed"
	JoinCompleted JoinChange = "completed"
	JoinReleased  JoinChange = "released" // the lead case was revised, or has ended without being completed
)

// Revises reports whether the stage has an answer that revises the form (更正). Its other answers come
// without the form.
func (s Stage) Revises() bool {
	return slices.ContainsFunc(s.Options, func(o Option) bool { return o.Revises })
}

// RewritesApplication reports whether an answer at the stage may rewrite the whole application form.
func (s Stage) RewritesApplication() bool { return slices.Contains(s.Writes, Application) }
