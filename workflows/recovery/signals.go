package recovery

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/workflows/caserun"
)

// When a case is rebuilt from its event log, this file works out which signals it received from other cases, and when.

// Signal is a signal from one case to another.
type Signal struct {
	caserun.Outgoing
	At time.Time
}

// subjectCase returns the number of the case that the signal is about, or "".
func (s Signal) subjectCase() string {
	switch news := s.Payload.(type) {
	case procedure.FamilyNews:
		return news.Case
	case procedure.JoinNews:
		return news.Case
	}
	return ""
}

// isDemand reports whether s is FamilyNews that neither links a child nor reports an end: its sender goes on and asks
// the receiver to act.
func (s Signal) isDemand() bool {
	news, is := s.Payload.(procedure.FamilyNews)
	return is && news.Joins == nil && news.Outcome.State == ""
}

// recordSentSignals adds to a.sent the signals to other cases that the workflow has issued since the last move.
func (a *attempt) recordSentSignals(b caserun.Blocked) {
	for _, c := range b.Calls {
		if c.ID > a.lastCall && c.Activity == nil && a.failure == nil {
			a.sent = append(a.sent, Signal{c.Args[0].(caserun.Outgoing), b.Now})
		}
		a.lastCall = max(a.lastCall, c.ID)
	}
}

// signalCausing returns the name and the possible payloads of the signal that caused an event, or "" if no
// signal causes it.
func signalCausing(e procedure.Event) (name string, payloads []any) {
	switch e.Type {
	case procedure.ChildOpened:
		if child := procedure.PayloadOf[procedure.Child](e); isFiledAboutParent(child) {
			return procedure.FamilySignal, []any{
				procedure.FamilyNews{Case: child.Case, Joins: &procedure.Joining{Child: child, By: e.Actor}},
			}
		}
	case procedure.ChildEnded:
		if child := procedure.PayloadOf[procedure.Child](e); child.Outcome != nil {
			return procedure.FamilySignal, []any{procedure.FamilyNews{Case: child.Case, Outcome: *child.Outcome}}
		}
	case procedure.CaseJoined:
		switch j := procedure.PayloadOf[procedure.Joined](e); {
		case j.Case != "" && j.Undone:
			return procedure.JoinSignal, []any{procedure.JoinNews{Case: j.Case, Event: procedure.JoinRemoved}}
		case j.Case != "":
			return procedure.JoinSignal, []any{procedure.JoinNews{Case: j.Case, Event: procedure.JoinAdded}}
		case j.Undone && e.Command == "":
			return procedure.JoinSignal, []any{procedure.JoinNews{Case: j.Into, Event: procedure.JoinReleased}}
		}
	case procedure.WaitClosed:
		if w := procedure.PayloadOf[procedure.Waiting](e); w.What == "roll" && w.Until != nil && e.At.Before(*w.Until) {
			return procedure.RollSignal, []any{nil}
		}
	case procedure.TaskOpened:
		if o := procedure.PayloadOf[procedure.Opened](e); o.Stage == voting.SecondEntryStage && e.Command == "" {
			return procedure.SheetSignal, []any{o.Holder}
		}
	case procedure.StageLeft:
		left := procedure.PayloadOf[procedure.Left](e)
		if left.Stage == voting.SecondEntryStage && left.Answer == procedure.NoAnswer {
			return procedure.SheetSignal, []any{procedure.Holder{}}
		}
	case procedure.ClockRedated:
		if e.Actor == procedure.SystemSchedule {
			version := procedure.PayloadOf[procedure.Clocked](e).Deadline.CalendarVersion
			return procedure.CalendarSignal, []any{procedure.CalendarNews{Version: version}, procedure.CalendarNews{}}
		}
	}
	return "", nil
}

// maxEarly is how many events ahead the search looks for an event that a signal has caused, to try delivering that
// signal early.
const maxEarly = 100

// shownSignalOptions finds the first of the next maxEarly recorded events that an undelivered signal causes, and
// returns an option that delivers the signal. The option is in the result now if that event is the next one, and
// otherwise in the result early.
func (a *attempt) shownSignalOptions() (now, early []option) {
	for i := a.matched; i < min(len(a.events), a.matched+maxEarly); i++ {
		name, payloads := signalCausing(a.events[i])
		if name == "" || a.sentShownSignals[i] {
			continue
		}
		deliver := func(key string) (caserun.Move, bool) {
			a.sentShownSignals[i] = true
			m := a.signalMove(name, payloads[a.pick(key+" payload", len(payloads), false)], a.events[a.matched].At)
			if i+1 < len(a.events) && name != procedure.CalendarSignal {
				following, _ := signalCausing(a.events[i+1])
				m.More = following == name && a.events[i+1].At.Equal(a.events[i].At)
			}
			return m, true
		}
		if i == a.matched {
			return []option{deliver}, nil
		}
		return nil, []option{deliver}
	}
	return nil, nil
}

// signalOptions returns options that deliver, not before now, the first pending signal of a.incoming about each case:
// in due if it was sent by the time by, else in later. It skips a signal that a.picks delays, or whose case is not yet
// linked as a child.
func (a *attempt) signalOptions(now, by time.Time) (due, later []option) {
	var waiting []string
	for i, s := range a.incoming {
		if a.arrived[i] || slices.Contains(waiting, s.subjectCase()) {
			continue
		}
		waiting = append(waiting, s.subjectCase())
		delay := fmt.Sprint("signal ", i)
		if a.matched < a.picks[delay] || (a.matched < len(a.events) && a.isLinkedLater(s.subjectCase())) {
			continue
		}
		options, at := &due, latestOf(now, s.At)
		if s.At.After(by) {
			options, at = &later, latestOf(now, by)
		}
		*options = append(*options, func(string) (caserun.Move, bool) {
			a.arrived[i] = true
			a.choices = append(a.choices, choice{key: delay, picked: a.matched, lasting: true, delay: true})
			return a.signalMove(s.Name, s.Payload, at), true
		})
	}
	return due, later
}

// isLinkedLater reports whether the event that links a case as a child has yet to be reproduced.
func (a *attempt) isLinkedLater(number string) bool {
	linked := readOnce(a.search, "links", func() (map[string]int, error) {
		at := map[string]int{}
		for i, e := range a.events {
			if e.Type == procedure.ChildOpened {
				at[procedure.PayloadOf[procedure.Child](e).Case] = i + 1
			}
		}
		return at, nil
	})
	return a.matched < linked[number]
}

// signalMove returns the move that delivers a signal at a time. It overwrites a.failure with the error of encoding
// payload, even if nil.
func (a *attempt) signalMove(name string, payload any, at time.Time) caserun.Move {
	m := caserun.Move{At: at, Signal: name}
	m.Value, a.failure = json.Marshal(payload)
	return m
}
