package polls

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
)

// official knows the released calendar.
type official struct{ Reader }

func (official) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

// sample is a vote of twelve owners that is open.
func sample(t *testing.T) ballot.Poll {
	t.Helper()
	i := slices.IndexFunc(rules.ConsentRules(), func(r rules.ConsentRule) bool { return r.ID == "cc278.special" })
	require.GreaterOrEqual(t, i, 0)
	return ballot.Poll{
		Terms: ballot.Terms{
			Number:    "XW-BJ-2026-001",
			Rule:      rules.ConsentRules()[i],
			Options:   rules.RollOptions{Counting: rules.ByOwner},
			Revisable: true,
		},
		State:  ballot.Open,
		Frozen: true,
		All:    rules.Weight{Heads: 12, Area: 96_000},
		Voters: 12,
	}
}

// TestProspects: until when a vote can still pass, and when it is certain that it cannot. The window closes at the end
// of Tuesday, 22 September 2026; five days more end on Sunday, and so on Monday the 28th.
func TestProspects(t *testing.T) {
	t.Parallel()
	handlers := New(Deps{Reader: official{}})
	closes := time.Date(2026, 9, 22, 16, 0, 0, 0, time.UTC)
	weight := func(n int64) rules.Weight { return rules.Weight{Heads: n, Area: n * 8_000} }

	outside := func(p *ballot.Poll) { p.State, p.Platform = ballot.Preparing, "省平台" }
	state := func(s ballot.PollState) func(*ballot.Poll) { return func(p *ballot.Poll) { p.State = s } }
	final := func(p *ballot.Poll) { p.Revisable = false }
	for name, test := range map[string]struct {
		yes, no int64
		web     int64
		change  func(*ballot.Poll)
		chance  string
		certain bool
		latest  string
		text    string
	}{
		"nothing cast": {chance: "open", text: "在2026年9月22日（周二）截止前仍有可能通过；截止时未达到规定比例的，表决不通过。"},
		"extension to come": {
			yes:    7,
			change: func(p *ballot.Poll) { p.Extension = 5 },
			chance: "open",
			latest: "2026-09-28",
			text:   "截止时参与表决未达到规定比例的，按公告延长一次，共 5 日，至2026年9月28日（周一）最终截止",
		},
		"hidden, extension to come": {
			yes:    1,
			no:     4,
			change: func(p *ballot.Poll) { p.Extension, p.Hidden = 5, true },
			chance: "open",
			latest: "2026-09-28",
			text:   "至2026年9月28日（周一）最终截止",
		},
		"quorum met": {
			yes:    6,
			no:     2,
			change: func(p *ballot.Poll) { p.Extension = 5 },
			chance: "open",
			text:   "截止前仍有可能通过；截止时",
		},
		"extended already": {
			yes:    6,
			change: func(p *ballot.Poll) { p.Extension, p.Extended = 5, 1 },
			chance: "open",
			text:   "截止前仍有可能通过；截止时",
		},
		"fails unless changed":   {no: 4, web: 4, chance: "fails", text: "票仍可更改，结果于2026年9月22日（周二）截止时确定"},
		"fails for certain":      {no: 4, change: final, chance: "fails", certain: true, text: "已确定无法通过"},
		"fails, but web ballots": {no: 4, web: 1, change: final, chance: "fails", text: "票仍可更改"},
		"passes unless changed":  {yes: 9, web: 9, chance: "passes", text: "按当前票数预计通过"},
		"passes for certain":     {yes: 9, change: final, chance: "passes", certain: true, text: "已达到规定比例"},
		"hidden and failing": {
			no:     12,
			change: func(p *ballot.Poll) { p.Hidden, p.Revisable = true, false },
			chance: "open",
			text:   "仍有可能通过",
		},
		"not begun":     {change: state(ballot.Preparing), chance: "waiting", text: "尚未开始"},
		"on a platform": {change: outside, chance: "waiting", text: "省平台"},
		"closed": {
			yes:     12,
			change:  state(ballot.Closed),
			chance:  "over",
			certain: true,
			text:    "以计票结果为准",
		},
		"void": {change: state(ballot.Void), chance: "over", certain: true, text: "作废"},
	} {
		t.Run(name, func(t *testing.T) {
			p := sample(t)
			p.Closes = &closes
			if test.change != nil {
				test.change(&p)
			}

			totals := rules.Totals{Counting: rules.ByOwner, All: weight(12), Yes: weight(test.yes), No: weight(test.no)}
			got, err := handlers.assessProspects(t.Context(), pollStanding{
				p,
				p.Outcome(ballot.Review{}),
				totals,
				map[ballot.Channel]int64{ballot.Web: test.web, ballot.Paper: test.yes + test.no - test.web},
			})
			require.NoError(t, err)
			require.Equal(t, test.chance, got.Chance)
			require.Equal(t, test.certain, got.Certain)
			require.Contains(t, got.Text, test.text)

			latest := ""
			if got.Latest != nil {
				latest = got.Latest.Add(-time.Microsecond).In(calendar.Zone).Format(time.DateOnly)
			}
			require.Equal(t, test.latest, latest)
			require.Equal(t, p.State == ballot.Open, got.Until != nil)
		})
	}
}
