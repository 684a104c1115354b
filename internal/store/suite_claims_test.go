package store_test

import (
	"context"
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/personal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// testStartClaims: a request that another one overtakes between its check and its storing is checked again, and
// leaves nothing behind.
func testStartClaims(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	// fileAlone files a case unless one is running. between runs after the check.
	fileAlone := func(id string, between func()) (record.Command, error) {
		return claims.WithClaims(t.Context(), bundle.Store, func(ctx context.Context) (record.Command, error) {
			if err := claims.DeclareClaim(ctx, "alone"); err != nil {
				return record.Command{}, err
			}
			running, err := bundle.Running(ctx, "XW", storetest.Kind)
			if err != nil {
				return record.Command{}, err
			}
			if len(running) > 0 {
				return record.Command{}, procedure.Errorf(procedure.Conflict, "running", "已有在办的")
			}
			between()
			stored, _, err := bundle.StartCase(ctx, storetest.Filing(id))
			return stored, err
		})
	}
	var first record.Command
	_, err := fileAlone("overtaken", func() {
		var err error
		first, err = fileAlone("first", func() {})
		require.NoError(t, err)
	})
	storetest.Refused(t, err, "running")
	claim, err := bundle.Claim(t.Context(), "alone")
	require.NoError(t, err)
	require.Equal(t, claims.Claim{Subject: "alone", Version: 1, Command: "first"}, claim)

	ended := storetest.NewScript(first.Case)
	ended.Ends(procedure.Withdrawn)
	storetest.AppendAll(t, bundle, ended)
	errs := storetest.Race(8, func(i int) error {
		_, err := fileAlone(fmt.Sprint("at once ", i), func() {})
		return err
	})
	require.Len(t, storetest.Winners(t, errs, "running"), 1)
	running, err := bundle.Running(t.Context(), "XW", storetest.Kind)
	require.NoError(t, err)
	require.Equal(t, "XW-ZR-2026-002", running[0].Number, "the losers have used no number")

	attempts := 0
	_, err = claims.WithClaims(t.Context(), bundle.Store, func(ctx context.Context) (bool, error) {
		attempts++
		require.NoError(t, claims.DeclareClaim(ctx, "alone"))
		if attempts == 1 {
			require.NoError(t, bundle.DB().Write(ctx).Exec("UPDATE claims SET version = version + 1").Error)
		}
		_, fresh, err := bundle.SubmitCommand(ctx, newAnswer("correction", running[0].Number, storetest.Initiator, ""))
		return fresh, err
	})
	require.NoError(t, err)
	require.Equal(t, 2, attempts, "an answer locks its claims too")

	const draft = record.DraftClaimPrefix + "filed"
	storetest.Exec(t, bundle, "INSERT INTO claims VALUES ('"+draft+"', 1, 'first')")
	isKept := func(subject string, days int) bool {
		require.NoError(t,
			bundle.EraseExpired(t.Context(), personal.Periods{Private: 30}, first.Stored.AddDate(0, 0, days)))
		claim, err := bundle.Claim(t.Context(), subject)
		require.NoError(t, err)
		return claim.Version > 0
	}
	require.True(t, isKept(draft, 1))
	require.False(t, isKept(draft, 400), "the claim of a draft is kept only as long as drafts are")
	require.True(t, isKept("alone", 400))
}

// testPendingCounts: the lists of intakes have a filing and a correction from the moment they are stored until
// they are refused.
func testPendingCounts(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveTree(t, b)
	refuse := func(id string) {
		require.NoError(t, b.SettleCommand(ctx, id, record.CommandEnd{State: record.CommandRefused}))
	}
	forms := func(list []procedure.Filed, err error) (all []string) {
		require.NoError(t, err)
		for _, f := range list {
			all = append(all, string(f.Form))
		}
		return all
	}
	const filedForm, correctedForm = `{"a":"统计表","b":2}`, `{"a":"普查表","b":3}`
	_, _, err := b.StartCase(ctx, storetest.Filing("refused"))
	require.NoError(t, err)
	require.Equal(t, []string{filedForm}, forms(b.Running(ctx, "XW", storetest.Kind)))
	require.Equal(t, []string{filedForm}, forms(b.Concerning(ctx, storetest.Initiator.Unit, storetest.Kind)))
	require.Equal(t, []string{filedForm}, forms(b.Mentioning(ctx, "统计表", storetest.Kind)))
	require.Empty(t, forms(b.Running(ctx, "other", storetest.Kind)))
	require.Empty(t, forms(b.Running(ctx, "XW", "other")))
	require.Empty(t, forms(b.Concerning(ctx, "other", storetest.Kind)))
	require.Empty(t, forms(b.Mentioning(ctx, "other", storetest.Kind)))
	refuse("refused")
	require.Empty(t, forms(b.Running(ctx, "XW", storetest.Kind)))

	filed, _, err := b.StartCase(ctx, storetest.Filing("started"))
	require.NoError(t, err)
	storetest.AppendAll(t, b, storetest.NewScript(filed.Case))
	correction := newAnswer("correction", filed.Case, storetest.Initiator, "")
	correction.Fields, correction.Amended = json.RawMessage(correctedForm), &procedure.Amended{}
	storetest.Submit(t, b, correction)
	require.Equal(t, []string{correctedForm}, forms(b.Running(ctx, "XW", storetest.Kind)))
	refuse("correction")
	require.Equal(t, []string{filedForm}, forms(b.Running(ctx, "XW", storetest.Kind)))
}
