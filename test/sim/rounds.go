package sim

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// stageRule is what the handbook says of one stage.
type stageRule struct {
	role procedure.Role
	// units returns those that must each be asked. nil: the stage has a round for each unit, which its procedure checks.
	units    func(c *Case) []string
	workdays int // 0: it has no period in working days
	superior procedure.Role
	hearing  bool // every answer is an opinion, and silence is recorded as such
	vetoes   bool // one objection ends it
}

// unitsHolding returns the rule of a stage that asks every unit in which somebody holds a post.
func unitsHolding(role procedure.Role) func(*Case) []string {
	return func(c *Case) (units []string) {
		for _, a := range c.W.Holders("", role) {
			units = append(units, a.Unit)
		}
		return units
	}
}

// auditedRound is one entry into a stage.
type auditedRound struct {
	stage   string
	entered time.Time
	units   []string // that must be asked
	seats   []*auditedSeat
	touched int64 // the last event about it
	open    bool
	void    bool // the answer that led to it was taken back, or a round beside it was sent back
}

// auditedSeat is one task of a round.
type auditedSeat struct {
	round    *auditedRound
	task     string
	unit     string
	holder   procedure.Holder
	added    string
	vacant   bool // it stands for a post that no unit has
	live     bool
	answered *procedure.Answered
	silent   bool
}

// roundAudit follows the record of a case, and checks who is asked in each stage, for how long, and that each stage and the end follow from
// the answers. A procedure supplies its rules and hooks. Violations are named after its kind: admission.order.
type roundAudit struct {
	c     *Case
	rules map[string]stageRule
	// onEvent sees every event first. onOpen sees the first task of a round, and onLeave the result of a round that is not void.
	onEvent func(e cases.EventView)
	onOpen  func(r *auditedRound, p procedure.Opened)
	onLeave func(r *auditedRound, result procedure.Answered)

	seen      int
	now       time.Time
	rounds    []*auditedRound
	seats     map[string]*auditedSeat
	clocks    map[string]calendar.Deadline // as each was started
	next      []string                     // the stages that must be entered now
	optional  []string                     // those that may be
	end       procedure.CaseState          // in which the case must end now
	takenBack *auditedSeat                 // whose stage is to be asked again
	approved  bool
}

func newRoundAudit(c *Case, rules map[string]stageRule, first ...string) *roundAudit {
	a := &roundAudit{c: c, rules: rules, next: first, seats: map[string]*auditedSeat{}, clocks: map[string]calendar.Deadline{}}
	a.onEvent = func(cases.EventView) {}
	a.onOpen = func(r *auditedRound, p procedure.Opened) { a.checkPeriod(p, r.entered) }
	return a
}

func (a *roundAudit) failf(rule, format string, args ...any) {
	a.c.Failf(string(a.c.Case.Kind)+"."+rule, format, args...)
}

