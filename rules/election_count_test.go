package rules

import (
	"cmp"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
)

// electionRule is the rule of the shipped pack.
func electionRule(t testing.TB) ElectionRule {
	t.Helper()
	p, err := Load("local.xw.election")
	require.NoError(t, err)
	r, err := NewElectionRule(p.Values())
	require.NoError(t, err)
	return r
}

// votes writes the votes of an office in short: name, number, name, number.
func votes(pairs ...any) []Votes {
	var out []Votes
	for i := 0; i < len(pairs); i += 2 {
		out = append(out, Votes{Name: pairs[i].(string), For: int64(pairs[i+1].(int))})
	}
	return out
}

// ballot builds an election whose candidates are those on the sheet.
func ballot(t testing.TB, mode ElectionMode, voters int64, seats map[Office]int64, s CountSheet) Election {
	e := Election{Mode: mode, Voters: voters, Rule: electionRule(t)}
	for _, o := range s.Offices {
		e.Contests = append(e.Contests, Contest{Office: o.Office, Seats: seats[o.Office], Candidates: namesOf(o.Votes)})
	}
	return e
}

func sheet(issued, returned int64, offices ...OfficeCount) CountSheet {
	return CountSheet{Issued: issued, Returned: returned, Offices: offices}
}

func office(o Office, v ...any) OfficeCount { return OfficeCount{Office: o, Votes: votes(v...)} }

// elected lists who was elected, office by office.
func elected(r ElectionResult) map[Office][]string {
	out := map[Office][]string{}
	for _, o := range r.Offices {
		out[o.Office] = o.Elected
	}
	return out
}

// TestTurnout: exactly half, or two thirds of the residents' representatives, are not enough.
func TestTurnout(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		mode             ElectionMode
		voters, returned int64
		state            ElectionState
	}{
		{AllVoters, 2400, 1200, ElectionTooFew}, {AllVoters, 2400, 1201, ElectionValid},
		{AllVoters, 2401, 1200, ElectionTooFew}, {AllVoters, 2401, 1201, ElectionValid},
		{HouseholdReps, 1280, 640, ElectionTooFew}, {HouseholdReps, 1280, 641, ElectionValid},
		{ResidentReps, 60, 40, ElectionTooFew}, {ResidentReps, 60, 41, ElectionValid},
		{ResidentReps, 61, 40, ElectionTooFew}, {ResidentReps, 61, 41, ElectionValid},
		{ResidentReps, 45, 30, ElectionTooFew}, {ResidentReps, 45, 31, ElectionValid},
		{ResidentReps, 62, 41, ElectionTooFew}, {ResidentReps, 62, 42, ElectionValid},
		{AllVoters, 2400, 0, ElectionTooFew}, {AllVoters, 0, 0, ElectionTooFew},
	} {
		s := sheet(tc.returned, tc.returned, office(Member))
		r, err := ballot(t, tc.mode, tc.voters, map[Office]int64{Member: 3}, s).Count(s)
		require.NoError(t, err)
		require.Equal(t, tc.state, r.State, "%s %d of %d", tc.mode, tc.returned, tc.voters)
		last := r.Tests[len(r.Tests)-1]
		require.Equal(t, tc.state == ElectionValid, last.Pass)
		require.Equal(t, []int64{tc.returned, tc.voters}, []int64{last.Part, last.Whole},
			"both sides of the fraction are kept")
		if tc.state != ElectionValid {
			require.Empty(t, r.Offices, "nobody is elected")
			require.Equal(t, NextAnew, r.Next)
		}
	}
}

// TestTurnoutBasis: the same sheet by the three numbers that can stand for who takes part. They are the base of
// the majority too.
func TestTurnoutBasis(t *testing.T) {
	t.Parallel()
	s := CountSheet{
		SignedIn: 1250,
		Issued:   1210,
		Returned: 1190,
		Offices:  []OfficeCount{office(Member, "甲", 600, "乙", 610, "丙", 626)},
	}
	for basis, want := range map[TurnoutBasis]struct {
		state   ElectionState
		elected []string
	}{
		ByReturned: {ElectionTooFew, nil},
		ByIssued:   {ElectionValid, []string{"丙", "乙"}},
		BySignedIn: {ElectionValid, []string{"丙"}},
	} {
		e := ballot(t, AllVoters, 2400, map[Office]int64{Member: 3}, s)
		e.Rule.Basis, e.Seated = basis, []Seated{{Name: "丁", Office: Chair}}
		e.Women = []string{"丁"}
		r, err := e.Count(s)
		require.NoError(t, err)
		require.Equal(t, want.state, r.State, basis)
		require.Equal(t, want.elected, elected(r)[Member], basis)
	}
}

