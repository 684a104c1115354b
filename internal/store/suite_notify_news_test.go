package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
)

// testLapsedTask: the holder of a task that ends at its deadline is told so, and gets no red card.
func testLapsedTask(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	s := storetest.NewScript("XW-ZR-2026-001")
	task := s.Task(storetest.StreetA, 3)
	storetest.AppendAll(t, b, s)
	fanOut(t, b, tick())
	s.Remind(task, procedure.RungRed)

	s.Add(procedure.TaskClosed, procedure.SystemClock, "", procedure.Dropped{
		Task:  task,
		Cause: procedure.DropSilent,
		Why:   procedure.WhySilent,
	})

	storetest.AppendAll(t, b, s)
	require.Zero(t, fanOut(t, b, tick()).Nobody)
	require.Equal(t, []string{"lapsed", "opened"}, messagesOf(t, b, "zhou"))
	require.Equal(t, []string{"update"}, messagesOf(t, b, "sun"))
}

// testOwnAct: a message to a post skips the colleague whose act it reports.
func testOwnAct(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	m := notify.Message{
		Source: "1",
		Kind:   notify.Decided,
		At:     storetest.Now,
		To:     storetest.Office,
		Except: []string{"li"},
	}
	require.NoError(t, b.QueueMessages(t.Context(), []notify.Message{m}))
	fanOut(t, b, tick())
	require.Empty(t, messagesOf(t, b, "li"))
	require.Equal(t, []string{"decided"}, messagesOf(t, b, "wang"))
}

// testComplaintAnswered: a community that has complained hears the result of the inquiry.
func testComplaintAnswered(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	s := storetest.NewScript("XW-ZR-2026-001")
	s.Add(procedure.CasePhased, procedure.SystemEngine, "", procedure.Phased{State: procedure.Executing, Text: "进入执行"})
	complainant := procedure.Actor{User: "zhou", Unit: storetest.StreetA.Unit, Role: storetest.StreetA.Role}
	s.Add(procedure.CaseComplained, complainant, "", procedure.Complained{Unit: complainant.Unit})
	s.Add(procedure.StageEntered, procedure.SystemEngine, "", procedure.Entered{Stage: "inquiry", Round: 1})
	options := []procedure.Option{
		{Answer: procedure.Keep, Effect: procedure.Forward},
		{Answer: procedure.Revoke, Effect: procedure.Stop},
	}
	s.Add(procedure.TaskOpened, procedure.SystemEngine, "",
		procedure.Opened{Task: "inquiry", Stage: "inquiry", Round: 1, Holder: storetest.Office, Options: options})
	storetest.AppendAll(t, b, s)

	s.Add(procedure.TaskAnswered, storetest.Officer, "", procedure.Answered{
		Task:   "inquiry",
		Stage:  "inquiry",
		Round:  1,
		Answer: procedure.Keep,
	})

	s.Add(procedure.StageLeft, procedure.SystemEngine, "", procedure.Left{
		Stage:  "inquiry",
		Round:  1,
		Answer: procedure.Keep,
	})

	storetest.AppendAll(t, b, s)
	fanOut(t, b, tick())
	require.Equal(t, []string{"decided"}, messagesOf(t, b, "zhou"))
	require.Equal(t, []string{"decided", "update", "decided"}, messagesOf(t, b, "sun"),
		"the execution, the complaint and its result")
}

// testSharedMessage: two tasks that share a message give one mail, also if the first is closed before that is sent.
func testSharedMessage(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	require.NoError(t, b.SaveNotifyChoice(t.Context(), "li", mailing()))
	for number, closesFirst := range map[string]bool{"XW-ZR-2026-001": false, "XW-ZR-2026-002": true} {
		s := storetest.NewScript(number)
		first, second := s.Task(storetest.Bureau, 3), s.Task(storetest.Bureau, 3)
		storetest.AppendAll(t, b, s)

		m := notify.Message{
			Source: first,
			Task:   first,
			Case:   number,
			Kind:   notify.Opened,
			At:     storetest.Now,
			To:     storetest.Office,
		}

		shared := m
		shared.Source = first + "+" + second
		shared.Shares = first
		shared.Task = second
		require.NoError(t, b.QueueMessages(t.Context(), []notify.Message{m, shared}))
		fanOut(t, b, tick())

		want := first
		if closesFirst {
			s.Add(procedure.TaskClosed, procedure.SystemEngine, "", procedure.Dropped{Task: first, Why: "由他人办理"})
			storetest.AppendAll(t, b, s)
			want = second
		}

		mails := claim(t, b, tick())
		require.Len(t, mails, 1)
		require.Equal(t, want, mails[0].Task)
		requireToldByMail(t, b, number)
	}

	require.Equal(t, []string{"opened", "opened"}, messagesOf(t, b, "li"), "one for each case")
}
