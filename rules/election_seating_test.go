package rules

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// committee is an election with one seat for each head and three for members, in a community of 2,400 voters.
func committee(t *testing.T, s CountSheet) Election {
	return ballot(t, AllVoters, 2400, map[Office]int64{Chair: 1, ViceChair: 1, WomanMember: 1, Member: 3}, s)
}

func count(t *testing.T, e Election, s CountSheet, revotes ...CountSheet) ElectionResult {
	t.Helper()
	r, err := e.Count(s, revotes...)
	require.NoError(t, err)
	return r
}

// TestWomensSecondBallot follows an election without a woman to the ballot among women and to its end.
func TestWomensSecondBallot(t *testing.T) {
	t.Parallel()
	s := sheet(1510, 1500, office(Chair, "P", 1000, "Q", 400), office(ViceChair, "R", 700, "T", 600),
		office(Member, "A", 1000, "B", 700, "C", 690, "E", 650, "F", 600, "G", 600))
	e := committee(t, s)
	e.Women = []string{"E", "F", "G"}
	r := count(t, e, s)
	require.Equal(t, map[Office][]string{Chair: {"P"}, ViceChair: {}, Member: {"A"}}, elected(r))
	require.Equal(t, int64(2), r.Offices[2].Open)
	require.Equal(t, int64(1), r.Offices[2].ForWomen)

	second, ok := e.SecondBallot(r)
	require.True(t, ok)
	require.Equal(t, []Contest{
		{Office: ViceChair, Seats: 1, Candidates: []string{"R", "T"}},
		// As many more than the seats as on the first ballot: three.
		{Office: WomanMember, Seats: 1, Candidates: []string{"E", "F", "G"}},
		{Office: Member, Seats: 1, Candidates: []string{"B", "C"}},
	}, second.Contests)
	require.Equal(t, []Seated{{Name: "P", Office: Chair}, {Name: "A", Office: Member}}, second.Seated)

	s2 := sheet(
		1400,
		1400,
		office(ViceChair, "R", 466, "T", 400),
		office(WomanMember, "E", 600, "F", 500, "B", 10),
		office(Member, "B", 700, "C", 500),
	)
	r = count(t, second, s2)
	require.Equal(t, map[Office][]string{
		ViceChair:   {},
		WomanMember: {"E"},
		Member:      {"B"},
	}, elected(r), "466 of 1,400 are less than a third")
	require.Equal(t, NextSecond, r.Next, "four members are too few")
	require.Len(t, r.Seated, 4)

	s2.Offices[0].Votes[0].For = 467
	r = count(t, second, s2)
	require.Equal(t, NextCompleted, r.Next)
	require.Len(t, r.Seated, 5)
}

// TestWomanFirst covers the seat for a woman where votes are equal.
func TestWomanFirst(t *testing.T) {
	t.Parallel()
	heads := []OfficeCount{office(Chair, "P", 1000), office(ViceChair, "R", 1000)}
	for name, test := range map[string]struct {
		members []any
		women   []string
		elected []string
		revote  []string
	}{
		"she has as many votes as a man at the cut": {
			members: []any{"A", 1000, "B", 900, "C", 800, "E", 800},
			women:   []string{"E"},
			elected: []string{"E", "A", "B"},
			revote:  nil,
		},
		"two women compete for her seat": {
			members: []any{"A", 1000, "B", 950, "C", 900, "E", 760, "F", 760},
			women:   []string{"E", "F"},
			elected: []string{"A", "B"},
			revote:  []string{"E", "F"},
		},
		"two women and no men at the cut": {
			members: []any{"A", 1000, "B", 950, "E", 760, "F", 760},
			women:   []string{"E", "F"},
			elected: []string{"A", "B"},
			revote:  []string{"E", "F"},
		},
		"two women and a man for two seats": {
			members: []any{"A", 1000, "B", 760, "E", 760, "F", 760},
			women:   []string{"E", "F"},
			elected: []string{"A"},
			revote:  []string{"B", "E", "F"},
		},
		"the seats that are left are tied": {
			members: []any{"A", 1000, "B", 900, "C", 900, "E", 760},
			women:   []string{"E"},
			elected: []string{"E", "A"},
			revote:  []string{"B", "C"},
		},
		"both women get in anyway": {
			members: []any{"A", 900, "E", 800, "F", 800, "B", 700},
			women:   []string{"E", "F"},
			elected: []string{"A", "E", "F"},
			revote:  nil,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := sheet(1510, 1500, append(heads[:2:2], office(Member, test.members...))...)
			e := committee(t, s)
			e.Women = test.women
			r := count(t, e, s)
			require.Equal(t, test.elected, elected(r)[Member])
			if test.revote == nil {
				require.Nil(t, r.Revote)
				return
			}
			require.Equal(t, test.revote, r.Revote.Names)
		})
	}
}

