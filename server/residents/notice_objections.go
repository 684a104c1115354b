package residents

import (
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/objections"
	"gongzhi/internal/personal"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/telemetry"
	"gongzhi/server/rest"
)

// This file handles objections to a public notice during its display period (公示异议). Anybody may object, online or
// at a counter, and gets a separate tracking code with which to read the reply.

func (s *Service) objectionRoutes() []rest.Route {
	return []rest.Route{
		rest.Get("/public/notices/{id}", "publicNotice", access.Public, "接受异议的公示", rest.Bind(s.getPublicNotice)),
		rest.Post("/public/notices/{id}/objections", "objectPublicly", access.Public, "对公示提出异议",
			rest.Bind(s.objectPublicly)).
			Described("查询码由 Idempotency-Key 生成，该值须随机且保密。同一地址连续提交 20 条后暂停 5 分钟，返回 429 resident.paced。"),
		rest.Get("/cases/{number}/objections", "caseObjections", access.Sees, "对公示的异议",
			rest.Bind(s.listCaseObjections)),
		rest.Post("/cases/{number}/objections", "takeObjection", access.Acts, "登记当面提出的异议",
			rest.Bind(s.takeObjection)).
			Described("查询码由 Idempotency-Key 生成，交给异议人。"),
		rest.Post("/cases/{number}/objections/replies", "replyToObjections", access.Acts, "答复异议",
			rest.Bind(s.replyToObjections)),
	}
}

// maxObjections is how many objections one address may raise before it must pause.
const maxObjections = 20

// DisplayedNotice is a notice that takes objections. After its display only the procedure's name remains public.
type DisplayedNotice struct {
	Title   string          `json:"title"`
	Text    string          `json:"text,omitempty"`
	Signed  string          `json:"signed,omitempty"`
	From    time.Time       `json:"from"`
	Until   string          `json:"until" doc:"the last day for objections, in words"`
	Closed  string          `json:"closed,omitempty" doc:"the reason why the notice takes no more objections, and what to do instead"`
	Privacy personal.Notice `json:"privacy"`
}

// NoticeObjection is an objection as it is typed.
type NoticeObjection struct {
	Text    string `json:"text" maxLength:"2000" text:"lines"`
	Who     string `json:"who,omitempty" maxLength:"50"`
	Phone   string `json:"phone,omitempty" maxLength:"40"`
	Privacy int    `json:"privacy,omitempty" doc:"the version of the privacy notice that was shown"`
}

// CounterObjection is an objection that a clerk enters.
type CounterObjection struct {
	NoticeObjection
	Notice string `json:"notice" maxLength:"80"`
}

// ObjectionReply answers one or more objections of a case.
type ObjectionReply struct {
	Nos    []int  `json:"nos" minItems:"1" maxItems:"500"`
	Upheld bool   `json:"upheld"`
	Answer string `json:"answer" maxLength:"2000" text:"lines" doc:"the reply, which the objectors read"`
}

var errNoDisplay = procedure.Errorf(procedure.NotFound, "notice.not_found",
	"未找到该公示，请重新扫描公示上的二维码。")

// findObjectableNotice finds a notice that takes objections or has taken them. The id of a notice names its
// case: «number.nseq».
func (s *Service) findObjectableNotice(ctx context.Context, id string) (record.Case, record.Notice, error) {
	notices, err := s.Cases.CaseNotices(ctx, id[:max(0, strings.LastIndexByte(id, '.'))])
	if err != nil && procedure.AsError(err) == nil {
		return record.Case{}, record.Notice{}, err
	}
	i := slices.IndexFunc(notices, func(n record.Notice) bool { return n.ID == id })
	if i < 0 {
		return record.Case{}, record.Notice{}, errNoDisplay
	}
	c, err := s.Cases.Reader.Case(ctx, access.Everything, notices[i].Case)
	if p, _ := s.Cases.Procedure(c.Kind); err == nil && cases.ObjectionPage(p, notices[i]) == "" {
		err = errNoDisplay
	}
	return c, notices[i], err
}

