package recovery

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// attempt is one trial in the search for the inputs that reproduce a case's recorded events. It feeds the workflow
// guessed inputs (moves), and compares the events that it emits with the recorded ones. It implements caserun.Source.
type attempt struct {
	*search
	picks   map[string]int // where it departs from the likeliest, by choice
	choices []choice

	script  caserun.Script
	sent    []Signal // to other cases
	matched int      // events reproduced so far
	failure error

	silentMoves      int // moves since the last event
	lastCall         int
	sentCommands     map[string]bool   // commands, by id
	sentShownSignals map[int]bool      // signals that events show, by the event's index
	arrived          map[int]bool      // other signals, by their index in incoming
	lanes            map[string]string // by task
	seated           map[string][]procedure.Holder
}

// newAttempt returns one trial run of the search s. picks maps a choice's key to the alternative to take
// instead of the likeliest.
func newAttempt(s *search, picks map[string]int) *attempt {
	return &attempt{
		search:           s,
		picks:            picks,
		script:           caserun.Script{Start: s.events[0].At},
		sentCommands:     map[string]bool{"": true, s.filing.Command: true},
		sentShownSignals: map[int]bool{},
		arrived:          map[int]bool{},
		lanes:            map[string]string{},
		seated:           map[string][]procedure.Holder{},
	}
}

func (a *attempt) hasReproducedAllEvents() bool {
	return a.failure == nil && a.matched == len(a.events)
}

var (
	errDiffers = errors.New("the workflow emits another event")
	errRefused = errors.New("the workflow refuses an input, or fails")
	errStuck   = errors.New("no input leads to the event")
)

// Emitted compares an event of the played workflow with the next recorded one. It advances a.matched, or fails the
// attempt. It implements caserun.Source.
func (a *attempt) Emitted(e procedure.Event) {
	switch {
	case a.failure != nil:
	case a.matched == len(a.events) || !eventsMatch(a.events[a.matched], e):
		a.failure = fmt.Errorf("%w: %s", errDiffers, e.Type) // it is logged, and a payload may name people
	default:
		a.matched, a.silentMoves = a.matched+1, 0
		if e.Type == procedure.TaskOpened {
			o := procedure.PayloadOf[procedure.Opened](e)
			a.lanes[o.Task] = o.Lane
		}
	}
}

// IsOld implements caserun.Source. It guesses whether the case took the old code path at a versioned change, and if so
// adds the change to a.script.Old. For a change that is checked repeatedly (name@when), it first guesses the old path
// if an earlier check took it.
func (a *attempt) IsOld(change string) bool {
	name, _, repeated := strings.Cut(change, "@")
	wasOld := repeated &&
		slices.ContainsFunc(a.script.Old, func(old string) bool { return strings.HasPrefix(old, name+"@") })
	old := (a.pick("change "+change, 2, true) == 1) != wasOld
	if old {
		a.script.Old = append(a.script.Old, change)
	}
	return old
}

// pick returns which of n alternatives this attempt takes at the choice named key: a.picks[key], or 0, the likeliest.
// It records the choice, so that the search can revise it. lasting means that a wrong pick may show only much later.
func (a *attempt) pick(key string, n int, lasting bool) int {
	picked := a.picks[key]
	if picked >= n { // the pick was made when this choice had more alternatives
		picked = 0
	}
	if n > 1 && a.failure == nil {
		a.choices = append(a.choices, choice{key: key, n: n, picked: picked, lasting: lasting})
	}
	return picked
}

// maxSilent is the largest number of moves that an attempt may make between two events.
const maxSilent = 2000

// option is a possible move. It is called only if it is picked, and returns false to end the script.
type option func(key string) (caserun.Move, bool)

// Next chooses the next input for the blocked workflow and appends it to the script. It returns false when the script
// is complete or the attempt has failed. It implements caserun.Source.
func (a *attempt) Next(b caserun.Blocked) (caserun.Move, bool) {
	a.recordSentSignals(b)
	if a.failure != nil || a.err != nil || a.ctx.Err() != nil {
		return caserun.Move{}, false
	}

	options := a.options(b)
	a.silentMoves++
	if len(options) == 0 || a.silentMoves > maxSilent {
		a.failure = errStuck
		return caserun.Move{}, false
	}

	key := fmt.Sprint(a.matched, ".", a.silentMoves)
	m, ok := options[a.pick(key, len(options), false)](key)
	if !ok {
		return m, false
	}

	if a.matched < len(a.events) && a.pick(key+" more", 2, false) == 1 {
		m.More = !m.More
	}
	a.script.Moves = append(a.script.Moves, m)
	return m, true
}

