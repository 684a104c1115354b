package notify_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
)

func TestHoldersHearOfASuspensionAndOnceOfItsEnd(t *testing.T) {
	t.Parallel()
	operator := procedure.Actor{User: "bai", Role: procedure.Operator}
	s := newStory(t, admission.Procedure())
	task := s.open(admission.JointReview, "财政局", 1)
	task.Clock = admission.DecisionClock
	task.Due = new(calendar.DateOf(s.now).AddDays(7).End())
	require.Len(t, s.news(procedure.CaseSuspended, operator, procedure.Suspended{}), 2, "the applicant and the holder")

	moved := procedure.Clocked{Clock: task.Clock, Ground: procedure.GroundSuspension}
	require.Empty(t, s.news(procedure.ClockRedated, operator, moved))
	texts := s.news(procedure.CaseContinued, operator, procedure.Suspended{})
	require.Len(t, texts, 1)
	require.Contains(t, texts[0], "已解除挂起，「评估会审」的期限为 2026年9月8日")
}
