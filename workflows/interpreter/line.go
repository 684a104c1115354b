package interpreter

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// A definition is a list of steps, each of which is a flow.Line. This file runs the steps other than asking a person
// for an answer: publishing a notice, waiting, issuing a letter, writing a row into a register, ending the case and so
// on.

// runLine runs one such step. known holds the values that earlier steps have set, and values holds those together with
// the values of the form.
func (c flowCase) runLine(line flow.Line, values, known flow.Values) flow.Result {
	switch {
	case len(line.Side) > 0:
		return c.runInParallel(line.Lists(), make([]flow.Values, len(line.Side)), known)
	case line.Each != nil:
		own := slicex.Map(values.Get(line.Each.Of).Holders, func(h procedure.Holder) flow.Values {
			return flow.Values{flow.UnitValue(h)}
		})
		return c.runInParallel(slices.Repeat([][]flow.Line{line.Each.Do}, len(own)), own, known)
	case line.Every != nil:
		*c.grants = nil
		return c.runRepetition(line, values, known)
	case line.Open != nil:
		return c.runChildCase(line, values)
	case line.Call != nil:
		c.callSystem(line)
	case line.Show != nil:
		return flow.Result{Answer: c.publishNotice(line, values)}
	case line.Copy != nil:
		c.runCopyLine(*line.Copy, values)
	case line.Wait != nil:
		c.runWaitLine(line.Name, *line.Wait, values)
	case line.Clock != nil:
		c.applyClockAct(*line.Clock, values)
	case line.Issue != nil:
		c.issueLetter(line, values)
	case line.Enter != nil:
		c.enterRow(*line.Enter, c.flow.RowAt(line, values))
	case line.Phase != "":
		*c.grants = nil
		c.Approve()
		c.SetPhase(procedure.Executing, values.Fill(line.Phase))
	case line.End != nil:
		c.AwaitChanges()
		if !c.frame.isRewinding() {
			c.voidGrants(line)
			c.End(procedure.Outcome{
				State:  line.End.State,
				Result: c.frame.values().Fill(line.End.Text),
			}, procedure.SystemEngine)
		}
	}
	return flow.Result{Go: line.Go}
}

// enterRow writes a register row, and updates the cleanup that finalises the row when the case ends.
func (c flowCase) enterRow(e flow.Entry, row procedure.Registered) {
	c.AddRegisterRow(row)
	for f := c.frame; f != nil; f = f.outer {
		c.flow.LapseEntries(f.Track, e.Register)
	}
	*c.entered = append(flow.WithoutEntry(*c.entered, e), e)
	c.EarlyEnd().SetCleanup(c.flow.Cleanup(*c.entered)) // a line that ends the case comes before Close too
}

// parseDate returns the date in a value. An invalid date fails the case.
func (c flowCase) parseDate(v flow.Value) calendar.Date {
	day, err := calendar.ParseDate(v.Is)
	c.Fail(err)
	return day
}

// applyClockAct starts, stops, pauses, resumes or extends a clock, as a says. A clock that already runs is
// not started again.
func (c flowCase) applyClockAct(a flow.Act, values flow.Values) {
	switch a.Do {
	case flow.Start:
		if c.RunningClock(a.Clock) == nil {
			c.startClock(*c.flow.Clock(a.Clock), values)
		}
	case flow.Stop:
		if !c.IsOver() {
			c.StopClock(c.RunningClock(a.Clock))
		}
	case flow.Pause:
		c.Deadlines().Pause(a.Clock, a.Why, "")
	case flow.Resume:
		c.Deadlines().Resume(a.Clock)
	case flow.Extend:
		c.Deadlines().Extend(a.Clock, a.By.Length())
	}
}

// startClock starts a clock of the definition with the period and the first day that values select, and
// watches for its expiry.
func (c flowCase) startClock(clock flow.Clock, values flow.Values) {
	started := c.Deadlines().StartClockFrom(c.clockAnchor(clock, values), clock.Name, clock.Title,
		c.RegisterSpan(values.Period(clock.Within)), clock.Basis, false)
	if until := values.Get(clock.Until); until.Is != "" && !c.IsOver() {
		c.limitClock(started, until)
	}
	c.watchClock(started, clock)
}

// clockAnchor returns the moment from which a clock runs: the day in its `from` field, or else the true day of the last
// step. One that ends the case runs from now instead, so that a late entry lets no case lapse.
func (c flowCase) clockAnchor(clock flow.Clock, values flow.Values) time.Time {
	from, reached := values.Get(clock.From), c.Deadlines().ReachedDay()
	switch {
	case from.Is != "":
		return c.parseDate(from).Start()
	case clock.Lapses == "" && reached.Before(calendar.DateOf(c.Now())) && c.UsesNewPath(gate.ClockRunsFromTrueDay):
		return c.Deadlines().MomentOf(reached)
	}
	return c.Now()
}

