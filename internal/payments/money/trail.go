// Package money reads from a case's events who has written each amount and payee, and who has approved it. It compares
// the versions of the form, so it does not matter by which action a value has reached the case.
package money

import (
	"cmp"
	"encoding/json"
	"maps"
	"math"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/slicex"
)

// Trail is what the events of a case say about its money.
type Trail struct {
	Authors   []Author   // of the values that stand
	Approvals []Approval // that stand, oldest first
	Advance   *Approval  // the answer with the first payment, if no other person had approved before it

	proc      procedure.Procedure
	onlyShown bool // a consent covers only the fields that its stage shows
	filer     procedure.Actor
	proposer  procedure.Actor // of the latest correction
	confirmed Approval        // the latest confirmation of a correction
	form      values
	written   map[string]int64        // by field, the event that has changed it last
	setters   map[string]Approval     // by amount, the consent that has set its value
	replaced  map[string]*payeeChange // by payee, since the day of the last payment
	advice    map[string]bool         // the tasks of added signers
	linked    map[string]Approval     // by the key of a linked case, what its completion would approve

	formerPayees map[string][]formerPayee // by field, oldest first

	events           []procedure.Event    // that it has followed
	dueSince         map[string]time.Time // by task, its opening or the confirmation of its last return
	transfers        map[string]transfer  // by task
	endField         string               // see followEnd
	endsPeriodically bool

	focus focus
	sets  map[string]procedure.Set // by task

	paidAt       int64             // the event of the last payment, or 0
	instalments  []instalment      // that were paid, oldest first
	firstWritten map[string]int64  // by field, the event that has filled it in
	titles       map[string]string // see titleOf
}

// Approval is a consent, with the amounts that it covers.
type Approval struct {
	procedure.Event
	procedure.Answered                  // zero if a linked case has approved
	Amounts            map[string]int64 // in fen, by field

	signed      map[string]int64 // Amounts at the time of the consent, before a formula has changed them
	payees      []string         // the payees that it covers and has not set itself
	coversMoney bool             // it covers an amount or, where none is entered, another person's filing
}

// moment returns the consent at the time when it was given, which may be before it was entered.
func (a Approval) moment() procedure.Moment {
	given := procedure.Moment{Event: a.Event, Typed: a.At}
	if a.Happened != nil {
		given.At = a.Happened.Time()
	}
	return given
}

// payeeChange is the replacement of a payee in or after an approval.
type payeeChange struct {
	by        procedure.Actor
	approvers []procedure.Actor
}

// formerPayee is a value that the answer with the number until has replaced, after an approval. A correction leaves
// none: it says that the value was wrong, and not that somebody else is paid.
type formerPayee struct {
	text  string
	until int64
}

type values map[string]json.RawMessage

// formAfter returns the form that is in force after some events.
func formAfter(events []procedure.Event) values {
	return valuesOf(procedure.FormBefore(events, math.MaxInt64))
}

func valuesOf(raw json.RawMessage) (form values) {
	_ = json.Unmarshal(raw, &form) // it is a stored form
	return form
}

func (v values) fen(field string) (amount int64) {
	_ = json.Unmarshal(v[field], &amount) // what is no number counts as 0
	return amount
}

func (v values) has(field string) bool {
	return !slices.Contains([]string{"", "null", `""`, "[]"}, string(v[field]))
}

func (v values) text(field string) (text string) {
	_ = json.Unmarshal(v[field], &text) // a table has no text
	return text
}

func (v values) meets(condition procedure.FieldValue) bool {
	return condition.Field != "" && v.text(condition.Field) == condition.Is
}

// EventTypes returns the types of the events that Read and the lists of payments need.
func EventTypes() []procedure.EventType {
	return []procedure.EventType{
		procedure.CaseStarted, procedure.TaskOpened, procedure.TaskAnswered, procedure.TaskReopened,
		procedure.CorrectionProposed, procedure.CaseCorrected, procedure.ChildOpened, procedure.ChildEnded,
		procedure.CaseMigrated, procedure.OpinionCorrected, procedure.WaitOpened,
	}
}

// Read follows the stored events of a case, as procedure.WithFiledForm returns them.
func Read(p procedure.Procedure, events []procedure.Event) *Trail {
	return readFocused(p, events, focus{}, false)
}

