package stores

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// testPrivateAfterMigration files a case under a form without private fields, and answers it under one that has one.
func testPrivateAfterMigration(t *testing.T, b bundle) {
	ctx := t.Context()
	old := unlockedWith(t, b, "")
	store := unlockedWith(t, b, privateUI)
	storetest.SaveTree(t, b.Bundle)
	start := storetest.Filing("start")
	start.Form = []byte(`{"place":"大厅"}`)
	filed, _, err := old.StartCase(ctx, start)
	require.NoError(t, err)
	script := storetest.NewScript(filed.Case)
	task := script.Task(storetest.Office, 3)
	_, err = old.Append(ctx, filed.Case, script.Events)
	require.NoError(t, err)
	running, err := store.RunningCases(ctx, storetest.Kind)
	require.NoError(t, err)
	require.Len(t, running, 1)

	for range 2 {
		require.NoError(t, store.ExtendPrivateFields(ctx, running[0], 2))
	}
	script.Add(procedure.CaseMigrated, storetest.Officer, "", procedure.Migrated{
		From:  1,
		To:    2,
		Tasks: []procedure.RenewedTask{{Task: task, Title: "改过的"}},
	})
	_, _, err = store.SubmitCommand(ctx, record.Command{
		Request: "digest",
		Fields:  []byte(amendedForm),
		Command: procedure.Command{
			ID:      "again",
			Case:    filed.Case,
			Action:  procedure.ActAnswer,
			Actor:   storetest.Initiator,
			Amended: &procedure.Amended{},
		},
	})
	require.NoError(t, err)
	script.Add(procedure.TaskAnswered, storetest.Initiator, "again", procedure.Answered{
		Task:   task,
		Answer: procedure.Agree,
		Amends: &procedure.Amends{Version: 2},
	})
	script.Ends(procedure.Completed)
	_, err = store.Append(ctx, filed.Case, script.Events)
	require.NoError(t, err)

	kase, err := store.Case(ctx, record.Scope{{Everything: true}}, filed.Case)
	require.NoError(t, err)
	require.Equal(t, 2, kase.Version)
	require.Contains(t, rawRows(t, b), "改过的")
	require.NotContains(t, rawRows(t, b), phonePrefix)
	require.Contains(t, readable(t, store, filed.Case), amendedForm)
	require.True(t, verifies(t, store, filed.Case))
	eraseOn(t, store, 200, 300)
	require.NotContains(t, readable(t, store, filed.Case), phonePrefix)
	require.True(t, verifies(t, store, filed.Case))
	running, err = store.RunningCases(ctx, storetest.Kind)
	require.NoError(t, err)
	require.Empty(t, running)
}

func testMigrationOrders(t *testing.T, b bundle) {
	ctx := t.Context()
	require.NoError(t,
		b.SaveDefinition(ctx, record.Definition{Kind: "xw-own", District: "XW"}, nil, record.AuditEntry{}))

	m := record.Migration{
		ID:      "first",
		Kind:    "xw-own",
		State:   record.MigrationRunning,
		Version: 2,
		Reason:  "新办法",
		Cases:   []record.MigrationCase{{Case: "1"}},
	}

	for ; m.Revision < 2; m.Revision++ {
		require.NoError(t, b.SaveMigration(ctx, m, record.AuditEntry{}))
		require.Equal(t, record.StaleDefinition(), b.SaveMigration(ctx, m, record.AuditEntry{}),
			"of two who have seen one revision, one writes")
	}

	stored, err := b.Migration(ctx, m.Kind)
	require.NoError(t, err)
	require.Equal(t, m, stored)
	stored, err = b.Migration(ctx, "xw-other")
	require.NoError(t, err)
	require.Zero(t, stored)
}
