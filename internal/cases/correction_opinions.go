package cases

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// When users answer a task, they may write a comment (the opinion), attach files, and state an earlier day on which
// the step took place. This file lets them correct these like a form field. The decision itself does not change.

// CorrectableOpinion is an opinion that the session's post has written, and may correct.
type CorrectableOpinion struct {
	Task  string              `json:"task"`
	Step  string              `json:"step" doc:"the title of its stage"`
	Title string              `json:"title"`
	Text  string              `json:"text" doc:"the text of the opinion that is in force"`
	Files []record.Attachment `json:"files,omitempty" doc:"the files that are attached to the answer, and not marked as wrong"`
	Day   *CorrectableDay     `json:"day,omitempty" doc:"the earlier day that the answer has named, and its limits; absent if it has named none, unless it records a payment of a designed procedure, or work on paper that follows a step with an earlier day"`
	Pays  bool                `json:"pays,omitempty" doc:"whether the answer records a payment of a designed procedure; an opinion can then be added"`

	Public bool `json:"public,omitempty" doc:"whether a public notice may quote the opinion"`
}

// RightOpinion is the text that the opinion of a task's answer should have had.
type RightOpinion struct {
	Task       string   `json:"task" maxLength:"100"`
	Text       string   `json:"text" maxLength:"20000" text:"lines"`
	WrongFiles []string `json:"wrong_files,omitempty" maxItems:"50" doc:"the answer's attachments that were uploaded by mistake; the right ones go into files"`
	Day        string   `json:"day,omitempty" maxLength:"10" doc:"the right earlier day of the answer; with it, an empty text leaves the opinion as it is"`
}

// answersWithOpinions returns the standing answers with which staff have written an opinion, sent files or named an
// earlier day, and the payments of a designed procedure, oldest first.
func (p casePast) answersWithOpinions() (answers []entry) {
	for _, answer := range p.progress.Answers {
		answers = slices.DeleteFunc(answers, func(e entry) bool { return e.task.ID == answer.Task })
		t := p.findTask(answer.Task)
		e := entry{Event: answer.Event, task: t, isOpinion: true}
		e.Files = p.filesOutsideForm(answer.Event)
		e.isPayment = p.hasPaid(t)
		e.mayLackDay = p.mayHaveMissedDay(t)
		hasContent := e.Note != "" || len(e.Files) > 0 || e.hasDay()
		if t.State == record.TaskDone && hasContent && e.Actor.IsStaff() {
			answers = append(answers, e)
		}
	}
	return answers
}

// filesOutsideForm returns the attachments of an answer that are not in a field of its form.
func (p casePast) filesOutsideForm(answer procedure.Event) []string {
	inForm := record.AppendAttachmentIDs(nil, p.Proc.Attachments(procedure.FormBefore(p.stored, answer.Seq+1)))
	return slices.DeleteFunc(slices.Clone(answer.Files), func(id string) bool { return slices.Contains(inForm, id) })
}

// hasDay reports whether the day of the answer e can be corrected.
func (e entry) hasDay() bool { return !e.task.HappenedOn.IsZero() || e.isPayment || e.mayLackDay }

// opinionTitle returns what the opinion, the files and the earlier day of the answer e are called.
func (e entry) opinionTitle() string {
	var parts []string
	if e.Note != "" || e.isPayment {
		parts = append(parts, "意见")
	}
	if len(e.Files) > 0 {
		parts = append(parts, "附件")
	}
	if e.hasDay() {
		parts = append(parts, "办理日期")
	}
	return e.title() + "的" + strings.Replace(strings.Join(parts, "和"), "和附件和", "、附件和", 1)
}

// listCorrectableOpinions returns the opinions that the user may correct; never nil.
func (s *Service) listCorrectableOpinions(ctx context.Context, p casePast) ([]CorrectableOpinion, error) {
	opinions := []CorrectableOpinion{}
	for _, e := range p.answersWithOpinions() {
		if _, no := p.correctorOf(e, e.opinionTitle()); no != nil {
			continue
		}
		files, err := s.FilterEventAttachments(ctx, p.Loaded, []procedure.Event{e.Event}, p.hidden)
		if err != nil {
			return nil, err
		}
		opinions = append(opinions, CorrectableOpinion{
			Task:   e.task.ID,
			Step:   e.title(),
			Title:  e.opinionTitle(),
			Text:   e.Note,
			Files:  files,
			Day:    p.correctableDay(e.task),
			Pays:   e.isPayment,
			Public: p.isPublicOpinion(e),
		})
	}
	return opinions, nil
}

// isPublicOpinion reports whether a notice may quote the opinion of the answer e.
func (p casePast) isPublicOpinion(e entry) bool {
	answer, _ := slicex.Find(p.progress.Answers, func(a procedure.TaskAnswer) bool { return a.Event.Seq == e.Seq })
	stage, _ := p.Proc.Stage(answer.Stage)
	option, _ := stage.Option(answer.Answer)
	isQuoted, _ := p.Proc.PublicAnswers.Of(answer.Stage, option)
	return isDecidingTask(e.task) && isQuoted
}

