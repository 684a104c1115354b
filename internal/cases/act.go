package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// input is what a user entered with an action. It stays in the database and never passes through the engine.
type input struct {
	Opinion         string
	lateReason      string // why an answer with an earlier day is typed late
	secondPerson    string // see record.Command
	files           []string
	formAttachments []procedure.Paper // attachments that are new in the form's fields
	persons         []procedure.PersonSeen
	warnings        []procedure.Finding               // stored with the command
	toldOfPayment   []procedure.Holder                // see record.Command
	noticeTexts     map[string]procedure.NoticeRecord // of a correction
	opinions        map[int64]string                  // of a correction: see record.Command
	fields          json.RawMessage
	form            json.RawMessage // as typed; stored only in a draft
	assessed        bool            // fields is the whole form of a correction, which the user may not read
}

// Prepared is a validated action with the command to store for it.
type Prepared struct {
	Case    record.Case
	Task    *record.Task // nil for an action on the case
	action  Action
	Command procedure.Command
	Input   input
	// Place holds the ids of the open tasks, and so changes when the case moves on: see Loaded.openTasksKey.
	Place     string
	twoPerson twoPersonStep
}

// ActOnTask validates an action on the task id, stores it and sends it to the workflow. See attemptOnTask for its other effects.
func (s *Service) ActOnTask(ctx context.Context, call idempotency.Call, id string, action TaskAction) (*ActionResult, error) {
	return procedure.WithClaims(ctx, s.Reader, func(ctx context.Context) (*ActionResult, error) {
		return s.attemptOnTask(ctx, call, id, action)
	})
}

// attemptOnTask validates an action on a task, checks the two-person rule, and stores and sends the command. A refusal may save the input
// as a draft. Success marks the assistant's preparation as submitted and, for an answer with a form, deletes the user's draft.
func (s *Service) attemptOnTask(ctx context.Context, call idempotency.Call, id string, action TaskAction) (*ActionResult, error) {
	a, err := s.PrepareOnTask(ctx, id, action)
	if err != nil {
		return s.refuseOrReplay(ctx, call, a, err)
	}
	shared, err := s.Access.CheckStep(ctx, a.twoPerson.step, a.twoPerson.earlier...)
	if err != nil {
		return s.refuseOrReplay(ctx, call, a, err)
	}
	var prepared record.Preparation
	if action.Preparation != nil {
		if prepared, err = s.creditPreparer(ctx, &a.Command, *action.Preparation); err != nil {
			return s.refuseOrReplay(ctx, call, a, err)
		}
	}
	out, err := s.storeAndDeliver(ctx, call, a.Case, a.Task, a.Command, a.Input)
	if err != nil {
		return nil, err
	}
	if action.Preparation != nil {
		s.markSubmitted(ctx, prepared, a.Case.Number)
	}
	if out.State == record.CommandDone && a.Command.Action == procedure.ActAnswer && len(a.Input.form) > 0 {
		s.dropDraft(ctx, record.OpinionDraftID(access.From(ctx).User.ID, a.Task.ID))
	}
	return out, s.Access.MarkStep(context.WithoutCancel(ctx), a.twoPerson.step, shared) // also if the client has gone
}

