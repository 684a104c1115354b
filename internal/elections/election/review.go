package election

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/slicex"
)

// This file runs the checks on the form that an official submits at a stage of a running election. stage_rules.go
// lists which checks each stage has.

// CheckStage validates the form of a running election or by-election at a stage, and returns the derived and
// proposed fields too.
func (f Form) CheckStage(ctx context.Context, r Records, who procedure.Filer, now time.Time) (hook.Check, error) {
	if IsIncident(who.Stage) {
		return f.Polling().CheckIncident(ctx, r, who, now)
	}

	who.Stage = continuedStage(who.Stage)
	h, err := f.loadHistory(ctx, r, who.Case)
	if err != nil {
		return hook.Check{}, err
	}

	ch := checker{
		form:    f,
		stage:   who.Stage,
		number:  who.Case,
		now:     now,
		today:   calendar.DateOf(now),
		figures: h.progress.pack.Values(),
		sources: h.progress.pack.Local,
		vetted:  h.vetted,
		typedOn: newReachedMilestone(who, now, f.Day).typedOn,
	}

	_, ch.past = procedure.PastOf(ctx, who.Case)
	// a vetting has removed those who failed it, so it cannot be repeated
	if ch.past && rulesByStage[who.Stage].deriveOnly {
		return hook.Check{}, nil
	}

	ch.form.Deceased = union(f.Deceased, h.diedBefore...)
	ch.dropUnusedParticulars()
	err = rulesByStage[who.Stage].run(ctx, r, &ch, h)
	if err == nil && who.Stage == Final.Name && !f.Has(ArrangementsByTask) {
		err = ch.checkArrangements(ctx, r, h)
	}

	return hook.Check{
		Findings: ch.Findings,
		Proposed: ch.proposed,
		Derived:  ch.derived,
		Outdated: ch.listOutdated(),
		Next:     ch.next,
	}, err
}

// checkArrangements checks the polling places and the proxies that come with the final list.
func (ch *checker) checkArrangements(ctx context.Context, r Records, h *history) error {
	for _, stage := range []string{Place.Name, Proxies.Name} {
		ch.stage = stage
		if err := rulesByStage[stage].checkForm(ctx, r, ch, h); err != nil {
			return err
		}
	}
	return nil
}

// loadVoters sets ch.form.Voters to those who may vote of the imported roll, if there is one. An earlier
// pre-selection keeps the number of its day.
func (ch *checker) loadVoters(ctx context.Context, r Records, _ *history) error {
	voters, err := ch.form.countImportedVoters(ctx, r, ch.number)
	if ch.past && voters > 0 {
		voters = cmp.Or(ch.form.PreVoters, voters)
	}
	ch.form.Voters = cmp.Or(voters, ch.form.Voters)
	return err
}

// checkRemainingDays replans the election as if the stage were answered today, and adds the findings about the
// milestones that remain. It does nothing without an election day, or at Proxies with an empty list.
func (ch *checker) checkRemainingDays(h *history) error {
	stage := ch.stage
	// The legal period applies only to publishing a list of proxies. Without proxies, it does not delay the poll.
	if ch.form.Day.IsZero() || (stage == Proxies.Name && len(ch.form.Proxies) == 0) {
		return nil
	}

	p, err := h.progress.afterStage(reachedMilestone{
		stage:       stage,
		on:          ch.today,
		electionDay: ch.form.Day,
		typedOn:     ch.typedOn,
	})
	if err != nil {
		return err
	}

	p.draft.DayOpen = stage == SchemeStage
	plan, err := p.plan(ch.form.Day, ch.today)
	if err != nil {
		return err
	}

	// a milestone that was already reached cannot be corrected
	plan.Findings = slices.DeleteFunc(plan.Findings, func(found procedure.Finding) bool {
		s, _ := plan.Step(found.Field)
		return (s.Chosen && found.Code != timetable.CodePassed) || h.isInherited(found.Field)
	})
	if stage == SchemeStage {
		stage = plan.Steps[0].Key
	}

	ch.Findings = append(ch.Findings, ch.form.RemainingFindings(plan, stage, h.figures)...)
	return nil
}