// getPublicNotice returns a notice that takes or took objections. Once they are closed, it gives a generic title
// and no text or signer.
func (s *Service) getPublicNotice(ctx context.Context, in *rest.IDPath) (*rest.Reply[DisplayedNotice], error) {
	c, n, err := s.findObjectableNotice(ctx, in.ID)
	if err != nil {
		return nil, err
	}

	version, err := s.Cases.Definitions.Published(ctx, c.Kind, c.Version)
	if err != nil {
		return nil, err
	}
	last, err := calendar.ParseDate(n.Objections)
	if err != nil {
		return nil, err
	}

	periods := s.Periods
	if version.Definition.Retained != "" {
		periods.Private = 0
	}

	out := DisplayedNotice{
		Title:   c.KindName + "公示",
		From:    n.From,
		Until:   last.Long(),
		Privacy: periods.FilerNotice(personal.Objector),
	}

	if s.Cases.TakesObjections(c, n) {
		out.Title, out.Signed = n.Title, n.Signed
		out.Text, err = s.textWithCorrections(ctx, n)
	} else {
		out.Closed, err = s.explainClosed(ctx, c, n)
	}

	return rest.Answer(out), err
}

// explainClosed says what to do about a notice that takes no more objections. It does not give the notice's state,
// which would tell anybody that the person on the poster was refused.
func (s *Service) explainClosed(ctx context.Context, c record.Case, n record.Notice) (string, error) {
	notices, err := s.Cases.CaseNotices(ctx, c.Number)
	isNewDisplay := func(later record.Notice) bool { return later.What == n.What && s.Cases.TakesObjections(c, later) }
	if n.State.IsOver() && slices.ContainsFunc(notices, isNewDisplay) {
		return "本事项已重新公示，请以新的公示为准。如有异议，请扫描新公示上的二维码提出。", err
	}
	return procedure.ObjectionsClosed().Message, err
}

// textWithCorrections returns the text of a notice, followed by its correction notices, which have no public
// page of their own.
func (s *Service) textWithCorrections(ctx context.Context, n record.Notice) (string, error) {
	if len(n.CorrectedBy) == 0 {
		return n.Text, nil
	}
	notices, err := s.Cases.Reader.CaseNotices(ctx, n.Case)
	lines := []string{n.NotedText()}
	for _, later := range notices {
		if later.Corrects == n.ID {
			lines = append(lines, later.Title, later.Text)
		}
	}
	return strings.Join(lines, "\n"), err
}

