package election

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

func (c *testCase) papers() elections.Record {
	r, err := Hooks(c).Record(c.form, c.events)
	require.NoError(c.t, err)
	return r
}

func TestPapers_WaitForTheStepThatFixesTheirContent(t *testing.T) {
	t.Parallel()
	c := newCase(t)
	r := c.papers()
	assert.True(t, r.Seats.Known())
	assert.Equal(t, list("登记被提名人后 公布正式候选人后 公布投票时间和地点后 街道备案后"),
		[]string{r.Nominated.WaitsFor, r.Coming.WaitsFor, r.Arranged.WaitsFor, r.Filed.WaitsFor})
	r = c.listedWithReserves().papers()
	assert.Equal(t, int64(7), r.Term)
	assert.Equal(t, 10, len(r.People))
	assert.Equal(t, []rules.Office{rules.Chair}, r.Preselected)
	assert.Equal(t, "2026-11-22", r.Coming.Day.String())
	assert.True(t, r.Arranged.Known())
	assert.True(t, c.open().papers().Counting)
	assert.Equal(t, "公布再次投票的日期后", c.count(850, shortOfAMember).papers().Coming.WaitsFor)
	assert.Equal(t, "2026-11-28", c.submit(Arrange, votingAgain(t, "2026-11-28")).papers().Coming.Day.String())
	c.enter(NewDay)
	assert.Equal(t, "另定选举日后", c.papers().Coming.WaitsFor)
	c.enter(Revetting)
	assert.Equal(t, "补充提名经街道审查后", c.papers().Coming.WaitsFor)

	c = newCase(t).listed()
	assert.True(t, c.papers().ProxyList.Known(), "the final list says that there are no proxies")
	assert.False(t, c.submit(MoveDay, moving(t, "2026-11-29")).papers().Arranged.Known())
	assert.Zero(t, newCase(t).listed().elect(nil).papers().Coming)
}

// statistics returns the reported figures once some stages are done, and so many voters are imported.
func (c *testCase) statistics(imported int64, stages ...procedure.Stage) string {
	done := map[string]calendar.Date{}
	for _, s := range stages {
		done[s.Name] = day(c.t, "2026-11-16")
	}

	rows, err := reportFigures(c.form, done, imported, 2)
	require.NoError(c.t, err)
	return strings.Join(slicex.Map(rows, func(r elections.Reported) string {
		return fmt.Sprint(r.Title, "=", r.Value)
	}), " ")
}

func TestStatistics_CountOnlyWhatIsSettled(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed()
	c.form = c.edited(func(f *Form) { f.Stations = append(f.Stations, Station{Name: "箱", Mobile: 1}) })

	assert.Contains(t, c.statistics(0, Final),
		"正式候选人（人）=8 其中妇女=1 其中党员（已登记的）=2 候选人见面会= 投票站（个）=2 流动票箱（个）=1 委托投票（人）=0 ")
	assert.Contains(t, c.statistics(0, Roll), "投票站（个）= ")
	assert.Contains(t, c.statistics(0, Roll), "选民名单公布=2026-11-16 名单人数=1000 ")
	assert.Contains(t, c.statistics(9, Roll), "名单人数=9 ")
}

func TestResultNotice_NamesEachFigureThatARecountHasChanged(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().elect(nil)
	assert.NotRegexp(t, "代替|现有成员|当选所需", c.notice(NoticeResult))
	winners, err := Intake(c).Winners(t.Context(), caseNumber)
	require.NoError(t, err)
	assert.Equal(t, "主甲（主任）、副甲（副主任）、委甲（委员）、委乙（委员）、委戊（委员）", winners)
	assert.False(t, c.state().wasRecounted(1, c.now))

	c.pass(Review, Recount)
	c.count(851, map[string]int64{"主甲": 200, "主乙": 600})
	c.expectNotice(NoticeResult, "选票已重新清点。本公告代替…\n发出选票：原为 850 张，现为 851 张\n收回选票：原为 850 张，现为 851 张\n"+
		"…主甲的主任得票：原为 600 票，现为 200 票\n…主甲：原公布当选，现不再当选：按更正后的计票单未当选\n主乙：原未当选，现当选主任\n")
	assert.NotContains(t, c.notice(NoticeResult), "委员得票：原为")
	assert.True(t, c.state().wasRecounted(1, c.now))
	assert.False(t, c.state().wasRecounted(1, c.now.Add(time.Second)))
	assert.False(t, c.state().wasRecounted(2, c.now))
}