// PrepareOnTask validates an action on a task and returns its command. Nothing is stored.
func (s *Service) PrepareOnTask(ctx context.Context, id string, b TaskAction) (Prepared, error) {
	w := input{Opinion: b.Opinion, files: b.Files, fields: b.Fields, secondPerson: b.SecondPerson}
	m, t, err := s.loadTask(ctx, id)
	if err != nil {
		return Prepared{}, err
	}
	if m.takesForm(t) && m.holdsTask(t) && b.Action == procedure.ActAnswer {
		w.form = b.Form
	}
	a := Prepared{Case: m.Case, Task: &t, Input: w, Place: m.openTasksKey()}
	if b.Action == procedure.ActExtend { // only this depends on the clocks
		if m.deadlines, err = s.loadTaskDeadlines(ctx, t); err != nil {
			return a, err
		}
	}
	if b.Action == procedure.ActEscalate {
		if m.superiors, err = s.loadSuperiors(ctx, m); err != nil {
			return a, err
		}
	}
	m = m.withSnapshot()
	c := procedure.Command{Case: t.Case, Action: b.Action, Task: t.ID, Actor: m.actorForTask(t), Answer: b.Answer,
		ReturnTo: b.ReturnTo, Mode: b.Mode, Removed: b.Removed, Days: b.Days, Join: b.Join, Public: b.Public}
	c.Actor = m.chooseActor(c)
	ctx = m.contextWithActor(ctx, c.Actor)
	if no := cmp.Or(m.checkSystemAction(c), m.snapshot.May(c)); no != nil {
		return a, no
	}
	if m, err = m.withEarlierDay(t, b.Answer, b.Happened); err != nil {
		return a, err
	}
	if a.action, err = FindAction(m.TaskActions(t), b.Action, b.Answer); err != nil {
		return a, err
	}
	if a.action.refusal != nil {
		return a, a.action.refusal
	}
	if err := CheckUnusedParameters(a.action, b); err != nil {
		return a, err
	}
	if err := s.checkDueStandard(ctx, m, t, c); err != nil {
		return a, err
	}
	if err := s.recheckApproval(ctx, t, c); err != nil {
		return a, err
	}
	a.Input.Opinion, c.Covers = a.action.opinionToRecord(w.Opinion), a.action.covers
	if c.Target, err = s.Target(ctx, a.action, b.Target); err != nil {
		return a, err
	}
	if a.action.Needs.To != nil {
		if c.Level, err = s.unitLevel(ctx, c.Target.Unit); err != nil {
			return a, err
		}
	}
	if c.AlsoTo, err = s.resolveExtraTargets(ctx, m, t, c, a.action, b.AlsoTo); err != nil {
		return a, err
	}
	if no := m.snapshot.CheckArguments(c); no != nil {
		return a, no
	}
	if err := checkTargetLevel(a.action.Needs.To, c); err != nil {
		return a, err
	}
	if err := s.checkTarget(ctx, m, t, c); err != nil {
		return a, err
	}
	if err := s.checkStaffed(ctx, m, a.action, c.Target); err != nil {
		return a, err
	}
	if err := s.checkJoin(ctx, m, a.action, b.Join); err != nil {
		return a, err
	}
	if superior := m.superiors[t.ID]; b.Action == procedure.ActEscalate && superior.Unit != "" {
		c.Target = &superior
	}
	if b.All {
		c.Others = m.otherTasksToUrge(t)
	}
	if a.action.Needs.Opens != "" {
		if a.Input.fields, err = s.encodeChildForm(ctx, t, c.Actor, b.Form); err != nil {
			return a, err
		}
		b.Form = nil
	}
	corrected, err := s.checkAnswerForm(ctx, m, t, a.action, b.Form)
	if err = cmp.Or(err, checkRevised(a.action, corrected)); err != nil {
		return a, err
	}
	a.Input.warnings = corrected.warnings
	if c.Amended = corrected.amended; c.Amended != nil {
		a.Input.persons = corrected.check.Persons
		a.Input.fields = corrected.form // the record carries the application as it is from now on
		if a.Input.formAttachments, err = s.NewFormAttachments(ctx, m.proc, t.Case, corrected.form); err != nil {
			return a, err
		}
	}
	if len(b.Disputed) > 0 {
		if a.Input.fields, err = encodeDisputedFields(m, a.action, b.Disputed); err != nil {
			return a, err
		}
	}
	a.Command, a.twoPerson = c, m.twoPersonStepOf(t, c)
	if err := s.addReassessment(ctx, m, t, &a); err != nil {
		return a, err
	}
	if err := s.addHeldFacts(ctx, m, t, &a); err != nil {
		return a, err
	}
	if err := s.addEarlierDay(ctx, m, t, b, &a); err != nil {
		return a, err
	}
	m.waiveOpinionForDoubt(t, &a)
	if err := s.addPaymentDoubts(ctx, m, t, &a); err != nil {
		return a, err
	}
	return a, s.validateInput(ctx, a.action, a.Input, t.Case)
}

