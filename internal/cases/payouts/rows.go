package payouts

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/payments"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file describes the transfers of one case as rows, as far as the user may read them.

// IDPrefix begins the id of every payment that a case records. The task's id and a dot follow, and then the
// number of the transfer or the code of the unit that gets it.
const IDPrefix = "case-"

// ID returns the id of the transfer's row in the list of payments.
func (tr Transfer) ID() string {
	if tr.hasNoTaskYet {
		return fmt.Sprintf("%s%s.period%d", IDPrefix, tr.Task.ID, tr.Task.Round)
	}
	return fmt.Sprintf("%s%s.%d", IDPrefix, tr.Task.ID, tr.Nth)
}

// Payout is a row whose voucher does not name its files yet.
type Payout struct {
	payments.Row
	Task     record.Task
	Files    []string // of the voucher
	Withheld []string // see cases.IsAttachmentHidden
	Hidden   []string

	// Of a due row, what speaks against paying it from a list, in Chinese: it repeats a payment of a case that has
	// stopped, the bank has returned money for its recipient, or its entry as paid has been revoked.
	Stopped, Unchanged, Revoked string
}

// HasSum reports whether money moves. It does not if the amount is zero, or is due and not entered yet.
func (p Payout) HasSum() bool { return p.Fen != 0 || p.NoSum != "" }

// Reader is a case with what its rows are read from.
type Reader struct {
	Ledger
	Case    record.Case
	Who     *access.Principal
	Viewer  Viewer
	Repeats Repeats
	Today   calendar.Date
	Events  []procedure.Event // see ListTransfers
	Hidden  []string
	// FormOf returns a version of the form for a task, without the hidden fields.
	FormOf func(t record.Task, form json.RawMessage) (Form, error)
	// Note is called with the fields whose values are shown.
	Note func(fields ...string)
	// Proposed is the movement that waits for its confirmation, or nil.
	Proposed *procedure.Transfer
	Filter   payments.Filter
}

// Viewer says what the user may read of a case, and as whom he pays.
type Viewer interface {
	EventWithoutWithheld(e procedure.Event) procedure.Event
	WithheldEventFiles(e procedure.Event, hidden []string) []string
	PayerOf(t record.Task) (procedure.Actor, *procedure.Error)
}

// taskTransfer is a transfer with today's form, as its task reads it.
type taskTransfer struct {
	Transfer
	today   Form
	entered json.RawMessage // the form with which the payer is about to record it, or nil
}

// recipientUnchanged is said of a due transfer for which findRefusal finds a returned one.
const recipientUnchanged = "退票后收款人、开户银行和账号均未变更"

// ReadRows returns the rows that the reader's filter chooses, oldest first.
func (r Reader) ReadRows(ctx context.Context) (all []Payout, _ error) {
	transfers, err := r.readTransfers(ctx)
	if err != nil {
		return nil, err
	}

	for _, tr := range transfers {
		var shown []string
		tr.today.Note = func(fields ...string) { shown = append(shown, fields...) }
		rows := r.describe(tr.Transfer, tr.today)
		if tr.State == payments.Due && len(rows) > 0 { // a task that pays several units has no returned transfer
			r.addObstacles(&rows[0], tr, transfers)
		}

		rows = slicex.Filter(rows, func(p Payout) bool { return r.Filter.Chooses(p.Row) })
		if len(rows) > 0 {
			r.Note(shown...)
		}
		all = append(all, rows...)
	}
	return all, nil
}

// readTransfers returns the transfers of all paying tasks.
func (r Reader) readTransfers(ctx context.Context) (all []taskTransfer, _ error) {
	for _, t := range r.PayingTasks() {
		today, err := r.FormOf(t, formAfter(r.Events))
		if err != nil {
			return nil, err
		}

		for _, tr := range r.ListTransfers(r.Events, t) {
			if tr.State == payments.Due && t.ReturnedAt != nil {
				if tr.Day, err = r.Repeats.lastDayToRepeat(ctx, r.Case, t); err != nil {
					return nil, err
				}
			}
			own := taskTransfer{Transfer: tr, today: today}
			all = append(all, own)
			all = append(all, r.listLaterPeriods(own, r.Today)...)
		}
	}
	return all, nil
}

// formAfter returns the form that is in force after some events.
func formAfter(events []procedure.Event) json.RawMessage {
	return procedure.FormBefore(events, events[len(events)-1].Seq+1)
}

// describe returns the row of a transfer, or one for each unit that it pays.
func (r Reader) describe(tr Transfer, today Form) []Payout {
	t := tr.Task
	stage, _ := r.Proc.Stage(t.Stage)
	pays := r.RecipientFields(stage)
	form := r.formAt(tr, tr.inForce, today)

	p := Payout{Row: form.describeRecipient(pays, r.Case), Task: t, Hidden: r.Hidden}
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
		return r.divideAmongUnits(p, form.Values[pays.Each])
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
		p.Notes = slices.Concat(p.Notes, r.describeLaterChanges(tr, today), hintAtFormerReturn(r.Events, tr))
	}
	r.addActions(&p)
	p.MayRevoke = p.MayReturn && tr.Nth > 1
	return []Payout{p}
}

