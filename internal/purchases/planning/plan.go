// Package planning computes the legal days of a purchase from the day of its notice. Begin with [MakePlan].
package planning

import (
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/rules"
)

// Draft is the input of MakePlan.
type Draft struct {
	Channel rules.Channel
	// Start is the day on which the notice is published and documents go out: all others are counted from it.
	Start calendar.Date
	// Today is the first day on which anything can still be done; without it every day can be planned.
	Today calendar.Date
	// Chosen are days that people have chosen, or on which something happened, by the key of the step.
	Chosen map[string]calendar.Date
}

// MakePlan computes a purchase's schedule from d.Start with the pack's figures; a running case passes its own with
// Pack.WithValues. It refuses an unknown method, an invalid date, a chosen day for a step whose day cannot be chosen,
// and a pack without the figures.
func MakePlan(cal *calendar.Calendar, d Draft, pack rules.Pack) (schedule.DayPlan, error) {
	if d.Channel.Label() == "" {
		return schedule.DayPlan{}, procedure.Errorf(procedure.Invalid, "purchase.channel", "未找到该采购方式：%.40s。",
			string(d.Channel))
	}
	if !IsPlannable(d.Start) {
		return schedule.DayPlan{}, procedure.Errorf(procedure.Invalid, "purchase.start",
			"采购开始日期无效，请重新选择。")
	}

	k := planner{
		cal:           cal,
		draft:         d,
		pack:          pack,
		days:          map[string]calendar.Date{},
		earliestBasis: map[string]procedure.Basis{},
	}

	k.rows = slices.DeleteFunc(stepRules(d.Channel), func(r stepRule) bool { return !r.appliesTo(d.Channel) })
	if err := k.checkChosenDays(); err != nil {
		return schedule.DayPlan{}, err
	}
	k.scheduleSteps()

	return schedule.DayPlan{
		Steps:    k.steps,
		Findings: append([]procedure.Finding{}, k.findings...),
		Calendar: cal.Version(),
	}, k.err
}

// IsPlannable reports whether a date is valid and within the years that the calendar can count.
func IsPlannable(d calendar.Date) bool { return d.Valid() && d.Year > 1900 && d.Year < 2100 }

// planner computes the days of one plan. It records the first error.
type planner struct {
	cal           *calendar.Calendar
	draft         Draft
	pack          rules.Pack
	rows          []stepRule
	days          map[string]calendar.Date   // the days computed so far, by step key
	earliestBasis map[string]procedure.Basis // the basis of each step's earliest day
	steps         []schedule.DayStep
	findings      procedure.Findings
	err           error
}

// checkChosenDays refuses a chosen day that is invalid, or whose step has no day to choose.
func (k *planner) checkChosenDays() error {
	for key, day := range k.draft.Chosen {
		free := key != Start &&
			slices.ContainsFunc(k.rows, func(r stepRule) bool { return r.key == key && (r.choosable || r.event) })
		if !free || !IsPlannable(day) {
			return procedure.Errorf(procedure.Invalid, "purchase.step", "“%.40s”的日期不可自行选择，或所选日期无效。", key)
		}
	}
	return nil
}

// scheduleSteps computes and checks the day of every step. Steps that are counted back from another
// come in a second pass.
func (k *planner) scheduleSteps() {
	found := map[string]schedule.DayStep{}
	for _, back := range []bool{false, true} {
		for _, r := range k.rows {
			if back != (r.deadline.counting == countBackward) {
				continue
			}
			if s, there := k.scheduleStep(r); there {
				found[r.key], k.days[r.key] = s, s.Day
			}
		}
	}
	for _, r := range k.rows {
		if s, there := found[r.key]; there {
			k.steps = append(k.steps, s)
			k.checkStep(r, s)
		}
	}
}

// scheduleStep computes the day of one step. there is false if the step it counts from has no day, or if it is an
// event yet to happen.
func (k *planner) scheduleStep(r stepRule) (s schedule.DayStep, there bool) {
	s = schedule.DayStep{Key: r.key, Title: r.title, Basis: procedure.Basis{Text: r.basis, Tag: rules.Default}}
	if r.deadline.figure != "" {
		d, ok := k.computeDeadline(r.deadline)
		if !ok {
			return s, false
		}
		s.Basis, s.Provisional = d.basis, d.Provisional
		s.Day = d.Day
		if r.choosable {
			s.Latest = d.Day
		}
		if r.key == Documents { // many count the day on which they go out too
			s.Earliest, _ = k.cal.AddWorkdays(s.Day, -1)
		}
		if d.raw.Before(d.Day) {
			s.Counted, s.Safe = d.raw, k.workdayOnOrBefore(d.raw)
		}
	}

	for _, l := range r.after {
		if d, ok := k.computeDeadline(l); ok {
			first := d.Day
			if l.counting == countWithin {
				first, _ = k.cal.AddWorkdays(first, 1)
			}
			if first.After(s.Earliest) {
				s.Earliest, k.earliestBasis[r.key] = first, d.basis
			}
			s.Provisional = s.Provisional || d.Provisional
			if r.deadline.figure == "" {
				s.Basis = d.basis
			}
		}
	}

	switch chosen, ok := k.draft.Chosen[r.key]; {
	case ok:
		s.Day, s.Chosen = chosen, true
	case r.event:
		return s, false
	case r.key == Start:
		s.Day, s.Chosen = k.draft.Start, true
	case r.key == Evaluated:
		s.Day = k.days[Open]
	case len(r.after) > 0:
		s.Day = s.Earliest
		if offered := k.days[Documents]; r.key == Open && offered.After(s.Day) {
			s.Day = offered // while documents go out nobody can have finished an offer
		}
	}

	s.Off = k.cal.DayOff(s.Day)
	return s, true
}

