package store

import (
	"cmp"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"gongzhi/internal/notify"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/projection"
)

// This file looks in new events for "warned payments": payments that went ahead despite a warning, advances whose
// case ended without an approval, and payments after the end of a benefit. It stores them and collects the messages
// about them. A rebuild of the read tables leaves them unchanged.

// noteWarnedPayments examines the events that f has just folded.
func (o *outbox) noteWarnedPayments(f *projection.Fold, events []procedure.Event) (err error) {
	for _, e := range events {
		switch {
		case e.Type == procedure.TaskAnswered && !e.Actor.IsSystem():
			err = o.noteWarnedAnswer(f, e)
		case e.Type == procedure.CaseCorrected:
			err = o.noteWarnedCorrection(f, e)
		case e.Type == procedure.CaseClosed:
			err = o.noteUnapprovedAdvance(f, e, events)
		}
		if err != nil {
			return fmt.Errorf("warned payment of event %d: %w", e.Seq, err)
		}
	}
	return o.notePaidAfterEnd(f, events)
}

// noteWarnedAnswer notes an answer that records a payment, if its command has doubts.
func (o *outbox) noteWarnedAnswer(f *projection.Fold, e procedure.Event) error {
	var answered struct{ Task string }
	if err := json.Unmarshal(e.Data, &answered); err != nil {
		return err
	}

	task, err := f.Tasks.Get(answered.Task)
	if task == nil || !task.Value.RecordsPayment() {
		return err
	}
	return o.noteDoubtsOfCommand(f, e, task.Value.Task)
}

// noteWarnedCorrection notes the second transfer of a returned payment, or the new day of a first one, if its command
// has doubts.
func (o *outbox) noteWarnedCorrection(f *projection.Fold, e procedure.Event) error {
	made, _ := e.AsCorrected()
	ids := slicex.FilterMap(made.Opinions, func(o procedure.CorrectedOpinion) (string, bool) {
		return o.Task, o.Day != nil
	})
	if made.Transfer != nil {
		ids = []string{made.Transfer.Task}
	}

	for _, id := range ids {
		task, err := f.Tasks.Get(id)
		if task == nil {
			return err
		}

		paid := task.Value.Task
		if made.Transfer != nil {
			paid.ActorName = e.Actor.Title()
		}
		if paid.RecordsPayment() {
			return o.noteDoubtsOfCommand(f, e, paid)
		}
	}
	return nil
}

func (o *outbox) noteDoubtsOfCommand(f *projection.Fold, e procedure.Event, paid record.Task) error {
	command, err := commandOf(o.tx, e)
	if err != nil && !errors.Is(err, sql.ErrNoRows) { // a restored database may lack the command
		return err
	}

	reason := record.ReasonOf(command.Warnings)
	if reason == "" {
		return nil
	}
	warned := record.WarnedPayment{Reason: reason}
	return o.addWarnedPayment(f, e, paid, warned, "疑点见办理记录", command.ToldOfPayment)
}

// noteUnapprovedAdvance notes a case that has paid before its approval, and ends without it. The head of the
// paying unit is told.
func (o *outbox) noteUnapprovedAdvance(f *projection.Fold, e procedure.Event, appended []procedure.Event) error {
	p, err := o.reader.ProcedureOfCase(o.tx, f.Doc)
	if p == nil || p.Definition == "" || f.Doc.State == procedure.Completed { // only a definition can pay first
		return err
	}

	items, err := f.Tasks.AllItems()
	if err != nil {
		return err
	}
	var tasks []record.Task
	for _, it := range items {
		tasks = append(tasks, it.Value.Task)
	}

	if !slices.ContainsFunc(tasks, record.Task.RecordsPayment) {
		return nil
	}
	events, err := o.readMoneyEvents(e.Case, appended)
	if err != nil {
		return err
	}

	advance := findUnapprovedAdvance(*p, f.Doc.State, tasks, money.Read(*p, events))
	if advance == nil {
		return nil
	}
	reason := "「" + advance.Title + "」已付款，但办件未获批准即已结束"
	return o.addWarnedPayment(f, e, *advance, record.WarnedPayment{Reason: reason}, reason, headOfPayer(*advance))
}

func headOfPayer(paid record.Task) []procedure.Holder {
	post := paid.Post()
	return []procedure.Holder{{Unit: post.Unit, Role: procedure.HeadAt(post.Role.Level())}}
}

