package objections

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// CaseObjections are the objections of a case as the session may read them.
type CaseObjections struct {
	Items    []CaseObjection `json:"items" doc:"the objections, oldest first"`
	Notice   string          `json:"notice,omitempty" doc:"the notice to which the session can enter an objection now"`
	MayReply bool            `json:"may_reply"`
}

// CaseObjection is one objection. Everybody who sees the case reads its number, its times and its result.
type CaseObjection struct {
	No       int        `json:"no"`
	At       time.Time  `json:"at"`
	TakenBy  string     `json:"taken_by,omitempty" doc:"the clerk at the counter; empty: it came online"`
	Text     string     `json:"text,omitempty"`
	Who      string     `json:"who,omitempty"`
	Phone    string     `json:"phone,omitempty"`
	Withheld string     `json:"withheld,omitempty" doc:"a sentence that says what is left out and why"`
	Answered *time.Time `json:"answered,omitempty"`
	Upheld   bool       `json:"upheld,omitempty"`
	Answer   string     `json:"answer,omitempty"`
	By       string     `json:"by,omitempty" doc:"the person who has replied"`
}

// ObjectionWords is what an objection or a reply says. It is stored encrypted in its command, and is no
// part of the record.
type ObjectionWords struct {
	Text  string `json:"text"`
	Who   string `json:"who,omitempty"`
	Phone string `json:"phone,omitempty"`
}

// ObjectionWordsOf returns the text, name and phone stored in the command of an objection or reply. They are empty
// after the private fields of its case were erased.
func ObjectionWordsOf(c record.Command) ObjectionWords {
	var fields map[string]ObjectionWords
	_ = json.Unmarshal(c.Fields, &fields) // StoreObjection wrote them
	return fields[procedure.ObjectionField]
}

// CaseObjections lists a case's objections. Only investigators, auditors, supervisors and the clerk who entered one get
// its text and the objector's identity. An interest in the case hides the identity from an investigator, and both from
// an auditor or supervisor. Helpers and added signers of an investigation get only the text.
func (s Service) CaseObjections(ctx context.Context, number string) (CaseObjections, error) {
	out := CaseObjections{Items: []CaseObjection{}}
	loaded, err := s.Cases.LoadCurrent(ctx, number)
	if err != nil || len(loaded.Proc.Investigations) == 0 {
		return out, err
	}

	notices, err := s.Cases.CaseNotices(ctx, number)
	if err != nil {
		return out, err
	}
	for _, n := range notices {
		if s.Cases.TakesObjections(loaded.Case, n) && !loaded.Who.ReadsOnly() {
			out.Notice = n.ID
		}
	}

	_, out.MayReply = loaded.ReplyTask()
	tasks, examines := loaded.InvestigationTasks(), loaded.Who.Has(cases.ExaminerRoles...) && !loaded.HasOwnInterest()
	texts := examines || len(tasks) > 0
	names := examines || (slices.ContainsFunc(tasks, record.Task.IsDeciding) && !loaded.HasOwnInterest())
	all, err := s.Cases.Objections(ctx, number)
	if err != nil {
		return out, err
	}

	for _, o := range all {
		clerk := o.Raised.Actor
		by, inPost := loaded.Who.ActorFor(procedure.Holder{
			Unit: clerk.Unit,
			Role: clerk.Role,
			User: clerk.User,
		}, loaded.Case.Kind)
		entered := inPost && by.For == ""
		v, err := s.objectionView(ctx, o, (texts || entered) && !loaded.IsUnrecorded, names || entered)
		if err != nil {
			return out, err
		}

		if v.Text != "" {
			cases.NoteReading(ctx, loaded.Case, cases.ReadsPrivateFields)
		}
		if loaded.IsUnrecorded {
			v.Withheld, out.MayReply = cases.UnrecordedNote, false
		}
		out.Items = append(out.Items, v)
	}

	return out, nil
}

