package election

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file is the entry point through which the server handles the form of an election. The intake validates what a
// user has entered, and prepares a new case from it (the filing).

type intake struct{ Shared }

// Intake returns the functions that validate, file and plan elections, and that write their notices.
func Intake(r elections.Reads) hook.Intake {
	i := newIntake(r)
	all := i.Intake()
	all.Check, all.File = hook.CheckParsed(Parse, i.Check), hook.FileParsed(Parse, i.File)
	all.Inherit, all.Winners = i.Inherit, i.Winners
	return all
}

// Check validates the form of a new election, or of a running one at its current stage. For a new one it also plans
// the timetable and calls ClaimCommittee, which orders concurrent requests about the same committee.
// CheckRepeatFiling handles a new election that repeats a void one.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, now time.Time) (hook.Check, error) {
	if who.Case != "" {
		return form.CheckStage(ctx, i, who, now)
	}
	if form.Repeats != "" {
		return form.CheckRepeatFiling(ctx, i, who, now)
	}

	pack, cal, err := procedure.LoadLaw(ctx, i, who, PackID)
	if err != nil {
		return hook.Check{}, err
	}
	today := calendar.DateOf(now)

	check := hook.Check{Findings: Check(form, who.Stage, pack.Values(), today)}
	if check.Proposed, err = proposeFiling(ctx, i, form.Community); err != nil {
		return check, err
	}
	if form.Day.IsZero() {
		check.Findings = append(check.Findings, procedure.Finding{
			Level:   procedure.Block,
			Code:    "form.required",
			Field:   "day",
			Message: "请选择选举日",
		})
		return check, nil
	}

	plan, err := timetable.MakePlan(cal, timetable.Draft{Day: form.Day, Today: today}, pack)
	if err != nil {
		return check, err
	}

	check.Findings = append(check.Findings, form.RemainingFindings(plan, who.Stage, pack.Values())...)
	for _, s := range plan.Steps {
		if form.hasMilestone(s.Key, pack.Values()) {
			check.Plan = append(check.Plan, schedule.PlanStep{
				Stage:       s.Key,
				Title:       s.Title,
				Who:         []string{milestoneActor(s.Key)},
				DueDay:      s.Day.String(),
				On:          true,
				Provisional: s.Provisional,
				Basis:       s.Basis,
			})
		}
	}

	against, err := i.checkCommunity(ctx, form, who, today)
	check.Findings = append(check.Findings, against...)
	return check, err
}

// hasMilestone reports whether the election has a milestone. It lacks the meeting notice if representatives choose the
// committee, the pre-selection if its nominees (one or more) are few enough, proxies if representatives vote or the
// final list has none, and the candidates' meeting if figures omit it.
func (f Form) hasMilestone(milestone string, figures map[string]int64) bool {
	switch milestone {
	case MeetingNotice.Name:
		return f.Chooser != Representatives
	case Preselection.Name:
		return len(f.People) == 0 || f.needsPreselection(figures)
	case Proxies.Name:
		return f.Mode != rules.ResidentReps && (f.Has(ArrangementsByTask) || len(f.Proxies) > 0)
	case Meeting.Name:
		return HasCandidatesMeeting(figures)
	}
	return true
}

// HasCandidatesMeeting reports whether the figures that an election was filed with require the candidates' meeting.
func HasCandidatesMeeting(figures map[string]int64) bool {
	_, planned := figures[timetable.MeetingFigure]
	return planned
}

// milestoneActor returns the Chinese name of the body that is in charge of a milestone.
func milestoneActor(milestone string) string {
	switch milestone {
	case "programme", Audit.Name, Vetting.Name:
		return "街道"
	case MeetingNotice.Name, Committee.Name, Leaders.Name:
		return "居民委员会"
	}
	return "选举委员会"
}

// milestoneOf is the milestone of the plan with which a stage ends, where they have different names.
var milestoneOf = map[string]string{"": "programme", Nomination.Name: "nomination_to"}

// stageOf returns the stage that ends with a milestone of the plan, or "" if the milestone is only a day that passes.
func stageOf(milestone string) string {
	switch milestone {
	case timetable.Vote:
		return Witnessing.Name
	case "nomination_to":
		return Nomination.Name
	}
	if _, ok := Procedure().Stage(milestone); ok {
		return milestone
	}
	return ""
}

// RemainingFindings returns the plan's findings about the milestones from stage onward, on the field "day"; nil if the
// plan lacks the stage.
func (f Form) RemainingFindings(plan timetable.Plan, stage string, figures map[string]int64) []procedure.Finding {
	milestone := cmp.Or(milestoneOf[stage], stage)
	from := slices.IndexFunc(plan.Steps, func(s timetable.Milestone) bool { return s.Key == milestone })
	if from < 0 {
		return nil
	}

	var out []procedure.Finding
	for _, found := range plan.Findings {
		at := slices.IndexFunc(plan.Steps, func(s timetable.Milestone) bool { return s.Key == found.Field })
		if at < from || !f.hasMilestone(found.Field, figures) {
			continue
		}
		if f.publishesShortNotice(stage, found) {
			found.Doubt, found.Irregular = true, true
		}
		found.Field = "day"
		out = append(out, found)
	}

	return out
}

