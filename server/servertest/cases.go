package servertest

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// fixturePrefix begins the id of every command that a builder stores.
const fixturePrefix = "fixture-"

// Case is what a case is filed with.
type Case struct {
	Filing procedure.Filing
	Prefix string // of its number
	Title  string
	Form   string    // JSON
	At     time.Time // zero: the present case time
}

// FileCase stores a filing and the case's first event, and returns the number that the store has allocated.
func (w *World) FileCase(c Case) string {
	w.T.Helper()
	c.At = cmp.Or(c.At, w.App.Clock.Now())
	number, err := fileCase(w.T.Context(), w.Store, c)
	require.NoError(w.T, err)
	return number
}

func fileCase(ctx context.Context, s *stores.Store, c Case) (string, error) {
	command := record.Command{
		Request: "digest",
		Command: procedure.Command{
			ID:     fixturePrefix + NewKey(),
			Action: procedure.ActStart,
			Actor:  c.Filing.Initiator,
			At:     c.At,
		},
	}

	command.Filing = &c.Filing
	stored, _, err := s.StartCase(ctx, record.StartCase{
		Command: command,
		Prefix:  c.Prefix,
		Title:   c.Title,
		Form:    json.RawMessage(c.Form),
	})
	if err != nil {
		return "", err
	}

	return stored.Case, recordStart(ctx, s, stored)
}

// AppendEvents numbers events and appends them to a case's log, in one transaction.
func (w *World) AppendEvents(number string, events ...procedure.Event) {
	w.T.Helper()
	next := w.nextSeq(number)
	for i := range events {
		events[i].Seq = next + int64(i)
	}
	_, err := w.Append(w.T.Context(), number, events)
	require.NoError(w.T, err)
}

func (w *World) nextSeq(number string) int64 {
	w.T.Helper()
	return Ask[int64](w, "SELECT coalesce(max(seq), 0) + 1 FROM events WHERE case_number = '"+number+"'")
}

// Record appends an event of the engine to a case, at the present case time.
func (w *World) Record(number string, kind procedure.EventType, payload any) {
	w.T.Helper()
	w.AppendEvents(number, procedure.NewEvent(kind, w.App.Clock.Now(), procedure.SystemEngine, "", payload))
}

// NewCommand returns an action of one of the town's people on a case, for RecordCommand.
func NewCommand(login, number string) record.Command {
	c := procedure.Command{ID: fixturePrefix + NewKey(), Case: number, Action: procedure.ActAnswer, Actor: Actor(login)}
	return record.Command{Command: c, Request: "digest"}
}

// RecordCommand stores a command, unless it is stored, and appends the event that it causes. The event gets the
// command's opinion, fields and files.
func (w *World) RecordCommand(c record.Command, kind procedure.EventType, payload any) {
	w.T.Helper()
	c.At = w.App.Clock.Now()
	_, _, err := w.SubmitCommand(w.T.Context(), c)
	require.NoError(w.T, err)
	w.AppendEvents(c.Case, procedure.NewEvent(kind, c.At, c.Actor, c.ID, payload))
}

// OpenTask opens a task and returns its id. A task without an id gets that of its event.
func (w *World) OpenTask(number string, task procedure.Opened) string {
	w.T.Helper()
	if task.Task == "" {
		task.Task = fmt.Sprintf("%s.%d", number, w.nextSeq(number))
	}
	w.Record(number, procedure.TaskOpened, task)
	return task.Task
}

// AgreeTask records that one of the town's people has agreed in a task.
func (w *World) AgreeTask(id, login string) {
	w.T.Helper()
	task, err := w.Task(w.T.Context(), record.Scope{{Everything: true}}, id)
	require.NoError(w.T, err)
	w.RecordCommand(NewCommand(login, task.Case), procedure.TaskAnswered, procedure.Answered{
		Task:   id,
		Stage:  task.Stage,
		Title:  task.Title,
		Round:  task.Round,
		Holder: task.Holder,
		Answer: procedure.Agree,
		Label:  "同意",
	})
}

// CloseCase records the end of a case. Its tasks stay as they are.
func (w *World) CloseCase(number string, state procedure.CaseState) {
	w.T.Helper()
	w.Record(number, procedure.CaseClosed, procedure.Closed{Outcome: procedure.Outcome{State: state}})
}

// Commands returns the stored commands by id, without those of the builders.
func (w *World) Commands() map[string]record.Command {
	w.T.Helper()
	commands := map[string]record.Command{}
	ids := Ask[string](w,
		"SELECT coalesce(group_concat(id, ' '), '') FROM commands WHERE id NOT LIKE '"+fixturePrefix+"%'")
	for id := range strings.FieldsSeq(ids) {
		c, err := w.Command(w.T.Context(), id)
		require.NoError(w.T, err)
		commands[id] = c
	}
	return commands
}

// FormOf returns the current form of a case.
func (w *World) FormOf(number string) json.RawMessage {
	w.T.Helper()
	form, err := w.CaseForm(w.T.Context(), number)
	require.NoError(w.T, err)
	return form
}
