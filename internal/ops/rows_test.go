package ops

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

func TestRows_LatenessComesFromTheLateWorkAlone(t *testing.T) {
	t.Parallel()
	day := func(n int) time.Time { return time.Date(2026, time.September, n, 0, 0, 0, 0, calendar.Zone) }
	s := Standstill{Tasks: map[string]record.Task{}, Calendar: calendar.Official(), Now: day(17)}
	open := func(id, stage string, due int) Affected {
		number := id[:1]
		s.Tasks[id] = record.Task{ID: id, Case: number, Kind: "k", Stage: stage, Title: stage, State: record.TaskOpen}
		if due > 0 {
			s.Late = append(s.Late, record.LateWork{Case: number, Task: id, Due: day(due)})
		}
		return Affected{Number: number, Task: id}
	}
	change := func(id string, edit func(*record.Task)) {
		task := s.Tasks[id]
		edit(&task)
		s.Tasks[id] = task
	}
	found := func(kind Kind, reason Reason, cases ...Affected) {
		f := Finding{Cases: cases, Facts: map[string]string{factReason: string(reason)}}
		s.Incidents = append(s.Incidents, Incident{ID: string(kind), Kind: kind, State: Open, Finding: f})
	}

	open("F.1", "pay", 17)
	found(Code, "", Affected{Number: "F"})
	found(Storage, "")
	disabled := open("D.1", "review", 15)
	found(Unmanned, Disabled, disabled, open("B.1", "review", 0))
	found(Overdue, "", disabled)
	found(Overdue, "", open("A.1", "review", 11))
	found(Overdue, "", open("S.1", "review", 0))
	found(Overdue, "", open("X.1", "review", 0))
	open("A.2", "review", 16) // no sweep has seen it
	change("A.1", func(task *record.Task) { task.ReadAt = &s.Now })
	change("S.1", func(task *record.Task) { task.Suspended = &procedure.Suspension{} })
	change("X.1", func(task *record.Task) { task.State = record.TaskDone })

	rows := s.Rows()
	require.Equal(t, []string{
		"F.1 程序出错 true 1",
		"B.1 账号已停用 false 0",
		"A.1 已读未办 true 5",
		"D.1 账号已停用 true 3",
		"A.2 未读 true 2",
		" 备份和磁盘 false 0",
		"S.1 已挂起 false 0",
	}, slicex.Map(rows, func(r Row) string {
		return fmt.Sprintf("%s %s %t %d", r.Task, r.ReasonTitle, r.Late, r.LateDays)
	}))

	total, piles := CountLate(rows)
	require.Equal(t, 3, total)
	require.Equal(t, []Pile{{Key: "k/review", Step: "review", Cases: 2}, {Key: "k/pay", Step: "pay", Cases: 1}}, piles)
}

func TestRows_WithoutATaskTheIncidentGivesTheReason(t *testing.T) {
	t.Parallel()
	rows := Standstill{Incidents: []Incident{{Kind: Overdue, State: Open}}}.Rows()
	require.Len(t, rows, 1)
	require.Equal(t, "超期未办", rows[0].ReasonTitle)
}

func TestRow_LastRemedy(t *testing.T) {
	t.Parallel()
	at := func(hour int) time.Time { return time.Date(2026, time.September, 17, hour, 0, 0, 0, calendar.Zone) }
	row := Row{Task: "A.1", Work: record.Task{OpenedAt: at(9)}}
	last := func(applied ...Applied) Remedy {
		found, _ := row.LastRemedy(applied)
		return found.Remedy
	}

	require.Empty(t, last(Applied{Remedy: Urge, Task: "A.2", At: at(10)}), "of another task")
	require.Empty(t, last(Applied{Remedy: Copy, At: at(8)}), "before the trouble began")
	require.Equal(t, Copy, last(Applied{Remedy: Copy, At: at(11)}, Applied{Remedy: Extend, Task: "A.1", At: at(10)}))

	row.Work.UrgedAt = new(at(12))
	require.Equal(t, Urge, last(Applied{Remedy: Copy, At: at(11)}))
	row.Source = Incident{Cured: new(at(13)), CuredBy: Reassign}
	require.Equal(t, Urge, last(), "another case of the incident was reassigned")
	row.Source.CuredBy = Retry
	require.Equal(t, Retry, last())
}

func TestRows_ALateTaskSaysThatItIsPaused(t *testing.T) {
	t.Parallel()
	task := record.Task{ID: "A.1", Paused: true, ReadAt: new(morning)}
	require.Equal(t, "超期后暂停", reasonOf(Incident{Kind: Overdue, State: Open}, task).Title())
}
