package workflows

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// runLine runs a line that is not a stage.
func (c flowCase) do(line flow.Line, values, known flow.Values) flow.Result {
	switch {
	case len(line.Side) > 0:
		var lists [][]flow.Line
		for _, lane := range line.Side {
			lists = append(lists, lane.Do)
		}
		return c.side(lists, make([]flow.Values, len(lists)), known)
	case line.Each != nil:
		var own []flow.Values
		for _, h := range values.Get(line.Each.Of).Holders {
			own = append(own, flow.Values{{Name: flow.Unit, Is: h.Unit, Text: h.UnitName, Holders: []procedure.Holder{h}}})
		}
		return c.side(slices.Repeat([][]flow.Line{line.Each.Do}, len(own)), own, known)
	case line.Every != nil:
		return c.every(line, known)
	case line.Open != nil:
		return c.openLinked(line, values)
	case line.Call != nil:
		c.call(line)
	case line.Show != nil:
		return flow.Result{Answer: c.notice(line.Name, *line.Show, values)}
	case line.Copy != nil:
		c.copy(*line.Copy, values)
	case line.Wait != nil:
		c.wait(line.Name, *line.Wait, values)
	case line.Clock != nil:
		c.applyAct(*line.Clock, values)
	case line.Issue != nil:
		c.issue(line, values)
	case line.Enter != nil:
		c.enter(*line.Enter, c.flow.RowAt(line, values))
	case line.Phase != "":
		c.Approve()
		c.Phase(procedure.Executing, values.Fill(line.Phase))
	case line.End != nil:
		c.end(procedure.Outcome{State: line.End.State, Result: values.Fill(line.End.Text)}, procedure.SystemEngine, "")
	}
	return flow.Result{Go: line.Go}
}

// enterRow writes a register row, and updates the cleanup that finalises the row when the case ends.
func (c flowCase) enter(e flow.Entry, row procedure.Registered) {
	c.Enter(row)
	others := slices.DeleteFunc(*c.entered, func(earlier flow.Entry) bool { return reflect.DeepEqual(earlier, e) })
	*c.entered = append(others, e)
	c.OnAbort(c.flow.Cleanup(*c.entered)) // a line that ends the case comes before Close too
}

// registerSpan adds a period to the case's figures, where the verbs look it up, and returns its Span.
func (c flowCase) span(p flow.Period) procedure.Span {
	figure := strconv.Itoa(p.N)
	c.filing.Figures[figure] = int64(p.N)
	return procedure.Span{Figure: figure, Unit: p.Unit}
}

func (c flowCase) date(v flow.Value) calendar.Date {
	day, err := calendar.ParseDate(v.Is)
	c.fail(err)
	return day
}

func (c flowCase) applyAct(a flow.Act, values flow.Values) {
	switch a.Do {
	case flow.Start:
		if c.running(a.Clock) == nil {
			c.start(*c.flow.Clock(a.Clock), values)
		}
	case flow.Stop:
		if !c.over() {
			c.Stop(c.running(a.Clock))
		}
	case flow.Pause:
		c.Pause(a.Clock, a.Why, "")
	case flow.Resume:
		c.Resume(a.Clock)
	case flow.Extend:
		c.Extend(a.Clock, a.By.Length())
	}
}

func (c flowCase) start(k flow.Clock, values flow.Values) {
	c.watch(c.Start(k.Name, k.Title, c.span(values.Period(k.Within)), k.Basis), k)
}

// watchClock applies a clock's consequences when it expires, as the case's version of the definition has them then.
func (c flowCase) watch(clock *clock, k flow.Clock) {
	if k.Late == nil && k.Lapses == "" {
		return
	}
	c.Watch(clock, func(late Case) {
		k = *cmp.Or(c.flow.Clock(k.Name), &flow.Clock{})
		if k.Late != nil {
			late.CopyTo(k.Late.Why, c.flow.Seat(k.Late.Who), "")
		}
		if k.Lapses != "" {
			c.end(procedure.Outcome{State: procedure.Lapsed, Result: k.Lapses}, procedure.SystemClock, "")
		}
	})
}