// describeReturn returns a note with the bank's reason for a return, if the user may read the account of a row. The
// reason may quote the account.
func (r Reader) describeReturn(returned Transfer, row payments.Row) []string {
	why := r.Viewer.EventWithoutWithheld(returned.returnReport).Note
	if why == "" || strings.Contains(row.Account, hiddenCell) {
		return nil
	}
	return []string{"退票原因：" + strings.TrimRight(why, "。")}
}

// addObstacles notes on the row of a due transfer what speaks against paying it, given all transfers of its case.
func (r Reader) addObstacles(p *Payout, due taskTransfer, all []taskTransfer) {
	if due.Nth > 1 && r.hasStoppedPaying(due.DueSince) {
		result := cmp.Or(r.Case.Result, r.Proc.StateName(r.Case.State))
		p.Stopped = "办件已结束（" + strings.TrimRight(result, "。") + "）"
		p.Notes = append(p.Notes, p.Stopped)
	}

	if !due.revokedDay.IsZero() {
		p.Revoked = fmt.Sprintf("%s 的重新付款登记已撤销。确已付款的，请重新登记，勿再次付款", due.revokedDay)
		p.Notes = append(p.Notes, p.Revoked)
	}

	if returned, isRefused := r.findRefusal(due, all); isRefused {
		notes := append(r.describeReturn(returned, p.Row), recipientUnchanged)
		p.Unchanged = strings.Join(notes, "；")
		p.Notes = append(p.Notes, notes...)
	}
}

