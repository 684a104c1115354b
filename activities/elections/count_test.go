package elections

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// polling is one election in memory: its store, and the list of candidates that its form would give.
type polling struct {
	count.Store // the methods of corrections, which these tests do not call
	t           *testing.T
	list        rules.Election
	stations    []elections.Station
	ballots     []count.Ballot
	sheets      map[[2]int][]count.Sheet // by ballot and round
}

func (p *polling) Elect([]byte, map[string]int64) (rules.Election, []elections.Station, error) {
	return p.list, p.stations, nil
}

func (p *polling) ElectionBallots(context.Context, string) ([]count.Ballot, error) {
	return slices.Clone(p.ballots), nil
}

func (p *polling) CountSheets(_ context.Context, _ string, n int) ([]count.Sheet, error) {
	return p.sheets[[2]int{n, p.ballots[n-1].Round}], nil
}

func (p *polling) OpenBallot(_ context.Context, _ string, b count.Ballot) error {
	p.ballots = append(p.ballots, b)
	return nil
}

func (p *polling) CancelBallot(context.Context, string, int) (bool, error) {
	panic("no test cancels a ballot")
}

func (p *polling) EnterCount(context.Context, string, int, string, count.Entry) (count.Sheet, error) {
	panic("sheets are entered by the test")
}

func (p *polling) AddIncident(
	_ context.Context, _ string, n int, i elections.Incident, stations []elections.Station,
) error {
	p.ballots[n-1].AddIncident(i, stations)
	return nil
}

func (p *polling) SettleBallot(_ context.Context, _ string, n int, r *count.Result) error {
	p.ballots[n-1].Result = r
	return nil
}

func (p *polling) ReopenSheets(_ context.Context, _ string, n, round int) error {
	p.ballots[n-1].Round = round + 1
	return nil
}

func election(t *testing.T, mode rules.ElectionMode, voters, seats int64, candidates ...string) rules.Election {
	t.Helper()
	pack, err := rules.Load("local.xw.election")
	require.NoError(t, err)
	rule, err := rules.NewElectionRule(pack.Values())
	require.NoError(t, err)
	return rules.Election{
		Mode:     mode,
		Voters:   voters,
		Rule:     rule,
		Women:    candidates[:1],
		Contests: []rules.Contest{{Office: rules.Member, Seats: seats, Candidates: candidates}},
	}
}

func code(t *testing.T, err error) string {
	t.Helper()
	var refusal *procedure.Error
	require.ErrorAs(t, err, &refusal)
	return refusal.Code
}

// newPolling has 1,000 voters elect a chair, a vice-chair and three members. 委戊 is the only woman who stands.
func newPolling(t *testing.T, stations ...string) *polling {
	e := election(t, rules.AllVoters, 1000, 3, "委戊", "委甲", "委乙", "委丙", "委丁")
	e.Contests = append([]rules.Contest{
		{Office: rules.Chair, Seats: 1, Candidates: []string{"主甲", "主乙"}},
		{Office: rules.ViceChair, Seats: 1, Candidates: []string{"副甲", "副乙"}},
	}, e.Contests...)
	p := &polling{t: t, list: e, sheets: map[[2]int][]count.Sheet{}}
	for _, name := range stations {
		p.stations = append(p.stations, elections.Station{Name: name})
	}
	p.open(count.First)
	return p
}

func (p *polling) acts() *Counts {
	return &Counts{
		Store:  p,
		Now:    func() time.Time { return time.Time{} },
		Filed:  func(context.Context, string) (*procedure.Filed, error) { return &procedure.Filed{}, nil },
		Hooks:  map[procedure.Kind]elections.Hooks{"": {Elect: p.Elect}},
		Voters: func(context.Context, string) (int64, error) { return 0, nil },
	}
}

func (p *polling) last() count.Ballot { return p.ballots[len(p.ballots)-1] }

func (p *polling) open(kind count.Kind) []rules.Contest {
	p.t.Helper()
	require.NoError(p.t, p.acts().OpenBallot(p.t.Context(), count.Opening{N: len(p.ballots) + 1, Kind: kind}))
	return p.last().Contests()
}

func (p *polling) enter(station string, issued, returned int64, women []string, offices ...rules.OfficeCount) {
	p.t.Helper()
	b, e := p.last(), count.Entry{
		Count: rules.CountSheet{Issued: issued, Returned: returned, Offices: offices},
		Women: women,
	}
	require.NoError(p.t, b.Check(station, e.Count))
	key := [2]int{b.N, b.Round}
	p.sheets[key] = append(p.sheets[key], count.Sheet{Station: station, First: &e, Second: &e})
}

