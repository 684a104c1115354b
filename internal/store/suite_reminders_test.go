package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
)

// One query reads the reminders of any number of cases.
func testVisibleReminders(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	var heads []int64
	for _, number := range []string{"earlier", "first", "second"} {
		c := newDueCase(number)
		c.on(9, procedure.TaskReminded, procedure.Reminded{Task: c.task, Rung: procedure.RungYellow})
		c.on(11, procedure.TaskReminded, procedure.Reminded{Task: c.task, Rung: procedure.RungRed})
		storetest.AppendAll(t, b, c.Script)
		head, err := b.LastChange(t.Context())
		require.NoError(t, err)
		heads = append(heads, head)
	}

	statements := store.CountStatements(t.Context(), b.Core)
	reminders, err := b.VisibleReminders(t.Context(), storetest.Everything, heads[0], heads[2], 100)
	require.NoError(t, err)
	require.EqualValues(t, 1, statements.Load())
	require.Equal(t, []string{"first.4 yellow", "first.4 red", "second.4 yellow", "second.4 red"},
		slicex.Map(reminders, func(r record.Reminder) string { return r.Task.ID + " " + string(r.Rung) }))

	sent, err := b.CountSentReminders(t.Context(), heads[0], heads[2])
	require.NoError(t, err)
	require.Empty(t, sent, "nothing has been delivered")

	reminders, err = b.VisibleReminders(t.Context(), record.Scope{{Paths: []string{"/U/"}}}, 0, heads[2], 100)
	require.NoError(t, err)
	require.Empty(t, reminders)
}
