package sim

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// silentSeedInterval is the distance between the seeds in which people stay silent.
const silentSeedInterval = 3

// IsSilentSeed reports whether people stay silent at some tasks when a seed that is not mixed is explored.
func IsSilentSeed(seed uint64) bool { return seed%silentSeedInterval == 0 }

// silencesPerCase is how many tasks stay unanswered, on average, in a case that has one task in each stage.
const silencesPerCase = 3

// peerSilencePercent is the further chance of a task that other units have too. Only these show whether units
// wait for each other.
const peerSilencePercent = 20

// mixedSilencePercent is the share of these chances that a mixed seed keeps, because nobody schemes during a silence.
const mixedSilencePercent = 20

// The hours of a working day at which the program's periodic work runs during a silence. The invariants are
// checked at the second.
const (
	morningHour   = 10
	afternoonHour = 16
)

// silence is a task that its holders do not answer. Everybody else cooperates meanwhile. It lasts until the task has
// closed by itself, or until every bound has passed and another person steps in. A world has one at a time.
type silence struct {
	c      *Case
	task   string
	holder procedure.Holder

	lastDay  calendar.Date // the deadline or the expected day
	next     time.Time     // the time of the next check; zero: none is left
	daysLate int           // working days that have been checked
	reminded []*Actor      // who could work on the task this morning
	told     *Actor        // another person who has heard of it and can act
	ended    bool          // somebody has stepped in, and the task may be answered
}

// isSilent reports whether nobody may answer a task.
func (w *World) isSilent(task string) bool {
	return w.silence != nil && w.silence.task == task && !w.silence.ended
}

// drawSilence gives each new task the same chance to stay unanswered, so that late stages are drawn as often as early
// ones. A stage is drawn at most once in a case.
func (w *World) drawSilence(open []*Case) {
	if !w.Model.Silent || w.silence != nil {
		return
	}
	for _, c := range open {
		for _, t := range c.OpenTasks() {
			if c.drawnForSilence[t.ID] || c.silentStages[t.Stage] || !c.isAwaited(t) {
				continue
			}
			c.drawnForSilence[t.ID] = true
			if w.Model.Mixed && (c.Case.Correction != nil || !w.Chance(mixedSilencePercent)) {
				continue
			}
			drawn := w.Rand.IntN(len(c.Procedure.Stages)+silencesPerCase) < silencesPerCase
			if drawn || (len(c.peersOf(t)) > 0 && w.Chance(peerSilencePercent)) {
				c.beginSilence(t)
				return
			}
		}
	}
}

// isAwaited reports whether a case waits for a person to answer a task, at a time for which the simulator
// knows the holidays.
func (c *Case) isAwaited(t cases.TaskView) bool {
	optional := c.Stage(t.Stage).Optional || t.Optional
	// Until a payment is due, the case waits for the provider. The days of the contract are duties of its book.
	followsContract := c.Case.Kind == "small-purchase" && t.Stage == "performance" && t.Due == nil
	return !optional &&
		!followsContract &&
		!t.Paused &&
		t.Holder.Role != procedure.Service &&
		holidaysKnown(c.lastDayOf(t).AddMonths(1))
}

func (c *Case) beginSilence(t cases.TaskView) {
	w := c.W
	c.silentStages[t.Stage] = true
	w.Calm = true
	w.silence = &silence{c: c, task: t.ID, holder: t.Holder}
	w.silence.restart(c.lastDayOf(t))
	w.Logf("silence: %s does not answer %s %s, whose last day is %s", t.Holder.Post(), t.Stage, t.ID, w.silence.lastDay)
}

// restart counts the bounds from a last day, or from today if that is later.
func (s *silence) restart(lastDay calendar.Date) {
	s.lastDay = lastDay
	s.daysLate = 0
	s.next = AtHour(AddWorkingDays(LaterDay(lastDay, s.c.W.Today()), 1), morningHour)
}

// isWaiting reports whether the task is still open, and with those who are silent.
func (s *silence) isWaiting() bool {
	t := s.c.TaskByID(s.task)
	return t.State == record.TaskOpen && t.Holder.IsSame(s.holder)
}

// holders returns the people who are silent. A buyer who may answer in the place of his agent is not among them.
func (s *silence) holders() []*Actor {
	return slices.DeleteFunc(s.c.W.WhoMayAnswer(s.holder), func(a *Actor) bool {
		return s.holder.User != "" && a.User != s.holder.User
	})
}

// passTime makes the checks that are due up to a moment. The world stops at each, whoever lets the time pass.
func (s *silence) passTime(to time.Time) {
	w := s.c.W
	for !s.next.IsZero() && !s.next.After(to) {
		w.advance(s.next)
		w.Observe()
		t := s.c.TaskByID(s.task)
		switch {
		case !s.isWaiting():
			s.next = time.Time{}
		case s.c.lastDayOf(t) != s.lastDay || t.Paused || s.c.Case.Suspended != nil:
			s.restart(s.c.lastDayOf(t))
		case s.next.Hour() == morningHour:
			w.RunPeriodicWork()
			s.reminded = slices.DeleteFunc(s.holders(), func(a *Actor) bool { return !s.mayWork(a) })
			s.next = AtHour(w.Today(), afternoonHour)
		default:
			w.RunPeriodicWork()
			s.checkLateDay()
		}
	}
}

