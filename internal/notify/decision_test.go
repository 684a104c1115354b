package notify_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestWhichAnswersPassAReview(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		option     procedure.Option
		definition string
		passes     bool
	}{
		"plain":                {passes: true},
		"dangerous":            {option: procedure.Option{Danger: true}},
		"revises":              {option: procedure.Option{Revises: true}},
		"joins":                {option: procedure.Option{Joins: true}},
		"returns":              {option: procedure.Option{Returns: true}},
		"to the first stage":   {option: procedure.Option{Then: []string{"draft"}}},
		"to the same stage":    {option: procedure.Option{Then: []string{"review"}}},
		"submits a correction": {definition: "d"},
		"edits and consents":   {option: procedure.Option{Consents: true}, definition: "d", passes: true},
	} {
		c.option.Answer, c.option.Effect = procedure.Submit, procedure.Forward
		review := procedure.Stage{
			Name:    "review",
			Options: []procedure.Option{c.option, {Answer: procedure.Object, Effect: procedure.Stop}},
		}
		review.Writes = append(review.Writes, procedure.Application)
		s := newStory(t, procedure.Procedure{Stages: []procedure.Stage{{Name: "draft"}, review}})
		s.Procedure.Definition = c.definition
		require.Equal(t, c.passes, len(s.decide(review, "街道", 1, procedure.Submit)) > 0, name)
	}
}

func TestADecisionIsTheAnswerThatEndsItsRound(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*record.Task){
		"an added signer": func(later *record.Task) { later.Added = "after" },
		"another stage":   func(later *record.Task) { later.Stage = admission.JointReview.Name },
		"another answer":  func(later *record.Task) { later.Answer = procedure.AgreeIf },
	} {
		s := newStory(t, admission.Procedure())
		s.answer(admission.Decision, "联席会议", 1, procedure.Agree)
		s.answer(admission.Decision, "财政局", 1, procedure.Agree)
		change(&s.Tasks[1])
		list := s.messages(procedure.StageLeft, procedure.SystemEngine, procedure.Left{
			Stage:  admission.Decision.Name,
			Round:  1,
			Answer: procedure.Agree,
		})
		require.NotEmpty(t, list, name)
		require.Equal(t, []string{"联席会议"}, list[0].Except, name)
		require.Equal(t, admission.Decision.Title, list[0].TaskTitle, name)
	}
}

func TestDuringExecutionOnlyTheReviewOfAComplaintIsNews(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	require.Empty(t, s.news(procedure.CasePhased, procedure.SystemEngine, procedure.Phased{State: procedure.Running}))
	require.NotEmpty(t, s.execute("进入执行"))
	s.remember(procedure.CaseComplained, procedure.Actor{Unit: "甲社区"}, procedure.Complained{})
	require.Empty(t, s.decide(admission.Progress, "乙社区", 1, procedure.Report))
	require.Len(t, s.decide(admission.Inquiry, "准入办", 1, procedure.Keep), 3)
	require.Empty(t, s.decide(admission.Inquiry, "准入办", 2, procedure.Keep), "there is no second complaint")
}

func TestWhoFollowsADecision(t *testing.T) {
	t.Parallel()
	advice := []procedure.Option{
		{Answer: procedure.Object, Then: []string{"next"}},
		{Answer: procedure.Return, Effect: procedure.Back},
	}
	for name, c := range map[string]struct {
		task    record.Task
		follows bool
	}{
		"a street that was heard": {record.Task{Sign: procedure.Collect}, true},
		"a street that was added": {record.Task{Sign: procedure.Collect, Added: "after"}, false},
		"a street with a step":    {record.Task{Sign: procedure.Single}, false},
		"an added objector": {
			record.Task{Sign: procedure.Single, Added: "after", Answer: procedure.Object},
			true,
		},
		"an objecting adviser": {
			record.Task{Sign: procedure.Single, Options: advice, Answer: procedure.Object},
			true,
		},
	} {
		s := newStory(t, procedure.Procedure{})
		c.task.State, c.task.ClosedAt = record.TaskDone, &s.now
		c.task.Holder = procedure.Holder{Unit: "街道", Role: procedure.StreetOffice}
		unanswered := record.Task{Holder: c.task.Holder, Round: 2, State: record.TaskClosed}
		s.Tasks = []record.Task{c.task, unanswered}
		list := s.messages(procedure.CasePhased, procedure.SystemEngine, procedure.Phased{State: procedure.Executing})
		require.Equal(t, c.follows, strings.Contains(unitsOf(list), "街道"), name)
	}
}

