package ballot_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
)

// memoryCopies keeps the outside copies of checkpoints in memory.
type memoryCopies map[string]string

func (d memoryCopies) Numbers() (numbers []string, _ error) {
	for number := range d {
		numbers = append(numbers, number)
	}
	return numbers, nil
}

func (d memoryCopies) Read(number string) (notes []string, _ error) {
	if note, kept := d[number]; kept {
		notes = append(notes, note)
	}
	return notes, nil
}

func (d memoryCopies) Write(number, note string) error {
	d[number] = note
	return nil
}

// TestOlderCopyIsHeld: what was signed and is not there any more holds the vote, until somebody has decided.
func TestOlderCopyIsHeld(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		older func(s *memoryPoll)
		says  string
	}{
		"older":          {func(s *memoryPoll) { s.leaves = s.leaves[:2] }, "缺少表决记录第 3 至 5 条，共 3 条"},
		"a minute older": {func(s *memoryPoll) { s.leaves = s.leaves[:4] }, "缺少表决记录第 5 条"},
		"with other ballots": {
			func(s *memoryPoll) { s.leaves = s.leaves[:4]; s.cast(7, ballot.No); s.cast(8, ballot.No) },
			"前 5 条的内容与签名时不一致",
		},
	} {
		s, kept := vote(t, 10), memoryCopies{}
		k := checkpointer(s)
		k.Copies = kept
		for i := range 5 {
			s.cast(i, ballot.Yes)
		}
		signed, err := k.Checkpoint(t.Context(), number)
		require.NoError(t, err)
		require.Equal(t, memoryCopies{number: signed.Note}, kept)

		s.points = nil
		c.older(s)
		if name == "a minute older" { // under a program that goes on
			_, err = k.Checkpoint(t.Context(), number)
			require.Equal(t, ballot.CodeHeld, code(err), name)
		} else {
			k = checkpointer(s)
			k.Copies = kept
			var told error
			require.NoError(t, k.DetectRollbacks(t.Context(), func(_ string, err error) { told = err }))
			require.ErrorContains(t, told, c.says, name)
		}
		require.True(t, s.poll.Held)
		require.Contains(t, s.gaps[0].Text(), c.says)
		_, err = k.Checkpoint(t.Context(), number)
		require.Equal(t, ballot.CodeHeld, code(err), "nothing is signed meanwhile")
		require.Equal(t, memoryCopies{number: signed.Note}, kept, "and the evidence stays")

		now := time.Now()
		s.gaps[0].Decided, s.poll.Held = &now, false
		s.cast(9, ballot.No)
		after, err := k.Checkpoint(t.Context(), number)
		require.NoError(t, err, name)
		require.EqualValues(t, len(s.leaves), after.Size)
		require.Equal(t, memoryCopies{number: after.Note}, kept)
		proof, err := k.Proof(t.Context(), number, ballot.Tracker(s.leaves[len(s.leaves)-1].Text))
		require.NoError(t, err)
		require.NoError(t, ballot.VerifyProof(proof, verifierKey(t)), "not by a ledger that was in memory")
	}
}

// TestVoteThatIsGone: a vote that began after the copy was made is named too.
func TestVoteThatIsGone(t *testing.T) {
	t.Parallel()
	s := vote(t, 3)
	k := checkpointer(s)
	s.cast(0, ballot.Yes)
	signed, err := k.Checkpoint(t.Context(), number)
	require.NoError(t, err)
	var told []string
	report := func(number string, err error) { told = append(told, number+": "+err.Error()) }
	k.Copies = memoryCopies{number: signed.Note, "XW-ZR-2026-015": signed.Note}
	require.NoError(t, k.DetectRollbacks(t.Context(), report))
	require.Equal(t, []string{
		"XW-ZR-2026-015: was signed, and is not in the database: it is older than the vote",
	}, told)
}

// TestCheckpointOfALostVoteHaltsNoOther: after a restore, a new vote has the number of a lost one whose
// checkpoint is still kept.
func TestCheckpointOfALostVoteHaltsNoOther(t *testing.T) {
	t.Parallel()
	lost, kept := vote(t, 5), memoryCopies{}
	for i := range 5 {
		lost.cast(i, ballot.Yes)
	}
	k := checkpointer(lost)
	k.Secret = ballot.Secret{9}
	k.Copies = kept
	_, err := k.Checkpoint(t.Context(), number)
	require.NoError(t, err)

	s := vote(t, 5)
	s.cast(0, ballot.No)
	k = checkpointer(s)
	k.Copies = kept
	poll, err := s.Poll(t.Context(), number)
	require.NoError(t, err)
	_, faults, err := k.Check(t.Context(), poll, nil)
	require.NoError(t, err)
	require.Empty(t, faults)
	signed, err := k.Checkpoint(t.Context(), number)
	require.NoError(t, err)
	require.False(t, s.poll.Held)
	require.Equal(t, memoryCopies{number: signed.Note}, kept)

	kept[number] = "x" + signed.Note
	_, err = k.Checkpoint(t.Context(), number)
	require.ErrorContains(t, err, "签名无效", "a damaged checkpoint of its own is still reported")
}
