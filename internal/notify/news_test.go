package notify_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/notify"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// story is a case whose tasks a test answers, and that delivers its news as the store does: one source once
// to each recipient.
type story struct {
	t *testing.T
	notify.CaseState
	now     time.Time
	seq     int64
	command string // that causes the next events
	told    map[string]bool
	earlier map[procedure.EventType][]procedure.Event
}

func newStory(t *testing.T, p procedure.Procedure) *story {
	s := &story{t: t, now: time.Date(2026, 9, 1, 10, 0, 0, 0, calendar.Zone), told: map[string]bool{}}
	s.Procedure = p
	s.Case = record.Case{
		Number:        "N",
		Title:         "摸底",
		State:         procedure.Running,
		Unit:          "统计局",
		Initiator:     "sun",
		InitiatorRole: p.Initiator,
	}
	s.earlier = map[procedure.EventType][]procedure.Event{}
	s.Earlier = func(kind procedure.EventType) ([]procedure.Event, error) { return s.earlier[kind], nil }
	return s
}

func (s *story) open(stage procedure.Stage, unit string, round int) *record.Task {
	s.Tasks = append(s.Tasks, record.Task{
		ID:       fmt.Sprint("N.", len(s.Tasks)),
		Stage:    stage.Name,
		Title:    stage.Title,
		Round:    round,
		Sign:     stage.Sign,
		Options:  stage.Options,
		OpenedAt: s.now,
		State:    record.TaskOpen,
		Day:      "2026-09-08",
		Holder:   procedure.Holder{Unit: unit, UnitName: unit, Role: stage.Seat.Role},
	})
	return &s.Tasks[len(s.Tasks)-1]
}

// answer has a unit answer a stage. Its user has the unit's name.
func (s *story) answer(stage procedure.Stage, unit string, round int, a procedure.Answer) {
	option, offered := stage.Option(a)
	require.True(s.t, offered)
	s.now = s.now.Add(time.Minute)
	task := s.open(stage, unit, round)
	task.State, task.ClosedAt = record.TaskDone, new(s.now)
	task.Answer = a
	task.Label = option.Label
	task.ActorUser = unit
	if a == procedure.AgreeIf {
		task.Opinion = "不出平台的意见"
	}
}

// decide answers a stage, leaves it and returns the news.
func (s *story) decide(stage procedure.Stage, unit string, round int, a procedure.Answer) []string {
	s.answer(stage, unit, round, a)
	return s.news(procedure.StageLeft, procedure.SystemEngine, procedure.Left{
		Stage:  stage.Name,
		Round:  round,
		Answer: a,
	})
}

func (s *story) execute(text string) []string {
	s.Case.State = procedure.Executing
	return s.news(procedure.CasePhased, procedure.SystemEngine, procedure.Phased{
		State: procedure.Executing,
		Text:  text,
	})
}

func (s *story) close(state procedure.CaseState, result string) []string {
	return s.closeWith(procedure.Outcome{State: state, Result: result})
}

func (s *story) closeWith(o procedure.Outcome) []string {
	s.Case.State, s.Case.Result = o.State, o.Result
	return s.news(procedure.CaseClosed, procedure.SystemEngine, procedure.Closed{Outcome: o})
}

// event returns the case's next event.
func (s *story) event(kind procedure.EventType, by procedure.Actor, payload any) procedure.Event {
	s.seq++
	e := procedure.NewEvent(kind, s.now, by, "", payload)
	e.Case = s.Case.Number
	e.Seq = s.seq
	e.Command = s.command
	return e
}

// remember adds an event to the case's earlier ones.
func (s *story) remember(kind procedure.EventType, by procedure.Actor, payload any) {
	s.earlier[kind] = append(s.earlier[kind], s.event(kind, by, payload))
}

// messages returns the news of an event, with any repeats.
func (s *story) messages(kind procedure.EventType, by procedure.Actor, payload any) []notify.Message {
	e := s.event(kind, by, payload)
	require.True(s.t, notify.MayBeNews(e))
	list, err := s.News(e)
	require.NoError(s.t, err)
	return list
}

// ownMessage returns the message of the event itself. An event about a task is about the newest.
func (s *story) ownMessage(kind procedure.EventType, by procedure.Actor, payload any) notify.Message {
	m, err := s.OwnMessage(s.event(kind, by, payload), func(string) (record.Task, error) {
		return s.Tasks[len(s.Tasks)-1], nil
	})
	require.NoError(s.t, err)
	return m
}

