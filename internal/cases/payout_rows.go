package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/payments"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file describes the transfers of one case as rows, as far as the user may read them.

// PaymentIDPrefix begins the id of every payment that a case records. The task's id and a dot follow, and then the
// number of the transfer or the code of the unit that gets it.
const PaymentIDPrefix = "case-"

// ID returns the id of the transfer's row in the list of payments.
func (tr Transfer) ID() string {
	if tr.hasNoTaskYet {
		return fmt.Sprintf("%s%s.period%d", PaymentIDPrefix, tr.Task.ID, tr.Task.Round)
	}
	return fmt.Sprintf("%s%s.%d", PaymentIDPrefix, tr.Task.ID, tr.Nth)
}

// payout is a row whose voucher does not name its files yet.
type payout struct {
	payments.Row
	task     record.Task
	files    []string // of the voucher
	withheld []string // see isAttachmentHidden
	hidden   []string

	// Of a due row, what speaks against paying it from a list, in Chinese: it repeats a payment of a case that has
	// stopped, the bank has returned money for its recipient, or its entry as paid has been revoked.
	stopped, unchanged, revoked string
}

// hasSum reports whether money moves. It does not if the amount is zero, or is due and not entered yet.
func (p payout) hasSum() bool { return p.Fen != 0 || p.NoSum != "" }

// payoutReader is a case with what its rows are read from.
type payoutReader struct {
	Loaded
	events []procedure.Event // see listTransfers
	hidden []string
	noted  Reading
	filter payments.Filter
}

// taskTransfer is a transfer with today's form, as its task reads it.
type taskTransfer struct {
	Transfer
	today   payoutForm
	entered json.RawMessage // the form with which the payer is about to record it, or nil
}

// recipientUnchanged is said of a due transfer for which findRefusal finds a returned one.
const recipientUnchanged = "退票后收款人、开户银行和账号均未变更"

// readPayouts returns the rows that the reader's filter chooses, oldest first.
func (s *Service) readPayouts(ctx context.Context, r payoutReader) (all []payout, _ error) {
	transfers, err := s.readTransfers(ctx, r)
	if err != nil {
		return nil, err
	}

	for _, tr := range transfers {
		var isPrivate bool
		tr.today.reading = Reading{private: r.noted.private, note: func() { isPrivate = true }}
		rows := r.describe(tr.Transfer, tr.today)
		if tr.State == payments.Due && len(rows) > 0 { // a task that pays several units has no returned transfer
			r.addObstacles(&rows[0], tr, transfers)
		}

		rows = slicex.Filter(rows, func(p payout) bool { return r.filter.Chooses(p.Row) })
		if isPrivate && len(rows) > 0 {
			r.noted.note()
		}
		all = append(all, rows...)
	}
	return all, nil
}

// readTransfers returns the transfers of all paying tasks.
func (s *Service) readTransfers(ctx context.Context, r payoutReader) (all []taskTransfer, _ error) {
	for _, t := range r.payingTasks() {
		today, err := s.newPayoutForm(ctx, r.Loaded, t, formAfter(r.events), r.hidden)
		if err != nil {
			return nil, err
		}

		for _, tr := range r.listTransfers(r.events, t) {
			if tr.State == payments.Due && t.ReturnedAt != nil {
				if tr.Day, err = s.lastDayToRepeat(ctx, r.Case, t); err != nil {
					return nil, err
				}
			}
			own := taskTransfer{Transfer: tr, today: today}
			all = append(all, own)
			all = append(all, r.listLaterPeriods(own, calendar.DateOf(s.Clock.Now()))...)
		}
	}
	return all, nil
}

// formAfter returns the form that is in force after some events.
func formAfter(events []procedure.Event) json.RawMessage {
	return procedure.FormBefore(events, events[len(events)-1].Seq+1)
}