// TestRelatives: the higher office stays, then more votes; with equal votes they vote again.
func TestRelatives(t *testing.T) {
	t.Parallel()
	s := sheet(
		1510,
		1500,
		office(Chair, "P", 1000),
		office(ViceChair, "R", 900),
		office(Member, "A", 1000, "B", 900, "C", 900, "D", 800),
	)
	e := committee(t, s)
	e.Women = []string{"P"}

	e.Relatives = [][2]string{{"B", "A"}}
	r := count(t, e, s)
	require.Equal(t, []string{"A", "C"}, elected(r)[Member], "A has more votes, and D does not move up")
	require.Equal(t, []string{"B"}, r.Offices[2].GaveWay)
	second, _ := e.SecondBallot(r)
	require.Equal(t, []Contest{{Office: Member, Seats: 1, Candidates: []string{"D"}}}, second.Contests, "B cannot win")

	e.Relatives = [][2]string{{"B", "C"}}
	r = count(t, e, s)
	require.Equal(t, Revote{Office: Member, Seats: 1, Names: []string{"B", "C"}}, *r.Revote)
	require.Equal(t, []string{"A"}, elected(r)[Member])
	r = count(t, e, s, sheet(1400, 1300, office(Member, "C", 700, "B", 600)))
	require.Equal(t, []string{"A", "C"}, elected(r)[Member])

	e.Relatives = [][2]string{{"P", "R"}, {"R", "A"}}
	r = count(t, e, s)
	require.Equal(t, map[Office][]string{
		Chair:     {"P"},
		ViceChair: {},
		Member:    {"A", "B", "C"},
	}, elected(r), "who gave way is in nobody's way")
}

// TestHigherOfficeFirst: while the chair is tied, no lower office is settled; who wins it leaves the lower ones.
func TestHigherOfficeFirst(t *testing.T) {
	t.Parallel()
	s := sheet(1510, 1500, office(Chair, "P", 750, "Q", 750), office(Member, "Q", 1000, "A", 900, "B", 800, "C", 760))
	e := committee(t, s)
	e.Women = []string{"A"}
	r := count(t, e, s)
	require.Empty(t, elected(r)[Chair], "half is not a majority")

	s = sheet(1510, 1501, office(Chair, "P", 700, "Q", 801), office(Member, "Q", 1000, "A", 900, "B", 800, "C", 760))
	r = count(t, e, s)
	require.Equal(t, map[Office][]string{Chair: {"Q"}, Member: {"A", "B", "C"}}, elected(r), "nobody has two seats")

	e = ballot(t, AllVoters, 2400, map[Office]int64{ViceChair: 1, Member: 3}, s)
	e.Contests[0] = Contest{Office: ViceChair, Seats: 2}
	e.Women = []string{"A"}
	s.Offices[0] = office(ViceChair, "P", 800, "Q", 800, "R", 800)
	r = count(t, e, s)
	require.Equal(t, Revote{Office: ViceChair, Seats: 2, Names: []string{"P", "Q", "R"}}, *r.Revote)
	require.Equal(t, map[Office][]string{ViceChair: {}, Member: {}}, elected(r))
	require.False(t, r.Offices[1].Settled)
	r = count(t, e, s, sheet(1400, 1400, office(ViceChair, "P", 900, "Q", 800, "R", 700)))
	require.Equal(t, map[Office][]string{ViceChair: {"P", "Q"}, Member: {"A", "B", "C"}}, elected(r))
}