// TestCountSheets holds worked count sheets: the least number of votes that elects a member, who is elected,
// and what follows.
func TestCountSheets(t *testing.T) {
	t.Parallel()
	three := map[Office]int64{Chair: 1, ViceChair: 1, Member: 3}
	full := func(member ...any) CountSheet { // of 1,500 ballots; the chair is 甲
		return sheet(
			1510,
			1500,
			office(Chair, "甲", 1000, "乙", 400),
			office(ViceChair, "丙", 1000, "丁", 400),
			office(Member, member...),
		)
	}

	for name, test := range map[string]struct {
		mode      ElectionMode // all voters
		voters    int64        // 2,400
		seats     map[Office]int64
		sheet     CountSheet
		women     []string
		relatives [][2]string
		need      int64
		members   []string
		open      int64
		forWomen  int64
		gaveWay   []string
		revote    []string
		next      ElectionNext
		stand     []string // in the second ballot for members
	}{
		"three with more than half": {
			seats:   three,
			sheet:   full("A", 1100, "B", 900, "C", 751, "D", 750),
			women:   []string{"甲"},
			need:    751,
			members: []string{"A", "B", "C"},
			next:    NextCompleted,
		},
		"exactly half is not elected": {
			seats:   three,
			sheet:   full("A", 1100, "B", 900, "C", 750, "D", 740),
			women:   []string{"甲"},
			need:    751,
			members: []string{"A", "B"},
			open:    1,
			next:    NextSecond,
			stand:   []string{"C", "D"},
		},
		"a tie for the last seat": {
			seats:   three,
			sheet:   full("A", 1000, "B", 900, "C", 880, "D", 880),
			women:   []string{"甲"},
			need:    751,
			members: []string{"A", "B"},
			open:    1,
			revote:  []string{"C", "D"},
			next:    NextRevote,
		},
		"a harmless tie": {
			seats:   three,
			sheet:   full("A", 1000, "B", 880, "C", 880, "D", 700),
			women:   []string{"甲"},
			need:    751,
			members: []string{"A", "B", "C"},
			next:    NextCompleted,
		},
		"the only woman with a majority comes first": {
			seats:   three,
			sheet:   full("A", 1000, "B", 900, "C", 880, "D", 860, "E", 760),
			women:   []string{"E"},
			need:    751,
			members: []string{"E", "A", "B"},
			next:    NextCompleted,
		},
		"the best woman has exactly half": {
			seats:    three,
			sheet:    full("A", 1000, "B", 900, "C", 880, "E", 750),
			women:    []string{"E"},
			need:     751,
			members:  []string{"A", "B"},
			open:     1,
			forWomen: 1,
			next:     NextSecond,
		},
		"an odd base": {
			seats:   map[Office]int64{Member: 2},
			sheet:   sheet(1510, 1499, office(Member, "A", 750, "B", 749)),
			women:   []string{"A"},
			need:    750,
			members: []string{"A"},
			open:    1,
			next:    NextSecond,
			stand:   []string{"B"},
		},
		"one member exactly below half": {
			voters: 2401,
			seats:  three,
			women:  []string{"C"},
			sheet: sheet(
				1230,
				1201,
				office(Chair, "A", 700, "B", 480),
				office(ViceChair, "C", 601, "D", 590),
				office(Member, "E", 900, "F", 601, "G", 600, "H", 580),
			),
			need:    601,
			members: []string{"E", "F"},
			open:    1,
			next:    NextSecond,
			stand:   []string{"G", "H"},
		},
		"void ballots stay in the base": {
			mode:   HouseholdReps,
			voters: 1280,
			seats:  map[Office]int64{Member: 3},
			women:  []string{"A"},
			sheet: sheet(700, 641, OfficeCount{
				Office: Member,
				Void:   25,
				Votes:  votes("A", 400, "B", 350, "C", 320, "D", 300),
			}),
			need:    321,
			members: []string{"A", "B"},
			open:    1,
			next:    NextSecond,
			stand:   []string{"C", "D"},
		},
		"a tie among representatives": {
			mode:    ResidentReps,
			voters:  61,
			seats:   map[Office]int64{Member: 4},
			women:   []string{"A"},
			sheet:   sheet(41, 41, office(Member, "A", 35, "B", 30, "C", 28, "D", 22, "E", 22)),
			need:    21,
			members: []string{"A", "B", "C"},
			open:    1,
			revote:  []string{"D", "E"},
			next:    NextRevote,
		},
		"of relatives the higher office stays": {
			seats:     map[Office]int64{Chair: 1, Member: 3},
			women:     []string{"P"},
			relatives: [][2]string{{"P", "Q"}},
			sheet:     sheet(1510, 1500, office(Chair, "P", 1100), office(Member, "Q", 1200, "R", 900, "S", 800)),
			need:      751,
			members:   []string{"R", "S"},
			open:      1,
			gaveWay:   []string{"Q"},
			next:      NextSecond,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e := ballot(t, cmp.Or(test.mode, AllVoters), cmp.Or(test.voters, 2400), test.seats, test.sheet)
			e.Women, e.Relatives = test.women, test.relatives
			r, err := e.Count(test.sheet)
			require.NoError(t, err)
			require.Equal(t, ElectionValid, r.State)

			members := r.Offices[len(r.Offices)-1]
			require.Equal(t, test.need, members.Need)
			require.Equal(t, test.members, members.Elected)
			require.Equal(t, test.open, members.Open)
			require.Equal(t, test.forWomen, members.ForWomen)
			require.Equal(t, test.gaveWay, members.GaveWay)
			require.Equal(t, test.next, r.Next)

			second, ok := e.SecondBallot(r)
			require.Equal(t, test.next == NextSecond, ok,
				"nothing follows before a re-vote, nor when every seat is filled")
			if test.stand != nil {
				require.Equal(t, []Contest{{Office: Member, Seats: test.open, Candidates: test.stand}}, second.Contests)
			}

			if test.revote == nil {
				require.Nil(t, r.Revote)
				return
			}
			require.Equal(t, Revote{Office: Member, Seats: 1, Names: test.revote}, *r.Revote)
		})
	}
}

