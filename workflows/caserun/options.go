package caserun

import (
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// Option configures one entry into a stage (a Round), for example who is asked and by when.
type Option func(*askOptions)

type askOptions struct {
	target      string             // the unit of a seat at AtTarget
	ofEach      bool               // the stage is asked of each community of the case
	person      *procedure.Holder  // the person in that unit who is asked by name
	people      []procedure.Holder // people who are asked by name, each with a task
	beside      procedure.Role     // a post that is asked too: see Beside
	ownTitle    string             // see TitledForSeat
	answerer    *procedure.Actor   // receives the actor who answered
	hasForm     *bool              // receives whether a form came with the answer
	subject     string             // what the round is about, such as a month («2026年10月»)
	ordinal     int                // the number that subject states
	failedCount string             // why the previous count, such as of a quorum, failed
	set         procedure.Set
	series      *string                        // the key under which rounds are numbered; nil: the target unit
	dueDay      calendar.Date                  // a fixed due day
	onWorkday   bool                           // dueDay is the platform's own, and moves to the next working day
	lastDay     calendar.Date                  // the last day of the stage's period, which may be before dueDay
	keepsLast   bool                           // lastDay stays the deadline if it has passed: see DueAfter
	missed      map[procedure.Holder]time.Time // who has missed dueWith already
	owed        bool                           // see Owed
	earliest    calendar.Date                  // see DatedFrom
	fromStep    bool                           // see FromLastStep
	happenedOn  *calendar.Date                 // receives the earlier day of the answer
	dueWith     *calendar.Deadline             // the deadline of another round, which this one gets too
	share       func() Share                   // see Sharing
	keptAnswers []*task                        // answers that stay valid when a stage is asked again after a take-back
	takenBack   *task                          // the answer that was taken back, whose holder is asked again
	moot        func() bool                    // reports that the round is no longer needed
	mootWhy     string                         // the reason with which its tasks are then closed
	// the server's command that has the stage opened, by which a forecast replays it
	command      string
	round        **Round // receives the round when it opens
	precondition precondition
	edits        []func(procedure.Stage) procedure.Stage
}

// precondition refuses an answer whose precondition is not met. It may run activities. It is called before the answer
// is accepted, so a refused answer has no effect.
type precondition func(c Case, stage string, a procedure.Answer) error

// For assigns the stage to one unit.
func For(unit string) Option { return func(a *askOptions) { a.target = unit } }

// ForCommunity assigns the stage to one of the case's communities, when each of them gets a round. Of communities that
// have merged since the filing, only one is asked; the rounds of the others do not open.
func ForCommunity(unit string) Option { return func(a *askOptions) { a.target, a.ofEach = unit, true } }

// To assigns the stage to the holder that an earlier answer named (派单). who is read when the stage opens.
func To(who *procedure.Holder) Option {
	return func(a *askOptions) {
		a.target = who.Unit
		if who.User != "" {
			a.person = new(*who)
		}
	}
}

// ToPeople assigns the stage to the given people, with one task each. people must not be empty.
func ToPeople(people []procedure.Holder) Option {
	return func(a *askOptions) { a.target, a.people = people[0].Unit, people }
}

// Beside also asks a post of the filing unit, if somebody holds it. The first answer then decides (或签).
// An empty role asks nobody.
func Beside(role procedure.Role) Option { return func(a *askOptions) { a.beside = role } }

// TitledForSeat gives another title to the task of the stage's own seat, if only the post that is asked Beside it can
// do what the stage's title says.
func TitledForSeat(title string) Option { return func(a *askOptions) { a.ownTitle = title } }

// AnsweredBy stores in who the actor who answered, so that later steps can act in their name.
func AnsweredBy(who *procedure.Actor) Option { return func(a *askOptions) { a.answerer = who } }

// NotingForm stores in came whether the round has ended with an answer that brought the form.
func NotingForm(came *bool) Option { return func(a *askOptions) { a.hasForm = came } }

// About sets the subject that tells similar tasks apart.
func About(subject string) Option { return func(a *askOptions) { a.subject = subject } }

// AboutNth is About for the nth of several things, such as a place in a ranking. format has one %d. The task records n
// as a number, in addition to the formatted subject.
func AboutNth(format string, n int) Option {
	return func(a *askOptions) { a.subject, a.ordinal = fmt.Sprintf(format, n), n }
}

// WithFailedCount adds why, the reason that the previous count (such as of a quorum) failed, to the stage's
// event and task texts.
func WithFailedCount(why string) Option { return func(a *askOptions) { a.failedCount = why } }

// InSeries numbers the stage's rounds under the key series instead of the target unit, so each new key
// starts at round 1.
func InSeries(series string) Option { return func(a *askOptions) { a.series = &series } }

// Edited changes the stage for this round. edit gets the stage as the case's version declares it, and may change its
// options in place. Edits apply in the order of the options.
func Edited(edit func(procedure.Stage) procedure.Stage) Option {
	return func(a *askOptions) { a.edits = append(a.edits, edit) }
}

// WithoutAnswer leaves out an answer that the case cannot take in this round.
func WithoutAnswer(answer procedure.Answer) Option {
	return Edited(func(s procedure.Stage) procedure.Stage {
		s.Options = slices.DeleteFunc(s.Options, func(o procedure.Option) bool { return o.Answer == answer })
		return s
	})
}

// WithReason gives an answer another label in this round, and makes it need an opinion.
func WithReason(answer procedure.Answer, label string) Option {
	return Edited(func(s procedure.Stage) procedure.Stage { return s.WithReason(answer, label) })
}

// Worded replaces what the task asks its holder to do (Stage.Does) in this round.
func Worded(does string) Option {
	return Edited(func(s procedure.Stage) procedure.Stage {
		s.Does = does
		return s
	})
}

// AtSeat asks another seat than the stage's own in this round.
func AtSeat(seat procedure.Seat) Option {
	return Edited(func(s procedure.Stage) procedure.Stage {
		s.Seat = seat
		return s
	})
}

// exactly asks stage as it is given. It is for stages that were taken from the case's own declaration and then edited.
func exactly(stage procedure.Stage) Option {
	return Edited(func(procedure.Stage) procedure.Stage { return stage })
}

// DueOn fixes the due day.
func DueOn(d calendar.Date) Option { return func(a *askOptions) { a.dueDay = d } }

// OnWorkday moves the day of DueOn to the next working day if it is a day off.
func OnWorkday(a *askOptions) { a.onWorkday = true }

// Owed says that the deadline is owed to somebody outside. If it has passed when the stage opens, it stays the deadline
// and counts against the case in every version.
func Owed(a *askOptions) { a.owed = true }

// DueSoon makes the stage due on the first working day from d on, or from today if that is later. It is for a day
// that no law sets.
func (c Deadlines) DueSoon(d calendar.Date) Option {
	day := c.LaterOfTodayAnd(d)
	return func(a *askOptions) { a.dueDay, a.onWorkday = day, true }
}

// Until ends the round without an answer once moot returns true.
func Until(moot func() bool) Option { return func(a *askOptions) { a.moot = moot } }

// WithCloseReason sets the reason with which the tasks are closed when Until ends the round.
func WithCloseReason(why string) Option { return func(a *askOptions) { a.mootWhy = why } }

// Provided makes the round refuse each answer for which p returns an error.
func Provided(p precondition) Option { return func(a *askOptions) { a.precondition = p } }

// DueBy makes the stage due on the last day of a legal period, also if that day has passed. Its holders then have a
// deadline of their own (see ownDeadline).
func (c Deadlines) DueBy(last calendar.Date) Option {
	if c.keepsPassedDay(last) {
		return DueOn(last)
	}
	return DueOn(c.LaterOfTodayAnd(last))
}

// keepsPassedDay reports whether a last day has passed, and is the deadline nevertheless. Earlier releases moved it.
func (c Deadlines) keepsPassedDay(last calendar.Date) bool {
	return last.Before(c.Today()) && c.UsesNewPath(gate.PassedDayStays)
}

// DueAfter counts the period of the stage s from a day. Like DueBy, it keeps a last day that has passed. It returns no
// option without a day.
func (c Deadlines) DueAfter(day calendar.Date, s procedure.Stage) []Option {
	if c.IsOver() || day.IsZero() {
		return nil
	}

	last := c.LastDayAfter(day, s)
	due := c.DueSoon(last)
	if c.keepsPassedDay(last) {
		due = DueOn(last)
	}
	return []Option{due, func(a *askOptions) { a.lastDay, a.keepsLast = last, true }}
}

// DueSoonAfter is like DueAfter, but a period that has passed ends on the next working day from today on.
func (c Deadlines) DueSoonAfter(day calendar.Date, s procedure.Stage) []Option {
	if c.IsOver() || day.IsZero() {
		return nil
	}
	last := c.LastDayAfter(day, s)
	return []Option{c.DueSoon(last), func(a *askOptions) { a.lastDay = last }}
}

// LastDayAfter returns the last day of the period of the stage s, counted from a day.
func (c Deadlines) LastDayAfter(day calendar.Date, s procedure.Stage) calendar.Date {
	period, err := s.Within.Period(c.filing.Figures)
	c.Fail(err)
	return c.DeadlineFrom(day.Start(), s.Title, period).Day
}

// Tracking stores the round in *r when it opens.
func Tracking(r **Round) Option { return func(a *askOptions) { a.round = r } }

// KeepingDay extends due, the deadline options of a repeated stage, so that the stage keeps the deadline of its earlier
// round r where keepsDay says so. Repeating a step then gains no time. r may be nil.
func (c Deadlines) KeepingDay(r *Round, due []Option) []Option {
	if r == nil || r.clock == nil || !c.keepsDay(r, due) {
		return due
	}
	missed := map[procedure.Holder]time.Time{}
	for _, t := range r.tasks {
		if r.isOverdue(c.now(c.ctx)) && (t.own == nil || t.isLate(r.ended)) {
			missed[t.holder] = r.clock.deadline.Due
		}
	}
	return append(due, func(a *askOptions) { a.dueWith, a.missed = new(r.clock.deadline), missed })
}

// keepsDay reports whether a repeated stage keeps the deadline of its earlier round r. It does if r was answered late,
// or if the options due would give a later day. In the second case, a first round that ended on the day on which it
// began counts as a mistaken entry, and its deadline is not kept.
func (c Deadlines) keepsDay(r *Round, due []Option) bool {
	if r.isOverdue(r.ended) {
		return c.UsesNewPath(gate.RepeatedStepStaysLate)
	}
	var a askOptions
	for _, o := range due {
		o(&a)
	}
	isFreshSlip := r.n == 1 && calendar.DateOf(r.clock.deadline.Anchor) == calendar.DateOf(r.ended)
	return a.dueDay.After(r.LastDay()) && !isFreshSlip && c.UsesNewPath(gate.RepeatedStepKeepsDay)
}
