package small

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file is the entry point through which the server validates the form of a small purchase and starts a case from
// it. The buyer is always a street (a subdistrict office), even if one of its communities applies.

type intake struct{ purchases.Reads }

// Intake returns the functions that validate and file small purchases, and that write their notices.
func Intake(r purchases.Reads) hook.Intake {
	i := intake{r}
	return hook.Intake{
		Check:          hook.CheckParsed(Parse, i.Check),
		File:           hook.FileParsed(Parse, i.File),
		RefusedAnswers: i.RefusedAnswers,
		Recheck:        i.Recheck,
		Announce:       i.Announce,
		MarkNotices:    markNotices,
		WriteNotice:    i.WriteNotice,
		Suppose:        i.Suppose,
		Corrections:    i.correctionRules(),
		DraftNotice:    hook.DraftParsed(Facts.draftNotice),
		Matter:         i.describeMatter,
		Brief:          brief,
	}
}

// findBuyer returns the street that buys for a unit which applies: the unit itself, or the street of a community.
func (i intake) findBuyer(ctx context.Context, unit string) (string, error) {
	offices, err := i.Holders(ctx, procedure.HolderQuery{InitiatorUnit: unit, Seat: buyer})
	if err != nil || len(offices) == 0 {
		return unit, err
	}
	return offices[0].Unit, nil
}

// nameBuyer returns the name of the street that buys for a unit.
func (i intake) nameBuyer(ctx context.Context, unit string) (string, error) {
	street, err := i.findBuyer(ctx, unit)
	if err != nil {
		return "", err
	}
	names, err := i.UnitNames(ctx, street)
	if err != nil {
		return "", err
	}
	return names[0], nil
}

// loadContext reads what a form is validated against at the filer's stage, and takes an optimistic lock on the
// unit's purchases.
func (i intake) loadContext(ctx context.Context, f Form, who procedure.Filer, now time.Time) (c Context, err error) {
	if procedure.IsPast(ctx) {
		ctx = purchases.WithMoment(ctx, now)
	}
	c.Today, c.Filed = calendar.DateOf(now), calendar.DateOf(cmp.Or(who.Filed, now))
	c.Case, c.Filer = who.Case, who.Actor.Unit
	if who.Actor.Unit, err = i.findBuyer(ctx, who.Actor.Unit); err != nil {
		return c, err
	}
	if c.Pack, err = who.Load(purchase.PackID); err != nil {
		return c, err
	}
	if c.Communities, err = i.CommunitiesOf(ctx, who.Actor.Unit); err != nil {
		return c, err
	}
	if c.Others, err = purchases.ReadSmallCases(ctx, i, who); err != nil {
		return c, err
	}

	if c.Earlier, err = purchase.ListEarlier(ctx, i.Reads, who); err != nil {
		return c, err
	}
	if err = i.separateLater(ctx, &c, now); err != nil || who.Case == "" {
		return c, err
	}

	r, err := purchases.RequireRecord[Form](ctx, i, who.Case, Fold)
	if err != nil {
		return c, err
	}
	c.Stored, c.SignableFrom = r.Form, r.State.SignableFrom
	c.ApprovedOn, c.IsBuyer = r.State.ApprovedOn, r.State.isBuyer(who.Actor)
	if who.Stage == Performance.Name {
		c.Book, err = i.ContractBook(ctx, who.Case)
	}
	if who.Stage == Payment.Name && identity.FoldReference(f.Voucher) != "" {
		c.VoucherIn, err = i.findVoucherUse(ctx, who, f)
	}

	return c, err
}

// Check validates a form at the filer's stage, adds a new filing's timetable, and optimistically locks the
// unit's purchases.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, now time.Time) (hook.Check, error) {
	c, err := i.loadContext(ctx, form, who, now)
	if err != nil {
		return hook.Check{}, err
	}
	check := Check(form, who.Stage, c)
	if who.Stage == "" {
		check.Plan, err = i.buildTimetable(ctx, form, c, who, now)
	}
	return check, err
}

