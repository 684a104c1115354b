package ballot

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"slices"

	"filippo.io/edwards25519"
)

// A choice is published as a Pedersen commitment (Pedersen 1991): it cannot be opened without its salt, and
// commitments can be added without opening them. On the curve edwards25519, with the base point B and a second point
// J, it is
//
//	C = value·J + salt·B      value: yes 1, no 2^80, abstain 2^160
//
// so the sum of all voters' C, each multiplied by the voter's area, holds the three area totals side by side. The sum
// of the salts verifies them and reveals nothing else. J is derived by hashing, so nobody knows an x with J = x·B,
// with which a commitment could be opened to another value.
//
// Each C comes with a zero-knowledge proof that its value is one of the three (Cramer, Damgård, Schoenmakers 1994);
// otherwise one forged commitment could shift a total at will.

// commitmentText is the domain separator of every hash for a commitment. The number is the version of the scheme.
const commitmentText = "gongzhi commitment 1\n"

// valuePoint is J: the first of the digests that is a point, in the subgroup of prime order.
var valuePoint = func() *edwards25519.Point {
	for i := byte(0); ; i++ {
		digest := sha512.Sum512(append([]byte(commitmentText), i))
		if p, err := new(edwards25519.Point).SetBytes(digest[:32]); err == nil {
			return p.MultByCofactor(p)
		}
	}
}()

// choices are the choices in the order of their values.
var choices = []Choice{Yes, No, Abstain}

// choicePoints are the values times J, in the same order.
var choicePoints = func() (points [3]*edwards25519.Point) {
	for i := range points {
		var value [32]byte // little end first
		value[10*i] = 1
		points[i] = new(edwards25519.Point).ScalarMult(decodeScalar(value[:]), valuePoint)
	}
	return points
}()

// decodeScalar decodes a little-endian number below the order of the group, and panics on any other.
func decodeScalar(canonical []byte) *edwards25519.Scalar {
	s, err := new(edwards25519.Scalar).SetCanonicalBytes(canonical)
	if err != nil {
		panic(err) // the callers encode the number themselves
	}
	return s
}

// reduceToScalar reduces 64 random bytes to a scalar with a practically uniform distribution.
func reduceToScalar(wide []byte) *edwards25519.Scalar {
	s, err := new(edwards25519.Scalar).SetUniformBytes(wide)
	if err != nil {
		panic(err) // the callers pass 64 bytes
	}
	return s
}

func randomScalar() *edwards25519.Scalar {
	var wide [64]byte
	_, _ = rand.Read(wide[:]) // never fails
	return reduceToScalar(wide[:])
}

// Commit makes a Pedersen commitment to a choice in poll number. salt, in hexadecimal, opens it and goes only on the
// voter's receipt. sealed is public: the commitment and the proof that it holds a valid choice, in base64.
func Commit(number string, c Choice) (salt, sealed string) {
	chosen := slices.Index(choices, c)
	if chosen < 0 {
		panic(fmt.Sprintf("choice %q", c)) // a ballot is checked before it is accepted
	}
	secret := randomScalar()
	commitment := new(edwards25519.Point).ScalarBaseMult(secret)
	commitment.Add(commitment, choicePoints[chosen])

	// The proofs of the two other values are simulated: the response is chosen before the challenge. The challenge of
	// the true value is the remainder of the digest.
	var challenges, responses [3]*edwards25519.Scalar
	digest := sha512.New()
	fmt.Fprintf(digest, "%s%s\n", commitmentText, number)
	digest.Write(commitment.Bytes())
	once, others := randomScalar(), edwards25519.NewScalar()
	for i := range choices {
		begun := new(edwards25519.Point).ScalarBaseMult(once)
		if i != chosen {
			challenges[i], responses[i] = randomScalar(), randomScalar()
			others.Add(others, challenges[i])
			salted := new(edwards25519.Point).Subtract(commitment, choicePoints[i])
			begun.VarTimeDoubleScalarBaseMult(new(edwards25519.Scalar).Negate(challenges[i]), salted, responses[i])
		}
		digest.Write(begun.Bytes())
	}
	challenges[chosen] = reduceToScalar(digest.Sum(nil))
	challenges[chosen].Subtract(challenges[chosen], others)
	responses[chosen] = new(edwards25519.Scalar).MultiplyAdd(challenges[chosen], secret, once)

	text := commitment.Bytes()
	for i := range choices {
		text = append(append(text, challenges[i].Bytes()...), responses[i].Bytes()...)
	}
	return hex.EncodeToString(secret.Bytes()), base64.StdEncoding.EncodeToString(text)
}

// listNumber derives from a ballot's salt its 12-character number on the list of ballots. The number
// reveals nothing else.
func listNumber(salt string) string {
	sum := sha256.Sum256([]byte("gongzhi list number 1\n" + salt))
	return crockford.EncodeToString(sum[:10])[:12]
}
