package project

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/purchase"
)

// This file is the entry point through which the server validates the form of a project that has won a grant. The
// call is the case that awarded the grant, and the contract ledger is the register of acceptances and payments.

type intake struct{ purchases.Reads }

// Intake returns the functions that validate and file funded projects, and that write their notice.
func Intake(r purchases.Reads) hook.Intake {
	i := intake{r}
	return hook.Intake{
		Check:       hook.CheckParsed(Parse, i.Check),
		File:        hook.FileParsed(Parse, i.File),
		Announce:    hook.AnnounceParsed(Facts.announce),
		MarkNotices: hook.KeepAllNotices,
		WriteNotice: i.WriteNotice,
		Suppose:     i.Suppose,
		Corrections: i.correctionRules(),
		Matter:      i.describeMatter,
		Brief:       i.brief,
	}
}

// Check validates a form at the filer's stage, against its call and the contract ledger.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, now time.Time) (hook.Check, error) {
	c := Context{Today: calendar.DateOf(now)}
	var err error
	if c.Pack, err = who.Load(grant.PackID); err != nil {
		return hook.Check{}, err
	}
	if c.Call, err = purchases.ReadForm[grant.Form](ctx, i, form.Call, grant.Kind); err != nil {
		return hook.Check{}, err
	}

	if !who.Filed.IsZero() {
		c.Granted = calendar.DateOf(who.Filed)
	}
	if stageChecks[who.Stage].booked {
		if err := i.loadLedgerInto(ctx, form, who, &c); err != nil {
			return hook.Check{}, err
		}
	}

	return Check(form, who.Stage, c), nil
}

// loadLedgerInto fills c with the contract ledger's verdicts, participants and amounts, and whether the case
// passed Acceptance.
func (i intake) loadLedgerInto(ctx context.Context, f Form, who procedure.Filer, c *Context) error {
	book, err := i.ContractBook(ctx, who.Case)
	if err != nil || book == nil {
		return err
	}

	milestones := f.milestonesOfStage(book, who.Stage)
	c.Accepted = purchase.CollectVerdicts(milestones)
	c.Spent = book.Spent
	c.Paid = book.PaidBefore
	c.Heard, c.Satisfied = purchases.CountUsers(milestones)
	for _, m := range milestones {
		c.HeardInAll += m.Asked
		c.SatisfiedInAll += m.Satisfied
	}

	s, err := procedure.ReadState(ctx, i, who.Case, Fold)
	c.Assessed = s.HasPassed(Acceptance.Name)
	return err
}

// File returns the filing and the title of a project. Once expenses are entered, the facts include the sum paid so far.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, _ time.Time,
) (procedure.Filing, string, error) {
	call, err := purchases.ReadForm[grant.Form](ctx, i, form.Call, grant.Kind)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	if call == nil {
		return procedure.Filing{}, "", procedure.Errorf(procedure.Invalid, "project.call",
			"未找到该编号的公益创投办件。")
	}

	names, err := i.UnitNames(ctx, who.Actor.Unit)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	p, _ := call.ProposalAt(form.Place)

	facts := form.Facts(projectTitle(p), names[0])
	if form.Spent != nil && who.Case != "" {
		book, err := i.ContractBook(ctx, who.Case)
		if err != nil {
			return procedure.Filing{}, "", err
		}
		if book != nil {
			facts.Paid, facts.PayBy = &book.PaidBefore, book.SettleBy
		}
	}

	filing, err := Procedure().File(who, facts)
	return filing, facts.Title, err
}