// checkRegistrationEnded reports a roll as irregular if it was published before the announced registration had ended.
func (ch *checker) checkRegistrationEnded(h *history) {
	if last, announced := h.progress.draft.Chosen[timetable.RegistrationWindow.To]; announced && !ch.today.After(last) {
		ch.Irregular("election.early_roll", "", "选民名单于%s公布，选民登记于%s截止，公布时登记期未满。",
			ch.today.Long(), last.Long())
	}
}

// warnIfNominationsOpen warns that a list submitted during the nomination period does not end it, and
// sets ch.nominating.
func (ch *checker) warnIfNominationsOpen(h *history) {
	if last, announced := h.progress.draft.Chosen[timetable.NominationWindow.To]; announced && !ch.today.After(last) {
		ch.nominating = true
		how := "可继续登记"
		if !ch.form.Has(AdditionsByTask) {
			how = "，请在办件页「更多」中办理「" + MoreNominees.Title + "」"
		}
		ch.Warn("election.nominations_open", "people", "提名于%s截止，截止后提交街道审查；截止前收到的提名%s", last.Long(), how)
	}
}

// Replan updates facts as if who.Stage were answered now: timetable, shortage of candidates, roll size, unlisted
// nominees and notices to republish. For a new filing it returns facts unchanged, except that a repeated election gets
// Facts.Repeat and its timetable.
func (f Form) Replan(ctx context.Context, r Records, who procedure.Filer, now time.Time, facts Facts) (Facts, error) {
	if who.Case == "" && f.Repeats != "" {
		return f.planRepeat(ctx, r, who, calendar.DateOf(now), facts)
	}
	if who.Case == "" || f.Day.IsZero() {
		return facts, nil
	}

	who.Stage = continuedStage(who.Stage)
	h, err := f.loadHistory(ctx, r, who.Case)
	if err != nil {
		return facts, err
	}
	today := calendar.DateOf(now)
	p, err := h.progress.afterStage(newReachedMilestone(who, now, f.Day))
	if err != nil {
		return facts, err
	}

	plan, err := p.plan(f.Day, today)
	if err != nil {
		return facts, err
	}
	facts.Days, facts.Shifted = daysByMilestone(plan), p.shifted
	facts.Incomplete = facts.TooFewCandidates && len(h.vetted) == 0

	// a second ballot can be held with the candidates that are left
	facts.TooFewCandidates = facts.TooFewCandidates && !h.decided
	facts = h.addSelectionFacts(f, who.Stage, facts)
	facts.OrganisersMoved = who.Stage == MoveDay.Name && h.figures[DeciderFigure] == OrganisersDecide
	if who.Stage == MoveDay.Name || who.Stage == NewDay.Name {
		if facts.Moved, err = h.describeMove(p, f.Day, today); err != nil {
			return facts, err
		}
	}
	if who.Stage == AddMobileVoters.Name {
		if facts.MobileBoxes, err = f.listMobileBoxes(ctx, r, who.Case); err != nil {
			return facts, err
		}
	}

	facts.OnRoll, err = f.countImportedVoters(ctx, r, who.Case)
	if err != nil || who.Stage == Roll.Name || who.Stage == SchemeStage {
		return facts, err
	}
	if facts.OnRoll > 0 {
		if facts.Unlisted, err = f.countUnlistedNominees(ctx, r, who.Case); err != nil {
			return facts, err
		}
	}

	if facts.OnRoll == 0 && h.isRollResized(f) {
		facts.OnRoll, facts.Republished = f.Voters, []string{NoticeCorrected}
		if who.Stage == Final.Name && f.Has(RollChangesWithFinalList) && f.Voters < h.roll.Voters {
			facts.CutFrom = h.roll.Voters
		}
	}

	if !f.Partial && len(f.Representatives) > 0 &&
		(!slices.Equal(f.Representatives, h.roll.Representatives) || f.Women != h.roll.Women) {
		facts.Republished = append(facts.Republished, NoticeDelegates)
	}
	return facts, nil
}

func daysByMilestone(plan timetable.Plan) map[string]calendar.Date {
	return slicex.Index(plan.Steps, func(s schedule.DayStep) (string, calendar.Date) { return s.Key, s.Day })
}
