package store_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
)

// district is the area of whoever watches over the district XW.
const district = "/T/XW/"

// one is the only incident there is.
func one(t *testing.T, b storetest.Bundle) ops.Incident {
	t.Helper()
	list := storetest.Live(t, b)
	require.Len(t, list, 1)
	return list[0]
}

// fixed finds what it is told to.
type fixed struct {
	kind  ops.Kind
	found []ops.Finding
	err   error
}

func (f fixed) Kind() ops.Kind { return f.kind }

func (f fixed) Detect(context.Context, time.Time) ([]ops.Finding, error) {
	return f.found, f.err
}

func finding(cause, unit string, since time.Time, cases ...string) ops.Finding {
	f := ops.Finding{
		Cause:       cause,
		Unit:        unit,
		Since:       since,
		Responsible: "示例",
		Sentence:    wording.Sentence{Text: "卡住：" + cause + "。"},
	}
	for _, number := range cases {
		f.Cases = append(f.Cases, ops.Affected{Number: number, Task: number + "/2"})
	}
	return f
}

func testOpsFold(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveCases(t, bundle)
	ctx := t.Context()
	at := func(minute int) time.Time { return storetest.Now.Add(time.Duration(minute) * time.Minute) }
	late := finding("a", "XW-BG", storetest.Now.Add(-time.Hour), storetest.CaseOwn, storetest.CaseOther)
	storetest.Sweep(t, bundle, at(0), fixed{kind: ops.Overdue, found: []ops.Finding{late}})
	i := one(t, bundle)
	require.Equal(t, ops.Open, i.State)
	require.Equal(t, 2, i.Count)
	require.Equal(t, at(0).UTC(), i.Seen)

	placed := storetest.Dump(t, bundle, "incidents")
	storetest.Exec(t, bundle, "UPDATE incidents SET place = 1")
	storetest.Sweep(t, bundle, at(0), fixed{kind: ops.Overdue, found: []ops.Finding{late}})
	require.Equal(t, placed, storetest.Dump(t, bundle, "incidents"), "a sweep corrects a former place")

	cases, err := bundle.IncidentCases(ctx, storetest.Everything, i.ID, "", 1)
	require.NoError(t, err)
	require.Equal(t, storetest.CaseOwn, cases.Items[0].Number)
	require.Equal(t, "养老服务\t统计表进社区 𠮷", cases.Items[0].Title)
	require.Equal(t, storetest.CaseOwn+"/2", cases.Items[0].Task)
	cases, err = bundle.IncidentCases(ctx, storetest.Everything, i.ID, cases.Next, 1)
	require.NoError(t, err)
	require.Equal(t, storetest.CaseOther, cases.Items[0].Number)
	require.Empty(t, cases.Next)

	// Seen again as it was: nothing is written but the run, and it is known all the same that it was seen.
	rows := storetest.Dump(t, bundle, "incidents", "incident_cases", "incident_log")
	storetest.Sweep(t, bundle, at(1), fixed{kind: ops.Overdue, found: []ops.Finding{late}})
	require.Equal(t, rows, storetest.Dump(t, bundle, "incidents", "incident_cases", "incident_log"))
	require.Equal(t, at(1).UTC(), one(t, bundle).Seen)

	// Fewer cases: the list of cases follows, and the history says it.
	late.Cases = late.Cases[1:]
	storetest.Sweep(t, bundle, at(2), fixed{kind: ops.Overdue, found: []ops.Finding{late}})
	cases, err = bundle.IncidentCases(ctx, storetest.Everything, i.ID, "", 0)
	require.NoError(t, err)
	require.Len(t, cases.Items, 1)
	require.Equal(t, storetest.CaseOther, cases.Items[0].Number)
	require.Empty(t, storetest.Incidents(t, bundle, ops.Filter{Case: storetest.CaseOwn}))
	require.Len(t, storetest.Incidents(t, bundle, ops.Filter{Case: storetest.CaseOther}), 1)

	// What an earlier sweep saw does not come back over what a later one knows.
	storetest.Sweep(t, bundle, at(4), fixed{kind: ops.Overdue})
	require.Empty(t, storetest.Live(t, bundle))
	storetest.Sweep(t, bundle, at(3), fixed{kind: ops.Overdue, found: []ops.Finding{late}})
	require.Empty(t, storetest.Live(t, bundle), "a sweep that began earlier is dropped")
	storetest.Sweep(t, bundle, at(5), fixed{kind: ops.Overdue, found: []ops.Finding{late}})
	again := one(t, bundle)
	require.Equal(t, i.ID, again.ID, "back so soon, it is the same")
	require.Equal(t, 2, again.Times)
	history, err := bundle.IncidentHistory(ctx, i.ID)
	require.NoError(t, err)
	var what []string
	for _, e := range history {
		require.Empty(t, e.By)
		what = append(what, e.What)
	}
	require.Equal(t, []string{ops.Opened, ops.Changed, ops.Ended, ops.Reopened}, what)

	// A detector that fails leaves what it found before, and is an incident itself until it works again.
	storetest.Sweep(t, bundle, at(6), fixed{kind: ops.Overdue, err: fmt.Errorf("no answer")})
	list := storetest.Live(t, bundle)
	require.Len(t, list, 2)
	require.Equal(t, ops.Sweeping, list[0].Kind, "the more harmful kind comes first")
	storetest.Exec(t, bundle, "INSERT INTO detector_runs VALUES ('of_a_later_release', 1, 0, 0, '', 1, 1)")
	runs, err := bundle.Runs(ctx)
	require.NoError(t, err)
	require.Len(t, runs, 2)
	require.Equal(t, "no answer", runs[1].Error)
	require.Equal(t, at(5).UTC(), *runs[1].LastOK)
	require.Equal(t, at(5).UTC(), list[1].Seen, "nobody has seen it since")
	storetest.Sweep(t, bundle, at(7), fixed{kind: ops.Overdue, found: []ops.Finding{late}})
	require.Len(t, storetest.Live(t, bundle), 1)
}

