package cases

import (
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// The opinion written with an answer is corrected like a field that this answer has entered. The answer itself stands.

// CorrectableOpinion is an opinion that the session's post has written, and may correct.
type CorrectableOpinion struct {
	Task  string `json:"task"`
	Step  string `json:"step" doc:"the title of its stage"`
	Title string `json:"title"`
	Text  string `json:"text" doc:"in force"`
}

// RightOpinion is the text that the opinion of a task's answer should have had.
type RightOpinion struct {
	Task string `json:"task" maxLength:"100"`
	Text string `json:"text" maxLength:"20000" text:"lines"`
}

// answersWithOpinions returns the standing answers with which staff have written an opinion, oldest first.
func (p casePast) answersWithOpinions() (answers []entry) {
	for _, answer := range p.progress.Answers {
		answers = slices.DeleteFunc(answers, func(e entry) bool { return e.task.ID == answer.Task })
		t := p.findTask(answer.Task)
		if t.State == record.TaskDone && answer.Note != "" && isStaff(answer.Actor) {
			answers = append(answers, entry{answer.Event, t})
		}
	}
	return answers
}

// opinionTitle returns what the opinion of the answer e is called.
func (e entry) opinionTitle() string { return e.title() + "的意见" }

// correctableOpinions returns the opinions that the user may correct; never nil.
func (p casePast) correctableOpinions() []CorrectableOpinion {
	opinions := []CorrectableOpinion{}
	for _, e := range p.answersWithOpinions() {
		if _, no := p.correctorOf(e, e.opinionTitle()); no == nil {
			opinions = append(opinions, CorrectableOpinion{Task: e.task.ID, Step: e.title(), Title: e.opinionTitle(), Text: e.Note})
		}
	}
	return opinions
}

// findOpinionSlips returns a slip for each of the right opinions that differs from the one in force.
func (p casePast) findOpinionSlips(right []RightOpinion) (slips []slip, _ error) {
	answers := p.answersWithOpinions()
	for _, opinion := range right {
		i := slices.IndexFunc(answers, func(e entry) bool { return e.task.ID == opinion.Task })
		text := strings.TrimSpace(opinion.Text)
		switch {
		case i < 0:
			return nil, procedure.Conflictf("correction.not_entered", "只能更正本件里已经办完、写过意见的待办的意见。")
		case text == "":
			return nil, procedure.Invalidf("opinion.required", "「%s」不能改成空白，请写上正确的内容。", answers[i].opinionTitle())
		case slices.ContainsFunc(slips, func(s slip) bool { return s.entry.task.ID == opinion.Task }):
			return nil, procedure.Invalidf("correction.twice", "「%s」写了两遍，请只留一项。", answers[i].opinionTitle())
		case text != answers[i].Note:
			slips = append(slips, slip{entry: answers[i], opinion: text})
		}
	}
	return slips, nil
}

// noteOpinions adds the opinions among the slips to the correction.
func (a *assessment) noteOpinions() {
	a.opinions = map[int64]string{}
	for _, s := range a.slips {
		if s.isOpinion() {
			t := s.entry.task
			a.Opinions = append(a.Opinions, procedure.CorrectedOpinion{Task: t.ID, Stage: t.Stage, Title: t.Title, Answer: s.entry.Seq})
			a.opinions[s.entry.Seq] = s.opinion
		}
	}
	a.opinionChanges = describeOpinions(a.stored, a.Opinions, a.opinions)
}

// opinionsCorrectedWith returns the right opinions that were recorded with the correction e, by the event of their answer.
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

// describeOpinions returns how the right opinions, by the event of their answer, differ from those after some stored events.
func describeOpinions(stored []procedure.Event, opinions []procedure.CorrectedOpinion, right map[int64]string) []procedure.ChangedValue {
	if len(opinions) == 0 {
		return nil
	}
	events := procedure.Restate(stored)
	return procedure.Map(opinions, func(o procedure.CorrectedOpinion) procedure.ChangedValue {
		return procedure.ChangedValue{Field: o.Task, Title: o.Title + "的意见", Was: events[o.Answer-1].Note, Now: right[o.Answer]}
	})
}
