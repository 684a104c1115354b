package residents

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/width"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// ResidentCode is a tracking code (查询码) as typed.
type ResidentCode struct {
	Code string `json:"code" maxLength:"64"`
}

// ResidentAnswer is a resident's own answer to a follow-up question (回访).
type ResidentAnswer struct {
	ResidentCode
	Task    string           `json:"task" maxLength:"80"`
	Answer  procedure.Answer `json:"answer" maxLength:"40"`
	Opinion string           `json:"opinion,omitempty" maxLength:"500" text:"lines"`
}

// Followed is a case as the resident who filed it sees it: it names units but no persons, and has only the opinions
// meant for the resident.
type Followed struct {
	Number   string         `json:"number"`
	Name     string         `json:"name" doc:"the name of the case's procedure"`
	Title    string         `json:"title"`
	Open     bool           `json:"open"`
	Sentence string         `json:"sentence" doc:"a sentence that says where the case stands"`
	Due      string         `json:"due,omitempty" doc:"a sentence that says by when the resident has an answer"`
	Steps    []FollowedStep `json:"steps" doc:"the steps of the case, oldest first"`
	Asks     []FollowedAsk  `json:"asks" doc:"the questions that the resident can answer now"`

	Urgent    bool               `json:"urgent,omitempty" doc:"whether the case is an emergency, and still open"`
	Letters   []FollowedLetter   `json:"letters,omitempty" doc:"the documents issued to him, the latest first"`
	Objection *ResidentObjection `json:"objection,omitempty" doc:"the objection that the resident can raise; it is sent like an answer"`

	Application bool                `json:"application,omitempty" doc:"whether this is an application, and not the report of a problem"`
	Supplement  *ResidentSupplement `json:"correction,omitempty"`
	Withdrawal  *FollowedAsk        `json:"withdrawal,omitempty" doc:"the withdrawal that the resident can ask for; it is sent like an answer"`

	Objector bool `json:"objector,omitempty" doc:"whether the code is that of an objection to a notice of the case"`

	Display string `json:"display,omitempty" doc:"the id of a notice of the case that takes objections now"`
}

// FollowedStep is one completed step.
type FollowedStep struct {
	At   time.Time `json:"at"`
	Text string    `json:"text"`
	Note string    `json:"note,omitempty" doc:"the text that was written to or by the resident"`

	HappenedOn calendar.Date `json:"happened_on,omitzero" doc:"the day on which the step was taken, if that is before it was entered"`
}

// newAnswerStep returns the step for the answer to t.
func newAnswerStep(t record.Task, text, note string) FollowedStep {
	return FollowedStep{
		At:         *t.ClosedAt,
		HappenedOn: t.HappenedOn,
		Text:       text,
		Note:       note,
	}
}

// FollowedAsk is an answer that the resident can give now.
type FollowedAsk struct {
	Task    string           `json:"task"`
	Answer  procedure.Answer `json:"answer"`
	Label   string           `json:"label"`
	Opinion bool             `json:"opinion" doc:"whether the resident must give a reason"`
}

// An address must pause after maxWrongCodes wrong codes. The same pause applies to filing.
const (
	maxWrongCodes = 20
	residentPause = 5 * time.Minute
)

var errWrongCode = procedure.Errorf(procedure.NotFound, "resident.code", "未找到该查询码，请核对 16 位数字。")

// normalizeCode removes spaces and dashes from a typed tracking code, and folds full-width digits.
func normalizeCode(typed string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || unicode.Is(unicode.Dash, r) {
			return -1
		}
		return r
	}, width.Fold.String(typed))
}

// findFilingByCode returns the filing command of a tracking code's case, or of its last reopening. For an objector's
// code it returns both the objection's command and errObjectorsCode. Wrong codes are rate-limited, only as a deterrent:
// codes cannot be guessed.
func (s *Service) findFilingByCode(ctx context.Context, typed string) (record.Command, error) {
	id, err := s.Residents.ResidentCommand(ctx, idempotency.Digest(normalizeCode(typed)))
	if err != nil {
		return record.Command{}, err
	}
	if id == "" {
		return record.Command{}, cmp.Or[error](s.rateLimit(ctx, "code", maxWrongCodes), errWrongCode)
	}

	first, err := s.Cases.Reader.Command(ctx, id)
	if err != nil {
		return record.Command{}, err
	}
	if first.Action == procedure.ActObject {
		return first, errObjectorsCode
	}

	return s.followReopenings(ctx, typed, first)
}

