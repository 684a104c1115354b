package residents

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/width"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// ResidentCode is a lookup code (查询码) as typed.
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
	Name     string         `json:"name" doc:"of its procedure"`
	Title    string         `json:"title"`
	Open     bool           `json:"open"`
	Sentence string         `json:"sentence" doc:"where it stands"`
	Due      string         `json:"due,omitempty" doc:"by when he has his answer, as a sentence"`
	Steps    []FollowedStep `json:"steps" doc:"the oldest first"`
	Asks     []FollowedAsk  `json:"asks" doc:"what he can answer now"`
}

// FollowedStep is one completed step.
type FollowedStep struct {
	At   time.Time `json:"at"`
	Text string    `json:"text"`
	Note string    `json:"note,omitempty" doc:"what was written to him, or by him"`
}

// FollowedAsk is an answer that the resident can give now.
type FollowedAsk struct {
	Task    string           `json:"task"`
	Answer  procedure.Answer `json:"answer"`
	Label   string           `json:"label"`
	Opinion bool             `json:"opinion" doc:"he must say why"`
}

// An address must pause after maxWrongCodes wrong codes. The same pause applies to filing.
const (
	maxWrongCodes = 20
	residentPause = 5 * time.Minute
)

var errWrongCode = procedure.Errorf(procedure.NotFound, "resident.code", "没有这个查询码。请核对 16 位数字。")

// filingByCode finds the filing of a lookup code. Codes cannot be guessed; the rate limit only deters attempts.
func (s *Service) filingByCode(ctx context.Context, typed string) (record.Command, error) {
	code := strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || unicode.Is(unicode.Dash, r) {
			return -1
		}
		return r
	}, width.Fold.String(typed))
	id, err := s.Residents.ResidentCommand(ctx, rest.Digest(code))
	if err != nil {
		return record.Command{}, err
	}
	if id == "" {
		return record.Command{}, cmp.Or[error](s.rateLimit(ctx, "code", maxWrongCodes), errWrongCode)
	}
	return s.Reader.Command(ctx, id)
}

func (s *Service) followCase(ctx context.Context, in *rest.Body[ResidentCode]) (*rest.Reply[Followed], error) {
	filed, err := s.filingByCode(ctx, in.Body.Code)
	if err != nil {
		return nil, err
	}
	return s.followed(ctx, filed)
}

func (s *Service) followed(ctx context.Context, filed record.Command) (*rest.Reply[Followed], error) {
	kind, _ := s.Cases.Procedure(filed.Filing.Kind)
	out := Followed{Number: filed.Case, Name: kind.Name, Open: true, Sentence: "已收到，正在登记。", Steps: []FollowedStep{{At: filed.At, Text: "您提交了这件事"}}}
	desk, err := s.Reader.CaseDesk(ctx, access.Everything, filed.Case)
	if procedure.AsError(err) != nil { // the engine has not begun it yet
		return rest.Answer(out), nil
	}
	if err != nil {
		return nil, err
	}
	out.Title, out.Open, out.Sentence = desk.Case.Title, desk.Case.State.Open(), "正在办理。"
	for _, t := range desk.Tasks {
		if t.Added == "" {
			out.add(t)
		}
	}
	if err := s.addNotices(ctx, &out, desk); err != nil {
		return nil, err
	}
	switch {
	case !out.Open:
		out.Sentence = procedure.FullStop(desk.Case.Result)
	case len(out.Asks) > 0:
		out.Sentence = "已经答复您。解决了吗？"
	}
	clocks, err := s.Cases.Deadlines(ctx, filed.Case)
	if err != nil {
		return nil, err
	}
	version, err := s.Cases.Definitions.Published(ctx, desk.Case.Kind, desk.Case.Version)
	if err != nil {
		return nil, err
	}
	for _, k := range clocks {
		switch {
		case version.Definition.Clock(k.Clock) == nil || k.State == "stopped" || out.Due != "":
		case k.State == "paused":
			out.Due = k.Title + "已暂停：" + procedure.FullStop(procedure.GroundTitle(k.Ground))
		case k.Deadline.Due.After(s.Clock.Now()):
			out.Due = "最迟 " + k.Deadline.Day.Seen(s.Clock.Now()) + "答复您。"
		default:
			out.Due = "本应在 " + k.Deadline.Day.Seen(s.Clock.Now()) + "答复您，已经超期。"
		}
	}
	return rest.Answer(out), nil
}