// TestStoredTest: a test is kept with both sides of its fraction, so that whoever reads it can do it again.
func TestStoredTest(t *testing.T) {
	t.Parallel()
	s := sheet(1510, 1500, office(Member, "A", 750))
	r, err := ballot(t, AllVoters, 2400, map[Office]int64{Member: 1}, s).Count(s)
	require.NoError(t, err)
	raw, err := json.Marshal(r.Offices[0].Tests[0])
	require.NoError(t, err)
	require.JSONEq(t, `{"rule":"rcl2025.elected","article":"城市居民委员会组织法（2025年修订）第十九条","about":"A",
		"part":750,"whole":1500,"num":1,"den":2,"strict":true,"pass":false}`, string(raw))
	var again ElectionTest
	require.NoError(t, json.Unmarshal(raw, &again))
	require.Equal(t, again.Pass, again.Ratio.OK(again.Part, again.Whole))
}

func TestMoreReturnedThanIssued(t *testing.T) {
	t.Parallel()
	s := sheet(1510, 1511, office(Member, "A", 1400))
	e := ballot(t, AllVoters, 2400, map[Office]int64{Member: 1}, s)

	r, err := e.Count(s)
	require.NoError(t, err, "the numbers are possible; the vote is void")
	require.Equal(t, ElectionVoid, r.State)
	require.Equal(t, NextAnew, r.Next)
	require.Equal(t, []ElectionTest{
		{Rule: "sc2025.returned", Article: countingRules, Part: 1510, Whole: 1511, Ratio: Ratio{Num: 1, Den: 1}},
	}, r.Tests)
	require.Empty(t, r.Offices)

	s.Returned = 1510
	r, err = e.Count(s)
	require.NoError(t, err)
	require.Equal(t, ElectionValid, r.State, "as many as were issued")
}

