package activities

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file has the activity that a workflow runs to plan a stage of a case: it finds who must act and computes the
// deadline. A seat is the stage's rule for who acts, such as "the head of the applicant's street". The holders are the
// posts or people that the rule yields, and a round is one entry into the stage.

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
	// Running is a deadline that has already been computed. If it is set, only the times of its reminders are wanted.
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

// Opening holds the inputs that decide who is recused from a stage, that is, barred by a conflict of interest.
type Opening struct {
	Kind     procedure.Kind
	Version  int
	Filer    procedure.Actor
	Judges   bool // the applicant is excluded
	Excludes []procedure.PartyKind
	Sign     procedure.Sign

	OtherLeader bool `json:",omitempty"`
	// Clerked is set if the task of a community's post may go to a clerk or the street: see procedure.Clerking.
	Clerked bool `json:",omitempty"`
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
	// Skipping moves On so that as many working days are left after this pause as before it.
	Skipping *calendar.Pause `json:",omitempty"`
	// LateBefore moves On, which had passed before this pause, so that it is as many working days behind after it.
	LateBefore *calendar.Pause `json:",omitempty"`
}

// Plan is who must act on a stage and by when. It is stored in the workflow history, so loading a new holiday table
// does not by itself change a running stage.
type Plan struct {
	Holders  []procedure.Holder  `json:"holders,omitempty"`
	Unmanned []int               `json:"unmanned,omitempty"` // indexes into Holders
	Recused  []procedure.Recused `json:"recused,omitempty"`  // those of Holders who are recused
	Superior *procedure.Holder   `json:"superior,omitempty"`
	// Superiors has the superior of each community, by its code, where the communities lie in several streets.
	Superiors map[string]procedure.Holder `json:"superiors,omitempty"`
	Deadline  *calendar.Deadline          `json:"deadline,omitempty"` // without its ledger
	Alarms    []procedure.Alarm           `json:"alarms,omitempty"`
	// NextWorkday is the first working day after today. It is set if Deadline has passed or ends today.
	NextWorkday calendar.Date `json:"next_workday,omitzero"`
	// Merged is set if the round must not open: its community has merged with another of the case, whose
	// round serves both.
	Merged bool `json:"merged,omitempty"`
}

// Plan returns a stage's holders and superiors if req.People is set, and its deadline and alarms if req.Reckon or
// req.Running is set.
func (a *Activities) Plan(ctx context.Context, req PlanRequest) (Plan, error) {
	ctx = req.AsOf.Context(ctx)

	var plan Plan
	if req.People {
		if err := a.planPeople(ctx, req, &plan); err != nil {
			return Plan{}, err
		}
	}
	if req.People && req.System != "" {
		if err := a.addServiceAccount(ctx, req, &plan); err != nil {
			return Plan{}, err
		}
	}

	cal, err := a.Calendars.Calendar(ctx, "")
	if err != nil {
		return Plan{}, fmt.Errorf("calendar: %w", err)
	}
	plan.Deadline, err = req.deadline(cal)
	if err != nil {
		return Plan{}, err
	}
	if plan.Deadline != nil {
		plan.Alarms = awaited.Ladder(cal, *plan.Deadline, req.RemindDays, plan.Superior != nil, req.Case, req.Now)
		plan.NextWorkday = NextWorkdayIfDue(cal, *plan.Deadline, req.Now)
	}
	return plan, nil
}

// NextWorkdayIfDue returns the first working day after that of now if d has passed or ends on that day, and otherwise
// the zero date.
func NextWorkdayIfDue(cal *calendar.Calendar, d calendar.Deadline, now time.Time) calendar.Date {
	today := calendar.DateOf(now)
	if d.Open || d.Due.After(today.End()) {
		return calendar.Date{}
	}
	next, _ := cal.AddWorkdays(today, 1)
	return next
}

// deadline returns the deadline that r names or asks to compute, or nil if it wants none.
func (r PlanRequest) deadline(cal *calendar.Calendar) (*calendar.Deadline, error) {
	switch {
	case r.Running != nil:
		return r.Running, nil
	case r.Reckon == nil:
		return nil, nil
	case !r.Reckon.On.IsZero():
		return r.Reckon.onFixedDay(cal), nil
	}

	deadline, err := cal.Deadline(r.Reckon.Anchor, r.Reckon.Rule, r.Reckon.Pauses)
	if err != nil {
		return nil, err
	}
	deadline.Ledger = nil
	return &deadline, nil
}

