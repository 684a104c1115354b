package residents

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// This file lets a resident object to how a report was handled. The resident can have a case separated again while it
// is merged into another one, and can reopen a completed case for a limited time.

// The two kinds of objection. They are sent like answers to a task, with the case number in place of the task's id. No
// real task has such an id.
const (
	separate procedure.Answer = "separate"
	reopen   procedure.Answer = "reopen"
)

// ResidentObjection is the objection that the resident can raise if the problem is not solved.
type ResidentObjection struct {
	FollowedAsk
	Hint string `json:"hint" doc:"a hint that says until when one may object, and what follows"`
}

// availableObjection returns what the resident can request now: to separate a merged case or reopen a
// completed one; else nil.
func (s *Service) availableObjection(
	ctx context.Context, c record.Case, d *flow.Definition,
) (*ResidentObjection, error) {
	if c.State.Open() && c.JoinedTo != "" && c.Suspended == nil {
		return &ResidentObjection{
			FollowedAsk{Task: c.Number, Answer: separate, Label: "不是同一问题，或尚未解决", Opinion: true},
			"提交后，您反映的问题将单独办理。",
		}, nil
	}

	kind, _ := s.Cases.Procedure(c.Kind)
	if c.State != procedure.Completed || d.Reopen == nil || kind.Retired || !kind.Public {
		return nil, nil
	}
	cal, err := s.Cases.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	last, err := cal.Deadline(*c.ClosedAt, calendar.Within(d.Reopen.Within.Length()), nil)
	if err != nil || !last.Due.After(s.Clock.Now()) {
		return nil, err
	}
	return &ResidentObjection{
		FollowedAsk{Task: c.Number, Answer: reopen, Label: "未解决，要求重办", Opinion: true},
		"如需重办，请最迟于 " + s.formatDeadline(last) + "提出，查询码不变。",
	}, nil
}

// formatDeadline formats the last day of a deadline, with the time unless it ends at midnight.
func (s *Service) formatDeadline(d calendar.Deadline) string {
	day := d.Day.Seen(s.Clock.Now())
	if d.Due.Equal(calendar.DateOf(d.Due).Start()) {
		return day
	}
	return day + d.Due.In(calendar.Zone).Format("15:04") + " "
}

// reopeningKey is the command id of the filing that reopens a case. Only the holder of the tracking
// code can compute it.
func reopeningKey(code, number string) string {
	return "r-" + idempotency.Digest("reopen", normalizeCode(code), number)[:40]
}

// followReopenings returns the filing of the last reopening of a case, or filed if there is none.
func (s *Service) followReopenings(ctx context.Context, code string, filed record.Command) (record.Command, error) {
	for {
		next, err := s.Cases.Reader.Command(ctx, reopeningKey(code, filed.Case))
		if procedure.IsNotFound(err) {
			return filed, nil
		}
		if err != nil {
			return filed, err
		}
		filed = next
	}
}

// reopenCase files and starts a new case that repeats a completed one, and returns the new case. A case is
// reopened only once.
func (s *Service) reopenCase(
	ctx context.Context, filed record.Command, b ResidentAnswer,
) (*rest.Reply[Followed], error) {
	call := rest.CallOf(ctx)
	call.Key = reopeningKey(b.Code, b.Task)
	ctx = rest.WithCall(ctx, call)
	stored, err := s.Cases.StoredOnce(ctx, rest.CallOf(ctx), func() (*record.Command, error) {
		return s.storeReopening(ctx, filed, b)
	})
	if errors.Is(err, cases.ErrKeyReused) {
		return nil, errNotAsked
	}
	if err != nil {
		return nil, err
	}
	s.startCase(ctx, *stored)
	return s.buildResidentView(ctx, *stored)
}

// storeReopening stores the filing that reopens a case, with a copy of its form and attachments. It refuses if
// reopening is not offered now, or if the form is no longer valid.
func (s *Service) storeReopening(ctx context.Context, filed record.Command, b ResidentAnswer) (*record.Command, error) {
	if err := s.checkAnswerAllowed(ctx, filed, b); err != nil {
		return nil, err
	}

	kase, err := s.Cases.Reader.Case(ctx, access.Everything, filed.Case)
	if err != nil {
		return nil, err
	}
	version, old, err := s.loadVersionAndForm(ctx, kase)
	if err != nil {
		return nil, err
	}

	form, err := version.Definition.ReopenedForm(old, filed.Case, strings.TrimSpace(b.Opinion))
	if err != nil {
		return nil, err
	}
	if form, err = s.Cases.CopyFormAttachments(ctx, version.Procedure, form); err != nil {
		return nil, err
	}

	intake := withEarlierCase(version.Intake(s.Cases.FormReads), filed.Case)
	who := procedure.Filer{Actor: procedure.ResidentOf(version.FiledIn(form)), District: filed.Filing.District}
	check, err := intake.Check(ctx, form, who, s.Clock.Now())
	if err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(check.Findings, cases.IsBlocking); i >= 0 { // its community may have been merged since
		return nil, procedure.Conflictf("resident.reopen", "原填写内容已不适用（%s）。请返回首页重新提交。",
			check.Findings[i].Message)
	}

	in := cases.CaseInput{Kind: filed.Filing.Kind, Form: form}
	return s.Cases.StoreFiling(ctx, cases.Application{
		CaseInput: in,
		Call:      rest.CallOf(ctx),
		Intake:    intake,
		Filer:     who,
	})
}

// withEarlierCase wraps intake so that its filing follows the case numbered earlier, which at most one case may follow.
func withEarlierCase(intake hook.Intake, earlier string) hook.Intake {
	file := intake.File
	intake.File = func(
		ctx context.Context, form []byte, who procedure.Filer, now time.Time,
	) (procedure.Filing, string, error) {
		filing, title, err := file(ctx, form, who, now)
		filing.Follows, filing.Most = earlier, 1
		return filing, title, err
	}
	return intake
}

// refuseReopeningFields refuses a new form that contains a field which only the reopening of a case may set.
func refuseReopeningFields(d *flow.Definition, form []byte) error {
	var fields map[string]json.RawMessage
	_ = json.Unmarshal(form, &fields) // the intake refuses one that cannot be read
	for name := range fields {
		if d.SetOnReopening(name) {
			return procedure.Invalidf("resident.reopen", "如需重办，请凭原查询码打开原办件。")
		}
	}
	return nil
}

// addLeadCaseSteps adds to out the steps and status of the cases into which c was merged, without their
// numbers, titles and follow-up questions. It returns the number of the case that is being handled, which is
// c's own if c was not merged.
func (s *Service) addLeadCaseSteps(ctx context.Context, out *Followed, c record.Case) (string, error) {
	leads, err := s.Cases.Leads(ctx, c)
	if err != nil || len(leads) == 0 {
		return c.Number, err
	}

	for _, desk := range leads {
		version, err := s.Cases.Definitions.Published(ctx, desk.Case.Kind, desk.Case.Version)
		if err != nil {
			return "", err
		}
		for _, t := range desk.Tasks {
			callBack := slices.ContainsFunc(t.Options, func(o procedure.Option) bool { return o.Resident != "" })
			switch {
			case callBack && t.Unfinished():
				out.Sentence = "已答复您，请查看下方办理记录。"
			case !callBack && t.Added == "":
				out.addTask(t, version.Definition)
			}
		}
	}

	out.Sentence = "该问题已有人反映，将合并办理。" + out.Sentence
	return leads[len(leads)-1].Case.Number, nil
}