// encodeDisputedFields validates the names of the form fields that must be corrected, and returns them as JSON for the command.
func encodeDisputedFields(m Loaded, o Action, fields []string) (json.RawMessage, error) {
	var schema struct {
		Properties map[string]json.RawMessage `json:"properties"`
	}
	if err := json.Unmarshal(m.proc.Schema, &schema); err != nil {
		return nil, err
	}
	unknown := func(f string) bool { return schema.Properties[f] == nil }
	if !o.Needs.Disputed || slices.ContainsFunc(fields, unknown) {
		return nil, procedure.Invalidf("disputed.unexpected", "只有要求补正时才能指出栏目，而且须是申请表里有的栏目。")
	}
	return json.Marshal(map[string][]string{"disputed": fields})
}

// ActOnCase checks an action on the whole case, stores it and sends it to the workflow. Before a termination it calls prove to
// re-authenticate the user.
func (s *Service) ActOnCase(ctx context.Context, call idempotency.Call, number string, action CaseAction, prove func(context.Context) error) (*ActionResult, error) {
	if action.Action == procedure.ActUrge {
		return s.urgeCase(ctx, call, number, action)
	}
	a, err := s.PrepareOnCase(ctx, number, action)
	if err == nil && a.Command.Action == procedure.ActTerminate {
		err = prove(ctx)
	}
	if err != nil {
		return s.refuseOrReplay(ctx, call, a, err)
	}
	return s.storeAndDeliver(ctx, call, a.Case, nil, a.Command, a.Input)
}

// PrepareOnCase validates an action on a case and returns its command. Nothing is stored.
func (s *Service) PrepareOnCase(ctx context.Context, number string, b CaseAction) (Prepared, error) {
	w := input{Opinion: b.Opinion, files: b.Files, secondPerson: b.SecondPerson}
	m, err := s.Load(ctx, number)
	if err != nil {
		return Prepared{}, err
	}
	a := Prepared{Case: m.Case, Input: w, Place: m.openTasksKey()}
	switch {
	case b.Action == procedure.ActAmend:
		a.action, err = m.findAmendmentAction(b.Stage)
	case b.Stage != "":
		err = procedure.Invalidf("stage.unexpected", "只有提出变更才需要选择变更事项。")
	default:
		a.action, err = FindAction(m.CaseActions(), b.Action, "")
	}
	if err != nil {
		return a, err
	}
	if a.action.refusal != nil {
		return a, a.action.refusal
	}
	m = m.withSnapshot()
	c := procedure.Command{Case: m.Case.Number, Action: b.Action, Actor: m.who.Actor(), Ground: b.Ground}
	switch b.Action {
	case procedure.ActWithdraw:
		c.Actor, _ = m.applicantActor()
	case procedure.ActAmend:
		c.Actor, c.Stage = m.amendmentActor(b.Stage), b.Stage
	default:
		c.Actor = m.chooseActor(c)
	}
	ctx = m.contextWithActor(ctx, c.Actor)
	if b.Ground != "" && len(a.action.Needs.Ground) == 0 {
		return a, procedure.Invalidf("ground.unexpected", "只有暂停计时才需要选择事由。")
	}
	if c.Notice, c.Days, err = m.noticeToRepublish(a.action, b.Notice, b.Days); err != nil {
		return a, err
	}
	if c.Target, err = s.Target(ctx, a.action, b.Target); err != nil {
		return a, err
	}
	if b.Action == procedure.ActCopy && !a.action.Needs.Target {
		c.Target = m.currentHolder()
	}
	if no := m.snapshot.CheckArguments(c); no != nil {
		return a, no
	}
	a.Command = c
	return a, s.validateInput(ctx, a.action, w, m.Case.Number)
}