func TestResultNotice_SaysWhyAWinnerHasLostTheSeat(t *testing.T) {
	t.Parallel()
	seated := rules.ElectionResult{Seated: []rules.Seated{{Name: "甲"}, {Name: "女"}}}
	of := func(o rules.OfficeResult) rules.ElectionResult {
		return rules.ElectionResult{Offices: []rules.OfficeResult{o}}
	}
	for _, tc := range []struct {
		now  elections.Tally
		want string
	}{
		{elections.Tally{Result: of(rules.OfficeResult{Retired: list("甲")})}, "已不是候选人"},
		{elections.Tally{Result: of(rules.OfficeResult{Related: list("甲")})}, "有近亲属当选，须回避"},
		{elections.Tally{Result: rules.ElectionResult{Left: seated.Seated}}, "有近亲属当选更高的职务"},
		{elections.Tally{Women: list("女"), Result: of(rules.OfficeResult{Retired: list("女")})}, "妇女名额"},
		{elections.Tally{Women: list("落"), Result: of(rules.OfficeResult{Retired: list("落")})}, "有误，撤销后"},
		{elections.Tally{Barred: list("男")}, "有误，撤销后"},
		{elections.Tally{Women: list("旧"), Barred: list("旧")}, "有误，撤销后"},
	} {
		assert.Contains(t,
			Form{}.explainLostSeat("甲", &elections.Tally{Result: seated, Barred: list("旧")},
				elections.Count{Tally: &tc.now}),
			tc.want,
		)
	}
}

func TestReopening_SaysWhyAndWhoLosesASeatWithALaterBallot(t *testing.T) {
	t.Parallel()
	corrected, ordered := Heading{}.ReopeningNotice(1, false, false), Heading{}.ReopeningNotice(2, true, true)
	assert.Equal(t, list("计票单更正公告 重新清点公告"), []string{corrected.Subject, ordered.Subject})
	assert.NotContains(t, corrected.Text, "封存")
	assert.True(t, hasWords(ordered.Text, "第 2 次投票的选票重新清点…暂时封存"))

	count := func(ballot int, winners string) elections.Count {
		seated := slicex.Map(list(winners), func(name string) rules.Seated { return rules.Seated{Name: name} })
		result := rules.ElectionResult{State: rules.ElectionValid, Seated: seated}
		return elections.Count{Counted: procedure.Counted{Ballot: ballot}, Tally: &elections.Tally{Result: result}}
	}
	s := elections.State{Counts: []elections.Count{count(1, "甲"), count(2, "甲 乙"), count(1, "甲 丙")}}
	assert.Empty(t, ReopeningBody(elections.NoticeReopened, s))
	s.Reopening.Reason = "抄错了"
	assert.Equal(t, "理由：抄错了", ReopeningBody(elections.NoticeReopened, s).String())
	assert.Equal(t, "因投票作废而不再当选的人员：乙", ReopeningBody(elections.NoticeSetAside, s).String())
	s.Counts = []elections.Count{count(1, "甲"), count(1, "丙")}
	assert.Empty(t, ReopeningBody(elections.NoticeSetAside, s))
}

func TestFurtherBallot_ItsNoticesSayWhatIsOpenAndWhyItsDayHasMoved(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().submit(Proxies, func(f *Form) { f.Proxies = []Proxy{{Voter: "赵一", Agent: "李明"}} })
	assert.Equal(t, "理由：已核实", c.submit(MoveDay, moving(t, "2026-11-23")).notice(NoticeNewDay))
	c.elect(map[string]int64{"委戊": 100})
	assert.NotContains(t, fmt.Sprint(c.check(Arrange, votingAgain(t, "2026-11-28")).Findings), "也无妇女")
	c.submit(Arrange, votingAgain(t, "2026-11-28")).submit(MoveNext, votingAgain(t, "2026-11-29"))
	c.expectNotice(NoticeAgain, "改期理由：已核实…委员（妇女名额）（应选 1 人）：委戊\n现有成员中无妇女…已公布的委托仍然有效")
	c.pass(NewDay, procedure.Submit)
	assert.Equal(t, "已当选人员不受影响，本次仅选举缺额。\n委员（妇女名额）（应选 1 人）：委戊", c.notice(NoticeNewDay))
}

func TestPapers_DescribeANomineeInWords(t *testing.T) {
	t.Parallel()
	p := Person{
		Name:       "甲",
		No:         "7",
		Sex:        female,
		Party:      "none",
		Born:       "1978-05",
		By:         ByVoters,
		Signed:     1,
		Nominators: list("乙 丙"),
	}
	assert.Equal(t, elections.Person{
		Name:       "甲",
		No:         "00007",
		Sex:        "女",
		Party:      "none",
		Born:       "1978年5月",
		Nominator:  "选民联合",
		Signed:     2,
		Nominators: list("乙 丙"),
	}, p.forDocuments())

	p.By = ByParty
	assert.Zero(t, p.forDocuments().Signed)
}