func TestADefinitionsLastReviewIsToldOnlyAsItsEnd(t *testing.T) {
	t.Parallel()
	review := procedure.Stage{
		Name: "review",
		Options: []procedure.Option{
			{Answer: procedure.Agree, Effect: procedure.Forward}, {Answer: procedure.Object, Effect: procedure.Stop},
		},
	}
	for next, want := range map[string]int{"end": 0, "notice": 1} {
		s := newStory(t, procedure.Procedure{Stages: []procedure.Stage{review}})
		s.Procedure.Definition = "leave"
		s.Procedure.Graph = &procedure.Graph{
			Steps: []procedure.GraphStep{
				{ID: "review", Stages: []string{"review"}},
				{ID: "notice"},
				{ID: "end", Kind: procedure.StepEnd},
			},
			Edges: []procedure.GraphEdge{{From: "review", To: next, Answers: []procedure.Answer{procedure.Agree}}},
		}
		require.Len(t, s.decide(review, "街道", 1, procedure.Agree), want, next)
	}
}

// reviewStage returns a stage that can turn a case down, or pass it on to some stages with an answer.
func reviewStage(name string, passes procedure.Answer, then ...string) procedure.Stage {
	return procedure.Stage{
		Name: name,
		Options: []procedure.Option{
			{Answer: passes, Effect: procedure.Forward, Then: then},
			{Answer: procedure.Object, Effect: procedure.Stop},
		},
	}
}

func TestAPassedReviewIsTheDecisionUnlessAnotherMayFollow(t *testing.T) {
	t.Parallel()
	step := func(editsForm bool, then ...string) procedure.Stage {
		onward := procedure.Option{Answer: procedure.Submit, Effect: procedure.Forward, Then: then}
		stage := procedure.Stage{Name: "step", Options: []procedure.Option{onward}}
		stage.EditsForm = editsForm
		return stage
	}
	first, toStep := reviewStage("first", procedure.Agree), reviewStage("first", procedure.Agree, "step")
	second := reviewStage("second", procedure.Agree)
	givesUp := procedure.Stage{
		Name:    "step",
		Options: []procedure.Option{{Answer: procedure.Abandon, Effect: procedure.Stop}},
	}

	type stages = []procedure.Stage
	for name, test := range map[string]struct {
		stages             stages
		voters, definition string
		want               notify.Kind // empty: the applicant is told nothing
	}{
		"nothing follows":            {stages: stages{first}, want: notify.Decided},
		"a vote follows":             {stages: stages{first}, voters: "owners", want: notify.Update},
		"a complaint opens another":  {stages: stages{first, second}, want: notify.Decided},
		"another follows a wait":     {stages: stages{first, step(false, "second"), second}, want: notify.Update},
		"a definition has another":   {stages: stages{first, second}, definition: "leave"},
		"the filer may only give up": {stages: stages{toStep, givesUp}, want: notify.Decided},
		"a step leads back":          {stages: stages{toStep, step(false, "first")}, want: notify.Update},
		"a correction leads back":    {stages: stages{toStep, step(true, "first")}},
		"the form is completed next": {stages: stages{toStep, step(true)}, want: notify.Decided},
		"what follows is no stage":   {stages: stages{toStep}, want: notify.Decided},
		"it asks for a supplement":   {stages: stages{reviewStage("first", procedure.Supplement)}},
		"a definition's step edits nothing": {
			stages:     stages{reviewStage("first", procedure.Submit)},
			definition: "leave",
			want:       notify.Decided,
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStory(t, procedure.Procedure{Stages: test.stages})
			s.Procedure.Voters, s.Procedure.Definition = test.voters, test.definition
			answer := test.stages[0].Options[0].Answer
			s.answer(test.stages[0], "街道", 1, answer)

			left := procedure.Left{Stage: "first", Round: 1, Answer: answer}
			var told notify.Kind
			if list := s.messages(procedure.StageLeft, procedure.SystemEngine, left); len(list) > 0 {
				told = list[0].Kind
			}
			require.Equal(t, test.want, told)
		})
	}
}

func TestAnObjectorFollowsTheDecisionUnlessHeDecidedAlone(t *testing.T) {
	t.Parallel()
	for sign, follows := range map[procedure.Sign]bool{
		procedure.All:    true,
		procedure.Any:    false,
		procedure.Single: false,
	} {
		t.Run(string(sign), func(t *testing.T) {
			s := newStory(t, procedure.Procedure{})
			review := reviewStage("review", procedure.Agree)
			review.Sign = sign
			s.answer(review, "财政局", 1, procedure.Object)

			phase := procedure.Phased{State: procedure.Executing}
			list := s.messages(procedure.CasePhased, procedure.SystemEngine, phase)
			require.Equal(t, follows, strings.Contains(unitsOf(list), "财政局"))
		})
	}
}