// checkCommunity blocks a community of another street, and one with a running election of its own or of a community
// merged into it. It calls ClaimCommittee.
func (i intake) checkCommunity(
	ctx context.Context, f Form, who procedure.Filer, today calendar.Date,
) ([]procedure.Finding, error) {
	if f.Community == "" {
		return nil, nil
	}

	block := func(code, format string, args ...any) []procedure.Finding {
		return []procedure.Finding{
			{Level: procedure.Block, Code: code, Field: "community", Message: fmt.Sprintf(format, args...)},
		}
	}

	above, err := i.Holders(ctx, procedure.HolderQuery{
		District:    who.District,
		Communities: []string{f.Community},
		Seat:        street,
		Day:         today.String(),
	})
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(above, func(h procedure.Holder) bool { return h.Unit == who.Actor.Unit }) {
		return block("election.community", "该社区不在本街道管辖范围内，应由其所在街道部署"), nil
	}
	if err := ClaimCommittee(ctx, f.Community); err != nil {
		return nil, err
	}

	running, err := i.Running(ctx, who.District, Kind)
	if err != nil {
		return nil, err
	}
	merged, err := i.MergedInto(ctx, f.Community)
	if err != nil {
		return nil, err
	}

	for _, r := range running {
		switch other, err := Parse(r.Form); {
		case err != nil:
		case other.Community == f.Community:
			return block("election.running", "该社区的换届选举 %s 尚未办结", r.Number), nil
		case slices.Contains(merged, other.Community):
			return block("election.running", "并入该社区的原社区尚有换届选举 %s 在办：请先终止该办件，再部署合并后的选举",
				r.Number), nil
		}
	}

	return nil, nil
}

// ClaimCommittee declares a claim that orders concurrent filings of a community's elections, recalls,
// departures and rulings.
func ClaimCommittee(ctx context.Context, community string) error {
	return claims.ClaimUnit(ctx, Kind, community)
}

// File returns the filing and the title of an election. For a running case, the facts are those that hold
// after the answer.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, now time.Time,
) (procedure.Filing, string, error) {
	names, err := i.UnitNames(ctx, form.Community, who.Actor.Unit)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	cal, err := i.Calendar(ctx, "")
	if err != nil {
		return procedure.Filing{}, "", err
	}
	facts, err := form.Facts(who, cal, names[0], names[1])
	if err != nil {
		return procedure.Filing{}, "", err
	}
	if facts, err = form.Replan(ctx, i, who, now, facts); err != nil {
		return procedure.Filing{}, "", err
	}
	if facts.Decided, err = form.Polling().Decide(ctx, i, who, now, facts.Heading()); err != nil {
		return procedure.Filing{}, "", err
	}

	facts.Numbers = i.NoticeNumbers()
	filing, err := Procedure().File(who, facts)
	return filing, facts.Title, err
}

// Facts plans the election's days, and returns them with the form's numbers for the workflow. community and
// street are names.
func (f Form) Facts(r procedure.Rules, cal *calendar.Calendar, community, street string) (Facts, error) {
	pack, err := r.Load(PackID)
	if err != nil {
		return Facts{}, err
	}

	plan, err := timetable.MakePlan(cal, timetable.Draft{Day: f.Day, Partial: f.Partial, Enrolled: f.Enrolled}, pack)
	if err != nil {
		return Facts{}, err
	}

	facts := Facts{
		Title:            f.caseTitle(community),
		Community:        f.Community,
		Name:             community,
		Term:             f.Term,
		Street:           street,
		Chooser:          f.Chooser,
		Version:          f.Version,
		Reworded:         true,
		Day:              f.Day,
		Days:             daysByMilestone(plan),
		Timed:            true,
		Mode:             f.Mode,
		Chairs:           f.Chairs,
		Vices:            f.Vices,
		Members:          f.Members,
		Voters:           f.Voters,
		Crowded:          f.needsPreselection(pack.Values()),
		Next:             f.Next,
		Replace:          len(f.nominatedOrganisers()),
		Nominated:        len(f.People),
		Delegates:        f.Delegates,
		Chosen:           len(f.Representatives),
		Women:            f.Women,
		Writers:          len(f.staffWithDuty(WriterFor)),
		Staff:            len(f.Staff) - len(f.staffWithDuty(WriterFor)),
		Residence:        pack.Figures[elections.ResidenceFigure].Value,
		Proxies:          len(f.Proxies),
		Partial:          f.Partial,
		TooFewCandidates: len(f.People) > 0 && slices.ContainsFunc(f.contests(), rules.Contest.Short),
	}

	rule, err := rules.NewElectionRule(pack.Values())
	if err != nil {
		return Facts{}, err
	}
	facts.OvermarkVoidsAll, facts.DualVoidsAll = rule.OvermarkVoidsAll, rule.DualVoidsAll
	facts.Mobile = slicex.Count(f.Stations, func(s Station) bool { return s.Mobile > 0 })
	return facts, nil
}