// onFixedDay returns the deadline at the end of the day in.On, or of the working day to which in moves it.
func (in DeadlineInput) onFixedDay(cal *calendar.Calendar) *calendar.Deadline {
	day := in.On
	if pause := in.Skipping; pause != nil {
		left := cal.WorkdaysBetween(calendar.DateOf(pause.From), day)
		day, _ = cal.AddWorkdays(calendar.DateOf(*pause.To), max(left, 1))
	}
	if pause := in.LateBefore; pause != nil {
		late := cal.WorkdaysBetween(day, calendar.DateOf(pause.From))
		day = awaited.WorkdayBefore(cal, calendar.DateOf(*pause.To), max(late, 1))
	}
	if in.OnWorkday && !cal.IsWorkday(day) {
		day, _ = cal.AddWorkdays(day, 1)
	}
	return &calendar.Deadline{
		Anchor:          in.Anchor,
		Day:             day,
		Due:             day.End(),
		Provisional:     !cal.Loaded(day.Year),
		Festivals:       !cal.Loaded(day.Year) && hasFestivalsOff(cal, day),
		CalendarVersion: cal.Version(),
	}
}

// hasFestivalsOff reports whether cal takes the festivals for days off in the year of day, which has no table. A
// calendar tells that only through the deadlines that it counts.
func hasFestivalsOff(cal *calendar.Calendar, day calendar.Date) bool {
	counted, err := cal.Deadline(day.AddDays(-1).Start(), calendar.Within(calendar.Workdays(1)), nil)
	return err == nil && counted.Festivals
}

// planPeople sets in plan the stage's holders, which of them are vacant or recused, and the superiors for escalation.
// With req.OfEach it also sets plan.Merged.
func (a *Activities) planPeople(ctx context.Context, req PlanRequest, plan *Plan) error {
	query := req.holderQuery()
	holders, err := a.Directory.Holders(ctx, query)
	if err != nil {
		return fmt.Errorf("holders of %s: %w", req.Seat.Role, err)
	}
	if req.OfEach {
		plan.Merged, err = a.isTargetMerged(ctx, query)
		if err != nil {
			return fmt.Errorf("communities of %s: %w", req.Case, err)
		}
	}

	// People who were named take the place of the post.
	switch {
	case len(req.Chosen) > 0:
		holders = req.Chosen
	case req.Person != nil:
		holders = []procedure.Holder{*req.Person}
	}
	if holders, err = a.replaceVacant(ctx, req, holders); err != nil {
		return err
	}

	beside, err := a.findBeside(ctx, query, req.Beside)
	if err != nil {
		return err
	}
	holders = append(holders, beside...)
	if req.Opening != nil && req.Opening.Clerked && a.Parties != nil && len(holders) == 1 {
		return a.planClerkedTask(ctx, req, holders[0], plan)
	}
	return a.planHolders(ctx, req, holders, plan)
}

// replaceVacant returns holders with the unit's head in place of each vacant post, if the seat has OrHead. A duty of
// the district may have moved to another unit. So it goes to a head only while the term of his unit's post lasts
// and, unless every unit signs, only if no unit has anybody for it.
func (a *Activities) replaceVacant(
	ctx context.Context, req PlanRequest, holders []procedure.Holder,
) ([]procedure.Holder, error) {
	if !req.Seat.OrHead {
		return holders, nil
	}

	day := req.holderQuery().Day
	mayHaveMoved := req.Seat.Where == procedure.AtDistrict && !req.Seat.EveryUnit
	eachSigns := req.Opening != nil && req.Opening.Sign != procedure.Single && req.Opening.Sign != procedure.Any
	if mayHaveMoved && !eachSigns {
		if vacant, err := a.findUnmanned(ctx, holders, day); err != nil || len(vacant) < len(holders) {
			return holders, err
		}
	}

	isManned := func(h procedure.Holder) (bool, error) { return a.Directory.Manned(ctx, h, day) }
	var reached []procedure.Holder
	for _, post := range holders {
		h, err := procedure.PostOrHead(post, isManned)
		if err != nil {
			return nil, fmt.Errorf("head of %s: %w", post.Unit, err)
		}
		if mayHaveMoved && !h.IsSame(post) {
			switch isInTerm, err := a.Directory.IsInTerm(ctx, post, day); {
			case err != nil:
				return nil, fmt.Errorf("term of %s: %w", post.Unit, err)
			case !isInTerm:
				h = post
			}
		}
		reached = append(reached, h)
	}
	return reached, nil
}

