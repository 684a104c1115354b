package cases

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// This file guards the tasks in which a payment is recorded. The payer is shown who has approved which amount, and is
// warned of anything that nobody else has approved. If the payer goes ahead, the warnings are stored with the answer,
// and other people are notified.

// LoadMoneyEvents returns the events of a case that money.Read needs.
func (s *Service) LoadMoneyEvents(ctx context.Context, c record.Case) ([]procedure.Event, error) {
	events, err := s.Reader.EventsOfTypes(ctx, c.Number, c.Seq, money.EventTypes())
	if err != nil {
		return nil, err
	}
	events, _, err = s.addFiledForm(ctx, c.Number, events)
	return events, err
}

// MoneyApprovers returns who has approved the money of a case or, if it has none of its own, of its parent.
// It checks no scope.
func (s *Service) MoneyApprovers(ctx context.Context, number string) ([]procedure.Actor, error) {
	loaded, err := s.LoadUnscoped(ctx, number)
	if err != nil {
		return nil, err
	}
	if len(loaded.Proc.TypedMoney()) == 0 && loaded.Case.Parent != "" {
		return s.MoneyApprovers(ctx, loaded.Case.Parent)
	}
	events, err := s.LoadMoneyEvents(ctx, loaded.Case)
	return money.Read(loaded.Proc, events).Approvers(), err
}

// LoadPayment returns the payment that payer would record at a stage, for the unit and the period of a task. form is
// nil if he enters nothing.
func (s *Service) LoadPayment(
	ctx context.Context, loaded Loaded, stage procedure.Stage, t record.Task, payer procedure.Actor,
	form json.RawMessage,
) (money.Payment, error) {
	intake, err := s.IntakeOf(ctx, loaded.Proc)
	if err != nil {
		return money.Payment{}, err
	}
	events, err := s.LoadMoneyEvents(ctx, loaded.Case)
	if err != nil {
		return money.Payment{}, err
	}

	payment := money.NewPayment(loaded.Proc, intake, events, stage, t.Set, payer, form)
	payment.Open = loaded.Ledger().StagesAwaitingAnswer()
	if t.Stage == stage.Name && t.Unfinished() {
		payment = payment.OfRound(t.Round)
	}
	return payment, nil
}

// describePayment returns the approvals and the warnings for the task of a paying stage. form is nil until the payer
// enters something.
func (s *Service) describePayment(
	ctx context.Context, loaded Loaded, name string, set procedure.Set, form json.RawMessage,
) (procedure.Findings, error) {
	stage, _ := loaded.Proc.Stage(name)
	if !stage.CanPay() || len(loaded.Proc.Amounts)+len(loaded.Proc.Payees) == 0 {
		return nil, nil
	}

	var payer procedure.Actor // nobody, if the user only reads the task
	open := record.Task{Set: set}
	for _, t := range loaded.Tasks {
		if t.Stage != name || t.Set != set || !t.Unfinished() {
			continue
		}
		open = t
		if loaded.HoldsTask(t) {
			payer = loaded.ActorForTask(t)
		}
	}

	payment, err := s.LoadPayment(ctx, loaded, stage, open, payer, form)
	if err != nil {
		return nil, err
	}
	if payment.Hidden, err = loaded.HiddenFields(); err != nil {
		return nil, err
	}

	ofInvoices, err := s.Invoices().DoubtToPay(ctx, loaded.InvoiceClaim(), name, form, payment.Hidden)
	if err != nil {
		return nil, err
	}

	ofRefusal, err := s.doubtRefusedRecipient(ctx, loaded, open, form)
	if err != nil {
		return nil, err
	}

	found := payment.DescribeApprovals()
	for _, doubt := range slices.Concat(payment.Doubts(), ofRefusal, ofInvoices) {
		found.Warn(doubt.Code, "", "%s。请核实后付款；如仍按原内容付款，本提示将留档，并告知批准人或上级",
			doubt.Message)
	}

	return found, nil
}

