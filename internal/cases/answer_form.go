package cases

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// CheckTaskForm validates the form being entered for a task: a supplement (补正), or a child case's
// form. It never writes.
func (s *Service) CheckTaskForm(
	ctx context.Context, task string, form json.RawMessage, happened *HappenedInput,
) (*hook.Check, error) {
	checked, err := s.loadTaskForCheck(ctx, task, form)
	if err != nil {
		return nil, err
	}

	loaded := checked.loaded
	t := checked.task
	form = checked.form
	if prefill := childPrefill(t); prefill != nil {
		child, check, err := s.checkChildForm(access.NewContext(ctx, loaded.Who), t, loaded.ActorForTask(t), form)
		loaded.Reading(ctx).noteTaken(*prefill, child)
		return &check, err
	}
	if !loaded.takesForm(t) {
		return nil, errUnexpectedForm
	}
	if loaded, err = loaded.withEarlierDay(t, procedure.NoAnswer, happened); err != nil {
		return nil, err
	}

	c, err := s.checkFormOfTask(ctx, loaded, t, form)
	if err != nil {
		return nil, err
	}
	c.check.Findings = dropOthersWarnings(c.check.Findings, loaded.Proc, t.Stage, s.Intakes[t.Kind].WarnsOnly)

	aboutClerks, err := s.describeClerksOfAnswer(ctx, loaded, t, c.form)
	if err != nil {
		return nil, err
	}
	lapsing, err := s.warnOfClerksAsParties(ctx, loaded, c.form)
	if err != nil {
		return nil, err
	}
	c.check.Findings = append(c.check.Findings, slices.Concat(aboutClerks, lapsing)...)

	stage, _ := loaded.Proc.Stage(t.Stage)
	isMoney := func(field string) bool { return slices.Contains(loaded.Proc.TypedMoney(), field) }
	if slices.ContainsFunc(slices.Concat(stage.Asks, stage.Writes), isMoney) {
		// the payer enters the amount or the payee himself
		payment, err := s.describePayment(ctx, loaded, t.Stage, t.Set, c.form)
		c.check.Findings = append(c.check.Findings, payment...)
		return &c.check, err
	}

	return &c.check, nil
}

// checkedTask is a task with the form that is being entered for it.
type checkedTask struct {
	loaded Loaded
	task   record.Task
	form   json.RawMessage
	hidden []string // the fields that an assistant may not read
}

// loadTaskForCheck loads a task for its holder, or for an assistant in the holder's name. An assistant's form gets back
// the fields that are hidden from him.
func (s *Service) loadTaskForCheck(ctx context.Context, task string, form json.RawMessage) (checkedTask, error) {
	loaded, t, err := s.LoadTask(ctx, task)
	if err != nil {
		return checkedTask{}, err
	}

	var hidden []string
	if signer := loaded.signerForTask(t); signer != nil {
		if form, hidden, err = s.restoreHiddenFields(ctx, loaded, t, form); err != nil {
			return checkedTask{}, err
		}
		loaded.Who = signer
	}

	if no := loaded.RequireHolder(t); no != nil {
		return checkedTask{}, no
	}
	return checkedTask{loaded: loaded, task: t, form: form, hidden: hidden}, nil
}

var errUnexpectedForm = procedure.Invalidf("form.unexpected", "仅申请单位可在补正时更改申请表。")

// takesForm reports whether the holder of a task answers it by filling in or editing the case's form.
func (loaded Loaded) takesForm(t record.Task) bool {
	stage, _ := loaded.Proc.Stage(t.Stage)
	return stage.EditsForm && t.IsDeciding()
}

// requestsSupplement reports whether an answer sends the form to another seat for a supplement (补正).
func (loaded Loaded) requestsSupplement(t record.Task, o procedure.Option) bool {
	here, _ := loaded.Proc.Stage(t.Stage)
	return t.IsDeciding() && o.Opinion && slices.ContainsFunc(o.Then, func(name string) bool {
		stage, _ := loaded.Proc.Stage(name)
		return stage.EditsForm && !stage.Revises() && !stage.Decides && stage.Seat != here.Seat
	})
}

