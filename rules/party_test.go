package rules

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func partyRule(t testing.TB) PartyRule {
	t.Helper()
	p, err := Load("cn.party2020.election")
	require.NoError(t, err)
	r, err := NewPartyRule(p.Values())
	require.NoError(t, err)
	return r
}

func TestPartyPack(t *testing.T) {
	t.Parallel()
	everyChoice(t, "cn.party2020.election", func(f map[string]int64) (any, error) { return NewPartyRule(f) })
	unconfirmed := load(t, "cn.party2020.election").Unconfirmed()
	require.Len(t, unconfirmed, 1)
	require.Equal(t, "majority_base", unconfirmed[0].Key, "shown until somebody has read the official text")
}

func meeting(present, returned int64, v ...any) CountSheet {
	return CountSheet{
		SignedIn: present,
		Issued:   present,
		Returned: returned,
		Offices:  []OfficeCount{office(PartyMember, v...)},
	}
}

// TestPartyQuorum: exactly four fifths are enough and are flagged; the rules of 1990 asked for more.
func TestPartyQuorum(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		due, present        int64
		valid, exact, older bool
	}{
		{46, 36, false, false, false}, {46, 37, true, false, true},
		{50, 39, false, false, false}, {50, 40, true, true, false}, {50, 41, true, false, true},
		{7, 5, false, false, false}, {7, 6, true, false, true}, {5, 3, false, false, false}, {5, 4, true, true, false},
		{0, 0, false, false, false},
	} {
		e := PartyElection{Due: tc.due, Seats: 1, Rule: partyRule(t)}
		for _, older := range []bool{false, true} {
			e.Rule.QuorumExceeds = older
			r, err := e.Count(meeting(tc.present, tc.present))
			require.NoError(t, err)
			want := tc.valid
			if older {
				want = tc.older
			}
			require.Equal(t, want, r.State == ElectionValid, "%d of %d, 1990: %v", tc.present, tc.due, older)
			require.Equal(t, tc.exact, r.Exact)
			require.Equal(t, []int64{tc.present, tc.due}, []int64{r.Tests[0].Part, r.Tests[0].Whole})
		}
	}
}

// TestPartyMajority finds the last vote of each state.
func TestPartyMajority(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ due, present, elected, confirm int64 }{
		{46, 37, 24, 19}, {46, 40, 24, 21}, {46, 41, 24, 21}, {50, 40, 26, 21}, {50, 50, 26, 26},
	} {
		for v := range tc.present + 1 {
			r, err := PartyElection{
				Due:   tc.due,
				Seats: 1,
				Rule:  partyRule(t),
			}.Count(meeting(tc.present, tc.present, "甲", int(v)))
			require.NoError(t, err)
			require.Equal(t, v >= tc.elected, len(r.Elected) == 1, "%d votes of %d, %d present", v, tc.due, tc.present)
			require.Equal(t, v >= tc.confirm && v < tc.elected, len(r.Confirm) == 1, "%d votes of %d, %d present",
				v, tc.due, tc.present)
		}
	}
}