func TestWriteIns(t *testing.T) {
	t.Parallel()
	s := sheet(1510, 1500, office(Chair, "P", 1000, "Q", 300), office(Member, "A", 1000, "B", 900, "C", 800, "D", 700))
	e := committee(t, s)
	e.Women = []string{"P"}
	e.Contests[1].Candidates = []string{"A", "C", "D", "X"}
	r := count(t, e, s)
	require.Equal(t, []string{"A", "B", "C"}, elected(r)[Member])
	require.Equal(t, []string{"B"}, r.Offices[1].WriteIns, "reviewed before anybody announces it")

	e.Barred = []string{"B"} // did not pass the review
	r = count(t, e, s)
	require.Equal(t, []string{"A", "C"}, elected(r)[Member])
	require.Equal(t, []string{"B"}, r.Offices[1].GaveWay)
	second, ok := e.SecondBallot(r)
	require.True(t, ok)
	require.Equal(t, []string{"D"}, second.Contests[0].Candidates)
}

// TestByElection fills vacancies beside members who sit already.
func TestByElection(t *testing.T) {
	t.Parallel()
	sitting := []Seated{
		{Name: "V", Office: ViceChair, Sitting: true},
		{Name: "M", Office: Member, Sitting: true},
		{Name: "N", Office: Member, Sitting: true},
	}
	s := sheet(1300, 1300, office(Chair, "M", 700, "W", 500), office(Member, "X", 800, "Y", 700, "Z", 660))
	e := ballot(t, AllVoters, 2400, map[Office]int64{Chair: 1, Member: 2}, s)
	e.Seated = sitting

	e.Women = []string{"N"}
	r := count(t, e, s)
	require.Equal(t, map[Office][]string{Chair: {"M"}, Member: {"X", "Y"}}, elected(r))
	require.Equal(t, sitting[1:2], r.Left, "a member who becomes chair leaves a vacancy")
	require.Equal(t, NextCompleted, r.Next)

	e.Women = []string{"Z"}
	require.Equal(t, []string{"Z", "X"}, elected(count(t, e, s))[Member],
		"no woman sits: one of the vacant seats is hers")

	e.Women, e.Relatives = []string{"N"}, [][2]string{{"M", "N"}, {"X", "V"}}
	r = count(t, e, s)
	require.Equal(t, map[Office][]string{Chair: {}, Member: {"Y"}}, elected(r),
		"no relative takes the seat of a sitting member")
}

// TestSecondBallotCanTakeASeat: a relative elected to a higher office on the second ballot displaces a
// member of the first.
func TestSecondBallotCanTakeASeat(t *testing.T) {
	t.Parallel()
	s := sheet(1300, 1300, office(Chair, "P", 700, "Q", 500))
	e := ballot(t, AllVoters, 2400, map[Office]int64{Chair: 1}, s)
	e.Second = true
	e.Relatives = [][2]string{{"P", "A"}}
	e.Women = []string{"B"}

	e.Seated = []Seated{
		{Name: "V", Office: ViceChair},
		{Name: "A", Office: Member},
		{Name: "B", Office: Member},
		{Name: "C", Office: Member},
	}

	r := count(t, e, s)
	require.Equal(t, []string{"P"}, elected(r)[Chair])
	require.Equal(t, []Seated{{Name: "A", Office: Member}}, r.Left)
	require.Equal(t, NextSecond, r.Next)
	next, ok := e.SecondBallot(r)
	require.True(t, ok)
	require.Equal(t, []Contest{{Office: Member, Seats: 1}}, next.Contests)
	require.NotEmpty(t, next.Faults(), "nobody is left to stand: new nominations")
}