// objectPublicly raises an objection to a notice without an account, and returns its tracking code.
func (s *Service) objectPublicly(
	ctx context.Context, in *rest.IDBody[NoticeObjection],
) (*rest.Reply[PublicReceipt], error) {
	c, n, err := s.findObjectableNotice(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	call := rest.CallOf(ctx)
	return s.raiseObjection(withResidentCaller(ctx, c.District, call.Digest), CodeOf(call.Key), c, n,
		procedure.ResidentOf(c.District), in.Body)
}

// takeObjection raises an objection that a clerk has received at a counter, and returns the tracking code
// for the objector.
func (s *Service) takeObjection(
	ctx context.Context, in *rest.CaseBody[CounterObjection],
) (*rest.Reply[PublicReceipt], error) {
	c, by, err := s.objectionService().ObjectionTaker(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	_, n, err := s.findObjectableNotice(ctx, in.Body.Notice)
	if err != nil {
		return nil, err
	}
	if n.Case != c.Number {
		return nil, errNoDisplay
	}

	call := rest.CallOf(ctx)
	code := CodeOf(call.Key)

	// the record shows command ids, and the key gives the code
	call.Key = "r-" + idempotency.Digest("command", call.Key)[:40]
	return s.raiseObjection(rest.WithCall(ctx, call), code, c, n, by, in.Body.NoticeObjection)
}

// raiseObjection stores objection o to notice n under a tracking code, sends it to case c, and returns the receipt. It
// refuses a late or blank objection, and rate-limits residents. The code is stored first, and is useless until the
// command is stored too.
func (s *Service) raiseObjection(
	ctx context.Context, code string, c record.Case, n record.Notice, by procedure.Actor, o NoticeObjection,
) (*rest.Reply[PublicReceipt], error) {
	stored, err := s.Cases.StoredOnce(ctx, rest.CallOf(ctx), func() (*record.Command, error) {
		switch {
		case !s.Cases.TakesObjections(c, n):
			return nil, procedure.ObjectionsClosed()
		case strings.TrimSpace(o.Text) == "":
			return nil, procedure.Invalidf("objection.text", "请写明异议的具体内容。")
		case by.Role == procedure.Resident:
			if err := s.rateLimit(ctx, "objection", maxObjections); err != nil {
				return nil, err
			}
		}

		told := personal.NoticeVersion(personal.Objector, o.Privacy)
		err := s.Residents.SaveResidentCode(ctx, idempotency.Digest(code), rest.CallOf(ctx).Key, told.Version)
		if err != nil {
			return nil, err
		}

		command := procedure.Command{
			Case:   c.Number,
			Action: procedure.ActObject,
			Actor:  by,
			Notice: &procedure.Posted{Notice: n.ID},
		}
		return s.objectionService().StoreObjection(ctx, rest.CallOf(ctx), command, objections.ObjectionWords{
			Text:  o.Text,
			Who:   o.Who,
			Phone: o.Phone,
		})
	})
	if err != nil {
		return nil, err
	}

	telemetry.NoteCase(ctx, c.Number)
	if err := s.objectionService().SendObjection(ctx, *stored); err != nil {
		return nil, err
	}
	return rest.Answer(PublicReceipt{Number: c.Number, Code: code}), nil
}

func (s *Service) listCaseObjections(
	ctx context.Context, in *rest.CasePath,
) (*rest.Reply[objections.CaseObjections], error) {
	return rest.ReplyOf(s.objectionService().CaseObjections(ctx, in.Number))
}

func (s *Service) replyToObjections(
	ctx context.Context, in *rest.CaseBody[ObjectionReply],
) (*rest.Reply[objections.CaseObjections], error) {
	err := s.objectionService().
		ReplyToObjections(ctx, rest.CallOf(ctx), in.Number, in.Body.Nos, in.Body.Upheld, in.Body.Answer)
	if err != nil {
		return nil, err
	}
	return s.listCaseObjections(ctx, &in.CasePath)
}

// errObjectorsCode refuses an objector's code wherever an applicant's is needed.
var errObjectorsCode = procedure.Errorf(procedure.NotFound, "resident.objector",
	"该查询码仅用于查看异议的答复。")

// followObjection returns an objection and its reply to the objector, and nothing else of the case.
func (s *Service) followObjection(ctx context.Context, command record.Command) (*rest.Reply[Followed], error) {
	c, n, err := s.findObjectableNotice(ctx, command.Notice.Notice)
	if err != nil {
		return nil, err
	}

	all, err := s.Cases.Objections(ctx, c.Number)
	if err != nil {
		return nil, err
	}

	out := Followed{
		Number:   c.Number,
		Name:     c.KindName,
		Title:    "对「" + n.Title + "」的异议",
		Open:     true,
		Objector: true,
		Asks:     []FollowedAsk{},
		Sentence: "异议已收到，正在核查。",
		Steps:    []FollowedStep{{At: command.At, Text: "您提出了异议", Note: objections.ObjectionWordsOf(command).Text}},
	}

	switch i := slices.IndexFunc(all, func(o cases.Objection) bool { return o.Raised.Command == command.ID }); {
	case command.State == record.CommandRefused:
		out.Open, out.Sentence = false, "该异议未能登记。"+procedure.FullStop(command.Reason)
	case i >= 0 && all[i].Answered != nil:
		o := all[i]
		reply, err := s.objectionService().LoadReplyText(ctx, o)
		if err != nil {
			return nil, err
		}
		units, err := s.Access.Units(ctx)
		if err != nil {
			return nil, err
		}
		out.Open, out.Sentence = false, "已答复："+o.Reply.Result()+"。答复内容见下方办理记录。"
		out.Steps = append(out.Steps, FollowedStep{
			At:   o.Answered.At,
			Text: units[o.Answered.Actor.Unit].Name + "答复：" + o.Reply.Result(),
			Note: reply,
		})
	case !c.State.Open():
		out.Open, out.Sentence = false, "公示事项已停止办理，异议不再核查。"
	case s.Cases.TakesObjections(c, n):
		out.Sentence = "异议已收到，将在公示期满后核查，答复在本页显示。"
	}

	return rest.Answer(out), nil
}

func (s *Service) objectionService() objections.Service {
	return objections.Service{Cases: s.Cases, Reader: s.Cases.Reader}
}
