package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure/blocks"
)

func TestBoardFollowsTheDecisionsAboutStations(t *testing.T) {
	t.Parallel()
	day := calendar.Date{Year: 2026, Month: 11, Day: 15}
	later := day.AddDays(3)
	published := []blocks.Row{{Head: hoursHead, Text: "8:00至15:00"}, {Head: "东站", Text: "小学"}, {Head: "西站", Text: "广场"}}
	b := count.Ballot{N: 1, Day: day, Stations: []elections.Station{{Name: "东站"}, {Name: "西站"}}}
	decide := func(m elections.Measure, on calendar.Date, stations ...string) {
		b.Incidents = []elections.Incident{
			{Decision: elections.Decision{Measure: m, Stations: stations, Day: on, Hours: "11:00至17:00"}},
		}
	}
	require.Equal(t, published, applyStationDecisions(published, b, day))

	decide(elections.Resume, day, "东站", "西站")
	require.Equal(t, "11:00至17:00", applyStationDecisions(published, b, day)[0].Text)
	decide(elections.Resume, day, "东站")
	require.Contains(t, applyStationDecisions(published, b, day)[0].Text, "除外")
	decide(elections.VoidBox, calendar.Date{}, "东站")
	require.Equal(t, "票箱已作废，不再投票。", applyStationDecisions(published, b, day)[1].Text)

	decide(elections.Repoll, later, "东站")
	require.Equal(t, day, nextStationDay(b, day))
	require.Contains(t, applyStationDecisions(published, b, day)[1].Text, "11月18日")
	require.Equal(t, later, nextStationDay(b, day.AddDays(1)))
	require.Equal(t, "投票已结束。", applyStationDecisions(published, b, later)[2].Text)
	require.Zero(t, nextStationDay(b, later.AddDays(1)))
}
