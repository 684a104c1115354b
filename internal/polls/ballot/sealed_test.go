package ballot_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/mod/sumdb/note"

	"gongzhi/internal/polls/ballot"
	"gongzhi/verify"
)

// sealedVote is a vote of 30 owners, each home of its own area, in which the last did not vote and the first
// changed the mind.
func sealedVote(t *testing.T) *memoryPoll {
	s := vote(t, 30)
	s.poll.Sealed = true
	s.poll.All.Area = 0
	for i := range s.voters {
		s.voters[i].Weight.Area = 8000 + 137*int64(i)
		s.poll.All.Area += s.voters[i].Weight.Area
	}
	s.cast(0, ballot.No)
	for i := range 29 {
		s.cast(i,
			[]ballot.Choice{ballot.Yes, ballot.Yes, ballot.Yes, ballot.Yes, ballot.No, ballot.Yes, ballot.Abstain}[i%7])
	}
	return s
}

// published exports a vote.
func (s *memoryPoll) published(t *testing.T) []byte {
	var file bytes.Buffer
	require.NoError(t, ballot.Export(t.Context(), &file, s, secret, number))
	return file.Bytes()
}

// receipt is the file that a voter keeps.
func (s *memoryPoll) receipt(t *testing.T, k *ballot.Checkpointer, index int) string {
	proof, err := k.Proof(t.Context(), number, ballot.Tracker(s.leaves[index].Text))
	require.NoError(t, err)
	text, err := json.Marshal(proof)
	require.NoError(t, err)
	return string(text)
}

// failed are the checks that failed.
func failed(t *testing.T, k verify.Known, file []byte) []string {
	r, err := k.Verify(bytes.NewReader(file))
	require.NoError(t, err)
	codes := []string{}
	for _, c := range r.Checks {
		if c.State == verify.Failed {
			codes = append(codes, c.Code)
		}
	}
	return codes
}

// TestSealedVoteIsRecounted: heads and areas come out exactly, and everybody finds the own ballot, from a file in which
// nobody finds anybody else's.
func TestSealedVoteIsRecounted(t *testing.T) {
	t.Parallel()
	s := sealedVote(t)
	k := checkpointer(s)
	early, err := k.Checkpoint(t.Context(), number)
	require.NoError(t, err)
	s.count(t, k)
	file := s.published(t)

	r, err := verify.Known{
		Key:         verifierKey(t),
		Checkpoints: []string{early.Note},
		Receipts:    []string{s.receipt(t, k, 1), s.receipt(t, k, 29)},
	}.
		Verify(bytes.NewReader(file))
	require.NoError(t, err)
	for _, c := range r.Checks {
		require.Equal(t, verify.Passed, c.State, "%s: %s", c.Code, c.Detail)
	}

	totals := s.poll.Result.Totals
	require.Equal(t,
		[]int64{
			totals.Yes.Heads, totals.Yes.Area, totals.No.Heads, totals.No.Area, totals.Abstain.Heads,
			totals.Abstain.Area,
		},
		[]int64{
			r.Totals.Yes.Heads, r.Totals.Yes.Area, r.Totals.No.Heads, r.Totals.No.Area, r.Totals.Abstain.Heads,
			r.Totals.Abstain.Area,
		},
	)
	require.EqualValues(t, 30, r.Ballots)

	for _, v := range s.voters {
		require.NotContains(t, string(file), v.Pseudonym)
	}
	for _, leaf := range s.leaves[:30] {
		require.NotContains(t, string(file), ballot.Tracker(leaf.Text), "whoever has it reads the ballot")
		_, salt, _ := strings.Cut(leaf.Text, "\nsalt ")
		require.NotContains(t, string(file), strings.TrimSpace(salt))
	}

	require.Equal(t, []string{"own.ballot"}, failed(t, verify.Known{Receipts: []string{s.receipt(t, k, 0)}}, file),
		"was changed later")
}

// TestSealedVoteIsNotChanged: an organiser who holds the key writes a file with a good seal, and still cannot change
// what was signed at the close, nor the sums that come out of the sealed ballots.
func TestSealedVoteIsNotChanged(t *testing.T) {
	t.Parallel()
	s := sealedVote(t)
	k := checkpointer(s)
	s.count(t, k)

	for name, c := range map[string]struct {
		change func(voters map[string]ballot.CountedVoter)
		finds  []string
	}{
		"a changed choice": {
			func(v map[string]ballot.CountedVoter) { v["0002"] = chosen(v["0002"], ballot.No) },
			[]string{"sealed.heads", "lists.closed", "close.totals"},
		},
		"a ballot less": {
			func(v map[string]ballot.CountedVoter) { delete(v, "0002") },
			[]string{"sealed.area", "lists.closed", "close.totals"},
		},
		"a ballot more": {
			func(v map[string]ballot.CountedVoter) { v["0030"] = v["0002"] },
			[]string{"sealed.proof", "sealed.area", "lists.closed", "close.totals"},
		},
		"a ballot in another's name": {
			func(v map[string]ballot.CountedVoter) { v["0002"], v["0005"] = v["0005"], v["0002"] },
			[]string{"sealed.area", "lists.closed"},
		},
	} {
		before := map[string]ballot.CountedVoter{}
		for no, v := range s.counted {
			before[no] = v
		}
		c.change(s.counted)
		require.Subset(t, failed(t, verify.Known{}, s.published(t)), c.finds, name)
		s.counted = before
	}

	s.voters[1].Weight, s.voters[4].Weight = s.voters[4].Weight, s.voters[1].Weight
	require.Subset(t, failed(t, verify.Known{}, s.published(t)), []string{"sealed.area", "lists.closed"},
		"swapped areas")
	s.voters[1].Weight, s.voters[4].Weight = s.voters[4].Weight, s.voters[1].Weight
	require.Empty(t, failed(t, verify.Known{}, s.published(t)), "as it was")
}