// followCase returns the progress of the case or the objection that a tracking code belongs to.
func (s *Service) followCase(ctx context.Context, in *rest.Body[ResidentCode]) (*rest.Reply[Followed], error) {
	filed, err := s.findFilingByCode(ctx, in.Body.Code)
	if errors.Is(err, errObjectorsCode) {
		return s.followObjection(ctx, filed)
	}
	if err != nil {
		return nil, err
	}
	return s.buildResidentView(ctx, filed)
}

// buildResidentView returns a case as its resident sees it: its steps, deadline and letters, and what the
// resident can do now.
func (s *Service) buildResidentView(ctx context.Context, filed record.Command) (*rest.Reply[Followed], error) {
	kind, _ := s.Cases.Procedure(filed.Filing.Kind)
	out := Followed{
		Number:   filed.Case,
		Name:     kind.Name,
		Open:     true,
		Sentence: "已收到，正在登记。",
		Steps:    []FollowedStep{{At: filed.At, Text: "您已提交本事项"}},
	}

	if earlier := filed.Filing.Follows; earlier != "" {
		out.Steps[0].Text = "您要求重办，原编号为 " + earlier
	} else if filed.Actor.Role != procedure.Resident {
		out.Steps[0].Text = "工作人员已为您登记本事项"
	}

	desk, err := s.Cases.Reader.CaseDesk(ctx, access.Everything, filed.Case)
	if procedure.AsError(err) != nil { // the engine has not begun it yet
		return rest.Answer(out), nil
	}
	if err != nil {
		return nil, err
	}

	version, err := s.Cases.Definitions.Published(ctx, desk.Case.Kind, desk.Case.Version)
	if err != nil {
		return nil, err
	}
	out.Title = desk.Case.Title
	out.Open = desk.Case.State.Open()
	out.Sentence = "正在办理。"
	if desk.Case.State == procedure.Executing {
		out.Sentence = version.Definition.DescribeExecution()
	}

	for _, t := range desk.Tasks {
		if t.Added == "" {
			out.addTask(t, version.Definition)
		}
	}

	if err := s.addCorrections(ctx, &out, desk.Case); err != nil {
		return nil, err
	}
	if err := s.addNotices(ctx, &out, desk); err != nil {
		return nil, err
	}
	if err := s.addChildCases(ctx, &out, desk); err != nil {
		return nil, err
	}
	if out.Letters, err = s.followedLetters(ctx, desk); err != nil {
		return nil, err
	}

	handled, err := s.addLeadCaseSteps(ctx, &out, desk.Case)
	if err != nil {
		return nil, err
	}
	isUnpaid := len(desk.Case.Unpaid) > 0
	if !out.Open {
		out.Sentence = procedure.FullStop(desk.Case.NotedResult())
	} else if isUnpaid {
		out.Sentence = desk.Case.ReturnNote()
	}
	if isUnpaid {
		out.Sentence += "工作人员正在核实处理。收款账号有误或已变更的，请告知社区。"
	}

	clocks, err := s.Cases.Deadlines(ctx, handled)
	if err != nil {
		return nil, err
	}
	if err := s.addApplicantActions(ctx, &out, desk, version, filed.Actor); err != nil {
		return nil, err
	}
	if out.Objection, err = s.availableObjection(ctx, desk.Case, version.Definition); err != nil {
		return nil, err
	}

	if out.Open && len(version.Definition.Urgent) > 0 {
		form, err := s.Cases.Reader.CaseForm(ctx, filed.Case)
		if err != nil {
			return nil, err
		}
		out.Urgent = version.Definition.Classify(form).Urgent
	}

	for _, k := range clocks {
		switch {
		case version.Definition.Clock(k.Clock) == nil || k.State == "stopped" || out.Due != "" || !out.Open:
		case k.State == "paused":
			out.Due = k.Title + "已暂停：" + procedure.FullStop(procedure.GroundTitle(k.Ground))
		case k.Deadline.Due.After(s.Clock.Now()):
			out.Due = "最迟于 " + s.formatDeadline(k.Deadline) + "答复您。"
		default:
			out.Due = "本应在 " + s.formatDeadline(k.Deadline) + "答复您，现已超期。"
		}
	}

	return rest.Answer(out), nil
}

