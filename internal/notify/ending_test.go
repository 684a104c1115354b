package notify_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// copyTo records a copy to a unit's post, an hour before whatever follows.
func (s *story) copyTo(by procedure.Actor, unit string, role procedure.Role) {
	e := procedure.NewEvent(procedure.CaseCopied, s.now, by, "", procedure.Copied{
		To: procedure.Holder{Unit: unit, Role: role},
	})
	s.earlier[e.Type] = append(s.earlier[e.Type], e)
	s.now = s.now.Add(time.Hour)
}

func TestThoseWhoExecuteHearOfTheEnd(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	s.answer(admission.FormalReview, "准入办", 1, procedure.Accept)
	s.answer(admission.StreetHearing, "街道", 1, procedure.Agree)
	s.open(admission.CommunityHearing, "没有分到的社区", 1).DropCause = procedure.DropSilent
	s.decide(admission.Decision, "联席会议", 1, procedure.Agree)
	s.answer(admission.Handover, "甲社区", 1, procedure.Received)
	s.open(admission.Handover, "乙社区", 1)
	s.open(admission.Progress, "甲社区", 1).WhyClosed = procedure.WhySilent
	unreached := s.open(admission.Progress, "乙社区", 1)
	unreached.DropCause, unreached.Unmanned = procedure.DropSilent, true

	s.now = s.now.AddDate(0, 1, 0)
	require.Equal(t, []string{
		"甲社区，N「摸底」已结束：到期自动退出。本办件的待办无需继续办理。",
		"乙社区，N「摸底」已结束：到期自动退出。本办件的待办无需继续办理。",
		"准入办，N「摸底」已结束：到期自动退出。执行中，甲社区曾逾期未反馈。",
		"街道，N「摸底」已结束：到期自动退出。",
	}, s.closeWith(procedure.Outcome{State: procedure.Completed, Result: "到期自动退出；请申请单位核对", Brief: "到期自动退出"}))
}

func TestWhoeverWasToldOfAStartIsToldOfTheEnd(t *testing.T) {
	t.Parallel()
	const instructed, ended = "N「摸底」已结束：结果。此前交办的工作和待办无需继续办理。", "N「摸底」已结束：结果。"
	early := []string{"住建局，" + instructed, "甲社区，" + instructed, "准入办，" + ended, "局长，" + ended, "乙社区，" + ended}
	for state, want := range map[procedure.CaseState][]string{
		procedure.Lapsed:    early,
		procedure.Withdrawn: early,
		procedure.Rejected: {
			"住建局，" + instructed,
			"甲社区，" + instructed,
			"局长，本部门申请的 N「摸底」已有结果：结果。",
			"乙社区，曾征求本单位意见的 N「摸底」已有结果：结果。",
		},
	} {
		s := newStory(t, admission.Procedure())
		s.copyTo(procedure.SystemEngine, "甲社区", procedure.CommunityDirector)
		s.copyTo(procedure.SystemEngine, "督查", procedure.Supervision)
		s.copyTo(procedure.Actor{User: "sun"}, "同事", procedure.StreetOffice)
		s.answer(admission.FormalReview, "准入办", 1, procedure.Accept)
		s.answer(admission.CommunityHearing, "乙社区", 1, procedure.Agree)
		open := s.open(admission.JointReview, "住建局", 1)
		open.State, open.DropCause = record.TaskClosed, procedure.DropCaseEnded
		s.now = s.now.Add(time.Hour)
		require.Equal(t, want, s.close(state, "结果"), state)
	}
}

func TestTheFilersEndingDoesNotRepeatTheDecision(t *testing.T) {
	t.Parallel()
	early := procedure.Stage{
		Name:    "early",
		Amends:  &procedure.Amendment{},
		Seat:    procedure.Seat{Where: procedure.AtFiler},
		Options: []procedure.Option{{Answer: procedure.Submit, Effect: procedure.Forward}},
	}

	early.FollowsUp = true
	s := newStory(t, procedure.Procedure{Initiator: procedure.DepartmentClerk, Stages: []procedure.Stage{early}})
	const decided = "局长，本部门申请的 N「摸底」已有结果：已准假。"
	require.Contains(t, s.execute("已准假"), decided)
	s.answer(early, "统计局", 1, procedure.Submit)
	s.earlier[procedure.CaseCopied] = []procedure.Event{
		procedure.NewEvent(procedure.CaseCopied, s.now, procedure.SystemEngine, "", procedure.Copied{}),
	}
	s.earlier[procedure.CaseCopied][0].Seq = 1
	require.NotContains(t, s.close(procedure.Completed, "已准假"), decided)
}