// options lists the blocked workflow's possible next inputs (commands, signals, activity results, timers),
// the likeliest first.
func (a *attempt) options(b caserun.Blocked) []option {
	if a.matched == len(a.events) {
		return a.optionsAfterLastEvent(b)
	}

	next := a.events[a.matched]
	var records, calls, unlikely []option
	opening := callSystemOptions(b.Calls, next)
	for _, c := range a.sortedLikeliestFirst(b.Calls) {
		switch request, isPlan := planRequest(c); {
		case activityName(c) == callSystemActivity:
		case activityName(c) == "Record":
			records = append(records, a.recordActivityOption(c, b.Now))
		case c.Activity == nil: // a signal, whose time its receiver goes by
			calls = append(calls, a.callOption(c, b.Now))
		case !isPlan || request.Stage == "":
			calls = append(calls, a.callOption(c, next.At))
		case a.likelihood(c) > 0:
			opening = append(opening, a.callOption(c, next.At))
		case request.OfEach && a.planToday(request).Merged:
			calls = append(calls, a.callOption(c, b.Now))
		default:
			unlikely = append(unlikely, a.callOption(c, next.At))
		}
	}

	named, due := a.timerOptions(b, next)
	shown, early := a.shownSignalOptions()
	signals, later := a.signalOptions(b.Now, next.At)
	commands := a.commandOptions()
	unlikely = append(later, unlikely...) // in a demonstration the clocks of two cases do not jump at the same moment
	var last caserun.Move
	if n := len(a.script.Moves); n > 0 {
		last = a.script.Moves[n-1]
	}

	switch {
	case last.More && last.Command != nil:
		return slices.Concat(commands, early, due, named, opening, records, calls, signals, unlikely)
	case last.More && last.Signal != "":
		return slices.Concat(early, signals, due, named, opening, records, calls, unlikely)
	case len(records)+len(calls) > 0:
		return slices.Concat(shown, opening, named, records, calls, signals, commands, due, early, unlikely)
	}

	return slices.Concat(shown, opening, signals, named, due, commands, early, unlikely)
}

// optionsAfterLastEvent lists the moves that emit no event after the last recorded one (signals, expired timers with
// Watches), and finally the option that ends the script. The other calls of an open case are left to the engine.
func (a *attempt) optionsAfterLastEvent(b caserun.Blocked) (options []option) {
	closed := a.events[a.matched-1].Type == procedure.CaseClosed
	var silent []option
	if !closed {
		due, later := a.signalOptions(b.Now, a.now)
		silent = append(due, later...)
	}

	for _, t := range b.Timers {
		if t.Watches && !t.Until.After(a.now) {
			silent = append(silent, func(string) (caserun.Move, bool) {
				return caserun.Move{At: latestOf(b.Now, t.Until), Timer: t.Lane}, true
			})
		}
	}

	for _, c := range b.Calls {
		if closed || c.Activity == nil || (len(silent) > 0 && activityName(c) == "Record") {
			options = append(options, a.callOption(c, b.Now))
		}
	}

	return append(append(options, silent...), func(string) (caserun.Move, bool) { return caserun.Move{}, false })
}

func latestOf(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// recordActivityOption returns the move that completes the activity Record: now or, as after an outage, at the
// next event's time.
func (a *attempt) recordActivityOption(c *caserun.Call, now time.Time) option {
	return func(key string) (caserun.Move, bool) {
		next := a.events[a.matched].At
		if calendar.DateOf(next) != calendar.DateOf(now) && a.pick(key+" late", 2, false) == 1 {
			now = next
		}
		return caserun.Move{At: now, Call: c.ID}, true
	}
}

// timerOptions returns moves that fire timers. named fires those that would cause the event next; due fires the others
// expired at next.At.
func (a *attempt) timerOptions(b caserun.Blocked, next procedure.Event) (named, due []option) {
	names := func(*caserun.Timer) bool { return false }
	switch {
	case next.Type == procedure.TaskReminded && next.Command == "":
		lane := a.lanes[procedure.PayloadOf[procedure.Reminded](next).Task]
		names = func(t *caserun.Timer) bool { return t.Lane == lane }
	case next.Type == procedure.WaitClosed:
		if until := procedure.PayloadOf[procedure.Waiting](next).Until; until != nil && !until.After(next.At) {
			names = func(t *caserun.Timer) bool { return t.Until.Equal(*until) }
		}
	}

	for _, t := range slices.SortedStableFunc(slices.Values(b.Timers), func(a, b *caserun.Timer) int {
		return a.Until.Compare(b.Until)
	}) {
		at := next.At
		if t.Watches && next.Command != "" { // it has left no event, but may have sent a signal
			at = latestOf(b.Now, t.Until)
		}
		fire := func(string) (caserun.Move, bool) { return caserun.Move{At: at, Timer: t.Lane}, true }
		switch {
		case names(t):
			named = append(named, fire)
		case !t.Until.After(next.At):
			due = append(due, fire)
		}
	}

	return named, due
}

// commandOptions returns the move that delivers the next recorded command which this attempt has not sent yet, or nil.
func (a *attempt) commandOptions() []option {
	rest := a.events[a.matched:]
	first := slices.IndexFunc(rest, func(e procedure.Event) bool { return !a.sentCommands[e.Command] })
	if first < 0 {
		return nil
	}

	return []option{
		func(string) (caserun.Move, bool) {
			e := rest[first]
			a.sentCommands[e.Command] = true
			// Commands that arrived in one workflow task have the same time, and no other event lies between their
			// events.
			after := slices.IndexFunc(rest[first:], func(o procedure.Event) bool { return o.Command != e.Command })
			more := after > 0 && !a.sentCommands[rest[first+after].Command] && rest[first+after].At.Equal(e.At)
			return caserun.Move{At: rest[0].At, Command: new(a.commands[e.Command]), More: more}, true
		},
	}
}

func (a *attempt) sortedLikeliestFirst(calls []*caserun.Call) []*caserun.Call {
	scores := make(map[int]int, len(calls))
	for _, c := range calls {
		scores[c.ID] = a.likelihood(c)
	}
	return slices.SortedStableFunc(slices.Values(calls), func(x, y *caserun.Call) int {
		return cmp.Compare(scores[y.ID], scores[x.ID])
	})
}
