package project

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/grant"
	"gongzhi/procedure/purchase/purchasing"
)

type intake struct{ purchasing.Reads }

// Intake returns the validator of projects.
func Intake(r purchasing.Reads) procedure.Intake {
	i := intake{r}
	return procedure.Intake{Check: i.Check, File: i.File, Announce: i.Announce, WriteNotice: i.WriteNotice, Suppose: i.Suppose}
}

// call is the call that has granted the money; nil: there is none.
func (i intake) call(ctx context.Context, number string) (*grant.Form, error) {
	filed, err := i.Filed(ctx, number)
	if err != nil || filed == nil || filed.Kind != grant.Kind {
		return nil, err
	}
	f, err := grant.Parse(filed.Form)
	return &f, err
}

// Check is part of procedure.Intake.
func (i intake) Check(ctx context.Context, raw []byte, who procedure.Filer, now time.Time) (procedure.Check, error) {
	form, err := Parse(raw)
	if err != nil {
		return procedure.Check{}, err
	}
	c := Context{Today: calendar.DateOf(now)}
	if c.Pack, err = who.Load(grant.PackID); err != nil {
		return procedure.Check{}, err
	}
	if c.Call, err = i.call(ctx, form.Call); err != nil {
		return procedure.Check{}, err
	}
	if !who.Filed.IsZero() {
		c.Granted = calendar.DateOf(who.Filed)
	}
	if who.Stage == Settlement.Name || who.Stage == Acceptance.Name || who.Stage == Correction.Name {
		book, err := i.ContractBook(ctx, who.Case)
		if err != nil {
			return procedure.Check{}, err
		}
		if book != nil {
			milestones := form.booked(book, who.Stage)
			c.Accepted, c.Spent, c.Paid = purchase.Judged(milestones), book.Spent, book.PaidBefore
			for _, m := range milestones {
				c.Heard, c.Satisfied = c.Heard+m.Asked, c.Satisfied+m.Satisfied
			}
		}
	}
	if who.Stage == Correction.Name {
		return i.checkCorrection(ctx, who.Case, c)
	}
	return procedure.Check{Findings: Check(form, who.Stage, c), Proposed: proposed(form, who.Stage, c)}, nil
}

// File is part of procedure.Intake.
func (i intake) File(ctx context.Context, raw []byte, who procedure.Filer, _ time.Time) (procedure.Filing, string, error) {
	form, err := Parse(raw)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	call, err := i.call(ctx, form.Call)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	if call == nil {
		return procedure.Filing{}, "", procedure.Errorf(procedure.Invalid, "project.call", "没有找到这个编号的公益创投。")
	}
	names, err := i.UnitNames(ctx, who.Actor.Unit)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	p, _ := call.At(form.Place)
	facts := form.Facts(title(p), names[0])
	if form.Spent != nil && who.Case != "" {
		book, err := i.ContractBook(ctx, who.Case)
		if err != nil {
			return procedure.Filing{}, "", err
		}
		if book != nil {
			facts.Paid = &book.PaidBefore
		}
	}
	filing, err := Procedure().File(who, facts)
	return filing, facts.Title, err
}
