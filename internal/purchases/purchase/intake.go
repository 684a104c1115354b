package purchase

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
	"gongzhi/rules"
)

// This file is the entry point through which the server handles the form of a government purchase of services. The
// intake validates what a user has entered at each stage, prepares a new case from it (the filing), and writes the
// public notices. The buyer is a street, which is a subdistrict office of the city government.

type intake struct{ purchases.Reads }

// Intake returns the functions that validate, file and plan purchases, and that write their notices.
func Intake(r purchases.Reads) hook.Intake {
	i := intake{r}
	return hook.Intake{
		// These rules hold only at the stage where the value is entered, and are not checked again later. The market
		// survey applies only to its own attempt to award the contract. The procurement agency's authorisation
		// matters only for whoever acts. The workflow itself moves planned days to lawful ones.
		StepRules: procedure.StepRules{
			Fields: []string{"survey", "asked", "heard"},
			Codes:  []string{"purchase.start", "purchase.intent", "purchase.term_early", "purchase.agency"},
		},
		Check:          i.checkEncoded,
		File:           hook.FileParsed(Parse, i.File),
		RefusedAnswers: i.RefusedAnswers,
		Recheck:        i.Recheck,
		LockedFields:   i.LockedFields,
		NameSubject:    i.NameSubject,
		Announce:       hook.AnnounceParsed(Facts.announce),
		MarkNotices:    markNotices,
		WriteNotice:    i.WriteNotice,
		ChildForm:      i.ChildForm,
		RepeatedForm:   i.RepeatedForm,
		PlanDays:       i.PlanDays,
		Suppose:        i.Suppose,
		Corrections:    i.correctionRules(),
		FindDebt:       i.FindDebt,
		DraftNotice:    hook.DraftParsed(Facts.draftNotice),
		Matter:         i.describeMatter,
		ApprovalForm:   approvalFormFields,
		Brief:          i.briefWithContractStatus,
		WarnsOnly:      warnedStages(),
		JudgedAgainAt:  map[string]string{codeSmallCode: Evaluation.Name},
	}
}

// checkEncoded is Check for an encoded form, in which an omitted amount can be told from 0.
func (i intake) checkEncoded(
	ctx context.Context, raw []byte, who procedure.Filer, now time.Time,
) (hook.Check, error) {
	check, err := hook.CheckParsed(Parse, i.Check)(ctx, raw, who, now)
	if err == nil && who.Stage == Signature.Name {
		check.Findings = append(check.Findings, requireAnnouncedAmounts(raw)...)
	}
	return check, err
}

// Check validates the form that a user (who) submits at a stage. For a new case it also returns a timetable, and may
// recommend the simpler procedure for small purchases. It calls purchases.ClaimBuyer, which orders concurrent
// requests of the same buyer.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, now time.Time) (hook.Check, error) {
	c, err := i.loadContext(ctx, form, who, now)
	if err != nil {
		return hook.Check{}, err
	}

	_, c.IsRecheck = procedure.PastOf(ctx, who.Case)
	if c.IsRecheck { // the stored ranking is that of the uncorrected values
		form.Ranking = ""
	}
	if who.Case != "" { // it is under way: the plan is known
		return Check(form, who.Stage, c), nil
	}

	var reviews []schedule.PlanStep
	if reviews, c.ReviewedStart, err = i.scheduleReviews(ctx, form, c, who, now); err != nil {
		return hook.Check{}, err
	}
	check := Check(form, who.Stage, c)
	check.Findings = append(check.Findings, referToSmall(form, c)...)
	tender, err := scheduleTender(form, c)
	check.Plan = append(reviews, tender...)
	return check, err
}

