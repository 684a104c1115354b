package elections

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
)

func (p *polling) AllBallots(ctx context.Context, number string) ([]count.Ballot, error) {
	return p.ElectionBallots(ctx, number)
}

func (p *polling) ChangeBallot(_ context.Context, _ string, n int, change func(*count.Ballot) error) error {
	return change(&p.ballots[n-1])
}

// newPollingWithOneWoman counts a ballot in which the only woman wins the chair, and 委丙 the last seat.
func newPollingWithOneWoman(t *testing.T) *polling {
	p := newPolling(t, "一站")
	p.ballots[0].Election.Women = []string{"主甲"}
	p.enter("一站", 850, 850, nil, withHeads(600, "委甲", 600, "委乙", 590, "委丙", 580)...)
	p.count()
	return p
}

// retire evaluates the announced ballot again after a person has left. disqualified says whether the
// street has removed her.
func (p *polling) retire(name string, disqualified bool) {
	p.list.Retired = []string{name}
	hooks, acts := elections.Hooks{Elect: p.Elect}, p.acts()
	if disqualified {
		hooks.Disqualified = func([]byte) ([]string, error) { return []string{name}, nil }
	}
	acts.Hooks = map[procedure.Kind]elections.Hooks{"": hooks}
	_, err := acts.CountBallot(p.t.Context(), count.Opening{N: 1, Revised: true})
	require.NoError(p.t, err)
}

func TestAnnouncedWinnersStayThroughACorrectionThatElectsTheSamePeople(t *testing.T) {
	t.Parallel()
	p := newPollingWithOneWoman(t)
	p.retire("主甲", false)
	reenter := func(members ...any) []string {
		require.NoError(t, p.acts().ReopenBallot(t.Context(), "", 1))
		p.enter("一站", 850, 850, nil, withHeads(600, members...)...)
		p.count()
		return p.seated()
	}
	require.Equal(t, []string{"副甲", "委甲", "委乙", "委丙"}, reenter("委甲", 601, "委乙", 590, "委丙", 580))
	require.Equal(t, []string{"副甲", "委甲", "委丁"}, reenter("委甲", 601, "委乙", 590, "委丙", 58, "委丁", 595),
		"other winners: the quota applies")
}

func TestASeatIsReservedWhenTheOnlyWomanIsDisqualifiedAfterTheCount(t *testing.T) {
	t.Parallel()
	p := newPollingWithOneWoman(t)
	p.retire("主甲", true)
	require.Equal(t, []string{"副甲", "委甲", "委乙"}, p.seated())
}
