package record

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func TestDeadlineStateName(t *testing.T) {
	t.Parallel()
	due := time.Date(2026, 12, 31, 0, 0, 0, 0, calendar.Zone)
	early := due.Add(-time.Second)

	display := []Wait{{What: "k", AwaitedParty: procedure.Time, Outside: true, For: "别的说法"}}
	voting := []Wait{{What: "k", AwaitedParty: "业主、居民", Outside: true, For: "投票"}}
	ended := func(clock string) []Task {
		return []Task{{Clock: clock, DropCause: procedure.DropCaseEnded, WhyClosed: "别的说法"}}
	}
	for name, c := range map[string]struct {
		stopped time.Time
		waits   []Wait
		tasks   []Task
		want    string
	}{
		"kept":                     {stopped: early, waits: nil, tasks: nil, want: "按期结束"},
		"missed":                   {stopped: due, waits: nil, tasks: nil, want: "到期后结束"},
		"waited out":               {stopped: due, waits: display, tasks: nil, want: "已届满"},
		"display cut short":        {stopped: early, waits: display, tasks: nil, want: "中途停止"},
		"voting was cut short":     {stopped: early, waits: voting, tasks: nil, want: "按期结束"},
		"dropped with its case":    {stopped: early, waits: nil, tasks: ended("k"), want: "中途停止"},
		"another task was dropped": {stopped: early, waits: nil, tasks: ended("other"), want: "按期结束"},
		"a code outranks words": {
			stopped: early,
			waits:   nil,
			tasks:   []Task{{Clock: "k", DropCause: procedure.DropUnneeded, WhyClosed: "办件已结束"}},
			want:    "按期结束",
		},
		"nobody has answered": {
			stopped: early,
			waits:   nil,
			tasks:   []Task{{Clock: "k", State: TaskClosed}},
			want:    "中途停止",
		},
		"a colleague has answered": {
			stopped: early,
			waits:   nil,
			tasks:   []Task{{Clock: "k", State: TaskClosed}, {Clock: "k", State: TaskDone}},
			want:    "按期结束",
		},
		"a wait without a code": {stopped: due, waits: []Wait{{For: "公示届满"}}, tasks: nil, want: "已届满"},
		"a task without a code": {
			stopped: early,
			waits:   nil,
			tasks:   []Task{{Clock: "k", WhyClosed: "办件已结束：撤销"}},
			want:    "中途停止",
		},
	} {
		d := Deadline{
			Clock:    "k",
			Title:    "公示",
			State:    "stopped",
			Stopped:  &c.stopped,
			Deadline: calendar.Deadline{Due: due},
		}
		require.Equal(t, c.want, d.StateName(c.waits, c.tasks, due), name)
	}

	require.Equal(t, "已结束", Deadline{State: "stopped", Stopped: &due}.StateName(nil, nil, due))
	running := Deadline{State: "running", Deadline: calendar.Deadline{Due: due}}
	require.Equal(t, "计时中", running.StateName(nil, nil, early))
	require.Equal(t, "已超期", running.StateName(nil, nil, due))
}

func TestAnEmergencyIsKnownByItsCode(t *testing.T) {
	t.Parallel()
	require.True(t, Case{Title: "停气", Urgency: procedure.Emergency}.IsEmergency())
	require.False(t, Case{Title: "【紧急】居民自己写的", Urgency: procedure.Ordinary}.IsEmergency())
	require.True(t, Case{Title: "【紧急】停气"}.IsEmergency(), "of an earlier release")
}