func TestNobodyIsToldOfHisOwnAct(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	s.Case.StartedAt = s.now
	excepted := func(kind procedure.EventType, by procedure.Actor, payload any) []string {
		m, err := s.OwnMessage(procedure.NewEvent(kind, s.now, by, "", payload), func(string) (record.Task, error) {
			return record.Task{}, nil
		})
		require.NoError(t, err)
		return m.Except
	}
	require.Equal(t, []string{"sun"}, excepted(procedure.TaskOpened, procedure.SystemEngine, procedure.Opened{}),
		"his filing")
	s.answer(admission.FormalReview, "准入办", 1, procedure.Accept)
	require.Equal(t, []string{"准入办"}, excepted(procedure.TaskOpened, procedure.SystemEngine, procedure.Opened{}))
	require.Empty(t,
		excepted(procedure.TaskReminded, procedure.SystemEngine, procedure.Reminded{Rung: procedure.RungRed}))
	s.now = s.now.Add(time.Hour)
	require.Empty(t, excepted(procedure.TaskOpened, procedure.SystemEngine, procedure.Opened{}),
		"a period has ended since")
	require.Equal(t, []string{"sun"}, excepted(procedure.CaseClosed, procedure.Actor{User: "sun"}, procedure.Closed{}))

	confirmed := s.now.Add(-10 * time.Second)
	s.HeldBack = []string{"held"}
	s.Tasks = append(
		s.Tasks,
		record.Task{
			ID:         "held",
			Seq:        12,
			State:      record.TaskDone,
			ActorUser:  "经办人",
			ClosedAt:   &s.now,
			HappenedOn: calendar.DateOf(s.Case.StartedAt),
		},
		record.Task{
			Seq:       9,
			State:     record.TaskDone,
			ActorUser: "局长",
			ClosedAt:  &confirmed,
			Stage:     procedure.ConfirmationStage,
			Answer:    procedure.Agree,
		},
	)
	require.Equal(t, []string{"局长"}, excepted(procedure.TaskOpened, procedure.SystemEngine, procedure.Opened{}),
		"he has confirmed an earlier day")
	s.HeldBack = nil
	require.Equal(t, []string{"经办人"}, excepted(procedure.TaskOpened, procedure.SystemEngine, procedure.Opened{}),
		"another confirmation")
}

func TestACorrectedOpinionGoesToThoseWhoRelyOnIt(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	s.open(admission.Handover, "丙社区", 1)
	s.answer(admission.Progress, "甲社区", 1, procedure.Report)
	given := s.Tasks[len(s.Tasks)-1]
	s.open(admission.Progress, "乙社区", 2)
	s.open(admission.Inquiry, "准入办", 1)
	made := procedure.CorrectedFields{
		Titles:   []string{"执行进展的意见"},
		Opinions: []procedure.CorrectedOpinion{{Task: given.ID}},
	}
	const text = "N「摸底」：甲社区的「执行进展的意见」已更正。"
	require.Equal(t, []string{"统计局，" + text, "准入办，" + text},
		s.news(procedure.CaseCorrected, procedure.Actor{User: "甲社区"}, procedure.Corrected{CorrectedFields: made}))
}

func TestAStageIsEscalatedOnceToEachSuperior(t *testing.T) {
	t.Parallel()
	late := func(task, who, superior string) notify.Message {
		return notify.Message{
			Kind:      notify.Escalated,
			Case:      "N",
			TaskTitle: "会审",
			Day:       "2026-09-08",
			Task:      task,
			Who:       who,
			To:        procedure.Holder{Unit: superior},
		}
	}

	m := late("N.1", "财政局", "政府办")
	require.True(t, m.Absorb(late("N.2", "司法局", "政府办")))
	require.False(t, m.Absorb(late("N.3", "甲社区", "街道")))
	require.Contains(t, render(t, m, "周").Text, "财政局、司法局没有按期办理")
	require.Equal(t, []string{"N.1", "N.2"}, m.ListedTasks())
	require.False(t, m.Obsolete(map[string]bool{"N.1": true}))
	require.True(t, m.Obsolete(map[string]bool{"N.1": true, "N.2": true}))
}