// withoutRepeatedLevel returns does without a first word with which the name of the unit ends: 新华社区 does
// 初审, not 社区初审.
func withoutRepeatedLevel(unit, does string) string {
	for _, level := range []procedure.Level{procedure.Community, procedure.Street} {
		if strings.HasSuffix(unit, level.Title()) {
			return strings.TrimPrefix(does, level.Title())
		}
	}
	return does
}

// addTask adds an answered or lapsed task to f.Steps, or the resident's possible answers to f.Asks. An unfinished
// task sets f.Sentence. It skips the confirmation of a correction, which is no step of the resident's matter, and
// what is internal in d.
func (f *Followed) addTask(t record.Task, d *flow.Definition) {
	concernsResident := func(o procedure.Option) bool { return o.Resident != "" || (o.Told && o.Answer == t.Answer) }
	isInternal := d.IsInternal(t.Stage, t.Answer) && !slices.ContainsFunc(t.Options, concernsResident)
	if t.Stage == procedure.ConfirmationStage || isInternal {
		return
	}

	who := t.Holder.UnitName
	if t.Holder.Role == procedure.GridWorker {
		who += t.Holder.Role.Title()
	}
	if t.Unfinished() {
		f.Sentence = "当前由" + who + withoutRepeatedLevel(who, t.Does) + "。"
	}

	for _, o := range t.Options {
		switch {
		case isAnswerable(t) && o.Resident != "" && !isSupplement(o):
			if !slices.ContainsFunc(f.Asks, func(a FollowedAsk) bool { return a.Answer == o.Answer }) {
				f.Asks = append(f.Asks, FollowedAsk{
					Task:    t.ID,
					Answer:  o.Answer,
					Label:   o.Resident,
					Opinion: o.Opinion,
				})
			}
		case t.State != record.TaskDone || o.Answer != t.Answer:
		case t.ActorUser == procedure.ResidentOf("").User:
			f.Steps = append(f.Steps, newAnswerStep(t, "您答复："+o.Resident, t.Opinion))
		case o.Told:
			f.Steps = append(
				f.Steps,
				newAnswerStep(t, who+d.DescribeRequest(t.Stage, o.Answer)+"："+o.Word(), t.Opinion),
			)
		case o.IsCallBack():
			f.Steps = append(f.Steps, newAnswerStep(t, who+"已记录您的答复："+o.Resident, ""))
		case o.IsPayment() && t.Subject != "":
			f.Steps = append(f.Steps, newAnswerStep(t, who+"："+o.Word()+"，"+t.Subject, ""))
		default:
			f.Steps = append(f.Steps, newAnswerStep(t, who+"："+o.Word(), ""))
		}
	}

	if t.ClosedFor() == procedure.DropSilent {
		text := describeSilence(t.Options, who, d.EffectOfSilence(t.Stage, nil))
		f.Steps = append(f.Steps, FollowedStep{At: *t.ClosedAt, Text: text})
	}
}

// describeSilence says whose answer did not come for a task with these options: the resident's if he could give one, or
// else that of who. It says that the case has gone on only if that silence cannot have ended it.
func describeSilence(options []procedure.Option, who string, silence flow.SilenceEffect) string {
	switch {
	case slices.ContainsFunc(options, isSupplement):
		return "到期未收到您的补正"
	case slices.ContainsFunc(options, func(o procedure.Option) bool { return o.Resident != "" }):
		return "到期未收到您的答复"
	case silence.Ends:
		return who + "到期未答复"
	}
	return who + "到期未答复，已转下一环节"
}

