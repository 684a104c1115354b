package residents

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/personal"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// This file lets an applicant without an account supply missing information (补正, a "supplement") or withdraw an
// application. The applicant proves access with the case's tracking code, even if a clerk has filed it.

// withdraw is sent like an answer, with the number of the case as its task.
const withdraw procedure.Answer = "withdraw"

// ResidentSupplement asks the applicant to supplement the application.
type ResidentSupplement struct {
	Answers  []FollowedAsk              `json:"answers" doc:"the answers with which the resident sends the form"`
	Missing  []string                   `json:"missing" doc:"the things that the resident was asked for"`
	Disputed []string                   `json:"disputed,omitempty" doc:"the fields that were named as wrong"`
	Due      string                     `json:"due,omitempty" doc:"a sentence that says by when the supplement is due"`
	Unit     string                     `json:"unit" doc:"the name of the unit at which the resident can hand it in instead"`
	Fields   []flow.Field               `json:"fields"`
	Fixed    []string                   `json:"fixed" doc:"the fields that he cannot change"`
	Form     map[string]json.RawMessage `json:"form" doc:"the application as filed; a paper lists the ids of its files"`
	Notice   personal.Notice            `json:"notice"`
}

type supplementInput struct {
	RawBody huma.MultipartFormFiles[struct {
		Code    string          `form:"code" required:"true" maxLength:"64"`
		Task    string          `form:"task" required:"true" maxLength:"80"`
		Answer  string          `form:"answer" required:"true" maxLength:"40"`
		Form    string          `form:"form" required:"true" maxLength:"30000" doc:"the whole application, as JSON"`
		Opinion string          `form:"opinion" required:"false" maxLength:"500" text:"lines"`
		Papers  []huma.FormFile `form:"papers" required:"false" doc:"the files, as in a filing; a field keeps a file by listing its id"`
	}]
}

// loadVersionAndForm returns the published definition on which a case runs, and the case's current form.
func (s *Service) loadVersionAndForm(ctx context.Context, c record.Case) (*flow.Published, []byte, error) {
	version, err := s.Cases.Definitions.Published(ctx, c.Kind, c.Version)
	if err != nil {
		return nil, nil, err
	}
	form, err := s.Cases.Reader.CaseForm(ctx, c.Number)
	return version, form, err
}

// isAnswerable reports whether a resident could answer t: it is open, and not suspended, delegated (委派)
// or an added signer's.
func isAnswerable(t record.Task) bool {
	return t.State == record.TaskOpen && t.Owner == nil && t.Suspended == nil && t.Added == ""
}

// isSupplement reports whether the applicant gives this answer together with a supplemented form.
func isSupplement(o procedure.Option) bool { return o.Applicant && o.TakesForm() }

// addApplicantActions sets followed.Application, and followed.Withdrawal and followed.Supplement if available; a
// question or supplement sets followed.Sentence. If a clerk filed the case, it removes the follow-up question (回访)
// from followed.Asks, since the clerk has seen the tracking code.
func (s *Service) addApplicantActions(
	ctx context.Context, followed *Followed, desk record.Desk, version *flow.Published, filer procedure.Actor,
) error {
	c, d := desk.Case, version.Definition
	followed.Application = audienceOf(d) == personal.Applicant
	leave := procedure.Command{Case: c.Number, Action: procedure.ActWithdraw, Actor: procedure.ResidentOf(c.Unit)}
	if followed.Application && desk.Snapshot(version.Procedure, nil, s.Clock.Now()).May(leave) == nil {
		followed.Withdrawal = &FollowedAsk{Task: c.Number, Answer: withdraw, Label: "撤回申请"}
	}

	callsBack := func(a FollowedAsk) bool {
		return slices.ContainsFunc(desk.Tasks, func(t record.Task) bool {
			return t.ID == a.Task && slices.ContainsFunc(t.Options, procedure.Option.IsCallBack)
		})
	}

	if filer.Role != procedure.Resident {
		followed.Asks = slices.DeleteFunc(followed.Asks, callsBack)
	}

	switch {
	case slices.ContainsFunc(followed.Asks, callsBack) && d.Reopen != nil: // a reported problem
		followed.Sentence = "已答复您，请确认问题是否解决。"
	case slices.ContainsFunc(followed.Asks, callsBack):
		followed.Sentence = "请查看下方办理记录后答复。"
	case len(followed.Asks) > 0:
		followed.Sentence = "请您答复。"
	}

	i := slices.IndexFunc(desk.Tasks, func(t record.Task) bool {
		return isAnswerable(t) && slices.ContainsFunc(t.Options, isSupplement)
	})
	if i < 0 {
		return nil
	}

	form, err := s.Cases.Reader.CaseForm(ctx, c.Number)
	if err != nil {
		return err
	}
	t, fields := desk.Tasks[i], d.ResidentFields()

	residentSupplement := &ResidentSupplement{
		Unit:   t.Holder.UnitName,
		Due:    s.supplementDue(t, d.EffectOfSilence(t.Stage, lastAnswers(d, desk.Tasks))),
		Fields: fields,
		Fixed:  d.RoutingFields(),
		Form:   pickFields(form, fields),
		Notice: s.privacyNotice(d, audienceOf(d)),
	}

	for _, o := range t.Options {
		if isSupplement(o) {
			residentSupplement.Answers = append(residentSupplement.Answers, FollowedAsk{
				Task:    t.ID,
				Answer:  o.Answer,
				Label:   o.Resident,
				Opinion: o.Opinion,
			})
		}
	}

	residentSupplement.addRequestedChanges(desk.Tasks, t)
	followed.Supplement, followed.Sentence = residentSupplement, "请您补正：材料不全或部分内容需修改。"
	return nil
}

