package main

import (
	"bytes"
	"context"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/opsapi"
)

// TestFatesAreWhatTheDetectorsFind proves that the troubles behind the operators' pages are there, as many as promised
// and no others, and that the loaded records are whole.
func TestFatesAreWhatTheDetectorsFind(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	address := "sqlite:" + filepath.Join(t.TempDir(), "gongzhi.db")
	s, err := prepare(ctx, address)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Close()) })
	raw, err := openRaw(address, 1)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, raw.Close()) })
	b := &bench{options: options{seed: 1}}
	m, areas, err := b.world(ctx, s)
	require.NoError(t, err)
	l := &loader{maker: m, store: s, raw: raw, areas: areas, last: map[series]int{}}
	const n = 1000
	open, err := l.load(ctx, b, n, func(i, events int) fate { return fateOf(i, events < eventsOpen*i) })
	require.NoError(t, err)
	require.InDelta(t, eventsOpen*n, open.events, 60)
	closed, err := l.load(ctx, b, 20, func(int, int) fate { return declined })
	require.NoError(t, err)
	require.Equal(t, 20*8, closed.events)

	for _, number := range append(open.numbers[:25:25], closed.numbers...) {
		v, err := s.VerifyCase(ctx, number)
		require.NoError(t, err)
		require.True(t, v.IsIntact(), number)
	}
	counted, err := s.CountOpen(ctx)
	require.NoError(t, err)
	require.EqualValues(t, n, counted)
	late, err := s.OverdueAt(ctx, time.Now())
	require.NoError(t, err)
	require.Len(t, late, 50)
	silent, err := s.PastExpectedAt(ctx, time.Now())
	require.NoError(t, err)
	// the circling ones have no clock
	silent = slices.DeleteFunc(silent, func(i awaited.Item) bool { return i.Stage == "joint-review" })
	require.Len(t, silent, 10, "five corrections and five outside bodies")
	circles, err := s.Circles(ctx, 3)
	require.NoError(t, err)
	require.Len(t, circles, 2)
	pending, err := s.PendingCommands(ctx, time.Now().Add(time.Hour), 10)
	require.NoError(t, err)
	require.Empty(t, pending, "the relay must find nothing to send")
	filing, err := s.CaseFiling(ctx, open.numbers[0])
	require.NoError(t, err)
	require.NotEmpty(t, filing.Form)
}

// TestAReminderEarlyTwiceOrMissingIsNoticed is the control of what the figure of reminders rests on.
func TestAReminderEarlyTwiceOrMissingIsNoticed(t *testing.T) {
	t.Parallel()
	fires := time.Now()
	nine := calendar.DateOf(fires).Start().Add(9 * time.Hour)
	at := func(number string, late time.Duration) record.Change {
		return record.Change{Case: number, Type: procedure.TaskReminded, At: momentOf(number, nine).Add(late)}
	}
	for name, c := range map[string]struct {
		changes []record.Change
		wants   string
	}{
		"sound":   {[]record.Change{at("a", 0), at("b", time.Second), at("other", -time.Hour)}, ""},
		"early":   {[]record.Change{at("a", -time.Second), at("b", 0)}, "0 missing, 0 twice, 1 early"},
		"twice":   {[]record.Change{at("a", 0), at("b", 0), at("b", time.Second)}, "0 missing, 1 twice, 0 early"},
		"missing": {[]record.Change{at("a", 0)}, "1 missing, 0 twice, 0 early"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := &ladder{
				due:   map[string]bool{"a": true, "b": true},
				seen:  map[string]int{},
				nine:  nine,
				fires: fires,
				speed: 1,
			}
			r.note(c.changes, fires.Add(time.Minute)) // all have had their second
			if c.wants == "" {
				require.NoError(t, r.result.check())
			} else {
				require.ErrorContains(t, r.result.check(), c.wants)
			}
		})
	}
}

func TestAFaultThatIsNotSeenMisses(t *testing.T) {
	t.Parallel()
	for took, wants := range map[time.Duration]string{
		0:                       "all seen (1 are not): misses",
		maxUnseen:               "all seen (0 are not): meets",
		maxUnseen + time.Second: "all seen (0 are not): misses",
	} {
		var out bytes.Buffer
		x := &breaker{
			place: &place{bench: &bench{out: &out}},
			done: []broken{
				{fault: fault{name: "one", kind: ops.Code}, took: took},
				{fault: fault{name: "two", kind: ops.Code}, took: time.Second},
			},
		}
		require.NoError(t, x.print())
		require.Contains(t, out.String(), wants, took)
	}
}

func TestADetectorThatTimesOutMisses(t *testing.T) {
	t.Parallel()
	quick := swept{took: sample{time.Second}}
	late := quick
	require.NoError(t, late.noteDetectors([]opsapi.RunView{
		{Kind: ops.Disagree, TookMS: 900, Error: "list: deadline exceeded"},
	}))
	require.NoError(t, late.noteDetectors(nil), "a later sweep does not hide it")
	var out bytes.Buffer

	x := &standstill{place: &place{bench: &bench{out: &out}}}
	require.NoError(t, x.printSweeps(quick, late, quick, 5))
	require.Regexp(t, `(?m)^few cases .*meets`, out.String())
	require.Regexp(t, `(?m)^all cases .*misses +disagree TIMED OUT after 900`, out.String())
	require.ErrorContains(t, late.noteDetectors([]opsapi.RunView{
		{Kind: ops.Code, Error: "no such table"},
	}), "no such table")
}

func TestEventuallyEndsWithTheFirstError(t *testing.T) {
	t.Parallel()
	asked := 0
	require.NoError(t, eventually(t.Context(), time.Minute, func() (bool, error) { asked++; return asked == 2, nil }))
	require.Equal(t, 2, asked)
	require.ErrorIs(t, eventually(t.Context(), time.Minute, func() (bool, error) { return false, context.Canceled }),
		context.Canceled)
	require.ErrorContains(t,
		eventually(t.Context(), time.Nanosecond, func() (bool, error) { return false, nil }), "in time")
}