// checkLateDay checks a working day after the last day, and plans the next check.
func (s *silence) checkLateDay() {
	s.daysLate++
	s.reminded = slices.DeleteFunc(s.reminded, func(a *Actor) bool { return !slices.Contains(s.c.W.Actors, a) })
	if s.c.Case.Kind == refusal.Kind && s.c.TaskByID(s.task).Stage != refusal.Ruling.Name {
		s.checkReceipt()
		s.next = time.Time{}
		return
	}

	s.checkListed()
	s.checkReminded()
	s.checkCard()

	s.next = AtHour(AddWorkingDays(s.c.W.Today(), 1), morningHour)
	if s.daysLate == toldWithinDays {
		s.checkAnotherTold()
		s.checkPeersGoOn()
		s.next = time.Time{}
		s.c.W.Coverage.Reach("silence/late/" + s.stageKey())
	}
}

// wakeAt returns the next moment for which the silence waits; ok is false if it waits for none, or is nil.
func (s *silence) wakeAt() (at time.Time, ok bool) {
	if s == nil || s.ended || !s.isWaiting() {
		return time.Time{}, false
	}
	if !s.next.IsZero() {
		return s.next, true
	}
	end, dated := s.c.endOfMatter()
	return end, dated && end.After(s.c.W.Now())
}

// follow ends the silence when it has nothing left to wait for, and makes the last checks when its task has closed.
func (s *silence) follow() {
	w, t := s.c.W, s.c.TaskByID(s.task)
	_, waits := s.wakeAt()
	switch {
	case waits:
	case t.ClosedAt != nil:
		if !s.ended && t.State != record.TaskDone {
			w.Coverage.Reach("silence/closed/" + s.stageKey())
		}
		w.silence = nil
		s.checkOthersWentOn()
		w.Advance(AtHour(AddWorkingDays(w.Today(), 1), morningHour))
		w.RunPeriodicWork()
		s.checkForgotten()
	case s.ended:
	case s.isWaiting():
		s.checkMatterEnded()
		s.ended = true
		s.stepIn()
	default: // somebody has handed it on
		w.silence = nil
	}
}

// stepIn has the person who was told use one of his remedies. Often the operator then gives the task to a new
// colleague of its holders.
func (s *silence) stepIn() {
	w := s.c.W
	if s.told != nil && slices.Contains(w.Actors, s.told) {
		if offers := s.remediesOf(s.told); len(offers) > 0 { // somebody else may have urged it a moment ago
			s.useRemedy(s.told, Pick(w, offers))
		}
	}
	for _, o := range s.remediesOf(w.Operator) {
		if o.Action == procedure.ActTransfer && s.isWaiting() && w.Chance(40) {
			s.useRemedy(w.Operator, o)
		}
	}
}

// useRemedy urges or reassigns the task, and checks that this has its effect.
func (s *silence) useRemedy(by *Actor, o cases.ActionView) {
	c, w := s.c, s.c.W
	urged := c.TaskByID(s.task).Urged
	body := Object{"action": o.Action, "opinion": "已经过了应办的日子。"}
	if o.Action == procedure.ActTransfer {
		to := s.appointColleague()
		body["target"] = Object{"unit": to.Unit, "user": to.User}
	}

	r := c.submit(by, o, body)
	w.Observe()
	t := c.TaskByID(s.task)
	worked := t.Urged > urged
	if o.Action == procedure.ActTransfer {
		worked = !t.Holder.IsSame(s.holder)
	}
	if !r.OK() || !worked {
		s.failf("remedy", "%s is offered to %s, and has no effect: %s", o.Label, by.name, r)
	}

	w.Coverage.Reach("silence/remedy/" + string(o.Action))
}

// appointColleague gives the post of a holder to a new person.
func (s *silence) appointColleague() *Actor {
	holders := s.holders()
	if len(holders) == 0 || slices.Contains(procedure.SeparatedRoles(), holders[0].Role) {
		return s.c.W.Appoint(DistrictCode+"-ZFB", procedure.GovernmentOffice)
	}
	return s.c.W.Appoint(holders[0].Unit, holders[0].Role)
}

// stageKey names the stage of the task in the coverage: "admission/handover". The stages of random
// definitions count as one.
func (s *silence) stageKey() string {
	if s.c.Driver.Coverage == NoCoverage {
		return "random"
	}
	return cmp.Or(s.c.Driver.Coverage, string(s.c.Case.Kind)) + "/" + s.c.TaskByID(s.task).Stage
}

func (s *silence) failf(rule, format string, args ...any) {
	t := s.c.TaskByID(s.task)
	args = append([]any{s.holder.Post(), s.c.Case.Kind, t.Stage, t.ID, s.lastDay}, args...)
	s.c.Failf("silence."+rule, "%s is silent at %s/%s %s, whose last day is %s: "+format, args...)
}
