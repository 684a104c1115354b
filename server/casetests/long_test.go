package casetests

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

// countingReader counts the reads of all tasks or all clocks of a case.
type countingReader struct {
	servertest.Reader
	whole int
}

func (r *countingReader) CaseDesk(ctx context.Context, s record.Scope, number string) (record.Desk, error) {
	r.whole++
	return r.Reader.CaseDesk(ctx, s, number)
}

func (r *countingReader) CaseDeadlines(ctx context.Context, number string) ([]record.Deadline, error) {
	r.whole++
	return r.Reader.CaseDeadlines(ctx, number)
}

func TestAnActionOnALongCaseReadsItsCurrentTasks(t *testing.T) {
	t.Parallel()
	const rounds = 1010
	reader := &countingReader{}
	w := servertest.New(t, func(o *servertest.Config) { reader.Reader, o.Reader = o.Reader, reader })
	var events []procedure.Event
	for round := 1; round <= rounds; round++ {
		task := servertest.SampleTask()
		task.Task = fmt.Sprintf("%s.r%d", servertest.SampleNumber, round)
		task.Stage = "monthly"
		task.Round = round
		answer := procedure.Answered{
			Task:   task.Task,
			Stage:  task.Stage,
			Round:  round,
			Answer: procedure.Agree,
			Label:  "同意",
		}
		events = append(events,
			procedure.NewEvent(procedure.TaskOpened, w.App.Clock.Now(), procedure.SystemEngine, "", task),
			procedure.NewEvent(procedure.TaskAnswered, w.App.Clock.Now(), servertest.Actor("member"), "", answer))
	}
	w.AppendEvents(servertest.SampleNumber, events...)
	member := w.As("member")

	reader.whole = 0
	require.Equal(t, http.StatusOK, member.Do(http.MethodGet, w.TaskPath(w.TaskID), nil).Code)
	status, body := w.Answer(member, servertest.NewKey(), map[string]any{"answer": "agree"})
	require.Equal(t, http.StatusOK, status, body)
	require.Zero(t, reader.whole)

	past := servertest.Read[cases.TaskDetail](t,
		member.Do(http.MethodGet, w.TaskPath(servertest.SampleNumber+".r1"), nil))
	require.Equal(t, record.TaskDone, past.Task.State)
	require.Equal(t, 1, reader.whole, "a superseded task is found all the same")
	page := servertest.Read[cases.CaseDetail](t, member.Do(http.MethodGet, "/cases/"+servertest.SampleNumber, nil))
	require.Greater(t, len(page.Tasks), rounds, "the page of the case lists them all")
}