// describe returns the row of a transfer, or one for each unit that it pays.
func (r payoutReader) describe(tr Transfer, today payoutForm) []payout {
	t := tr.Task
	stage, _ := r.Proc.Stage(t.Stage)
	pays := r.recipientFields(stage)
	form := r.formAt(tr, tr.inForce, today)

	p := payout{Row: form.describeRecipient(pays, r.Case), task: t, hidden: r.hidden}
	p.ID, p.Unit = tr.ID(), t.Holder.Unit
	p.Kind, p.Title = r.Case.Kind, r.Case.Title
	p.Purpose = strings.TrimSpace(t.Title + " " + t.Subject)
	p.State = tr.State
	p.Day, p.ReturnedOn = tr.Day, tr.returnedOn
	r.addSum(&p, tr, today)

	if tr.State != payments.Due {
		r.addVoucher(&p, tr, form)
	}
	if pays.Each != "" {
		return r.divideAmongUnits(p, form.values[pays.Each])
	}

	if tr.hasNoTaskYet {
		p.Notes = append(p.Notes, "前一期登记发放后，本期的待办随即到达")
	}
	if tr.Nth > 1 {
		p.Notes = append(p.Notes, "退票后重新发放")
	}
	if tr.State == payments.Returned {
		p.Notes = append(p.Notes, r.describeReturn(tr, p.Row)...)
	}
	if tr.isWaived {
		p.Notes = append(p.Notes, "经确认不再发放")
	}
	if tr.State == payments.Paid {
		p.Notes = slices.Concat(p.Notes, r.describeLaterChanges(tr, today), hintAtFormerReturn(r.events, tr))
	}
	r.addActions(&p)
	p.MayRevoke = p.MayReturn && tr.Nth > 1
	return []payout{p}
}

// describeReturn returns a note with the bank's reason for a return, if the user may read the account of a row. The
// reason may quote the account.
func (r payoutReader) describeReturn(returned Transfer, row payments.Row) []string {
	why := r.EventWithoutWithheld(returned.returnReport).Note
	if why == "" || strings.Contains(row.Account, hiddenPayoutCell) {
		return nil
	}
	return []string{"退票原因：" + strings.TrimRight(why, "。")}
}

// addObstacles notes on the row of a due transfer what speaks against paying it, given all transfers of its case.
func (r payoutReader) addObstacles(p *payout, due taskTransfer, all []taskTransfer) {
	if due.Nth > 1 && r.hasStoppedPaying(due.dueSince) {
		result := cmp.Or(r.Case.Result, r.Proc.StateName(r.Case.State))
		p.stopped = "办件已结束（" + strings.TrimRight(result, "。") + "）"
		p.Notes = append(p.Notes, p.stopped)
	}

	if !due.revokedDay.IsZero() {
		p.revoked = fmt.Sprintf("%s 的重新付款登记已撤销。确已付款的，请重新登记，勿再次付款", due.revokedDay)
		p.Notes = append(p.Notes, p.revoked)
	}

	if returned, isRefused := r.findRefusal(due, all); isRefused {
		notes := append(r.describeReturn(returned, p.Row), recipientUnchanged)
		p.unchanged = strings.Join(notes, "；")
		p.Notes = append(p.Notes, notes...)
	}
}

// findRefusal returns the latest transfer to the recipient of a due one that the bank has returned, unless one that
// was made after this return stands. The transfers of other tasks count only if they name the account.
func (r payoutReader) findRefusal(due taskTransfer, all []taskTransfer) (returned Transfer, isRefused bool) {
	hasSameRecipient := func(other taskTransfer) bool {
		was, is := r.readRecipient(other), r.readRecipient(due)
		hasAccount := !slices.Contains([]string{"", emptyPayoutCell, absentPayoutCell}, is.Account)
		isSame := was.Payee == is.Payee && was.Bank == is.Bank && was.Account == is.Account
		return isSame && (hasAccount || other.Task.ID == due.Task.ID)
	}

	for _, tr := range all {
		isLatest := !isRefused || !tr.returnedOn.Before(returned.returnedOn)
		if tr.State == payments.Returned && isLatest && hasSameRecipient(tr) {
			returned, isRefused = tr.Transfer, true
		}
	}
	return returned, isRefused && !slices.ContainsFunc(all, func(tr taskTransfer) bool {
		return tr.State == payments.Paid && tr.followsReturnOf(returned) && hasSameRecipient(tr)
	})
}

// readRecipient returns the recipient of a transfer in full, so that a comparison is the same for every reader. It
// must not be shown.
func (r payoutReader) readRecipient(tr taskTransfer) payments.Row {
	tr.today.Hidden, tr.today.reading = nil, Reading{note: func() {}}
	stage, _ := r.Proc.Stage(tr.Task.Stage)
	form := r.formAt(tr.Transfer, tr.inForce, tr.today)
	if tr.entered != nil {
		form = tr.today.withValuesOf(r.Proc, tr.Task, tr.entered)
	}
	return form.describeRecipient(r.recipientFields(stage), r.Case)
}

