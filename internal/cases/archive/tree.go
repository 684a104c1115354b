package archive

import (
	"crypto/sha256"
	"errors"
	"slices"
)

// A text is signed as a Merkle tree with a salted leaf per character. The salts are derived down the same tree from
// one seed. Redacting a range discards its seeds and keeps its hashes: the root is unchanged, and without the salts
// no name can be tested against it.

// Black replaces a redacted character.
const Black = '█'

// node is the proof for a range of characters. Exactly one of its fields is set.
type node struct {
	Seed   []byte `json:"seed,omitempty"`   // no character is redacted
	Hash   []byte `json:"hash,omitempty"`   // every character is redacted
	Halves []node `json:"halves,omitempty"` // the first is the shorter one
}

// Prefixes that keep the kinds of hashes apart.
const (
	ofLetter byte = iota
	ofHalves
	ofFirstSeed
	ofSecondSeed
	ofAttachment
)

var errProof = errors.New("the proof does not fit")

// taggedHash returns the SHA-256 of the concatenation of its arguments. The first is a tag, such as ofLetter.
func taggedHash(of byte, a, b []byte) []byte {
	h := sha256.Sum256(slices.Concat([]byte{of}, a, b))
	return h[:]
}

func (n node) isUnredacted() bool {
	return len(n.Seed) == sha256.Size && n.Hash == nil && n.Halves == nil
}

func (n node) isFullyRedacted() bool {
	return len(n.Hash) == sha256.Size && n.Seed == nil && n.Halves == nil
}

// halves returns the node's two children, or nil if it is fully redacted. An unredacted node derives
// them from its seed.
func (n node) halves() []node {
	if n.isUnredacted() {
		return []node{{Seed: taggedHash(ofFirstSeed, n.Seed, nil)}, {Seed: taggedHash(ofSecondSeed, n.Seed, nil)}}
	}
	return n.Halves
}

func isAllBlack(text []rune) bool {
	return !slices.ContainsFunc(text, func(r rune) bool { return r != Black })
}

// rootHash returns the Merkle root of a text, or errProof if the node does not match its redactions.
func (n node) rootHash(text []rune) ([]byte, error) {
	switch {
	case n.isFullyRedacted() && isAllBlack(text):
		return n.Hash, nil
	case n.isUnredacted() && len(text) <= 1:
		return taggedHash(ofLetter, n.Seed, []byte(string(text))), nil
	}

	halves, middle := n.halves(), len(text)/2
	if len(halves) != 2 || middle == 0 {
		return nil, errProof
	}
	first, err := halves[0].rootHash(text[:middle])
	if err != nil {
		return nil, err
	}

	second, err := halves[1].rootHash(text[middle:])
	return taggedHash(ofHalves, first, second), err
}

// redact returns the proof of after, which is before with more characters redacted. n must be a valid proof of before.
func (n node) redact(before, after []rune) node {
	if slices.Equal(before, after) {
		return n
	}
	if isAllBlack(after) {
		hash, _ := n.rootHash(before)
		return node{Hash: hash}
	}
	halves, middle := n.halves(), len(before)/2
	return node{
		Halves: []node{
			halves[0].redact(before[:middle], after[:middle]),
			halves[1].redact(before[middle:], after[middle:]),
		},
	}
}
