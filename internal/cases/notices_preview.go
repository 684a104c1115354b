package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// PreviewInput is an answer that the user is about to give, with the form as currently filled in.
type PreviewInput struct {
	Answer   procedure.Answer `json:"answer" maxLength:"40"`
	Opinion  string           `json:"opinion,omitempty" maxLength:"20000" text:"lines"`
	Form     json.RawMessage  `json:"form,omitempty"`
	Happened *HappenedInput   `json:"happened,omitempty"`
}

// NoticePreview is the preview of a notice, shown to the person about to publish it.
type NoticePreview struct {
	Series string      `json:"series,omitempty"`
	No     string      `json:"no,omitempty"`
	Title  string      `json:"title"`
	Body   blocks.Body `json:"body"`
	Signed string      `json:"signed"`
	Day    string      `json:"day" doc:"the civil day on which the notice would be published"`
	HTML   string      `json:"html" doc:"the page as it would be printed, without its QR code"`
}

// PreviewNotices renders the notices that the answer in would publish, and stores nothing. It refuses unless the
// user holds the task. It returns an empty list if the form is not complete enough yet, or if the user is only a
// helper or an added signer.
func (s *Service) PreviewNotices(ctx context.Context, task string, in PreviewInput) ([]NoticePreview, error) {
	loaded, currentTask, err := s.LoadTask(ctx, task)
	if err != nil {
		return nil, err
	}
	if no := loaded.RequireHolder(currentTask); no != nil {
		return nil, no
	}
	if loaded, err = loaded.withEarlierDay(currentTask, in.Answer, in.Happened); err != nil {
		return nil, err
	}

	previews := []NoticePreview{}
	intake := s.Intakes[loaded.Case.Kind]
	if intake.Announce == nil || !currentTask.IsDeciding() {
		return previews, nil
	}

	form, err := s.Reader.CaseForm(ctx, loaded.Case.Number)
	if err != nil {
		return nil, err
	}

	if sent := in.Form; len(sent) > 0 && string(sent) != "null" && loaded.takesForm(currentTask) {
		written, err := loaded.Proc.Write(currentTask.Stage, form, RestoreNames(form, sent, loaded.Withheld.Names))
		if err != nil || len(written.Refused) > 0 { // the check says where
			return previews, err
		}
		form = written.Form
		if len(loaded.Proc.Computed) > 0 {
			corrected, err := s.checkEditedForm(ctx, loaded, currentTask, sent)
			if err != nil {
				return nil, err
			}
			form = corrected.form
			if !corrected.check.OK { // an unfinished form lacks what the intake fills in
				if form, err = WithDerivedFields(form, corrected.check.Derived); err != nil {
					return nil, err
				}
			}
		}
	}

	filed, _, err := intake.File(ctx, form, loaded.formFiler(currentTask), loaded.actTime())
	if procedure.AsError(err) != nil { // it is not filled in far enough: the check says where
		return previews, nil
	}
	if err != nil {
		return nil, err
	}

	on := hook.NoticeInputs{Now: s.Clock.Now()}
	if on.Calendar, err = s.Reader.Calendar(ctx, ""); err != nil {
		return nil, err
	}
	if a, err := FindAction(
		loaded.WithSnapshot().TaskActions(currentTask), procedure.ActAnswer, in.Answer,
	); err == nil {
		in.Opinion = a.opinionToRecord(in.Opinion)
	}

	before, counted, err := s.simulateEvents(ctx, loaded, currentTask, in)
	if err != nil {
		return nil, err
	}
	if counted != nil {
		on.Counted, on.Tally = *counted, counted.Text()+"。"
	}

	running, err := s.Filed(ctx, loaded.Case.Number)
	if err != nil {
		return nil, err
	}
	on.Figures = running.Figures
	hung, err := s.Reader.CaseNotices(ctx, loaded.Case.Number)
	if err != nil {
		return nil, err
	}

	if len(hung) > 0 {
		on.Signed = hung[len(hung)-1].Signed
	}
	posted, err := intake.Announce(filed.Facts, currentTask.Stage, in.Answer, on)
	if err != nil {
		return nil, err
	}

	for _, notice := range posted {
		body := notice.Blocks()
		notice.From = on.Now
		if intake.WriteNotice != nil {
			added, err := intake.WriteNotice(notice, form, before)
			if err != nil {
				return nil, err
			}
			body = blocks.Join(body, added.Body)
		}

		shown := s.DisplayedNotice(loaded.Proc, record.Notice{
			Case:     loaded.Case.Number,
			District: loaded.Case.District,
			Series:   notice.Series,
			No:       notice.No,
			Title:    cmp.Or(notice.Subject, notice.Title),
			Body:     body,
			Signed:   notice.Signed,
			From:     on.Now,
		}.Masked())

		p := NoticePreview{
			Series: shown.Series,
			No:     notice.No,
			Title:  shown.Title,
			Body:   shown.Body,
			Signed: shown.Signed,
			Day:    s.Clock.Today(),
		}

		filled, err := s.Printing().FillNotice(ctx, shown, "")
		if err != nil {
			return nil, err
		}
		p.HTML = filled.HTML()
		previews = append(previews, p)
	}

	return previews, nil
}

// simulateEvents returns a case's events as they would be after the answer in, for a preview of notices. It
// removes all BallotCounted events and appends one for the extension's latest vote count, which it also returns
// (nil if there is none).
func (s *Service) simulateEvents(
	ctx context.Context, loaded Loaded, t record.Task, in PreviewInput,
) (before []procedure.Event, last *procedure.Counted, err error) {
	answered := procedure.NewEvent(procedure.TaskAnswered, loaded.Now, procedure.SystemEngine, "",
		procedure.Answered{Task: t.ID, Stage: t.Stage, Answer: in.Answer, Happened: loaded.happened})
	answered.Note = strings.TrimSpace(in.Opinion)
	if before, err = s.Reader.Events(ctx, t.Case, 0, 0); err != nil {
		return nil, nil, err
	}

	isCount := func(e procedure.Event) bool { return e.Type == procedure.BallotCounted }
	before = append(slices.DeleteFunc(before, isCount), answered)
	lastCount := s.ExtensionOf(loaded.Proc).LastCount
	if lastCount == nil {
		return before, nil, nil
	}

	last, names, err := lastCount(ctx, t.Case)
	if err != nil || last == nil {
		return before, nil, err
	}
	counted := procedure.NewEvent(procedure.BallotCounted, s.Clock.Now(), procedure.SystemEngine, "", *last)
	counted.Fields = names
	return append(before, counted), last, nil
}
