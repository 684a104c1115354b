package procedure

import (
	"slices"

	"gongzhi/internal/slicex"
)

// Amendment describes a stage that changes an earlier decision in a running case (变更), such as moving an election
// day. It says when the stage can be opened, and by whom. The stage's Writes and Asks are the fields that it changes.
// Such a stage has EditsForm, Optional and Binding set, and offers AmendmentOptions.
type Amendment struct {
	// During names the stages and the waits (Waiting.What) of which one must be open. List them in their order: the
	// last stage of an amendment that moves the form's day is the one that waits for that day.
	During []string
	// BeforeExecution names stages that count like those of During, but only until the case is Executing.
	BeforeExecution []string
	// Executing makes it possible throughout the execution, whatever is open.
	Executing bool
	// Unless names stages and waits of which none may be open.
	Unless []string
	// Closed is the error message at any other time. It names what to do instead.
	Closed string
	// Figure names a setting of the rule pack (the local legal parameters) whose value picks one of Deciders. Without
	// one, and in a case that was filed before the pack had it, the stage's Seat decides.
	Figure   string
	Deciders map[int64]Seat
	// Also are further seats that may make it, each with another role.
	Also []Seat
	// ByAgent lets a PurchaseAgent open the amendment too, while the agent holds a task of a stage in During.
	ByAgent bool
}

// AmendmentOptions returns an amendment's two answers: make the change with a reason (its button says
// label), or abandon it.
func AmendmentOptions(label string) []Option {
	return []Option{
		{Answer: Submit, Label: label, Said: "已变更", Effect: Forward, Opinion: true, After: "变更立即生效，记入办理记录"},
		{Answer: Abandon, Label: "不再变更", Said: "不再变更", Effect: Stop, After: "办件按原内容继续办理"},
	}
}

// Amending is the payload of AmendmentOpened.
type Amending struct {
	Stage string `json:"stage"`
	Title string `json:"title"`
}

// Amendments returns the procedure's amendment stages (变更), which are opened on demand and not in
// the order of stages. It leaves out those that p's version of the steps lacks.
func (p Procedure) Amendments() []Stage {
	return slices.DeleteFunc(slices.Clone(p.Stages), func(s Stage) bool {
		return s.Amends == nil || p.Differences.Lacks(s)
	})
}

// Decider returns the seat that decides the amendment s in a case with these figures of the rule pack.
// s.Amends must be set.
func (s Stage) Decider(figures map[string]int64) Seat {
	if value, pinned := figures[s.Amends.Figure]; pinned {
		if seat, known := s.Amends.Deciders[value]; known {
			return seat
		}
	}
	return s.Seat
}

// DeciderFor is Decider for a user in a role: the seat has that role if it is the stage's Fallback, or that of one of
// Amendment.Also. A unit's head without a seat of his own gets that of an office.
func (s Stage) DeciderFor(figures map[string]int64, role Role) Seat {
	if i := slices.IndexFunc(s.Amends.Also, func(seat Seat) bool { return seat.Role == role }); i >= 0 {
		return s.Amends.Also[i]
	}
	seat := s.Decider(figures)
	if role != "" && role == s.Fallback {
		seat.Role = role
	}
	if role != seat.Role && !role.StandsInFor(seat.Role) {
		office, found := slicex.Find(s.Amends.Also, func(also Seat) bool { return role.StandsInFor(also.Role) })
		if found {
			return office
		}
	}
	return seat
}

// IsPossible reports whether the amendment can be made in a case with this state. open names the case's open
// stages and waits.
func (a Amendment) IsPossible(state CaseState, open []string) bool {
	isOpen := func(name string) bool { return slices.Contains(open, name) }
	during := slices.ContainsFunc(a.During, isOpen) ||
		(state != Executing && slices.ContainsFunc(a.BeforeExecution, isOpen))
	during = during || (a.Executing && state == Executing)
	return during && !slices.ContainsFunc(a.Unless, isOpen)
}