// objectionView returns o for display. It includes the text and reply only if texts is set, and the objector
// only if names is too.
func (s Service) objectionView(ctx context.Context, o cases.Objection, texts, names bool) (CaseObjection, error) {
	v := CaseObjection{No: o.No, At: o.Raised.At, Upheld: o.Reply.Upheld}
	if o.Raised.Actor.Role != procedure.Resident {
		v.TakenBy = o.Raised.Actor.Title()
	}
	if o.Answered != nil {
		v.Answered, v.By = &o.Answered.At, o.Answered.Actor.Title()
	}

	if !texts {
		v.Withheld = "异议内容和异议人保密，仅督查、审计可查看；公示期满后，核查人员也可查看。"
		return v, nil
	}
	raised, err := s.Reader.Command(ctx, o.Raised.Command)
	if err != nil {
		return v, err
	}

	words := ObjectionWordsOf(raised)
	v.Text = words.Text
	switch {
	case words.Text == "":
		v.Withheld = "内容已过保存期限，已删除。"
	case names:
		v.Who, v.Phone = words.Who, words.Phone
	default:
		v.Withheld = "异议人信息保密。"
	}

	v.Answer, err = s.LoadReplyText(ctx, o)
	return v, err
}

// LoadReplyText returns the text of the reply to an objection, or "" if it has none.
func (s Service) LoadReplyText(ctx context.Context, o cases.Objection) (string, error) {
	if o.Answered == nil {
		return "", nil
	}
	c, err := s.Reader.Command(ctx, o.Answered.Command)
	return ObjectionWordsOf(c).Text, err
}

// ObjectionTaker loads a case, and returns it with the user as the clerk who enters a resident's objection. It refuses
// a read-only post.
func (s Service) ObjectionTaker(ctx context.Context, number string) (record.Case, procedure.Actor, error) {
	loaded, err := s.Cases.LoadForReading(ctx, number)
	if err != nil {
		return record.Case{}, procedure.Actor{}, err
	}
	if loaded.Who.ReadsOnly() {
		return loaded.Case, procedure.Actor{}, procedure.Errorf(procedure.Forbidden, "post.read_only",
			"您的岗位仅有查阅权限，无法办理。")
	}
	return loaded.Case, loaded.Who.Actor(), nil
}

// ReplyToObjections stores and sends one reply that upholds or dismisses the objections numbered nos. It refuses an
// empty text, and a user who holds no open task that investigates them.
func (s Service) ReplyToObjections(
	ctx context.Context, call idempotency.Call, number string, nos []int, upheld bool, text string,
) error {
	stored, err := s.Cases.StoredOnce(ctx, call, func() (*record.Command, error) {
		loaded, err := s.Cases.LoadForReading(ctx, number)
		if err != nil {
			return nil, err
		}

		t, holds := loaded.ReplyTask()
		switch {
		case !holds:
			return nil, procedure.Errorf(procedure.Forbidden, "objection.not_investigator",
				"异议须在公示期满后由当前核查人员答复。")
		case strings.TrimSpace(text) == "":
			return nil, procedure.Invalidf("objection.text", "请写明核查的情况和结论。")
		}

		// The response shows the objections. If that cannot be recorded, the reply must fail before it is stored.
		cases.NoteReading(ctx, loaded.Case, cases.ReadsPrivateFields)
		if err := record.WriteReadings(ctx); err != nil {
			return nil, err
		}

		c := procedure.Command{
			Case:       number,
			Action:     procedure.ActReply,
			Task:       t.ID,
			Actor:      loaded.ActorForTask(t),
			Answer:     procedure.ObjectionDismissed,
			Objections: slices.Compact(slices.Sorted(slices.Values(nos))),
		}

		if upheld {
			c.Answer = procedure.ObjectionUpheld
		}
		return s.StoreObjection(ctx, call, c, ObjectionWords{Text: text})
	})
	if err != nil {
		return err
	}
	return s.SendObjection(ctx, *stored)
}

// StoreObjection stores the objection or reply command c with its words w, under call's idempotency
// key. It does not send c.
func (s Service) StoreObjection(
	ctx context.Context, call idempotency.Call, c procedure.Command, w ObjectionWords,
) (*record.Command, error) {
	w = ObjectionWords{
		Text:  strings.TrimSpace(w.Text),
		Who:   strings.TrimSpace(w.Who),
		Phone: strings.TrimSpace(w.Phone),
	}
	fields, err := json.Marshal(map[string]ObjectionWords{procedure.ObjectionField: w})
	if err != nil {
		return nil, err
	}
	return s.Cases.Store(ctx, call, record.Command{Command: c, Fields: fields})
}

// SendObjection sends the stored command of an objection or reply to the workflow. It returns nil if the engine does
// not respond, because the relay will resend it. A refusal saves no draft, which would keep the text outside the case.
func (s Service) SendObjection(ctx context.Context, c record.Command) error {
	if err := s.Cases.SendAndSettle(ctx, c); !errors.Is(err, cases.ErrUnconfirmed) {
		return err
	}
	return nil
}