// LoadFilingView returns a case's form with its layout, versions, attachments and warnings. Hidden fields are still
// included: see FilterFiling.
func (s *Service) LoadFilingView(ctx context.Context, loaded Loaded) (FilingView, error) {
	filing, err := s.Reader.CaseFiling(ctx, loaded.Case.Number)
	if err != nil {
		return FilingView{}, err
	}

	stage := ""
	if i := slices.IndexFunc(loaded.Tasks, loaded.canFillForm); i >= 0 {
		stage = loaded.Tasks[i].Stage
	}
	layout, err := loaded.Proc.Layout(stage)
	if err != nil {
		return FilingView{}, err
	}

	warnings, err := s.loadWarnings(ctx, loaded, filing)
	if err != nil {
		return FilingView{}, err
	}
	attached, err := s.LoadAttachments(ctx, filing.Attachments)

	return FilingView{
		Form:        filing.Form,
		Schema:      loaded.Proc.Schema,
		UI:          layout,
		FormHash:    filing.FormHash,
		Attachments: attached,
		Versions:    filing.Versions,
		Warnings:    warnings,
	}, err
}

// canFillForm reports whether a task is open, takes a form and is held by the user.
func (loaded Loaded) canFillForm(t record.Task) bool {
	return t.Unfinished() && loaded.takesForm(t) && loaded.HoldsTask(t)
}

// answerForm is the form of a case as an answer would leave it.
type answerForm struct {
	form     json.RawMessage
	check    hook.Check
	warnings []procedure.Finding // to store: all if it changes the whole application, otherwise the doubts
	amended  *procedure.Amended  // the change for the workflow; nil if nothing changed or the check blocks
}

// applyAnswerForm applies the form of an answer to the stored one. Hidden fields keep their stored values, so the user
// neither clears them by omitting them, nor learns from a refusal whether a guess was right.
func (loaded Loaded) applyAnswerForm(t record.Task, stored, sent json.RawMessage) (procedure.Written, error) {
	current, sent := loaded.Proc.Focus(t.Stage, t.Set, stored, sent)
	hidden, err := loaded.HiddenFields()
	if err != nil {
		return procedure.Written{}, err
	}
	if sent, err = copyFields(current, sent, hidden); err != nil {
		return procedure.Written{}, err
	}
	return loaded.Proc.Write(t.Stage, current, RestoreNames(current, sent, loaded.Withheld.Names))
}

// formEditing is what every check of a task's form starts from.
type formEditing struct {
	loaded Loaded
	task   record.Task
	intake hook.Intake
	stored json.RawMessage
}

func (s *Service) loadFormEditing(ctx context.Context, loaded Loaded, task record.Task) (formEditing, error) {
	intake, err := s.findIntakeAt(ctx, loaded, task.Stage)
	if err != nil {
		return formEditing{}, err
	}

	stored, err := s.Reader.CaseForm(ctx, loaded.Case.Number)
	return formEditing{loaded: loaded, task: task, intake: intake, stored: stored}, err
}

// checkEditedForm applies sent to the stored form and validates the result. A blocking finding is no error:
// it clears check.OK.
func (s *Service) checkEditedForm(
	ctx context.Context, loaded Loaded, task record.Task, sent json.RawMessage,
) (answerForm, error) {
	editing, err := s.loadFormEditing(ctx, loaded, task)
	if err != nil {
		return answerForm{}, err
	}

	c, err := s.validateEdit(ctx, editing, sent)
	if err != nil || c.amended == nil {
		return c, err
	}
	return editing.completeAmendment(ctx, c)
}

