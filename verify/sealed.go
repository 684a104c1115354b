package verify

import (
	"bytes"
	"crypto/sha512"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"runtime"
	"sync"

	"filippo.io/edwards25519"
)

// A sealed export contains no readable ballot. It has two lists: who could vote, each who did with a sealed choice, and
// the choices, each under a number that only its voter knows. A sealed choice is a Pedersen commitment, so the choices
// can be added up without being opened:
//
//	C = value·J + salt·B      value: yes 1, no 2^80, abstain 2^160
//
// on the curve edwards25519, with its base point B. The sum of all C, each times the area of its voter, is therefore
// (area of yes + 2^80 area of no + 2^160 area of abstain)·J + (sum of the salts, each times the area)·B, and the export
// states both sums. Each C comes with a zero-knowledge proof that its value is one of the three.

// sealedText is the domain separator that prefixes everything hashed.
const sealedText = "gongzhi commitment 1\n"

// sealedSize is the size of C plus a challenge and a response for each of the three values.
const sealedSize = 32 + 3*2*32

// curve holds the points value·J of the three choices.
type curve struct{ yes, no, abstain *edwards25519.Point }

// newCurve derives the generator J by hashing, and returns the points of the three choices.
func newCurve() curve {
	base := (*edwards25519.Point)(nil)
	for i := 0; base == nil; i++ {
		digest := sha512.Sum512([]byte(sealedText + string([]byte{byte(i)})))
		if p, err := edwards25519.NewIdentityPoint().SetBytes(digest[:32]); err == nil {
			base = p.MultByCofactor(p)
		}
	}

	double := func(p *edwards25519.Point, times int) *edwards25519.Point {
		p = edwards25519.NewIdentityPoint().Set(p)
		for range times {
			p.Add(p, p)
		}
		return p
	}

	c := curve{yes: base, no: double(base, 80)}
	c.abstain = double(c.no, 80)
	return c
}

// parseCommitment decodes a commitment to a curve point. It returns nil unless the encoding is canonical.
func parseCommitment(text []byte) *edwards25519.Point {
	p, err := edwards25519.NewIdentityPoint().SetBytes(text)
	if err != nil || !bytes.Equal(p.Bytes(), text) {
		return nil
	}
	return p
}

// verifyProof reports whether the proof in sealed shows that its commitment holds yes, no or abstain. number is the
// poll's number. The prover can choose two of the three challenges; the sum of all three must be the digest, which the
// prover cannot choose.
func (c curve) verifyProof(number string, sealed []byte) bool {
	point := parseCommitment(sealed[:32])
	if point == nil {
		return false
	}

	digest := sha512.New()
	fmt.Fprintf(digest, "%s%s\n", sealedText, number)
	digest.Write(sealed[:32])

	asked := edwards25519.NewScalar()
	for i, value := range []*edwards25519.Point{c.yes, c.no, c.abstain} {
		part := sealed[32+64*i:]
		question, err := edwards25519.NewScalar().SetCanonicalBytes(part[:32])
		if err != nil {
			return false
		}
		answer, err := edwards25519.NewScalar().SetCanonicalBytes(part[32:64])
		if err != nil {
			return false
		}
		asked.Add(asked, question)
		rest := edwards25519.NewIdentityPoint().Subtract(value, point)
		digest.Write(rest.VarTimeDoubleScalarBaseMult(question, rest, answer).Bytes())
	}

	sum, err := edwards25519.NewScalar().SetUniformBytes(digest.Sum(nil))
	return err == nil && sum.Equal(asked) == 1
}

// commit returns the encoded commitment to a receipt's choice and hexadecimal salt, or nil if either is invalid.
func (c curve) commit(choice, salt string) []byte {
	value := map[string]*edwards25519.Point{"yes": c.yes, "no": c.no, "abstain": c.abstain}[choice]
	text, err := hex.DecodeString(salt)
	if err != nil || value == nil {
		return nil
	}
	s, err := edwards25519.NewScalar().SetCanonicalBytes(text)
	if err != nil {
		return nil
	}
	p := edwards25519.NewIdentityPoint().ScalarBaseMult(s)
	return p.Add(p, value).Bytes()
}

