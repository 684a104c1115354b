package notify_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

func TestACopySaysWhyItIsSent(t *testing.T) {
	t.Parallel()
	person := procedure.Actor{User: "sun", Name: "孙一"}
	for _, c := range []struct {
		by              procedure.Actor
		why, note, want string
	}{
		{procedure.SystemEngine, "请按选举日做好准备", "", "请查阅。请按选举日做好准备。"},
		{procedure.SystemEngine, "请知悉", "", "请查阅。"},
		{person, "抄送", "机密意见", "请查阅。附有留言，详见办理记录。"},
		{person, "抄送", "", "请查阅。"},
	} {
		e := procedure.NewEvent(procedure.CaseCopied, time.Now(), c.by, "", procedure.Copied{Why: c.why})
		e.Note = c.note
		m, err := notify.MessageOf(e, record.Case{Title: "换届"}, nil)
		require.NoError(t, err)
		words, err := notify.Default(m.Kind).Parse()
		require.NoError(t, err)
		l, err := words.Render(notify.FieldsOf(m, notify.Person{Name: "李四"}))
		require.NoError(t, err)
		require.Regexp(t, c.want+"$", l.Text)
	}
}

func TestOnlyEscalationsOfTheSameDelayAreMerged(t *testing.T) {
	t.Parallel()
	late := notify.Message{Kind: notify.Escalated, Case: "N", TaskTitle: "会审", Day: "2026-09-08", Subject: "8月"}
	for name, change := range map[string]func(*notify.Message){
		"kind":     func(m *notify.Message) { m.Kind = notify.Red },
		"case":     func(m *notify.Message) { m.Case = "M" },
		"stage":    func(m *notify.Message) { m.TaskTitle = "审定" },
		"deadline": func(m *notify.Message) { m.Day = "2026-09-07" },
		"remark":   func(m *notify.Message) { m.Remark = "转来时已超期" },
		"moment":   func(m *notify.Message) { m.At = m.At.Add(time.Hour) },
	} {
		m, other := late, late
		change(&other)
		require.False(t, m.Absorb(other), name)
		require.False(t, other.Absorb(m), name)
	}

	for subject, want := range map[string]string{"8月": "8月", "9月": ""} {
		m, other := late, late
		other.Subject = subject
		require.True(t, m.Absorb(other))
		require.Equal(t, want, m.Subject)
	}
}

func TestAnEscalationBlamesOnlyWhoWasLate(t *testing.T) {
	t.Parallel()
	past, future := at(t, "2026-08-29 00:00"), at(t, "2026-09-09 00:00")
	pay := []procedure.Option{{Pays: true}}
	former := &procedure.Overdue{Day: "2026-08-20", By: &procedure.Holder{UnitName: "司法局"}}
	const blamed, waiting = "财政局没有按期办理，现向您上报。$", "还在等财政局办理，现向您上报。"
	for name, c := range map[string]struct {
		task record.Task
		want string
	}{
		"late":              {record.Task{Due: &past}, blamed},
		"opened late":       {record.Task{Due: &past, OpenedAt: past}, blamed},
		"late with another": {record.Task{Due: &future, Overdue: former}, waiting + "本件已于 2026年8月20日.*在司法局承办期间超期"},
		"late with both":    {record.Task{Due: &past, Overdue: former, Card: procedure.CardRed}, blamed},
		"not yet late himself": {
			record.Task{Due: &future, Overdue: &procedure.Overdue{Day: "2026-08-20"}},
			waiting + "$",
		},
		"a late payer": {record.Task{Due: &past, Options: pay}, blamed},
		"payable only too late": {
			record.Task{Due: &past, Options: pay, OpenedAt: past},
			waiting + "付款期限为 2026年8月28日.*8月29日.*已超期",
		},
		"an undated payment": {record.Task{Options: pay}, waiting + "$"},
	} {
		s := newStory(t, procedure.Procedure{})
		c.task.Holder.UnitName = "财政局"
		if c.task.Due != nil {
			c.task.Day = calendar.DateOf(*c.task.Due).AddDays(-1).String()
		}
		s.Tasks = []record.Task{c.task}
		m := s.ownMessage(procedure.TaskReminded, procedure.SystemClock, procedure.Reminded{
			Rung: procedure.RungEscalate,
			To:   &procedure.Holder{},
		})
		require.Regexp(t, c.want, render(t, m, "周").Text, name)
	}
}

func TestATaskSaysFromWhomItComes(t *testing.T) {
	t.Parallel()
	s := newStory(t, procedure.Procedure{})
	task := s.open(admission.Progress, "社区", 1)
	task.Subject = "8月"
	li := procedure.Actor{User: "li", Name: "李四"}
	require.Equal(t, "李四", s.ownMessage(procedure.TaskMoved, li, procedure.Moved{}).From)
	require.Equal(t, "系统", s.ownMessage(procedure.TaskMoved, procedure.SystemEngine, procedure.Moved{}).From)
	reseated := s.ownMessage(procedure.TaskMoved, li, procedure.Moved{How: procedure.ActReseat})
	require.Equal(t, notify.Opened, reseated.Kind)
	require.Equal(t, "8月", reseated.Subject)
	require.Equal(t, "wang", notify.HandoverMessage("h1", s.Case, *task, "wang", "李四", s.now).To.User,
		"only the successor is told")
}