// buildTimetable schedules approvals, display and signing at their full periods. It returns nil for an invalid or
// over-limit total.
func (i intake) buildTimetable(
	ctx context.Context, f Form, c Context, who procedure.Filer, now time.Time,
) ([]schedule.PlanStep, error) {
	total, wrong := c.totalOf(f, f.Amount)
	if wrong != nil || total.overLimit { // the findings say so
		return nil, nil
	}

	cal, err := i.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	t := schedule.Timetable{Seats: i, Calendar: cal, Who: who, Figures: c.Pack.Values(), Sources: c.Pack.Local}
	t.Differences = versions.Of(f.Version)
	at := now
	for _, s := range total.tier.Approvals() {
		at = t.Stage(ctx, s, at)
	}

	if total.tier.Display {
		street, err := i.nameBuyer(ctx, who.Actor.Unit)
		if err != nil {
			return nil, err
		}
		at = t.Period(DisplayTitle, street, DisplayPeriod, DisplayBasis, at)
	}

	if total.tier.Contract {
		t.Stage(ctx, Signing, at)
	}
	return t.Plan, t.Err
}

// File returns the filing, with its tier, and the title. It takes an optimistic lock on the unit's purchases.
func (i intake) File(
	ctx context.Context, f Form, who procedure.Filer, now time.Time,
) (procedure.Filing, string, error) {
	c, err := i.loadContext(ctx, f, who, now)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	total, err := c.totalOf(f, amountAtStage(f, who.Stage))
	if err != nil {
		return procedure.Filing{}, "", err
	}
	street, err := i.nameBuyer(ctx, who.Actor.Unit)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	requested, err := c.totalOf(f, f.Amount)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	facts := Facts{
		Version:     f.Version,
		Title:       f.Title,
		Host:        street,
		Communities: f.Communities,
		Tier:        total.tier,
		Fen:         total.own,
		LastDay:     f.LastDay(),
		AcceptedOn:  f.AcceptedOn,
		PayBy:       f.PayBy,
		PayStep:     f.PayStep,
		Overrun:     total.own > f.Amount,
		Begun:       f.From.Before(c.Filed),
		Requested:   requested.tier,
	}
	if facts.Overrun {
		facts.OverrunTier = total.tier.No
	}

	filing, err := Procedure().File(who, facts)
	return filing, f.Title, err
}

// Suppose returns what a forecast assumes at a stage: that the acceptance passes without an overrun.
func (intake) Suppose(s schedule.Supposing) (schedule.Supposed, error) {
	if s.Stage != Acceptance.Name {
		return schedule.Supposed{}, nil
	}
	return schedule.Supposed{
		Facts: map[string]any{"accepted_on": s.Day, "overrun": false},
		Text:  "验收合格，实际金额不超过批准金额",
	}, nil
}

// Purchases returns the unit's other small purchases for the rule against splitting, and takes an
// optimistic lock on them.
func (i intake) Purchases(ctx context.Context, who procedure.Filer) ([]rules.Bought, error) {
	all, err := purchases.ReadSmallCases(ctx, i, who)
	return all.Bought(), err
}

// SmallCases is Purchases with the form of each purchase.
func (i intake) SmallCases(ctx context.Context, who procedure.Filer) (purchases.SmallCases, error) {
	return purchases.ReadSmallCases(ctx, i, who)
}

// CaseWithVoucher returns the number of the unit's other small purchase that was paid with voucher in year, or "".
// Vouchers are numbered anew each year. It takes an optimistic lock on the unit's purchases.
func (i intake) CaseWithVoucher(ctx context.Context, who procedure.Filer, voucher string, year int) (string, error) {
	all, err := purchases.ReadSmallCases(ctx, i, who)
	at := slices.IndexFunc(all, func(c purchases.SmallCase) bool {
		return c.PaidOn.Year == year && identity.SameReference(c.Voucher, voucher)
	})
	if at < 0 {
		return "", err
	}
	return all[at].Number, err
}

// findVoucherUse returns "办件 number" or "合同 number" for another use of f's voucher by the unit in the year of
// payment, or else "".
func (i intake) findVoucherUse(ctx context.Context, who procedure.Filer, f Form) (string, error) {
	if number, err := i.CaseWithVoucher(ctx, who, f.Voucher, f.PaidOn.Year); err != nil || number != "" {
		return "办件 " + number, err
	}
	if number, err := i.ContractWithVoucher(ctx, who.Actor.Unit, f.Voucher, f.PaidOn.Year); err != nil || number != "" {
		return "合同 " + number, err
	}
	return "", nil
}