// stepDeadline is a deadline with its legal basis.
type stepDeadline struct {
	calendar.Deadline
	raw   calendar.Date // the day before it moved over days off
	basis procedure.Basis
}

// computeDeadline returns the end of a legal period; ok is false if the step that it counts from has not happened.
func (k *planner) computeDeadline(l legalPeriod) (r stepDeadline, ok bool) {
	from, known := k.days[l.from]
	if _, happened := k.days[l.when]; !known || (l.when != "" && !happened) {
		return r, false
	}

	f, err := k.pack.Figure(l.figure)
	if err != nil {
		k.recordFirstError(err)
		return r, false
	}

	period := calendar.Period{N: int(f.Value), Unit: calendar.Unit(f.Unit)}
	rule := calendar.Within(period)
	switch l.counting {
	case countBackward:
		rule = calendar.AtLeastBefore(period).OnWorkday()
	case countLongest:
		rule.Roll = calendar.None
	}

	if r.Deadline, err = k.cal.Deadline(from.Start(), rule, nil); err != nil {
		k.recordFirstError(err)
		return r, false
	}
	r.basis = schedule.BasisOf(f.Source)
	r.raw = r.Day
	if period.Unit == calendar.Day && l.counting == countWithin {
		r.raw = from.AddDays(period.N)
	}

	return r, true
}

func (k *planner) recordFirstError(err error) {
	if err != nil && k.err == nil {
		k.err = fmt.Errorf("plan of a purchase: %w", err)
	}
}

// checkStep adds findings if a step's day is outside its legal limits, on a day off, or past.
func (k *planner) checkStep(r stepRule, s schedule.DayStep) {
	said := func(d calendar.Date) string { return d.Seen(k.draft.Today.Start()) }
	if r.key == Open {
		if offered, there := k.days[Documents]; there && s.Day.Before(offered) {
			f, err := k.pack.Figure(documentFigures[k.draft.Channel])
			k.recordFirstError(err)
			if first, _ := k.cal.AddWorkdays(offered, -1); s.Day.Before(first) {
				k.findings.Block("purchase.documents", r.key, "%s的提供期限不得早于%s结束（%s）。",
					titlesByChannel[k.draft.Channel].Documents, said(offered), f.Source.Citation())
			} else {
				k.findings.Warn("purchase.documents", r.key,
					"%s的提供期限不足 %d 个工作日（发出当日不计入）。部分地区计入当日，建议选择%s以后的日期。",
					titlesByChannel[k.draft.Channel].Documents, f.Value, said(offered))
			}
		}
	}
	switch {
	case !s.Latest.IsZero() && s.Day.After(s.Latest):
		k.findings.Block("purchase.late", r.key, "%s不得晚于%s（%s）。", s.Title, said(s.Latest), s.Basis.Text)
	case len(r.after) > 0 && s.Day.Before(s.Earliest) && r.key != Signed: // no law makes the signing wait
		k.findings.Block("purchase.early", r.key, "%s不得早于%s，此前相关期限尚未届满（%s）。",
			s.Title, said(s.Earliest), k.earliestBasis[r.key].Text)
	case r.choosable && s.Chosen && s.Off != "":
		k.findings.Warn("purchase.day_off", r.key, "%s的所选日期%s为休息日（%s）。", s.Title, said(s.Day), s.Off)
	case r.choosable && !s.Chosen && !s.Latest.IsZero() && s.Latest.Before(k.draft.Today):
		k.findings.Block("purchase.passed", r.key, "%s不得晚于%s，该日期已过（%s）。", s.Title, said(s.Latest), s.Basis.Text)
	}
}

func (k *planner) workdayOnOrBefore(d calendar.Date) calendar.Date {
	for !k.cal.IsWorkday(d) {
		d = d.AddDays(-1)
	}
	return d
}