// add adds one task to the view.
func (f *Followed) add(t record.Task) {
	who := t.Holder.UnitName
	if t.Holder.Role == procedure.GridWorker {
		who += t.Holder.Role.Title()
	}
	if t.Unfinished() {
		f.Sentence = "现在由" + who + t.Does + "。"
	}
	for _, o := range t.Options {
		switch {
		case t.State == record.TaskOpen && t.Owner == nil && t.Suspended == nil && o.Resident != "":
			if !slices.ContainsFunc(f.Asks, func(a FollowedAsk) bool { return a.Answer == o.Answer }) {
				f.Asks = append(f.Asks, FollowedAsk{t.ID, o.Answer, o.Resident, o.Opinion})
			}
		case t.State != record.TaskDone || o.Answer != t.Answer:
		case t.ActorUser == procedure.ResidentOf("").User:
			f.Steps = append(f.Steps, FollowedStep{*t.ClosedAt, "您答复：" + o.Resident, t.Opinion})
		case o.Told:
			f.Steps = append(f.Steps, FollowedStep{*t.ClosedAt, who + "：" + o.Word(), t.Opinion})
		default:
			f.Steps = append(f.Steps, FollowedStep{At: *t.ClosedAt, Text: who + "：" + o.Word()})
		}
	}
	if t.WhyClosed == procedure.WhySilent {
		f.Steps = append(f.Steps, FollowedStep{At: *t.ClosedAt, Text: who + "到期没有答复，已转下一步"})
	}
}

func (s *Service) answerAsResident(ctx context.Context, in *rest.Body[ResidentAnswer]) (*rest.Reply[Followed], error) {
	b := in.Body
	filed, err := s.filingByCode(ctx, b.Code)
	if err != nil {
		return nil, err
	}
	ctx = asResident(ctx, filed.Actor.Unit, rest.CallOf(ctx).Digest)
	stored, err := s.Cases.StoredOnce(ctx, func() (*record.Command, error) { return s.storeAnswer(ctx, filed, b) })
	if err != nil {
		return nil, err
	}
	_, err = s.Cases.Send(ctx, *stored)
	if no := procedure.AsError(err); no != nil { // an official was quicker; the case's own words would name him
		return nil, cmp.Or[error](s.Cases.Commands.SettleCommand(ctx, stored.ID, record.Refused(errNotAsked)), errNotAsked)
	}
	if err != nil {
		return nil, err // the same key gives its result later
	}
	return s.followed(ctx, filed)
}

var errNotAsked = rest.Conflict("resident.not_asked", "这件事现在不用您答复了，请刷新看看进展。")

func (s *Service) storeAnswer(ctx context.Context, filed record.Command, b ResidentAnswer) (*record.Command, error) {
	now, err := s.followed(ctx, filed)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(now.Body.Asks, func(a FollowedAsk) bool { return a.Task == b.Task && a.Answer == b.Answer })
	opinion := strings.TrimSpace(b.Opinion)
	switch {
	case i < 0:
		return nil, errNotAsked
	case now.Body.Asks[i].Opinion && opinion == "":
		return nil, rest.Invalid("opinion.required", "请写一句：现在是什么情况。")
	}
	call := rest.CallOf(ctx)
	stored, _, err := s.Cases.Commands.SubmitCommand(ctx, record.Command{
		Command: procedure.Command{ID: call.Key, Case: filed.Case, Action: procedure.ActAnswer, Task: b.Task, Answer: b.Answer, Actor: filed.Actor, At: s.Clock.Now()},
		Opinion: opinion, Request: call.Digest, State: record.CommandPending, Stored: s.Clock.Engine(),
	})
	return &stored, err
}
