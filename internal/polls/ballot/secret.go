package ballot

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"iter"
	"strings"
	"unicode/utf8"

	"golang.org/x/mod/sumdb/note"

	"gongzhi/internal/platform/seal"
	"gongzhi/internal/procedure/plaintext"
	"gongzhi/rules/identity"
)

// Secret is the secret of a poll. Pseudonyms, personal codes and the checkpoint signing key are derived from it, so
// none of them is stored.
type Secret [32]byte

// Secrets returns the secrets of a poll. They stay the same across key rotations, and differ between two polls
// with the same number.
type Secrets interface {
	Of(ctx context.Context, number string) (Secret, error)
	// OfRoll returns the secret of the personal codes for the roll with a fingerprint. Codes go by a voter's place on
	// the roll, and after a restore the poll may get a roll on which somebody else has that place.
	OfRoll(ctx context.Context, number, fingerprint string) (Secret, error)
}

// Of implements Secrets: it returns s for every poll.
func (s Secret) Of(context.Context, string) (Secret, error) { return s, nil }

// OfRoll implements Secrets: it returns s for every roll.
func (s Secret) OfRoll(context.Context, string, string) (Secret, error) { return s, nil }

// FindCodeSecret returns the secret of the personal codes of a poll whose roll is frozen.
func FindCodeSecret(ctx context.Context, all Secrets, r Reader, number string) (Secret, error) {
	v, err := NewestRoll(ctx, r, number)
	if err != nil {
		return Secret{}, err
	}
	return all.OfRoll(ctx, number, v.Fingerprint)
}

// VerifierOf returns the public key of a poll's checkpoints.
func VerifierOf(ctx context.Context, all Secrets, number string) (string, error) {
	s, err := all.Of(ctx, number)
	if err != nil {
		return "", err
	}
	return s.Verifier(Origin(number))
}

// Pseudonym returns a voter's id in the public ledger of one poll. Without the secret it cannot be linked to the
// voter or across polls.
func (s Secret) Pseudonym(number, voter string) string { return s.deriver().pseudonym(number, voter) }

func (d deriver) pseudonym(number, voter string) string {
	return hex.EncodeToString(d.Derive("pseudonym", number, voter)[:10])
}

// Code returns the voting code of a voter in one poll as it is printed: 80 bits as 16 characters in groups of four.
func (s Secret) Code(number, voter string) string { return s.deriver().code(number, voter) }

// code returns a voter's voting code: see Secret.Code.
func (d deriver) code(number, voter string) string {
	return formatCode(d.Derive("code", number, voter))
}

// CurrentCode returns the code of a voter whose last Reissue has this nonce. Without a nonce it is Code.
func (s Secret) CurrentCode(number, voter, nonce string) string {
	if nonce == "" {
		return s.Code(number, voter)
	}
	return formatCode(s.deriver().Derive("code", number, voter, nonce))
}

func formatCode(derived []byte) string {
	c := crockford.EncodeToString(derived[:10])
	return c[:4] + "-" + c[4:8] + "-" + c[8:12] + "-" + c[12:]
}

// Digest is the stored hash of a personal code.
type Digest [sha256.Size]byte

// Codes yields the voter number and the digest of the voting code for every position on a roll; voters is the number of
// positions. A code depends only on the position, not on who the voter is.
func (s Secret) Codes(number string, voters int) iter.Seq2[string, Digest] {
	return func(yield func(string, Digest) bool) {
		keys := s.deriver()
		for n := range voters {
			if no := VoterNo(n+1, voters); !yield(no, CodeHash(keys.code(number, no))) {
				return
			}
		}
	}
}

// CodeHash normalizes a voting code and returns its digest. It ignores case, spaces, dashes and the full-width forms of
// a Chinese keyboard, and reads O as 0 and I or L as 1.
func CodeHash(code string) Digest {
	text := append(make([]byte, 0, 64), "gongzhi code 1\n"...)
	for _, r := range code {
		if r = normalizeCodeRune(r); r >= 0 {
			text = utf8.AppendRune(text, r)
		}
	}
	return sha256.Sum256(text)
}

// NormalizeTracker returns a receipt's tracker as it is stored, however it was typed.
func NormalizeTracker(typed string) string { return strings.Map(normalizeCodeRune, typed) }

// normalizeCodeRune returns the canonical form of a character of a code, or -1 for a separator.
func normalizeCodeRune(r rune) rune {
	r = plaintext.HalfWidth(r)
	if r >= 'a' && r <= 'z' {
		r -= 'a' - 'A'
	}

	switch r {
	case ' ', '\t', '\r', '\n', '\u00a0', '-', '‐', '‑', '–', '—', '−':
		return -1
	case 'O':
		return '0'
	case 'I', 'L':
		return '1'
	}

	return r
}

// People returns the key for the digests in Owner.Person. Each poll has its own key, so that rolls cannot be linked.
func (s Secret) People(number string) identity.Key {
	return identity.Key(seal.Key(s).RollFingerprintKey(number))
}

// Origin returns the first line of the checkpoints of a poll, and the name under which they are signed.
func Origin(number string) string { return "gongzhi/" + number }

// Signer returns the signer of checkpoints under the name origin.
func (s Secret) Signer(origin string) (note.Signer, error) { return seal.Key(s).Signer(origin) }

// Verifier returns the public key that verifies the checkpoints of origin.
func (s Secret) Verifier(origin string) (string, error) { return seal.Key(s).Verifier(origin) }

// deriver derives pseudonyms and personal codes, for one goroutine.
type deriver struct{ *seal.Deriver }

func (s Secret) deriver() deriver { return deriver{seal.Key(s).Deriver()} }