// TestPartySheets holds worked count sheets, counted by each reading of the majority.
func TestPartySheets(t *testing.T) {
	t.Parallel()
	type result struct {
		elected []string
		revote  []string
	}
	for name, test := range map[string]struct {
		due, seats    int64
		sheet         CountSheet
		state         ElectionState
		due2, present result
		confirm       []string
		next          ElectionNext
	}{
		"exactly four fifths": {
			due:     50,
			seats:   5,
			sheet:   meeting(40, 40, "A", 38, "B", 36, "C", 35, "D", 30, "E", 26, "F", 20),
			state:   ElectionValid,
			due2:    result{[]string{"A", "B", "C", "D", "E"}, nil},
			present: result{[]string{"A", "B", "C", "D", "E"}, nil},
			next:    NextCompleted,
		},
		"one short of four fifths": {
			due:     50,
			seats:   5,
			sheet:   meeting(39, 39),
			state:   ElectionTooFew,
			due2:    result{[]string{}, nil},
			present: result{[]string{}, nil},
			next:    NextAnew,
		},
		"more ballots than voters": {
			due:     50,
			seats:   5,
			sheet:   meeting(42, 43),
			state:   ElectionVoid,
			due2:    result{[]string{}, nil},
			present: result{[]string{}, nil},
			next:    NextAnew,
		},
		"the two bases differ": {
			due:     46,
			seats:   5,
			sheet:   meeting(40, 39, "A", 37, "B", 35, "C", 33, "D", 24, "E", 22, "F", 15),
			state:   ElectionValid,
			due2:    result{[]string{"A", "B", "C", "D"}, nil},
			present: result{[]string{"A", "B", "C", "D", "E"}, nil},
			confirm: []string{"E"},
			next:    NextSuperior,
		},
		"a tie for the last seat": {
			due:     30,
			seats:   3,
			sheet:   meeting(28, 28, "A", 27, "B", 24, "C", 16, "D", 16),
			state:   ElectionValid,
			due2:    result{[]string{"A", "B"}, []string{"C", "D"}},
			present: result{[]string{"A", "B"}, []string{"C", "D"}},
			next:    NextRevote,
		},
		"a shortage": {
			due:     40,
			seats:   5,
			sheet:   meeting(35, 35, "A", 34, "B", 33, "C", 30, "D", 17, "E", 16, "F", 15),
			state:   ElectionValid,
			due2:    result{[]string{"A", "B", "C"}, nil},
			present: result{[]string{"A", "B", "C"}, nil},
			next:    NextSecond,
		},
		"a tie among those to confirm": {
			due:     46,
			seats:   3,
			sheet:   meeting(40, 40, "A", 37, "B", 35, "C", 22, "D", 22),
			state:   ElectionValid,
			due2:    result{[]string{"A", "B"}, nil},
			present: result{[]string{"A", "B"}, []string{"C", "D"}},
			confirm: []string{"C", "D"},
			next:    NextSuperior,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for base, want := range map[MajorityBase]result{
				MajorityBoth:    test.due2,
				MajorityDue:     test.due2,
				MajorityPresent: test.present,
			} {
				r, err := PartyElection{Due: test.due, Seats: test.seats, Rule: PartyRule{Base: base}}.Count(test.sheet)
				require.NoError(t, err)
				require.Equal(t, test.state, r.State)
				require.Equal(t, want.elected, r.Elected, base)
				require.Equal(t, test.seats-int64(len(want.elected)), r.Open)
				require.Equal(t, want.revote == nil, r.Revote == nil)
				if want.revote != nil {
					require.Equal(t, Revote{Office: PartyMember, Seats: 1, Names: want.revote}, *r.Revote)
				}
				if base == MajorityBoth {
					require.Equal(t, test.confirm, r.Confirm)
					require.Equal(t, test.next, r.Next)
				} else {
					require.Empty(t, r.Confirm, "the base is settled")
				}
			}
		})
	}
}

func TestPartyRevote(t *testing.T) {
	t.Parallel()
	e := PartyElection{Due: 30, Seats: 3, Rule: partyRule(t)}
	s := meeting(28, 28, "A", 27, "B", 24, "C", 16, "D", 16)
	r, err := e.Count(s, meeting(28, 28, "C", 10, "D", 12))
	require.NoError(t, err)
	require.Equal(t, []string{"A", "B", "D"}, r.Elected, "more wins, without a majority")
	_, err = e.Count(s, meeting(28, 28, "C", 10, "B", 12))
	requireCode(t, err, CodeRevote)
	_, err = e.Count(meeting(20, 20), meeting(28, 28, "C", 10, "D", 12))
	requireCode(t, err, CodeRevote)
}

// TestPartyCandidates: a fifth more than the seats, rounded up.
func TestPartyCandidates(t *testing.T) {
	t.Parallel()
	for seats, least := range map[int64]int64{3: 4, 5: 6, 6: 8, 7: 9, 9: 11, 11: 14} {
		require.Equal(t, least, PartyCandidates(seats))
		e := PartyElection{Due: 50, Seats: seats, Candidates: make([]string, least), Rule: partyRule(t)}
		require.Empty(t, e.Faults())
		e.Candidates = e.Candidates[1:]
		require.Equal(t, []string{CodeElection}, codes(e.Faults()))
	}
	require.Equal(t, int64(Unreachable), PartyCandidates(0))
	leaders := PartyElection{Due: 5, Seats: 1, Candidates: []string{"甲"}, Rule: partyRule(t), Leaders: true}
	require.Empty(t, leaders.Faults())
	leaders.Candidates = []string{"甲", "乙"}
	require.Equal(t, []string{CodeElection}, codes(leaders.Faults()))
}

