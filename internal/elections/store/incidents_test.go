package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/store/storetest"
)

// testIncidents: a repeated poll cancels the handouts of its station once, and admits whom its ruling says.
func testIncidents(t *testing.T, bundle bundle) {
	ctx := t.Context()
	number := "XW-XJ-2026-001"
	now := storetest.Now.UTC()
	today := calendar.DateOf(now)
	_, err := bundle.BringElectorate(ctx,
		number,
		electorate.Place{District: "XW", Community: "0201", Day: "2026-11-22"},
		electionstest.Voters(1, 5),
		electorate.Edition{Why: "导入", By: "示例-池选", At: now},
	)
	require.NoError(t, err)
	_, err = bundle.SettleElectorate(ctx, number)
	require.NoError(t, err)
	ballot := aBallot(1)
	ballot.Day = today.AddDays(-1)
	require.NoError(t, bundle.OpenBallot(ctx, number, ballot))
	collect := func(no, station string) error {
		_, err := bundle.HandOut(ctx, number, electorate.Handout{
			Ballot:  1,
			No:      no,
			Station: station,
			By:      "li",
			Name:    "示例-li",
			At:      now,
		})
		return err
	}
	decide := func(id string, m elections.Measure, open bool) map[string]int {
		d := elections.Decision{Measure: m, Stations: []string{"二站"}, Open: open}
		if m == elections.Repoll {
			d.Day, d.Hours = today, "0:00 至 23:00"
		}
		require.NoError(t, bundle.AddIncident(ctx, number, 1, elections.Incident{Decision: d, ID: id, At: now}, nil))
		came, err := bundle.Attendance(ctx, number, 1)
		require.NoError(t, err)
		return came.Stations
	}
	require.NoError(t, collect("00001", "一站"))
	require.NoError(t, collect("00002", "二站"))
	require.Equal(t, map[string]int{"一站": 1}, decide("a", elections.Repoll, false))
	require.Equal(t, map[string]int{"一站": 1, "二站": 1}, decide("b", elections.Revoke, false))

	decide("c", elections.Repoll, false)
	storetest.Refused(t, collect("00003", "二站"), count.CodeRepoll)
	storetest.Refused(t, collect("00003", "一站"), count.CodeClosed) // it voted yesterday
	require.NoError(t, collect("00002", "二站"))
	require.Equal(t, map[string]int{"一站": 1, "二站": 1}, decide("c", elections.Repoll, false), "told twice")

	decide("d", elections.Repoll, true)
	require.NoError(t, collect("00003", "二站"))
	decide("e", elections.VoidBox, false)
	storetest.Refused(t, collect("00004", "二站"), count.CodeVoid)
	_, err = bundle.EnterCount(ctx, number, 1, "二站", reading("li", 30))
	storetest.Refused(t, err, count.CodeVoid)
}
