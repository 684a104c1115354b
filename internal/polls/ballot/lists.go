package ballot

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"slices"

	"filippo.io/edwards25519"
)

// A sealed vote is one whose published data links no ballot to a voter. After the count it publishes two separate
// lists, one of who has voted and one of the choices cast. commitment.go explains how they prove the totals.

// CountedVoter is a voter of the public roll with the ballot that counts.
type CountedVoter struct {
	MaskedVoter
	Choice Choice // empty: no ballot
	Leaf   string // the text of the ballot
	Sealed string // see Commit
}

// ListedVoter is a line of the first published list of a sealed vote: who could vote, and who did. The choice appears
// only as a commitment.
type ListedVoter struct {
	No       string `json:"-"` // the voter's number, which is not published
	Masked   string `json:"masked"`
	Building string `json:"building"`
	Heads    int64  `json:"heads"`
	Area     int64  `json:"area"`
	// Signed is written only where the rule counts a silent voter who signed for the ballot.
	Signed bool   `json:"signed,omitempty"`
	Sealed string `json:"sealed,omitempty"` // empty: did not vote
}

// ListedBallot is a line of the second list: a choice, under a number that only its voter can recognise.
type ListedBallot struct {
	Number string `json:"number"`
	Choice Choice `json:"choice"`
}

// Lists holds the two published lists of a sealed vote. The first may be long, so it is streamed and only counted
// here.
type Lists struct {
	Voters  int64
	Ballots []ListedBallot // sorted by their random numbers
	// Fingerprint is the hash of both lists. The closing leaf includes it, so everybody is shown the same lists.
	Fingerprint string
	// Heads and Area are the sums of all salts, weighted by each voter's heads or area. They open the totals but no
	// single ballot.
	Heads, Area string
}

// BuildLists builds a sealed vote's public lists of voters and of ballots from the pages of voters that read
// returns. It passes the lines of the voter list to the callback each; with signed, those lines say who signed
// for a ballot paper.
func BuildLists(
	read func(after string, limit int) ([]CountedVoter, error), signed bool, each func(ListedVoter),
) (Lists, error) {
	var l Lists
	sum := sha256.New()
	heads, area := edwards25519.NewScalar(), edwards25519.NewScalar()
	for after := ""; ; {
		voters, err := read(after, pageSize)
		if err != nil {
			return Lists{}, fmt.Errorf("voters after %q: %w", after, err)
		}

		for _, v := range voters {
			after = v.No
			line := ListedVoter{
				No:       v.No,
				Masked:   replaceControlChars(v.Masked),
				Building: replaceControlChars(v.Building),
				Heads:    v.Weight.Heads,
				Area:     v.Weight.Area,
				Signed:   signed && v.Signed,
				Sealed:   v.Sealed,
			}

			fmt.Fprintf(sum, "voter\t%s\t%s\t%d\t%d\t%t\t%s\n",
				line.Masked, line.Building, line.Heads, line.Area, line.Signed, line.Sealed)
			each(line)
			l.Voters++
			if v.Choice == "" {
				continue
			}

			salt, err := parseSalt(v.Leaf)
			if err != nil {
				return Lists{}, fmt.Errorf("ballot of voter %s: %w", v.No, err)
			}
			l.Ballots = append(l.Ballots, ListedBallot{Number: ListedAs(v.Leaf), Choice: v.Choice})
			heads.MultiplyAdd(salt, weightScalar(v.Weight.Heads), heads)
			area.MultiplyAdd(salt, weightScalar(v.Weight.Area), area)
		}

		if len(voters) < pageSize {
			break
		}
	}

	slices.SortFunc(l.Ballots, func(a, b ListedBallot) int { return cmp.Compare(a.Number, b.Number) })
	for _, b := range l.Ballots {
		fmt.Fprintf(sum, "ballot\t%s\t%s\n", b.Number, b.Choice)
	}
	l.Fingerprint = hex.EncodeToString(sum.Sum(nil))
	l.Heads, l.Area = hex.EncodeToString(heads.Bytes()), hex.EncodeToString(area.Bytes())
	return l, nil
}

// weightScalar converts a weight, which is never negative, to a scalar.
func weightScalar(n int64) *edwards25519.Scalar {
	var text [32]byte
	binary.LittleEndian.PutUint64(text[:], uint64(n))
	return decodeScalar(text[:])
}