// ReadCopy marks a copy as read (已阅). The id of a copy has the form number.seq, like that of a task.
func (s *Service) ReadCopy(ctx context.Context, call idempotency.Call, id string) (*ActionResult, error) {
	if out, err := s.replayStoredCommand(ctx, call); out != nil || err != nil {
		return out, err
	}
	i := strings.LastIndexByte(id, '.')
	if i < 0 {
		return nil, procedure.ErrNotFound
	}
	copies, err := s.Reader.CaseCopies(ctx, id[:i])
	if err != nil {
		return nil, err
	}
	n := slices.IndexFunc(copies, func(c record.Copy) bool { return c.ID == id })
	if n < 0 {
		return nil, procedure.ErrNotFound
	}
	// The recipient of a copy may see that case, whatever its district.
	kase, err := s.Reader.Case(ctx, access.Everything, id[:i])
	if err != nil {
		return nil, err
	}
	who, err := s.Access.ForCase(ctx, access.From(ctx), kase.Number)
	if err != nil {
		return nil, err
	}
	actor, ok := who.ReaderFor(copies[n].To, kase.Kind)
	if !ok {
		return nil, procedure.ErrNotFound
	}
	if copies[n].ReadAt != nil {
		return s.refuseOrReplay(ctx, call, Prepared{}, procedure.Conflictf("copy.read", "%s已阅过。", cmp.Or(copies[n].ReadBy, "同事")))
	}
	c := procedure.Command{Case: kase.Number, Action: procedure.ActRead, Task: id, Actor: actor}
	if !kase.State.Open() {
		return s.readCopyOfClosedCase(ctx, call, c)
	}
	return s.storeAndDeliver(ctx, call, kase, nil, c, input{})
}

// readCopyOfClosedCase marks the copy as read without a workflow. The mark is stored outside the event log, whose last hash may already have
// been printed or copied and must stay valid.
func (s *Service) readCopyOfClosedCase(ctx context.Context, call idempotency.Call, c procedure.Command) (*ActionResult, error) {
	c.ID, c.At = call.Key, s.Clock.Now()
	stored, _, err := s.Commands.MarkCopyRead(ctx, record.Command{Command: c, Request: call.Digest})
	if err != nil {
		return nil, err
	}
	return s.deliver(ctx, stored, nil)
}

// CheckUnusedParameters returns an error if the request has parameters that the action does not take.
func CheckUnusedParameters(o Action, b TaskAction) error {
	switch {
	case len(o.Needs.ReturnTo) == 0 && (b.ReturnTo != "" || b.Mode != ""):
		return procedure.Invalidf("return.unexpected", "只有退回才需要选择环节和方式。")
	case o.Action != procedure.ActRemoveSigner && b.Removed != "":
		return procedure.Invalidf("signer.unexpected", "只有减签才需要选择加签人。")
	case o.Action != procedure.ActAnswer && b.Happened != nil:
		return errHappened("day", "只有办理才能填写实际办理日期。")
	case o.Action != procedure.ActUrge && b.All:
		return procedure.Invalidf("all.unexpected", "只有催办可以一次发给整个环节。")
	case o.Needs.Public == "" && b.Public:
		return procedure.Invalidf("public.unexpected", "这一步不能选择是否公开。")
	case o.Action != procedure.ActExtend && b.Days != 0:
		return procedure.Invalidf("extend.unexpected", "只有延期才需要填写天数。")
	}
	return nil
}

// noticeToRepublish returns the notice with the given id, and days unchanged; it refuses an unknown notice or one with no display period.
// If the action o republishes nothing, the result is nil, and a set id or days is refused.
func (m Loaded) noticeToRepublish(o Action, id string, days int) (*procedure.Posted, int, error) {
	if len(o.Needs.Notice) == 0 {
		if id != "" || days != 0 {
			return nil, 0, procedure.Invalidf("notice.unexpected", "只有补公示才需要选择公告和天数。")
		}
		return nil, 0, nil
	}
	i := slices.IndexFunc(m.Notices, func(n record.Notice) bool { return n.ID == id && n.Until != "" })
	if i < 0 {
		return nil, 0, procedure.Invalidf("notice.choice", "请选择要补公示的公告。")
	}
	n := m.Notices[i]
	return &procedure.Posted{Title: n.Title, Text: n.Text, Body: n.Body, Signed: n.Signed, What: n.What, Least: n.Least, Basis: n.Basis}, days, nil
}