// Two sweeps at once make one incident of a cause.
func testOpsConcurrent(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	storetest.RunConcurrently(t, 8, func(n int) error {
		var found []ops.Finding
		for c := range 150 {
			found = append(found, finding(fmt.Sprint(c), "XW-01", storetest.Now))
		}
		return storetest.RunDetectors(t, b, storetest.Now.Add(time.Duration(n)*time.Second),
			fixed{kind: ops.Unmanned, found: found})
	})

	counts, err := b.IncidentCounts(t.Context(), district, calendar.DateOf(storetest.Now))
	require.NoError(t, err)
	require.Equal(t, 150, counts.Total)
	live, err := b.LiveIncidents(t.Context())
	require.NoError(t, err)
	require.Equal(t, map[ops.Kind]int64{ops.Unmanned: 150}, live)

	causes, err := b.PersistingCauses(t.Context(), ops.Unmanned)
	require.NoError(t, err)
	require.Len(t, causes, 150)
	causes, err = b.PersistingCauses(t.Context(), ops.Code)
	require.NoError(t, err)
	require.Empty(t, causes)

	var rows int
	require.NoError(t, b.Raw(t).QueryRowContext(t.Context(), "SELECT count(*) FROM incidents").Scan(&rows))
	require.Equal(t, 150, rows)
	_, err = b.Raw(t).ExecContext(t.Context(),
		`INSERT INTO incidents SELECT id || 'x', kind, cause, state, live, quiet, version, place, unit,
		assignee, opened, seen, ended, entries, affected, search, body FROM incidents`)
	require.Error(t, err, "the database itself keeps a cause from having two")
}

// testOpsStanding: a cause that somebody closed while it stood is followed until it has gone. A case whose row is lost
// has nothing to show.
func testOpsStanding(t *testing.T, b storetest.Bundle) {
	storetest.SaveCases(t, b)
	ctx := t.Context()
	standing := func() []string {
		causes, err := b.PersistingCauses(ctx, ops.Disagree)
		require.NoError(t, err)
		return causes
	}
	lost := fixed{
		kind:  ops.Disagree,
		found: []ops.Finding{finding("lost", "", storetest.Now.Add(-time.Hour), "XW-ZR-2026-404", storetest.CaseOwn)},
	}
	storetest.Sweep(t, b, storetest.Now, lost)
	i := one(t, b)
	require.Equal(t, []string{"lost"}, standing())
	page, err := b.IncidentCases(ctx, storetest.Everything, i.ID, "", 0)
	require.NoError(t, err)
	require.Len(t, page.Items, 1)
	require.Equal(t, storetest.CaseOwn, page.Items[0].Number)
	first, err := b.FirstCases(ctx, storetest.Everything, []string{i.ID}, 3)
	require.NoError(t, err)
	require.Equal(t, page.Items, first[i.ID])

	_, err = b.ActOnIncident(ctx, district, i.ID, ops.Act{
		What:    ops.Ended,
		Version: i.Version,
		By:      "bai",
		Text:    "已知",
		At:      storetest.Now,
	})
	require.NoError(t, err)
	require.Empty(t, storetest.Live(t, b))
	require.Equal(t, []string{"lost"}, standing(), "closed, and it still stands")
	storetest.Sweep(t, b, storetest.Now.Add(time.Hour), fixed{kind: ops.Disagree})
	require.Empty(t, standing())
}

