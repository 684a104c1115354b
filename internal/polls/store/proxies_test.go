package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
)

// testProxyByName: a voter's number and name mean the same proxy.
func testProxyByName(t *testing.T, b bundle) {
	two := terms(poll)
	two.Proxies = 2
	openPoll(t, b, two, 9)
	by := func(voter int, agent, request string) ballot.Cast {
		c := web(poll, voter, ballot.Yes, request)
		c.Proxy = agent
		return c
	}
	refuses(t, b, by(1, "示例-业主1", "own"), ballot.CodeProxy)
	casts(t, b, by(1, "0009", "a"))
	casts(t, b, by(2, "示例-业主9", "b"))
	refuses(t, b, by(3, "示例-业主9", "c"), ballot.CodeProxy)
	refuses(t, b, by(3, "0009", "d"), ballot.CodeProxy)
	casts(t, b, by(3, "示例-业主9（北门）", "namesake"))

	paper := sheet(poll, 4, ballot.Yes, reader1, "first")
	paper.Proxy, paper.Files = "0008", []string{"mandate"}
	uploads(t, b, paper)
	_, _, err := b.EnterPaper(t.Context(), paper, within)
	require.NoError(t, err)
	paper.By = reader2
	paper.Request = "second"
	paper.Proxy = "示例-业主8"
	paper.Files = nil
	entered, _, err := b.EnterPaper(t.Context(), paper, within)
	require.NoError(t, err)
	require.Equal(t, ballot.PaperCounted, entered.State)
}