// addRequestedChanges fills c.Missing and c.Disputed from the answers that sent the case to open's stage since that
// stage last ended.
func (c *ResidentSupplement) addRequestedChanges(tasks []record.Task, open record.Task) {
	since := int64(-1)
	for _, t := range tasks {
		if t.Stage == open.Stage && t.Round != open.Round && !t.Unfinished() {
			since = max(since, t.Seq)
		}
	}

	for _, t := range tasks {
		asks := func(o procedure.Option) bool {
			return o.Answer == t.Answer && o.Told && slices.Contains(o.Then, open.Stage)
		}
		if t.State == record.TaskDone && t.Added == "" && t.Seq > since && t.Opinion != "" &&
			slices.ContainsFunc(t.Options, asks) {
			c.Missing, c.Disputed = append(c.Missing, t.Opinion), append(c.Disputed, t.Disputed...)
		}
	}

	c.Disputed = slices.DeleteFunc(c.Disputed, func(name string) bool { return !c.hasField(name) })
}

func (c *ResidentSupplement) hasField(field string) bool {
	return slices.ContainsFunc(c.Fields, func(f flow.Field) bool { return f.Name == field })
}

// supplementDue returns a sentence with the deadline of the supplement task t, even if past, or "" if t has
// none or is paused. silence is what follows if the deadline passes.
func (s *Service) supplementDue(t record.Task, silence flow.SilenceEffect) string {
	if t.Due == nil || t.Paused {
		return ""
	}

	day, err := calendar.ParseDate(t.Day)
	if err != nil {
		day = calendar.DateOf(*t.Due)
	}

	last := s.formatDeadline(calendar.Deadline{Day: day, Due: *t.Due})
	if !t.Due.After(s.Clock.Now()) {
		return "本应在 " + last + "补正，现已逾期，请尽快提交。"
	}

	return "请最迟于 " + last + "补正" + warnOfSilence(silence) + "。"
}

// warnOfSilence returns the clause that says what follows if no supplement comes, or "" if the case may just wait.
func warnOfSilence(silence flow.SilenceEffect) string {
	switch {
	case silence == flow.SilenceEffect{Ends: true}:
		return "，逾期未补正的，不再办理"
	case silence.Ends:
		return "，逾期未补正的，可能不再办理"
	case silence == flow.SilenceEffect{GoesOn: true}:
		return "，逾期未补正的，将直接转入后续处理"
	}
	return ""
}

// lastAnswers returns the latest answer of each stage of d among tasks. That of an unanswered stage is empty.
func lastAnswers(d *flow.Definition, tasks []record.Task) (answers flow.Values) {
	for _, l := range d.Lines() {
		if l.Ask != nil {
			answers = append(answers, flow.Value{Name: l.Name})
		}
	}

	for _, t := range tasks {
		switch {
		case t.Added != "":
		case t.State == record.TaskDone:
			answers = answers.With(flow.Value{Name: t.Stage, Is: string(t.Answer)})
		case t.ClosedFor() == procedure.DropSilent:
			answers = answers.With(flow.Value{Name: t.Stage, Is: string(procedure.Silent)})
		}
	}

	return answers
}