func testOpsLists(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveCases(t, bundle)
	ctx := t.Context()
	day := 24 * time.Hour
	storetest.Sweep(t,
		bundle,
		storetest.Now,
		fixed{
			kind: ops.Overdue,
			found: []ops.Finding{
				finding("young", "0101", storetest.Now.Add(-day), storetest.CaseOwn),
				finding("old", "XW-CZ", storetest.Now.Add(-2*day)),
				finding("far", "LH-CZ", storetest.Now.Add(-3*day), storetest.CaseLH),
			},
		},
		fixed{
			kind: ops.Code,
			found: []ops.Finding{
				finding("machine", "", storetest.Now.Add(-time.Hour), storetest.CaseLH, storetest.CaseOwn),
			},
		},
	)
	causes := func(list []ops.Incident) (c []string) {
		for _, i := range list {
			c = append(c, i.Cause)
		}
		return c
	}
	require.Equal(t, []string{"machine", "old", "young"}, causes(storetest.Live(t, bundle)),
		"by harm, then by age; not those of another district")
	require.Equal(t, []string{"young"}, causes(storetest.Incidents(t, bundle, ops.Filter{Unit: "XW-01"})),
		"of the units below")
	require.Equal(t, []string{"old", "young"}, causes(storetest.Incidents(t, bundle, ops.Filter{Kind: ops.Overdue})))
	require.Equal(t, []string{"old"}, causes(storetest.Incidents(t, bundle, ops.Filter{Text: "OLD"})))
	require.Empty(t, storetest.Incidents(t, bundle, ops.Filter{Text: "%"}), "a wildcard is a character")
	walked := storetest.AllPages(t, func(after string) (record.Page[ops.Incident], error) {
		return bundle.Incidents(ctx, district, ops.Filter{Limit: 1, After: after})
	})
	require.Equal(t, []string{"machine", "old", "young"}, causes(walked))
	_, err := bundle.Incidents(ctx, district, ops.Filter{State: "guessed"})
	storetest.Refused(t, err, store.CodeFilter)

	machine := storetest.Live(t, bundle)[0]
	mine := everythingOf("XW")
	first, err := bundle.FirstCases(ctx, mine, []string{machine.ID, storetest.Live(t, bundle)[2].ID}, 3)
	require.NoError(t, err)
	require.Len(t, first[machine.ID], 1, "the case of another district is not shown")
	require.Len(t, first[storetest.Live(t, bundle)[2].ID], 1)
	cases, err := bundle.IncidentCases(ctx, mine, machine.ID, "", 0)
	require.NoError(t, err)
	require.Len(t, cases.Items, 1)
	far, err := bundle.Incidents(ctx, "/T/LH/", ops.Filter{Kind: ops.Overdue})
	require.NoError(t, err)
	require.Equal(t, []string{"far"}, causes(far.Items))
	_, err = bundle.Incident(ctx, district, far.Items[0].ID)
	storetest.Refused(t, err, store.CodeIncident)

	storetest.Sweep(t,
		bundle,
		storetest.Now.Add(day),
		fixed{
			kind:  ops.Overdue,
			found: []ops.Finding{finding("young", "0101", storetest.Now.Add(-day), storetest.CaseOwn)},
		},
		fixed{
			kind: ops.Code,
			found: []ops.Finding{
				finding("machine", "", storetest.Now.Add(-time.Hour), storetest.CaseLH, storetest.CaseOwn),
			},
		},
	)
	require.Equal(t, []string{"old"}, causes(storetest.Incidents(t, bundle, ops.Filter{State: ops.Resolved})))
	require.Equal(t, []string{"machine", "old", "young"},
		causes(storetest.Incidents(t, bundle, ops.Filter{State: ops.All})))
	c, err := bundle.IncidentCounts(ctx, district, calendar.DateOf(storetest.Now).AddDays(1))
	require.NoError(t, err)
	require.Equal(t, 2, c.Total)
	require.Contains(t, c.Kinds, ops.KindCount{Kind: ops.Code, Title: "程序出错", Count: 1})
	require.Len(t, c.Kinds, len(ops.Kinds()))
	require.Equal(t, []ops.UnitCount{{Count: 1}, {Unit: "0101", Name: "桂花社区", Count: 1}}, c.Units)
	require.Equal(t, ops.StateSum{State: ops.Open, Count: 2}, c.States[0])
	require.Len(t, c.Trend, ops.TrendDays)
	require.Equal(t, ops.DayCount{Day: "2026-09-01", Opened: 3}, c.Trend[ops.TrendDays-2])
	require.Equal(t, ops.DayCount{Day: "2026-09-02", Ended: 1}, c.Trend[ops.TrendDays-1])
}
