package sim

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
)

// StageRule is what the handbook says of one stage.
type StageRule struct {
	Role procedure.Role
	// Units returns those that must each be asked. nil: the stage has a round for each unit, which its
	// procedure checks.
	Units    func(c *Case) []string
	Workdays int            // 0: it has no period in working days
	Superior procedure.Role // the post to which a late task is reported
	Hearing  bool           // every answer is an opinion, and silence is recorded as such
	Vetoes   bool           // one objection ends it
}

// UnitsHolding returns the rule of a stage that asks every unit in which somebody holds a post.
func UnitsHolding(role procedure.Role) func(*Case) []string {
	return func(c *Case) (units []string) {
		for _, a := range c.W.Holders("", role) {
			units = append(units, a.Unit)
		}
		return units
	}
}

// AuditedRound is one entry into a stage.
type AuditedRound struct {
	Stage   string
	Entered time.Time // when the stage was entered
	units   []string  // that must be asked
	Seats   []*auditedSeat
	touched int64 // the last event about it
	open    bool
	void    bool // the answer that led to it was taken back, or a round beside it was sent back
}

// auditedSeat is one task of a round.
type auditedSeat struct {
	Round    *AuditedRound
	task     string
	Unit     string
	holder   procedure.Holder
	Added    string
	vacant   bool // it stands for a post that no unit has
	live     bool
	answered *procedure.Answered
	silent   bool
}

// RoundAudit follows the record of a case, and checks who is asked in each stage, for how long, and that each stage
// and the end follow from the answers. A procedure supplies its rules and hooks. Violations are named after its
// kind: admission.order.
type RoundAudit struct {
	C     *Case // the audited case
	rules map[string]StageRule
	// OnEvent sees every event first. OnOpen sees the first task of a round, and OnLeave the result of a round
	// that is not void.
	OnEvent func(e cases.EventView)
	OnOpen  func(r *AuditedRound, p procedure.Opened)
	OnLeave func(r *AuditedRound, result procedure.Answered)

	seen      int
	Now       time.Time       // the time of the event that is being read
	Rounds    []*AuditedRound // in the order in which they were entered
	Seats     map[string]*auditedSeat
	Clocks    map[string]calendar.Deadline // as each was started
	Next      []string                     // the stages that must be entered now
	Optional  []string                     // those that may be
	End       procedure.CaseState          // in which the case must end now
	takenBack *auditedSeat                 // whose stage is to be asked again
	Approved  bool
}

// NewRoundAudit returns the audit of a case that must begin with the stages first.
func NewRoundAudit(c *Case, rules map[string]StageRule, first ...string) *RoundAudit {
	a := &RoundAudit{
		C:      c,
		rules:  rules,
		Next:   first,
		Seats:  map[string]*auditedSeat{},
		Clocks: map[string]calendar.Deadline{},
	}
	a.OnEvent = func(cases.EventView) {}
	a.OnOpen = func(r *AuditedRound, p procedure.Opened) { a.CheckPeriod(p, r.Entered) }
	return a
}

// Failf reports a broken rule under the name of the case's kind.
func (a *RoundAudit) Failf(rule, format string, args ...any) {
	a.C.Failf(string(a.C.Case.Kind)+"."+rule, format, args...)
}

// Check follows the events that are new.
func (a *RoundAudit) Check() {
	for _, e := range a.C.Events[a.seen:] {
		if e.Seq > 1 && !Simultaneous(e.At, a.Now) {
			a.checkSettled()
		}
		a.OnEvent(e)

		a.Now = e.At
		switch e.Type {
		case procedure.ClockStarted:
			var p procedure.Clocked
			a.C.Decode(e.Data, &p)
			a.Clocks[p.Clock] = p.Deadline
		case procedure.StageEntered:
			a.enter(e)
		case procedure.TaskOpened:
			a.openSeat(e)
		case procedure.TaskAnswered, procedure.TaskClosed, procedure.TaskReopened, procedure.TaskMoved:
			a.followSeat(e)
		case procedure.StageLeft:
			a.leave(e)
		case procedure.CaseClosed:
			a.checkEnd(e)
		}
	}
	a.seen = len(a.C.Events)
}

// checkSettled checks, when time has passed, that the case has done all that the answers so far demand.
func (a *RoundAudit) checkSettled() {
	if len(a.Next) > 0 || a.End != "" {
		a.Failf("order", "at %s the case must go on with %v or end as %q, and does not",
			FormatMoment(a.Now), a.Next, a.End)
	}
	a.Optional = nil
	for _, r := range a.Rounds {
		if !r.open {
			continue
		}
		if _, decided := a.result(r); decided || r.void {
			a.Failf("order", "%s is over at %s, and stays open", r.Stage, FormatMoment(a.Now))
		}
	}
}

// RemoveOne removes the first occurrence of a name from a list, and reports whether there was one.
func RemoveOne(list *[]string, name string) bool {
	i := slices.Index(*list, name)
	if i >= 0 {
		*list = slices.Delete(*list, i, i+1)
	}
	return i >= 0
}