// hasStoppedPaying reports whether the end of the case puts in doubt a payment whose return was confirmed at a time. It
// does if the case had periodic payments, or has ended since then other than by completing its ordinary steps.
func (loaded Loaded) hasStoppedPaying(returned time.Time) bool {
	c := loaded.Case
	switch {
	case c.ClosedAt == nil:
		return false
	case money.PaysPeriodically(loaded.Proc):
		return true
	case c.ClosedAt.Before(returned):
		return false
	}

	var last record.Task
	for _, t := range loaded.Tasks {
		if t.State == record.TaskDone && t.Stage != procedure.ConfirmationStage && t.Seq > last.Seq {
			last = t
		}
	}
	stage, _ := loaded.Proc.Stage(last.Stage)
	return c.State != procedure.Completed || stage.Amends != nil
}

// formAt returns the form of a transfer after the event with an index. What the payer has typed with her answer has
// the corrections that precede the transfer's return: see isTypedByPayer.
func (r payoutReader) formAt(tr Transfer, at int, today payoutForm) payoutForm {
	if r.Proc.Definition == "" {
		return today.withValuesOf(r.Proc, tr.Task, formAfter(tr.restated(r.events)))
	}

	form := today.withValuesOf(r.Proc, tr.Task, formAfter(r.events[:at+1]))
	if stage, _ := r.Proc.Stage(tr.Task.Stage); len(stage.Asks) > 0 {
		corrected := today.withValuesOf(r.Proc, tr.Task, formAfter(tr.restated(r.events)))
		for _, field := range stage.Asks {
			form.values[field] = corrected.values[field]
		}
	}
	return form
}

func (r payoutReader) addSum(p *payout, tr Transfer, today payoutForm) {
	sum := r.readSum(r.events, tr)
	if p.NoSum = tr.explainNoSum(sum, today.hides); p.NoSum == "" {
		p.Fen = sum.Fen
		today.reading.noteFields(sum.Fields...)
	}
	if sum.IsSuperseded && p.NoSum == "" {
		p.Notes = append(p.Notes, "本期到期后金额有调整，按调整前的金额计")
	}
}

// addVoucher adds the proof of a transfer that has been made.
func (r payoutReader) addVoucher(p *payout, tr Transfer, form payoutForm) {
	p.files, p.withheld = tr.proof.Files, r.WithheldEventFiles(tr.proof, r.hidden)
	if tr.Nth > 1 {
		p.Voucher = tr.proof.Note
		return
	}

	stage, _ := r.Proc.Stage(tr.Task.Stage)
	if stage.Pays != nil {
		_ = json.Unmarshal(form.Show(stage.Pays.Entered.Voucher), &p.Voucher) // a field without a value has no text
	}

	for _, e := range r.events {
		made, _ := e.AsCorrected()
		for _, opinion := range made.Opinions {
			if opinion.Task != tr.Task.ID || len(opinion.WrongFiles) == 0 {
				continue
			}
			right, _ := slicex.Find(r.events, func(o procedure.Event) bool {
				return o.Seq == cmp.Or(made.Proposal, e.Seq)
			})
			kept := slicex.Filter(p.files, func(id string) bool { return !slices.Contains(opinion.WrongFiles, id) })
			p.files = append(kept, right.Files...)
			p.withheld = slices.Concat(p.withheld, r.WithheldEventFiles(right, r.hidden))
		}
	}
}

// withVouchers returns the rows with the names of the files that are their vouchers.
func (s *Service) withVouchers(ctx context.Context, all []payout) ([]payments.Row, error) {
	files := map[string]record.Attachment{}
	ids := slicex.FlatMap(all, func(p payout) []string { return p.files })
	for part := range slices.Chunk(ids, formBatchSize) {
		found, err := s.Reader.Attachments(ctx, part)
		if err != nil {
			return nil, err
		}
		for _, file := range found {
			files[file.ID] = file
		}
	}

	return slicex.Map(all, func(p payout) payments.Row {
		names := slicex.FilterMap(p.files, func(id string) (string, bool) {
			file, exists := files[id]
			return file.Name, exists && !IsAttachmentHidden(file, p.withheld, p.hidden)
		})
		p.Voucher = cmp.Or(p.Voucher, strings.Join(names, "、"))
		return p.Row
	}), nil
}

