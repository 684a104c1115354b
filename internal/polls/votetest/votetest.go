// Package votetest has a world of servertest whose case is a vote. It is separate so that only the tests that need this
// procedure depend on it.
package votetest

import (
	"context"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
)

// noFilings is the reader of an intake that finds no case, and so no earlier vote on the same scheme.
type noFilings struct{ polls.Reads }

// Filed finds nothing.
func (noFilings) Filed(context.Context, string) (*procedure.Filed, error) { return nil, nil }

// New returns a World whose case is a vote that has just been filed, in place of the sample case.
func New(t *testing.T, change ...func(*servertest.Config)) *servertest.World {
	t.Helper()
	public := func(c *servertest.Config) { c.PublicURL = "https://vote.example" }
	votes := servertest.WithProcedure(consent.Procedure(), consent.Intake(noFilings{}))
	w := servertest.NewLive(t, append([]func(*servertest.Config){votes, public}, change...)...)
	require.Equal(t, servertest.PollNumber, w.FileCase(servertest.Case{
		Filing: voteFiling(t),
		Prefix: "BJ",
		Title:  "听雨花园外墙改造",
	}))
	w.Uploads("p1", "image/jpeg", "director")
	w.Uploads("t1", "text/plain", "director")
	return w
}

func voteFiling(t *testing.T) procedure.Filing {
	t.Helper()
	by := servertest.Actor("director")
	form := consent.Form{
		Version:   consent.Procedure().Versions().Latest(),
		LegalKind: consent.Owners278,
		Estate:    "听雨花园",
		Title:     "外墙改造",
		Question:  "是否同意？",
		Rule:      "cc278.special",
		Counting:  rules.ByOwner,
		Silent:    rules.SilentAbsent,
		Proposer:  consent.ByResidents,
		Effect:    "预算 60 万元，从维修资金列支。",
	}

	facts, err := form.Facts(by, 0)
	require.NoError(t, err)
	facts.Host = "槐荫社区居民委员会"
	raw, err := json.Marshal(facts)
	require.NoError(t, err)
	pack, err := rules.Load(consent.PackID)
	require.NoError(t, err)

	return procedure.Filing{
		Kind:      consent.Kind,
		Version:   1,
		District:  "XW",
		Initiator: by,
		Pack:      consent.PackID,
		Clock:     procedure.RealClock(),
		Figures:   pack.Values(),
		Facts:     raw,
	}
}

// PackWith returns a request body with the votes' rule pack, with the given figures overridden.
func PackWith(figures map[string]int64) string {
	pack, _ := rules.Load(consent.PackID)
	pack.Base = ""
	file, _ := json.Marshal(pack.WithValues(figures))
	body, _ := json.Marshal(admin.PackText{Text: string(file)})
	return string(body)
}