// planClerkedTask is planHolders for the task of a community's post, which a clerk or the street may get instead.
func (a *Activities) planClerkedTask(ctx context.Context, req PlanRequest, post procedure.Holder, plan *Plan) error {
	place, err := a.Parties.AssignClerkedTask(ctx, req.Case, req.Stage, post)
	if err != nil {
		return fmt.Errorf("clerk of %s: %w", req.Case, err)
	}
	if place.Recused == nil {
		return a.planHolders(ctx, req, []procedure.Holder{place.Holder}, plan)
	}

	plan.Holders = []procedure.Holder{place.Holder}
	plan.Recused = []procedure.Recused{*place.Recused}
	return a.planSuperiors(ctx, req, plan)
}

// planHolders sets the holders of a plan, those of them who cannot act, and their superiors.
func (a *Activities) planHolders(
	ctx context.Context, req PlanRequest, holders []procedure.Holder, plan *Plan,
) (err error) {
	plan.Holders = holders

	plan.Unmanned, err = a.findUnmanned(ctx, holders, req.holderQuery().Day)
	if err != nil {
		return err
	}
	plan.Recused, err = a.findRecused(ctx, req, holders)
	if err != nil {
		return err
	}
	return a.planSuperiors(ctx, req, plan)
}

// holderQuery returns the query for those who hold r.Seat on the day of r.Now.
func (r PlanRequest) holderQuery() record.HolderQuery {
	query := record.HolderQuery{
		District:      r.District,
		InitiatorUnit: r.Initiator,
		Communities:   r.Communities,
		Seat:          r.Seat,
		Target:        r.Target,
		Day:           calendar.DateOf(r.Now).String(),
	}
	if r.Opening != nil {
		query.Filer = r.Opening.Filer.Principal()
	}
	return query
}

// isTargetMerged reports whether the community query.Target has merged with another one of the case.
func (a *Activities) isTargetMerged(ctx context.Context, query record.HolderQuery) (bool, error) {
	query.Seat.Where = procedure.AtCommunities
	asked, err := a.Directory.Holders(ctx, query)
	if err != nil {
		return false, err
	}
	return !slices.ContainsFunc(asked, func(h procedure.Holder) bool { return h.Unit == query.Target }), nil
}

// findUnmanned returns the indexes of the holders whose posts are vacant on a day.
func (a *Activities) findUnmanned(ctx context.Context, holders []procedure.Holder, day string) ([]int, error) {
	var unmanned []int
	for i, holder := range holders {
		manned, err := a.Directory.Manned(ctx, holder, day)
		if err != nil {
			return nil, fmt.Errorf("manned %s: %w", holder.Unit, err)
		}
		if !manned {
			unmanned = append(unmanned, i)
		}
	}
	return unmanned, nil
}

// planSuperiors sets in plan to whom the tasks of its holders are escalated, if the stage names a seat for that.
func (a *Activities) planSuperiors(ctx context.Context, req PlanRequest, plan *Plan) error {
	if req.EscalateTo.Role == "" {
		return nil
	}

	query := req.holderQuery()
	query.Seat = req.EscalateTo
	above, err := a.Directory.Holders(ctx, query)
	if err != nil {
		return fmt.Errorf("superior %s: %w", req.EscalateTo.Role, err)
	}

	if len(above) > 0 {
		plan.Superior = &above[0]
	}
	if len(above) > 1 && req.EscalateTo.Where == procedure.AtStreets {
		plan.Superiors, err = a.findStreetSuperiors(ctx, query, plan.Holders)
	}
	return err
}

// findBeside returns the post of a role in the filing unit, if the role is set and somebody holds the post.
func (a *Activities) findBeside(
	ctx context.Context, query record.HolderQuery, role procedure.Role,
) ([]procedure.Holder, error) {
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

// findStreetSuperiors maps the code of each community among holders to the holder of query.Seat in that
// community's street.
func (a *Activities) findStreetSuperiors(
	ctx context.Context, query record.HolderQuery, holders []procedure.Holder,
) (map[string]procedure.Holder, error) {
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