func TestResultText(t *testing.T) {
	t.Parallel()
	s := sheet(1510, 1500, office(Chair, "甲", 1000, "乙", 400), office(Member, "丙", 900, "丁", 800, "戊", 750))
	e := committee(t, s)
	e.Women, e.Relatives = []string{"戊"}, [][2]string{{"甲", "丁"}}
	require.Equal(t, "主任应选 1 人：甲当选。委员应选 3 人：丙当选，缺 2 人，其中至少 1 人为妇女。丁达到当选票数，因近亲属回避，不能任职。缺额另行选举。", count(t, e, s).String())
	require.Equal(t, "750/1,500，须超过 1/2，未达到", count(t, e, s).Offices[1].Tests[2].String())
	e.Relatives, e.Barred = nil, []string{"丁"}
	require.Contains(t, count(t, e, s).String(), "丁达到当选票数，因当选无效，不能任职。缺额")

	tied := sheet(1510, 1500, office(Member, "丙", 900, "丁", 800, "戊", 800, "己", 800))
	e = committee(t, tied)
	e.Women = []string{"丙"}
	require.Equal(t, "委员应选 3 人：丙当选，其余待重新投票后确定。委员：丁、戊、己得票相同，须重新投票，得票多的当选。", count(t, e, tied).String())

	last := sheet(1300, 1300, office(Chair, "甲", 400, "乙", 400))
	e = ballot(t, AllVoters, 2400, map[Office]int64{Chair: 1}, last)
	e.Second, e.Women = true, []string{"A"}
	for _, name := range []string{"A", "B", "C", "D", "E"} {
		e.Seated = append(e.Seated, Seated{Name: name, Office: Member})
	}
	require.Equal(t, "主任应选 1 人：无人当选，缺 1 人。当选人数已达到组成居民委员会所需人数，缺额可以暂缺。主任、副主任暂缺，由居民代表会议从当选的委员中推选一人主持工作。",
		count(t, e, last).String())
	e.Seated[0].Office = ViceChair
	require.Contains(t, count(t, e, last).String(), "由副主任主持工作")
	e.Women = nil
	require.Equal(t, NextSecond, count(t, e, last).Next, "no seat stays vacant while no woman sits")
}

func TestKnownIneligibleTakesNoRank(t *testing.T) {
	t.Parallel()
	s := sheet(150, 150, office(Member, "甲", 55, "乙", 10, "戊", 80))
	e := ballot(t, AllVoters, 200, map[Office]int64{Member: 1}, s)
	e.Second = true
	e.Seated = []Seated{{Name: "主", Office: Chair}}
	e.Women = []string{"主"}
	e.Barred = []string{"戊"}
	require.Empty(t, count(t, e, s).Offices[0].Elected, "a ruling after the ballot leaves the seat open")
	e.BarredBefore = e.Barred
	require.Equal(t, "委员应选 1 人：甲当选。戊达到当选票数，因当选无效，不能任职。", count(t, e, s).String())
	e.Barred = nil
	e.BarredBefore = nil
	e.Relatives = [][2]string{{"主", "戊"}}
	require.Equal(t, "委员应选 1 人：甲当选。戊达到当选票数，因近亲属回避，不能任职。", count(t, e, s).String())
}

func TestASeparateSeatForAWomanTakesNoManAndNoOtherSeat(t *testing.T) {
	t.Parallel()
	s := sheet(1500, 1500, office(WomanMember, "X", 800, "E", 400, "F", 300),
		office(Member, "A", 1000, "B", 900, "C", 800))
	e := committee(t, s)
	e.Women = []string{"E", "F"}
	require.Equal(t, map[Office][]string{WomanMember: {}, Member: {"A", "B", "C"}}, elected(count(t, e, s)))
	s.Offices[1].Votes[2].For = 700
	r := count(t, e, s)
	require.Equal(t, int64(1), r.Offices[0].ForWomen)
	require.Zero(t, r.Offices[1].ForWomen)
}