// loadContext reads what a form is validated against at the filer's stage. It calls purchases.ClaimBuyer.
func (i intake) loadContext(ctx context.Context, f Form, who procedure.Filer, now time.Time) (c Context, err error) {
	c = Context{
		Today:     calendar.DateOf(now),
		Case:      who.Case,
		Unit:      who.Actor.Unit,
		FilerName: who.Actor.Name,
		Finals:    Finals{Now: now},
	}
	if c.Pack, c.Calendar, err = procedure.LoadLaw(ctx, i, who, PackID); err != nil {
		return c, err
	}
	if c.Communities, err = i.CommunitiesOf(ctx, c.Unit); err != nil {
		return c, err
	}
	if c.Earlier, err = i.listEarlier(ctx, who); err != nil {
		return c, err
	}

	if who.Case != "" {
		r, err := i.requireRecord(ctx, who.Case)
		if err != nil {
			return c, err
		}
		c.State, c.Stored = r.State, r.Form
	}
	if err := i.loadRealDays(ctx, f, who, &c); err != nil {
		return c, err
	}

	if c.Agents, err = i.listAgents(ctx, cmp.Or(f.Agency, c.Stored.Agency), c.Unit, c.Today); err != nil {
		return c, err
	}

	c.ByAgent = who.Case != "" &&
		slices.ContainsFunc(c.Agents, func(p procedure.Person) bool { return p.User == who.Actor.User })
	for _, load := range append([]loader{
		intake.loadSiblings, intake.loadPreviousYear,
	}, stageChecks[who.Stage].load...) {
		if err := load(i, ctx, f, &c); err != nil {
			return c, err
		}
	}

	return c, nil
}

// listEarlier returns the other purchases of the filer's unit and those merged into it, small ones and contracts
// included. See ListEarlier.
func (i intake) listEarlier(ctx context.Context, who procedure.Filer) ([]rules.Bought, error) {
	all, units, err := i.claimAndListPurchases(ctx, who)
	if err != nil {
		return nil, err
	}

	small, err := purchases.ReadSmallCases(ctx, i, who)
	if err != nil {
		return nil, err
	}

	all = append(all, small.Bought()...)
	for _, unit := range units {
		if all, err = i.WithContracts(ctx, unit, all); err != nil {
			return nil, err
		}
	}

	return all, nil
}

// claimAndListPurchases returns the other open and completed purchases of the filer's unit and the units merged into
// it, and those units. It lists a divided purchase's lots instead of the purchase. It calls purchases.ClaimBuyer, so
// concurrent filings wait for each other.
func (i intake) claimAndListPurchases(
	ctx context.Context, who procedure.Filer,
) (all []rules.Bought, units []string, err error) {
	if units, err = purchases.ClaimBuyer(ctx, i, who.Actor.Unit); err != nil {
		return nil, nil, err
	}

	divided := map[string]bool{}
	for _, unit := range units {
		concerning, err := i.Concerning(ctx, unit, Kind)
		if err != nil {
			return nil, nil, err
		}
		for _, o := range concerning {
			old, wrong := Parse(o.Form)
			if wrong == nil && old.IsLot() {
				divided[old.Origin.Case] = true
			}
			if wrong != nil || o.Number == who.Case || o.Unit != unit {
				continue
			}
			if o.State.Open() || o.State == procedure.Completed {
				all = append(all, old.asBought(o.Number))
			}
		}
	}

	return slices.DeleteFunc(all, func(b rules.Bought) bool { return divided[b.Number] }), units, nil
}

// File returns the filing and the title of a purchase, with the agent's mandate if the form names an agent.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, now time.Time,
) (procedure.Filing, string, error) {
	names, err := i.UnitNames(ctx, who.Actor.Unit)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	facts, err := form.Facts(who, names[0])
	if err != nil {
		return procedure.Filing{}, "", err
	}
	facts.AlreadyOut = form.isAlreadyOut(roundDays(who, calendar.DateOf(now)))
	if facts.Mandate, err = i.loadMandate(ctx, form, who.Actor.Unit, names[0], calendar.DateOf(now)); err != nil {
		return procedure.Filing{}, "", err
	}
	if facts.Lapse, err = i.loadLapse(ctx, form, who); err != nil {
		return procedure.Filing{}, "", err
	}
	if facts.Cancelled, err = i.listCancelledParts(ctx, form, who.Case); err != nil {
		return procedure.Filing{}, "", err
	}

	filing, err := Procedure().File(who, facts)
	return filing, form.Title, err
}