// describeLaterChanges returns a note for each change of the recipient and of the amount since a transfer.
func (r payoutReader) describeLaterChanges(tr Transfer, today payoutForm) (notes []string) {
	if tr.inForce == len(r.events)-1 || r.Proc.Definition == "" {
		return nil
	}
	stage, _ := r.Proc.Stage(tr.Task.Stage)
	pays := r.recipientFields(stage)

	was := r.formAt(tr, tr.inForce, today).describeRecipient(pays, r.Case)
	for i, e := range r.events {
		if i > tr.inForce && e.CarriedForm() != nil {
			is := r.formAt(tr, i, today).describeRecipient(pays, r.Case)
			notes = append(notes, describeNewRecipient(was, is, calendar.DateOf(e.At))...)
			was = is
		}
	}

	paid := r.readSum(r.events, tr)
	tr.made, tr.inForce = len(r.events)-1, len(r.events)-1
	if now := r.readSum(r.events, tr); now.Fen != paid.Fen && !slices.ContainsFunc(now.Fields, today.hides) {
		notes = append(notes, "付款后金额更正为 "+rules.Yuan(now.Fen)+" 元，本行为更正前的金额")
	}
	return notes
}

// describeNewRecipient returns a note for each cell about the recipient that has changed on a day.
func describeNewRecipient(was, is payments.Row, day calendar.Date) (notes []string) {
	add := func(title, was, is string) {
		if was != is {
			notes = append(notes, fmt.Sprintf("付款后%s于 %s 改为 %s", title, day, is))
		}
	}
	add("收款人", was.Payee, is.Payee)
	if was.Card != is.Card { // lists that leave out the number show these notes too
		notes = append(notes, fmt.Sprintf("付款后身份证号码于 %s 有改动", day))
	}
	add("开户银行", was.Bank, is.Bank)
	add("账号", was.Account, is.Account)
	return notes
}

// addActions says what the user may do with a row and warns her of its doubts, or says what awaits confirmation.
func (r payoutReader) addActions(p *payout) {
	if pending := r.Case.Correction; pending != nil {
		proposal, _ := slicex.Find(r.events, func(e procedure.Event) bool { return e.Seq == pending.Seq })
		moved := CorrectedFieldsOf(proposal).Transfer
		if moved != nil && moved.Task == p.task.ID && p.State == StateBefore(*moved) {
			p.Notes = append(p.Notes, "已登记"+moved.Name()+"，等待确认")
			return
		}
	}

	payer, no := r.PayerOf(p.task)
	if no != nil || p.task.Unfinished() {
		return
	}
	p.MayReturn, p.MayRepeat = p.State == payments.Paid, p.State == payments.Due
	if !p.MayRepeat {
		return
	}
	p.NeedsFile = r.NeedsVoucherFile(p.task)

	stage, _ := r.Proc.Stage(p.task.Stage)
	payment := money.NewPayment(r.Proc, hook.Intake{}, r.events, stage, p.task.Set, payer, nil)
	payment.Open = r.stagesAwaitingAnswer()
	for _, doubt := range doubtsOfRepeat(payment) {
		p.Notes = append(p.Notes, doubt.Message+"，请核实；如仍付款，本提示将留档并告知上级")
	}
}

// divideAmongUnits returns a row for each unit that a task pays. listed is the form's list of them. A unit's answer
// that its money is missing counts as a return, and the task that follows pays that unit alone.
func (r payoutReader) divideAmongUnits(whole payout, listed json.RawMessage) []payout {
	t := whole.task
	var units []string
	_ = json.Unmarshal(listed, &units) // an empty field lists none

	receipts := slicex.Filter(r.Tasks, func(o record.Task) bool {
		return o.State == record.TaskDone && (o.Answer == procedure.Missing || o.Answer == procedure.Received)
	})
	slices.SortFunc(receipts, func(a, b record.Task) int { return cmp.Compare(a.Seq, b.Seq) })
	for _, o := range receipts {
		if o.Answer == procedure.Missing && o.Lane == t.Lane && !o.ClosedAt.After(t.OpenedAt) && o.Seq < t.Seq {
			units = []string{o.Post().Unit}
		}
	}

	return slicex.Map(units, func(unit string) payout {
		p := whole
		p.ID = PaymentIDPrefix + t.ID + "." + unit
		p.Payee, p.Notes = r.Who.Units()[unit].Name, nil

		next, _ := slicex.Find(receipts, func(o record.Task) bool { return o.Seq > t.Seq && o.Post().Unit == unit })
		if p.State == payments.Paid && next.Answer == procedure.Missing {
			p.State, p.ReturnedOn = payments.Returned, AnswerDay(next)
			p.Notes = []string{"收款单位答复未收到"}
		}
		return p
	})
}
