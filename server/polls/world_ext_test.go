package polls_test

import (
	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/server/servertest"
)

// codeOf is the personal code of a voter.
func codeOf(v *pollstest.Voting, no string) string {
	return pollstest.Secret().Code(servertest.PollNumber, no)
}

func voter(v *pollstest.Voting, no string) ballot.Voter {
	v.T.Helper()
	got, err := v.Polls.Voter(v.T.Context(), servertest.PollNumber, no)
	require.NoError(v.T, err)
	return got
}
