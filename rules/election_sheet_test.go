package rules

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"
)

// codes lists the codes of faults in order.
func codes(faults []Fault) []string {
	out := []string{}
	for _, f := range faults {
		out = append(out, f.Code)
	}
	return out
}

// TestSheetFaults: every mistake has its code and names its article; one step back the sheet is possible.
func TestSheetFaults(t *testing.T) {
	t.Parallel()
	good := func() CountSheet {
		return CountSheet{
			SignedIn: 1520,
			Issued:   1510,
			Returned: 1500,
			Offices: []OfficeCount{
				{Office: Chair, Void: 10, Blank: 20, Votes: votes("P", 900, "Q", 570)},
				{Office: Member, Void: 100, Blank: 50, Votes: votes("A", 1350, "B", 1350, "C", 1300, "D", 50)},
			},
		}
	}

	election := committee(t, good())
	election.Contests[1].Seats = 3
	require.Empty(t, election.Check(good()), "full to the last mark")
	for name, test := range map[string]struct {
		edit    func(*CountSheet)
		code    string
		article string
	}{
		"more returned than issued": {
			edit:    func(s *CountSheet) { s.Returned = 1511 },
			code:    CodeSheetReturned,
			article: countingRules,
		},
		"more issued than signed": {
			edit:    func(s *CountSheet) { s.Issued = 1521 },
			code:    CodeSheetIssued,
			article: "城市居民委员会组织法（2025年修订）第十九条",
		},
		"more signed than voters": {
			edit:    func(s *CountSheet) { s.SignedIn = 2401 },
			code:    CodeSheetIssued,
			article: "城市居民委员会组织法（2025年修订）第十七条",
		},
		"more issued than voters": {
			edit:    func(s *CountSheet) { s.SignedIn, s.Issued = 0, 2401 },
			code:    CodeSheetIssued,
			article: "城市居民委员会组织法（2025年修订）第十七条",
		},
		"more void than returned": {
			edit:    func(s *CountSheet) { s.Offices[1].Void = 1451 },
			code:    CodeSheetParts,
			article: countingRules,
		},
		"one mark too many": {
			edit:    func(s *CountSheet) { s.Offices[1].Votes[3].For = 51 },
			code:    CodeSheetMarks,
			article: countingRules,
		},
		"more votes than ballots": {
			edit:    func(s *CountSheet) { s.Offices[1].Votes = votes("A", 1351) },
			code:    CodeSheetVotes,
			article: "城市居民委员会组织法（2025年修订）第十九条",
		},
		"for and against together": {
			edit:    func(s *CountSheet) { s.Offices[0].Votes[0].Against = 591 },
			code:    CodeSheetVotes,
			article: "城市居民委员会组织法（2025年修订）第十九条",
		},
		"a name twice": {
			edit:    func(s *CountSheet) { s.Offices[0].Votes[1].Name = "P" },
			code:    CodeSheetNames,
			article: "城市居民委员会组织法（2025年修订）第十九条",
		},
		"no name": {
			edit:    func(s *CountSheet) { s.Offices[0].Votes[1].Name = " " },
			code:    CodeSheetNames,
			article: "城市居民委员会组织法（2025年修订）第十九条",
		},
		"an office is missing": {
			edit:    func(s *CountSheet) { s.Offices = s.Offices[:1] },
			code:    CodeSheetOffices,
			article: "城市居民委员会组织法（2025年修订）第十九条",
		},
		"an office too many": {
			edit:    func(s *CountSheet) { s.Offices = append(s.Offices, office(ViceChair)) },
			code:    CodeSheetOffices,
			article: "城市居民委员会组织法（2025年修订）第十九条",
		},
		"an office twice": {
			edit:    func(s *CountSheet) { s.Offices = append(s.Offices, s.Offices[0]) },
			code:    CodeSheetOffices,
			article: "城市居民委员会组织法（2025年修订）第十九条",
		},
		"below zero": {
			edit:    func(s *CountSheet) { s.Offices[0].Blank = -1 },
			code:    CodeSheetNumber,
			article: "计票单",
		},
		"beyond any community": {
			edit:    func(s *CountSheet) { s.Offices[0].Votes[0].For = math.MaxInt64 },
			code:    CodeSheetNumber,
			article: "计票单",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := good()
			test.edit(&s)
			found := election.Check(s)
			require.Equal(t, []string{test.code}, codes(found))
			require.Contains(t, found[0].Text, test.article)
			require.Equal(t, test.code == CodeSheetReturned, found[0].Voids)
			_, err := election.Count(s)
			if found[0].Voids {
				require.NoError(t, err, "such numbers can be right")
				return
			}
			requireCode(t, err, test.code)
		})
	}

	s := good()
	s.Offices[0].Votes[0].Against = 590
	require.Empty(t, election.Check(s), "every valid ballot says something of P")
	s.Issued = 1501
	s.Returned = 1502
	s.Offices[1].Void = 1600
	require.Equal(t, []string{CodeSheetReturned, CodeSheetParts}, codes(election.Check(s)), "all faults at once")
}

