package rules

import (
	"math/bits"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// The referee elects by trying every set of people and keeping the one that fits the sentences of the law. It knows
// who goes first of any two with equal votes, so that it never asks for a re-vote. It shares no code with the
// package: people are bits.

// people is a set of at most eight.
type people uint8

func (p people) has(i int) bool { return p>>i&1 == 1 }
func (p people) count() int     { return bits.OnesCount8(uint8(p)) }

// The offices of the referee, from the highest down.
const (
	chair = iota
	vice
	womanMember
	member
	officeCount
)

// poll is one ballot.
type poll struct {
	voters, issued int
	reps, second   bool
	voidAll, dual  bool // mistakes that void the whole ballot
	seats          [officeCount]int
	papers         [][officeCount]people
	women          people
	kin            [8]people
	first          [8]int              // of two with equal votes, who has the higher number goes first
	seated         [officeCount]people // from an earlier ballot
}

// outcome is what the referee finds.
type outcome struct {
	state  ElectionState
	seated [officeCount]people
}

func (p poll) referee() outcome {
	cast := len(p.papers)
	switch {
	case cast > p.issued:
		return outcome{state: ElectionVoid}
	case p.reps && 3*cast <= 2*p.voters, !p.reps && 2*cast <= p.voters:
		return outcome{state: ElectionTooFew}
	}

	out := outcome{state: ElectionValid}
	sit, kept := people(0), people(0) // kept: from an earlier ballot; their relatives take no rank
	for o := range officeCount {
		for i := range 8 {
			if p.seated[o].has(i) && !sit.has(i) && p.kin[i]&sit == 0 {
				out.seated[o] |= 1 << i
			}
		}

		sit, kept = sit|out.seated[o], kept|out.seated[o]
		if p.seats[o] == 0 {
			continue
		}

		votes := p.votes(o)
		passed := people(0)
		for i, v := range votes {
			enough := 2*v > cast
			if p.second {
				enough = 3*v >= cast
			}
			if enough && !sit.has(i) && p.kin[i]&kept == 0 && (o != womanMember || p.women.has(i)) {
				passed |= 1 << i
			}
		}

		beats := func(i, j int) bool { return votes[i] > votes[j] || (votes[i] == votes[j] && p.first[i] > p.first[j]) }
		woman := o == member && p.seats[womanMember] == 0 && sit&p.women == 0
		in := theOne(passed, func(s people) bool { return p.wins(s, passed, p.seats[o], woman, beats) })

		stay := theOne(in, func(s people) bool { // who stays is exactly who has no relative before him
			for i := range 8 {
				if !in.has(i) {
					continue
				}
				free := p.kin[i]&sit == 0
				for j := range 8 {
					free = free && !(s.has(j) && p.kin[i].has(j) && beats(j, i))
				}
				if free != s.has(i) {
					return false
				}
			}
			return true
		})

		out.seated[o] |= stay
		sit |= stay
	}

	return out
}

// theOne finds the one subset that fits.
func theOne(of people, fits func(people) bool) people {
	found, n := people(0), 0
	for s := of; ; s = (s - 1) & of {
		if fits(s) {
			found, n = s, n+1
		}
		if s == 0 {
			break
		}
	}
	if n != 1 {
		panic("the referee must find one result")
	}
	return found
}

// wins reports whether the set s has the seats.
func (p poll) wins(s, passed people, seats int, woman bool, beats func(i, j int) bool) bool {
	before := func(s, others people) bool {
		for i := range 8 {
			for j := range 8 {
				if s.has(i) && others.has(j) && !beats(i, j) {
					return false
				}
			}
		}
		return true
	}

	if !woman {
		return s.count() == min(seats, passed.count()) && before(s, passed&^s)
	}
	women := passed & p.women
	if women == 0 { // one seat is kept
		return s.count() == min(seats-1, passed.count()) && before(s, passed&^s)
	}

	for i := range 8 {
		if best := people(1) << i; women&best != 0 && before(best, women&^best) {
			return s&best != 0 && s.count() == min(seats, passed.count()) && before(s&^best, passed&^s)
		}
	}

	return false
}

// votes counts the papers for one office.
func (p poll) votes(o int) [8]int {
	var votes [8]int
	for _, paper := range p.papers {
		void, seen := paper[o].count() > p.seats[o], people(0)
		for q := range officeCount {
			if p.seats[q] == 0 {
				continue
			}
			void = void || (p.voidAll && paper[q].count() > p.seats[q]) || (p.dual && paper[q]&seen != 0)
			seen |= paper[q]
		}
		for i := range 8 {
			if !void && paper[o].has(i) {
				votes[i]++
			}
		}
	}
	return votes
}

// drawPapers fills in random papers for the offices that have seats. Most voters follow a common list, so that
// people pass and tie.
func (p *poll) drawPapers(r *rand.Rand) {
	common := [officeCount]people{}
	for o := range common {
		common[o] = people(r.Uint32())
	}

	p.papers = make([][officeCount]people, 1+r.IntN(12))
	for i := range p.papers {
		for o, seats := range p.seats {
			for range seats + r.IntN(8)/7 { // now and then one too many
				if j := r.IntN(8); common[o].has(j) || r.IntN(4) == 0 {
					p.papers[i][o] |= 1 << j
				}
			}
		}
	}

	cast := len(p.papers)
	p.issued = cast + r.IntN(12)/3 - r.IntN(30)/29
	p.voters = max(cast, p.issued) + r.IntN(cast+1)
}

// drawPoll is the first ballot of a random election.
func drawPoll(r *rand.Rand) poll {
	p := poll{
		reps:    r.IntN(3) == 0,
		voidAll: r.IntN(4) == 0,
		dual:    r.IntN(4) == 0,
		women:   people(r.Uint32() & r.Uint32()),
	}

	p.seats = [officeCount]int{r.IntN(2), r.IntN(3), r.IntN(6) / 5, 1 + r.IntN(4)}
	for range r.IntN(4) {
		if i, j := r.IntN(8), r.IntN(8); i != j {
			p.kin[i] |= 1 << j
			p.kin[j] |= 1 << i
		}
	}

	copy(p.first[:], r.Perm(8))
	p.drawPapers(r)
	return p
}

var someNames = [8]string{"甲", "乙", "丙", "丁", "戊", "己", "庚", "辛"}

func (p people) names() []string {
	var names []string
	for i, name := range someNames {
		if p.has(i) {
			names = append(names, name)
		}
	}
	return names
}

func setOf(names []string) people {
	s := people(0)
	for _, name := range names {
		s |= 1 << slices.Index(someNames[:], name)
	}
	return s
}

// election writes the poll as the package is given it, and each paper as many times as scale: re-votes need the room.
func (p poll) election() (Election, CountSheet) {
	const scale = 100
	e := Election{Mode: AllVoters, Voters: int64(p.voters) * scale, Women: p.women.names(), Second: p.second}
	if p.reps {
		e.Mode = ResidentReps
	}

	e.Rule = ElectionRule{
		Basis:            ByReturned,
		OvermarkVoidsAll: p.voidAll,
		DualVoidsAll:     p.dual,
		SecondQuorum:     true,
		Least:            5,
	}

	for i := range 8 {
		for j := range i {
			if p.kin[i].has(j) {
				e.Relatives = append(e.Relatives, [2]string{someNames[i], someNames[j]})
			}
		}
	}

	for o, office := range CommitteeOffices() {
		if p.seats[o] > 0 {
			e.Contests = append(e.Contests, Contest{Office: office, Seats: int64(p.seats[o])})
		}
		for _, name := range p.seated[o].names() {
			e.Seated = append(e.Seated, Seated{Name: name, Office: office})
		}
	}

	ballots := make([]Ballot, len(p.papers))
	for i, paper := range p.papers {
		ballots[i] = Ballot{}
		for o, office := range CommitteeOffices() {
			ballots[i][office] = paper[o].names()
		}
	}

	s := e.Tally(ballots)
	s.Issued, s.Returned = int64(p.issued)*scale, s.Returned*scale
	for i := range s.Offices {
		o := &s.Offices[i]
		o.Void, o.Blank = o.Void*scale, o.Blank*scale
		for j := range o.Votes {
			o.Votes[j].For *= scale
		}
	}

	return e, s
}

// revote answers a re-vote in the order of the referee; at first not finely, so that some are tied once more.
func (p poll) revote(r Revote, fine bool) CountSheet {
	o := OfficeCount{Office: r.Office}
	for _, name := range r.Names {
		v := p.first[slices.Index(someNames[:], name)]
		if !fine {
			v /= 3
		}
		o.Votes = append(o.Votes, Votes{Name: name, For: int64(v)})
	}
	return CountSheet{Issued: 100, Returned: 100, Offices: []OfficeCount{o}}
}

// seen counts what the random elections had in them.
type seen struct{ valid, revotes, relatives, women, second, wrong, early int }

// mistake changes how the package counts, to show that the referee notices.
type mistake func(e *Election, s *CountSheet, elects *threshold)

// judge counts one random election, with its second ballot, by the package and by the referee.
func judge(seed uint64, wrong mistake, n *seen) {
	r := rand.New(rand.NewPCG(seed, 2026))
	for p := drawPoll(r); ; {
		want := p.referee()
		e, s := p.election()
		elects := thresholdElected
		if p.second {
			elects = thresholdSecond
		}
		if wrong != nil {
			wrong(&e, &s, &elects)
		}

		var revotes []CountSheet
		got, err := e.countByThreshold(elects, s, nil)
		for ; err == nil && got.Revote != nil; got, err = e.countByThreshold(elects, s, revotes) {
			n.revotes++
			for i, o := range got.Offices { // who is named before a re-vote must be elected after it
				if setOf(o.Elected)&^want.seated[slices.Index(CommitteeOffices(), got.Offices[i].Office)] != 0 {
					n.early++
				}
			}
			revotes = append(revotes, p.revote(*got.Revote, len(revotes)%2 == 1))
		}

		var seated [officeCount]people
		for _, m := range got.Seated {
			seated[slices.Index(CommitteeOffices(), m.Office)] |= setOf([]string{m.Name})
		}
		if err != nil || got.State != want.state || seated != want.seated {
			n.wrong++
			return
		}

		for _, o := range got.Offices {
			n.relatives += len(o.GaveWay)
			n.women += int(o.ForWomen)
		}
		next, open := e.SecondBallot(got)
		if got.State == ElectionValid {
			n.valid++
		}

		if p.second || !open {
			return
		}
		n.second++
		p.second = true
		p.seated = want.seated
		p.seats = [officeCount]int{}
		for _, c := range next.Contests {
			p.seats[slices.Index(CommitteeOffices(), c.Office)] = int(c.Seats)
		}

		p.drawPapers(r)
	}
}

func TestCountAgainstTheReferee(t *testing.T) {
	t.Parallel()
	var n seen
	for seed := range uint64(100_000) {
		judge(seed, nil, &n)
	}
	t.Logf("%+v", n)
	require.Zero(t, n.wrong)
	require.Zero(t, n.early)
	for _, often := range []int{n.valid, n.revotes, n.relatives, n.women, n.second} {
		require.Greater(t, often, 1000, "%+v", n)
	}
}

// TestTheRefereeNotices is the control: counts that look right and are not.
func TestTheRefereeNotices(t *testing.T) {
	t.Parallel()
	for name, wrong := range map[string]mistake{
		"half is enough": func(_ *Election, _ *CountSheet, elects *threshold) {
			elects.ratio.Strict = false
		},
		"void ballots are left out": func(_ *Election, s *CountSheet, _ *threshold) {
			s.Returned -= s.Offices[0].Void
		},
		"representatives by half": func(e *Election, _ *CountSheet, _ *threshold) { e.Mode = AllVoters },
		"relatives sit together":  func(e *Election, _ *CountSheet, _ *threshold) { e.Relatives = nil },
		"nobody looks for a woman": func(e *Election, _ *CountSheet, _ *threshold) {
			e.Women = someNames[:]
		},
		"a second ballot asks for a majority": func(_ *Election, _ *CountSheet, elects *threshold) {
			*elects = thresholdElected
		},
		"the first ballot is forgotten": func(e *Election, _ *CountSheet, _ *threshold) { e.Seated = nil },
		"more ballots than issued are counted": func(_ *Election, s *CountSheet, _ *threshold) {
			s.Issued = max(s.Issued, s.Returned)
		},
	} {
		var n seen
		for seed := uint64(0); seed < 5000 && n.wrong == 0; seed++ {
			judge(seed, wrong, &n)
		}
		require.Positive(t, n.wrong, name)
	}
}

// FuzzElection draws elections for as long as it is given.
func FuzzElection(f *testing.F) {
	f.Add(uint64(1))
	f.Fuzz(func(t *testing.T, seed uint64) {
		var n seen
		judge(seed, nil, &n)
		require.Zero(t, n.wrong+n.early)
	})
}
