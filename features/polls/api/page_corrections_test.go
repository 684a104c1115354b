package api

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
)

func TestOnlyACorrectionBeforeVotingIsSetApartFromTheResult(t *testing.T) {
	t.Parallel()
	opens := time.Date(2026, time.November, 6, 0, 0, 0, 0, time.UTC)
	var page noticePage
	page.Poll.Opens = &opens
	require.False(t, page.IsBeforeCountedVote(opens.Add(-time.Hour)), "there is no result")

	page.Poll.Result = &ballot.Result{}
	require.True(t, page.IsBeforeCountedVote(opens.Add(-time.Hour)))
	require.False(t, page.IsBeforeCountedVote(opens.Add(time.Hour)))
}