func (p *polling) count() count.Judged {
	p.t.Helper()
	j, err := p.acts().CountBallot(p.t.Context(), count.Opening{N: len(p.ballots)})
	require.NoError(p.t, err)
	return j
}

func (p *polling) seated() (names []string) {
	for _, s := range p.last().Result.Result.Seated {
		names = append(names, s.Name)
	}
	return names
}

// got takes pairs of a name and its votes.
func got(office rules.Office, pairs ...any) rules.OfficeCount {
	o := rules.OfficeCount{Office: office}
	for pair := range slices.Chunk(pairs, 2) {
		o.Votes = append(o.Votes, rules.Votes{Name: pair[0].(string), For: int64(pair[1].(int))})
	}
	return o
}

// withHeads adds clear winners of the two higher offices to the votes for members.
func withHeads(winner int, members ...any) []rules.OfficeCount {
	return []rules.OfficeCount{
		got(rules.Chair, "主甲", winner, "主乙", 10),
		got(rules.ViceChair, "副甲", winner, "副乙", 10),
		got(rules.Member, members...),
	}
}

func TestSheetsThatAreImpossibleTogetherAreEnteredAgain(t *testing.T) {
	t.Parallel()
	p := newPolling(t, "一站", "二站")
	both := func(issued int64) {
		for _, s := range p.stations {
			p.enter(s.Name, issued, 450, nil, withHeads(300, "委甲", 400, "委乙", 400, "委戊", 400)...)
		}
	}
	both(600)
	require.Contains(t, p.count().Why, "发出选票 1,200 张")
	require.Equal(t, count.CodeSheets, code(t, count.Ready(t.Context(), p, "")), "the sheets are open again")
	both(460)
	require.Equal(t, rules.NextCompleted, p.count().Next)
	require.Equal(t, 1, p.last().Round)
}

func TestOnlySomeStationsCountSignatures(t *testing.T) {
	t.Parallel()
	p := newPolling(t, "一站", "二站")
	for _, s := range p.stations {
		p.enter(s.Name, 450, 450, nil, withHeads(300, "委甲", 400, "委乙", 400, "委戊", 400)...)
	}
	p.sheets[[2]int{1, 0}][0].First.Count.SignedIn = 450
	require.Equal(t, rules.NextCompleted, p.count().Next)
}

func TestAStationThatReturnsMoreThanItIssuedIsPointedOut(t *testing.T) {
	t.Parallel()
	p := newPolling(t, "一站", "二站")
	p.enter("一站", 100, 115, nil, withHeads(90, "委甲", 90)...)
	p.enter("二站", 700, 680, nil, withHeads(500, "委甲", 500)...)
	j := p.count()
	require.Equal(t, rules.ElectionValid, j.State)
	require.Contains(t, j.ForWitness(), "有 1 个投票站收回的选票多于发出的")
	require.Equal(t, []string{"一站"}, p.last().Result.Excess)
}

func TestARevoteRemembersAWomanWhoWasWrittenIn(t *testing.T) {
	t.Parallel()
	p := newPolling(t, "一站")
	p.enter("一站", 850, 850, []string{"另选女"}, withHeads(600, "委甲", 600, "委乙", 450, "委丙", 450, "另选女", 500)...)
	require.Equal(t, rules.NextRevote, p.count().Next)
	p.open(count.Tied)
	p.enter("一站", 600, 600, nil, got(rules.Member, "委 乙", 320)) // 委丙 has no line
	require.Equal(t, rules.NextCompleted, p.count().Next)
	require.Equal(t, []string{"主甲", "副甲", "委甲", "另选女", "委乙"}, p.seated())
}

// Two relatives had equal votes and were voted on again. Once the winner's election is void, the other
// needs no re-vote.
func TestARulingMakesARevoteUnnecessary(t *testing.T) {
	t.Parallel()
	p := newPolling(t, "一站")
	p.ballots[0].Election.Relatives = [][2]string{{"委甲", "委乙"}}
	p.enter("一站", 850, 850, nil, withHeads(600, "委甲", 600, "委乙", 600, "委戊", 500)...)
	require.Equal(t, rules.NextRevote, p.count().Next)
	p.open(count.Tied)
	p.enter("一站", 600, 600, nil, got(rules.Member, "委甲", 320, "委乙", 200))
	p.count()
	require.Equal(t, []string{"主甲", "副甲", "委甲", "委戊"}, p.seated())
	p.list.Barred = []string{"委 甲"}
	require.Empty(t, p.count().Why)
	require.Equal(t, []string{"主甲", "副甲", "委乙", "委戊"}, p.seated())
}