// validateEdit is checkEditedForm without what only an accepted answer needs: see completeAmendment.
func (s *Service) validateEdit(ctx context.Context, editing formEditing, sent json.RawMessage) (answerForm, error) {
	loaded, task := editing.loaded, editing.task
	intake, stored := editing.intake, editing.stored
	written, err := loaded.applyAnswerForm(task, stored, sent)
	if err != nil {
		return answerForm{}, err
	}

	units, err := s.Access.Units(ctx)
	if err != nil {
		return answerForm{}, err
	}

	if isResent := s.ExtensionOf(loaded.Proc).IsResent; isResent != nil {
		reached := slicex.Map(loaded.Tasks, func(t record.Task) string { return t.Stage })
		written.Refused = slices.DeleteFunc(written.Refused, func(f procedure.Finding) bool {
			return isResent(loaded.Proc.Kind, f, reached, stored, sent)
		})
	}

	if complete := s.ExtensionOf(loaded.Proc).Complete; complete != nil {
		var found []procedure.Finding
		if written.Form, found, err = complete(ctx, loaded.Case, task, written.Form); err != nil {
			return answerForm{}, err
		}
		written.Refused = append(written.Refused, found...)
	}

	c, who := answerForm{form: written.Form}, loaded.formFiler(task)
	check, err := intake.Check(ctx, c.form, who, loaded.actTime())
	check.Findings = WithUnitFindings(loaded.MaskNames(check.Findings, stored), c.form, who.Actor, units, false)
	if c.check, err = mergeFindings(check, err, written.Refused); err != nil {
		return answerForm{}, err
	}
	if c.check.Findings, err = s.dropRecordedIrregular(ctx, loaded, task, c.check.Findings); err != nil {
		return answerForm{}, err
	}

	stage, _ := loaded.Proc.Stage(task.Stage)
	unchanged := !written.Changed && len(stage.Asks) == 0 && !stage.Recomputes
	if unchanged && len(written.Refused) == 0 && stage.Amends != nil && len(stage.Writes) > 0 {
		c.check.Findings = append(c.check.Findings, procedure.Finding{
			Level:   procedure.Block,
			Code:    "amend.unchanged",
			Field:   loaded.Proc.Writable(stage.Name)[0],
			Message: "尚未更改任何内容。无需变更的，请选择不再变更。",
		})
	}

	c.warnings = FilterDoubts(c.check.Findings)
	c.check.OK = !slices.ContainsFunc(c.check.Findings, IsBlocking)
	if unchanged || !c.check.OK {
		return c, nil
	}
	if c.form, err = WithDerivedFields(c.form, check.Derived); err != nil {
		return answerForm{}, err
	}

	focused, _ := loaded.Proc.Focus(task.Stage, task.Set, stored, stored)
	broken, err := s.Assessor.FindBrokenRules(ctx, loaded, intake, task, focused, c.form)
	if err != nil || len(broken) > 0 {
		c.check.Findings, c.check.OK = append(c.check.Findings, broken...), false
		return c, err
	}

	if stage.RewritesApplication() {
		c.warnings = warningsToStore(loaded.Proc, c.check.Findings)
	}
	c.amended = &procedure.Amended{Base: loaded.Case.Seq, Filled: written.Filled}
	return c, nil
}

// completeAmendment adds the title and the facts that follow from a valid change of the form.
func (e formEditing) completeAmendment(ctx context.Context, c answerForm) (answerForm, error) {
	proc := e.loaded.Proc
	renewed, title, err := e.intake.File(ctx, c.form, e.loaded.formFiler(e.task), e.loaded.actTime())
	c.amended.Title = title
	c.amended.Urgency = renewed.Urgency
	c.amended.Facts = renewed.Facts

	c.form, c.amended.Part = proc.Unfocus(e.task.Stage, e.task.Set, e.stored, c.form)
	changed := proc.ChangedFields(e.stored, c.form)
	c.amended.Clerical = len(changed) == 0 || e.intake.Corrections.AreClerical(changed)
	if stage, _ := proc.Stage(e.task.Stage); stage.Revises() {
		c.amended.KeptFrom = renewed.KeptFrom
	}

	return c, err
}

