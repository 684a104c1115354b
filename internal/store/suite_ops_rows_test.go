package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// What an operator does to a task is its remedy. The same action by its holder is none.
func testOpsAppliedRemedies(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	s := storetest.NewScript(storetest.CaseOwn)
	task := s.Task(storetest.Office, 2)
	transfer := func(id string, by procedure.Actor) {
		command := procedure.Command{ID: id, Case: s.Number, Action: procedure.ActTransfer, Task: task, Actor: by}
		storetest.Submit(t, b, record.Command{Command: command, Request: id})
		s.Add(procedure.TaskMoved, by, id, procedure.Moved{Task: task, How: command.Action, Holder: storetest.StreetA})
	}
	at := s.Next.UTC()
	transfer("transfer-by-the-operator", procedure.Actor{User: "bai", Unit: "XW", Role: procedure.Operator})
	transfer("transfer-by-the-holder", procedure.Actor{User: "li", Unit: "XW-01", Role: procedure.StreetOffice})
	storetest.AppendAll(t, b, s)

	applied, err := b.AppliedRemedies(t.Context(), []string{s.Number, storetest.CaseOther})
	require.NoError(t, err)
	require.Equal(t, map[string][]ops.Applied{s.Number: {{Remedy: ops.Reassign, Task: task, At: at}}}, applied)

	tasks, err := b.TasksByID(t.Context(), []string{task, "unknown"})
	require.NoError(t, err)
	require.Len(t, tasks, 1)
	require.Equal(t, storetest.StreetA.Unit, tasks[task].Holder.Unit)
}