func TestElectionFaults(t *testing.T) {
	t.Parallel()
	good := func() Election {
		return Election{
			Mode:   AllVoters,
			Voters: 2400,
			Rule:   electionRule(t),
			Contests: []Contest{
				{Office: Chair, Seats: 1, Candidates: []string{"A", "B"}},
				{Office: ViceChair, Seats: 1, Candidates: []string{"C", "D"}},
				{Office: Member, Seats: 3, Candidates: []string{"E", "F", "G", "H", "I", "J"}},
			},
		}
	}
	require.Empty(t, good().Faults())

	for name, test := range map[string]struct {
		edit func(*Election)
		code string
		says string
	}{
		"as many as seats": {
			edit: func(e *Election) { e.Contests[0].Candidates = []string{"A"} },
			code: CodeElection,
			says: "第十八条",
		},
		"two too many for one": {
			edit: func(e *Election) { e.Contests[0].Candidates = []string{"A", "B", "X"} },
			code: CodeElection,
			says: "先预选",
		},
		"three for one vice": {
			edit: func(e *Election) { e.Contests[1].Candidates = []string{"C", "D", "X"} },
			code: CodeElection,
			says: "先预选",
		},
		"negative voters": {edit: func(e *Election) { e.Voters = -1 }, code: CodeElection, says: "有选举权的人数"},
		"too many seats": {
			edit: func(e *Election) { e.Contests[0].Seats = math.MaxInt64 },
			code: CodeElection,
			says: "无效",
		},
		"four more for members": {
			edit: func(e *Election) { e.Contests[2].Candidates = append(e.Contests[2].Candidates, "K") },
			code: CodeElection,
			says: "超过差额上限 3 人",
		},
		"in two offices": {
			edit: func(e *Election) { e.Contests[1].Candidates[0] = "A" },
			code: CodeSheetNames,
			says: "A已是主任候选人",
		},
		"no name": {
			edit: func(e *Election) { e.Contests[1].Candidates[0] = "" },
			code: CodeSheetNames,
			says: "缺少姓名",
		},
		"a committee of four": {
			edit: func(e *Election) { e.Contests[2].Seats, e.Contests[2].Candidates = 2, []string{"E", "F", "G"} },
			code: CodeElection,
			says: "应为 5 至 9 人",
		},
		"a committee of ten": {
			edit: func(e *Election) { e.Seated = make([]Seated, 5) },
			code: CodeElection,
			says: "共 10 人",
		},
		"no mode":    {edit: func(e *Election) { e.Mode = "" }, code: CodeElection, says: "选举方式"},
		"no contest": {edit: func(e *Election) { e.Contests = nil }, code: CodeElection, says: "未指定选举职务"},
		"no seat": {
			edit: func(e *Election) { e.Contests[0].Seats = 0 },
			code: CodeElection,
			says: "应选名额 0",
		},
		"an office twice": {
			edit: func(e *Election) { e.Contests[1].Office = Chair },
			code: CodeElection,
			says: "”重复",
		},
		"an unknown office": {
			edit: func(e *Election) { e.Contests[0].Office = PartyMember },
			code: CodeElection,
			says: "无效",
		},
		"too many voters": {
			edit: func(e *Election) { e.Voters = math.MaxInt64 },
			code: CodeElection,
			says: "有选举权的人数",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e := good()
			test.edit(&e)
			found := e.Faults()
			require.Equal(t, []string{test.code}, codes(found))
			require.Contains(t, found[0].Text, test.says)
		})
	}

	nine := good()
	nine.Seated = make([]Seated, 4)
	require.Empty(t, nine.Faults(), "a committee may have nine members")
	second := good()
	second.Second, second.Contests[0].Candidates = true, []string{"A", "B", "X"}
	require.Empty(t, second.Faults(), "a second ballot has no pre-selection")

	bad := good()
	bad.Mode = "x"
	_, err := bad.Count(CountSheet{})
	requireCode(t, err, CodeElection)
	require.Equal(t, []string{CodeElection}, codes(bad.Check(CountSheet{})))
}