func unchanged[T any](*T) {}

// unitsOf returns the recipients' units, separated by spaces.
func unitsOf(list []notify.Message) string {
	return strings.Join(slicex.Map(list, func(m notify.Message) string { return m.To.Unit }), " ")
}

// news returns the texts of an event's messages, each beginning with its recipient's unit, or with 局长.
func (s *story) news(kind procedure.EventType, by procedure.Actor, payload any) (texts []string) {
	for _, m := range s.messages(kind, by, payload) {
		name := m.To.Unit
		if m.To.Role == procedure.DepartmentHead {
			name = "局长"
		}
		if s.told[m.SharedSource()+name] || (len(m.Except) > 0 && m.Except[0] == name) {
			continue
		}
		s.told[m.SharedSource()+name] = true
		texts = append(texts, render(s.t, m, name).Text)
	}
	return texts
}

func render(t *testing.T, m notify.Message, name string) notify.Letter {
	t.Helper()
	words, err := notify.Default(m.Kind).Parse()
	require.NoError(t, err)
	letter, err := words.Render(notify.FieldsOf(m, notify.Person{Name: name}))
	require.NoError(t, err)
	return letter
}

func TestNewsOfAnAdmission(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	require.Empty(t, s.decide(admission.FormalReview, "准入办", 1, procedure.Supplement), "the applicant gets a task")
	require.Equal(t, []string{"统计局，您的岗位发起的 N「摸底」：已通过「形式审查」（受理）。办理结果将另行通知。"},
		s.decide(admission.FormalReview, "准入办", 2, procedure.Accept))
	s.answer(admission.StreetHearing, "街道", 1, procedure.Agree)
	s.answer(admission.CommunityHearing, "甲社区", 1, procedure.Object)
	s.answer(admission.CommunityHearing, "乙社区", 1, procedure.Agree)
	s.answer(admission.CommunityHearing, "丙社区", 1, procedure.Object)
	s.answer(admission.CommunityHearing, "丙社区", 2, procedure.Agree)
	require.Empty(t, s.decide(admission.JointReview, "财政局", 1, procedure.AgreeIf), "co-signers only advise")

	result := "N「摸底」已有结果：附条件同意（联席会议审定）。条件和理由见办件。"
	require.Equal(t, []string{
		"统计局，您的岗位发起的 " + result,
		"财政局，您在「评估会审」提出过意见的 " + result,
		"甲社区，您在「听取社区意见」提出过意见的 " + result,
		"街道，" + result,
		"局长，本部门申请的 " + result,
	}, s.decide(admission.Decision, "联席会议", 1, procedure.AgreeIf))
	require.Empty(t, s.execute("进入执行"), "they have heard the decision")

	s.earlier[procedure.CaseComplained] = []procedure.Event{
		{Actor: procedure.Actor{Unit: "乙社区"}},
		{Actor: procedure.Actor{Unit: "丙社区"}},
	}
	complaint := "N「摸底」：有社区反映存在加码情况，正在核查。请勿向社区提出准入内容以外的要求。"
	require.Equal(t, []string{"统计局，您的岗位发起的 " + complaint, "局长，本部门申请的 " + complaint},
		s.news(procedure.CaseComplained, procedure.Actor{User: "bing", Unit: "丙社区"}, procedure.Complained{Unit: "丙社区"}))
	result = "N「摸底」已有结果：未发现加码，继续执行（核查加码）。"
	require.Equal(t, []string{"统计局，" + result, "局长，本部门申请的 " + result, "丙社区，您曾反映加码的 " + result},
		s.decide(admission.Inquiry, "准入办", 2, procedure.Keep))
	require.Empty(t, s.close(procedure.Completed, "到期自动退出"))
}

func TestADecisionAfterAReturnIsToldOnce(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	s.answer(admission.StreetHearing, "街道", 1, procedure.Object)
	require.Empty(t, s.decide(admission.Decision, "联席会议", 1, procedure.Return))
	require.Len(t, s.decide(admission.Decision, "联席会议", 2, procedure.Agree), 3)
	require.Len(t, s.decide(admission.Decision, "联席会议", 3, procedure.AgreeIf), 3, "another decision is news again")
	require.Empty(t, s.execute("进入执行"))
	require.Empty(t, s.close(procedure.Completed, "到期自动退出"))
}