// findOpinionSlips returns a slip for each of the right opinions that differs from the one in force.
func (p casePast) findOpinionSlips(right []RightOpinion) (slips []slip, _ error) {
	answers := p.answersWithOpinions()
	for _, opinion := range right {
		i := slices.IndexFunc(answers, func(e entry) bool { return e.task.ID == opinion.Task })
		if i < 0 {
			return nil, procedure.Conflictf("correction.not_entered",
				"仅可更正本办件中已办理且有意见、附件或实际办理日期的待办。")
		}

		answer, text := answers[i], strings.TrimSpace(opinion.Text)
		if opinion.Day != "" {
			text = cmp.Or(text, answer.Note)
		}

		day, err := p.correctDay(answer.task, opinion.Day)
		switch {
		case err != nil:
			return nil, err
		case slices.ContainsFunc(opinion.WrongFiles, func(id string) bool {
			return !slices.Contains(answer.Files, id)
		}):
			return nil, procedure.Invalidf("attachment.unknown", "所选附件非「%s」环节上传，或已更正。",
				answer.title())
		case text == "" && answer.Note != "":
			return nil, procedure.Invalidf("opinion.required", "「%s」不得为空，请填写正确内容。",
				answer.opinionTitle())
		case slices.ContainsFunc(slips, func(s slip) bool { return s.entry.task.ID == opinion.Task }):
			return nil, procedure.Invalidf("correction.twice", "「%s」重复，请仅保留一项。", answer.opinionTitle())
		case day != nil:
			day.SameText = text == answer.Note
		case text == answer.Note && len(opinion.WrongFiles) == 0:
			continue
		}

		slips = append(slips, slip{
			entry:      answer,
			opinion:    text,
			wrongFiles: record.AppendOnce(nil, opinion.WrongFiles...),
			day:        day,
		})
	}
	return slips, nil
}

// noteOpinions adds the opinions among the slips to the correction.
func (a *assessment) noteOpinions() {
	a.opinions = map[int64]string{}
	for _, s := range a.slips {
		if s.isOpinion() {
			t := s.entry.task
			a.Opinions = append(a.Opinions, procedure.CorrectedOpinion{
				Task:       t.ID,
				Stage:      t.Stage,
				Title:      t.Title,
				Answer:     s.entry.Seq,
				WrongFiles: s.wrongFiles,
				Day:        s.day,
			})
			a.opinions[s.entry.Seq] = s.opinion
			option, _ := procedure.Stage{Options: t.Options}.Option(t.Answer)
			if option.Attachment && len(s.wrongFiles) > 0 && len(s.wrongFiles) == len(s.entry.Files) {
				a.evidence = "「" + t.Title + "」更正后的附件"
			}
		}
	}
	a.opinionChanges = describeOpinions(a.stored, a.Opinions, a.opinions)
}

// replacedFiles returns procedure.FilesOf each stage of which the correction declares a file wrong.
func (a *assessment) replacedFiles() (names []string) {
	for _, o := range a.Opinions {
		if len(o.WrongFiles) > 0 {
			names = append(names, procedure.FilesOf(o.Stage))
		}
	}
	return names
}

// opinionsCorrectedWith returns the right opinions that were recorded with the correction e, by the
// event of their answer.
func (p casePast) opinionsCorrectedWith(e procedure.Event) map[int64]string {
	right := map[int64]string{}
	for _, later := range p.stored[e.Seq:] {
		opinion, is := later.AsCorrectedOpinion()
		if !is {
			break
		}
		right[opinion.Answer] = later.Note
	}
	return right
}

// describeOpinions returns how the right opinions, by the event of their answer, differ from those after
// some stored events.
func describeOpinions(
	stored []procedure.Event, opinions []procedure.CorrectedOpinion, right map[int64]string,
) []procedure.ChangedValue {
	if len(opinions) == 0 {
		return nil
	}

	events := procedure.Restate(stored)
	var changes []procedure.ChangedValue
	for _, o := range opinions {
		if was := events[o.Answer-1].Note; was != right[o.Answer] {
			changes = append(changes, procedure.ChangedValue{
				Field: o.Task,
				Title: o.Title + "的意见",
				Was:   was,
				Now:   right[o.Answer],
			})
		}
		if o.Day != nil {
			was := cmp.Or(o.Day.Was, calendar.DateOf(stored[o.Answer-1].At))
			changes = append(changes, describeDay(o.Task, o.Title+"的办理日期", was, o.Day.Is))
		}
		if len(o.WrongFiles) > 0 {
			was := fmt.Sprintf("%d 份误传的文件", len(o.WrongFiles))
			changes = append(changes, procedure.ChangedValue{
				Field: o.Task,
				Title: o.Title + "的附件",
				Was:   was,
				Now:   "以更正时上传的为准",
			})
		}
	}

	return changes
}

// markWrongFiles marks, in place, the names of the files that a correction of the case has declared wrong.
func (s *Service) markWrongFiles(ctx context.Context, number string, files []record.Attachment) error {
	if len(files) == 0 {
		return nil
	}

	events, err := s.Reader.RareEvents(ctx, number)
	if err != nil {
		return err
	}

	for _, e := range events {
		opinion, _ := e.AsCorrectedOpinion()
		for i, f := range files {
			if slices.Contains(opinion.WrongFiles, f.ID) {
				files[i].Name = "（误传）" + f.Name
			}
		}
	}

	return nil
}