// TestRevote: more votes win without a majority, a second tie is voted on again, and only those who are tied
// may be on the ballot.
func TestRevote(t *testing.T) {
	t.Parallel()
	s := sheet(41, 41, office(Member, "A", 35, "B", 30, "C", 28, "D", 22, "E", 22))
	e := ballot(t, ResidentReps, 61, map[Office]int64{Member: 4}, s)
	e.Women = []string{"A"}
	r, err := e.Count(s, sheet(41, 41, office(Member, "D", 21, "E", 19)))
	require.NoError(t, err)
	require.Equal(t, []string{"A", "B", "C", "D"}, r.Offices[0].Elected)
	require.Equal(t, NextCompleted, r.Next)

	r, err = e.Count(s, sheet(41, 41, office(Member, "D", 2, "E", 3)))
	require.NoError(t, err)
	require.Equal(t, []string{"A", "B", "C", "E"}, r.Offices[0].Elected, "three of 41 votes are enough")

	again := sheet(41, 40, office(Member, "D", 20, "E", 20))
	r, err = e.Count(s, again)
	require.NoError(t, err)
	require.Equal(t, []string{"D", "E"}, r.Revote.Names)
	r, err = e.Count(s, again, sheet(41, 41, office(Member, "E", 22, "D", 19)))
	require.NoError(t, err)
	require.Equal(t, []string{"A", "B", "C", "E"}, r.Offices[0].Elected)

	for name, revotes := range map[string][]CountSheet{
		"somebody else": {sheet(41, 41, office(Member, "D", 21, "C", 19))},
		"one of them":   {sheet(41, 41, office(Member, "D", 21))},
		"one vote beyond": {
			sheet(41, 41, office(Member, "D", 21, "E", 19)),
			sheet(41, 41, office(Member, "D", 21, "E", 19)),
		},
	} {
		_, err = e.Count(s, revotes...)
		require.ErrorIs(t, err, &Error{Code: CodeRevote}, name)
	}
	_, err = e.Count(s, sheet(41, 41, office(Member, "D", 22, "E", 22)))
	requireCode(t, err, CodeSheetMarks)
	_, err = e.Count(s, sheet(40, 41, office(Member, "D", 21, "E", 19)))
	requireCode(t, err, CodeSheetReturned)
	_, err = e.Count(sheet(41, 40, s.Offices...), sheet(41, 41, office(Member, "D", 21, "E", 19)))
	requireCode(t, err, CodeRevote)
}

// TestSecondBallot: first place is not enough without a third of the ballots cast.
func TestSecondBallot(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		cast    int64
		votes   []Votes
		need    int64
		elected []string
		revote  bool
	}{
		{1210, votes("G", 404, "H", 403), 404, []string{"G"}, false},
		{1210, votes("G", 403, "H", 400), 404, []string{}, false},
		{1380, votes("C", 460, "D", 459), 460, []string{"C"}, false},
		{1381, votes("C", 460, "D", 459), 461, []string{}, false},
		{1380, votes("C", 455, "D", 450), 460, []string{}, false},
		{1380, votes("C", 460, "D", 460), 460, []string{}, true},
	} {
		s := sheet(tc.cast, tc.cast, OfficeCount{Office: Member, Votes: tc.votes})
		e := ballot(t, AllVoters, 2401, map[Office]int64{Member: 1}, s)
		e.Second = true
		e.Women = []string{"A"}
		e.Seated = []Seated{{Name: "A", Office: Chair}}
		r, err := e.Count(s)
		require.NoError(t, err)
		require.Equal(t, tc.need, r.Offices[0].Need)
		require.Equal(t, tc.elected, r.Offices[0].Elected)
		require.Equal(t, tc.revote, r.Revote != nil)
	}
}

// TestSecondBallotTurnout: the law is silent, the switch decides.
func TestSecondBallotTurnout(t *testing.T) {
	t.Parallel()
	s := sheet(900, 900, office(Member, "G", 500, "H", 300))
	e := ballot(t, AllVoters, 2401, map[Office]int64{Member: 1}, s)
	e.Second = true
	e.Women = []string{"A"}
	e.Seated = []Seated{{Name: "A", Office: Chair}}
	r, err := e.Count(s)
	require.NoError(t, err)
	require.Equal(t, ElectionTooFew, r.State)
	e.Rule.SecondQuorum = false
	r, err = e.Count(s)
	require.NoError(t, err)
	require.Equal(t, []string{"G"}, r.Offices[0].Elected)
}

func TestAFirstBallotAlwaysNeedsItsQuorum(t *testing.T) {
	t.Parallel()
	s := sheet(30, 30, office(Chair, "P", 30))
	for _, mode := range []ElectionMode{AllVoters, ResidentReps} {
		e := ballot(t, mode, 60, map[Office]int64{Chair: 1}, s)
		e.Rule.SecondQuorum = false
		turnout, isTested := count(t, e, s).Turnout()
		require.True(t, isTested, mode)
		require.False(t, turnout.Pass, mode)
	}
}

func TestACandidateWithoutVotesIsOnTheSheet(t *testing.T) {
	t.Parallel()
	e := Election{Contests: []Contest{{Office: Chair, Seats: 1, Candidates: []string{"P", "Q"}}}}
	require.Equal(t, votes("P", 0, "Q", 1), e.Tally([]Ballot{{Chair: {"Q"}}}).Offices[0].Votes)
}

func TestAComparisonSaysThatItIsMet(t *testing.T) {
	t.Parallel()
	require.Equal(t, "751/1,500，须超过 1/2，达到", thresholdElected.evaluate("P", 751, 1500).String())
}