// supplementAsResident submits an applicant's supplemented form with a tracking code, and returns the updated case.
func (s *Service) supplementAsResident(ctx context.Context, in *supplementInput) (*rest.Reply[Followed], error) {
	sent := in.RawBody.Data()
	filed, err := s.findFilingByCode(ctx, sent.Code)
	if err != nil {
		return nil, err
	}

	form, err := s.parseForm(filed.Filing.Kind, sent.Form)
	if err != nil {
		return nil, err
	}
	b := ResidentAnswer{
		Task:    sent.Task,
		Answer:  procedure.Answer(sent.Answer),
		Opinion: strings.TrimSpace(sent.Opinion),
	}

	ctx = withResidentCaller(ctx, filed.Actor.Unit, idempotency.Digest(filed.Case, b.Task, b.Answer, form, b.Opinion))
	return s.sendOnce(ctx, filed, func() (*record.Command, error) {
		return s.storeSupplement(ctx, filed, b, form, sent.Papers)
	})
}

// maxSupplements is how many supplements with new attachments one address may send before it must pause.
const maxSupplements = 60

// storeSupplement validates the supplemented form sent, and stores its new files and then the command that
// answers the task. It refuses a supplement that nobody asked for, or that has neither a change nor an opinion.
// Uploads are rate-limited.
func (s *Service) storeSupplement(
	ctx context.Context, filed record.Command, answer ResidentAnswer, sent []byte, files []huma.FormFile,
) (*record.Command, error) {
	now, err := s.buildResidentView(ctx, filed)
	if err != nil {
		return nil, err
	}

	asked := now.Body.Supplement
	if asked == nil {
		return nil, errNotAsked
	}
	if err := checkAnswerIn(asked.Answers, answer); err != nil {
		return nil, err
	}

	desk, err := s.Cases.Reader.CaseDesk(ctx, access.Everything, filed.Case)
	if err != nil {
		return nil, err
	}
	version, current, err := s.loadVersionAndForm(ctx, desk.Case)
	if err != nil {
		return nil, err
	}

	form, err := asked.mergeForm(version.Definition, current, sent)
	if err != nil {
		return nil, err
	}
	papers, err := readAttachments(version.Definition, form, current, files)
	if err != nil {
		return nil, err
	}

	// a task is never removed
	task := desk.Tasks[slices.IndexFunc(desk.Tasks, func(t record.Task) bool { return t.ID == answer.Task })]
	c, err := s.Cases.PrepareResidentSupplement(ctx, desk, task, form)
	if err == nil && len(papers) > 0 {
		if err := s.rateLimit(ctx, "correction", maxSupplements); err != nil {
			return nil, err
		}
		if form, err = s.storeAttachments(ctx, version.Definition, form, papers); err != nil {
			return nil, err
		}
		c, err = s.Cases.PrepareResidentSupplement(ctx, desk, task, form)
	}

	if err != nil {
		return nil, asked.hideStaffFindings(err)
	}
	if c.Amended == nil && answer.Opinion == "" {
		return nil, procedure.Invalidf("correction.unchanged",
			"您尚未作任何修改。请补充材料或更正内容；认为无需补正的，请写明原因。")
	}
	if c.Papers, err = s.Cases.NewFormAttachments(ctx, version.Procedure, filed.Case, c.Fields); err != nil {
		return nil, err
	}

	c.Files = record.AppendAttachmentIDs(nil, c.Papers)
	c.Action = procedure.ActAnswer
	c.Task = answer.Task
	c.Answer = answer.Answer
	c.Opinion = answer.Opinion
	return s.storeResidentCommand(ctx, filed, c)
}

// mergeForm returns the filed form with the applicant's editable fields taken from sent, and without the fields of
// later stages. Other fields of sent are ignored, so that no refusal reveals whether the applicant has guessed a
// field of the staff.
func (c *ResidentSupplement) mergeForm(d *flow.Definition, current, sent []byte) ([]byte, error) {
	var own, others []flow.Field
	for _, f := range d.Form {
		switch {
		case f.At != "":
		case c.hasField(f.Name) && !slices.Contains(c.Fixed, f.Name):
			own = append(own, f)
		default:
			others = append(others, f)
		}
	}
	form := pickFields(sent, own)
	maps.Copy(form, pickFields(current, others))
	return json.Marshal(form)
}

// hideStaffFindings removes from a refusal the findings on fields of the staff, which may quote their values. If none
// remains, it returns a refusal that sends the applicant to the counter.
func (c *ResidentSupplement) hideStaffFindings(err error) error {
	p := procedure.AsError(err)
	if p == nil || len(p.Fields) == 0 {
		return err
	}
	p.Fields = slices.DeleteFunc(p.Fields, func(e procedure.FieldError) bool {
		field, _, _ := strings.Cut(strings.TrimPrefix(e.Path, "form."), ".")
		return !c.hasField(field)
	})
	if len(p.Fields) == 0 {
		return procedure.Invalidf("correction.counter", "修改后的内容与已审核的内容不一致。请携带材料到%s办理。",
			c.Unit)
	}
	return p
}