// check follows the events that are new.
func (a *roundAudit) check() {
	for _, e := range a.c.Events[a.seen:] {
		if e.Seq > 1 && !simultaneous(e.At, a.now) {
			a.checkSettled()
		}
		a.onEvent(e)
		a.now = e.At
		switch e.Type {
		case procedure.ClockStarted:
			var p procedure.Clocked
			a.c.Decode(e.Data, &p)
			a.clocks[p.Clock] = p.Deadline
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
	a.seen = len(a.c.Events)
}

// checkSettled checks, when time has passed, that the case has done all that the answers so far demand.
func (a *roundAudit) checkSettled() {
	if len(a.next) > 0 || a.end != "" {
		a.failf("order", "at %s the case must go on with %v or end as %q, and does not", formatMoment(a.now), a.next, a.end)
	}
	a.optional = nil
	for _, r := range a.rounds {
		if !r.open {
			continue
		}
		if _, decided := a.result(r); decided || r.void {
			a.failf("order", "%s is over at %s, and stays open", r.stage, formatMoment(a.now))
		}
	}
}

func removeOne(list *[]string, name string) bool {
	i := slices.Index(*list, name)
	if i >= 0 {
		*list = slices.Delete(*list, i, i+1)
	}
	return i >= 0
}

func (a *roundAudit) enter(e cases.EventView) {
	var p procedure.Entered
	a.c.Decode(e.Data, &p)
	if !removeOne(&a.next, p.Stage) && !removeOne(&a.optional, p.Stage) {
		a.failf("order", "%s is entered at %s, where the answers lead to %v or the end %q", p.Stage, formatMoment(e.At), a.next, a.end)
	}
	r := &auditedRound{stage: p.Stage, entered: e.At, touched: e.Seq, open: true}
	if units := a.rules[p.Stage].units; units != nil {
		r.units = units(a.c)
	}
	if a.takenBack != nil { // the other answers stand
		for _, s := range a.takenBack.round.seats {
			if s.answered != nil && s.added == "" {
				s.round = r
				r.seats = append(r.seats, s)
			}
		}
	}
	a.rounds = append(a.rounds, r)
}

// openRound returns the open round of a stage that the record spoke of last; nil: there is none.
func (a *roundAudit) openRound(stage string) (found *auditedRound) {
	for _, r := range a.rounds {
		if r.open && r.stage == stage && (found == nil || r.touched > found.touched) {
			found = r
		}
	}
	return found
}

func (a *roundAudit) openSeat(e cases.EventView) {
	var p procedure.Opened
	a.c.Decode(e.Data, &p)
	rule, post := a.rules[p.Stage], assignedSeat(p)
	s := &auditedSeat{round: a.openRound(p.Stage), task: p.Task, unit: post.Unit, holder: p.Holder, added: p.Added, vacant: post.IsMissing(), live: true}
	switch {
	case p.Parent != "":
		s.round = a.seats[p.Parent].round
	case s.round == nil:
		a.c.W.Fatalf(string(a.c.Case.Kind)+".order", a.c.Number, "%s opens outside its stage", p.Task)
	case a.takenBack != nil && a.takenBack.holder.IsSame(p.Holder): // he may have got the task from somebody else
		s.unit = a.takenBack.unit
		a.takenBack = nil
	case post.Role != rule.role || post.User != "":
		a.failf("asked", "%s is given to %s", p.Title, post.Post())
	}
	r := s.round
	first := simultaneous(r.entered, e.At) && !slices.ContainsFunc(r.seats, func(o *auditedSeat) bool { return o.live })
	r.seats = append(r.seats, s)
	a.seats[p.Task] = s
	if !first {
		return
	}
	stage := a.c.stage(p.Stage)
	if stage.EscalateTo.Role != rule.superior || (stage.Silence == procedure.Noted) != rule.hearing {
		a.failf("overdue", "when %s is overdue it is reported to %q, and silence means %q", p.Title, stage.EscalateTo.Role, stage.Silence)
	}
	a.onOpen(r, p)
}

func (a *roundAudit) followSeat(e cases.EventView) {
	var p struct {
		procedure.Answered
		Cause procedure.DropCause
	}
	a.c.Decode(e.Data, &p)
	s := a.seats[p.Task]
	s.round.touched = e.Seq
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
			a.voidOpenRounds()
			s.round.void = false
		}
	case procedure.TaskClosed:
		s.live = false
		s.silent = p.Cause == procedure.DropSilent
		if p.Cause == procedure.DropSeated {
			s.round.units = a.rules[s.round.stage].units(a.c)
		}
		if p.Cause == procedure.DropTakenBack {
			a.takenBack = s
			a.next = []string{s.round.stage}
			a.voidOpenRounds()
		}
	}
}

func (a *roundAudit) voidOpenRounds() {
	for _, r := range a.rounds {
		r.void = r.void || r.open
	}
}

// checkAnswerer checks that a task is answered by its holder or in his name. An operator may only send it back.
func (a *roundAudit) checkAnswerer(s *auditedSeat, by procedure.Actor) {
	w, h := a.c.W, s.holder
	holds := by.Role == h.Role && w.successor(by.Unit) == w.successor(h.Unit)
	if h.User != "" {
		holds = by.User == h.User || by.For == h.User
	}
	if !holds && (by.Role != procedure.Operator || s.answered.Answer != procedure.Return) {
		a.failf("answerer", "%s answers the task of %s in %s", by.Title(), h.Post(), s.round.stage)
	}
}

