package notify_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// drop closes a task as unneeded, and returns the news.
func (s *story) drop(task, why string) []string {
	return s.news(procedure.TaskClosed, procedure.SystemEngine, procedure.Dropped{
		Task:  task,
		Cause: procedure.DropUnneeded,
		Why:   why,
	})
}

func requireTakenAway(t *testing.T, texts []string, unit, why string) {
	t.Helper()
	require.Len(t, texts, 1, why)
	require.Regexp(t, "^"+unit+"，此前交由您办理的 .*「听取街道意见」无需继续办理（"+why+"）", texts[0])
}

// The tests of workflows/caserun expect the same wordings in the events.
func TestTheHolderHearsThatHisTaskWasTakenAway(t *testing.T) {
	t.Parallel()
	for _, why := range []string{"前一环节已撤回", "前一位已撤回决定", "减签", "已由运行监控退回重办"} {
		s := newStory(t, admission.Procedure())
		task := s.open(admission.StreetHearing, "街道", 1)
		require.Empty(t, s.drop(task.ID, why), "it was open only for a moment")
		s.now = s.now.Add(time.Hour)
		requireTakenAway(t, s.drop(task.ID, why), "街道", why)
		require.Empty(t, s.drop(task.ID, "本环节已结束"))
	}
}

func TestAnOperatorsReturnIsToldToAllHoldersOfTheRound(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	fellow := s.open(admission.StreetHearing, "乙街道", 1).ID
	task := s.open(admission.StreetHearing, "甲街道", 1)
	s.now = s.now.Add(time.Hour)
	task.State = record.TaskDone
	task.ClosedAt = new(s.now)
	task.Answer = procedure.Return
	answer := procedure.Answered{Task: task.ID, Holder: task.Holder, Answer: procedure.Return}
	dropFellow := func(returnedBy procedure.Actor) []string {
		s.earlier[procedure.TaskAnswered] = []procedure.Event{
			procedure.NewEvent(procedure.TaskAnswered, s.now, returnedBy, "", answer),
		}
		return s.drop(fellow, "听取街道意见已由某人办理")
	}
	require.Empty(t, dropFellow(procedure.Actor{User: "jia", Unit: "甲街道", Role: task.Holder.Role}))

	operator := procedure.Actor{User: "ops", Role: procedure.Operator}
	requireTakenAway(t, dropFellow(operator), "乙街道", procedure.WhyOperatorReturned)
	requireTakenAway(t, s.news(procedure.TaskAnswered, operator, answer), "甲街道", procedure.WhyOperatorReturned)

	require.Empty(t, dropFellow(procedure.Actor{User: "li", Role: procedure.AdmissionOffice}), "he is no operator")
	agreed := answer
	agreed.Answer = procedure.Agree
	require.Empty(t, s.news(procedure.TaskAnswered, operator, agreed), "it is no return")
	fellow = s.open(admission.StreetHearing, "乙街道", 2).ID
	s.now = s.now.Add(time.Hour)
	require.Empty(t, dropFellow(operator), "another round")
	fellow = s.open(admission.JointReview, "财政局", 1).ID
	s.now = s.now.Add(time.Hour)
	require.Empty(t, dropFellow(operator), "another stage")
	parallel := s.open(admission.StreetHearing, "丙街道", 1)
	parallel.Lane, fellow = "second", parallel.ID
	s.now = s.now.Add(time.Hour)
	require.Empty(t, dropFellow(operator), "another lane")

	answer.Holder = procedure.Holder{User: operator.User}
	require.Empty(t, s.news(procedure.TaskAnswered, operator, answer), "the task is his own")
}

func TestATaskThatIsTakenAwayNeedsAReader(t *testing.T) {
	t.Parallel()
	for holder, want := range map[procedure.Holder]int{
		{Unit: "街道"}:              1,
		{UnitName: "未设岗位"}:        0,
		{Role: procedure.Service}: 0,
	} {
		s := newStory(t, admission.Procedure())
		s.open(admission.StreetHearing, "街道", 1).Holder = holder
		s.now = s.now.Add(time.Minute)
		require.Len(t, s.drop("N.0", procedure.WhyMigrated), want, holder)
	}
}

func TestTheLossOfAnOptionalTaskIsNoNews(t *testing.T) {
	t.Parallel()
	for isOptional, messages := range map[bool]int{false: 1, true: 0} {
		stage := admission.StreetHearing
		stage.Optional = isOptional
		s := newStory(t, procedure.Procedure{Stages: []procedure.Stage{stage}})
		task := s.open(stage, "街道", 1)
		s.now = s.now.Add(time.Hour)
		require.Len(t, s.drop(task.ID, procedure.WhyStageTakenBack), messages)
	}
}

func TestAnOperatorsReturnInAnotherStageIsNoNews(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	fellow := s.open(admission.StreetHearing, "乙街道", 1).ID
	s.open(admission.StreetHearing, "甲街道", 1).Answer = procedure.Return
	other := s.open(admission.JointReview, "财政局", 1)
	other.Answer = procedure.Return
	s.now = s.now.Add(time.Hour)
	require.Empty(t, s.drop(fellow, "本环节已结束"), "no answer is on record")

	operator := procedure.Actor{User: "ops", Role: procedure.Operator}
	answer := procedure.Answered{Task: other.ID, Holder: other.Holder, Answer: procedure.Return}
	s.remember(procedure.TaskAnswered, operator, answer)
	require.Empty(t, s.drop(fellow, "本环节已结束"))
}
