package corrections

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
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

// opinionTitle returns what the opinion, the files and the earlier day of the answer e are called.
func opinionTitle(e cases.Entry) string {
	var parts []string
	if e.Note != "" || e.IsPayment {
		parts = append(parts, "意见")
	}
	if len(e.Files) > 0 {
		parts = append(parts, "附件")
	}
	if e.HasDay() {
		parts = append(parts, "办理日期")
	}
	return e.Title() + "的" + strings.Replace(strings.Join(parts, "和"), "和附件和", "、附件和", 1)
}

// listCorrectableOpinions returns the opinions that the user may correct; never nil.
func (s *Service) listCorrectableOpinions(ctx context.Context, p casePast) ([]CorrectableOpinion, error) {
	opinions := []CorrectableOpinion{}
	for _, e := range p.AnswersWithOpinions() {
		if _, no := p.CorrectorOf(e, opinionTitle(e)); no != nil {
			continue
		}
		files, err := s.core.FilterEventAttachments(ctx, p.Loaded, []procedure.Event{e.Event}, p.Hidden)
		if err != nil {
			return nil, err
		}
		opinions = append(opinions, CorrectableOpinion{
			Task:   e.Task.ID,
			Step:   e.Title(),
			Title:  opinionTitle(e),
			Text:   e.Note,
			Files:  files,
			Day:    p.correctableDay(e.Task),
			Pays:   e.IsPayment,
			Public: p.isPublicOpinion(e),
		})
	}
	return opinions, nil
}

// isPublicOpinion reports whether a notice may quote the opinion of the answer e.
func (p casePast) isPublicOpinion(e cases.Entry) bool {
	answer, _ := slicex.Find(p.Progress.Answers, func(a procedure.TaskAnswer) bool { return a.Event.Seq == e.Seq })
	stage, _ := p.Proc.Stage(answer.Stage)
	option, _ := stage.Option(answer.Answer)
	isQuoted, _ := p.Proc.PublicAnswers.Of(answer.Stage, option)
	return e.Task.IsDeciding() && isQuoted
}

// findOpinionSlips returns a slip for each of the right opinions that differs from the one in force.
func (p casePast) findOpinionSlips(right []RightOpinion) (slips []slip, _ error) {
	answers := p.AnswersWithOpinions()
	for _, opinion := range right {
		i := slices.IndexFunc(answers, func(e cases.Entry) bool { return e.Task.ID == opinion.Task })
		if i < 0 {
			return nil, procedure.Conflictf("correction.not_entered",
				"仅可更正本办件中已办理且有意见、附件或实际办理日期的待办。")
		}

		answer, text := answers[i], strings.TrimSpace(opinion.Text)
		if opinion.Day != "" {
			text = cmp.Or(text, answer.Note)
		}

		day, err := p.correctDay(answer.Task, opinion.Day)
		switch {
		case err != nil:
			return nil, err
		case slices.ContainsFunc(opinion.WrongFiles, func(id string) bool {
			return !slices.Contains(answer.Files, id)
		}):
			return nil, procedure.Invalidf("attachment.unknown", "所选附件非「%s」环节上传，或已更正。",
				answer.Title())
		case text == "" && answer.Note != "":
			return nil, procedure.Invalidf("opinion.required", "「%s」不得为空，请填写正确内容。",
				opinionTitle(answer))
		case slices.ContainsFunc(slips, func(s slip) bool { return s.entry.Task.ID == opinion.Task }):
			return nil, procedure.Invalidf("correction.twice", "「%s」重复，请仅保留一项。", opinionTitle(answer))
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
			t := s.entry.Task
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
	a.opinionChanges = describeOpinions(a.Stored, a.Opinions, a.opinions)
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
	for _, later := range p.Stored[e.Seq:] {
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
