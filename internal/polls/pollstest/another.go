package pollstest

import (
	"net/http"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/server/servertest"
)

// FileAnother files a further vote like the sample, prepares its poll without a roll, and returns its number.
func (v *Voting) FileAnother(change ...func(*ballot.Terms)) string {
	v.T.Helper()
	filing, err := v.App.Cases.Filed(v.T.Context(), servertest.PollNumber)
	require.NoError(v.T, err)
	number := v.FileCase(servertest.Case{Filing: filing, Prefix: "BJ", Title: "听雨花园外墙改造"})
	v.Prepare(append(change, func(terms *ballot.Terms) { terms.Number = number })...)
	return number
}

// EnrolIn has the director import servertest.RollFile as the roll of the vote with this number.
func (v *Voting) EnrolIn(number string) {
	v.T.Helper()
	fields := map[string]string{"accept": "true"}
	reply := v.As("director").Roll("/polls/"+number+"/roll", "清册.csv", []byte(servertest.RollFile), fields)
	require.Equal(v.T, http.StatusOK, reply.Code, reply.Body.String())
}