// limitClock makes the clock end on the day in until, if that is earlier than its deadline. It ignores an empty value,
// and a day that had passed when the clock started, as it has when a case is handled again.
func (c flowCase) limitClock(clock *caserun.Clock, until flow.Value) {
	if clock == nil || until.Is == "" {
		return
	}
	day, anchor := c.parseDate(until), clock.Started()
	if day.Before(calendar.DateOf(anchor)) || !day.Before(clock.Deadline().Day) {
		return
	}
	if day == calendar.DateOf(anchor) { // a period has at least one day, and begins after the day of its anchor
		anchor = day.Start().Add(-time.Second)
	}
	rule := calendar.Within(calendar.Period{N: calendar.DateOf(anchor).DaysUntil(day), Unit: calendar.Day})
	rule.Roll = calendar.None
	c.Deadlines().RedateFrom(clock, "截止日期", anchor, rule)
}

// watchClock has a clock's consequences applied when it expires: a copy to a supervisor (督办), or the
// lapse of the case. It returns at once. The consequences are read from the version of the definition that
// the case has at that time.
func (c flowCase) watchClock(clock *caserun.Clock, running flow.Clock) {
	if running.Late == nil && running.Lapses == "" {
		return
	}
	c.Deadlines().Watch(clock, func(late caserun.Case) {
		running = *cmp.Or(c.flow.Clock(running.Name), &flow.Clock{})
		if running.Late != nil {
			late.CopyTo(running.Late.Why, c.flow.Seat(running.Late.Who), "")
		}
		if running.Lapses != "" {
			c.End(procedure.Outcome{State: procedure.Lapsed, Result: running.Lapses}, procedure.SystemClock)
		}
	})
}

// publishNotice publishes a notice and waits for its display period, if any. It returns flow.Opposed or flow.Unopposed
// for a notice that takes objections, and NoAnswer otherwise.
func (c flowCase) publishNotice(line flow.Line, values flow.Values) procedure.Answer {
	name, n := line.Name, *line.Show
	notice := n.Draft(name, c.flow.Signer(line, c.facts.Host, values), values)
	if n.For == nil {
		c.Post(notice)
		return procedure.NoAnswer
	}

	span := c.RegisterSpan(*n.For)
	if n.Objections != "" {
		if c.DisplayForObjections(notice, "display:"+name, span, n.Basis, c.isLaneCancelled) {
			return flow.Opposed
		}
		return flow.Unopposed
	}

	notice.Until = c.LastDay(notice.Title, span)
	c.Show(notice, span, n.Basis)
	c.AwaitClock(c.StartClock(flow.DisplayClock(name, values), notice.Title, span, n.Basis), c.isLaneCancelled)
	return procedure.NoAnswer
}

func (c flowCase) runCopyLine(to flow.Copy, values flow.Values) {
	if people := c.flow.PeopleOf(to.Who, values); len(people) > 0 {
		for _, person := range people {
			c.CopyToHolder(person, values.Fill(to.Why))
		}
		return
	}
	seat, target := c.flow.Seat(to.Who), ""
	if seat.Where == procedure.AtTarget {
		named := values.Get(to.Who.At).Holders[0]
		target = named.Unit
		seat.Role = cmp.Or(named.Role, seat.Role)
	}
	c.CopyTo(values.Fill(to.Why), seat, target)
}

// runWaitLine blocks until a line's wait is over. It waits anew each time an update changes the day.
func (c flowCase) runWaitLine(name string, w flow.Wait, values flow.Values) {
	if !c.resumeWait() {
		c.awaitLine(name, w, values)
	}
	for f := c.frame; f.waitMoved; {
		f.waitMoved = false
		c.awaitLine(f.line().Name, *f.line().Wait, f.values())
	}
}

// isWaitInterrupted reports whether the current line's wait must end before its time.
func (c flowCase) isWaitInterrupted() bool { return c.isLaneCancelled() || c.frame.waitMoved }

// awaitLine waits for the period or the day of w.
func (c flowCase) awaitLine(name string, w flow.Wait, values flow.Values) {
	waiting := procedure.Waiting{What: name, For: w.Title, AwaitedParty: procedure.Time, Outside: true, Basis: w.Basis}
	if w.For != nil {
		waiting.Until = new(c.DeadlineFrom(c.Now(), w.Title, w.For.Length()).Due)
	} else {
		waiting.Until = new(w.End(values))
	}
	c.awaitUnlessPast(waiting)
}

// awaitUnlessPast records the wait w and blocks until w.Until or an interruption. It does nothing if
// w.Until has passed.
func (c flowCase) awaitUnlessPast(w procedure.Waiting) {
	if w.Until.After(c.Now()) {
		c.Await(w, c.isWaitInterrupted)
	}
}