// notePaidAfterEnd notes each payment that is later than the day on which its benefit has ended, when the case is
// completed and whenever it is corrected afterwards. The head of the paying unit is told.
func (o *outbox) notePaidAfterEnd(f *projection.Fold, appended []procedure.Event) error {
	e, isDue := slicex.Find(appended, func(e procedure.Event) bool {
		isCorrection := e.Type == procedure.CaseCorrected || e.Type == procedure.OpinionCorrected
		return e.Type == procedure.CaseClosed || isCorrection
	})
	if !isDue || f.Doc.State != procedure.Completed {
		return nil
	}

	p, err := o.reader.ProcedureOfCase(o.tx, f.Doc)
	hasEnd := func(s procedure.Stage) bool { return s.Pays != nil && len(s.Pays.Until) > 0 }
	if p == nil || !slices.ContainsFunc(p.Stages, hasEnd) {
		return err
	}
	events, err := o.readMoneyEvents(e.Case, appended)
	if err != nil {
		return err
	}

	// A corrected day may clear a payment. The correction itself is listed for auditors.
	end := money.Read(*p, events).CompareWithEnd()
	if err := deleteWarnedPayments(o.tx, end.PaidInTime); err != nil {
		return err
	}

	for _, id := range end.PaidAfter {
		task, err := f.Tasks.Get(id)
		if task == nil {
			return err
		}

		paid := task.Value.Task
		reason := "「" + paid.Title + "」" + paid.Subject + "的付款日期晚于「" + money.TitleOf(*p, end.Field) + "」"
		warned := record.WarnedPayment{Source: id, Reason: reason} // the task's id lists it only once
		if err := o.addWarnedPayment(f, e, paid, warned, reason, headOfPayer(paid)); err != nil {
			return err
		}
	}
	return nil
}

// readMoneyEvents returns those of a case's earlier events, and of the ones that are being appended, that tell of its
// money.
func (o *outbox) readMoneyEvents(number string, appended []procedure.Event) ([]procedure.Event, error) {
	filing, _, err := findFiling(o.tx, number)
	if err != nil {
		return nil, err
	}
	events, err := readEarlierEvents(o.tx.Where("seq < ?", appended[0].Seq), number, appended, money.EventTypes()...)
	if err != nil {
		return nil, err
	}
	events = procedure.WithFiledForm(events, json.RawMessage(filing.Form))
	// A case must be able to end even if the key to its private fields is unavailable.
	if err := o.reader.decryptEvents(o.tx, events); err != nil && !errors.Is(err, ErrPrivateLocked) {
		return nil, err
	}
	return events, nil
}

// findUnapprovedAdvance returns the task that has paid in advance in a case that was not completed, if the approval
// that should follow is missing.
func findUnapprovedAdvance(
	p procedure.Procedure, end procedure.CaseState, tasks []record.Task, trail *money.Trail,
) *record.Task {
	awaitedConsent := func(t record.Task) bool {
		stage, _ := p.Stage(t.Stage)
		return t.ClosedFor() == procedure.DropCaseEnded && t.Stage != procedure.ConfirmationStage && stage.CanConsent()
	}

	first := slices.IndexFunc(tasks, func(t record.Task) bool {
		return trail.Advance != nil && t.ID == trail.Advance.Task
	})
	if first < 0 {
		return nil
	}

	place := slices.IndexFunc(p.Stages, func(s procedure.Stage) bool { return s.Name == tasks[first].Stage })
	needsApproval := slices.ContainsFunc(p.Stages[place+1:], procedure.Stage.CanConsent)
	isRefused := end == procedure.Rejected || end == procedure.Refused

	isApproved := !isRefused && money.HasOtherThan(trail.Approvers(), trail.Advance.Actor) &&
		!slices.ContainsFunc(tasks, awaitedConsent)
	if isApproved || !needsApproval {
		return nil
	}

	return &tasks[first]
}

// addWarnedPayment stores the payment of a task with the reason of warned. Its source is e, unless warned has one.
func (o *outbox) addWarnedPayment(
	f *projection.Fold,
	e procedure.Event,
	paid record.Task,
	warned record.WarnedPayment,
	remark string,
	told []procedure.Holder,
) error {
	state, err := o.reader.caseState(o.tx, f, e)
	if err != nil {
		return err
	}

	payment := record.WarnedPayment{
		Source: cmp.Or(warned.Source, fmt.Sprintf("%s.%d", e.Case, e.Seq)),
		Case:   e.Case,
		Title:  notify.TitleOf(state.Case),
		Unit:   paid.Holder.Unit,
		Payer:  paid.ActorName,
		At:     e.At,
		Reason: warned.Reason,
	}

	o.messages = append(o.messages, notify.ReportPayment(payment, f.Doc.Kind, remark, told)...)
	return SaveWarnedPayment(o.tx, payment)
}