func TestTheLastOfParallelReviewsDecides(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	s.answer(admission.FormalReview, "准入办", 1, procedure.Accept)
	other := admission.Decision
	other.Name = "other"
	s.open(other, "住建局", 1)
	require.Empty(t, s.decide(admission.Decision, "联席会议", 1, procedure.Agree))
}

func TestAReportOfATaskThatIsNotOverdue(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 9, 1, 10, 0, 0, 0, calendar.Zone)
	e := procedure.NewEvent(procedure.TaskReminded, now, procedure.SystemEngine, "",
		procedure.Reminded{Rung: procedure.RungEscalate, To: &procedure.Holder{}})
	for _, task := range []record.Task{{}, {Day: "2026-09-08", Due: new(now.AddDate(0, 0, 7))}} {
		task.Title = "确认"
		task.Holder.UnitName = "和平社区"
		m, err := notify.MessageOf(e, record.Case{Number: "N", Title: "摸底"}, func(string) (record.Task, error) {
			return task, nil
		})
		require.NoError(t, err)
		letter := render(t, m, "周")
		require.Equal(t, "上报：摸底", letter.Subject)
		require.Contains(t, letter.Text, "「确认」还在等和平社区办理，现向您上报。")
	}
}

func TestObjectorsHearOfARefusal(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	s.answer(admission.StreetHearing, "街道", 1, procedure.Object)
	s.answer(admission.JointReview, "联席会议", 1, procedure.Object)
	require.Empty(t, s.decide(admission.Decision, "联席会议", 1, procedure.Object), "the case closes")
	require.Equal(t,
		[]string{"街道，您在「听取街道意见」提出过意见的 N「摸底」已有结果：联席会议不予准入。", "局长，本部门申请的 N「摸底」已有结果：联席会议不予准入。"},
		s.closeWith(admission.Rejection(map[string]int64{admission.Reapplications: 1})),
		"but not who has refused it himself",
	)
}

func TestAVoteIsTheDecision(t *testing.T) {
	t.Parallel()
	s := newStory(t, consent.Procedure())
	s.Street = procedure.Holder{Unit: "街道", Role: procedure.StreetOffice}
	s.answer(consent.CommitteeAdvice, "居委会", 1, procedure.Object)
	require.Len(t, s.decide(consent.Advice, "书记", 1, procedure.Agree), 1,
		"only the applicant hears of the first review")
	s.answer(consent.Settle, "sun", 1, procedure.Submit)
	require.Equal(t, []string{"居委会，您在「居委会意见」提出过意见的 N「摸底」已有结果：表决通过。", "街道，N「摸底」已有结果：表决通过。"},
		s.execute("表决通过"), "the applicant has published the result himself")
}

func TestSilentUnitsAreOneMessage(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	s.open(admission.StreetHearing, "街道", 1)
	for i := range 30 {
		s.open(admission.CommunityHearing, fmt.Sprintf("社区%d", i), 1)
	}

	s.answer(admission.CommunityHearing, "答复了的社区", 1, procedure.Agree)
	var texts []string
	for i := range 31 {
		task := &s.Tasks[i]
		task.State = record.TaskClosed
		task.ClosedAt = &s.now
		task.WhyClosed = procedure.WhySilent
		texts = append(
			texts,
			s.news(procedure.TaskClosed, procedure.SystemClock,
				procedure.Dropped{Task: task.ID, Why: task.WhyClosed})...,
		)
	}

	require.Len(t, texts, 32)
	require.Equal(t, "统计局，您的岗位发起的 N「摸底」：「听取街道意见」「听取社区意见」已于 2026年9月8日（周二） 到期，"+
		"街道、社区0、社区1等 31 家未答复，记为逾期未反馈。", texts[0])
	require.Equal(t, "街道，N「摸底」的「听取街道意见」已于 2026年9月8日（周二） 到期，记为逾期未反馈，不用再办。", texts[1])
	require.Empty(t, s.news(procedure.TaskClosed, procedure.SystemEngine, procedure.Dropped{Task: "N.0", Why: "由他人办理"}))
}