func readFocused(p procedure.Procedure, events []procedure.Event, on focus, onlyShown bool) *Trail {
	t := &Trail{
		focus:        on,
		sets:         map[string]procedure.Set{},
		proc:         p,
		onlyShown:    onlyShown,
		written:      map[string]int64{},
		firstWritten: map[string]int64{},
		setters:      map[string]Approval{},
		replaced:     map[string]*payeeChange{},
		formerPayees: map[string][]formerPayee{},
		dueSince:     map[string]time.Time{},
		transfers:    map[string]transfer{},
		advice:       map[string]bool{},
		linked:       map[string]Approval{},
	}
	for i, e := range events {
		t.events = events[:i+1]
		t.follow(e)
	}
	return t
}

func (t *Trail) follow(e procedure.Event) {
	switch e.Type {
	case procedure.CaseStarted:
		t.filer = e.Actor
		for _, field := range t.enter(e.Seq, e.Fields) {
			t.replaceAuthor(Author{By: e.Actor, Field: field, At: e.At})
		}
	case procedure.TaskOpened:
		opened := procedure.PayloadOf[procedure.Opened](e)
		t.advice[opened.Task] = opened.Added != ""
		t.sets[opened.Task] = opened.Set
		t.dueSince[opened.Task] = e.At
	case procedure.TaskAnswered:
		t.followAnswer(Approval{Event: e, Answered: procedure.PayloadOf[procedure.Answered](e)})
	case procedure.TaskReopened:
		task := procedure.PayloadOf[procedure.Tasked](e).Task
		t.Approvals = slices.DeleteFunc(t.Approvals, func(a Approval) bool { return a.Task == task })
		t.instalments = slices.DeleteFunc(t.instalments, func(i instalment) bool { return i.task == task })
	case procedure.CorrectionProposed:
		t.proposer = e.Actor
	case procedure.CaseCorrected:
		t.followCorrection(e)
	case procedure.OpinionCorrected:
		t.followCorrectedDay(procedure.PayloadOf[procedure.CorrectedOpinion](e))
	case procedure.CaseMigrated:
		t.followStandard(e)
	case procedure.ChildOpened, procedure.ChildEnded:
		t.followChild(e, procedure.PayloadOf[procedure.Child](e))
	}
}

// followCorrectedDay gives an approval or a first transfer the day that a correction names for it.
func (t *Trail) followCorrectedDay(corrected procedure.CorrectedOpinion) {
	if paid, hasPaid := t.transfers[corrected.Task]; hasPaid && paid.repeats == nil && corrected.Day != nil {
		paid.day = corrected.Day.Is
		t.transfers[corrected.Task] = paid
	}

	for i, a := range t.Approvals {
		if corrected.Day != nil && a.Seq == corrected.Answer {
			t.Approvals[i].Happened = &procedure.Happened{Day: corrected.Day.Is}
		}
	}
}

// followChild takes up a case that a definition opens. Its completion approves the amounts that stood
// when it was opened.
func (t *Trail) followChild(e procedure.Event, child procedure.Child) {
	isAddedByUser := child.Key == child.Case
	switch {
	case t.proc.Definition == "" || isAddedByUser:
	case e.Type == procedure.ChildOpened:
		t.linked[child.Key] = Approval{
			Event:       procedure.Event{Seq: e.Seq},
			Amounts:     t.currentAmounts(),
			coversMoney: true,
		}
	case child.Outcome != nil && child.Outcome.State == procedure.Completed:
		t.Approvals = append(t.Approvals, t.linked[child.Key])
		slices.SortStableFunc(t.Approvals, func(a, b Approval) int { return cmp.Compare(a.Seq, b.Seq) })
	}
}

// Approvers returns who has approved the money. A linked case is among them as the zero Actor.
func (t *Trail) Approvers() []procedure.Actor {
	return slicex.FilterMap(t.Approvals, func(a Approval) (procedure.Actor, bool) { return a.Actor, a.coversMoney })
}

func (t *Trail) currentAmounts() map[string]int64 {
	amounts := map[string]int64{}
	for _, field := range t.proc.Amounts {
		if fen := t.form.fen(field); fen > 0 {
			amounts[field] = fen
		}
	}
	return amounts
}

// sourcesOf returns the typed fields that make up a field: those from which it is computed, or else itself.
func (t *Trail) sourcesOf(field string) []string {
	if sources, isComputed := t.proc.AmountSources[field]; isComputed {
		return sources
	}
	return []string{field}
}

func (t *Trail) isWrittenSince(field string, seq int64) bool {
	return slices.ContainsFunc(t.sourcesOf(field), func(source string) bool { return t.written[source] >= seq })
}