func (a *RoundAudit) enter(e cases.EventView) {
	var p procedure.Entered
	a.C.Decode(e.Data, &p)
	if !RemoveOne(&a.Next, p.Stage) && !RemoveOne(&a.Optional, p.Stage) {
		a.Failf("order", "%s is entered at %s, where the answers lead to %v or the end %q",
			p.Stage, FormatMoment(e.At), a.Next, a.End)
	}

	r := &AuditedRound{Stage: p.Stage, Entered: e.At, touched: e.Seq, open: true}
	if units := a.rules[p.Stage].Units; units != nil {
		r.units = units(a.C)
	}

	if a.takenBack != nil { // the other answers stand
		for _, s := range a.takenBack.Round.Seats {
			if s.answered != nil && s.Added == "" {
				s.Round = r
				r.Seats = append(r.Seats, s)
			}
		}
	}

	a.Rounds = append(a.Rounds, r)
}

// OpenRound returns the open round of a stage that the record spoke of last; nil: there is none.
func (a *RoundAudit) OpenRound(stage string) (found *AuditedRound) {
	for _, r := range a.Rounds {
		if r.open && r.Stage == stage && (found == nil || r.touched > found.touched) {
			found = r
		}
	}
	return found
}

func (a *RoundAudit) openSeat(e cases.EventView) {
	var p procedure.Opened
	a.C.Decode(e.Data, &p)
	rule, post := a.rules[p.Stage], assignedSeat(p)

	s := &auditedSeat{
		Round:  a.OpenRound(p.Stage),
		task:   p.Task,
		Unit:   post.Unit,
		holder: p.Holder,
		Added:  p.Added,
		vacant: post.IsMissing(),
		live:   true,
	}

	switch {
	case p.Parent != "":
		s.Round = a.Seats[p.Parent].Round
	case s.Round == nil:
		a.C.W.Fatalf(string(a.C.Case.Kind)+".order", a.C.Number, "%s opens outside its stage", p.Task)
	case a.takenBack != nil && a.takenBack.holder.IsSame(p.Holder): // he may have got the task from somebody else
		s.Unit = a.takenBack.Unit
		a.takenBack = nil
	case post.User == "" && a.C.Stage(p.Stage).FallsToHead() && slices.Contains(rule.Role.Heads(), post.Role):
	case post.Role != rule.Role || post.User != "":
		a.Failf("asked", "%s is given to %s", p.Title, post.Post())
	}

	r := s.Round
	first := Simultaneous(r.Entered, e.At) && !slices.ContainsFunc(r.Seats, func(o *auditedSeat) bool { return o.live })
	r.Seats = append(r.Seats, s)
	a.Seats[p.Task] = s
	if !first {
		return
	}

	stage := a.C.Stage(p.Stage)
	if stage.EscalateTo.Role != rule.Superior || (stage.Silence == procedure.Noted) != rule.Hearing {
		a.Failf("overdue", "when %s is overdue it is reported to %q, and silence means %q",
			p.Title, stage.EscalateTo.Role, stage.Silence)
	}

	a.OnOpen(r, p)
}

func (a *RoundAudit) followSeat(e cases.EventView) {
	var p struct {
		procedure.Answered
		Cause procedure.DropCause
	}
	a.C.Decode(e.Data, &p)

	s := a.Seats[p.Task]
	s.Round.touched = e.Seq
	switch e.Type {
	case procedure.TaskMoved:
		s.holder = p.Holder
	case procedure.TaskReopened:
		s.live = true
		s.answered = nil
	case procedure.TaskAnswered:
		s.live = false
		s.answered = &p.Answered
		a.checkAnswerer(s, e.Actor)
		if p.Answer == procedure.Return {
			a.VoidOpenRounds()
			s.Round.void = false
		}
	case procedure.TaskClosed:
		s.live = false
		s.silent = p.Cause == procedure.DropSilent || p.Cause.IsCutOff()
		if p.Cause == procedure.DropSeated {
			s.Round.units = a.rules[s.Round.Stage].Units(a.C)
		}
		if p.Cause == procedure.DropTakenBack {
			a.takenBack = s
			a.Next = []string{s.Round.Stage}
			a.VoidOpenRounds()
		}
	}
}

// VoidOpenRounds marks the rounds that are still open as void.
func (a *RoundAudit) VoidOpenRounds() {
	for _, r := range a.Rounds {
		r.void = r.void || r.open
	}
}

// VoidOpenRoundsOf is VoidOpenRounds for some stages.
func (a *RoundAudit) VoidOpenRoundsOf(stages ...string) {
	for _, r := range a.Rounds {
		r.void = r.void || (r.open && slices.Contains(stages, r.Stage))
	}
}

// checkAnswerer checks that a task is answered by its holder or in his name. An operator may only send it back.
func (a *RoundAudit) checkAnswerer(s *auditedSeat, by procedure.Actor) {
	w, h := a.C.W, s.holder
	holds := by.Role == h.Role && w.Successor(by.Unit) == w.Successor(h.Unit)
	if h.User != "" {
		holds = by.User == h.User || by.For == h.User
	}
	if !holds && (by.Role != procedure.Operator || s.answered.Answer != procedure.Return) {
		a.Failf("answerer", "%s answers the task of %s in %s", by.Title(), h.Post(), s.Round.Stage)
	}
}

