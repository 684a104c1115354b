// Package scheduled files the cases of the definitions that start on a schedule. Begin with [Scheduler.Run].
package scheduled

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/invoices"
	"gongzhi/internal/clock"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Cases is what the Scheduler needs of the case service.
type Cases interface {
	FileApplication(ctx context.Context, a cases.Application) (*record.Command, error)
	FilerIn(ctx context.Context, district string, by procedure.Actor) (procedure.Filer, error)
	Invoices() invoices.Checker
	Send(ctx context.Context, c record.Command) (procedure.Receipt, error)
}

// Reader reads the calendar, and the commands that are stored already.
type Reader interface {
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	Command(ctx context.Context, id string) (record.Command, error)
}

// Store has the definitions, and the settings that say which periods are handled.
type Store interface {
	Published(ctx context.Context, kind procedure.Kind, version int) (*flow.Published, error)
	DefinitionVersions(ctx context.Context, kind procedure.Kind) ([]record.DefinitionVersion, error)
	Setting(ctx context.Context, name string) (value string, found bool, err error)
	SaveSetting(ctx context.Context, name, value string) error
}

// Scheduler files the cases of definitions that start on a schedule.
type Scheduler struct {
	Access    *access.Directory
	Cases     Cases
	Reader    Reader
	Store     Store
	Catalog   func() []procedure.Procedure
	FormReads flow.Reads
	Clock     clock.Clock
}

// Run files the scheduled cases that are due. It is idempotent, and several processes may run it at once: a case's
// command has the definition, the period and the unit as its key.
func (s Scheduler) Run(ctx context.Context) error {
	designed := slicex.Filter(s.Catalog(), func(p procedure.Procedure) bool { return p.Definition != "" })
	name := func(p procedure.Procedure) string { return "定期发起「" + p.Name + "」" }
	return each.Do(ctx, designed, name, func(p procedure.Procedure) error {
		published, err := s.Store.Published(ctx, p.Kind, p.Version)
		if published == nil || published.Definition.Schedule == nil {
			return err
		}
		return s.fileLatestPeriod(ctx, p, published)
	})
}

// fileLatestPeriod files a definition's scheduled cases for the latest period only, so periods missed in an outage are
// skipped. It records that period as handled in a setting: a unit created later, or a definition restored later, begins
// with the next period.
func (s Scheduler) fileLatestPeriod(ctx context.Context, p procedure.Procedure, published *flow.Published) error {
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return err
	}

	schedule := published.Definition.Schedule
	today := calendar.DateOf(s.Clock.Now())
	due := schedule.Latest(cal, today)
	name := fmt.Sprintf("schedule.%s.%s", p.Kind, schedule.Every)
	handled, _, err := s.Store.Setting(ctx, name)
	isFromWrongDate := handled > max(today.String(), due.First.String())
	if err != nil || (handled >= due.First.String() && !isFromWrongDate) {
		return err
	}

	since, err := s.scheduledSince(ctx, p.Kind, schedule.Every)
	if err != nil {
		return err
	}

	if !p.Retired && !due.Day.Before(since) {
		units, err := s.Access.Units(ctx)
		if err != nil {
			return err
		}

		nameUnit := func(unit string) string { return units[unit].Name }
		err = each.Do(ctx, scheduledUnits(schedule, p, units), nameUnit, func(unit string) error {
			return s.fileForUnit(ctx, published, due, unit, name+"."+due.First.String()+"."+unit)
		})
		if err != nil {
			return err
		}
	}

	return s.Store.SaveSetting(ctx, name, due.First.String())
}

// scheduledSince returns the day since which a definition has had the given cycle without a break; 9999-01-01 if it
// does not have it now.
func (s Scheduler) scheduledSince(
	ctx context.Context, kind procedure.Kind, every flow.Cycle,
) (since calendar.Date, err error) {
	versions, err := s.Store.DefinitionVersions(ctx, kind)
	for _, v := range slices.Backward(versions) {
		var d flow.Definition
		if err := json.Unmarshal(v.Text, &d); err != nil || d.Schedule == nil || d.Schedule.Every != every {
			// If since is still zero, a newer version has just changed the schedule.
			return cmp.Or(since, calendar.Date{Year: 9999, Month: 1, Day: 1}), err
		}
		since = calendar.DateOf(v.At)
	}
	return since, err
}

// scheduledUnits returns the sorted codes of the enabled, unmerged units for which schedule s files cases of p. It
// includes units whose filing post is vacant: the vacancy then shows as an incident of the case.
func scheduledUnits(s *flow.Schedule, p procedure.Procedure, units map[string]record.Unit) (codes []string) {
	for code, u := range units {
		named := slices.ContainsFunc(s.Units, func(n flow.NamedUnit) bool {
			return finalSuccessor(units, n.Code) == code
		})
		isWithin := u.District != "" && record.Tree(units).IsOfferedAt(p, code)
		if isWithin && u.Level == p.Initiator.Level() && !u.Disabled && u.MergedInto == "" &&
			(named || len(s.Units) == 0) {
			codes = append(codes, code)
		}
	}
	slices.Sort(codes)
	return codes
}

// finalSuccessor follows a unit's merges, and returns the code of the unit that remains.
func finalSuccessor(units map[string]record.Unit, code string) string {
	for units[code].MergedInto != "" {
		code = units[code].MergedInto
	}
	return code
}

// fileForUnit files and starts a unit's scheduled case for the period due, unless a command with the id key
// is already stored.
func (s Scheduler) fileForUnit(
	ctx context.Context, published *flow.Published, due flow.Occurrence, unit, key string,
) error {
	p, by := published.Procedure, procedure.SystemSchedule
	by.Unit, by.Role = unit, p.Initiator
	_, err := s.Reader.Command(ctx, key)
	if procedure.AsError(err) == nil { // the relay starts one that is stored
		return err
	}

	form, err := json.Marshal(published.Definition.Schedule.Form(due, unit))
	if err != nil {
		return err
	}
	who, err := s.Cases.FilerIn(ctx, p.District, by)
	if err != nil {
		return err
	}

	stored, err := s.Cases.FileApplication(ctx, cases.Application{
		CaseInput: cases.CaseInput{Kind: p.Kind, Form: form},
		Call:      idempotency.ForKey(key),
		Intake:    s.Cases.Invoices().WithCheck(published.Intake(s.FormReads), published.Procedure),
		Filer:     who,
	})
	if err != nil {
		return err
	}

	_, err = s.Cases.Send(ctx, *stored)
	return err
}
