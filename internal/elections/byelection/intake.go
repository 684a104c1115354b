package byelection

import (
	"context"
	"maps"
	"time"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/rules"
)

// This file is the entry point through which the server validates the form of a by-election and starts a case from
// it.

type intake struct{ election.Shared }

// Intake returns the functions that validate, file and plan by-elections, and that write their notices.
func Intake(r elections.Reads) hook.Intake {
	i := newIntake(r)
	all := i.Intake()
	all.Check, all.File = hook.CheckParsed(Parse, i.Check), hook.FileParsed(Parse, i.File)
	all.Inherit = i.Inherit
	return all
}

// Hooks returns the functions with which the elections module reads the form and state of a by-election.
func Hooks(r elections.Reads) elections.Hooks {
	i := newIntake(r)
	hooks := i.Hooks()
	hooks.MembersLeft = i.membersLeft
	return hooks
}

func newIntake(r elections.Reads) intake {
	return intake{
		election.NewPartial(r, func(raw []byte) (election.Form, error) {
			f, err := Parse(raw)
			return f.Form, err
		}),
	}
}

// Check validates the form at its stage against the current committee, proposes values for the stage Scheme, and
// plans the timetable of a new case. It declares a claims.Claim, which orders concurrent requests about the
// committee. CheckRepeatFiling handles a new case that repeats a void election.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, now time.Time) (hook.Check, error) {
	against, err := committee.LoadContext(ctx, i, form.Community, who, now)
	if err != nil {
		return hook.Check{}, err
	}
	if form.Enrolled, err = i.hasOwnRoll(ctx, form, who.Case, against.Figures); err != nil {
		return hook.Check{}, err
	}
	if form.Repeats != "" && who.Case == "" {
		return form.CheckRepeatFiling(ctx, i, who, now)
	}

	form.Deceased = against.Committee.Deceased
	check := hook.Check{Findings: Examine(form, who.Stage, against)}
	if who.Stage == Scheme.Name && against.Committee.Known() {
		check.Proposed = form.proposeScheme(against.Committee, against.Rolls)
	}

	if who.Stage == "" {
		return i.checkFiling(ctx, check, form, against, who, now)
	}

	reviewed, err := form.CheckStage(ctx, i, who, now)
	if who.Stage != Scheme.Name { // Examine has nothing to add
		reviewed.Findings = append(reviewed.Findings,
			form.warnOfLateDay(who.Stage, against.Figures, against.Sources)...)
		return reviewed, err
	}

	check.Findings = append(check.Findings, reviewed.Findings...)
	check.Derived = committee.DeriveVoters(form.Mode, form.Representatives)
	if reviewed.Proposed != nil {
		maps.Copy(reviewed.Proposed, check.Proposed)
		check.Proposed = reviewed.Proposed
	}

	return check, err
}

// warnOfLateDay returns a warning if a stage moves the vote past the deadline for refilling a committee that is below
// its minimum size.
func (f Form) warnOfLateDay(stage string, figures map[string]int64, sources rules.Sources) (found procedure.Findings) {
	left, latest := int64(len(f.Stay)), f.Since.AddMonths(int(figures["vacancy"]))
	if (stage == election.MoveDay.Name || stage == election.NewDay.Name) && committee.IsTooSmall(left, figures) &&
		f.Day.After(latest) {
		found.Warn("by_election.late", "day", "居民委员会现有 %d 人，不足 %d 人：应在%s前补选（%s）",
			left, figures["committee_least"], latest.Long(), sources.Citation("vacancy"))
	}
	return found
}

// hasOwnRoll reports whether the by-election number was filed with a roll of its own. If number is "" (a new filing),
// it reads figures.
func (i intake) hasOwnRoll(ctx context.Context, f Form, number string, figures map[string]int64) (bool, error) {
	if number == "" {
		return f.HasOwnRoll(figures), nil
	}
	s, err := procedure.ReadState(ctx, i, number, elections.Fold)
	return f.HasOwnRoll(s.Pinned.Figures), err
}

