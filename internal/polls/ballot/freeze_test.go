package ballot_test

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"maps"
	"slices"
	"sort"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// kept is a store of one poll that has what a test gives it.
type kept struct {
	ballot.Store
	poll       *ballot.Poll
	objections []ballot.Objection
	versions   []ballot.RollVersion // instead of the one of lines
	lines      []ballot.Line        // in the order of their codes
	broken     error                // when the last page of them is read
	frozen     []ballot.Voter
	version    int // that was frozen
	codes      map[string]ballot.Digest
}

func (k *kept) Poll(context.Context, string) (ballot.Poll, error) {
	if k.poll == nil {
		return ballot.Poll{}, procedure.Errorf(procedure.NotFound, ballot.CodePoll, "没有")
	}
	return *k.poll, nil
}

func (k *kept) Objections(context.Context, string, string) ([]ballot.Objection, error) {
	return k.objections, nil
}

func (k *kept) RollLines(_ context.Context, _ string, _ int, after string, limit int) ([]ballot.Line, error) {
	i := sort.Search(len(k.lines), func(i int) bool { return k.lines[i].Code > after })
	page := k.lines[i:min(i+limit, len(k.lines))]
	if len(page) < limit && k.broken != nil {
		return nil, k.broken
	}
	return page, nil
}

func (k *kept) FreezeRoll(
	_ context.Context,
	_ string,
	version int,
	codes iter.Seq2[string, ballot.Digest],
	voters iter.Seq2[ballot.Voter, error],
) error {
	k.version, k.codes = version, maps.Collect(codes)
	for v, err := range voters {
		if err != nil {
			return err
		}
		k.frozen = append(k.frozen, v)
		k.poll.All.Heads += v.Weight.Heads
		k.poll.All.Area += v.Weight.Area
	}
	k.poll.Frozen = true
	k.poll.Voters = int64(len(k.frozen))
	return nil
}

func (k *kept) RollVersions(context.Context, string) ([]ballot.RollVersion, error) {
	if k.lines == nil || k.versions != nil {
		return k.versions, nil
	}
	return []ballot.RollVersion{{Version: 1, Fingerprint: "ab"}}, nil
}

func conduct(k *kept) *pollactivities.Activities {
	return &pollactivities.Activities{
		Secret: ballot.Secret{},
		Store:  k,
		Now:    func() time.Time { return time.Unix(0, 0).UTC() },
	}
}

// The roll is read page by page: the voters are those that the import counted, whatever page their units are on.
func TestActivities_FreezesTheVotersThatWereCounted(t *testing.T) {
	t.Parallel()
	var lines []ballot.Line
	for i := range 4_321 {
		// 321 have one of the first and one of the last
		owner := ballot.Owner{Name: fmt.Sprintf("示例-业主%d", i%4_000), ID: fmt.Sprint(i % 4_000)}
		lines = append(lines, ballot.Line{
			Code:      fmt.Sprintf("%06d", i),
			Building:  fmt.Sprint(i / 100),
			Use:       rules.Residential,
			Area:      8000,
			Owners:    []ballot.Owner{owner},
			Delivered: true,
		})
	}
	o := rules.RollOptions{Counting: rules.ByOwner, BuyerKey: rules.ExactSet}
	k := &kept{poll: &ballot.Poll{Terms: ballot.Terms{Options: o}}, lines: lines, broken: errors.New("the last page")}
	_, err := conduct(k).FreezeRoll(t.Context(), "")
	require.ErrorIs(t, err, k.broken)

	k.broken, k.versions = nil, []ballot.RollVersion{{Version: 3, Lines: len(lines), Voters: 4_000}}
	frozen, err := conduct(k).FreezeRoll(t.Context(), "")
	require.NoError(t, err)
	voters, total, _, err := ballot.BuildVoters("", lines, o, ballot.Secret{})
	require.NoError(t, err)
	require.Len(t, voters, 4_000)
	require.Equal(t, total, frozen.Total)
	require.EqualValues(t, 4_000, frozen.Voters)
	slices.SortFunc(k.frozen, func(a, b ballot.Voter) int { return strings.Compare(a.No, b.No) })
	require.Equal(t, voters, k.frozen)
	require.Equal(t, []string{"000000", "004000"}, k.frozen[0].Units)
	require.Equal(t, 3, k.version)
	require.Len(t, k.codes, 4_000)
	for _, v := range voters {
		require.Equal(t, ballot.CodeHash(ballot.Secret{}.Code("", v.No)), k.codes[v.No])
	}
}