// checkAsked checks that a round has asked the units that it must. Units that have merged are asked as one.
func (a *roundAudit) checkAsked(r *auditedRound) {
	if len(r.units) == 0 {
		return
	}
	w, rule := a.c.W, a.rules[r.stage]
	var asked []string
	for _, s := range r.seats {
		if s.added == "" && !s.vacant {
			asked = append(asked, w.successor(s.unit))
		}
	}
	var concerned []string
	for _, unit := range r.units {
		concerned = append(concerned, w.successor(unit))
		if !slices.Contains(asked, w.successor(unit)) {
			a.failf("unheard", "%s asks %v, and not %s", r.stage, asked, unit)
		}
	}
	for _, unit := range asked {
		// A post of the district is also asked where it is vacant.
		if !slices.Contains(concerned, unit) && !slices.Contains(departmentsWith(rule.role), unit) {
			a.failf("asked", "%s asks %s, which is not among %v", r.stage, unit, concerned)
		}
	}
}

// result computes what the answers of a round come to, and whether they end it.
func (a *roundAudit) result(r *auditedRound) (result procedure.Answered, decided bool) {
	rule := a.rules[r.stage]
	decided = true
	objected := false
	for _, s := range r.seats {
		switch {
		case s.answered == nil:
			decided = decided && (s.silent || !s.live && (s.added != "" || s.vacant))
		case s.answered.Answer == procedure.Return:
			return *s.answered, true
		case s.added == "before": // advice
		case s.answered.Answer == procedure.Object && rule.vetoes:
			objected = true
		case s.added == "" && result.Answer != procedure.AgreeIf:
			result = *s.answered
		}
	}
	if objected {
		return procedure.Answered{Answer: procedure.Object}, true
	}
	return result, decided
}

func (a *roundAudit) leave(e cases.EventView) {
	var p procedure.Left
	a.c.Decode(e.Data, &p)
	r := a.openRound(p.Stage)
	if r == nil {
		a.c.W.Fatalf(string(a.c.Case.Kind)+".order", a.c.Number, "%s is left, and was not entered", p.Stage)
	}
	r.open = false
	a.checkAsked(r)
	if r.void {
		return
	}
	a.takenBack = nil
	result, decided := a.result(r)
	given := slices.ContainsFunc(r.seats, func(s *auditedSeat) bool {
		return s.silent && p.Answer == procedure.Silent || s.answered != nil && s.answered.Answer == p.Answer
	})
	switch {
	case !decided:
		a.failf("unheard", "%s ends at %s before all have answered or their time is up", p.Title, formatMoment(e.At))
	case !given || !a.rules[r.stage].hearing && p.Answer != result.Answer:
		a.failf("result", "%s ends with %q, and its answers come to %q", p.Title, p.Answer, result.Answer)
	}
	a.onLeave(r, result)
}

// checkEnd checks that a case ends as its answers demand, or as the applicant or an operator has ended it.
func (a *roundAudit) checkEnd(e cases.EventView) {
	var p procedure.Closed
	a.c.Decode(e.Data, &p)
	want := a.end
	switch {
	case e.Actor.User == "":
	case e.Actor.Role == procedure.Operator:
		want = procedure.Terminated
	case a.approved:
		want = procedure.Cancelled
	default:
		want = procedure.Withdrawn
	}
	if p.Outcome.State != want || a.c.Case.State != want {
		a.failf("outcome", "the case ends as %q at %s, where the answers lead to %v or the end %q", p.Outcome.State, formatMoment(e.At), a.next, want)
	}
}

// checkPeriod checks that the first task of a round runs on the period of its stage, counted from a moment. The common invariants count it.
func (a *roundAudit) checkPeriod(p procedure.Opened, from time.Time) {
	days := a.rules[p.Stage].workdays
	d, dated := a.clocks[p.Clock]
	if days == 0 && !dated {
		return
	}
	if d.Rule.Period != (calendar.Period{N: days, Unit: calendar.Workday}) || !countsDays(d.Rule) || !simultaneous(d.Anchor, from) {
		a.failf("period", "%s has %+v from %s, not %d working days from %s", p.Title, d.Rule.Period, formatMoment(d.Anchor), days, formatMoment(from))
	}
}
