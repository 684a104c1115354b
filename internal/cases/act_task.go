package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// PrepareOnTask validates an action on a task and returns its command. Nothing is stored. Once the task is found, a
// refusal too comes with the case, the task and the input, so that the caller can save a draft.
func (s *Service) PrepareOnTask(ctx context.Context, id string, sent TaskAction) (Prepared, error) {
	loaded, task, err := s.LoadTask(ctx, id)
	if err != nil {
		return Prepared{}, err
	}

	request := newTaskRequest(s, loaded, task, sent)
	if err := request.loadForAction(ctx); err != nil {
		return request.prepared, err
	}

	// From here on the user acts in the post that the command names.
	request.beginCommand()
	ctx = request.loaded.contextWithActor(ctx, request.command.Actor)

	// A step relies on those before it, and the user is told of the first refusal.
	steps := []func(context.Context) error{
		request.authorize,
		request.checkBatch,
		request.takeOverFromAction,
		request.resolveTargets,
		request.checkArguments,
		request.planReceiverRights,
		request.addImpliedTargets,
		request.readChildForm,
		request.readAnswerForm,
		request.finishCommand,
	}
	for _, step := range steps {
		if err := step(ctx); err != nil {
			offered := func() []Action { return request.loaded.TaskActions(task) }
			return request.prepared, withOfferedChoices(err, offered)
		}
	}

	prepared := request.prepared
	return prepared, s.ValidateInput(ctx, prepared.action, prepared.Input, task.Case)
}

// taskRequest is an action on a task while PrepareOnTask validates it.
type taskRequest struct {
	service *Service
	loaded  Loaded
	task    record.Task
	sent    TaskAction

	command  procedure.Command // as far as it is built; finishCommand copies it to prepared
	prepared Prepared
}

// newTaskRequest returns a request that holds what the user has entered, and no command yet.
func newTaskRequest(s *Service, loaded Loaded, task record.Task, sent TaskAction) *taskRequest {
	entered := Input{
		Opinion:      sent.Opinion,
		Files:        sent.Files,
		Fields:       sent.Fields,
		secondPerson: sent.SecondPerson,
	}
	if loaded.takesForm(task) && loaded.HoldsTask(task) && sent.Action == procedure.ActAnswer {
		entered.form = sent.Form
	}

	return &taskRequest{
		service: s,
		loaded:  loaded,
		task:    task,
		sent:    sent,
		prepared: Prepared{
			Case:  loaded.Case,
			Task:  &task,
			Input: entered,
			Place: loaded.openTasksKey(),
		},
	}
}

// loadForAction reads what only one action depends on: the clocks for an extension, the superiors for an escalation.
func (r *taskRequest) loadForAction(ctx context.Context) error {
	var err error
	switch r.sent.Action {
	case procedure.ActExtend:
		r.loaded.deadlines, err = r.service.loadClocks(ctx, r.task.Case, r.task.Clock)
	case procedure.ActEscalate:
		r.loaded.superiors, err = r.service.loadSuperiors(ctx, r.loaded)
	}
	return err
}

// beginCommand copies the plain parameters into the command, and chooses the post in which the user acts.
func (r *taskRequest) beginCommand() {
	r.loaded = r.loaded.WithSnapshot()
	r.command = procedure.Command{
		Case:     r.task.Case,
		Action:   r.sent.Action,
		Task:     r.task.ID,
		Actor:    r.loaded.ActorForTask(r.task),
		Answer:   r.sent.Answer,
		ReturnTo: r.sent.ReturnTo,
		Mode:     r.sent.Mode,
		Removed:  r.sent.Removed,
		Days:     r.sent.Days,
		Join:     r.sent.Join,
		Seen:     r.sent.Seen,
	}
	r.command.Actor = r.loaded.chooseActor(r.command)
}

// authorize finds the action among those that the task offers, and refuses it unless the user may take it now.
func (r *taskRequest) authorize(ctx context.Context) error {
	if refusal := cmp.Or(r.loaded.checkSystemAction(r.command), r.loaded.Snapshot.May(r.command)); refusal != nil {
		return refusal
	}

	var err error
	r.loaded, err = r.loaded.withEarlierDay(r.task, r.sent.Answer, r.sent.Happened)
	if err != nil {
		return err
	}

	if r.loaded, err = r.service.withoutLaterExpiry(ctx, r.loaded, r.task); err != nil {
		return err
	}

	r.prepared.action, err = FindAction(r.loaded.TaskActions(r.task), r.sent.Action, r.sent.Answer)
	if err != nil {
		return err
	}
	action := r.prepared.action
	if action.refusal != nil {
		return action.refusal
	}

	if err := CheckUnusedParameters(action, r.sent); err != nil {
		return err
	}
	if err := r.service.checkDueStandard(ctx, r.loaded, r.task, r.command); err != nil {
		return err
	}
	return r.service.recheckApproval(ctx, r.task, r.command)
}

// takeOverFromAction fills in what comes from the offered action and not from the user: its default opinion (see
// opinionToRecord), the records that the answer covers (see procedure.Command.Covers), and whether it is public.
func (r *taskRequest) takeOverFromAction(context.Context) error {
	action := r.prepared.action
	r.prepared.Input.Opinion = action.opinionToRecord(r.sent.Opinion)
	r.command.Covers = action.covers
	r.command.Public = action.isEnclosed
	return nil
}