// findRefusal returns the latest transfer to the recipient of a due one that the bank has returned, unless one that
// was made after this return stands. The transfers of other tasks count only if they name the account.
func (r Reader) findRefusal(due taskTransfer, all []taskTransfer) (returned Transfer, isRefused bool) {
	hasSameRecipient := func(other taskTransfer) bool {
		was, is := r.readRecipient(other), r.readRecipient(due)
		hasAccount := !slices.Contains([]string{"", EmptyCell, absentCell}, is.Account)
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
func (r Reader) readRecipient(tr taskTransfer) payments.Row {
	tr.today.Hidden, tr.today.Note = nil, func(...string) {}
	stage, _ := r.Proc.Stage(tr.Task.Stage)
	form := r.formAt(tr.Transfer, tr.inForce, tr.today)
	if tr.entered != nil {
		form = tr.today.withValuesOf(r.Proc, tr.Task, tr.entered)
	}
	return form.describeRecipient(r.RecipientFields(stage), r.Case)
}

// hasStoppedPaying reports whether the end of the case puts in doubt a payment whose return was confirmed at a time. It
// does if the case had periodic payments, or has ended since then other than by completing its ordinary steps.
func (r Reader) hasStoppedPaying(returned time.Time) bool {
	c := r.Case
	switch {
	case c.ClosedAt == nil:
		return false
	case money.PaysPeriodically(r.Proc):
		return true
	case c.ClosedAt.Before(returned):
		return false
	}

	var last record.Task
	for _, t := range r.Tasks {
		if t.State == record.TaskDone && t.Stage != procedure.ConfirmationStage && t.Seq > last.Seq {
			last = t
		}
	}
	stage, _ := r.Proc.Stage(last.Stage)
	return c.State != procedure.Completed || stage.Amends != nil
}

// formAt returns the form of a transfer after the event with an index. What the payer has typed with her answer has
// the corrections that precede the transfer's return: see isTypedByPayer.
func (r Reader) formAt(tr Transfer, at int, today Form) Form {
	if r.Proc.Definition == "" {
		return today.withValuesOf(r.Proc, tr.Task, formAfter(tr.restated(r.Events)))
	}

	form := today.withValuesOf(r.Proc, tr.Task, formAfter(r.Events[:at+1]))
	if stage, _ := r.Proc.Stage(tr.Task.Stage); len(stage.Asks) > 0 {
		corrected := today.withValuesOf(r.Proc, tr.Task, formAfter(tr.restated(r.Events)))
		for _, field := range stage.Asks {
			form.Values[field] = corrected.Values[field]
		}
	}
	return form
}

func (r Reader) addSum(p *Payout, tr Transfer, today Form) {
	sum := r.readSum(r.Events, tr)
	if p.NoSum = tr.explainNoSum(sum, today.Hides); p.NoSum == "" {
		p.Fen = sum.Fen
		today.Note(sum.Fields...)
	}
	if sum.IsSuperseded && p.NoSum == "" {
		p.Notes = append(p.Notes, "本期到期后金额有调整，按调整前的金额计")
	}
}

// addVoucher adds the proof of a transfer that has been made.
func (r Reader) addVoucher(p *Payout, tr Transfer, form Form) {
	p.Files, p.Withheld = tr.proof.Files, r.Viewer.WithheldEventFiles(tr.proof, r.Hidden)
	if tr.Nth > 1 {
		p.Voucher = tr.proof.Note
		return
	}

	stage, _ := r.Proc.Stage(tr.Task.Stage)
	if stage.Pays != nil {
		_ = json.Unmarshal(form.show(stage.Pays.Entered.Voucher), &p.Voucher) // a field without a value has no text
	}

	for _, e := range r.Events {
		made, _ := e.AsCorrected()
		for _, opinion := range made.Opinions {
			if opinion.Task != tr.Task.ID || len(opinion.WrongFiles) == 0 {
				continue
			}
			right, _ := slicex.Find(r.Events, func(o procedure.Event) bool {
				return o.Seq == cmp.Or(made.Proposal, e.Seq)
			})
			kept := slicex.Filter(p.Files, func(id string) bool { return !slices.Contains(opinion.WrongFiles, id) })
			p.Files = append(kept, right.Files...)
			p.Withheld = slices.Concat(p.Withheld, r.Viewer.WithheldEventFiles(right, r.Hidden))
		}
	}
}

// describeLaterChanges returns a note for each change of the recipient and of the amount since a transfer.
func (r Reader) describeLaterChanges(tr Transfer, today Form) (notes []string) {
	if tr.inForce == len(r.Events)-1 || r.Proc.Definition == "" {
		return nil
	}
	stage, _ := r.Proc.Stage(tr.Task.Stage)
	pays := r.RecipientFields(stage)

	was := r.formAt(tr, tr.inForce, today).describeRecipient(pays, r.Case)
	for i, e := range r.Events {
		if i > tr.inForce && e.CarriedForm() != nil {
			is := r.formAt(tr, i, today).describeRecipient(pays, r.Case)
			notes = append(notes, describeNewRecipient(was, is, calendar.DateOf(e.At))...)
			was = is
		}
	}

	paid := r.readSum(r.Events, tr)
	tr.made, tr.inForce = len(r.Events)-1, len(r.Events)-1
	if now := r.readSum(r.Events, tr); now.Fen != paid.Fen && !slices.ContainsFunc(now.Fields, today.Hides) {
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
func (r Reader) addActions(p *Payout) {
	if moved := r.Proposed; moved != nil && moved.Task == p.Task.ID && p.State == StateBefore(*moved) {
		p.Notes = append(p.Notes, "已登记"+moved.Name()+"，等待确认")
		return
	}

	payer, no := r.Viewer.PayerOf(p.Task)
	if no != nil || p.Task.Unfinished() {
		return
	}
	p.MayReturn, p.MayRepeat = p.State == payments.Paid, p.State == payments.Due
	if !p.MayRepeat {
		return
	}
	p.NeedsFile = r.NeedsVoucherFile(p.Task)

	stage, _ := r.Proc.Stage(p.Task.Stage)
	payment := money.NewPayment(r.Proc, hook.Intake{}, r.Events, stage, p.Task.Set, payer, nil)
	payment.Open = r.StagesAwaitingAnswer()
	for _, doubt := range DoubtsOfRepeat(payment) {
		p.Notes = append(p.Notes, doubt.Message+"，请核实；如仍付款，本提示将留档并告知上级")
	}
}

// divideAmongUnits returns a row for each unit that a task pays. listed is the form's list of them. A unit's answer
// that its money is missing counts as a return, and the task that follows pays that unit alone.
func (r Reader) divideAmongUnits(whole Payout, listed json.RawMessage) []Payout {
	t := whole.Task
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

	return slicex.Map(units, func(unit string) Payout {
		p := whole
		p.ID = IDPrefix + t.ID + "." + unit
		p.Payee, p.Notes = r.Who.Units()[unit].Name, nil

		next, _ := slicex.Find(receipts, func(o record.Task) bool { return o.Seq > t.Seq && o.Post().Unit == unit })
		if p.State == payments.Paid && next.Answer == procedure.Missing {
			p.State, p.ReturnedOn = payments.Returned, AnswerDay(next)
			p.Notes = []string{"收款单位答复未收到"}
		}
		return p
	})
}

// DoubtRefusedRecipient returns a doubt if the open task t pays a recipient whom the bank has refused. form is nil if
// the payer enters nothing, and happened is nil if he pays today.
func (r Reader) DoubtRefusedRecipient(
	ctx context.Context, t record.Task, form json.RawMessage, happened *procedure.Happened,
) (found procedure.Findings, _ error) {
	all, err := r.readTransfers(ctx)
	due, isDue := slicex.Find(all, func(tr taskTransfer) bool {
		return tr.Task.Unfinished() && tr.Task.Stage == t.Stage && tr.Task.Set == t.Set && tr.Task.Round == t.Round
	})
	if !isDue {
		return nil, err
	}

	if happened != nil { // the payer could not know of a return after the day of the payment
		all = slices.DeleteFunc(all, func(tr taskTransfer) bool { return tr.returnedOn.After(happened.Day) })
	}

	due.entered = form
	if returned, isRefused := r.findRefusal(due, all); isRefused {
		found.Doubt(money.CodeRefusedPayee, "", "此前的付款于%s被银行退回，%s",
			procedure.WithoutWeekdays(returned.returnedOn.Long()), recipientUnchanged)
	}
	return found, nil
}
