package notify_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

func TestOnlyTheApplicantReadsTheReasonAndOnlyInTheApp(t *testing.T) {
	t.Parallel()
	m := notify.Message{Kind: notify.Closed, To: procedure.Holder{User: "sun"}, Refusal: "理由：人手不够。"}
	choice := notify.DefaultChoice()
	choice.Follow, choice.Address = true, "sun@example.org"
	tick := notify.Tick{Channels: []notify.Channel{notify.Mail}}
	textsFor := func(user string) []string {
		list := notify.FanOut(m, notify.Person{User: user}, choice, notify.DefaultRoute(m.Kind), notify.Letter{}, tick)
		return slicex.Map(list, func(d notify.Delivery) string { return d.Text })
	}
	const hint = "理由请打开办件查看。"
	require.Equal(t, []string{m.Refusal, hint}, textsFor("sun"))
	require.Equal(t, []string{hint, hint}, textsFor("deputy"))
}

func TestTheResultIsSaidOnce(t *testing.T) {
	t.Parallel()
	for result, want := range map[string]string{"已办结": "已备案。", "已备案": "已备案。", "下月施行。": "已备案：下月施行。"} {
		s := newStory(t, procedure.Procedure{Ends: map[procedure.CaseState]string{procedure.Completed: "已备案"}})
		s.Case.State, s.Case.Result = procedure.Completed, result
		m := s.ownMessage(procedure.CaseClosed, procedure.SystemEngine, procedure.Closed{})
		require.Equal(t, "孙，您的岗位发起的 N「摸底」"+want, render(t, m, "孙").Text)
	}
}

func TestASuccessorGetsOnlyTheResultsOfThePost(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		filed record.Case
		want  procedure.Role
	}{
		"the post's": {record.Case{Initiator: "sun", InitiatorRole: procedure.StreetOffice}, procedure.StreetOffice},
		"personal":   {record.Case{Initiator: "sun", InitiatorRole: procedure.Member}, ""},
		"confined":   {record.Case{InitiatorRole: procedure.StreetOffice, Confined: true}, ""},
	} {
		m, err := notify.MessageOf(procedure.Event{Type: procedure.CaseClosed}, c.filed, nil)
		require.NoError(t, err)
		require.Equal(t, c.want, m.FiledAs, name)
	}
}

func TestWhenAResultQuotesTheReason(t *testing.T) {
	t.Parallel()
	const quoted, hint = "理由：人手不够。", "理由请打开办件查看。"
	longest := strings.Repeat("长", 200)
	for name, c := range map[string]struct {
		change func(*story)
		want   string
	}{
		"rejected":     {unchanged[story], quoted},
		"not accepted": {func(s *story) { s.Case.State = procedure.Refused }, quoted},
		"withdrawn":    {func(s *story) { s.Case.State = procedure.Withdrawn }, ""},
		"no opinion":   {func(s *story) { s.Tasks[0].Opinion = "" }, ""},
		"a long one":   {func(s *story) { s.Tasks[0].Opinion = longest }, "理由：" + longest + "。"},
		"a consent":    {func(s *story) { s.Tasks[0].Answer = procedure.Agree }, ""},
		"a resident's": {func(s *story) { s.Procedure.Public = true }, hint},
		"private": {
			func(s *story) {
				s.Procedure.Withheld.Opinions = []procedure.PrivateOpinion{{Stage: admission.Decision.Name}}
			},
			hint,
		},
	} {
		s := newStory(t, admission.Procedure())
		s.answer(admission.Decision, "联席会议", 1, procedure.Object)
		s.Case.State, s.Tasks[0].Opinion = procedure.Rejected, "人手不够"
		c.change(s)
		require.Equal(t, c.want,
			s.ownMessage(procedure.CaseClosed, procedure.SystemEngine, procedure.Closed{}).Refusal, name)
	}
}

func TestTheApplicantIsNotToldThatACaseHasOnlyRunOut(t *testing.T) {
	t.Parallel()
	task := func(seq int64, stage string, state record.TaskState, a procedure.Answer) func(*story) {
		return func(s *story) {
			s.Tasks = []record.Task{{Seq: seq, Stage: stage, State: state, Answer: a, ClosedAt: &s.now}}
		}
	}

	letter := func(seq int64) func(*story) {
		return func(s *story) { s.earlier[procedure.LetterIssued] = []procedure.Event{{Seq: seq}} }
	}
	for name, c := range map[string]struct {
		change func(*story)
		isTold bool
	}{
		"only time has passed": {unchanged[story], false},
		"built in":             {func(s *story) { s.Procedure.Definition = "" }, true},
		"terminated":           {func(s *story) { s.Case.State = procedure.Terminated }, true},
		"never in execution":   {func(s *story) { clear(s.earlier) }, true},
		"an earlier letter":    {letter(4), false},
		"a later letter":       {letter(6), true},
		"an earlier task":      {task(4, "check", record.TaskDone, procedure.Agree), false},
		"a later task":         {task(6, "check", record.TaskClosed, procedure.NoAnswer), true},
		"a confirmation":       {task(6, procedure.ConfirmationStage, record.TaskDone, procedure.Agree), false},
		"a change":             {task(6, "change", record.TaskDone, procedure.Submit), true},
		"an unused change":     {task(6, "change", record.TaskClosed, procedure.NoAnswer), false},
		"an abandoned change":  {task(6, "change", record.TaskDone, procedure.Abandon), false},
	} {
		s := newStory(t, procedure.Procedure{Stages: []procedure.Stage{{Name: "change", Optional: true}}})
		s.Procedure.Definition = "leave"
		s.Case.State = procedure.Completed
		s.earlier[procedure.CasePhased] = []procedure.Event{{Seq: 5}}
		c.change(s)
		m := s.ownMessage(procedure.CaseClosed, procedure.SystemEngine, procedure.Closed{})
		require.Equal(t, c.isTold, !slices.Contains(m.Except, "sun"), name)
	}
}

func TestOnlyTheApplicantsResultIsCalledHisAndHasTheGist(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	list := s.messages(procedure.CasePhased, procedure.SystemEngine, procedure.Phased{State: procedure.Executing})
	own, heads := list[0], list[1]
	require.True(t, own.ShowsGist())
	require.False(t, heads.ShowsGist())
	require.True(t, notify.Message{Kind: notify.Closed}.ShowsGist())
	require.Equal(t, "您发起", notify.FieldsOf(own, notify.Person{User: "sun"}).Subject)
	require.Equal(t, "您的岗位发起", notify.FieldsOf(own, notify.Person{User: "successor"}).Subject)
}

func TestOnlyADecisionOrAnEndIsTheApplicantsResult(t *testing.T) {
	t.Parallel()
	require.True(t, notify.Message{Kind: notify.Decided, Subject: "您的岗位发起"}.IsOwnResult())
	require.False(t, notify.Message{Kind: notify.Update, Subject: "您的岗位发起"}.IsOwnResult())
}