func TestWhoHearsOfAWithdrawal(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(*record.Task)
		want   int
	}{
		"an approver":      {unchanged[record.Task], 1},
		"a joint approver": {func(task *record.Task) { task.Sign = procedure.All }, 1},
		"a joint adviser": {
			func(task *record.Task) { task.Sign, task.Options = procedure.All, admission.JointReview.Options },
			0,
		},
		"a sole adviser":      {func(task *record.Task) { task.Options = admission.JointReview.Options }, 1},
		"an added signer":     {func(task *record.Task) { task.Added = "after" }, 0},
		"who has returned it": {func(task *record.Task) { task.Answer = procedure.Return }, 0},
		"a dropped task":      {func(task *record.Task) { task.State = record.TaskClosed }, 0},
		"the applicant":       {func(task *record.Task) { task.Holder.User = "sun" }, 0},
		"a missing post":      {func(task *record.Task) { task.Holder.UnitName = "未设岗位" }, 0},
		"a program":           {func(task *record.Task) { task.Holder.Role = procedure.Service }, 0},
	} {
		optional := procedure.Stage{Name: "change", Optional: true}
		s := newStory(t, procedure.Procedure{Stages: []procedure.Stage{optional}})
		for i := range 2 {
			s.answer(admission.Decision, "联席会议", i+1, procedure.Agree)
			c.change(&s.Tasks[i])
		}
		// Neither an optional task nor a copy that comes with the end has instructed anybody.
		s.open(optional, "社区", 1).DropCause = procedure.DropCaseEnded
		s.remember(procedure.CaseCopied, procedure.SystemEngine, procedure.Copied{To: procedure.Holder{Unit: "考勤"}})
		s.Case.State = procedure.Withdrawn
		require.Len(t, s.messages(procedure.CaseClosed, procedure.Actor{User: "sun"}, procedure.Closed{}), c.want, name)
	}
}

func TestApproversHearOnceThatAChangeHasEndedTheCase(t *testing.T) {
	t.Parallel()
	change := procedure.Stage{
		Name:      "change",
		FollowsUp: true,
		Options:   []procedure.Option{{Answer: procedure.Submit}, {Answer: procedure.Abandon}},
	}

	end := func(a procedure.Answer, after time.Duration) []notify.Message {
		s := newStory(t, procedure.Procedure{Stages: []procedure.Stage{change}})
		s.answer(admission.Decision, "联席会议", 1, procedure.Agree)
		s.remember(procedure.CaseCopied, procedure.SystemEngine, procedure.Copied{})
		s.answer(change, "统计局", 1, a)
		s.Tasks[1].Seq = s.event(procedure.TaskOpened, procedure.SystemEngine, procedure.Opened{}).Seq
		s.remember(procedure.CaseCopied, procedure.Actor{User: "li"}, procedure.Copied{})
		s.remember(procedure.CaseCopied, procedure.SystemEngine, procedure.Copied{})
		s.now = s.now.Add(after)
		s.Case.State = procedure.Completed
		return s.messages(procedure.CaseClosed, procedure.SystemEngine, procedure.Closed{})
	}

	list := end(procedure.Submit, 0)
	require.Equal(t, "联席会议", unitsOf(list))
	require.Equal(t, "N.4", list[0].SharedSource(), "the system's copy about the change says the same")
	require.Empty(t, end(procedure.Abandon, 0))
	require.Empty(t, end(procedure.Submit, time.Minute), "something else has ended the case")
}

func TestTheHolderOfAnOptionalTaskHearsOnlyOfAnEarlyEnd(t *testing.T) {
	t.Parallel()
	offer := procedure.Stage{Name: "offer", OptionalDuring: "offers"}
	for state, want := range map[procedure.CaseState][]string{
		procedure.Withdrawn:  {"甲社区，N「摸底」已结束：结果。"},
		procedure.Terminated: {"甲社区，N「摸底」已结束：结果。"},
		procedure.Completed:  nil,
	} {
		s := newStory(t, procedure.Procedure{Stages: []procedure.Stage{offer}})
		open := s.open(offer, "甲社区", 1)
		open.State, open.DropCause = record.TaskClosed, procedure.DropCaseEnded
		s.now = s.now.Add(time.Hour)
		require.ElementsMatch(t, want, s.close(state, "结果"), state)
	}
}