func TestAnAnnouncedWomanMeetsTheQuota(t *testing.T) {
	t.Parallel()
	s := sheet(1500, 1500, office(Member, "E", 1000, "A", 900, "B", 800))
	e := committee(t, s)
	e.Women, e.Announced = []string{"E"}, []Seated{{Name: "E", Office: Member}}
	require.Equal(t, []string{"E", "A", "B"}, elected(count(t, e, s))[Member])
}

func TestAWomanWhoLosesHerSeatNoLongerMeetsTheQuota(t *testing.T) {
	t.Parallel()
	s := sheet(1500, 1500, office(Member, "A", 1000, "B", 900, "C", 800))
	e := committee(t, s)
	e.Second, e.Seated = true, []Seated{{Name: "E", Office: Chair}}
	e.Women, e.Barred = []string{"E"}, []string{"E"}
	require.Equal(t, []string{"A", "B"}, elected(count(t, e, s))[Member])
}

func TestBeforeARevoteOnlyCertainWinnersAreElected(t *testing.T) {
	t.Parallel()
	s := sheet(1500, 1500, office(Member, "A", 1000, "B", 900, "C", 800, "D", 800))
	for name, change := range map[string]func(*Election){
		"B is barred":                 func(e *Election) { e.Barred = []string{"B"} },
		"B has a relative in the tie": func(e *Election) { e.Relatives = [][2]string{{"B", "C"}} },
	} {
		e := committee(t, s)
		e.Women = []string{"A"}
		change(&e)
		require.Equal(t, []string{"A"}, elected(count(t, e, s))[Member], name)
	}
}

func TestAnOfficeIsUnsettledWhileRelativesAreTied(t *testing.T) {
	t.Parallel()
	s := sheet(1500, 1500, office(Member, "A", 900, "B", 900, "C", 800))
	e := committee(t, s)
	e.Women, e.Relatives = []string{"C"}, [][2]string{{"A", "B"}}
	tiedAgain := sheet(1400, 1400, office(Member, "A", 700, "B", 700))
	for _, r := range []ElectionResult{count(t, e, s), count(t, e, s, tiedAgain)} {
		require.False(t, r.Offices[0].Settled)
		require.Zero(t, r.Offices[0].ForWomen)
	}
}

func TestASittingMembersRelativeTakesNoRankInASecondBallot(t *testing.T) {
	t.Parallel()
	s := sheet(1500, 1500, office(Chair, "P", 800, "Q", 600))
	e := committee(t, s)
	e.Second, e.Seated = true, []Seated{{Name: "M", Office: Member, Sitting: true}}
	e.Relatives = [][2]string{{"P", "M"}}
	require.Equal(t, []string{"Q"}, elected(count(t, e, s))[Chair])
}

func TestTheSeatOfAPromotedSittingMemberGetsNoSecondBallot(t *testing.T) {
	t.Parallel()
	s := sheet(1500, 1500, office(Chair, "M", 800, "Q", 600))
	e := committee(t, s)
	e.Seated = []Seated{{Name: "M", Office: Member, Sitting: true}}
	_, isDue := e.SecondBallot(count(t, e, s))
	require.False(t, isDue)
}

// fourForThree returns the election of three members from four candidates with a majority, of whom A is a woman.
func fourForThree(t *testing.T, members OfficeCount) (Election, CountSheet) {
	s := sheet(1500, 1500, members)
	e := committee(t, s)
	e.Women = []string{"A"}
	return e, s
}

