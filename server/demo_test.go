package server_test

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server"
	"gongzhi/server/servertest"
)

const nextTurnPath = "/demo/cases/" + servertest.SampleNumber + "/next"

func TestTheNextPersonCanAnswer(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	next := func() server.NextTurn {
		return servertest.ReadOK[server.NextTurn](t, w.As("clerk").Do(http.MethodGet, nextTurnPath, nil))
	}

	turn := next()
	require.Equal(t, "colleague", turn.Person.ID)
	require.Equal(t, w.TaskID, turn.Task)
	require.Equal(t, http.StatusNotFound, w.As("stranger").Do(http.MethodGet, nextTurnPath, nil).Code)

	w.Shuts("colleague")
	require.Equal(t, "member", next().Person.ID)

	w.AgreeTask(w.TaskID, "member")
	w.CloseCase(servertest.SampleNumber, procedure.Completed)
	require.Zero(t, next())
}

func TestTheVisitorsOwnTurnComesFirst(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)

	for _, login := range []string{"colleague", "member"} {
		turn := servertest.ReadOK[server.NextTurn](t, w.As(login).Do(http.MethodGet, nextTurnPath, nil))
		require.Equal(t, login, turn.Person.ID)
	}
}

// allOptional reports every task as optional.
type allOptional struct{ cases.Lists }

func (allOptional) FillExpected(_ context.Context, tasks []record.Task) error {
	for i := range tasks {
		tasks[i].Optional = true
	}
	return nil
}

func TestAnOptionalTaskIsNobodysTurn(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.App.Cases.Lists = allOptional{w.App.Cases.Lists}
	until := servertest.SampleTask().Due.AddDate(0, 0, 7)
	w.Record(servertest.SampleNumber, procedure.WaitOpened, procedure.Waiting{Wait: "display", Until: &until})

	turn := servertest.ReadOK[server.NextTurn](t, w.As("clerk").Do(http.MethodGet, nextTurnPath, nil))
	require.Nil(t, turn.Person)
	require.WithinDuration(t, until, *turn.Until, 0)
}

func TestASuspendedCaseIsNobodysTurn(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Record(servertest.SampleNumber, procedure.CaseSuspended, procedure.Suspended{Since: w.Now})

	require.Zero(t, servertest.ReadOK[server.NextTurn](t, w.As("clerk").Do(http.MethodGet, nextTurnPath, nil)))
}

func TestTheNextPersonIsNotTheApplicant(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, servertest.FiledBy("colleague"))

	turn := servertest.ReadOK[server.NextTurn](t, w.As("colleague").Do(http.MethodGet, nextTurnPath, nil))
	require.Equal(t, "member", turn.Person.ID)
}

func TestAJumpTellsItsRemindersToThoseWhoSeeTheCase(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	remind := func(rung procedure.Rung) {
		w.Record(servertest.SampleNumber, procedure.TaskReminded, procedure.Reminded{Task: w.TaskID, Rung: rung})
	}
	remind(procedure.RungYellow)
	before, err := w.LastChange(t.Context())
	require.NoError(t, err)
	remind(procedure.RungDue)
	remind(procedure.RungRed)
	remind(procedure.RungEscalate)
	reminded := func(login string) []server.RemindedCase {
		answer := w.As(login).Do(http.MethodGet, fmt.Sprint("/clock/reminders?after=", before), nil)
		return servertest.ReadOK[[]server.RemindedCase](t, answer)
	}

	seen := reminded("clerk")
	require.Len(t, seen, 1)
	require.Equal(t, "摸底登记", seen[0].Title)
	require.Contains(t, seen[0].Who, "示例-")
	require.Equal(t, 2, seen[0].Reminders, "no superior is told at once")
	require.Equal(t, "red", seen[0].Rung)
	require.Empty(t, reminded("stranger"))
}