func TestThinSecondBallotsLeaveTheFirstStanding(t *testing.T) {
	t.Parallel()
	p := newPolling(t, "一站")
	p.enter("一站", 850, 850, nil, withHeads(600, "委甲", 700, "委乙", 400, "委丙", 300, "委丁", 100, "委戊", 600)...)
	require.Equal(t, rules.NextSecond, p.count().Next)
	open := []rules.Contest{{Office: rules.Member, Seats: 1, Candidates: []string{"委乙", "委丙", "委丁"}}}
	require.Equal(t, open, p.last().Result.Open)

	for _, kind := range []count.Kind{count.Second, count.Again} {
		require.Equal(t, open, p.open(kind))
		p.enter("一站", 400, 400, nil, got(rules.Member, "委乙", 250))
		require.Contains(t, p.count().Text(), "已有的 4 名成员不受影响")
		require.Contains(t, p.last().Result.Result.String(), "已当选的主甲、副甲、委甲、委戊不受影响")
	}

	p.list.Withdrawn = []string{"委丁"}
	open[0].Candidates = open[0].Candidates[:2]
	require.Equal(t, open, p.open(count.First), "on the new election day")
	p.enter("一站", 600, 600, nil, got(rules.Member, "委乙", 250))
	require.Equal(t, rules.NextCompleted, p.count().Next)
	require.ElementsMatch(t, []string{"主甲", "副甲", "委甲", "委戊", "委乙"}, p.seated())
}

func TestAThinFirstBallotIsRepeatedWhole(t *testing.T) {
	t.Parallel()
	p := newPolling(t, "一站")
	p.enter("一站", 400, 400, nil, withHeads(300, "委甲", 300)...)
	require.Contains(t, p.count().Text(), "选举不成立")
	require.Len(t, p.open(count.First), 3)
}

func TestASecondBallotTakesNewNominees(t *testing.T) {
	t.Parallel()
	p := newPolling(t, "一站")
	p.list.Barred = []string{"主甲"}
	p.enter("一站", 850, 850, nil, withHeads(600, "委甲", 700, "委乙", 600, "委戊", 600)...)
	require.Equal(t, rules.NextSecond, p.count().Next)
	require.Equal(t, []string{"主乙"}, p.last().Result.Open[0].Candidates)
	p.list.Contests = slices.Clone(p.list.Contests)
	p.list.Contests[0].Candidates = []string{"主甲", "主乙", "主丙"}
	require.Equal(
		t,
		[]rules.Contest{{Office: rules.Chair, Seats: 1, Candidates: []string{"主乙", "主丙"}}},
		p.open(count.Second),
	)
}

func TestSpellingsOfOneNameAreOnePerson(t *testing.T) {
	t.Parallel()
	p := newPolling(t, "一站", "二站")
	p.enter("一站", 400, 400, []string{"委　甲"}, withHeads(300, "委甲", 280, "委 甲", 20, "委戊", 300, "张三", 200)...)
	p.enter("二站", 200, 200, nil, withHeads(150, "委　甲", 1, "委戊", 100, "张 三", 101)...)
	require.Equal(t, rules.NextCompleted, p.count().Next, "301 of 600 are needed")
	require.Equal(t, []string{"主甲", "副甲", "委戊", "委甲", "张三"}, p.seated())
	require.Equal(t, []string{"委戊"}, p.last().Result.Women, "a sheet does not change the sex of a candidate")

	twice := rules.CountSheet{Issued: 100, Returned: 100, Offices: withHeads(50, "委甲", 90, "委 甲", 20)}
	require.Equal(t, rules.CodeSheetVotes, code(t, p.last().Check("一站", twice)), "110 votes on 100 ballots")
	one := count.Entry{Count: rules.CountSheet{Offices: withHeads(1, "张三", 5)}}
	other := count.Entry{Count: rules.CountSheet{Offices: withHeads(1, "张 三", 5)}}
	require.True(t, count.Sheet{First: &one, Second: &other}.Agreed())
}

func TestAWriteInWithTheNameOfTwoCandidatesIsAQuestion(t *testing.T) {
	t.Parallel()
	b := count.Ballot{
		Election: election(t, rules.AllVoters, 100, 1, "王芳（00001）", "王芳（00002）"),
		Stations: []elections.Station{{Name: "一站"}},
	}
	sheet := func(name string) rules.CountSheet {
		return rules.CountSheet{Issued: 80, Returned: 80, Offices: []rules.OfficeCount{got(rules.Member, name, 5)}}
	}
	require.Equal(t, count.CodeOthers, code(t, b.Check("一站", sheet("王芳"))))
	require.NoError(t, b.Check("一站", sheet("王芳(00002)")))
	require.NoError(t, b.Check("一站", sheet("王芳（5组）")))
}
