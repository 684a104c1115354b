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

// A commitment is a choice in an envelope that nobody can open without its salt, and that can be added up with others unopened (Pedersen
// 1991). On the curve edwards25519, with the base point B and a second point J, it is
//
//	C = value·J + salt·B      value: yes 1, no 2^80, abstain 2^160
//
// so that the sum of the C of all voters, each times the voter's area, holds the three areas side by side: who is told the sum of the
// salts can check them, and learns nothing else. How J was found shows that nobody knows a number x with J = x·B, with which an
// envelope could be opened to something else.
//
// Beside C stands a proof that its value is one of the three (Cramer, Damgård, Schoenmakers 1994): otherwise one false envelope could
// move a sum at will.

// commitmentText is before everything that is hashed for a commitment. The number is the version of what this file does.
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
		points[i] = new(edwards25519.Point).ScalarMult(scalar(value[:]), valuePoint)
	}
	return points
}()

// scalar reads a number below the order of the group.
func scalar(canonical []byte) *edwards25519.Scalar {
	s, err := new(edwards25519.Scalar).SetCanonicalBytes(canonical)
	if err != nil {
		panic(err) // it was written by us
	}
	return s
}

// reduced takes 64 bytes for a number, which is then as good as evenly spread.
func reduced(wide []byte) *edwards25519.Scalar {
	s, err := new(edwards25519.Scalar).SetUniformBytes(wide)
	if err != nil {
		panic(err) // there are 64
	}
	return s
}

func randomScalar() *edwards25519.Scalar {
	var wide [64]byte
	_, _ = rand.Read(wide[:]) // never fails
	return reduced(wide[:])
}

// Commit seals a choice of a ballot in poll number. The salt, in hexadecimal, is for the voter's receipt only; what is sealed, C with its
// proof in base64, is for everybody.
func Commit(number string, c Choice) (salt, sealed string) {
	chosen := slices.Index(choices, c)
	if chosen < 0 {
		panic(fmt.Sprintf("choice %q", c)) // a ballot is checked before it is accepted
	}
	secret := randomScalar()
	commitment := new(edwards25519.Point).ScalarBaseMult(secret)
	commitment.Add(commitment, choicePoints[chosen])

	// For the two other values the answer is chosen before the question. The question of the true one is what is left of the digest.
	var questions, answers [3]*edwards25519.Scalar
	digest := sha512.New()
	fmt.Fprintf(digest, "%s%s\n", commitmentText, number)
	digest.Write(commitment.Bytes())
	once, others := randomScalar(), edwards25519.NewScalar()
	for i := range choices {
		begun := new(edwards25519.Point).ScalarBaseMult(once)
		if i != chosen {
			questions[i], answers[i] = randomScalar(), randomScalar()
			others.Add(others, questions[i])
			salted := new(edwards25519.Point).Subtract(commitment, choicePoints[i])
			begun.VarTimeDoubleScalarBaseMult(new(edwards25519.Scalar).Negate(questions[i]), salted, answers[i])
		}
		digest.Write(begun.Bytes())
	}
	questions[chosen] = reduced(digest.Sum(nil))
	questions[chosen].Subtract(questions[chosen], others)
	answers[chosen] = new(edwards25519.Scalar).MultiplyAdd(questions[chosen], secret, once)

	text := commitment.Bytes()
	for i := range choices {
		text = append(append(text, questions[i].Bytes()...), answers[i].Bytes()...)
	}
	return hex.EncodeToString(secret.Bytes()), base64.StdEncoding.EncodeToString(text)
}

// listNumber is under which number the ballot with that salt stands on the list of ballots: 12 characters that tell nothing else.
func listNumber(salt string) string {
	sum := sha256.Sum256([]byte("gongzhi list number 1\n" + salt))
	return crockford.EncodeToString(sum[:10])[:12]
}
