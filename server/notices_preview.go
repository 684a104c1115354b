package server

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"gongzhi/internal/paper"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// previewInput is an answer that somebody is about to give.
type previewInput struct {
	TaskPath
	Body PreviewInput
}

// PreviewInput is an answer that somebody is about to give, with the application as he is filling it in.
type PreviewInput struct {
	Answer  procedure.Answer `json:"answer" maxLength:"40"`
	Opinion string           `json:"opinion,omitempty" maxLength:"20000"`
	Form    json.RawMessage  `json:"form,omitempty"`
}

// NoticePreview is a notice as it will hang, shown to whoever is about to publish it.
type NoticePreview struct {
	Series string        `json:"series,omitempty"`
	No     string        `json:"no,omitempty"`
	Title  string        `json:"title"`
	Body   []paper.Block `json:"body"`
	Signed string        `json:"signed"`
	Day    string        `json:"day" doc:"civil day on which it would be published"`
}

// previewNotices are the notices that an answer publishes, in the words of the case and with the names that the recorder will add.
func (s *Server) previewNotices(ctx context.Context, in *previewInput) (*rest.Reply[[]NoticePreview], error) {
	m, t, err := s.taskMatter(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if no := m.judged().docket.Holds(t.ID, m.as(t)); no != nil {
		return nil, no
	}
	previews := []NoticePreview{}
	announcer, ok := s.Intakes[m.kase.Kind].(procedure.Announcer)
	if !ok || t.Added != "" || t.Owner != nil {
		return rest.Answer(previews), nil
	}
	filing, err := s.Reader.CaseFiling(ctx, m.kase.Number)
	if err != nil {
		return nil, err
	}
	form := filing.Form
	if sent := in.Body.Form; len(sent) > 0 && string(sent) != "null" && m.corrects(t) {
		written, err := m.kind.Write(t.Stage, form, sent)
		if err != nil || len(written.Refused) > 0 { // the check says where
			return rest.Answer(previews), err
		}
		form = written.Form
	}
	filed, _, err := s.Intakes[m.kase.Kind].File(ctx, form, m.applicant(t), s.now())
	if refusal := (*procedure.Error)(nil); errors.As(err, &refusal) { // it is not filled in far enough: the check says where
		return rest.Answer(previews), nil
	}
	if err != nil {
		return nil, err
	}
	on := procedure.Hanging{Now: s.now()}
	if on.Calendar, err = s.Reader.Calendar(ctx, ""); err != nil {
		return nil, err
	}
	before, counted, err := s.wouldBeRecorded(ctx, t, in.Body)
	if err != nil {
		return nil, err
	}
	if counted != nil {
		on.Counted, on.Tally = *counted, counted.Text()+"。"
	}
	running, err := s.polls.Filed(ctx, m.kase.Number)
	if err != nil {
		return nil, err
	}
	on.Figures = running.Figures
	hung, err := s.Reader.CaseNotices(ctx, m.kase.Number)
	if err != nil {
		return nil, err
	}
	if len(hung) > 0 {
		on.Signed = hung[len(hung)-1].Signed
	}
	posted, err := announcer.Announce(filed.Facts, t.Stage, in.Body.Answer, on)
	if err != nil {
		return nil, err
	}
	for _, n := range posted {
		text := n.Text
		if writer, names := announcer.(procedure.Writer); names {
			named, err := writer.Names(n, form, before)
			if err != nil {
				return nil, err
			}
			text = strings.Trim(text+"\n"+named, "\n")
		}
		p := NoticePreview{Series: n.Series, No: n.No, Title: n.Title, Body: paper.Blocks(text), Signed: n.Signed, Day: s.today()}
		if n.Subject != "" {
			p.Title = n.Subject
		}
		previews = append(previews, p)
	}
	return rest.Answer(previews), nil
}

// wouldBeRecorded is what the record will hold when the notices of an answer are written: the earlier answers, this one with its opinion, and
// the last count with its names.
func (s *Server) wouldBeRecorded(ctx context.Context, t record.Task, in PreviewInput) (before []procedure.Event, last *procedure.Counted, err error) {
	answered := procedure.NewEvent(procedure.TaskAnswered, s.now(), procedure.SystemEngine, "", procedure.Answered{Task: t.ID, Stage: t.Stage, Answer: in.Answer})
	answered.Note = strings.TrimSpace(in.Opinion)
	if before, err = s.Reader.Events(ctx, t.Case, 0, 0); err != nil {
		return nil, nil, err
	}
	before = append(slices.DeleteFunc(before, func(e procedure.Event) bool { return e.Type != procedure.TaskAnswered }), answered)
	if s.Counting == nil {
		return before, nil, nil
	}
	ballots, err := s.Counting.ElectionBallots(ctx, t.Case)
	if err != nil || len(ballots) == 0 || ballots[len(ballots)-1].Result == nil {
		return before, nil, err
	}
	ballot := ballots[len(ballots)-1]
	result := ballot.Counted()
	counted := procedure.NewEvent(procedure.BallotCounted, s.now(), procedure.SystemEngine, "", result)
	counted.Fields, err = json.Marshal(ballot.Result)
	return append(before, counted), &result, err
}

// SeriesNotice is one notice of the numbered set of an election.
type SeriesNotice struct {
	procedure.Issue
	Day    string `json:"day,omitempty" doc:"on which it is planned"`
	Notice string `json:"notice,omitempty" doc:"id, once it is published"`
	Over   bool   `json:"over,omitempty" doc:"its stage has passed without it"`
}

// noticeSeries is the whole set: what hangs, and what is still to come on which day.
func (s *Server) noticeSeries(ctx context.Context, in *CasePath) (*rest.Reply[[]SeriesNotice], error) {
	kase, err := s.visibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	set := []SeriesNotice{}
	numbered, ok := s.Intakes[kase.Kind].(procedure.Numbered)
	if !ok {
		return rest.Answer(set), nil
	}
	filed, err := s.polls.Filed(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	issues, err := numbered.Series(filed.Facts)
	if err != nil {
		return nil, err
	}
	notices, err := s.Reader.CaseNotices(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	planned, err := s.planned(ctx, kase)
	if err != nil {
		return nil, err
	}
	desk, err := s.Reader.CaseDesk(ctx, whoIs(ctx).Scope, in.Number)
	if err != nil {
		return nil, err
	}
	left := map[string]bool{}
	for _, stage := range desk.Stages {
		left[stage.Stage] = stage.Left != nil
	}
	for _, issue := range issues {
		n := SeriesNotice{Issue: issue, Over: left[issue.Stage] || !kase.State.Open()}
		for _, d := range planned.row.Line {
			if d.Key == issue.Step {
				n.Day = d.Day.String()
			}
		}
		for _, posted := range notices {
			if posted.What == issue.What {
				n.Notice, n.No, n.Over = posted.ID, posted.No, false
			}
		}
		set = append(set, n)
	}
	return rest.Answer(set), nil
}
