package purchase

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

func standingsOf(t *testing.T, f Form, opened ...purchases.OpenedOffer) purchases.Standings {
	t.Helper()
	return f.standings(folded(t), opened)
}

func TestStandings(t *testing.T) {
	t.Parallel()
	form := sheeted(t)
	form.Weight = 20
	form.Deduction = 10
	form.Reserve = KeptOpen
	form.Bidders = []Bidder{
		{Name: "甲", Passed: true},
		{Name: "乙", Passed: true},
		{Name: "丙", Passed: true},
		{Name: "丁", Why: "没有执照"},
		{Name: "戊", Passed: true},
	}
	form.Offers = []Offer{
		{Name: "甲", Price: 900_000_00},
		{Name: "乙", Price: 900_000_05, Small: true},
		{Name: "丙", Price: 500_000_00, Void: true, Proof: "没有盖章"},
	}
	s := standingsOf(t, form, purchases.OpenedOffer{Name: "乙", Code: codeA, Fen: 950_000_00})

	second, found := s.RowOf(identity.Firm{Code: codeA})
	require.True(t, found)
	require.Equal(t, int64(950_000_00), second.FirstPrice)
	require.Equal(t, int64(900_000_05), second.FinalPrice)
	require.Equal(t, "810,000.05", second.Evaluated)
	require.Equal(t, "20.00", second.PriceScore)
	require.Equal(t, []string{"43.50", "30.00"}, second.Means)
	require.Equal(t, "73.50", second.OtherScore)
	require.Equal(t, "93.50", second.Total)
	require.Equal(t, 2, second.Rank)
	require.Equal(t, purchases.MemberMarks{
		Expert: form.Judges[0].Name,
		Marks:  []string{"41.5", "30"},
		Total:  "71.5",
	}, second.Sheets[0])
	require.Equal(t, []string{"甲", "18.00", "94.20"}, []string{
		s.Ranked()[0].Label,
		s.Ranked()[0].PriceScore,
		s.Ranked()[0].Total,
	})
	require.Len(t, s.Ranked(), 2)
	for i, want := range [][2]string{{"invalid", "没有盖章"}, {"unqualified", "没有执照"}, {"left", "未提交最后报价"}} {
		b := s.Bidders[2+i]
		require.Equal(t, want, [2]string{string(b.Status), b.Why})
		require.Empty(t, b.Total)
	}

	form.Sheets = slices.DeleteFunc(form.Sheets, func(s purchases.ScoreSheet) bool {
		return s.Bidder == "乙" && s.Expert == form.Judges[0].Name
	})
	s = standingsOf(t, form)
	require.Empty(t, s.Ranked(), "a sheet is missing")
	require.Equal(t, []string{"94.20", "20.00", ""}, []string{
		s.Bidders[0].Total,
		s.Bidders[1].PriceScore,
		s.Bidders[1].Total,
	})
}

func TestStandingsNameNonEnterprise(t *testing.T) {
	t.Parallel()
	f := sheeted(t)
	f.Bidders = []Bidder{{Name: "甲", Code: codeA, Passed: true}, {Name: "乙", Code: codeB, Passed: true}}
	s := standingsOf(t, f)
	require.Empty(t, s.Bidders[0].NonEnterprise)
	require.Contains(t, s.Bidders[1].NonEnterprise, "社会组织")
}

func TestReportAsksForMissingPrices(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Talks)
	r.Offers[0].Price, r.Offers[2].Price = 0, 0
	r.finds(Reported, procedure.Block, rules.CodeMoney, "甲、丙尚未报价：请先「征集最后报价」")
}

func TestMeetingDay(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Talks)
	r.Open, r.Meeting.Day = r.c.Today.AddDays(-1), r.c.Today
	r.passes(Reported)
	r.Meeting.Day = r.c.Today.AddDays(1)
	r.finds(Reported, procedure.Block, "purchase.meeting_day", "晚于今日")
	r.Meeting.Day = r.Open.AddDays(-1)
	r.finds(Reported, procedure.Block, "purchase.meeting_day", "早于响应截止")
}