// WithDerivedFields returns the form with the fields that its intake has computed. A nil value removes its field.
func WithDerivedFields(form json.RawMessage, derived map[string]any) (json.RawMessage, error) {
	if len(derived) == 0 {
		return form, nil
	}

	var fields map[string]json.RawMessage
	err := json.Unmarshal(form, &fields)
	if err != nil {
		return nil, err
	}

	for name, value := range derived {
		if value == nil {
			delete(fields, name)
		} else if fields[name], err = json.Marshal(value); err != nil {
			return nil, err
		}
	}

	return json.Marshal(fields)
}

// formFiler returns the filer in whose name a form is edited: the unit that filed the case, even if
// another holds the task.
func (loaded Loaded) formFiler(t record.Task) procedure.Filer {
	by, _ := loaded.Who.ActorFor(t.Holder, loaded.Case.Kind)
	who := loaded.FilerOfTask(t, by)
	if loaded.happened != nil {
		who.Typed = loaded.Now
	}
	return who
}

// FilerOfTask is formFiler for the answer of by.
func (loaded Loaded) FilerOfTask(t record.Task, by procedure.Actor) procedure.Filer {
	stage, _ := loaded.Proc.Stage(t.Stage)
	by.Unit, by.Role = loaded.Case.Unit, stage.Seat.Role
	return procedure.Filer{
		Actor:     by,
		District:  loaded.Case.District,
		Rules:     loaded.Filed,
		Case:      loaded.Case.Number,
		Filed:     loaded.Case.StartedAt,
		Stage:     t.Stage,
		Opened:    loaded.stageReachedAt(t),
		Applicant: loaded.Case.Filer(),
	}
}

// stageReachedAt returns when the case reached a task's stage. Consecutive rounds of the stage, as after a mistyped
// count, count as one.
func (loaded Loaded) stageReachedAt(t record.Task) time.Time {
	first := t
	for _, o := range slices.Backward(
		loaded.Tasks[:max(slices.IndexFunc(loaded.Tasks, func(o record.Task) bool { return o.ID == t.ID }), 0)],
	) {
		if o.Lane != t.Lane {
			continue
		}
		if o.Stage != t.Stage || o.Subject != t.Subject {
			break
		}
		first = o
	}

	if !first.Reached.IsZero() {
		return procedure.Happened{Day: first.Reached}.Time()
	}
	return first.OpenedAt
}

// checkAnswerForm validates the form sent with the answer o, and returns it as edited. It refuses a form that is
// unexpected or has a blocking finding. An absent form is one in which nothing was entered.
func (s *Service) checkAnswerForm(
	ctx context.Context, loaded Loaded, t record.Task, o Action, form json.RawMessage,
) (_ answerForm, err error) {
	isAbsent := len(form) == 0 || bytes.Equal(form, []byte("null"))
	stage, _ := loaded.Proc.Stage(t.Stage)
	declared, _ := stage.Option(o.Answer)
	fillsFields := len(stage.Asks) > 0 || stage.Recomputes || len(stage.Adopts) > 0 || declared.NeedsChange ||
		(stage.Amends != nil && len(stage.Writes) > 0)

	switch {
	case isAbsent && o.Needs.Form && fillsFields:
		if form, err = s.loadUntouchedForm(ctx, loaded, t); err != nil {
			return answerForm{}, err
		}
	case isAbsent:
		doubts, err := s.checkStoredForm(ctx, loaded, t, o)
		return answerForm{warnings: doubts}, err
	case !o.Needs.Form:
		return answerForm{}, errUnexpectedForm
	}

	form, err = s.limitPlainConsent(ctx, loaded, t, o, form)
	if err != nil {
		return answerForm{}, err
	}

	c, err := s.checkFormOfTask(ctx, loaded, t, form)
	if why, isRefused := c.check.Refuses[o.Answer]; isRefused && err == nil {
		return c, BlockedFilingError(hook.Check{Findings: []procedure.Finding{why}})
	}
	if err == nil && !c.check.OK {
		err = cmp.Or(loaded.refusalMatchingFinding(t, c.check), BlockedFilingError(c.check))
	}
	if err == nil && declared.NeedsChange && c.amended == nil {
		err = procedure.Invalidf("amend.unchanged", "各项内容均与现有的相同，不能答复「%s」。无需变更的，请选择其他答复。",
			declared.Label)
	}
	return c, err
}

