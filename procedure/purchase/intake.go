package purchase

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

type intake struct{ purchasing.Reads }

// Intake returns the validator of purchases.
func Intake(r purchasing.Reads) procedure.Intake {
	i := intake{r}
	return procedure.Intake{
		Check: i.Check, File: i.File, RefusedAnswers: i.RefusedAnswers, Recheck: i.Recheck, LockedFields: i.LockedFields,
		NameSubject: i.NameSubject, Announce: i.Announce, WriteNotice: i.WriteNotice, ChildForm: i.ChildForm,
		RepeatedForm: i.RepeatedForm, PlanDays: i.PlanDays, Suppose: i.Suppose,
	}
}

// Check is part of procedure.Intake.
func (i intake) Check(ctx context.Context, raw []byte, who procedure.Filer, now time.Time) (procedure.Check, error) {
	form, err := Parse(raw)
	if err != nil {
		return procedure.Check{}, err
	}
	c := Context{Today: calendar.DateOf(now)}
	if c.Pack, c.Calendar, err = procedure.Law(ctx, i, who, PackID); err != nil {
		return procedure.Check{}, err
	}
	if c.Communities, err = i.CommunitiesOf(ctx, who.Actor.Unit); err != nil {
		return procedure.Check{}, err
	}
	if c.Earlier, err = i.earlier(ctx, who); err != nil {
		return procedure.Check{}, err
	}
	if who.Case != "" {
		r, err := ReadRecord[Form](ctx, i, who.Case)
		if err != nil || r == nil {
			return procedure.Check{}, cmp.Or[error](err, procedure.Errorf(procedure.NotFound, "case.not_found", "没有这个办件。"))
		}
		c.History, c.Stored = r.History, r.Form
		if err := cmp.Or(i.withSiblings(ctx, &c), i.withPreviousYear(ctx, &c)); err != nil {
			return procedure.Check{}, err
		}
		if who.Stage == Opening.Name || who.Stage == Evaluation.Name || who.Stage == FinalCall.Name {
			tender, err := i.Tender(r.Filed.Form, r.Events) // the typed form must not move the moment at which offers are opened
			if err != nil {
				return procedure.Check{}, err
			}
			if c.Offered, err = i.OpenedOffers(ctx, who.Case, tender); err != nil {
				return procedure.Check{}, err
			}
			if c.Finals, err = i.finals(ctx, who.Case, tender, now); err != nil {
				return procedure.Check{}, err
			}
		}
		if who.Stage == Acceptance.Name || who.Stage == Termination.Name {
			book, err := i.ContractBook(ctx, who.Case)
			if err != nil {
				return procedure.Check{}, err
			}
			c.Accepted = Judged(form.booked(book, c.Paid+1))
			if book != nil {
				c.TerminatedOn = book.TerminatedOn
			}
		}
	}
	if c.Agents, err = i.agents(ctx, cmp.Or(form.Agency, c.Stored.Agency), who.Actor.Unit, c.Today); err != nil {
		return procedure.Check{}, err
	}
	c.ByAgent = who.Case != "" && slices.ContainsFunc(c.Agents, func(p procedure.Person) bool { return p.User == who.Actor.User })
	form = form.withClosingHour(who.Stage, c.Stored)
	check := procedure.Check{Findings: Check(form, who.Stage, c)}
	check.Proposed = proposals(form, who.Stage, c)
	if who.Stage == Evaluation.Name {
		check.Proposed = withCommittee(check.Proposed, form, c)
		_, check.Derived = completeReport(form, c)
	}
	if derived := derivedTerms(form, who.Stage, c); derived != nil {
		check.Derived = derived
	}
	if who.Stage == Termination.Name {
		check.Derived = check.Proposed
	}
	check.Derived = derivedTimes(check.Derived, form, who.Stage, c)
	if who.Stage == Change.Name {
		form.correctNeed(&check, c.Today)
	}
	if err := i.addNoticeFields(ctx, &check, form, who, c); err != nil {
		return procedure.Check{}, err
	}
	if err := i.fromBook(ctx, who, &check); err != nil {
		return procedure.Check{}, err
	}
	if who.Case != "" { // it is under way: the plan is known
		return check, nil
	}
	check.Findings = append(check.Findings, referToSmall(form, c)...)
	check.Plan, err = i.timetable(ctx, form, c, who, now)
	return check, err
}

