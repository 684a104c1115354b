package purchase

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/planning"
	"gongzhi/rules"
)

// This file applies the legal timetable, which package planning computes, to one case. Steps that have already
// happened keep their actual days.

// PlanDays returns the schedule of a purchase, counted from the day of its notice.
func (intake) PlanDays(in schedule.Planning) (schedule.DayPlan, error) {
	f, err := Parse(in.Form)
	if err != nil {
		return schedule.DayPlan{}, err
	}

	pack, err := in.Filed.Load(PackID)
	if err != nil {
		return schedule.DayPlan{}, err
	}
	s, err := Fold(in.Events)
	if err != nil {
		return schedule.DayPlan{}, err
	}

	done := s.realDays(in.Done)
	if day := f.intentDay(s); !day.IsZero() { // it may have had no stage
		done[Intent] = day
	}
	if s.awaitsSigning() {
		delete(done, Signed)
	}

	return f.buildSchedule(in.Calendar, pack, done, in.Other, in.Today)
}

// awaitsSigning reports whether the last task for the signing is unanswered. A challenge may have ended it.
func (s State) awaitsSigning() bool {
	asked := purchases.LastEntry(s.History, Signed)
	answers := func(exit procedure.StageExit) bool { return exit.Stage == Signed && exit.Index > asked }
	return asked > 0 && !slices.ContainsFunc(s.Exits, answers)
}

// buildSchedule returns the schedule, with the actual days of the steps in done. other, if set, is a start day to try
// instead of the form's. A restarted purchase ignores the days of its first round.
func (f Form) buildSchedule(
	cal *calendar.Calendar, pack rules.Pack, done map[string]calendar.Date, other, today calendar.Date,
) (schedule.DayPlan, error) {
	d := planning.Draft{Channel: f.Channel, Start: f.Start, Today: today, Chosen: map[string]calendar.Date{}}
	began, begun := done[Start]
	switch {
	case begun:
		d.Start = began
	case !other.IsZero():
		d.Start = other
	case f.isFinished():
	default:
		d.Start = calendar.Later(d.Start, today)
		if day, public := done[Intent]; public && !f.Urgent {
			d.Start = calendar.Later(d.Start, day.AddDays(int(pack.Figures["intent"].Value)))
		}
	}

	if begun && !f.Open.IsZero() {
		d.Chosen[Open] = f.Open
	}

	for _, step := range planning.StepsWithOwnDay(f.Channel) {
		day, taken := done[step]
		isOfThisRound := step == Intent || (begun && !day.Before(d.Start))
		if taken && isOfThisRound {
			d.Chosen[step] = day
		}
	}

	if _, signed := d.Chosen[Signed]; signed && !f.SignedOn.IsZero() {
		d.Chosen[Signed] = f.SignedOn
	}
	p, err := planning.MakePlan(cal, d, pack)
	if f.IsRenewal() {
		p, err = f.renewalPlan(cal, done), nil
	}
	if f.Deposit == 0 {
		p.Steps = slices.DeleteFunc(p.Steps, func(s schedule.DayStep) bool {
			return strings.HasPrefix(s.Key, "bond_")
		})
	}

	for i, s := range p.Steps {
		if _, is := Procedure().Stage(s.Key); is {
			p.Steps[i].Stage = s.Key
		}
		if s.Key == Copy.Name && !f.Has(FilingByTask) { // the contract's notice files it
			_, filed := done[Contract.Name]
			p.Steps[i].Stage, p.Steps[i].Done = "", &filed
		}
		if _, isSigned := done[Signed]; s.Key == Signed && !isSigned {
			p.Steps[i].Done = new(false)
		}
		if s.Key == Signed && !f.Has(SigningWaits) {
			p.Steps[i].Earliest = calendar.Date{}
		}
		if s.Key == Intent {
			_, public := done[Intent]
			p.Steps[i].Done = &public
		}
		if s.Key == Open && begun && f.OpenAt != "" {
			p.Steps[i].Title += "（" + f.OpenAt + "）"
		}
	}

	p.Steps = append(f.trimSteps(p.Steps, done), f.renewalStep(pack)...)
	for i, part := range f.Parts {
		p.Steps = append(p.Steps, schedule.DayStep{
			Key:   fmt.Sprintf("part-%d", i+1),
			Title: fmt.Sprintf("第 %d 期服务期满", i+1),
			Day:   part.Day,
			Basis: newBasis("合同约定", rules.Default),
		})
	}

	return p, err
}
