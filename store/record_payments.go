package store

import (
	"cmp"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// This file stores the warned payments among new events, and collects their messages. A rebuild leaves them as they are.

// noteWarnedPayments examines the events that f has just folded.
func (o *outbox) noteWarnedPayments(f *fold, events []procedure.Event) (err error) {
	for _, e := range events {
		switch {
		case e.Type == procedure.TaskAnswered && !e.Actor.IsSystem():
			err = o.noteWarnedAnswer(f, e)
		case e.Type == procedure.CaseClosed:
			err = o.noteUnapprovedAdvance(f, e)
		}
		if err != nil {
			return fmt.Errorf("warned payment of event %d: %w", e.Seq, err)
		}
	}
	return nil
}

func isPayment(t record.Task) bool {
	option, _ := procedure.Stage{Options: t.Options}.Option(t.Answer)
	return t.State == record.TaskDone && option.IsPayment()
}

// noteWarnedAnswer notes an answer that records a payment, if its command has doubts.
func (o *outbox) noteWarnedAnswer(f *fold, e procedure.Event) error {
	var answered struct{ Task string }
	if err := json.Unmarshal(e.Data, &answered); err != nil {
		return err
	}
	task, err := f.tasks.get(answered.Task)
	if task == nil || !isPayment(task.value.Task) {
		return err
	}
	command, err := commandOf(o.tx, e)
	if err != nil && !errors.Is(err, sql.ErrNoRows) { // a restored database may lack the command
		return err
	}
	reason := record.ReasonOf(command.Warnings)
	if reason == "" {
		return nil
	}
	return o.addWarnedPayment(f, e, task.value.Task, reason, command.ToldOfPayment)
}

// noteUnapprovedAdvance notes a case that has paid before its approval, and ends without it. The head of the paying unit is told.
func (o *outbox) noteUnapprovedAdvance(f *fold, e procedure.Event) error {
	p, err := o.reader.procedureOf(o.tx, f.c)
	if p == nil || p.Definition == "" || f.c.State == procedure.Completed { // only a definition can pay first
		return err
	}
	items, err := f.tasks.allItems()
	if err != nil {
		return err
	}
	var tasks []record.Task
	for _, it := range items {
		tasks = append(tasks, it.value.Task)
	}
	slices.SortFunc(tasks, func(a, b record.Task) int { return cmp.Compare(a.Seq, b.Seq) })
	advance := findUnapprovedAdvance(*p, f.c.Case, tasks)
	if advance == nil {
		return nil
	}
	reason := "「" + advance.Title + "」已经付款，办件却没有获得批准就结束了"
	post := advance.Post()
	head := procedure.Holder{Unit: post.Unit, Role: procedure.HeadAt(post.Role.Level())}
	return o.addWarnedPayment(f, e, *advance, reason, []procedure.Holder{head})
}

// findUnapprovedAdvance returns the first payment of a case that was not completed, if it has preceded every consent and the
// approval that should follow is missing. tasks are in the order of their ends.
func findUnapprovedAdvance(p procedure.Procedure, c record.Case, tasks []record.Task) *record.Task {
	isConsent := func(t record.Task) bool {
		stage, _ := p.Stage(t.Stage)
		option, _ := stage.Option(t.Answer)
		isDecision := t.State == record.TaskDone && t.Added == "" && t.Stage != procedure.ConfirmationStage
		return isDecision && option.IsConsent() && t.ActorUser != c.Initiator
	}
	awaitedConsent := func(t record.Task) bool {
		stage, _ := p.Stage(t.Stage)
		return t.ClosedFor() == procedure.DropCaseEnded && t.Stage != procedure.ConfirmationStage && stage.CanConsent()
	}
	first := slices.IndexFunc(tasks, isPayment)
	if first < 0 || slices.ContainsFunc(tasks[:first], isConsent) {
		return nil
	}
	place := slices.IndexFunc(p.Stages, func(s procedure.Stage) bool { return s.Name == tasks[first].Stage })
	needsApproval := slices.ContainsFunc(p.Stages[place+1:], procedure.Stage.CanConsent)
	isRefused := c.State == procedure.Rejected || c.State == procedure.Refused
	isApproved := !isRefused && slices.ContainsFunc(tasks, isConsent) && !slices.ContainsFunc(tasks, awaitedConsent)
	if isApproved || !needsApproval {
		return nil
	}
	return &tasks[first]
}

func (o *outbox) addWarnedPayment(f *fold, e procedure.Event, paid record.Task, reason string, told []procedure.Holder) error {
	state, err := o.reader.caseState(o.tx, f, e)
	if err != nil {
		return err
	}
	payment := record.WarnedPayment{Source: fmt.Sprintf("%s.%d", e.Case, e.Seq), Case: e.Case, Title: notify.TitleOf(state.Case),
		Unit: paid.Holder.Unit, Payer: paid.ActorName, At: e.At, Reason: reason}
	o.messages = append(o.messages, notify.ReportPayment(payment, f.c.Kind, told)...)
	return SaveWarnedPayment(o.tx, payment)
}