// enter makes the form of the event seq the current one, and returns the typed money fields that it changes.
func (t *Trail) enter(seq int64, form json.RawMessage) (changed []string) {
	var next values
	if json.Unmarshal(form, &next) != nil { // the event has no form
		return nil
	}
	t.addOwnValues(next, form)

	for _, field := range t.proc.TypedMoney() {
		if (next.has(field) || t.form.has(field)) && !jsontree.IsSameJSON(t.form[field], next[field]) {
			changed = append(changed, field)
			t.written[field] = seq
			t.firstWritten[field] = cmp.Or(t.firstWritten[field], seq)
		}
	}

	t.form = next
	// An amount stays approved if only its formula has changed it, as when an allowance rises with age.
	for _, a := range t.Approvals {
		for field := range a.Amounts {
			if !t.isWrittenSince(field, a.Seq+1) {
				a.Amounts[field] = next.fen(field)
			}
		}
	}

	return changed
}

func (t *Trail) followAnswer(answer Approval) {
	if t.advice[answer.Task] {
		return
	}
	if answer.Stage == procedure.ConfirmationStage {
		t.confirmed = answer
		return
	}

	stage, _ := t.proc.Stage(answer.Stage)
	option, _ := stage.Option(answer.Answer)
	t.followEnd(answer, stage)
	if t.isOfOtherSet(stage, answer.Task) {
		t.followOtherSet(answer, stage, option)
		return
	}

	consents := option.IsConsent() && (!stage.IsAdvisory() || t.advisesMeeting(stage))
	if form := answer.CarriedForm(); form != nil {
		t.enterAnswer(answer.Event, stage, form, consents && !IsSamePerson(t.filer, answer.Actor))
	}
	if consents {
		t.approve(answer, stage)
	}
	if option.IsPayment() {
		t.followPayment(answer, stage)
	}
}

func (t *Trail) followPayment(answer Approval, stage procedure.Stage) {
	if t.paidAt == 0 && !HasOtherThan(t.Approvers(), answer.Actor) {
		t.Advance = &answer
	}
	t.instalments = append(t.instalments, t.instalmentsAt(stage, answer.Task)...)
	period := FindPeriod(t.proc, t.events, len(t.events)-1, stage, answer.Round)
	t.dueSince[answer.Task] = cmp.Or(period.Due, t.dueSince[answer.Task])
	t.noteTransfer(answer.Task, transfer{stage: stage.Name, day: calendar.DateOf(answer.moment().At)})
	t.paidAt = answer.Seq

	inForce := t.findLastInForce(t.transfers[answer.Task])
	maps.DeleteFunc(t.replaced, func(field string, _ *payeeChange) bool { return t.written[field] <= inForce })
}

// enterAnswer takes up the form of an answer. An approver who sets or lowers a value does not become its author. One
// who raises an amount or replaces a payee does.
func (t *Trail) enterAnswer(e procedure.Event, stage procedure.Stage, form json.RawMessage, approves bool) {
	before, writtenBefore := t.form, maps.Clone(t.written)
	changed := t.enter(e.Seq, form)
	for _, field := range t.proc.TypedMoney() {
		author := Author{By: e.Actor, Field: field, Stage: stage.Name, At: e.At}
		isChanged, isAsked := slices.Contains(changed, field), slices.Contains(stage.Asks, field)
		isRewritten := isChanged && writtenBefore[field] > 0
		rises, falls := t.compareAmounts(field, before)
		isRaised := isRewritten && rises && !t.isSetAt(stage, field)
		isReplaced := isRewritten && t.isSinglePayee(field)
		isRedirected := approves && isReplaced && !isAsked && !falls
		switch {
		case isChanged && stage.Adopts[field] != "":
			t.adopt(field, stage.Adopts[field])
			continue
		case !approves && isChanged:
			t.replaceAuthor(author)
		case !approves && isAsked && t.form.has(field), isRaised, isRedirected:
			t.addAuthor(author)
		}
		if (isReplaced && len(t.Approvals) > 0) || isRedirected {
			t.replaced[field] = &payeeChange{by: e.Actor}
			t.formerPayees[field] = append(t.formerPayees[field], formerPayee{before.text(field), e.Seq})
		}
	}
}

// adopt notes that a field has taken the value of another. Whoever has reported that value is its author, so the
// consent of the person who adopts it is that of a second person.
func (t *Trail) adopt(field, reported string) {
	for _, author := range slicex.Filter(t.Authors, func(a Author) bool { return a.Field == reported }) {
		author.Field = field
		t.replaceAuthor(author)
		if t.isSinglePayee(field) {
			t.replaced[field] = &payeeChange{by: author.By}
		}
	}
}

// compareAmounts reports whether an amount that a typed field makes up is higher than in an earlier form, and
// whether one is lower.
func (t *Trail) compareAmounts(field string, before values) (rises, falls bool) {
	for _, amount := range append([]string{field}, t.proc.Amounts...) {
		if slices.Contains(t.sourcesOf(amount), field) {
			rises = rises || t.form.fen(amount) > before.fen(amount)
			falls = falls || t.form.fen(amount) < before.fen(amount)
		}
	}
	return rises, falls
}