// loadUntouchedForm returns the form of a task as it is shown before anything is entered: the stored one, without the
// fields that its stage asks anew in each round.
func (s *Service) loadUntouchedForm(ctx context.Context, loaded Loaded, t record.Task) (json.RawMessage, error) {
	stored, err := s.Reader.CaseForm(ctx, loaded.Case.Number)
	if err != nil {
		return nil, err
	}

	form, _ := loaded.Proc.Focus(t.Stage, t.Set, stored, stored)
	if stage, _ := loaded.Proc.Stage(t.Stage); stage.Anew {
		return copyFields(json.RawMessage("{}"), form, stage.Asks)
	}
	return form, nil
}

// limitPlainConsent returns the form that the answer o submits. A plain consent at a deciding stage of a built-in
// procedure accepts the application as it is: it may fill in the fields that the stage asks for, and is refused if
// it changes another.
func (s *Service) limitPlainConsent(
	ctx context.Context, loaded Loaded, t record.Task, o Action, sent json.RawMessage,
) (json.RawMessage, error) {
	stage, _ := loaded.Proc.Stage(t.Stage)
	var fields map[string]json.RawMessage
	if !stage.Decides || o.Answer != procedure.Agree || loaded.Proc.Definition != "" ||
		json.Unmarshal(sent, &fields) != nil {
		return sent, nil
	}

	stored, err := s.Reader.CaseForm(ctx, loaded.Case.Number)
	if err != nil {
		return nil, err
	}
	others := slices.DeleteFunc(slices.Collect(maps.Keys(fields)), func(f string) bool {
		return slices.Contains(stage.Asks, f)
	})
	application, err := copyFields(sent, stored, others)
	if err != nil {
		return nil, err
	}

	w, err := loaded.applyAnswerForm(t, stored, application)
	if err != nil {
		return nil, err
	}
	if w.Changed || len(w.Refused) > 0 {
		return nil, procedure.Invalidf("form.unexpected", "选择「%s」时，不能更改申请的内容。", o.Label)
	}

	return copyFields(sent, stored, stage.Asks)
}

// refusalMatchingFinding searches t's refused actions for a refusal with the same code as a blocking finding in check,
// and returns it, so that one cause always gets the same message. It returns nil if there is none, or if the stage's
// Decides is false.
func (loaded Loaded) refusalMatchingFinding(t record.Task, check hook.Check) error {
	if stage, _ := loaded.Proc.Stage(t.Stage); !stage.Decides {
		return nil
	}
	for _, other := range loaded.TaskActions(t) {
		sameCause := func(f procedure.Finding) bool { return IsBlocking(f) && f.Code == other.refusal.Code }
		if other.refusal != nil && slices.ContainsFunc(check.Findings, sameCause) {
			return other.refusal
		}
	}
	return nil
}

// checkStoredForm validates the stored form for an answer without one, so that omitting it bypasses no check, and
// returns the warnings to store. It checks only stages of built-in procedures that write some fields but not the
// whole application. A blocking finding is an error; in a stage with Decides set, only if an action of t is refused
// with the same code.
func (s *Service) checkStoredForm(
	ctx context.Context, loaded Loaded, t record.Task, o Action,
) ([]procedure.Finding, error) {
	stage, _ := loaded.Proc.Stage(t.Stage)
	if !o.Needs.Form || len(stage.Writes) == 0 || slices.Contains(stage.Writes, procedure.Application) ||
		loaded.Proc.Definition != "" {
		return nil, nil
	}

	current, err := s.Reader.CaseForm(ctx, loaded.Case.Number)
	if err != nil {
		return nil, err
	}
	c, err := s.checkFormOfTask(ctx, loaded, t, current)
	if err != nil || c.check.OK {
		return c.warnings, err
	}
	if stage.Decides { // it accepts the application as it was filed
		return nil, loaded.refusalMatchingFinding(t, c.check)
	}

	return nil, BlockedFilingError(c.check)
}