// errClosed returns the refusal for an amendment that cannot be made at this point of the case.
func (a Amendment) errClosed() *Error {
	return Errorf(Conflict, "amend.closed", "%s", FullStop(a.Closed))
}

// NoAmendment returns the refusal for an amendment that the procedure does not have.
func NoAmendment(p Procedure) *Error {
	return Errorf(Invalid, "amend.unknown", "「%s」不支持该项变更。", p.Name)
}

// NotDecider returns the refusal for an actor who does not decide on the amendment.
func NotDecider(s Stage, seat Seat) *Error {
	posts := seat.Role.Title()
	if seat.Where == AtFiler {
		posts = "发起人"
	}
	for _, also := range s.Amends.Also {
		if also.Role != seat.Role {
			posts += "、" + also.Role.Title()
		}
	}
	return Errorf(Forbidden, "amend.not_decider", "「%s」由本办件的%s决定。", s.Title, posts)
}

// checkAmend refuses to open an amendment that is unknown, already open, not possible now, or not for
// the actor to decide.
func (d Snapshot) checkAmend(c Command) *Error {
	s, _ := d.Procedure.Stage(c.Stage)
	if s.Amends == nil || d.Procedure.Differences.Lacks(s) {
		return NoAmendment(d.Procedure)
	}
	seat := s.DeciderFor(d.Figures, c.Actor.Role)
	switch {
	case !d.holdsSeat(c.Actor, seat) && !d.isDecidersAgent(c.Actor, *s.Amends):
		return NotDecider(s, seat)
	case slices.Contains(d.Open, s.Name):
		return Errorf(Conflict, "amend.open", "「%s」已提出，请在相应待办中办理。", s.Title)
	case !s.Amends.IsPossible(d.State, d.Open):
		return s.Amends.errClosed()
	}
	return nil
}

// holdsSeat reports whether by has the seat's role in an allowed unit. A seat at the initiator allows only the
// initiator's unit, and one at the district any unit. Other seats allow d.Units, or any unit if that is nil.
func (d Snapshot) holdsSeat(by Actor, seat Seat) bool {
	switch {
	case seat.Where == AtFiler && d.Initiator.IsStaff():
		return by.User == d.Initiator.User
	case by.Role != seat.Role && !by.Role.StandsInFor(seat.Role): // the server checks that the office is empty
		return false
	case seat.Where == AtInitiator, seat.Where == AtFiler:
		return by.Unit == d.Initiator.Unit
	}
	return d.Units == nil || seat.Where == AtDistrict || slices.Contains(d.Units, by.Unit)
}

// isDecidersAgent reports whether a.ByAgent is set and by is a purchase agent who holds an open task of a
// stage in a.During.
func (d Snapshot) isDecidersAgent(by Actor, a Amendment) bool {
	return a.ByAgent && by.Role == PurchaseAgent && slices.ContainsFunc(d.Tasks, func(t TaskSnapshot) bool {
		return t.Live && t.Added == "" && t.Holder.IsHeldBy(by) && slices.Contains(a.During, t.Stage.Name)
	})
}

// NoSignerAfter returns the refusal to add a signer after the holder (后加签) at a stage whose answer
// takes effect at once.
func NoSignerAfter(s Stage) *Error {
	return Errorf(Conflict, "amend.add_after", "「%s」一经提交即生效，不支持后加签。如需他人审核，请使用前加签。",
		s.Title)
}

// checkAmendmentTask refuses two commands on an amendment's task: adding a signer after the holder (后加签), and the
// answer that makes the change if the amendment is no longer possible. It returns nil for any other task.
func (d Snapshot) checkAmendmentTask(c Command) *Error {
	t := d.findTask(c.Task)
	if t == nil || t.Stage.Amends == nil {
		return nil
	}
	if c.Action == ActAddAfter {
		return NoSignerAfter(t.Stage)
	}
	o, _ := t.Stage.Option(c.Answer)
	if c.Action == ActAnswer && o.Effect == Forward && !t.Stage.Amends.IsPossible(d.State, d.Open) {
		return t.Stage.Amends.errClosed()
	}
	return nil
}
