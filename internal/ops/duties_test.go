package ops

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

func TestSweep_UnreadableDutiesHideNoTaskAndResolveNothing(t *testing.T) {
	t.Parallel()
	k := &shelf{known: map[Kind][]Incident{}, runs: map[Kind]Run{}}
	var tasks []Finding
	s := Sweep{
		Store:     k,
		Logger:    slog.New(slog.DiscardHandler),
		Watch:     func() time.Time { return nine },
		Now:       func(context.Context) (time.Time, error) { return nine, nil },
		Detectors: []Detector{looking{Silent, func() ([]Finding, error) { return tasks, nil }}},
	}
	late := awaited.Duty{Key: "k", Day: calendar.DateOf(nine).AddDays(-3), Holders: []procedure.Holder{{Unit: "01"}}}
	s.Duties = func(context.Context) (awaited.DutyBatch, error) {
		return awaited.DutyBatch{ByDistrict: map[string][]awaited.Duty{"": {late}}}, nil
	}
	require.NoError(t, s.Run(t.Context()))

	tasks = []Finding{{Cause: "task"}}
	s.Duties = func(context.Context) (awaited.DutyBatch, error) { return awaited.DutyBatch{}, errors.New("unreadable") }
	require.NoError(t, s.Run(t.Context()))
	open := slicex.FilterMap(k.known[Silent], func(i Incident) (string, bool) { return i.Cause, i.State == Open })
	require.Equal(t, []string{"duty/k", "task"}, open)
	require.Equal(t, "unreadable", k.known[Sweeping][0].Facts["error"])
}

func TestTheFindingsOfADutyGiveItsDeadline(t *testing.T) {
	t.Parallel()
	d := awaited.Duty{
		Day:         calendar.DateOf(nine).AddDays(-3),
		HasDeadline: true,
		Holders:     []procedure.Holder{{Unit: "01"}},
	}
	require.Contains(t, newDutyFinding(d, Overdue, nine).Sentence.Text, "超期 3 日")
	require.Contains(t, newDutyFinding(d, Unmanned, nine).Sentence.Text, d.Day.Seen(nine))
}

func TestSweep_ResolvesNoDutyOfASkippedDistrict(t *testing.T) {
	t.Parallel()
	k := &shelf{known: map[Kind][]Incident{}, runs: map[Kind]Run{}}
	s := Sweep{
		Store:     k,
		Watch:     clockAt(nine),
		Now:       func(context.Context) (time.Time, error) { return nine, nil },
		Detectors: []Detector{looking{Silent, func() ([]Finding, error) { return nil, nil }}},
	}

	stateAfter := func(batch awaited.DutyBatch) State {
		s.Duties = func(context.Context) (awaited.DutyBatch, error) { return batch, nil }
		require.NoError(t, s.Run(t.Context()))
		return k.known[Silent][0].State
	}

	late := awaited.Duty{Key: "k", Day: calendar.DateOf(nine).AddDays(-3), Holders: []procedure.Holder{{Unit: "01"}}}
	require.Equal(t, Open, stateAfter(awaited.DutyBatch{ByDistrict: map[string][]awaited.Duty{"XW": {late}}}))
	require.Equal(t, Open, stateAfter(awaited.DutyBatch{Skipped: []string{"XW"}}))
	require.Equal(t, Resolved, stateAfter(awaited.DutyBatch{Skipped: []string{"LH"}}))
}

func TestSweep_ReadsDutiesWhileTheEngineIsCompared(t *testing.T) {
	t.Parallel()
	k := &shelf{known: map[Kind][]Incident{}, runs: map[Kind]Run{}}
	hasCompared := make(chan struct{})
	nothing := func() ([]Finding, error) { return nil, nil }
	late := awaited.Duty{Day: calendar.DateOf(nine).AddDays(-3), Holders: []procedure.Holder{{Unit: "01"}}}
	overdue, vacant := late, late
	overdue.HasDeadline = true
	vacant.Vacant = true

	s := Sweep{
		Store:  k,
		Logger: slog.New(slog.DiscardHandler),
		Watch:  clockAt(nine),
		Now:    func(context.Context) (time.Time, error) { return nine, nil },
		Detectors: []Detector{
			looking{Disagree, func() ([]Finding, error) { close(hasCompared); return nil, nil }},
			looking{Unmanned, nothing},
			looking{Overdue, nothing},
			looking{Silent, nothing},
		},
		Duties: func(ctx context.Context) (awaited.DutyBatch, error) {
			select {
			case <-hasCompared:
				return awaited.DutyBatch{ByDistrict: map[string][]awaited.Duty{"": {late, overdue, vacant}}}, nil
			case <-ctx.Done():
				return awaited.DutyBatch{}, ctx.Err()
			}
		},
	}

	require.NoError(t, s.Run(t.Context()))
	for _, kind := range []Kind{Unmanned, Overdue, Silent} {
		require.Equal(t, 1, k.runs[kind].Found, kind)
	}
}