// TestSealedFileIsNotEdited changes single lines and seals the file again. Every check that only a sealed vote has
// fails for one of them.
func TestSealedFileIsNotEdited(t *testing.T) {
	t.Parallel()
	s := sealedVote(t)
	k := checkpointer(s)
	s.count(t, k)

	lines := strings.SplitAfter(string(s.published(t)), "\n")
	first := map[string]int{} // line of each kind
	for i, line := range slices.Backward(lines) {
		first[line[:min(len(line), 8)]] = i
	}

	listed := first[`{"listed`]
	ballots := first[`{"ballot`]
	lists := first[`{"lists"`]
	leaves := first[`{"leaf":`]
	tested := map[string]bool{}
	for name, c := range map[string]struct {
		edit  func(lines []string)
		finds []string
	}{
		"a choice": {
			func(l []string) { l[ballots] = flipped(l[ballots]) },
			[]string{"sealed.heads", "lists.closed"},
		},
		"a ballot that is gone": {func(l []string) { l[ballots] = "" }, []string{"lists.count", "lists.closed"}},
		"a ballot that is twice": {
			func(l []string) { l[ballots] += l[ballots] },
			[]string{"lists.order", "lists.closed"},
		},
		"two ballots in turn": {
			func(l []string) { l[ballots], l[ballots+1] = l[ballots+1], l[ballots] },
			[]string{"lists.order", "lists.closed"},
		},
		"another's sealed choice": {
			func(l []string) { l[listed] = sealedOf(l[listed], l[listed+1]) },
			[]string{"sealed.proof", "lists.closed"},
		},
		"the sum of the salts": {
			func(l []string) { l[lists] = strings.Replace(l[lists], `"area":"`, `"area":"00`, 1) },
			[]string{"sealed.area"},
		},
		"a leaf": {
			func(l []string) { l[leaves] = strings.Replace(l[leaves], `"hash":"`, `"hash":"00`, 1) },
			[]string{"ledger.syntax", "own.ballot"},
		},
		"a voter of the old kind": {
			func(l []string) { l[listed] = `{"voter":{"pseudonym":"00112233445566778899","heads":1}}` + "\n" },
			[]string{"format.lines"},
		},
	} {
		edited := slices.Clone(lines)
		c.edit(edited)
		found := failed(t, verify.Known{
			Receipts: []string{s.receipt(t, k, 0), s.receipt(t, k, 2)},
		}, resealed(t, strings.Join(edited, "")))
		require.Subset(t, found, c.finds, name)
		require.NotContains(t, found, "format.seal", name)
		for _, code := range found {
			tested[code] = true
		}
	}

	for _, code := range []string{
		"lists.order", "lists.count", "lists.closed", "sealed.proof", "sealed.heads", "sealed.area", "own.ballot",
	} {
		require.True(t, tested[code], code)
	}
}

func flipped(line string) string {
	if strings.Contains(line, `"yes"`) {
		return strings.Replace(line, `"yes"`, `"no"`, 1)
	}
	return strings.NewReplacer(`"no"`, `"yes"`, `"abstain"`, `"yes"`).Replace(line)
}

// sealedOf is a line of the first list with the sealed choice of another one.
func sealedOf(line, other string) string {
	at := strings.Index(line, `"sealed"`)
	return line[:at] + other[strings.Index(other, `"sealed"`):]
}

// resealed signs a file anew, as only the organiser can.
func resealed(t *testing.T, file string) []byte {
	body := file[:strings.Index(file, `{"seal":`)]
	signer, err := secret.Signer(ballot.Origin(number))
	require.NoError(t, err)
	signed, err := note.Sign(&note.Note{
		Text: fmt.Sprintf("gongzhi/%s\nexport 1\nsha256 %x\n", number, sha256.Sum256([]byte(body))),
	}, signer)
	require.NoError(t, err)
	seal, err := json.Marshal(map[string]string{"seal": string(signed)})
	require.NoError(t, err)
	return append(append([]byte(body), seal...), '\n')
}

func chosen(v ballot.CountedVoter, c ballot.Choice) ballot.CountedVoter {
	v.Choice = c
	return v
}

// TestSealedFromTheStart: what was false before the close was signed with everything else. Then the
// voter's receipt tells.
func TestSealedFromTheStart(t *testing.T) {
	t.Parallel()
	s := sealedVote(t)
	k := checkpointer(s)
	mine := s.receipt(t, k, 2)
	_, sealed := ballot.Commit(number, ballot.No)
	forged := s.counted["0002"]
	forged.Choice, forged.Sealed = ballot.No, sealed
	s.counted["0002"] = forged
	s.voters[1].Choice = ballot.No
	s.count(t, k)
	require.Contains(t, failed(t, verify.Known{Receipts: []string{mine}}, s.published(t)), "own.ballot")
}
