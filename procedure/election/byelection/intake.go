package byelection

import (
	"context"
	"encoding/json"
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/committee"
	"gongzhi/rules"
)

// reads is what a by-election is judged by.
type reads interface {
	committee.Reads
	procedure.Electorates
}

// announces is what tells of the notices before they hang: those of a by-election are in the facts of an election.
type announces interface {
	procedure.Announcer
	procedure.Numbered
}

type intake struct {
	reads
	announces
}

// Intake makes the judge of by-elections.
func Intake(r procedure.Reads) procedure.Intake { return intake{r, election.Intake(r).(announces)} }

// Check implements procedure.Intake.
func (i intake) Check(ctx context.Context, raw []byte, who procedure.Filer, now time.Time) (procedure.Check, error) {
	form, err := Parse(raw)
	if err != nil {
		return procedure.Check{}, err
	}
	against, err := committee.Judge(ctx, i, form.Community, now)
	if err != nil {
		return procedure.Check{}, err
	}
	if form.Enrolled, err = i.enrols(ctx, who.Case, against.Figures); err != nil {
		return procedure.Check{}, err
	}
	check := procedure.Check{Findings: Examine(form, who.Stage, against)}
	if who.Stage == Scheme.Name && against.Committee.Known() {
		check.Proposed = form.proposed(against.Committee, against.Rolls)
	}
	if who.Stage == "" {
		return i.filing(ctx, check, form, against, who, now)
	}
	if form.Enrolled {
		if check, err = form.OnRoll(ctx, i, who, check); err != nil {
			return check, err
		}
	}
	if check, err = form.StoodDown(ctx, i, who, check); err != nil {
		return check, err
	}
	if form.Day.IsZero() {
		return check, nil
	}
	pack, cal, err := procedure.Law(ctx, i, election.PackID)
	if err != nil {
		return check, err
	}
	plan, err := election.Make(cal, election.Draft{Day: form.Day, Today: against.Today, Partial: true, Enrolled: form.Enrolled}, pack)
	if err != nil {
		return check, err
	}
	from := who.Stage
	if from == Scheme.Name { // everything is still to be done
		from = plan.Steps[0].Key
	}
	check.Findings = append(check.Findings, form.Ahead(plan, from, against.Figures)...)
	return check, nil
}

// enrols tells whether a by-election has a roll of its own. One that runs keeps the figures with which it was filed.
func (i intake) enrols(ctx context.Context, number string, figures map[string]int64) (bool, error) {
	if number == "" {
		return Enrols(figures), nil
	}
	events, err := i.Events(ctx, number, 0, 1)
	if err != nil || len(events) == 0 {
		return false, err
	}
	var started procedure.Started
	err = json.Unmarshal(events[0].Data, &started)
	return Enrols(started.Filing.Figures), err
}

// proposed is what is known of the committee, for fields that nobody has filled in.
func (f Form) proposed(c committee.Committee, rolls committee.Rolls) map[string]any {
	all := map[string]any{}
	if len(f.Stay) == 0 {
		all["sitting"] = c.Members
	}
	if f.Size == 0 {
		all["size"] = c.Size()
	}
	if voters := rolls[f.Mode].Voters; voters > 0 && f.Voters == 0 && !f.Enrolled {
		all["voters"] = voters
	}
	if f.Chairs+f.Vices+f.Members == 0 {
		all["chairs"], all["vices"], all["members"] = c.Open(rules.Chair), c.Open(rules.ViceChair), c.Open(rules.Member)
	}
	return all
}

// filing says what stands against a new one, and who will act.
func (i intake) filing(ctx context.Context, check procedure.Check, f Form, against Context, who procedure.Filer, now time.Time) (procedure.Check, error) {
	if err := against.Place(ctx, i, &check, f.Community, who); err != nil {
		return check, err
	}
	found := committee.Findings(check.Findings)
	running, err := i.Running(ctx, who.District, Kind)
	if err != nil {
		return check, err
	}
	for _, r := range running {
		if other, err := Parse(r.Form); err == nil && other.Community == f.Community {
			found.Block("election.running", "community", "这个社区的补选 %s 还没有办结", r.Number)
		}
	}
	check.Findings = found
	cal, err := i.Calendar(ctx, "")
	if err != nil || f.Community == "" {
		return check, err
	}
	t := procedure.Timetable{Seats: i, Calendar: cal, Who: who, Figures: against.Figures, Communities: []string{f.Community}}
	_, err = t.Stage(ctx, Scheme, now)
	check.Plan = append(t.Plan, procedure.PlanStep{Stage: election.Count.Name, Title: "提名、审查和投票", Who: []string{"选举委员会"},
		Basis: procedure.Basis{Text: lawCommittee + "第十八条、第十九条", Tag: "T"}})
	return check, err
}

// File implements procedure.Intake.
func (i intake) File(ctx context.Context, raw []byte, who procedure.Filer, now time.Time) (procedure.Filing, string, error) {
	form, err := Parse(raw)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	h, err := committee.HostsOf(ctx, i, form.Community, who.District, now)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	cal, err := i.Calendar(ctx, "")
	if err != nil {
		return procedure.Filing{}, "", err
	}
	if form.Enrolled, err = i.enrols(ctx, who.Case, h.Figures); err != nil {
		return procedure.Filing{}, "", err
	}
	facts, err := form.Facts(cal, h.Community, h.Office)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	filing, err := Procedure().File(who, facts)
	return filing, facts.Title, err
}

// Names implements procedure.Writer.
func (intake) Names(n procedure.Posted, raw []byte, before []procedure.Event) (string, error) {
	f, err := Parse(raw)
	if err != nil {
		return "", err
	}
	return f.Names(n, before)
}

// PlanDays implements procedure.DayPlanner. Before the scheme there is no day to plan from.
func (intake) PlanDays(
	cal *calendar.Calendar, raw []byte, figures map[string]int64, done map[string]calendar.Date, other, today calendar.Date,
) (procedure.DayPlan, error) {
	f, err := Parse(raw)
	if err != nil || f.Day.IsZero() && other.IsZero() {
		return procedure.DayPlan{Steps: []procedure.DayStep{}, Findings: []procedure.Finding{}}, err
	}
	f.Enrolled = Enrols(figures)
	return f.PlanDays(cal, figures, done, other, today)
}

// Franchise implements procedure.Enroller.
func (intake) Franchise(raw []byte, figures map[string]int64) (procedure.Franchise, error) {
	f, err := Parse(raw)
	if err != nil || !Enrols(figures) {
		return procedure.Franchise{}, err
	}
	return f.Franchise(figures)
}
