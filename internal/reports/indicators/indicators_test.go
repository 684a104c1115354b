package indicators

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestDefault(t *testing.T) {
	t.Parallel()
	scorecard := Default("XW")
	checked, err := scorecard.Normalize(nil)
	require.NoError(t, err)
	require.Equal(t, scorecard, checked)
	var sum Sum
	for _, system := range scorecard.Systems {
		for _, one := range system.Indicators {
			sum.Add(one, Score{})
		}
	}
	require.Equal(t, Sum{Weight: 100, Without: 16}, sum)
	one, _ := scorecard.Find("报事解决率")
	require.EqualValues(t, "xw-report", one.Source.Kind)
}

func TestScore(t *testing.T) {
	t.Parallel()
	of := func(way Way, target int, each bool) Indicator {
		return Indicator{Source: Source{Way: way}, Target: target, Each: each, Weight: 10}
	}
	for name, c := range map[string]struct {
		of                  Indicator
		tally               Tally
		months, communities int
		target, tenths      int
	}{
		"a share, from its fraction": {of(Timely, 90, false), Tally{2, 3}, 3, 5, 90, 74},
		"just short is not full":     {of(Answers, 90, false), Tally{8999, 10000}, 12, 1, 90, 99},
		"nothing beyond the target":  {of(States, 80, false), Tally{9, 10}, 12, 1, 80, 100},
		"a quarter of a street":      {of(Cases, 4, true), Tally{2, 4}, 3, 5, 5, 40},
		"a month asks for a whole":   {of(Cases, 1, false), Tally{1, 1}, 1, 5, 1, 100},
		"rows are not by the month":  {of(Rows, 3, true), Tally{3, 3}, 1, 2, 6, 50},
	} {
		s := c.of.Score(c.tally, Period{Months: c.months}, c.communities)
		require.Equal(t, [2]int{c.target, c.tenths}, [2]int{s.Target, s.Tenths}, name)
	}

	var sum Sum
	one := of(Timely, 90, false)
	for _, tally := range []Tally{{0, 0}, {0, 5}, {5, 5}} {
		sum.Add(one, one.Score(tally, Period{Months: 12}, 1))
	}
	require.Equal(t, Sum{Tenths: 100, Of: 20, Weight: 30, Without: 1}, sum, "a share of nothing is no data")
	for _, way := range []Way{Cases, Rows} {
		var none Sum
		none.Add(of(way, 4, true), of(way, 4, true).Score(Tally{}, Period{Months: 12}, 1))
		require.Equal(t, Sum{Of: 10, Weight: 10}, none, "a count of none is 0")
	}
}

func TestAUnitWithoutCommunitiesIsNotScoredAgainstATargetPerCommunity(t *testing.T) {
	t.Parallel()
	score := func(way Way, each bool) Score {
		one := Indicator{Source: Source{Way: way}, Target: 3, Each: each, Weight: 10}
		return one.Score(Tally{1, 1}, Period{Months: 12}, 0)
	}
	for _, way := range []Way{Cases, Rows} {
		require.False(t, score(way, true).Counted)
		require.Zero(t, score(way, true).Tenths)
		require.Equal(t, 33, score(way, false).Tenths)
	}
	require.True(t, score(Timely, true).Counted, "a share has no target per community")
}

func TestReadPeriod(t *testing.T) {
	t.Parallel()
	today := calendar.Date{Year: 2026, Month: 9, Day: 21}
	for asked, want := range map[[2]string]string{
		{"", ""}:               "2026-01-01 2026-12-31",
		{"2027-03", "2028-02"}: "2027-03-01 2028-02-29",
		{"2026-09", "2026-09"}: "2026-09-01 2026-09-30",
	} {
		p, err := ReadPeriod(asked[0], asked[1], today)
		require.NoError(t, err)
		require.Equal(t, want, p.First.String()+" "+p.Last().String())
	}

	for _, asked := range [][2]string{
		{"2026-01", ""},
		{"2026-02", "2026-01"},
		{"2026-01", "2027-01"},
		{"2026-13", "2026-13"},
	} {
		_, err := ReadPeriod(asked[0], asked[1], today)
		require.Error(t, err, asked)
	}
}

var catalog = []procedure.Procedure{{
	Kind: "xw-report",
	Name: "报事",
	Stages: []procedure.Stage{{
		Name:  "callback",
		Title: "回访",
		Options: []procedure.Option{
			{Answer: "satisfied", Label: "满意"},
			{Answer: "explained", Label: "已解释"},
			{Answer: "unreached", Label: "已核实"},
		},
	}},
}}

func TestChecked(t *testing.T) {
	t.Parallel()
	first := func(s *Scorecard) *Indicator { return &s.Systems[0].Indicators[0] }
	from := func(source Source) func(*Scorecard) { return func(s *Scorecard) { first(s).Source = source } }
	for says, change := range map[string]func(*Scorecard){
		"个指标体系未填写名称": func(s *Scorecard) { s.Systems[0].Title = " " },
		"指标体系名称「":    func(s *Scorecard) { s.Systems[0].Title = s.Systems[1].Title },
		"项指标未填写名称":   func(s *Scorecard) { first(s).Title = "" },
		"「报事解决率」重复":  func(s *Scorecard) { first(s).Title = " 报事解决率" },
		"不得超过 100":   func(s *Scorecard) { s.Systems[2].Indicators[0].Target = 101 },
		"选择台账":       from(Source{Way: Rows, Kind: "xw-report"}),
		"选择状态":       from(Source{Way: States, Register: "项目清单"}),
		"选择事项":       from(Source{Way: Cases}),
		"选择环节":       from(Source{Way: Answers, Kind: "xw-report", Stage: "callback"}),
		"已不存在": from(Source{
			Way:     Answers,
			Kind:    "xw-report",
			Stage:   "callback",
			Answers: []procedure.Answer{"gone"},
		}),
		"不得同时计入和剔除": func(s *Scorecard) { s.Systems[2].Indicators[1].Source.Except = []procedure.Answer{"satisfied"} },
		"最多 60 项": func(s *Scorecard) {
			for i := range MaxIndicators {
				one := *first(s)
				one.Title = fmt.Sprint(i)
				s.Systems[1].Indicators = append(s.Systems[1].Indicators, one)
			}
		},
	} {
		scorecard := Default("XW")
		_, err := scorecard.Normalize(catalog)
		require.NoError(t, err)
		change(&scorecard)
		_, err = scorecard.Normalize(catalog)
		require.ErrorContains(t, err, says)
	}
}

func TestChanges(t *testing.T) {
	t.Parallel()
	after := Default("XW")
	after.Systems[0].Indicators = after.Systems[0].Indicators[1:]
	after.Systems[2].Indicators[1].Target = 95
	const solved = "服务体系，「报事」在回访时答复「满意」或「已核实」的比例，剔除「已解释」，目标 "
	require.Equal(t, []record.AuditChange{
		{Name: "报事解决率", Before: solved + "90%，8 分", After: solved + "95%，8 分"},
		{Name: "结对的驻区单位", Before: "组织体系，台账「驻区单位」中结对中的条数，目标每个社区 3 条，8 分"},
	}, Changes(Default("XW"), after, catalog))
}