// doubtRefusedRecipient returns a doubt if an open task pays a recipient whom the bank has refused. form is nil if the
// payer enters nothing. The doubt lacks the bank's reason, which may quote the account.
func (s *Service) doubtRefusedRecipient(
	ctx context.Context, loaded Loaded, t record.Task, form json.RawMessage,
) (procedure.Findings, error) {
	if len(loaded.Ledger().PayingTasks()) < 2 {
		return nil, nil
	}

	events, err := s.LoadMoneyEvents(ctx, loaded.Case)
	if err != nil {
		return nil, err
	}

	reader := s.NewPayoutReader(ctx, loaded, events, nil, Reading{})
	return reader.DoubtRefusedRecipient(ctx, t, form, loaded.happened)
}

// addPaymentDoubts adds to an answer that records a payment the doubts about it, and who is told of them.
func (s *Service) addPaymentDoubts(ctx context.Context, loaded Loaded, t record.Task, a *Prepared) error {
	stage, _ := loaded.Proc.Stage(t.Stage)
	option, _ := stage.Option(a.Command.Answer)
	if a.Command.Action != procedure.ActAnswer || !option.IsPayment() || !t.IsDeciding() {
		return nil
	}

	var form json.RawMessage
	if a.Command.Amended != nil {
		form = a.Input.Fields
	}
	payment, err := s.LoadPayment(ctx, loaded, stage, t, a.Command.Actor, form)
	if err != nil {
		return err
	}
	if payment.Hidden, err = loaded.Proc.Hidden(nil); err != nil { // all who see the case read the stored doubts
		return err
	}

	ofInvoices, err := s.Invoices().DoubtToPay(ctx, loaded.InvoiceClaim(), t.Stage, form, payment.Hidden)
	if err != nil {
		return err
	}

	ofRefusal, err := s.doubtRefusedRecipient(ctx, loaded, t, form)
	if err != nil {
		return err
	}

	a.Input.Warnings = slices.Concat(a.Input.Warnings, payment.Doubts(), ofRefusal, ofInvoices)
	if loaded.happened != nil && loaded.Proc.Definition != "" { // a built-in procedure pays today's values
		events, err := s.LoadMoneyEvents(ctx, loaded.Case)
		if err != nil {
			return err
		}
		due := loaded.Ledger().FindDueTime(events, len(events), t)
		a.Input.Warnings = append(a.Input.Warnings, loaded.FindOutdated(events, t, loaded.happened.Day, due)...)
	}

	doubts := FilterDoubts(a.Input.Warnings)
	if len(doubts) == 0 {
		return nil
	}

	for _, approval := range payment.ApprovalsOfOthers() {
		coversMoney := len(approval.Amounts) > 0 || len(loaded.Proc.Amounts) == 0
		if coversMoney && approval.Actor.IsStaff() {
			a.Input.toldOfPayment = record.AppendOnce(a.Input.toldOfPayment, approval.Holder)
		}
	}

	skipsTier := slices.ContainsFunc(doubts, func(f procedure.Finding) bool { return f.Code == money.CodeHigherTier })
	if len(a.Input.toldOfPayment) > 0 && !skipsTier {
		return nil
	}
	seating := s.newSeating(loaded, t.Stage, s.People)
	seating.Recusal = procedure.Recusal{Parties: []procedure.Party{{User: a.Command.Actor.User}}}
	superior, err := seating.FindSubstitute(ctx, t.Post(), nil)
	if superior != nil {
		a.Input.toldOfPayment = record.AppendOnce(a.Input.toldOfPayment, *superior)
	}

	return err
}

// FindOutdated returns a doubt for each value that some events have replaced since the day of a task's transfer.
func (loaded Loaded) FindOutdated(
	events []procedure.Event, t record.Task, day calendar.Date, dueSince time.Time,
) procedure.Findings {
	stage, _ := loaded.Proc.Stage(t.Stage)
	after := func(events []procedure.Event) money.Payment {
		payment := money.NewPayment(loaded.Proc, hook.Intake{}, events, stage, t.Set, procedure.Actor{}, nil)
		return payment.OfRound(t.Round)
	}
	return after(events[:money.FindFormOfDay(events, day, dueSince)+1]).FindOutdated(after(events), t.ID)
}