// Target validates t, the requested recipient of action o, and returns it as a post of a unit or an active person in it, or nil if o takes
// none. It refuses a disabled unit other than the user's, a read-only person unless o sends a copy, and an operator's transfer to self.
func (s *Service) Target(ctx context.Context, o Action, t *Target) (*procedure.Holder, error) {
	if !o.Needs.Target {
		if t != nil {
			return nil, procedure.Invalidf("target.unexpected", "这项操作不需要选择对象。")
		}
		return nil, nil
	}
	if to := o.Needs.To; to != nil && t != nil && t.Role == "" && t.User == "" {
		t = &Target{Unit: t.Unit, Role: to.Role} // the answer determines the role
	}
	if t == nil || (t.Role == "") == (t.User == "") {
		return nil, procedure.Invalidf("target.choice", "请选择一个岗位，或一位人员。")
	}
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}
	unit, ok := units[t.Unit]
	if !ok {
		return nil, procedure.Invalidf("target.unit", "没有代码为 %s 的单位。", t.Unit)
	}
	if err := access.RequireInUse(unit); err != nil && unit.Code != access.From(ctx).Active.Unit { // a disabled unit finishes its own running cases
		return nil, err
	}
	h := procedure.Holder{Unit: unit.Code, UnitName: unit.Name}
	if t.Role != "" {
		if h.RoleName, err = s.postTitle(ctx, unit, t.Role); err != nil {
			return nil, err
		}
		h.Role = t.Role
		return &h, requireOtherHolder(access.From(ctx), o, h)
	}
	user, _, err := s.People.UserByLogin(ctx, t.User)
	if err != nil {
		return nil, err
	}
	posts, err := s.People.PostsOf(ctx, user.ID, s.Clock.Today())
	if err != nil {
		return nil, err
	}
	if user.Disabled || !slices.ContainsFunc(posts, func(p record.Post) bool { return p.Unit == unit.Code }) {
		return nil, procedure.Invalidf("target.absent", "%s目前不在%s任职，不能办理。", user.Title(), unit.Name)
	}
	if o.Action != procedure.ActCopy && !slices.ContainsFunc(posts, func(p record.Post) bool { return p.Unit == unit.Code && !p.Role.IsReadOnly() }) {
		return nil, procedure.Invalidf("target.read_only", "%s的岗位只查阅，不办理。请另选一位；要让他知道的，可以抄送。", user.Title())
	}
	h.User, h.UserName = user.ID, user.TitleInUnit()
	if to := o.Needs.To; to != nil && slices.ContainsFunc(posts, func(p record.Post) bool { return p.Unit == unit.Code && p.Role == to.Role }) {
		h.Role = to.Role // the person is named as a holder of this post
	}
	return &h, requireOtherHolder(access.From(ctx), o, h)
}

func (s *Service) unitLevel(ctx context.Context, code string) (procedure.Level, error) {
	units, err := s.Access.Units(ctx)
	return units[code].Level, err
}

// requireOtherHolder refuses an operator's transfer (改派) of a task to h, if h is the operator or any post that the operator holds.
func requireOtherHolder(who *access.Principal, o Action, h procedure.Holder) error {
	mine := func(p record.Post) bool {
		isOwnOffice := h.Role.IsOffice() && p.Unit == h.Unit && p.Carries(h.Role)
		return isOwnOffice || h.IsHeldBy(procedure.Actor{User: who.User.ID, Unit: p.Unit, Role: p.Role})
	}
	if o.Action == procedure.ActTransfer && slices.Contains(access.Operators, who.Active.Role) && slices.ContainsFunc(who.Posts, mine) {
		return procedure.Invalidf("target.self", "改派须交给别人，不能交给自己任职的岗位。")
	}
	return nil
}

// validateInput refuses an action without its required opinion or file, and files that are unusable or belong to another case.
func (s *Service) validateInput(ctx context.Context, o Action, w input, number string) error {
	var missing []procedure.FieldError
	if o.Needs.Opinion && strings.TrimSpace(w.Opinion) == "" {
		missing = append(missing, procedure.FieldError{Path: "opinion", Code: "opinion.required", Message: "「" + o.Label + "」必须填写意见。"})
	}
	if o.Needs.Attachment && len(w.files)+len(w.formAttachments) == 0 {
		missing = append(missing, procedure.FieldError{Path: "files", Code: "attachment.required", Message: "「" + o.Label + "」必须附上至少一个文件。"})
	}
	if len(missing) > 0 {
		return &procedure.Error{Kind: procedure.Invalid, Code: missing[0].Code, Message: missing[0].Message, Fields: missing}
	}
	files, err := s.UsableFiles(ctx, w.files)
	if err != nil {
		return err
	}
	for _, f := range files {
		if f.Case != "" && f.Case != number {
			return procedure.Invalidf("attachment.used", "文件「%s」已用于另一个办件，请重新上传。", f.Name)
		}
	}
	return nil
}