func TestWhatCountsAsAnEmergency(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ public, urgent, want bool }{
		{public: true, urgent: true, want: true},
		{public: true, urgent: false, want: false},
		{public: false, urgent: true, want: false},
	} {
		s := newStory(t, procedure.Procedure{})
		s.Procedure.Public = c.public
		if c.urgent {
			s.Case.Urgency = procedure.Emergency
		}
		s.open(admission.Progress, "社区", 1)
		require.Equal(t, c.want,
			s.ownMessage(procedure.TaskOpened, procedure.SystemEngine, procedure.Opened{}).Emergency, c)
		require.False(t, s.ownMessage(procedure.CaseCopied, procedure.SystemEngine, procedure.Copied{}).Emergency, c)
	}

	s := newStory(t, admission.Procedure())
	order := procedure.Copied{Order: true}
	require.False(t, s.ownMessage(procedure.CaseCopied, procedure.SystemEngine, order).Emergency,
		"the end of a period has caused it")
	s.answer(admission.FormalReview, "准入办", 1, procedure.Accept)
	require.True(t, s.ownMessage(procedure.CaseCopied, procedure.SystemEngine, order).Emergency)
}

func TestOnlyTheSystemsCopyGoesToWhoCausedIt(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	s.answer(admission.FormalReview, "li", 1, procedure.Accept)
	require.Empty(t, s.ownMessage(procedure.CaseCopied, procedure.SystemEngine, procedure.Copied{}).Except)
	require.Equal(t, []string{"li"},
		s.ownMessage(procedure.CaseCopied, procedure.Actor{User: "li"}, procedure.Copied{}).Except)
}

func TestTheApplicantIsNotAskedToReviewHisOwnCase(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	s.open(admission.Decision, "联席会议", 1)
	require.Equal(t, []string{"sun"},
		s.ownMessage(procedure.TaskOpened, procedure.SystemEngine, procedure.Opened{}).Except)
	escalation := procedure.Reminded{Rung: procedure.RungEscalate, To: &procedure.Holder{Unit: "政府办"}}
	require.Empty(t, s.ownMessage(procedure.TaskReminded, procedure.SystemClock, escalation).Except,
		"as a superior he is told")
}

func TestARequestSaysWhetherItsDayIsLegalAndWhetherItIsOptional(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		stage  procedure.Stage
		due    *time.Time
		legal  bool
		remark string
	}{
		"by law":     {stage: procedure.Stage{DayTag: rules.TextRead}, due: &time.Time{}, legal: true},
		"by default": {stage: procedure.Stage{DayTag: rules.Default}, due: &time.Time{}},
		"optional":   {stage: procedure.Stage{Optional: true}, remark: "本项为可选"},
	} {
		s := newStory(t, procedure.Procedure{Stages: []procedure.Stage{c.stage}})
		s.open(c.stage, "街道", 1).Due = c.due
		m := s.ownMessage(procedure.TaskOpened, procedure.SystemEngine, procedure.Opened{})
		require.Equal(t, c.legal, m.LegalDay, name)
		require.Equal(t, c.remark, m.Remark, name)
		require.Empty(t, s.ownMessage(procedure.TaskMoved, procedure.SystemEngine, procedure.Moved{}).Remark, name)
	}
}

func TestWhoOpensAnAmendmentIsNotToldOfItsTask(t *testing.T) {
	t.Parallel()
	amend, other := procedure.Stage{Name: "amend", Amends: &procedure.Amendment{}}, procedure.Stage{Name: "other"}
	s := newStory(t, procedure.Procedure{Stages: []procedure.Stage{amend, other}})

	isTold := func(kind procedure.EventType, stage procedure.Stage) bool {
		s.open(stage, "街道", 1)
		return !slices.Contains(s.ownMessage(kind, procedure.SystemEngine, procedure.Tasked{}).Except, "li")
	}
	require.True(t, isTold(procedure.TaskOpened, amend))

	s.earlier[procedure.AmendmentOpened] = []procedure.Event{
		{Actor: procedure.Actor{User: "wang"}},
		{At: s.now, Actor: procedure.Actor{User: "li"}},
	}
	require.False(t, isTold(procedure.TaskOpened, amend))
	require.True(t, isTold(procedure.TaskOpened, other))
	require.True(t, isTold(procedure.TaskReopened, amend))

	s.now = s.now.Add(time.Minute)
	require.True(t, isTold(procedure.TaskOpened, amend))
}

func TestACopySaysWhoSendsIt(t *testing.T) {
	t.Parallel()
	colleague := procedure.Actor{User: "sun", Name: "孙一"}
	e := procedure.NewEvent(procedure.CaseCopied, time.Time{}, colleague, "", procedure.Copied{Why: "请知悉"})
	e.Note = "机密意见"

	m, err := notify.MessageOf(e, record.Case{}, nil)
	require.NoError(t, err)
	require.Contains(t, m.From, "孙一")
	require.Equal(t, "附有留言，详见办理记录", m.Remark)
}
