package recovery

import (
	"encoding/json"
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"time"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/workflows/caserun"
)

// Cases of earlier releases did not store what their activities returned. To rebuild one, this file derives the
// possible results from its event log.

// activityName is the name under which Temporal knows the activity of a call. It is empty for a signal.
func activityName(c *caserun.Call) string {
	if c.Activity == nil {
		return ""
	}
	name := runtime.FuncForPC(reflect.ValueOf(c.Activity).Pointer()).Name()
	return strings.TrimSuffix(name[strings.LastIndex(name, ".")+1:], "-fm")
}

// callOption returns the move that completes an activity or an outgoing signal at a time, with a reconstructed result.
func (a *attempt) callOption(c *caserun.Call, at time.Time) option {
	return func(key string) (caserun.Move, bool) {
		m := caserun.Move{At: at, Call: c.ID}
		var result any
		if request, isPlan := planRequest(c); isPlan {
			result = a.reconstructPlan(key, request, c.Lane)
		} else if c.Activity == nil {
			m.Failed = a.pick(key+" failed", 2, false) == 1
		} else if results := a.possibleResults(c); len(results) > 0 {
			result = results[a.pick(key+" result", len(results), true)]
		}
		if result != nil {
			m.Value, a.failure = json.Marshal(result)
		}
		return m, true
	}
}

// possibleResults lists what an activity may have returned, the likeliest first. An empty list stands for the zero
// value, which for a precondition check means that it passed.
func (a *attempt) possibleResults(c *caserun.Call) []any {
	past := record.PastCall{
		Activity: activityName(c),
		Args:     c.Args,
		Before:   a.events[:a.matched],
		After:    a.events[a.matched:],
	}

	switch past.Activity {
	case "Record":
		return nil
	case "OpenCase":
		return recordedChild(past)
	case "RepeatAnswer":
		return []any{"", past.Subject()}
	case "NumberList":
		return recordedListNumber(past)
	case "FindItems":
		return recordedListItems(past)
	}

	past.Calendars = a.possibleCalendars()
	return readOnce(a.search, fmt.Sprint(past.Activity, a.matched, c.Args), func() ([]any, error) {
		return a.PastActivityResults(a.ctx, past)
	})
}

// recordedChild returns the result of OpenCase: the next child in the event log with the requested key.
func recordedChild(c record.PastCall) []any {
	for _, e := range c.After {
		if e.Type != procedure.ChildOpened && e.Type != procedure.ChildRefused {
			continue
		}
		if child := procedure.PayloadOf[procedure.Child](e); child.Key == c.Args[0].(procedure.Opening).Key {
			return []any{child}
		}
	}
	return nil
}

func nextPublishedList(c record.PastCall) *procedure.Published {
	return record.FirstPayload(c.After, procedure.ListPublished, func(procedure.Published) bool { return true })
}

// recordedListNumber reconstructs the result of the activity NumberList from the next published list version.
func recordedListNumber(c record.PastCall) []any {
	p := nextPublishedList(c)
	if p == nil {
		return nil
	}
	request, n := c.Args[0].(activities.ListRequest), activities.ListNumber{Version: p.Version, Base: p.Base}
	if p.District != request.District {
		n.District = p.District
	}
	n.Gone = slices.DeleteFunc(slices.Clone(request.Changed), func(no string) bool {
		return slices.ContainsFunc(p.Changes, func(change procedure.ListChange) bool { return change.Item.No == no })
	})
	return []any{n}
}

// recordedListItems returns the possible results of the activity FindItems: the next published list's
// changed items, or none.
func recordedListItems(c record.PastCall) []any {
	var items []procedure.ListItem
	if p := nextPublishedList(c); p != nil {
		items = slicex.Map(p.Changes, func(change procedure.ListChange) procedure.ListItem { return change.Item })
	}
	return []any{items, nil}
}

// possibleCalendars lists the calendars that may have been in force: those of the next and the previous recorded
// deadline, and today's. Near a year without a table, today's comes both without and with that year's festivals.
func (a *attempt) possibleCalendars() (list []*calendar.Calendar) {
	var deadlines []calendar.Deadline
	if next := slices.IndexFunc(a.events[a.matched:], carriesDeadline); next >= 0 {
		deadlines = append(deadlines, procedure.PayloadOf[procedure.Clocked](a.events[a.matched+next]).Deadline)
	}

	for _, e := range slices.Backward(a.events[:a.matched]) {
		if carriesDeadline(e) {
			deadlines = append(deadlines, procedure.PayloadOf[procedure.Clocked](e).Deadline)
			break
		}
	}

	type counting struct {
		version   string
		festivals bool
	}
	listed := map[counting]bool{}
	add := func(cal *calendar.Calendar, festivals bool) {
		if cal == nil || listed[counting{cal.Version(), festivals}] {
			return
		}
		listed[counting{cal.Version(), festivals}] = true
		list = append(list, cal.WithFestivals(festivals))
	}

	for _, deadline := range deadlines {
		add(a.readCalendar(deadline.CalendarVersion), deadline.Festivals)
	}

	today := a.readCalendar("")
	add(today, false)
	lastYear := calendar.DateOf(a.events[len(a.events)-1].At).Year
	if today != nil && !today.Loaded(lastYear+1) {
		add(today, true)
	}

	return list
}

// readCalendar returns the calendar of a version, or nil if it is not kept.
func (a *attempt) readCalendar(version string) *calendar.Calendar {
	return readOnce(a.search, "calendar "+version, func() (*calendar.Calendar, error) {
		cal, err := a.Store.Calendar(a.ctx, version)
		if procedure.AsError(err) != nil {
			return nil, nil
		}
		return cal, err
	})
}

// carriesDeadline reports whether e starts, resumes or redates a clock, so that its payload is a
// procedure.Clocked with a deadline.
func carriesDeadline(e procedure.Event) bool {
	return e.Type == procedure.ClockStarted || e.Type == procedure.ClockResumed || e.Type == procedure.ClockRedated
}