// answerAsResident carries out a resident's answer, withdrawal, or request to separate or reopen a case, and returns
// the updated case.
func (s *Service) answerAsResident(ctx context.Context, in *rest.Body[ResidentAnswer]) (*rest.Reply[Followed], error) {
	b := in.Body
	filed, err := s.findFilingByCode(ctx, b.Code)
	if err != nil {
		return nil, err
	}
	ctx = withResidentCaller(ctx, filed.Actor.Unit, rest.CallOf(ctx).Digest)
	// a definition may have an answer of that code
	if b.Answer == reopen && !strings.HasPrefix(b.Task, filed.Case+".") {
		return s.reopenCase(ctx, filed, b)
	}
	return s.sendOnce(ctx, filed, func() (*record.Command, error) { return s.storeAnswer(ctx, filed, b) })
}

// sendOnce calls store unless the idempotency key already has a command, sends the command, and returns the updated
// case. If the workflow refuses the command, sendOnce records and returns errNotAsked instead of that refusal.
func (s *Service) sendOnce(
	ctx context.Context, filed record.Command, store func() (*record.Command, error),
) (*rest.Reply[Followed], error) {
	stored, err := claims.WithClaims(ctx, s.Cases.Reader, func(ctx context.Context) (*record.Command, error) {
		// a correction can collide with another form of the same person
		return s.Cases.StoredOnce(ctx, rest.CallOf(ctx), store)
	})
	if err != nil {
		return nil, err
	}

	err = s.Cases.SendAsResident(ctx, *stored)
	if no := procedure.AsError(err); no != nil { // an official was quicker, whom the case's own refusal would name
		return nil, cmp.Or[error](s.Cases.Commands.SettleCommand(ctx, stored.ID, record.Refused(errNotAsked)),
			errNotAsked)
	}
	if err != nil {
		return nil, err // the same key gives its result later
	}

	return s.buildResidentView(ctx, filed)
}

var errNotAsked = procedure.Conflictf("resident.not_asked", "本事项当前无需您答复，请刷新查看进展。")

// checkAnswerAllowed refuses an answer that the resident is not offered now, or that lacks a required opinion.
func (s *Service) checkAnswerAllowed(ctx context.Context, filed record.Command, b ResidentAnswer) error {
	now, err := s.buildResidentView(ctx, filed)
	if err != nil {
		return err
	}
	asks := now.Body.Asks
	if o := now.Body.Objection; o != nil {
		asks = append(asks, o.FollowedAsk)
	}
	if w := now.Body.Withdrawal; w != nil {
		asks = append(asks, *w)
	}
	return checkAnswerIn(asks, b)
}

// checkAnswerIn refuses an answer that is not in asks, or that lacks a required opinion.
func checkAnswerIn(asks []FollowedAsk, b ResidentAnswer) error {
	switch i := slices.IndexFunc(asks, func(a FollowedAsk) bool { return a.Task == b.Task && a.Answer == b.Answer }); {
	case i < 0:
		return errNotAsked
	case asks[i].Opinion && strings.TrimSpace(b.Opinion) == "":
		return procedure.Invalidf("opinion.required", "请简要说明目前的情况。")
	}
	return nil
}

// storeAnswer validates a resident's answer and stores it as a command: to answer a task, or to withdraw or
// separate the case.
func (s *Service) storeAnswer(ctx context.Context, filed record.Command, b ResidentAnswer) (*record.Command, error) {
	if err := s.checkAnswerAllowed(ctx, filed, b); err != nil {
		return nil, err
	}
	c := procedure.Command{Action: procedure.ActAnswer, Task: b.Task, Answer: b.Answer}
	switch {
	case b.Task == filed.Case && b.Answer == withdraw:
		c = procedure.Command{Action: procedure.ActWithdraw}
	case b.Task == filed.Case:
		c = procedure.Command{Action: procedure.ActSeparate}
	}
	return s.storeResidentCommand(ctx, filed, record.Command{Command: c, Opinion: strings.TrimSpace(b.Opinion)})
}

// storeResidentCommand stores a command in the resident's name, even if a clerk has filed the case.
func (s *Service) storeResidentCommand(
	ctx context.Context, filed record.Command, c record.Command,
) (*record.Command, error) {
	c.Case, c.Actor = filed.Case, procedure.ResidentOf(filed.Actor.Unit)
	return s.Cases.Store(ctx, rest.CallOf(ctx), c)
}
