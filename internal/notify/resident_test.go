package notify_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestWhatAResidentIsTold(t *testing.T) {
	t.Parallel()
	reply := []procedure.Option{{Resident: "满意"}}
	for name, c := range map[string]struct {
		event procedure.EventType
		state procedure.CaseState
		task  record.Task
		want  string
	}{
		"registered":    {event: procedure.CaseStarted, want: "您的事项已登记，编号N。"},
		"approved":      {event: procedure.CasePhased, state: procedure.Executing, want: "（编号N）已批准。"},
		"another phase": {event: procedure.CasePhased, state: procedure.Running},
		"completed":     {event: procedure.CaseClosed, state: procedure.Completed, want: "（编号N）已办结。"},
		"not accepted":  {event: procedure.CaseClosed, state: procedure.Refused, want: "（编号N）不予受理。"},
		"a reply":       {event: procedure.TaskOpened, task: record.Task{Options: reply}, want: "（编号N）已有答复。"},
		"a correction": {
			event: procedure.TaskOpened,
			task:  record.Task{Options: []procedure.Option{{Resident: "补正", Applicant: true}}},
			want:  "需要补正。",
		},
		"an added task": {event: procedure.TaskOpened, task: record.Task{Options: reply, Added: "before"}},
		"a staff task":  {event: procedure.TaskOpened, task: record.Task{Options: admission.Decision.Options}},
	} {
		e := procedure.Event{Type: c.event, Case: "N", Data: []byte("{}")}
		m, isTold, err := notify.ResidentMessage(e, record.Case{State: c.state, Title: "漏水"},
			func(string) (record.Task, error) { return c.task, nil })
		require.NoError(t, err)
		require.Equal(t, c.want != "", isTold, name)
		text := notify.ResidentDelivery(m, 0, notify.Tick{}).Text
		require.Contains(t, text, c.want, name)
		require.NotContains(t, text, "漏水", name)
	}
}

func TestAResidentGetsFewMessagesAndNoneAtNight(t *testing.T) {
	t.Parallel()
	night := notify.Tick{Case: at(t, "2026-09-07 21:00")}
	for kind, limit := range map[notify.Kind]int{notify.Received: 3, notify.Progress: 6} {
		m := notify.Message{Kind: kind}
		last := notify.ResidentDelivery(m, limit-1, night)
		require.Equal(t, notify.Queued, last.State)
		require.Equal(t, at(t, "2026-09-08 08:00"), last.Held)
		require.Equal(t, notify.Dropped, notify.ResidentDelivery(m, limit, night).State)
	}
}

func TestAnOpenJoinedCaseHearsOfTheReply(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		remark string
		state  procedure.CaseState
		want   bool
	}{{"已有答复", procedure.Running, true}, {"需要补正", procedure.Running, false}, {"已有答复", procedure.Withdrawn, false}} {
		m, isTold := notify.Message{
			Source: "N.4",
			Case:   "N",
			Remark: c.remark,
		}.ForJoined(record.Case{Number: "M", Unit: "社区", State: c.state})
		require.Equal(t, c.want, isTold, c)
		require.Equal(t, "M", m.Case)
		require.Equal(t, "社区", m.To.Unit)
		require.NotEqual(t, "N.4", m.Source)
	}
}

func TestAJoinedCaseLearnsNothingOfTheOtherCase(t *testing.T) {
	t.Parallel()
	reply := notify.Message{Case: "N", Seq: 4, Title: "邻居的诉求"}

	m, _ := reply.ForJoined(record.Case{Number: "M", Title: "本人的诉求"})
	require.Equal(t, "本人的诉求", m.Title)
	require.Zero(t, m.Seq)
}