func TestWhoWasAnnouncedKeepsTheSeatInALaterCount(t *testing.T) {
	t.Parallel()
	e, s := fourForThree(t, office(Member, "A", 1000, "B", 900, "C", 850, "D", 800))
	e.Announced = []Seated{{Name: "D", Office: Member}}
	require.ElementsMatch(t, []string{"A", "B", "D"}, elected(count(t, e, s))[Member])
}

func TestTheOrderOfASheetDoesNotDecideATie(t *testing.T) {
	t.Parallel()
	e, s := fourForThree(t, office(Member, "C", 800, "D", 800, "A", 1000, "B", 900))
	revote := sheet(1500, 1500, office(Member, "C", 500, "D", 700))
	require.ElementsMatch(t, []string{"A", "B", "D"}, elected(count(t, e, s, revote))[Member])

	e.Retired, e.Rule.RetiredKeepPlace = []string{"D"}, true
	require.ElementsMatch(t, []string{"A", "B", "C"}, elected(count(t, e, s))[Member], "who has retired ends the tie")
}

func TestAWrongRevoteIsReportedBeforeASurplusOne(t *testing.T) {
	t.Parallel()
	e, s := fourForThree(t, office(Member, "A", 1000, "B", 900, "C", 800, "D", 800))
	wrong := sheet(1500, 1500, office(Member, "B", 100, "C", 500, "D", 700))

	_, err := e.Count(s, wrong, wrong)
	require.ErrorContains(t, err, "重新投票仅在上述人员中进行")
}

func TestAByElectionUnseatsNoSittingMember(t *testing.T) {
	t.Parallel()
	s := sheet(1500, 1500, office(Chair, "P", 1000, "Q", 400))
	e := committee(t, s)
	sitting := Seated{Name: "A", Office: Member, Sitting: true}
	e.Seated, e.Barred = []Seated{sitting}, []string{"A"}
	require.Contains(t, count(t, e, s).Seated, sitting)
}

func TestASecondBallotListsItsRunnersUpByTheirVotes(t *testing.T) {
	t.Parallel()
	s := sheet(1500, 1500, office(Member, "F", 590, "E", 650, "C", 690, "B", 700, "A", 1000))
	e := committee(t, s)
	e.Women = []string{"E", "F"}
	e.Runners = []Runners{{Office: Chair}} // of an earlier ballot

	second, isDue := e.SecondBallot(count(t, e, s))
	require.True(t, isDue)
	// Each contest has one seat, and two more candidates as on the first ballot.
	require.Equal(t, []Runners{
		{Office: WomanMember, Wanted: 3, Votes: votes("E", 650, "F", 590)},
		{Office: Member, Wanted: 3, Votes: votes("B", 700, "C", 690)},
	}, second.Runners)
}

func TestRefillingABallotLeavesTheOriginalAndAddsNoContest(t *testing.T) {
	t.Parallel()
	second := Election{
		Contests: []Contest{{Office: Member, Seats: 1, Candidates: []string{"B", "C"}}},
		Runners: []Runners{
			{Office: Chair, Wanted: 2, Votes: votes("P", 700, "Q", 600)},
			{Office: Member, Wanted: 2, Votes: votes("B", 700, "C", 690, "D", 600)},
		},
	}

	refilled := second.Refill(Election{Withdrawn: []string{"B"}})
	require.Equal(t, []Contest{{Office: Member, Seats: 1, Candidates: []string{"C", "D"}}}, refilled.Contests)
	require.Equal(t, []string{"B", "C"}, second.Contests[0].Candidates)
}

func TestASecondBallotNeedsAThirdOfTheBallotsCast(t *testing.T) {
	t.Parallel()
	s := sheet(1530, 1500, office(Chair, "P", 500, "Q", 400))
	e := committee(t, s)
	e.Second, e.Rule.Basis = true, ByIssued
	require.Equal(t, []string{"P"}, elected(count(t, e, s))[Chair], "the 30 ballots that were not cast do not count")
}