// publishNotice publishes a notice and waits for its display period, if any. Only one that takes objections has an answer.
func (c flowCase) notice(name string, n flow.Notice, values flow.Values) procedure.Answer {
	paper := procedure.Posted{What: name, Title: n.Title, Text: n.Text, Signed: cmp.Or(n.Signed, c.matter.Host)}.
		Fill(func(name string) string { return values.Fill("{" + name + "}") })
	if n.For == nil {
		c.Post(paper)
		return procedure.NoAnswer
	}
	if n.Objections != "" {
		return c.displayForObjections(name, paper, n)
	}
	span := c.span(*n.For)
	paper.Until = c.lastDay(paper.Title, span)
	c.Show(paper, span, n.Basis)
	c.awaitDisplay(c.Start("display:"+name+values.Get(flow.Unit).Is, paper.Title, span, n.Basis), c.moot)
	return procedure.NoAnswer
}

func (c flowCase) copy(to flow.Copy, values flow.Values) {
	if c.flow.ChoosesPeople(to.Who) {
		for _, person := range values.Get(to.Who.At).Holders {
			c.copyTo(c.ctx, person, values.Fill(to.Why), procedure.SystemEngine, "")
		}
		return
	}
	seat, target := c.flow.Seat(to.Who), ""
	if seat.Where == procedure.AtTarget {
		named := values.Get(to.Who.At).Holders[0]
		target = named.Unit
		if named.Role != "" {
			seat.Role = named.Role
		}
	}
	c.CopyTo(values.Fill(to.Why), seat, target)
}

func (c flowCase) wait(name string, w flow.Wait, values flow.Values) {
	if c.resumeWait() {
		return
	}
	waiting := procedure.Waiting{What: name, For: w.Title, Court: procedure.Time, Outside: true, Basis: w.Basis}
	if w.For != nil {
		waiting.Until = new(c.daysFrom(c.now(c.ctx), w.Title, w.For.Length()).Due)
	} else {
		waiting.Until = new(c.date(values.Get(w.Until)).Start())
	}
	c.until(waiting)
}

func (c flowCase) until(w procedure.Waiting) {
	if w.Until.After(c.now(c.ctx)) {
		c.Await(w, c.moot)
	}
}

// repetition is how far a line `every` has come.
type repetition struct {
	First calendar.Date `json:"first"` // the day on which it began
	N     int           `json:"n"`     // the current period, from 1
	Known flow.Values   `json:"known,omitempty"`
}

// runRepetition runs a line `every`. All periods count from its first day, so a late period does not move the next.
func (c flowCase) every(line flow.Line, known flow.Values) flow.Result {
	f := c.at
	if !f.restored {
		f.repetition = repetition{First: c.day(), N: 1, Known: known}
	}
	r := &f.repetition
	out := ""
	for ; f.restored || r.N <= line.Every.Times && out == "" && !c.over() && !c.moot(); r.N++ {
		c.period = fmt.Sprintf("第 %d 期", r.N)
		w := c.walk(c.beginPeriod(line, known))
		r.Known = w.Known
		out = w.Out
	}
	result := flow.Result{Go: out, Learnt: r.Known.Since(known)}
	f.repetition = repetition{}
	return result
}

// beginPeriod waits for the end of the current period, and returns the frame of its lines.
func (c flowCase) beginPeriod(line flow.Line, known flow.Values) *frame {
	f := c.at
	if f.restored {
		if within := c.framesWithin(f); len(within) > 0 {
			f.restored = false
			return within[0]
		}
	}
	e := line.Every
	r := f.repetition
	last := r.First.AddDays(r.N * e.Period.N)
	switch e.Period.Unit {
	case calendar.Month:
		last = r.First.AddMonths(r.N * e.Period.N)
	case calendar.Year:
		last = r.First.AddMonths(12 * r.N * e.Period.N)
	}
	if !c.resumeWait() {
		c.until(procedure.Waiting{What: line.Name, For: known.Get(flow.Unit).Text + c.period + "届满", Court: procedure.Time, Outside: true,
			Until: new(last.End()), Basis: e.Basis})
	}
	round := flow.Value{Name: flow.Round, Is: strconv.Itoa(r.N)}
	return c.push(f.line().Every.Do, r.Known.With(c.flow.Reset(f.line())...).With(round))
}

// resumeWait finishes the wait in which a restored line was, and reports whether the line was restored.
func (c flowCase) resumeWait() bool {
	if !c.at.takeRestored() {
		return false
	}
	c.finishWait(*c.lane.wait, c.moot)
	return true
}