// proposeScheme returns values from the recorded committee for the fields of the scheme that are still empty.
func (f Form) proposeScheme(c committee.Committee, rolls committee.Rolls) map[string]any {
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
	if listed := rolls[f.Mode].Representatives; len(listed) > 0 && len(f.Representatives) == 0 {
		all["representatives"] = listed
	}

	// Each is proposed whatever the others hold, because a reopened draft has only the one that was typed.
	all["chairs"] = c.Open(rules.Chair)
	all["vices"] = c.Open(rules.ViceChair)
	all["members"] = c.Open(rules.Member)
	return all
}

// checkFiling returns check with the findings on a new by-election and its timetable added. Only the community or
// its street may file, without a voting day, and no other by-election may be under way. It declares a
// claims.Claim on the committee.
func (i intake) checkFiling(
	ctx context.Context, check hook.Check, f Form, against Context, who procedure.Filer, now time.Time,
) (hook.Check, error) {
	if err := against.CheckFiler(ctx, i, &check, f.Community, who); err != nil {
		return check, err
	}

	found := procedure.Findings(check.Findings)
	if !f.Day.IsZero() { // only a repeated election is filed with its day
		found.Block("form.later", "day", "「投票日」在「%s」环节填写，此处请留空。", Scheme.Title)
	}
	if err := election.ClaimCommittee(ctx, f.Community); err != nil {
		return check, err
	}

	running, err := i.Running(ctx, who.District, Kind)
	if err != nil {
		return check, err
	}

	for _, r := range running {
		if other, err := Parse(r.Form); err != nil || other.Community != f.Community {
			continue
		}
		s, err := procedure.ReadState(ctx, i, r.Number, committee.Fold)
		if err != nil {
			return check, err
		}
		if !s.Certified { // one that is on file may open the next before it closes
			found.Block("election.running", "community", "该社区的补选 %s 尚未办结", r.Number)
		}
	}

	check.Findings = found
	cal, err := i.Calendar(ctx, "")
	if err != nil || f.Community == "" {
		return check, err
	}

	t := schedule.Timetable{
		Seats:       i,
		Calendar:    cal,
		Who:         who,
		Figures:     against.Figures,
		Sources:     against.Sources,
		Communities: []string{f.Community},
		Differences: election.MidtermVersions.Of(f.Version),
	}

	t.Stage(ctx, Scheme, now)
	check.Plan = append(t.Plan, schedule.PlanStep{
		Stage: election.Count.Name,
		Title: "提名、审查和投票",
		Who:   []string{"选举委员会"},
		Basis: procedure.Basis{Text: elections.LawCommittee + "第十八条、第十九条", Tag: rules.TextRead},
	})
	return check, t.Err
}

// membersLeft counts the current members of the committee of the form's community. It declares a
// claims.Claim on the committee.
func (i intake) membersLeft(ctx context.Context, number string, raw []byte) (elections.Remaining, error) {
	f, err := Parse(raw)
	if err != nil {
		return elections.Remaining{}, err
	}
	return committee.CountRemaining(ctx, i, committee.Stated{Community: f.Community, Case: number})
}

// File returns the filing and the title of a by-election. For a running case, the facts are those that hold
// after the answer.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, now time.Time,
) (procedure.Filing, string, error) {
	h, err := committee.HostsOf(ctx, i, form.Community, who, now)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	cal, err := i.Calendar(ctx, "")
	if err != nil {
		return procedure.Filing{}, "", err
	}
	if form.Enrolled, err = i.hasOwnRoll(ctx, form, who.Case, h.Figures); err != nil {
		return procedure.Filing{}, "", err
	}

	facts, err := form.Facts(who, cal, h.Community, h.Office)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	if facts, err = form.Replan(ctx, i, who, now, facts); err != nil {
		return procedure.Filing{}, "", err
	}
	if facts.Decided, err = form.Polling().Decide(ctx, i, who, now, facts.Heading()); err != nil {
		return procedure.Filing{}, "", err
	}

	filing, err := Procedure().File(who, facts)
	return filing, facts.Title, err
}
