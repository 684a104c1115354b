package polls

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

// secretaryPost is a district in which only «fu» holds a post: that of the secretary of one community.
type secretaryPost struct{ procedure.Seats }

func (secretaryPost) Incumbents(_ context.Context, h procedure.Holder, _ string) ([]procedure.Person, error) {
	if h.Unit != "0101" || h.Role != procedure.PartySecretary {
		return nil, nil
	}
	return []procedure.Person{{User: "fu"}}, nil
}

func TestOnlyAFilerWhoCouldAnswerAStagePassesItWithHerFiling(t *testing.T) {
	t.Parallel()
	vote := procedure.Procedure{
		Initiator: procedure.CommunityDirector,
		Also:      []procedure.Role{procedure.OwnersCommittee},
		Voting:    procedure.Voting{Voters: "居民"},
	}
	advice := procedure.Stage{Seat: procedure.Seat{Role: procedure.PartySecretary, Where: procedure.AtInitiator}}
	for name, test := range map[string]struct {
		change func(*procedure.Actor)
		isOwn  bool
	}{
		"the director is the secretary":   {func(*procedure.Actor) {}, true},
		"a colleague has drafted for her": {func(a *procedure.Actor) { a.Preparer = "li" }, true},
		"only the drafter is secretary":   {func(a *procedure.Actor) { a.User, a.Preparer = "li", "fu" }, false},
		"she is secretary elsewhere":      {func(a *procedure.Actor) { a.Unit = "0102" }, false},
		"she files as a deputy":           {func(a *procedure.Actor) { a.For = "li" }, false},
		"she is recused as the applicant": {func(a *procedure.Actor) { a.Role = procedure.OwnersCommittee }, false},
	} {
		by := procedure.Actor{User: "fu", Unit: "0101", Role: procedure.CommunityDirector}
		test.change(&by)
		isOwn, err := IsOwnStep(t.Context(), secretaryPost{}, vote, advice, by, time.Now())
		require.NoError(t, err)
		require.Equal(t, test.isOwn, isOwn, name)
	}
}