// TestBallots: too many names void the part or the whole, by rule; void and blank ballots stay cast.
func TestBallots(t *testing.T) {
	t.Parallel()
	e := Election{
		Mode:   AllVoters,
		Voters: 10,
		Contests: []Contest{
			{Office: Chair, Seats: 1, Candidates: []string{"P"}},
			{Office: Member, Seats: 3, Candidates: []string{"A", "B"}},
		},
	}

	ballots := []Ballot{
		{Chair: {"P"}, Member: {"A", "B", "C", "D"}}, // four names for three seats
		{Chair: {"P"}, Member: {"A", "B"}},
		{Chair: {"P"}, Member: {"P", "A", "A"}}, // P for both offices, A written twice
		{},
	}
	for name, tc := range map[string]struct {
		rule  ElectionRule
		chair OfficeCount
		parts OfficeCount
	}{
		"each office for itself": {
			rule:  ElectionRule{},
			chair: OfficeCount{Office: Chair, Blank: 1, Votes: votes("P", 3)},
			parts: OfficeCount{Office: Member, Void: 1, Blank: 1, Votes: votes("A", 2, "B", 1, "P", 1)},
		},
		"too many names void the ballot": {
			rule:  ElectionRule{OvermarkVoidsAll: true},
			chair: OfficeCount{Office: Chair, Void: 1, Blank: 1, Votes: votes("P", 2)},
			parts: OfficeCount{Office: Member, Void: 1, Blank: 1, Votes: votes("A", 2, "B", 1, "P", 1)},
		},
		"two offices void the ballot": {
			rule:  ElectionRule{DualVoidsAll: true},
			chair: OfficeCount{Office: Chair, Void: 1, Blank: 1, Votes: votes("P", 2)},
			parts: OfficeCount{Office: Member, Void: 2, Blank: 1, Votes: votes("A", 1, "B", 1)},
		},
	} {
		e.Rule = tc.rule
		require.Equal(t, CountSheet{Returned: 4, Offices: []OfficeCount{tc.chair, tc.parts}}, e.Tally(ballots), name)
	}
}

// TestStations: the sheets of polling stations add up to one that the count accepts.
func TestStations(t *testing.T) {
	t.Parallel()
	centre := CountSheet{
		SignedIn: 1000,
		Issued:   1000,
		Returned: 990,
		Offices: []OfficeCount{
			office(Chair, "P", 600, "Q", 300),
			{Office: Member, Void: 5, Blank: 1, Votes: []Votes{{Name: "A", For: 500, Against: 10, Abstain: 3}}},
		},
	}
	box := CountSheet{
		SignedIn: 300,
		Issued:   300,
		Returned: 300,
		Offices: []OfficeCount{
			{
				Office: Member,
				Void:   2,
				Blank:  2,
				Votes:  []Votes{{Name: "B", For: 7}, {Name: "A", For: 100, Against: 1, Abstain: 1}},
			},
			office(Chair, "Q", 250),
		},
	}
	require.Equal(t, CountSheet{
		SignedIn: 1300,
		Issued:   1300,
		Returned: 1290,
		Offices: []OfficeCount{
			office(Chair, "P", 600, "Q", 550),
			{
				Office: Member,
				Void:   7,
				Blank:  3,
				Votes:  []Votes{{Name: "A", For: 600, Against: 11, Abstain: 4}, {Name: "B", For: 7}},
			},
		},
	}, centre.Plus(box))
	require.Equal(t, int64(500), centre.Offices[1].Votes[0].For, "the sheet of a station stays as it was")
	require.Equal(t, centre, CountSheet{}.Plus(centre))

	require.Empty(t, CheckMobileBox(box, 300))
	void := CheckMobileBox(box, 299)
	require.Equal(t, []string{CodeSheetReturned}, codes(void))
	require.True(t, void[0].Voids)
}

func TestEverybodyWhoSignsInMayTakeOneBallot(t *testing.T) {
	t.Parallel()
	s := sheet(1500, 1500, office(Chair, "P", 1000))
	s.SignedIn = 1500
	require.Empty(t, committee(t, s).Check(s))
	s.SignedIn = 1499
	require.Equal(t, []string{CodeSheetIssued}, codes(committee(t, s).Check(s)))
}
