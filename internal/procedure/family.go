package procedure

import (
	"encoding/json"

	"gongzhi/calendar"
)

// A case, the parent (主办件), can open other cases, its children (子办件), and wait for their outcomes. This file has
// the messages between such linked cases (关联办件), which are also called a family.

// Parent is the case that opened another.
type Parent struct {
	Case  string `json:"case" doc:"the number of the parent case"`
	Key   string `json:"key" doc:"the name that the parent's procedure has for the child case"`
	After string `json:"after,omitempty" doc:"the number of a sibling case that precedes the child. The child is notified of that sibling's outcome"`
	Kinds []Kind `json:"kinds,omitempty" doc:"the kinds of all ancestors, the topmost first. Only procedures defined as data set them, since only they can form a cycle"`
}

// ChildFailedSuffix is the suffix of a stage that opens because a child could not be filed, or ended
// without a decision.
const ChildFailedSuffix = "-child-failed"

// Opening is a request to open a child case. It is idempotent by parent and key.
type Opening struct {
	Parent
	Kind Kind  `json:"kind"`
	By   Actor `json:"by"` // the applicant, who must be allowed to start such a case by hand
	// Form holds the ids and figures of the child's form that the parent's workflow knows. Take names the fields that
	// are copied from the parent's form, so that what people wrote does not pass through Temporal.
	Form json.RawMessage   `json:"form"`
	Take map[string]string `json:"take,omitempty"`
	AsOf AsOf              `json:"as_of,omitzero"`
	// Answered is the command with which a post has filled in the child's whole form. Form and Take are in it already.
	Answered string `json:"answered,omitempty"`
}

// Child is a case that another has opened. It is also the payload of ChildOpened, ChildRefused and ChildEnded.
type Child struct {
	Key      string        `json:"key" doc:"the name that the parent's procedure has for this linked case"`
	Kind     Kind          `json:"kind" doc:"the code of the linked case's procedure"`
	Name     string        `json:"name" doc:"the Chinese name of the linked case's procedure"`
	Case     string        `json:"case,omitempty" doc:"the linked case's number; empty if it could not be opened"`
	Refused  string        `json:"refused,omitempty" doc:"the reason why the case could not be opened"`
	Ends     bool          `json:"ends,omitempty" doc:"whether the linked case ends with its parent, if the parent ends early"`
	After    string        `json:"after,omitempty" doc:"the key of the sibling case that precedes this one"`
	Segment  string        `json:"segment,omitempty" doc:"the part of the stage bar in which the parent is while it waits for this case"`
	Outcome  *Outcome      `json:"outcome,omitempty" doc:"the way in which the linked case has ended; absent while it runs"`
	Holds    bool          `json:"holds,omitempty" doc:"whether the parent is on hold until the linked case has ended, or releases it"`
	HeldFrom calendar.Date `json:"held_from,omitzero" doc:"the real day on which that hold began, if it was entered on a later day"`
}

// Title names a child in a sentence: 社区党组织换届选举（XW-DZ-2026-003）.
func (c Child) Title() string { return c.Name + "（" + c.Case + "）" }

// Codes of waits for linked cases.
const (
	WaitChild  = "child"  // the wait for a child's outcome
	WaitRemedy = "remedy" // while a supplier's challenge or complaint keeps the case on hold
)

// FamilySignal tells a case that a child or the preceding case has ended, or that its parent has ended early and it
// must end too. It also tells a parent of a child that was filed by hand. Its payload is FamilyNews.
const FamilySignal = "family"

// FamilyNews is the payload of FamilySignal: how a linked case has ended, or that it joins this one.
type FamilyNews struct {
	Case    string   `json:"case"` // its number
	Outcome Outcome  `json:"outcome"`
	Joins   *Joining `json:"joins,omitempty"`
}

// Joining links a case that was filed about another case, such as a 质疑, to that case as its child. It is sent when
// the child starts, and again when the parent no longer has to wait for it.
type Joining struct {
	Child
	By Actor `json:"by"`
}

// TerminationOutcome returns the outcome of a case whose parent has ended early.
func (n FamilyNews) TerminationOutcome() Outcome {
	return Outcome{
		State:  Terminated,
		Result: "主办件 " + n.Case + " 提前结束（" + n.Outcome.Ending() + "），本件随之终止",
	}
}

// Repetition is a request to submit a parent case's answer to one of its children too, with the same
// opinion and attachments.
type Repetition struct {
	ID    string `json:"id"`    // the id of the command that is sent to the child
	Child string `json:"child"` // its number
	Stage string `json:"stage"`
	By    Actor  `json:"by"`    // the person in whose name it is submitted, who must hold the child's task
	AsOf  AsOf   `json:"as_of"` // the parent's answer
}
