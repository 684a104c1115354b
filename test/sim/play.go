package sim

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
)

// LastFilingDay ends a world: later cases would run beyond the calendars that are published.
var LastFilingDay = calendar.Date{Year: 2027, Month: time.June, Day: 30}

// play files the model's cases and plays them to their end.
func (w *World) play() {
	for range cmp.Or(w.Model.Rounds, 3) {
		if w.Today().After(LastFilingDay) {
			return
		}
		w.Calm = false
		w.runModel(func() { w.Model.File(w) })
		w.Observe()
		upsetSteps := Pick(w, []int{w.Rand.IntN(20), w.Rand.IntN(80), 150, 150})
		if w.Model.Mixed {
			upsetSteps += mixedSteps
		}
		w.playUntilClosed(upsetSteps)
		w.mixClosed()
		w.returnPayments()
	}
}

// PlayOut plays the open cases to their end with everybody cooperating.
func (w *World) PlayOut() {
	calm := w.Calm
	w.playUntilClosed(0)
	w.Calm = calm
}

// PlayUpset plays all open cases to their end, in a world that is upset during the first steps.
func (w *World) PlayUpset(steps int) {
	w.Calm = false
	w.playUntilClosed(steps)
}

// maxCalmRounds bounds the steps of any kind in a calm world, so that a remedy that never helps is
// reported as a dead end.
const maxCalmRounds = 5000

// playUntilClosed plays until no case is open. The world becomes calm after so many steps, and is calm
// during a silence.
func (w *World) playUntilClosed(upsetSteps int) {
	for n := 0; ; n++ {
		if w.silence != nil {
			w.silence.follow()
		}
		open := slices.DeleteFunc(slices.Clone(w.Cases), func(c *Case) bool { return !c.Open() })
		if len(open) == 0 {
			return
		}
		if n > upsetSteps+maxCalmRounds {
			open[0].deadEnd()
		}
		w.Calm = n >= upsetSteps || w.silence != nil
		w.mayLoseEngine()
		w.step(open)
		if n%stepsBetweenDesks == 0 && w.Tape == nil {
			w.CheckDesks()
		}
	}
}

// step lets one thing happen.
func (w *World) step(open []*Case) {
	w.noticeSlips(30)
	for _, c := range open {
		if c.Driver.Step != nil && c.Open() {
			w.runModel(c.Driver.Step)
			w.Observe()
		}
	}

	if open = slices.DeleteFunc(open, func(c *Case) bool { return !c.Open() }); len(open) == 0 {
		return
	}
	w.drawSilence(open)

	switch {
	case w.Disturbs(2):
		w.changeStaff(Pick(w, open))
	case w.Disturbs(2):
		Pick(w, open).changePost()
	case w.Disturbs(3):
		Pick(w, open).changeUnit()
	case w.Disturbs(2):
		Pick(w, open).appointToCustomPost()
	case w.Disturbs(1):
		Pick(w, open).showToLeader()
	case w.Disturbs(2):
		Pick(w, open).urgeMany()
	case w.Disturbs(1) && w.Chance(25):
		w.replaceOfficers()
	case w.mixes(4):
		Pick(w, open).correctText()
	case w.mixes(35) && Pick(w, open).scheme():
	case w.Upset(10):
		Pick(w, open).useAnyAction()
	case w.Disturbs(4):
		w.Advance(w.Now().Add(time.Duration(w.Between(1, Pick(w, []int{8, 72, 240}))) * time.Hour))
	case !w.answerOne(open):
		w.wait(open)
	}

	w.Observe()
}

// answerOne tries the open tasks in random order until an answer is accepted, or refused for a mistake.
func (w *World) answerOne(open []*Case) bool {
	for _, c := range Shuffled(w, open) {
		for _, t := range Shuffled(w, c.OpenTasks()) {
			if c.TryAnswer(t) {
				c.Idle = 0
				c.countStep()
				return true
			}
		}
	}
	return false
}

// maxIdle is how often in a row a calm world waits, with tasks open or no timer running, before that is a dead end.
const maxIdle = 40

// wait lets time pass when no task can be answered. In a calm world people first do what the screens tell them to.
func (w *World) wait(open []*Case) {
	if w.Calm && slices.ContainsFunc(open, (*Case).remedy) {
		return
	}

	next, timed := w.Engine.NextTimer()
	wake, silent := w.silence.wakeAt()
	if silent && (!timed || wake.Before(next)) {
		next = wake
		timed = true
	}

	for _, c := range open {
		due := slices.ContainsFunc(c.OpenTasks(), func(t cases.TaskView) bool { return !c.Stage(t.Stage).Optional })
		c.Idle++
		if !w.Calm || silent || (timed && !due) {
			c.Idle = 0
		}
		if c.Idle > maxIdle {
			c.deadEnd()
		}
	}

	switch {
	case !timed:
		next = w.Today().AddDays(1).Start()
	case w.Upset(25): // on the last day, or somewhere in between
		short := Pick(w, []time.Duration{
			time.Hour,
			12 * time.Hour,
			time.Duration(w.Rand.Int64N(int64(max(next.Sub(w.Now()), 1)))),
		})
		w.Advance(next.Add(-short.Truncate(time.Second)))
		return
	}

	if hour := next.In(calendar.Zone).Hour(); hour < 8 { // nobody works at night
		next = calendar.DateOf(next).Start().Add(time.Duration(w.Between(8*60, 10*60)) * time.Minute)
	}
	w.Advance(next)
	if w.Now().Year() > LastFilingDay.Year+10 {
		open[0].deadEnd()
	}
}

// countStep holds the bound on the answers that a case takes in a calm world.
func (c *Case) countStep() {
	if !c.W.Calm || (c.W.silence != nil && !c.W.silence.ended) {
		return
	}
	c.calmSteps++
	if c.calmSteps > cmp.Or(c.Model.MaxCalmSteps, 200) {
		c.deadEnd()
	}
}

func (c *Case) deadEnd() {
	rule := "dead-end"
	if tasks := c.OpenTasks(); len(tasks) > 0 {
		rule += "." + string(c.Case.Kind) + "." + tasks[0].Stage
	}
	c.W.Fatalf(rule, c.Number, "everybody cooperates, and the case does not end: %s", c.Sentence.Text)
}
