package activities

import (
	"context"
	"fmt"
	"hash/fnv"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// PlanRequest asks who must act on a stage and by when.
type PlanRequest struct {
	Case        string // its number
	District    string
	Initiator   string   // unit that filed the case
	Communities []string // unit codes concerned
	Seat        procedure.Seat
	Target      string // the one unit, for seats at AtTarget
	// OfEach is set if each of Communities is asked in a round of its own. Target is then the community of this round.
	OfEach bool
	// Person is the user who was asked by name, instead of the post.
	Person *procedure.Holder
	// Chosen are the people whom an answer has named, instead of the post.
	Chosen     []procedure.Holder `json:",omitempty"`
	EscalateTo procedure.Seat
	RemindDays int
	Now        time.Time      // case time
	Reckon     *DeadlineInput // the deadline to compute, or nil
	// Running is the deadline of a clock that already runs: only its alarms are wanted.
	Running *calendar.Deadline
	AsOf    procedure.AsOf
	People  bool // false: only dates are wanted
	// System is the connection whose service account is asked too.
	System string `json:",omitempty"`
	// Beside is a post of the filing unit that is asked too, while somebody holds it.
	Beside procedure.Role `json:",omitempty"`
	// Stage and Round are set when a stage opens, and Opening with them.
	Stage   string
	Round   int
	Opening *Opening
}

// Opening holds the inputs that decide who is recused from a stage.
type Opening struct {
	Kind     procedure.Kind
	Version  int
	Filer    procedure.Actor
	Judges   bool // the applicant is excluded
	Excludes []procedure.PartyKind
	Sign     procedure.Sign

	OtherLeader bool `json:",omitempty"`
}

// DeadlineInput is the input of a deadline computation.
type DeadlineInput struct {
	Anchor time.Time
	Rule   calendar.Rule
	Pauses []calendar.Pause
	// On fixes the due day itself (a date the applicant named); Rule and Pauses are then not used.
	On calendar.Date
	// OnWorkday moves On to the next working day if it is a day off.
	OnWorkday bool `json:",omitempty"`
}

// Plan is who must act on a stage and by when. It is stored in the workflow history, so loading a new holiday table does not by itself change a
// running stage.
type Plan struct {
	Holders  []procedure.Holder  `json:"holders,omitempty"`
	Unmanned []int               `json:"unmanned,omitempty"` // indexes into Holders
	Recused  []procedure.Recused `json:"recused,omitempty"`  // those of Holders who are recused
	Superior *procedure.Holder   `json:"superior,omitempty"`
	// Superiors has the superior of each community, by its code, where the communities lie in several streets.
	Superiors map[string]procedure.Holder `json:"superiors,omitempty"`
	Deadline  *calendar.Deadline          `json:"deadline,omitempty"` // without its ledger
	Alarms    []procedure.Alarm           `json:"alarms,omitempty"`
	// Merged is set if the round must not open: its community has merged with another of the case, whose round serves both.
	Merged bool `json:"merged,omitempty"`
}

// Plan returns a stage's holders and superiors if r.People is set, and its deadline and alarms if r.Reckon or r.Running is set.
func (a *Activities) Plan(ctx context.Context, r PlanRequest) (Plan, error) {
	ctx = r.AsOf.Context(ctx)
	var p Plan
	if r.People {
		if err := a.planPeople(ctx, r, &p); err != nil {
			return Plan{}, err
		}
	}
	if r.People && r.System != "" {
		if err := a.addServiceAccount(ctx, r, &p); err != nil {
			return Plan{}, err
		}
	}
	cal, err := a.Calendars.Calendar(ctx, "")
	if err != nil {
		return Plan{}, fmt.Errorf("calendar: %w", err)
	}
	switch {
	case r.Running != nil:
		p.Deadline = r.Running
	case r.Reckon != nil && !r.Reckon.On.IsZero():
		day := r.Reckon.On
		if r.Reckon.OnWorkday && !cal.IsWorkday(day) {
			day, _ = cal.AddWorkdays(day, 1)
		}
		p.Deadline = &calendar.Deadline{Anchor: r.Reckon.Anchor, Day: day, Due: day.End(),
			Provisional: !cal.Loaded(day.Year), CalendarVersion: cal.Version()}
	case r.Reckon != nil:
		d, err := cal.Deadline(r.Reckon.Anchor, r.Reckon.Rule, r.Reckon.Pauses)
		if err != nil {
			return Plan{}, err
		}
		d.Ledger = nil
		p.Deadline = &d
	}
	if p.Deadline != nil {
		p.Alarms = Ladder(cal, *p.Deadline, r.RemindDays, p.Superior != nil, r.Case, r.Now)
	}
	return p, nil
}

// planPeople sets in p the stage's holders (r.Chosen, else r.Person, else those of r.Seat), which of them are vacant or recused, and
// the superiors for escalation. With r.OfEach it sets p.Merged if the community r.Target has merged with another one of the case.
func (a *Activities) planPeople(ctx context.Context, r PlanRequest, p *Plan) error {
	day := calendar.DateOf(r.Now).String()
	query := record.HolderQuery{District: r.District, InitiatorUnit: r.Initiator, Communities: r.Communities, Seat: r.Seat, Target: r.Target, Day: day}
	if r.Opening != nil {
		query.Filer = r.Opening.Filer.Principal()
	}
	holders, err := a.Directory.Holders(ctx, query)
	if err != nil {
		return fmt.Errorf("holders of %s: %w", r.Seat.Role, err)
	}
	if r.OfEach {
		each := query
		each.Seat.Where = procedure.AtCommunities
		asked, err := a.Directory.Holders(ctx, each)
		if err != nil {
			return fmt.Errorf("communities of %s: %w", r.Case, err)
		}
		p.Merged = !slices.ContainsFunc(asked, func(h procedure.Holder) bool { return h.Unit == r.Target })
	}
	if r.Person != nil {
		holders = []procedure.Holder{*r.Person}
	}
	if len(r.Chosen) > 0 {
		holders = r.Chosen
	}
	beside, err := a.findBeside(ctx, query, r.Beside)
	if err != nil {
		return err
	}
	holders = append(holders, beside...)
	p.Holders = holders
	for i, h := range holders {
		manned, err := a.Directory.Manned(ctx, h, day)
		if err != nil {
			return fmt.Errorf("manned %s: %w", h.Unit, err)
		}
		if !manned {
			p.Unmanned = append(p.Unmanned, i)
		}
	}
	if p.Recused, err = a.findRecused(ctx, r, holders); err != nil {
		return err
	}
	if r.EscalateTo.Role == "" {
		return nil
	}
	query.Seat = r.EscalateTo
	above, err := a.Directory.Holders(ctx, query)
	if err != nil {
		return fmt.Errorf("superior %s: %w", r.EscalateTo.Role, err)
	}
	if len(above) > 0 {
		p.Superior = &above[0]
	}
	if len(above) > 1 && r.EscalateTo.Where == procedure.AtStreets {
		p.Superiors, err = a.findStreetSuperiors(ctx, query, holders)
	}
	return err
}

// findBeside returns the post of a role in the filing unit, if the role is set and somebody holds the post.
func (a *Activities) findBeside(ctx context.Context, query record.HolderQuery, role procedure.Role) ([]procedure.Holder, error) {
	if role == "" {
		return nil, nil
	}
	query.Seat = procedure.Seat{Role: role, Where: procedure.AtInitiator}
	holders, err := a.Directory.Holders(ctx, query)
	if err != nil || len(holders) == 0 {
		return nil, err
	}
	manned, err := a.Directory.Manned(ctx, holders[0], query.Day)
	if err != nil || !manned {
		return nil, err
	}
	return holders[:1], nil
}

// findStreetSuperiors maps the code of each community among holders to the holder of query.Seat in that community's street.
func (a *Activities) findStreetSuperiors(ctx context.Context, query record.HolderQuery, holders []procedure.Holder) (map[string]procedure.Holder, error) {
	streets := map[string]procedure.Holder{}
	for _, h := range holders {
		if !slices.Contains(query.Communities, h.Unit) {
			continue
		}
		own := query
		own.Communities = []string{h.Unit}
		above, err := a.Directory.Holders(ctx, own)
		if err != nil {
			return nil, fmt.Errorf("street of %s: %w", h.Unit, err)
		}
		if len(above) > 0 {
			streets[h.Unit] = above[0]
		}
	}
	return streets, nil
}

// Reminders come at 09:00, when working days begin. Where one day has room for two, the second comes at 14:00.
const (
	morning   = 9 * time.Hour
	afternoon = 14 * time.Hour
)

// Ladder returns a deadline's alarms: an early reminder remindDays working days ahead, the yellow card, the due day, the red card
// and, if superior is set, the escalation. It returns nil for a paused deadline. Past alarms are dropped, except the latest card
// and the escalation, which are moved to now. number is the case's number, from which Spread derives a small delay.
func Ladder(cal *calendar.Calendar, d calendar.Deadline, remindDays int, superior bool, number string, now time.Time) []procedure.Alarm {
	if d.Open {
		return nil
	}
	all := append(alarmsBeforeDue(cal, d, remindDays), procedure.Alarm{At: d.Due, Rung: procedure.RungRed})
	if superior {
		if next, _ := cal.AddWorkdays(d.Day, 1); next.Year <= 9999 { // a later moment cannot be encoded
			all = append(all, procedure.Alarm{At: next.Start().Add(morning), Rung: procedure.RungEscalate})
		}
	}
	all = Spread(all, number) // first: the jitter may move an alarm that has just passed into the future
	// Past alarms do not fire late, except that the card that applies now is shown at once, and a red one is escalated at once.
	card := -1
	for i, alarm := range all {
		if !alarm.At.After(now) && (alarm.Rung == procedure.RungYellow || alarm.Rung == procedure.RungRed) {
			card = i
		}
	}
	var out []procedure.Alarm
	for i, alarm := range all {
		if !alarm.At.After(now) {
			if i != card && alarm.Rung != procedure.RungEscalate {
				continue
			}
			alarm.At = now
		}
		out = append(out, alarm)
	}
	return out
}

// alarmsBeforeDue returns the early reminder (if remindDays > 1), the yellow card and the due-day alarm, except any before d.Anchor.
// The last two come at 9:00 and 14:00 of the last day if isShortPeriod, and after half and three quarters of a period in hours.
func alarmsBeforeDue(cal *calendar.Calendar, d calendar.Deadline, remindDays int) []procedure.Alarm {
	before := func(n int) time.Time { return workdayBefore(cal, d.Day, n).Start().Add(morning) }
	early, yellow, due := before(remindDays), before(1), d.Day.Start().Add(morning)
	switch {
	case d.Rule.Period.Unit == calendar.Hour: // it runs through nights and days off: when half, and when three quarters of it are over
		half := time.Duration(d.Rule.Period.N) * time.Hour / 2
		remindDays, yellow, due = 0, d.Due.Add(-half), d.Due.Add(-half/2)
		if today := calendar.DateOf(d.Due.Add(-time.Nanosecond)).Start(); due.Before(today) { // the text of the due reminder says "today"
			due = today
		}
	case isShortPeriod(cal, d):
		yellow, due = due, d.Day.Start().Add(afternoon)
	}
	all := []procedure.Alarm{{At: yellow, Rung: procedure.RungYellow}, {At: due, Rung: procedure.RungDue}}
	if remindDays > 1 {
		all = slices.Insert(all, 0, procedure.Alarm{At: early, Rung: procedure.RungEarly})
	}
	return slices.DeleteFunc(all, func(a procedure.Alarm) bool { return !a.At.After(d.Anchor) })
}

// isShortPeriod reports whether a period has no working day between its first day and its last, and so no earlier day for a reminder.
// Pauses are ignored.
func isShortPeriod(cal *calendar.Calendar, d calendar.Deadline) bool {
	last := d.Day
	if len(d.Pauses) > 0 {
		if whole, err := cal.Deadline(d.Anchor, d.Rule, nil); err == nil {
			last = whole.Day
		}
	}
	return !workdayBefore(cal, last, 1).After(calendar.DateOf(d.Anchor))
}

// workdayBefore counts n working days back from a day, which is itself not counted.
func workdayBefore(cal *calendar.Calendar, d calendar.Date, n int) calendar.Date {
	for n > 0 {
		d = d.AddDays(-1)
		if cal.IsWorkday(d) {
			n--
		}
	}
	return d
}

const maxJitter = time.Minute

// isReminderHour reports whether t is exactly 9:00 or 14:00 in Chinese time.
func isReminderHour(t time.Time) bool {
	since := t.Sub(calendar.DateOf(t).Start())
	return since == morning || since == afternoon
}

// Spread delays the reminders at 9:00 and 14:00 by up to a minute, derived from the case's number, so that users do not wait behind
// thousands of cases that are due at once. It changes ladder in place and returns it. It keeps the order and moves no red card.
func Spread(ladder []procedure.Alarm, number string) []procedure.Alarm {
	h := fnv.New32a()
	_, _ = h.Write([]byte(number)) // it cannot fail
	late := time.Duration(h.Sum32()%uint32(maxJitter/time.Second)) * time.Second
	for i := range ladder {
		a := &ladder[i]
		at := a.At.Add(late)
		if a.Rung == procedure.RungRed || !isReminderHour(a.At) || i+1 < len(ladder) && at.After(ladder[i+1].At) {
			continue
		}
		a.At = at
	}
	return ladder
}