// proposals are values for what nobody has filled in yet: the channel that the sum leads to, the first day for the opening, the suppliers who
// may be ranked, a contract that is paid at once.
func proposals(f Form, stage string, c Context) map[string]any {
	k := checker{Context: c, form: f}
	k.rule, _ = rules.NewPurchaseRule(c.Pack.Values()) // Check has said what is wrong with it
	switch {
	case stage == "" && f.Channel == "":
		if choice, err := k.choice(); err == nil {
			return map[string]any{"channel": choice.Open[0]}
		}
	case stage == Again.Name:
		return f.openNext(k.rule)
	case stage == Invitation.Name:
		proposed := k.scoringProposals()
		if p, ok := k.plan(nil); ok && f.Open.IsZero() {
			s, _ := p.Step(Open)
			proposed["open"], proposed["open_at"] = s.Day, usualHour
		}
		return proposed
	case stage == Opening.Name && len(f.Bidders) == 0 && len(c.Offered) > 0:
		return map[string]any{"bidders": k.bidderProposals()}
	case stage == FinalCall.Name:
		return k.finalCallProposals()
	case stage == Evaluation.Name:
		return k.evaluationProposals()
	case stage == Acceptance.Name && len(f.Checked) == 0 && len(c.Accepted) > 0: // it stands in the book of the contract
		return map[string]any{"checked": c.Accepted}
	case stage == Termination.Name && !c.TerminatedOn.IsZero():
		return map[string]any{"terminated_on": c.TerminatedOn}
	case stage == Signature.Name:
		if f.IsRenewal() && len(f.Offers) > 0 {
			return map[string]any{"signed_on": c.Today, "pay_within": c.Pack.Figures["payment"].Value, "parts": []Part{{Day: f.Until, Price: min(f.Offers[0].Price, f.Budget)}}}
		}
		if won, found := f.winner(k.rule, c.History); found {
			return map[string]any{"signed_on": c.Today, "pay_within": c.Pack.Figures["payment"].Value, "parts": []Part{{Day: f.Until, Price: won.Price}}}
		}
	}
	return nil
}

// earlier is what the unit and the units merged into it have bought, in cases and by contracts alone.
func (i intake) earlier(ctx context.Context, who procedure.Filer) ([]rules.Bought, error) {
	all, units, err := i.inCases(ctx, who)
	if err != nil {
		return nil, err
	}
	small, err := purchasing.ReadSmallCases(ctx, i, who)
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

// inCases returns the filer's unit with the units merged into it, and their purchase cases except those that came to nothing. Lots count
// in the place of their parent.
func (i intake) inCases(ctx context.Context, who procedure.Filer) (all []rules.Bought, units []string, err error) {
	if units, err = purchasing.ClaimBuyer(ctx, i, who.Actor.Unit); err != nil {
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
				all = append(all, old.bought(o.Number))
			}
		}
	}
	return slices.DeleteFunc(all, func(b rules.Bought) bool { return divided[b.Number] }), units, nil
}

// timetable lays out the reviews, if everybody uses their full period, and then the days of the purchase, which cannot begin earlier.
func (i intake) timetable(ctx context.Context, f Form, c Context, who procedure.Filer, now time.Time) ([]procedure.PlanStep, error) {
	t := procedure.Timetable{Seats: i, Calendar: c.Calendar, Who: who, Figures: procedure.Figures(c.Pack), Sources: c.Pack.Local, Communities: f.Communities}
	at, start := now, f.Start
	later := func(d calendar.Date) {
		if start.Before(d) {
			start = d
		}
	}
	for _, s := range []procedure.Stage{Voices, Need, Funding, Counsel, General, Focused} {
		var err error
		if at, err = t.Stage(ctx, s, at); err != nil {
			return nil, err
		}
		if s.Name == Counsel.Name && Lawful(f.Channel) && !f.Urgent { // the intention is published next
			later(calendar.DateOf(at).AddDays(int(c.Pack.Figures["intent"].Value)))
		}
	}
	if !possible(f.Start) || f.Channel.Label() == "" { // the findings say so
		return t.Plan, nil
	}
	later(calendar.DateOf(at))
	for !c.Calendar.IsWorkday(start) {
		start = start.AddDays(1)
	}
	p, err := Make(c.Calendar, Draft{Channel: f.Channel, Start: start, Today: c.Today}, c.Pack)
	for _, s := range p.Steps {
		if s.Key != Intent {
			t.Plan = append(t.Plan, procedure.PlanStep{Title: s.Title, DueDay: s.Day.String(), On: true, Provisional: s.Provisional, Basis: s.Basis})
		}
	}
	return t.Plan, err
}

// File is part of procedure.Intake.
func (i intake) File(ctx context.Context, raw []byte, who procedure.Filer, now time.Time) (procedure.Filing, string, error) {
	form, err := Parse(raw)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	names, err := i.UnitNames(ctx, who.Actor.Unit)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	facts, err := form.Facts(who, names[0])
	if err != nil {
		return procedure.Filing{}, "", err
	}
	if facts.Mandate, err = i.mandate(ctx, form, who.Actor.Unit, names[0], calendar.DateOf(now)); err != nil {
		return procedure.Filing{}, "", err
	}
	filing, err := Procedure().File(who, facts)
	return filing, form.Title, err
}