// opensTo reports whether a sum of commitments opens to the three totals with the given sum of salts.
func (c curve) opensTo(sum *edwards25519.Point, salts string, yes, no, abstain int64) bool {
	text, err := hex.DecodeString(salts)
	if err != nil {
		return false
	}
	salt, err := edwards25519.NewScalar().SetCanonicalBytes(text)
	if err != nil {
		return false
	}
	told := edwards25519.NewIdentityPoint().VarTimeMultiScalarMult(
		[]*edwards25519.Scalar{toScalar(yes), toScalar(no), toScalar(abstain), salt},
		[]*edwards25519.Point{c.yes, c.no, c.abstain, edwards25519.NewGeneratorPoint()})
	return told.Equal(sum) == 1
}

// toScalar converts a non-negative number to a scalar.
func toScalar(n int64) *edwards25519.Scalar {
	var little [32]byte
	for i := 0; n > 0; i, n = i+1, n>>8 {
		little[i] = byte(n)
	}
	s, err := edwards25519.NewScalar().SetCanonicalBytes(little[:])
	if err != nil {
		panic(err) // far below the order of the group
	}
	return s
}

// sealedVote holds the two lists of a sealed export: the voters and the ballots.
type sealedVote struct {
	choices [][]byte // the sealed choices of those who voted
	areas   []int64  // the areas of the same voters
	places  map[string]int
	ballots map[string]string // choice by number
	last    string            // the previous ballot's number
	counted Totals            // the heads of each choice on the ballot list
	lists   *listsLine
}

// addListedVoter adds one line of a sealed export's voter list to the roll. It adds a finding for a malformed or
// duplicate commitment.
func (v *recount) addListedVoter(l listedLine) {
	s := &v.sealed
	fmt.Fprintf(v.listsHash, "voter\t%s\t%s\t%d\t%d\t%t\t%s\n",
		l.Masked, l.Building, l.Heads, l.Area, l.Signed, l.Sealed)
	v.addVoterWeight(l.Masked, Weight{l.Heads, l.Area})

	v.roll = append(v.roll, voter{Weight: Weight{l.Heads, l.Area}, signed: l.Signed})
	if l.Sealed == "" {
		if l.Signed {
			v.totals.Signed = v.totals.Signed.plus(Weight{l.Heads, l.Area})
		}
		return
	}

	sealed, err := base64.StdEncoding.Strict().DecodeString(l.Sealed)
	if err != nil || len(sealed) != sealedSize {
		v.fail(sealedProof, "%s的封票读不懂", l.Masked)
		return
	}

	if s.places == nil {
		s.places = map[string]int{}
	}
	if _, twice := s.places[string(sealed[:32])]; twice {
		v.fail(sealedProof, "%s的封票与别人的相同", l.Masked)
	}

	s.places[string(sealed[:32])] = len(s.choices)
	s.choices, s.areas = append(s.choices, sealed), append(s.areas, l.Area)
}

// addListedBallot counts one line of a sealed export's ballot list. It adds a finding for a number out of order or
// an invalid choice.
func (v *recount) addListedBallot(l listedBallot) {
	s := &v.sealed
	fmt.Fprintf(v.listsHash, "ballot\t%s\t%s\n", l.Number, l.Choice)
	if l.Number <= s.last {
		v.fail(listOrder, "%q 在 %q 之后", l.Number, s.last)
	}

	s.last = l.Number
	if s.ballots == nil {
		s.ballots = map[string]string{}
	}

	s.ballots[l.Number] = l.Choice
	switch l.Choice {
	case "yes":
		s.counted.Yes.Heads++
	case "no":
		s.counted.No.Heads++
	case "abstain":
		s.counted.Abstain.Heads++
	default:
		v.fail(ballotChoice, "编号 %s：%q", l.Number, l.Choice)
	}
}

// commitmentBatch is how many commitments are multiplied and added at a time, which is faster than one by one.
const commitmentBatch = 256

