package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/committee"
	"gongzhi/internal/record"
)

func testCommittee(t *testing.T, b bundle) {
	ctx := t.Context()
	meeting := committee.Meeting{Case: "XW-CG-2026-042", Round: 1}
	act := committee.Act{At: until}
	invite := func(m *committee.Member) error { return m.Invite(act, committee.Link{}, "SECRET", "") }
	first, err := b.ChangeMember(ctx, meeting, "示例-岑评", invite)
	require.NoError(t, err)
	again, err := b.ChangeMember(ctx, meeting, "示例-岑 评", invite)
	require.NoError(t, err)
	require.Equal(t, first.ID, again.ID)
	_, err = b.ChangeMember(ctx, meeting, "示例-卞评", func(m *committee.Member) error { return m.Replace(act, "") })
	require.Error(t, err)
	_, err = b.ChangeMember(ctx, meeting, "示例-邵评", func(m *committee.Member) error { m.Revoke(act); return nil })
	require.NoError(t, err)

	members, err := b.Members(ctx, meeting)
	require.NoError(t, err)
	require.Len(t, members, 1, "a refused change and an empty one store nobody")
	require.True(t, members[0].MatchesSecret("SECRET"))
	require.Len(t, members[0].History, 2)
	members, err = b.Members(ctx, committee.Meeting{Case: meeting.Case, Round: 2})
	require.NoError(t, err)
	require.Empty(t, members)
	var body string
	require.NoError(t, b.Store.ReadDB().Read(ctx).Raw("SELECT body FROM committee_members").Scan(&body).Error)
	require.NotContains(t, body, "岑评")

	_, _, err = b.Store.SubmitCommand(ctx, record.Command{
		Request: "digest",
		Command: procedure.Command{ID: "report", Case: meeting.Case, Action: procedure.ActAnswer, At: until},
	})
	require.NoError(t, err)
	_, err = b.ChangeMember(ctx, meeting, "示例-岑评", invite)
	require.Equal(t, committee.CodeSending, procedure.AsError(err).Code)
}