// checkAsked checks that a round has asked the units that it must. Units that have merged are asked as one.
func (a *RoundAudit) checkAsked(r *AuditedRound) {
	if len(r.units) == 0 {
		return
	}

	w, rule := a.C.W, a.rules[r.Stage]
	var asked []string
	for _, s := range r.Seats {
		if s.Added == "" && !s.vacant {
			asked = append(asked, w.Successor(s.Unit))
		}
	}

	var concerned []string
	for _, unit := range r.units {
		concerned = append(concerned, w.Successor(unit))
		if !slices.Contains(asked, w.Successor(unit)) {
			a.Failf("unheard", "%s asks %v, and not %s", r.Stage, asked, unit)
		}
	}

	for _, unit := range asked {
		// A post of the district is also asked where it is vacant.
		if !slices.Contains(concerned, unit) && !slices.Contains(DepartmentsWith(rule.Role), unit) {
			a.Failf("asked", "%s asks %s, which is not among %v", r.Stage, unit, concerned)
		}
	}
}

// result computes what the answers of a round come to, and whether they end it.
func (a *RoundAudit) result(r *AuditedRound) (result procedure.Answered, decided bool) {
	rule := a.rules[r.Stage]
	decided = true
	objected := false
	for _, s := range r.Seats {
		switch {
		case s.answered == nil:
			decided = decided && (s.silent || (!s.live && (s.Added != "" || s.vacant)))
		case s.answered.Answer == procedure.Return:
			return *s.answered, true
		case s.Added == "before": // advice
		case s.answered.Answer == procedure.Object && rule.Vetoes:
			objected = true
		case s.Added == "" && result.Answer != procedure.AgreeIf:
			result = *s.answered
		}
	}

	if objected {
		return procedure.Answered{Answer: procedure.Object}, true
	}
	return result, decided
}

func (a *RoundAudit) leave(e cases.EventView) {
	var p procedure.Left
	a.C.Decode(e.Data, &p)
	r := a.OpenRound(p.Stage)
	if r == nil {
		a.C.W.Fatalf(string(a.C.Case.Kind)+".order", a.C.Number, "%s is left, and was not entered", p.Stage)
	}

	r.open = false
	a.checkAsked(r)
	if r.void {
		return
	}

	a.takenBack = nil
	result, decided := a.result(r)
	given := slices.ContainsFunc(r.Seats, func(s *auditedSeat) bool {
		return (s.silent && p.Answer == procedure.Silent) || (s.answered != nil && s.answered.Answer == p.Answer)
	})
	switch {
	case !decided:
		a.Failf("unheard", "%s ends at %s before all have answered or their time is up", p.Title, FormatMoment(e.At))
	case !given || (!a.rules[r.Stage].Hearing && p.Answer != cmp.Or(result.Answer, procedure.Silent)):
		a.Failf("result", "%s ends with %q, and its answers come to %q", p.Title, p.Answer, result.Answer)
	}

	a.OnLeave(r, result)
}

// checkEnd checks that a case ends as its answers demand, or as the applicant or an operator has ended it.
func (a *RoundAudit) checkEnd(e cases.EventView) {
	var p procedure.Closed
	a.C.Decode(e.Data, &p)
	want := a.End
	switch {
	case p.Outcome.Cause == procedure.Delisted: // the audit of the revision checks that
		want = procedure.Terminated
	case e.Actor.User == "":
	case e.Actor.Role == procedure.Operator:
		want = procedure.Terminated
	case a.Approved:
		want = procedure.Cancelled
	default:
		want = procedure.Withdrawn
	}

	if p.Outcome.State != want || a.C.Case.State != want {
		a.Failf("outcome", "the case ends as %q at %s, where the answers lead to %v or the end %q",
			p.Outcome.State, FormatMoment(e.At), a.Next, want)
	}
}

// CheckPeriod checks that the first task of a round runs on the period of its stage, counted from a moment. The common
// invariants count it.
func (a *RoundAudit) CheckPeriod(p procedure.Opened, from time.Time) {
	days := a.rules[p.Stage].Workdays
	d, dated := a.Clocks[p.Clock]
	if days == 0 && !dated {
		return
	}
	if d.Rule.Period != (calendar.Period{N: days, Unit: calendar.Workday}) || !countsDays(d.Rule) ||
		!Simultaneous(d.Anchor, from) {
		a.Failf("period", "%s has %+v from %s, not %d working days from %s",
			p.Title, d.Rule.Period, FormatMoment(d.Anchor), days, FormatMoment(from))
	}
}

// LastStageAnswers are the answers with which the stages of a case were last left.
func LastStageAnswers(c *Case) map[string]procedure.Answer {
	last := map[string]procedure.Answer{}
	for _, e := range EventsOf[procedure.Left](c, procedure.StageLeft) {
		last[e.Value.Stage] = e.Value.Answer
	}
	return last
}
