package procedure

import "encoding/json"

// Linked cases (关联办件): a case, the parent (主办件), opens others, its children (子办件), and waits for what they come to.

// Parent is the case that opened another.
type Parent struct {
	Case string `json:"case"` // its number
	Key  string `json:"key"`  // what the child is called in the parent's procedure
	// After is the number of another child of the same parent that goes before this one: it is told how that one has ended.
	After string `json:"after,omitempty"`
	// Kinds are those of the parent and of the cases above it, the topmost first. Only definitions give them: they alone can form a cycle.
	Kinds []Kind `json:"kinds,omitempty"`
}

// ChildFailedSuffix ends the name of a stage that is asked because a child could not be filed, or ended without a decision.
const ChildFailedSuffix = "-child-failed"

// Opening asks for a child. It is opened once, however often it is asked for: parent and key are its name.
type Opening struct {
	Parent
	Kind Kind  `json:"kind"`
	By   Actor `json:"by"` // in whose name: he must be allowed to start such a case by hand
	// Form are the ids and figures of the child's form that the parent's procedure knows, Take the fields whose content comes from the
	// parent's form, by name: what people wrote does not pass through the engine.
	Form json.RawMessage   `json:"form"`
	Take map[string]string `json:"take,omitempty"`
	AsOf AsOf              `json:"as_of,omitzero"`
}

// Child is a case that another has opened. It is also the payload of ChildOpened, ChildRefused and ChildEnded.
type Child struct {
	Key     string   `json:"key"`
	Kind    Kind     `json:"kind"`
	Name    string   `json:"name"`              // of its procedure
	Case    string   `json:"case,omitempty"`    // its number; empty: it was refused
	Refused string   `json:"refused,omitempty"` // why
	Ends    bool     `json:"ends,omitempty"`    // with its parent, when that ends early
	After   string   `json:"after,omitempty"`   // the key of the child that goes before it
	Segment string   `json:"segment,omitempty"` // of the parent's stage bar, while it waits for this one
	Outcome *Outcome `json:"outcome,omitempty"` // once it has ended
	Holds   bool     `json:"holds,omitempty"`   // its parent stands still until it has ended, or says that it may go on
}

// Title names a child in a sentence: 社区党组织换届选举（XW-DZ-2026-003）.
func (c Child) Title() string { return c.Name + "（" + c.Case + "）" }

// Codes of waits for linked cases.
const (
	WaitChild  = "child"  // for what a child comes to
	WaitRemedy = "remedy" // while a 质疑 or a 投诉 holds the case
)

// FamilySignal tells a case that a child or the case before it has ended, or that its parent has ended early and it ends too. It also
// tells a parent of a child that somebody has filed by hand. It carries FamilyNews.
const FamilySignal = "family"

// FamilyNews is how another case has ended, or that it belongs to this one.
type FamilyNews struct {
	Case    string   `json:"case"` // its number
	Outcome Outcome  `json:"outcome"`
	Joins   *Joining `json:"joins,omitempty"`
}

// Joining is a case that somebody has filed about another one (质疑), which did not open it. It says so when it begins, and again when that
// one need not wait for it any more.
type Joining struct {
	Child
	By Actor `json:"by"`
}

// EndsWith is the end of a case whose parent has ended early.
func (n FamilyNews) EndsWith() Outcome {
	return Outcome{State: Terminated, Result: "主办件 " + n.Case + " 提前结束（" + n.Outcome.State.Ending() + "），本件随之终止"}
}
