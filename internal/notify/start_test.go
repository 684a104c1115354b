package notify_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
)

func TestThoseWhoHaveAcceptedWorkHearOfItsStart(t *testing.T) {
	t.Parallel()
	s := newStory(t, admission.Procedure())
	s.answer(admission.Handover, "甲社区", 1, procedure.Received)
	s.answer(admission.Handover, "乙社区", 1, procedure.Missing)
	s.open(admission.Handover, "丙社区", 1)
	closeWait := func(what string, until time.Time) []string {
		return s.news(procedure.WaitClosed, procedure.SystemEngine, procedure.Waiting{What: what, Until: &until})
	}
	require.Empty(t, closeWait("start", calendar.DateOf(s.now).Start()), "it begins with the acceptance")

	start := calendar.DateOf(s.now).AddDays(7).Start()
	cutShort := s.event(procedure.WaitClosed, procedure.SystemEngine, procedure.Waiting{What: "start", Until: &start})
	require.False(t, notify.MayBeNews(cutShort))

	s.now = start
	require.Empty(t, closeWait("execution", start))
	require.Equal(t, []string{"甲社区，本单位承接的 N「摸底」：该事项自 2026年9月8日（周二）起开始执行，工作内容和报送要求见办件。"},
		closeWait("start", start))
}