// TestPartyHalves: half is enough to elect fewer people than planned, and to open an ordinary meeting; its decisions
// need more than half of all members.
func TestPartyHalves(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		agree, electors int64
		pass            bool
	}{{18, 35, true}, {17, 35, false}, {18, 36, true}, {17, 36, false}} {
		require.Equal(t, tc.pass, FewerSeats(tc.agree, tc.electors).Pass, "%d of %d", tc.agree, tc.electors)
	}
	attendance, decision := BranchDecision(30, 15, 15)
	require.True(t, attendance.Pass)
	require.False(t, decision.Pass, "all who came agree, and it is not enough")
	_, decision = BranchDecision(30, 16, 16)
	require.True(t, decision.Pass)
	attendance, _ = BranchDecision(30, 14, 14)
	require.False(t, attendance.Pass)
}

func TestPartySheetFaults(t *testing.T) {
	t.Parallel()
	e := PartyElection{Due: 30, Seats: 3, Rule: partyRule(t)}
	for code, s := range map[string]CountSheet{
		CodeSheetIssued:   meeting(31, 31),
		CodeSheetReturned: meeting(28, 29),
		CodeSheetMarks:    meeting(28, 28, "A", 28, "B", 28, "C", 28, "D", 1),
		CodeSheetOffices:  {SignedIn: 28, Issued: 28, Returned: 28},
	} {
		found := e.Check(s)
		require.NotEmpty(t, found, code)
		require.Equal(t, code, found[0].Code)
		require.Contains(t, found[0].Text, "中国共产党基层组织选举工作条例")
	}

	require.Empty(t, e.Check(meeting(28, 28, "A", 28, "B", 28, "C", 28)))
	for _, bad := range []PartyElection{
		{Due: 30, Rule: partyRule(t)},
		{Due: 30, Seats: 1},
		{Due: -1, Seats: 1, Rule: partyRule(t)},
	} {
		_, err := bad.Count(meeting(1, 1))
		requireCode(t, err, CodeElection)
		require.Equal(t, []string{CodeElection}, codes(bad.Faults()))
		require.Equal(t, []string{CodeElection}, codes(bad.Check(meeting(1, 1))))
	}
}

// TestPartyAgainstPlainSentences compares random meetings with the sentences of the regulation, asked one by
// one of everybody.
func TestPartyAgainstPlainSentences(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(1, 2020))
	elected, confirm := 0, 0
	for range 20_000 {
		due := 3 + r.IntN(12)
		present := due - r.IntN(due/5+1)
		seats := 1 + r.IntN(4)
		var v []any
		for _, name := range someNames[:seats+1] {
			v = append(v, name, present/2+r.IntN(present-present/2+1)*seats/(seats+1))
		}

		s := meeting(int64(present), int64(present), v...)
		e := PartyElection{Due: int64(due), Seats: int64(seats), Rule: PartyRule{Base: MajorityBoth}}
		got, err := e.Count(s)
		if err != nil {
			requireCode(t, err, CodeSheetMarks)
			continue
		}

		for i, name := range someNames[:seats+1] {
			mine := v[2*i+1].(int)
			ahead := 0
			level := 0
			for j := range seats + 1 {
				if other := v[2*j+1].(int); other > mine {
					ahead++
				} else if other == mine {
					level++
				}
			}
			seat := ahead+level <= seats
			require.Equal(t, seat && mine+mine > due, slices.Contains(got.Elected, name), "%+v", s)
			if seat && mine+mine <= due && mine+mine > present {
				require.Contains(t, got.Confirm, name, "%+v", s)
				confirm++
			}
			elected++
		}
	}

	require.Greater(t, elected, 1000)
	require.Greater(t, confirm, 1000)
}