// checkSealedSums verifies a sealed vote's proofs, and that its commitments add up to the heads on the list of ballots
// and to the areas in the closing leaf (or the header, if the leaf has none). It stores those heads and areas as the
// recount's totals.
func (v *recount) checkSealedSums() {
	v.begin(sealedProof, sealedHeads, listCount)
	if v.head.AreasWithheld {
		v.setSkipReason(sealedArea, notPublic)
	} else {
		v.begin(sealedArea)
	}

	s := &v.sealed
	if len(s.choices) != len(s.ballots) {
		v.fail(listCount, "名单上 %d 人投了票，票表有 %d 张", len(s.choices), len(s.ballots))
	}
	v.totals.Yes = s.counted.Yes

	v.totals.No = s.counted.No
	v.totals.Abstain = s.counted.Abstain
	var told Totals
	switch {
	case v.head.Format == formatWithheld && !v.head.AreasWithheld:
		told = v.head.Result.Totals.Totals
	case v.closing != nil:
		told = v.closing.totals
	}

	if min(told.Yes.Area, told.No.Area, told.Abstain.Area) < 0 {
		v.fail(sealedArea, "公布的面积是负数")
	}

	v.totals.Yes.Area = told.Yes.Area
	v.totals.No.Area = told.No.Area
	v.totals.Abstain.Area = told.Abstain.Area
	if s.lists == nil {
		v.fail(sealedHeads, "没有核对合计用的数")
		v.fail(sealedArea, "没有核对合计用的数")
		return
	}

	curve := newCurve()
	if at := curve.findInvalidProof(v.head.Number, s.choices); at >= 0 {
		v.fail(sealedProof, "名单上第 %d 张封票的证明不成立", at+1)
		return
	}

	heads, area := edwards25519.NewIdentityPoint(), edwards25519.NewIdentityPoint()
	var factors []*edwards25519.Scalar
	var points []*edwards25519.Point
	for i, sealed := range s.choices {
		point := parseCommitment(sealed[:32])
		heads.Add(heads, point)
		factors, points = append(factors, toScalar(s.areas[i])), append(points, point)
		if len(points) == commitmentBatch || i == len(s.choices)-1 {
			area.Add(area, edwards25519.NewIdentityPoint().VarTimeMultiScalarMult(factors, points))
			factors, points = factors[:0], points[:0]
		}
	}

	t := v.totals
	if !curve.opensTo(heads, s.lists.Heads, t.Yes.Heads, t.No.Heads, t.Abstain.Heads) {
		v.fail(sealedHeads, "封票加起来不是同意 %d、不同意 %d、弃权 %d", t.Yes.Heads, t.No.Heads, t.Abstain.Heads)
	}
	if !v.head.AreasWithheld && !curve.opensTo(area, s.lists.Area, t.Yes.Area, t.No.Area, t.Abstain.Area) {
		v.fail(sealedArea, "封票加起来不是同意 %s、不同意 %s、弃权 %s 平方米",
			formatArea(t.Yes.Area), formatArea(t.No.Area), formatArea(t.Abstain.Area))
	}
}

// findInvalidProof verifies all proofs in parallel and returns the index of the first invalid one, or -1.
func (c curve) findInvalidProof(number string, choices [][]byte) int {
	var wait sync.WaitGroup
	workers := runtime.GOMAXPROCS(0)
	found := make([]int, workers)
	for w := range workers {
		wait.Go(func() {
			found[w] = -1
			for i := w; i < len(choices) && found[w] < 0; i += workers {
				if !c.verifyProof(number, choices[i]) {
					found[w] = i
				}
			}
		})
	}

	wait.Wait()
	first := -1
	for _, at := range found {
		if at >= 0 && (first < 0 || at < first) {
			first = at
		}
	}

	return first
}

// checkLists compares the voter list and the ballot list with their published totals and with the fingerprint in
// the closing leaf.
func (v *recount) checkLists() {
	v.begin(rollTotal, listClosed, listOrder)
	if published := v.head.Roll; published.All != v.totals.All || published.Voters != int64(len(v.roll)) {
		v.fail(rollTotal, "公布 %d 人、%s；相加 %d 人、%s", published.Voters, published.All, len(v.roll), v.totals.All)
	}
	print, told := hex.EncodeToString(v.listsHash.Sum(nil)), v.sealed.lists
	switch {
	case told == nil:
		v.fail(listClosed, "没有两张表的核对码")
	case told.Fingerprint != print || told.Voters != int64(len(v.roll)) || told.Ballots != int64(len(v.sealed.ballots)):
		v.fail(listClosed, "重新计算为 %s，%d 人，%d 张票", print, len(v.roll), len(v.sealed.ballots))
	case v.closing == nil || v.closing.lists != print:
		v.fail(listClosed, "截止记录里的核对码不是 %s", print)
	}
}