func TestALapsedConfirmationIsNoNews(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	task := s.open(procedure.Stage{Name: procedure.ConfirmationStage, Title: "确认更正"}, "街道", 1)
	task.State = record.TaskClosed
	task.ClosedAt = &s.now
	task.WhyClosed = procedure.WhySilent
	require.Empty(t,
		s.news(procedure.TaskClosed, procedure.SystemClock, procedure.Dropped{Task: task.ID, Why: task.WhyClosed}))
}

func TestNewsOfClocks(t *testing.T) {
	t.Parallel()
	office, applicant := procedure.Actor{User: "li"}, procedure.Actor{User: "sun"}
	later := procedure.Clocked{
		Title:    "审批时限",
		Was:      "2026-09-08",
		Deadline: calendar.Deadline{Day: calendar.Date{Year: 2026, Month: 9, Day: 15}},
	}

	vote := later
	vote.Clock, vote.Basis.Text = voting.VotingClock, "参与不足"
	earlier := later

	earlier.Was = "2026-09-16"
	same, first := vote, later
	same.Was, first.Was = "2026-09-15", ""
	for name, test := range map[string]struct {
		kind    procedure.EventType
		by      procedure.Actor
		payload any
		want    string
	}{
		"extended": {
			kind:    procedure.ClockRedated,
			by:      office,
			payload: later,
			want:    "「审批时限」的期限由 2026年9月8日（周二） 延至 2026年9月15日（周二）",
		},
		"short turnout": {
			kind:    procedure.ClockRedated,
			by:      procedure.SystemEngine,
			payload: vote,
			want:    "参与不足，延至 2026年9月15日（周二）。请继续走访",
		},
		"by the engine": {kind: procedure.ClockRedated, by: procedure.SystemEngine, payload: later, want: "的期限由"},
		"vote by hand":  {kind: procedure.ClockRedated, by: office, payload: vote, want: "的期限由"},
		"the same day":  {kind: procedure.ClockRedated, by: procedure.SystemEngine, payload: same, want: ""},
		"the first day": {kind: procedure.ClockRedated, by: office, payload: first, want: ""},
		"routine pause": {kind: procedure.ClockPaused, by: procedure.SystemEngine, payload: vote, want: ""},
		"outside body": {
			kind:    procedure.ClockPaused,
			by:      procedure.SystemEngine,
			payload: procedure.Clocked{Wait: "市财政局"},
			want:    "暂停计时",
		},
		"shortened":     {kind: procedure.ClockRedated, by: office, payload: earlier, want: ""},
		"new holidays":  {kind: procedure.ClockRedated, by: procedure.SystemSchedule, payload: later, want: ""},
		"own extension": {kind: procedure.ClockRedated, by: applicant, payload: later, want: ""},
		"paused": {
			kind:    procedure.ClockPaused,
			by:      office,
			payload: procedure.Clocked{Title: "审批时限", Ground: "hearing"},
			want:    "「审批时限」暂停计时",
		},
		"correction": {
			kind:    procedure.ClockPaused,
			by:      procedure.SystemEngine,
			payload: procedure.Clocked{Wait: procedure.Applicant},
			want:    "",
		},
		"suspended": {kind: procedure.CaseSuspended, by: office, payload: procedure.Suspended{}, want: "挂起"},
	} {
		texts := newStory(t, admission.Procedure()).news(test.kind, test.by, test.payload)
		if test.want == "" {
			require.Empty(t, texts, name)
			continue
		}
		require.Len(t, texts, 1, name)
		require.Contains(t, texts[0], test.want, name)
	}

	s := newStory(t, admission.Procedure())
	s.Case.InitiatorRole = procedure.Resident
	require.Empty(t, s.news(procedure.ClockRedated, office, later), "a resident has no account")
	s.Case.InitiatorRole = procedure.Service
	require.Empty(t, s.news(procedure.ClockRedated, office, later), "a program reads no messages")
}

func TestTheApplicantHearsThatASilentPostWasVacant(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	task := s.open(admission.JointReview, "财政局", 1)
	task.State = record.TaskClosed
	task.ClosedAt = &s.now
	task.WhyClosed = procedure.WhySilent
	task.Unmanned = true
	texts := s.news(procedure.TaskClosed, procedure.SystemClock, procedure.Dropped{Task: task.ID, Why: task.WhyClosed})
	require.Contains(t, texts[0], "财政局："+procedure.WhyUnreached)
	require.NotContains(t, texts[0], procedure.WhySilent)

	s.open(admission.JointReview, "民政局", 1)
	s.open(admission.JointReview, "司法局", 1).Unmanned = true
	texts = s.news(procedure.TaskClosed, procedure.SystemClock, procedure.Dropped{Task: task.ID, Why: task.WhyClosed})
	require.Contains(t, texts[0], "到期，民政局未答复，记为逾期未反馈。财政局、司法局："+procedure.WhyUnreached)
}

