package definitions

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/library"
)

// slow plays each path in a second of the test's virtual time.
type slow struct {
	*rehearsals
	played, atOnce, most int
}

func (s *slow) wait(within time.Duration, kind procedure.Kind, key string, total int) (RehearsalProgress, error) {
	ctx, cancel := context.WithTimeout(context.Background(), within)
	defer cancel()
	return s.startAndWait(ctx, kind, key, total, func(context.Context, int) error {
		s.atOnce++
		s.played, s.most = s.played+1, max(s.most, s.atOnce)
		<-time.After(time.Second)
		s.atOnce--
		return nil
	})
}

func TestARehearsalOutlivesItsRequestAndRunsOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &slow{rehearsals: newRehearsals(make(cpuTurn, 1))}
		defer s.close()
		p, err := s.wait(2500*time.Millisecond, "large", "a", 100)
		require.NoError(t, err)
		require.Equal(t, RehearsalProgress{Done: 2, Total: 100}, p)

		p, _ = s.wait(10*time.Second, "small", "a", 3)
		require.True(t, p.Finished, "a short one does not wait for the long one")
		for range 2 {
			p, _ = s.wait(time.Hour, "large", "a", 100)
			require.Equal(t, RehearsalProgress{Done: 100, Total: 100, Finished: true}, p)
		}
		require.Equal(t, []int{103, 1}, []int{s.played, s.most})
	})
}

func TestRehearsalsAreBounded(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &slow{rehearsals: newRehearsals(make(cpuTurn, 1))}
		for i := range maxRehearsals + 1 {
			_, err := s.wait(time.Millisecond, procedure.Kind(fmt.Sprint(i)), "a", 1000)
			require.NoError(t, err)
		}
		require.Len(t, s.latest, maxRehearsals)
		p, _ := s.wait(time.Minute, "0", "another text", 1)
		require.True(t, p.Finished, "it takes the place of the old text's")
		s.close()
		require.Less(t, s.played, 20)
	})
}

func TestAFailedRehearsalIsTriedAgain(t *testing.T) {
	t.Parallel()
	rs, broken := newRehearsals(make(cpuTurn, 1)), errors.New("no database")
	_, err := rs.startAndWait(t.Context(), "k", "a", 2, func(context.Context, int) error { return broken })
	require.ErrorIs(t, err, broken)
	_, err = rs.startAndWait(t.Context(), "k", "a", 2, func(context.Context, int) error { panic("bug") })
	require.ErrorContains(t, err, "bug")
	p, err := rs.startAndWait(t.Context(), "k", "a", 2, func(context.Context, int) error { return nil })
	require.NoError(t, err)
	require.True(t, p.Finished)
}

func TestChecksAreCachedWithinBounds(t *testing.T) {
	t.Parallel()
	cs, d := &checkCache{turn: make(cpuTurn, 1)}, library.Template("simple")
	of := func() *checkResult {
		c, err := cs.check(t.Context(), d)
		require.NoError(t, err)
		return c
	}

	first := of()
	require.Same(t, first, of())
	d.Prefix = "?"
	require.NotEmpty(t, of().flaws)
	cs.add(&checkResult{steps: maxCachedSteps})
	require.Nil(t, cs.find(first.digest))

	for range 2 * maxCachedTexts {
		cs.add(&checkResult{})
	}
	require.Len(t, cs.results, maxCachedTexts)
}
