package store_test

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// electionOf files the election of a community, on whose ballots people voted on some days. It ends unless the
// outcome is empty.
func electionOf(t *testing.T, b bundle, community string, end procedure.CaseState, votes ...count.Ballot) string {
	t.Helper()
	f := storetest.Filing("election of " + community + string(end))
	f.Prefix = "XJ"
	f.Form = json.RawMessage(
		`{"community":"` + community + `","term":7,"day":"2026-10-01","chooser":"representatives"}`,
	)
	f.Command.Filing.Kind = election.Kind
	c, _, err := b.StartCase(t.Context(), f)
	require.NoError(t, err)
	filed := *c.Filing
	filed.Case = c.Case
	s := storetest.Begin(c.Case, storetest.Initiator, procedure.Started{Filing: filed, Title: "换届选举"})
	for i, v := range votes {
		v.N = i + 1
		require.NoError(t, b.OpenBallot(t.Context(), c.Case, v))
	}

	if end != "" {
		s.Add(procedure.CaseClosed, procedure.SystemEngine, "", procedure.Closed{
			Outcome: procedure.Outcome{State: end},
		})
	}

	storetest.AppendAll(t, b.Bundle, s)
	return c.Case
}

func voted(kind count.Kind, month time.Month, day int, counted bool) count.Ballot {
	v := aBallot(0)
	v.Kind, v.Day = kind, calendar.Date{Year: 2026, Month: month, Day: day}
	if counted {
		v.Result = &count.Result{}
	}
	return v
}

// testTerms: a term ends five years after the people voted, or on the day that somebody entered since; and a street
// that was reminded stays reminded, whatever is entered afterwards.
func testTerms(t *testing.T, bundle bundle) {
	storetest.SaveTree(t, bundle.Bundle)
	ctx := t.Context()
	electionOf(t,
		bundle,
		"0101",
		procedure.Completed,
		voted(count.First, 10, 1, true),
		voted(count.Again, 10, 20, true),
		voted(count.Second, 10, 25, true),
	)
	electionOf(t, bundle, "0102", procedure.Withdrawn, voted(count.First, 10, 1, true))
	running := electionOf(t, bundle, "0201", "", voted(count.First, 10, 1, true))
	look := func() map[string]elections.Term {
		terms, err := bundle.Terms(ctx)
		require.NoError(t, err)
		all := map[string]elections.Term{}
		for _, term := range terms {
			all[term.Community] = term
		}
		require.Len(t, all, 3, "communities only")
		return all
	}
	day := func(year int, month time.Month, d int) calendar.Date {
		return calendar.Date{Year: year, Month: month, Day: d}
	}
	all := look()
	require.Equal(t, elections.Term{
		Community: "0101",
		Name:      "桂花社区",
		Street:    "XW-01",
		Path:      "/T/XW/XW-01/0101/",
		Kind:      election.Kind,
		Rules:     elections.TermRules{Years: 5, Remind: 6, Listed: 12},
		Elected:   day(2026, 10, 20),
		Ends:      day(2031, 10, 20),
	}, all["0101"])
	require.Zero(t, all["0102"].Ends, "an election that was broken off began no term")
	require.Equal(t, running, all["0201"].Case)
	require.Zero(t, all["0201"].Ends)

	on := day(2026, 9, 7)
	entry := elections.TermEntry{Ends: day(2027, 1, 31), On: on, By: "示例-韦"}
	require.NoError(t, bundle.EnterTerms(storetest.Administers(t, storetest.Now), map[string]elections.TermEntry{
		"0101": entry,
		"0102": entry,
	}))
	require.Equal(t, []string{
		"填写届满日期 XW-01 桂花社区:→2027-01-31 银杏社区:→2027-01-31",
	}, storetest.AuditLines(t, bundle.Bundle, record.AuditFilter{}))
	all = look()
	require.Equal(t, day(2031, 10, 20), all["0101"].Ends, "they have voted since")
	require.Equal(t, entry, all["0102"].Entry)
	require.Equal(t, entry.Ends, all["0102"].Ends)

	reminder := notify.Message{
		Source: "term.0102.2026-09-07",
		Kind:   notify.TermEnds,
		At:     storetest.Now,
		To:     storetest.StreetA,
		Ending: []notify.Ending{{Community: "0102", Name: "银杏社区", Day: "2027-01-31"}},
	}
	for range 2 { // told twice it is one
		require.NoError(t, bundle.RemindTerms(ctx, on, []notify.Message{reminder}))
	}
	require.Equal(t, []string{
		"term_ends XW-01 street.office", "closed XW-CZ  sun", "closed XW-CZ  sun",
	}, storetest.OutboxOf(t, bundle.Bundle))
	require.Equal(t, on, look()["0102"].Told)
	require.NoError(t, bundle.EnterTerms(ctx, map[string]elections.TermEntry{"0102": {On: on, By: "示例-韦"}}))
	require.Zero(t, look()["0102"].Ends, "taken back")
	require.Equal(t, on, look()["0102"].Told, "who was reminded stays reminded")

	_, err := bundle.Reorganise(ctx, record.Reorganisation{Unit: "0101", To: "0102", Merge: true})
	require.NoError(t, err)
	terms, err := bundle.Terms(ctx)
	require.NoError(t, err)
	require.Equal(t, "0102", terms[0].Community, "it continues the merged community's term")
	require.Equal(t, entry.Ends, terms[0].Ends, "it continues the merged community's term")
}
