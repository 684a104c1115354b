package procedure

import (
	"slices"
	"time"
)

// Objections to a notice on display (公示异议). The record has their numbers and results. Who objected, and what was
// written, stays encrypted in the stored command.

// The actions. The server decides who may object; the holder of the stage that investigates replies.
const (
	ActObject Action = "object" // 提出异议
	ActReply  Action = "reply"  // 答复异议
)

// The results of an objection, as the answer of ActReply.
const (
	ObjectionUpheld    Answer = "upheld"
	ObjectionDismissed Answer = "dismissed"
)

// ObjectionField is the private member of a command's fields that holds an objection or its reply.
const ObjectionField = "$objection"

// A case takes at most so many objections online, and more at the counter, so that a flood shuts nobody out. They are
// product defaults [D].
const (
	MaxObjectionsOnline = 200
	MaxObjections       = 500
)

// Objected is the payload of ObjectionRaised.
type Objected struct {
	No     int    `json:"no"` // within the case, from 1
	Notice string `json:"notice"`
}

// Replied is the payload of ObjectionAnswered.
type Replied struct {
	Nos    []int `json:"nos"`
	Upheld bool  `json:"upheld"`
}

// Objections is the state of a case's objections in a Snapshot. Only the workflow fills it in.
type Objections struct {
	Notice     string    // id of the notice that takes objections now; empty: none
	Until      time.Time // the end of its display
	Raised     int
	Unanswered []int
	Undecided  bool // a correction has repeated the display before the stage that investigates them was answered
}

// ObjectionsClosed returns the refusal for an objection after the display has ended. It says what to do instead.
func ObjectionsClosed() *Error {
	return Errorf(Conflict, "objection.closed",
		"公示已结束，不再接收异议。如仍需反映情况，请联系公示单位或街道，也可拨打 12345。")
}

// ObjectionsUnanswered returns the refusal to leave a stage while n objections await their reply.
func ObjectionsUnanswered(n int) *Error {
	return Errorf(Conflict, "objection.unanswered", "尚有 %d 条异议未答复。请先在办件的「异议」中逐条答复。", n)
}

// awaitsReplies reports whether an answer must wait until all objections have their replies. An amendment need not wait
// if it is abandoned. Nor need it wait before the execution, when it can only withdraw the application.
func (d Snapshot) awaitsReplies(stage Stage, answer Answer) bool {
	if stage.Amends != nil {
		return d.State == Executing && answer != Abandon
	}
	return stage.Name != ConfirmationStage
}

// checkRaise refuses a new objection outside the notice's display period, or beyond the case's limit.
func (o Objections) checkRaise(c Command) *Error {
	switch {
	case o.Notice == "" || c.Notice == nil || c.Notice.Notice != o.Notice || !c.At.Before(o.Until):
		return ObjectionsClosed()
	case o.Raised >= MaxObjections:
		return Errorf(Conflict, "objection.many",
			"本办件已收到 %d 条异议，无法继续登记。请向公示单位提交书面材料。", o.Raised)
	case o.Raised >= MaxObjectionsOnline && c.Actor.Role == Resident:
		return Errorf(Conflict, "objection.many",
			"网上异议数量已达上限。请在公示期内到社区或街道当面提出，由工作人员登记。")
	}
	return nil
}

// checkReply refuses a reply unless it names at least one objection, and only unanswered ones.
func (o Objections) checkReply(c Command) *Error {
	if len(c.Objections) == 0 ||
		slices.ContainsFunc(c.Objections, func(no int) bool { return !slices.Contains(o.Unanswered, no) }) {
		return Errorf(Conflict, "objection.answered", "所选异议已答复或不存在，请刷新后查看。")
	}
	return nil
}

// Result returns in Chinese whether the objections were upheld.
func (p Replied) Result() string {
	if p.Upheld {
		return "异议成立"
	}
	return "异议不成立"
}