// resolveTargets puts the posts and people that the user has chosen into the command.
func (r *taskRequest) resolveTargets(ctx context.Context) error {
	action := r.prepared.action

	var err error
	r.command.Target, err = r.service.Target(ctx, action, r.sent.Target)
	if err != nil {
		return err
	}

	if action.Needs.To != nil {
		r.command.Level, err = r.service.unitLevel(ctx, r.command.Target.Unit)
		if err != nil {
			return err
		}
	}

	r.command.AlsoTo, err = r.service.resolveExtraTargets(ctx, r.loaded, r.task, r.command, action, r.sent.AlsoTo)
	return err
}

// checkArguments refuses parameters that do not fit the case, a target that cannot take the task, and a case that
// cannot be joined.
func (r *taskRequest) checkArguments(ctx context.Context) error {
	action := r.prepared.action

	if refusal := r.loaded.Snapshot.CheckArguments(r.command); refusal != nil {
		return refusal
	}
	if err := checkTargetLevel(action.Needs.To, r.command); err != nil {
		return err
	}
	if err := r.service.checkTarget(ctx, r.loaded, r.task, r.command); err != nil {
		return err
	}
	if err := r.service.checkStaffed(ctx, r.loaded, action, r.command.Target); err != nil {
		return err
	}
	return r.service.checkJoin(ctx, r.loaded, action, r.sent.Join)
}

// addImpliedTargets adds the recipients that the user does not choose: the superior to whom a task is escalated, and
// the other tasks of a stage that is urged as a whole.
func (r *taskRequest) addImpliedTargets(context.Context) error {
	superior := r.loaded.superiors[r.task.ID]
	if r.sent.Action == procedure.ActEscalate && superior.Unit != "" {
		r.command.Target = &superior
	}
	if r.sent.All {
		r.command.Others = r.loaded.otherTasksToUrge(r.task)
	}
	return nil
}

// readChildForm validates the form of an answer that opens another case. That form is the other case's application, so
// it is taken out of the request.
func (r *taskRequest) readChildForm(ctx context.Context) error {
	if r.prepared.action.Needs.Opens == "" {
		return nil
	}

	var err error
	r.prepared.Input.Fields, err = r.service.encodeChildForm(ctx, r.task, r.command.Actor, r.sent.Form)
	r.sent.Form = nil
	return err
}

// readAnswerForm validates what an answer changes in the application, and the fields that it asks to have corrected.
func (r *taskRequest) readAnswerForm(ctx context.Context) error {
	action := r.prepared.action
	entered := &r.prepared.Input

	answered, err := r.service.checkAnswerForm(ctx, r.loaded, r.task, action, r.sent.Form)
	if err != nil {
		return err
	}
	if err := checkRevised(action, answered); err != nil {
		return err
	}
	entered.Warnings = answered.warnings
	r.command.Amended = answered.amended

	if answered.amended != nil {
		entered.Persons = answered.check.Persons
		entered.Fields = answered.form // the record carries the application as it is from now on
		entered.FormAttachments, err = r.service.NewFormAttachments(ctx, r.loaded.Proc, r.task.Case, answered.form)
		if err != nil {
			return err
		}
	}

	if len(r.sent.Disputed) > 0 {
		entered.Fields, err = encodeDisputedFields(r.loaded, action, r.sent.Disputed)
	}
	return err
}

// finishCommand copies the command to prepared, and adds what the server knows about the answer: the two-person step,
// the effects of a correction that it confirms, its earlier day and the doubts about a payment.
func (r *taskRequest) finishCommand(ctx context.Context) error {
	prepared := &r.prepared
	prepared.Command = r.command
	prepared.twoPerson = r.loaded.twoPersonStepOf(r.task, r.command)

	if err := r.service.addReassessment(ctx, r.loaded, r.task, prepared); err != nil {
		return err
	}
	if err := r.service.addHeldFacts(ctx, r.loaded, r.task, prepared); err != nil {
		return err
	}
	if err := r.service.addEarlierDay(ctx, r.loaded, r.task, r.sent, prepared); err != nil {
		return err
	}

	return r.service.addPaymentDoubts(ctx, r.loaded, r.task, prepared)
}

// CheckUnusedParameters returns an error if the request has parameters that the action does not take.
func CheckUnusedParameters(action Action, sent TaskAction) error {
	switch {
	case len(action.Needs.ReturnTo) == 0 && (sent.ReturnTo != "" || sent.Mode != ""):
		return procedure.Invalidf("return.unexpected", "仅退回时需选择环节和方式。")
	case action.Action != procedure.ActRemoveSigner && sent.Removed != "":
		return procedure.Invalidf("signer.unexpected", "仅减签时需选择加签人。")
	case action.Action != procedure.ActAnswer && sent.Happened != nil:
		return ErrHappened("day", "仅办理时可填写实际办理日期。")
	case action.Action != procedure.ActUrge && sent.All:
		return procedure.Invalidf("all.unexpected", "仅催办可一次发送给本环节全部办理人。")
	case action.Action != procedure.ActExtend && sent.Days != 0:
		return procedure.Invalidf("extend.unexpected", "仅延期时需填写天数。")
	}
	return nil
}

// encodeDisputedFields validates the names of the form fields that must be corrected, and returns them as
// JSON for the command.
func encodeDisputedFields(loaded Loaded, o Action, fields []string) (json.RawMessage, error) {
	var schema struct {
		Properties map[string]json.RawMessage `json:"properties"`
	}
	if err := json.Unmarshal(loaded.Proc.Schema, &schema); err != nil {
		return nil, err
	}
	unknown := func(f string) bool { return schema.Properties[f] == nil }
	if !o.Needs.Disputed || slices.ContainsFunc(fields, unknown) {
		return nil, procedure.Invalidf("disputed.unexpected", "仅要求补正时可指定字段，且须为申请表中的字段。")
	}
	return json.Marshal(map[string][]string{"disputed": fields})
}
