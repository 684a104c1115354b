package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// testPollGaps: a vote that lacks what was signed takes no ballot and does not close, until somebody has
// decided, for a reason.
func testPollGaps(t *testing.T, b bundle) {
	ctx := t.Context()
	openPoll(t, b, terms(poll), 3)
	casts(t, b, web(poll, 1, ballot.Yes, "r1"))
	gap := ballot.Gap{Size: 3, Signed: opens.UTC(), Leaves: 1, Note: "signed", Found: opens.UTC()}
	for range 2 {
		held, err := b.HoldPoll(ctx, poll, gap)
		require.NoError(t, err)
		require.True(t, held)
	}
	refuses(t, b, web(poll, 2, ballot.Yes, "r2"), ballot.CodeHeld)
	_, _, err := b.EnterPaper(ctx, sheet(poll, 2, ballot.Yes, reader1, "r3"), within)
	storetest.Refused(t, err, ballot.CodeHeld)
	_, err = b.ClosePoll(ctx, poll, at(closes))
	storetest.Refused(t, err, ballot.CodeHeld)
	numbers, err := b.HeldPolls(ctx)
	require.NoError(t, err)
	require.Equal(t, []string{poll}, numbers)

	admin := procedure.Actor{User: "admin", Name: "示例-管理", Role: procedure.Admin}
	storetest.Refused(t, b.ResumePoll(ctx, poll, "  ", admin, opens), ballot.CodeHeld)
	doing := record.WithAuditActor(ctx, record.AuditActor{By: admin, At: opens})
	require.NoError(t, b.ResumePoll(doing, poll, "硬盘坏了，没有更新的备份", admin, opens))
	storetest.Refused(t, b.ResumePoll(ctx, poll, "再来一次", admin, opens), ballot.CodeHeld)
	held, err := b.HoldPoll(ctx, poll, gap)
	require.NoError(t, err)
	require.False(t, held, "it was decided")
	casts(t, b, web(poll, 2, ballot.Yes, "r2"))
	gaps, err := b.Gaps(ctx, poll)
	require.NoError(t, err)
	require.Len(t, gaps, 1)
	require.NotNil(t, gaps[0].Decided)
	require.Equal(t, admin.Name, gaps[0].By)
	gap.Decided = gaps[0].Decided
	gap.By = admin.Name
	gap.Reason = "硬盘坏了，没有更新的备份"
	require.Equal(t, gap, gaps[0])
	auditEntries, err := b.AuditEntries(ctx, record.AuditFilter{Of: poll})
	require.NoError(t, err)
	require.Len(t, auditEntries.Items, 1)
	require.Equal(t, gap.Reason, auditEntries.Items[0].Changes[0].After)
}

// testPollWitnesses: two programs do not send the same, and what a witness lacks is known of votes that are not final.
func testPollWitnesses(t *testing.T, b bundle) {
	ctx := t.Context()
	openPoll(t, b, terms(poll), 3)
	numbers, err := b.WitnessedPolls(ctx)
	require.NoError(t, err)
	require.Empty(t, numbers, "there is nothing to witness")
	casts(t, b, web(poll, 1, ballot.Yes, "r1"))
	numbers, err = b.WitnessedPolls(ctx)
	require.NoError(t, err)
	require.Equal(t, []string{poll}, numbers)

	none := ballot.Sent{Witness: "街道"}
	for _, first := range []bool{true, false} {
		claimed, err := b.ClaimSending(ctx, poll, none, opens)
		require.NoError(t, err)
		require.Equal(t, first, claimed)
	}
	failed := ballot.Sent{Witness: "街道", Failures: 2, Reason: "没有回答", Next: opens.Add(time.Minute).UTC()}
	require.NoError(t, b.SaveSending(ctx, poll, failed))
	lacks, err := b.FailedSendings(ctx)
	require.NoError(t, err)
	require.Equal(t, map[string][]ballot.Sent{poll: {failed}}, lacks)
	claimed, err := b.ClaimSending(ctx, poll, failed, opens.Add(time.Hour))
	require.NoError(t, err)
	require.True(t, claimed)
	when := opens.UTC()
	has := ballot.Sent{Witness: "街道", Size: 1, At: &when, Next: when}
	require.NoError(t, b.SaveSending(ctx, poll, has))
	sendings, err := b.Sendings(ctx, poll)
	require.NoError(t, err)
	require.Equal(t, []ballot.Sent{has}, sendings)
	lacks, err = b.FailedSendings(ctx)
	require.NoError(t, err)
	require.Empty(t, lacks)
}