// isSetAt reports whether a stage is there to set a field: it asks for it, or it is the deciding meeting of a
// built-in procedure.
func (t *Trail) isSetAt(stage procedure.Stage, field string) bool {
	return slices.Contains(stage.Asks, field) || t.isDecidingMeeting(stage)
}

func (t *Trail) isDecidingMeeting(stage procedure.Stage) bool {
	return stage.Decides && t.proc.Definition == ""
}

// advisesMeeting reports whether a stage advises the deciding meeting of a built-in procedure. Its consent is a second
// person's check of the amount where the decision is none: an emergency is paid even if it is not admitted, and the
// payer may be the one who has recorded the decision.
func (t *Trail) advisesMeeting(stage procedure.Stage) bool {
	return stage.Advises && slices.ContainsFunc(t.proc.Stages, t.isDecidingMeeting)
}

// isSinglePayee reports whether a field is a payee, and no table that gains a row for each unit or period.
func (t *Trail) isSinglePayee(field string) bool {
	isTable := slices.ContainsFunc(t.proc.Tables, func(table procedure.Table) bool { return table.Name == field })
	return slices.Contains(t.proc.Payees, field) && !isTable
}

// approve adds a consent. It covers what it sets and what its stage reviews, except the values of which its
// giver is an author.
func (t *Trail) approve(a Approval, stage procedure.Stage) {
	sets := func(field string) bool { return t.isWrittenSince(field, a.Seq) && !IsSamePerson(t.filer, a.Actor) }
	covers := func(field string) bool {
		isShown := !t.onlyShown || slices.Contains(stage.Shows, field)
		return (sets(field) || (stage.IsReviewOf(field) && isShown)) && !t.hasWritten(a.Actor, field, stage)
	}
	a.Amounts = t.currentAmounts()
	maps.DeleteFunc(a.Amounts, func(field string, _ int64) bool { return !covers(field) })
	a.signed = maps.Clone(a.Amounts)
	a.payees = slicex.Filter(t.proc.Payees, func(field string) bool {
		return t.form.has(field) && covers(field) && !sets(field)
	})
	entered := slicex.Filter(slices.Concat(t.proc.Amounts, t.proc.MoneyInputs), t.form.has)

	a.coversMoney = slices.ContainsFunc(entered, covers) || (len(entered) == 0 && !IsSamePerson(t.filer, a.Actor))
	for field := range a.Amounts {
		if sets(field) {
			t.setters[field] = a
		}
	}

	for field, change := range t.replaced {
		if covers(field) {
			change.approvers = append(change.approvers, a.Actor)
		}
	}

	t.Approvals = slices.DeleteFunc(t.Approvals, func(o Approval) bool {
		return o.Stage == a.Stage && o.Round != a.Round
	})
	t.Approvals = append(t.Approvals, a)
}

// followCorrection takes up a correction. Its confirmation approves the new values of amounts that
// were approved before.
func (t *Trail) followCorrection(e procedure.Event) {
	made, _ := e.AsCorrected()
	if made.Transfer != nil {
		t.followTransfer(e, *made.Transfer)
	}

	author := Author{By: e.Actor, At: e.At, HasCorrected: true}
	if made.Proposal != 0 {
		author.By = t.proposer
	}

	for _, author.Field = range t.enter(e.Seq, e.CarriedForm()) {
		t.replaceAuthor(author)
		t.correctInstalment(author.Field)
		if change := t.replaced[author.Field]; change != nil && made.Proposal != 0 {
			change.approvers = []procedure.Actor{t.confirmed.Actor}
		}
	}

	confirmation, approved := t.confirmed, latestAmounts(t.Approvals)
	confirmation.Seq, confirmation.Amounts = e.Seq, t.currentAmounts()
	maps.DeleteFunc(confirmation.Amounts, func(field string, _ int64) bool {
		return approved[field] == 0 || !t.isWrittenSince(field, e.Seq)
	})

	if made.Proposal != 0 && len(confirmation.Amounts) > 0 {
		confirmation.coversMoney = true
		confirmation.signed = maps.Clone(confirmation.Amounts)
		t.Approvals = append(t.Approvals, confirmation)
	}
}

// latestAmounts returns each amount as the last of the approvals has it.
func latestAmounts(approvals []Approval) map[string]int64 {
	amounts := map[string]int64{}
	for _, a := range approvals {
		maps.Copy(amounts, a.Amounts)
	}
	return amounts
}
