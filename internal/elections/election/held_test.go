package election

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func TestAResultIsFinalOnceNoBallotOrCountIsDue(t *testing.T) {
	t.Parallel()
	held := func(c *testCase) Held {
		h, err := FindHeld(t.Context(), c, caseNumber)
		require.NoError(t, err)
		return h
	}
	c := newCase(t).listed()
	assert.Zero(t, held(c).Announced)
	assert.False(t, held(c).Confirmed(1))
	assert.True(t, held(c.elect(nil)).Final)
	assert.True(t, held(c).Confirmed(1))
	c.enter(Count)
	assert.False(t, held(c).Final, "it is counted again")
	assert.False(t, held(newCase(t).listed().elect(shortOfAMember)).Final, "a second ballot is due")

	mayRest := elections.Tally{Result: rules.ElectionResult{State: rules.ElectionValid, Next: rules.NextMayRest}}
	c.pass(Count, procedure.Submit)
	c.add(procedure.BallotCounted, procedure.Counted{
		Ballot: 2,
		State:  rules.ElectionValid,
		Next:   rules.NextMayRest,
	}, c.marshal(mayRest))
	assert.True(t, held(c).Final, "after a second ballot a seat may stay vacant")
}