// repetition is how far a line `every` has come.
type repetition struct {
	First calendar.Date `json:"first"` // the day from which its periods count
	N     int           `json:"n"`     // the current period, from 1
	Known flow.Values   `json:"known,omitempty"`
}

// runRepetition runs the body of an `every` line after each period. All periods count from the first day, so none
// is moved by delays.
func (c flowCase) runRepetition(line flow.Line, values, known flow.Values) flow.Result {
	f := c.frame
	if !f.restored {
		first := line.Every.FirstDay(values.Get(line.Every.From).Is, c.Today())
		f.repetition = repetition{First: first, N: 1, Known: known}
	}

	r := &f.repetition
	out := ""
	for ; f.restored || (r.N <= line.Every.Times && out == "" && !c.IsOver() && !c.isLaneCancelled()); r.N++ {
		c.period = line.Every.DescribePeriod(r.First, r.N)
		w := c.walk(c.awaitPeriodEnd(line, known))
		r.Known = w.Known
		out = w.Out
	}

	result := flow.Result{Go: out, Learnt: r.Known.Since(known)}
	f.repetition = repetition{}
	return result
}

// awaitPeriodEnd waits until the current period of an `every` line ends, and returns a registered frame
// for the line's body.
func (c flowCase) awaitPeriodEnd(line flow.Line, known flow.Values) *frame {
	f := c.frame
	if f.restored {
		if within := c.framesWithin(f); len(within) > 0 {
			f.restored = false
			return within[0]
		}
	}

	e := line.Every
	r := f.repetition
	end := e.LastDay(r.First, r.N).End()
	if !c.resumeWait() {
		c.awaitUnlessPast(procedure.Waiting{
			What:         line.Name,
			For:          fmt.Sprintf("%s第 %d 期届满", known.Get(flow.Unit).Text, r.N),
			AwaitedParty: procedure.Time,
			Outside:      true,
			Until:        &end,
			Basis:        e.Basis,
		})
	}

	// The last step may have been entered late, with a day before the end of this period.
	followsLastStep := !end.After(c.Now()) && c.Deadlines().ReachedDay().Before(calendar.DateOf(end))
	if followsLastStep && c.UsesNewPath(gate.PeriodIsDueFromItsEnd) {
		c.Deadlines().PassOver(end)
	}

	round := flow.Value{Name: flow.Round, Is: strconv.Itoa(r.N)}
	return c.pushFrame(f.line().Every.Do, r.Known.With(c.flow.InitialLaneValues(f.line())...).With(round))
}

// resumeWait reports whether the current line was restored from a checkpoint. If so, it first blocks until the
// line's wait ends.
func (c flowCase) resumeWait() bool {
	if !c.frame.takeRestored() {
		return false
	}
	c.ResumeWait(c.isWaitInterrupted)
	return true
}

// issueLetter records the letter of an `issue` line, with the case's number, today's date and the
// filing unit filled in.
func (c flowCase) issueLetter(line flow.Line, values flow.Values) {
	values = values.With(
		flow.Value{Name: flow.CaseNumber, Is: c.Filing().Case},
		flow.Value{Name: flow.CaseToday, Is: c.Today().Long()},
		flow.Value{Name: flow.CaseHost, Is: c.facts.Host},
	)
	joint := c.flow.NameJointApprovers(line, values, c.frames.active[0].Track)
	if joint != nil && c.UsesNewPath(gate.LetterNamesAllApprovers) {
		line.Issue = joint
	}
	letter := c.flow.Letter(line, values)
	c.Record(procedure.LetterIssued, procedure.SystemEngine, letter)
	c.noteLetter(letter)
}

// noteLetter keeps c.grants up to date when a letter has been issued, issued again or withdrawn.
func (c flowCase) noteLetter(letter procedure.IssuedLetter) {
	isReplaced := func(old procedure.IssuedLetter) bool {
		return old.Line == letter.Line && old.Subject == letter.Subject
	}
	*c.grants = slices.DeleteFunc(*c.grants, isReplaced)
	line := c.flow.Line(letter.Line)
	if line != nil && c.flow.Grants(*line) && !letter.Withdraws && c.State() != procedure.Executing {
		*c.grants = append(*c.grants, letter)
	}
}

// voidGrants tells the addressee of each letter of grant that it is void, if the line end turns the case down.
func (c flowCase) voidGrants(end flow.Line) {
	if len(*c.grants) == 0 || !end.TurnsDown() || !c.UsesNewPath(gate.RefusalVoidsGrant) {
		return
	}
	values := c.frame.values().With(flow.Value{Name: flow.CaseHost, Is: c.facts.Host})
	for _, grant := range *c.grants {
		c.Record(procedure.LetterIssued, procedure.SystemEngine, c.flow.VoidingLetter(grant, end, values))
	}
}
