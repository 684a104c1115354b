package store_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

func testDutiesInDigests(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	m.appoint("yin", firstDirector)
	m.appoint("root", storetest.StreetA)
	holders := []procedure.Holder{firstDirector}

	duties := []awaited.Duty{
		{Key: "a", Title: "复核", Matter: "甲", Holders: holders, Except: []string{"yin"}, Since: september(1).Start()},
		{
			Key:        "b",
			Title:      "复核",
			Matter:     "乙",
			Holders:    holders,
			Except:     []string{"yin"},
			Day:        september(15),
			Unreported: true,
		},
	}
	require.NoError(t, b.Reader().PlanDuties(t.Context(), duties, "2026-09-01"))

	recused := func(_ context.Context, numbers []string) (map[string][]string, error) {
		require.Empty(t, numbers)
		return nil, nil
	}
	for day := 14; day <= 16; day++ {
		require.NoError(t, b.QueueDigests(t.Context(), septemberTick(day, 9).Case, recused, duties...))
		fanOut(t, b, septemberTick(day, 9))
	}

	daily, days := m.received("gui", notify.Daily)
	require.Equal(t, []int{15, 16}, days)
	require.Len(t, daily[0].Message.Lines, 2)
	require.Equal(t, "/desk", daily[0].Message.Page)
	require.Empty(t, m.days("yin", notify.Daily))

	weekly, _ := m.received("root", notify.Weekly)
	require.Contains(t, weekly[0].Text, "「甲」的「复核」")
	require.NotContains(t, weekly[0].Text, "乙")
	require.Empty(t, m.days("ops", notify.Weekly))
}

func testSourcesOfDuties(t *testing.T, b storetest.Bundle) {
	ctx, r := t.Context(), b.Reader()
	s := storetest.NewScript(storetest.CaseOwn)
	storetest.AppendAll(t, b, s)
	c, err := r.Case(ctx, record.Scope{{Everything: true}}, s.Number)
	require.NoError(t, err)
	_, err = b.SavePreparation(ctx, record.Preparation{
		ID:    "p",
		Unit:  c.Unit,
		State: record.PreparationWaiting,
		At:    storetest.Now,
	})
	require.NoError(t, err)
	for unit, want := range map[string]int{c.Unit: 1, "elsewhere": 0} {
		recent, err := r.RecentCases(ctx, []procedure.Kind{c.Kind}, []string{unit}, september(30).End())
		require.NoError(t, err)
		require.Len(t, recent, want)
		waiting, err := r.WaitingPreparations(ctx, []string{unit})
		require.NoError(t, err)
		require.Len(t, waiting, want)
	}

	outdated, err := r.RunningOnVersions(ctx, c.Kind, []int{c.Version + 1})
	require.NoError(t, err)
	require.Empty(t, outdated)
	ended, err := r.CasesEndedSince(ctx, c.Kind, storetest.Now.AddDate(9, 0, 0))
	require.NoError(t, err)
	require.Empty(t, ended)

	draft := record.Definition{Kind: "xw-leave", District: "XW", Draft: []byte("{}"), Proposer: "li"}
	require.NoError(t, b.SaveDefinition(ctx, draft, nil, record.AuditEntry{}))
	proposed, err := r.ProposedDefinitions(ctx)
	require.NoError(t, err)
	require.Len(t, proposed, 1)
	for revision, state := range []record.MigrationState{record.MigrationProposed, record.MigrationDeclined} {
		require.NoError(t, b.SaveMigration(ctx, record.Migration{
			Kind:     draft.Kind,
			Revision: int64(revision),
			State:    state,
		}, record.AuditEntry{}))
		unfinished, err := r.UnfinishedMigrations(ctx)
		require.NoError(t, err)
		require.Len(t, unfinished, 1-revision)
	}
	for i, m := range []record.Migration{{Retries: true}, {Arrears: []record.OpenArrear{{Case: "XW-1"}}}} {
		m.Kind = draft.Kind
		m.Revision = int64(2 + i)
		m.State = record.MigrationFinished
		require.NoError(t, b.SaveMigration(ctx, m, record.AuditEntry{}))
		unfinished, err := r.UnfinishedMigrations(ctx)
		require.NoError(t, err)
		require.Len(t, unfinished, 1)
	}
}
