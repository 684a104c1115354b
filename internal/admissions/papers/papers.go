// Package papers defines the documents of an admission: the joint meeting's reply to the applicant (批复), the
// assignment of each community (任务书), and the notice that an application is not accepted (不予受理通知).
package papers

import (
	"context"
	_ "embed"
	"fmt"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/admissions"
	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

//go:embed signature.txt
var signature string

// Source is where the documents read their facts.
type Source struct {
	Read admissions.Reader
	// Posts returns the posts in which the reader sees a case.
	Posts func(ctx context.Context, number string) ([]record.Post, error)
}

// Kinds returns the kinds of document.
func (s Source) Kinds() []document.Kind {
	return []document.Kind{s.defineReply(), s.defineAssignment(), s.defineRefusal()}
}

// define returns the kind of an admission's letter. Its plain template and its official letterhead have the same text.
func define[T any](s Source, spec document.Spec[T], list func(caseFile) []document.Document[T]) document.Kind {
	spec.Procedures = []procedure.Kind{admissions.Kind}
	spec.Template = "@page official\n" + spec.RedHeadText + signature
	spec.OnePage = true
	spec.List = func(ctx context.Context, c document.Case) ([]document.Document[T], error) {
		r, err := s.Read(c.Form, c.Events)
		if err != nil {
			return nil, fmt.Errorf("the documents of %s: %w", c.Number, err)
		}
		posts, err := s.Posts(ctx, c.Number)
		if err != nil {
			return nil, err
		}
		return list(caseFile{Case: c, Record: r, readerPosts: posts}), nil
	}
	return document.Define(spec)
}

// caseFile is a case with what its documents state.
type caseFile struct {
	document.Case
	admissions.Record
	readerPosts []record.Post // those in which the reader sees the case
}

// isUndecided reports whether the application may still be admitted.
func (f caseFile) isUndecided() bool {
	return f.Refusal == nil && f.Rejection == nil && f.Admission == nil && f.End == nil
}

// Letter holds the placeholders that all three documents have.
type Letter struct {
	Standing   string    `doc:"效力说明,required" help:"关于草稿、事项已结束、已更正或已重新办理的说明；通常为空"`
	Title      string    `doc:"事项,required" help:"事项名称"`
	Department string    `doc:"申请单位" help:"申请准入的部门"`
	Filed      time.Time `doc:"申请日期" help:"提交申请的日期"`
	Signed     string    `doc:"落款" help:"出具文书的单位"`
}

// IssuerName returns the body that signs the letter.
func (l Letter) IssuerName() string { return l.Signed }

// letter returns the common placeholders of the document that records act. ending is empty unless the work has ended.
func (f caseFile) letter(act admissions.Act, ending string) Letter {
	standing := ending
	if act.Replaces {
		standing += "本事项已重新办理，此前印发的同名文书不再执行。"
	}
	if !act.CorrectedAt.IsZero() {
		standing += "本文书已按" + formatDayOf(act.CorrectedAt) + "修改后的内容印制，如与此前印发的文书不一致，以本文书为准。"
	}
	return Letter{
		Standing:   standing,
		Title:      f.Work.Title,
		Department: f.UnitName(f.Unit, act.At),
		Filed:      f.StartedAt,
		Signed:     f.UnitName(act.Unit, act.At),
	}
}

// describeEnd returns the sentence that says that admitted work has ended, or "".
func (f caseFile) describeEnd() string {
	if f.End == nil {
		return ""
	}

	const completed = "本事项已结束，本文书不再作为开展工作的依据。" // it leaves the list after its last day
	if f.End.State == "" && hasFinished(f.Work, calendar.DateOf(f.End.At)) {
		return completed
	}

	how := "结束"
	switch f.End.State {
	case procedure.Revoked:
		how = "撤销准入"
	case procedure.Lapsed:
		how = "失效"
	case procedure.Cancelled, procedure.Withdrawn, procedure.Terminated:
		how = describeEarlyEnd(f.End.Cause)
	case procedure.Completed:
		return completed
	}
	return "本事项已于" + formatDayOf(f.End.At) + how + "，本文书不再作为开展工作的依据。"
}

// describeEarlyEnd returns the verb for work that has ended before its time.
func describeEarlyEnd(cause procedure.EndCause) string {
	switch cause {
	case procedure.FinishedEarly:
		return "提前完成"
	case procedure.Delisted:
		return "移出清单"
	}
	return "停止执行"
}

// markIfEnded marks the document of admitted work that has ended, so that no list offers it as being in force.
func markIfEnded[T any](f caseFile, d document.Document[T]) document.Document[T] {
	if f.End != nil {
		d.Title += "（事项已结束）"
		d.Used = true
	}
	return d
}

// describeEarlyWork tells the applicant of an emergency that was turned down at a time what follows for the work that
// the communities were told to begin. It returns "" for other work.
func (f caseFile) describeEarlyWork(at time.Time) (text string) {
	w, day := f.Work, calendar.DateOf(at)
	if !w.IsEmergency {
		return ""
	}
	if w.Start.After(day) {
		return "社区不再按紧急事项先行开展本项工作。"
	}

	if !hasFinished(w, day) {
		text = "社区先行开展的工作应立即停止。"
	}
	if w.Fen > 0 {
		text += "社区已开展工作的经费，请你单位据实拨付。"
	}
	return text
}

func hasFinished(w admissions.Work, day calendar.Date) bool {
	return !w.End.IsZero() && day.After(w.End)
}

// provide returns the Data of a document whose values are known.
func provide[T any](data T) func(context.Context) (T, error) {
	return func(context.Context) (T, error) { return data, nil }
}

// asSentence returns what somebody has typed, with a full stop.
func asSentence(text string) string { return procedure.FullStop(strings.TrimSpace(text)) }

func formatDay(d calendar.Date) string { return procedure.WithoutWeekdays(d.Long()) }

func formatDayOf(t time.Time) string { return formatDay(calendar.DateOf(t)) }