func TestWhomTheNewsOfALapseNames(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(other *record.Task)
		want   string
	}{
		"the same stage":     {unchanged[record.Task], "甲、乙、丙"},
		"another day":        {func(other *record.Task) { other.Day = "2026-09-09" }, "甲、乙"},
		"a stage that stays": {func(other *record.Task) { other.Stage = admission.Decision.Name }, "甲、乙"},
		"the applicant":      {func(other *record.Task) { other.Holder.User = "sun" }, "甲、乙"},
		"a confirmation": {
			func(other *record.Task) {
				other.Stage, other.DropCause = procedure.ConfirmationStage, procedure.DropSilent
			},
			"甲、乙",
		},
	} {
		s := newStory(t, admission.Procedure())
		stage := procedure.Stage{Name: "report"}
		s.open(stage, "甲", 1).Subject = "2026年8月"
		s.open(stage, "乙", 1)
		c.change(s.open(stage, "丙", 1))
		list := s.messages(procedure.TaskClosed, procedure.SystemClock, procedure.Dropped{
			Task:  "N.0",
			Cause: procedure.DropSilent,
		})
		require.Equal(t, "统计局 甲", unitsOf(list), name)
		require.Contains(t, list[0].Remark, "，"+c.want+"未答复", name)
		require.Equal(t, "2026年8月", list[1].Subject)
		require.NotEqual(t, list[0].Source, list[1].Source, "the outbox keeps both messages")
	}
}

func TestAnExtensionIsToldOnceAndNotToItsAuthor(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	later := procedure.Clocked{
		Was:      "2026-09-08",
		Deadline: calendar.Deadline{Day: calendar.Date{Year: 2026, Month: 9, Day: 15}},
	}
	extend := func(command string) []string {
		s.command = command
		return s.news(procedure.ClockRedated, procedure.SystemEngine, later)
	}
	require.Len(t, extend("a"), 1)
	require.Empty(t, extend("a"), "another clock of the same command")
	require.Len(t, extend("b"), 1)
	s.answer(admission.FormalReview, "sun", 1, procedure.Accept)
	require.Empty(t, extend("c"), "his own answer has caused it")

	later.Clock = voting.VotingClock
	s.Case.Initiator = ""
	list := s.messages(procedure.ClockRedated, procedure.SystemEngine, later)
	require.Len(t, list, 1, "a schedule has filed the case for a post")
	require.Equal(t, procedure.Holder{Unit: "统计局", Role: procedure.DepartmentClerk}, list[0].To)
	require.Equal(t, notify.VoteNews, list[0].Kind)
}

func TestWhoseActHasOpenedATask(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(*story)
		want   []string
	}{
		"filed just now":        {func(s *story) { s.now = s.now.Add(59 * time.Second) }, []string{"sun"}},
		"filed a minute ago":    {func(s *story) { s.now = s.now.Add(time.Minute) }, nil},
		"filed by another case": {func(s *story) { s.Case.Parent = "P" }, nil},
		"filed by his answer":   {func(s *story) { s.Case.Parent, s.OpenedByAnswer = "P", true }, []string{"sun"}},
		"answered a minute ago": {
			func(s *story) {
				s.answer(admission.JointReview, "甲", 1, procedure.Agree)
				s.now = s.now.Add(time.Minute)
			},
			nil,
		},
		"the later of two answers": {
			func(s *story) {
				s.answer(admission.JointReview, "甲", 1, procedure.Agree)
				s.answer(admission.JointReview, "乙", 1, procedure.Agree)
				s.Tasks[0].ClosedAt = new(s.now.Add(-time.Second))
			},
			[]string{"乙"},
		},
	} {
		s := newStory(t, admission.Procedure())
		s.Case.StartedAt = s.now
		c.change(s)
		s.open(procedure.Stage{}, "街道", 1)
		require.Equal(t, c.want,
			s.ownMessage(procedure.TaskOpened, procedure.SystemEngine, procedure.Opened{}).Except, name)
	}
}
