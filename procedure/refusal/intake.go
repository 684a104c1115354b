package refusal

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/rules"
)

// reads is the read access needed to validate a refusal.
type reads interface {
	procedure.Units
	procedure.Lists
}

type intake struct{ reads }

// Intake returns the validator of refusals.
func Intake(r procedure.Reads) procedure.Intake { return intake{r} }

// Check implements procedure.Intake.
func (i intake) Check(ctx context.Context, raw []byte, who procedure.Filer, now time.Time) (procedure.Check, error) {
	form, err := Parse(raw)
	if err != nil {
		return procedure.Check{}, err
	}
	today := calendar.DateOf(now)
	items, err := i.items(ctx, who.District, today)
	if err != nil {
		return procedure.Check{}, err
	}
	departments, err := i.UnitsAt(ctx, who.District, procedure.Department)
	if err != nil {
		return procedure.Check{}, err
	}
	check := procedure.Check{Findings: Check(form, today, departments, items), Hits: procedure.Hits(items, form.Matter), Proposed: map[string]any{}}
	if form.Matter != "" { // an empty form stays empty: looking at it makes no draft
		check.Proposed["demanded"] = today.String()
	}
	if found := Found(items, form.Matter); found != "" {
		check.Proposed["reason"] = found
	}
	return check, nil
}

// items are those in force, or nil in a district without a list.
func (i intake) items(ctx context.Context, district string, today calendar.Date) ([]rules.Item, error) {
	list, err := i.CurrentList(ctx, district)
	if !list.Brought {
		return nil, err
	}
	return list.On(today), err
}

// File implements procedure.Intake.
func (i intake) File(ctx context.Context, raw []byte, who procedure.Filer, now time.Time) (procedure.Filing, string, error) {
	form, err := Parse(raw)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	names, err := i.UnitNames(ctx, who.Actor.Unit, form.Department)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	today := calendar.DateOf(now)
	items, err := i.items(ctx, who.District, today)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	title := "拒绝：" + form.Matter
	if r := []rune(title); len(r) > 60 {
		title = string(r[:60]) + "…"
	}
	filing, err := Procedure().File(who, Facts{Title: title, Community: who.Actor.Unit, Department: form.Department,
		Receipt: Receipt(form.Settled(items, today), items, names[0], names[1], today)})
	return filing, title, err
}
