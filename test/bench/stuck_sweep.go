package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/ops"
	"gongzhi/internal/store/stores"
	"gongzhi/server/opsapi"
)

// sweepsEach is how often a sweep is measured.
const sweepsEach = 3

// firstSweep waits for the end of the first sweep since a moment and says how long it took.
func firstSweep(ctx context.Context, s *stores.Store, since time.Time) (took time.Duration, err error) {
	err = eventually(ctx, 2*time.Minute, func() (bool, error) {
		runs, err := s.Runs(ctx)
		for _, r := range runs {
			if r.Kind == ops.Sweeping && r.At.After(since) { // the last that a sweep writes
				took = time.Since(r.At)
				return true, err
			}
		}
		return false, err
	})
	return took, err
}

// swept is what the sweeps over one state of the database took.
type swept struct {
	open   int
	closed int
	first  time.Duration // it may find much that is new
	took   sample
	slow   string // the slowest detectors of the last one, or of the first in which one timed out
	// timedOut is true if a detector of any of them ran out of time.
	timedOut bool
}

// noteDetectors keeps the slow detectors of a sweep. One that timed out misses the target, which depends on the
// machine. Any other failure is an error.
func (s *swept) noteDetectors(runs []opsapi.RunView) error {
	var parts []string
	timedOutBefore := s.timedOut
	for _, r := range runs {
		switch {
		case strings.Contains(r.Error, "deadline exceeded"): // from a context, or from the engine
			s.timedOut = true
			parts = append(parts, fmt.Sprintf("%s TIMED OUT after %d", r.Kind, r.TookMS))
		case r.Error != "":
			return fmt.Errorf("the detector %s failed: %s", r.Kind, r.Error)
		case r.Kind == ops.Sweeping && r.Found > 0: // the duties have no run of their own
			s.timedOut = true
			parts = append(parts, fmt.Sprintf("%d FAILED, counting the duties", r.Found))
		case r.TookMS >= 20:
			parts = append(parts, fmt.Sprintf("%s %d", r.Kind, r.TookMS))
		}
	}

	if !timedOutBefore {
		s.slow = strings.Join(parts, ", ")
	}
	return nil
}

// sweeps asks for sweeps one after the other.
func (x *standstill) sweeps(ctx context.Context) (swept, error) {
	out := swept{open: len(x.numbers), closed: len(x.over), first: x.first}
	noteLastSweep := func() error {
		var runs opsapi.RunsView
		if err := x.operator.Get(ctx, "/incidents/runs", &runs); err != nil {
			return err
		}
		return out.noteDetectors(runs.Runs)
	}
	if err := noteLastSweep(); err != nil {
		return out, err
	}

	times := sweepsEach
	if x.quick {
		times = 1
	}

	for range times {
		took, err := x.sweep(ctx)
		if err != nil {
			return out, err
		}
		out.took = append(out.took, took)
		if err := noteLastSweep(); err != nil {
			return out, err
		}
	}

	fmt.Fprintf(x.out, "sweeps over %d open and %d closed cases: first %s s, then %s s at most (ms: %s)\n",
		out.open, out.closed, secs(out.first), secs(out.took.at(100)), out.slow)
	return out, nil
}

// sweep asks for one sweep and waits until it is done. The API waits for ten seconds at most, and a second request
// would start another sweep, so the end of a longer one is read from the store.
func (x *standstill) sweep(ctx context.Context) (time.Duration, error) {
	began := time.Now()
	r, err := x.operator.Send(ctx, apiclient.Request{
		Method: http.MethodPost,
		Path:   "/incidents/sweep",
		Key:    rand.Text(),
		Body:   map[string]any{},
	})
	if err != nil {
		return 0, err
	}

	var s opsapi.Swept
	if err := r.Decode(&s); err != nil {
		return 0, err
	}
	if !s.Done {
		_, err = firstSweep(ctx, x.store, began)
	}

	return time.Since(began), err
}

func (x *standstill) printSweeps(few, many, differing swept, gone int) error {
	row := func(name string, s swept) []string {
		worst := max(s.first, s.took.at(100))
		return []string{
			name,
			strconv.Itoa(s.open),
			strconv.Itoa(s.closed),
			secs(s.first),
			secs(s.took.at(50)),
			secs(s.took.at(100)),
			fmt.Sprintf("< %s: %s", maxSweep, verdict(worst < maxSweep && !s.timedOut)),
			s.slow,
		}
	}
	fmt.Fprintf(
		x.out,
		"\nA sweep: POST /incidents/sweep until it is done, with all that it stores; %d, one after the other. The first one\n"+
			"is that of the program's start, and finds everything anew.\n",
		sweepsEach,
	)
	return x.table("sweeps|open|closed|first s|p50 s|max s|required|detectors that took 20 ms and more, ms", [][]string{
		row("few cases", few),
		row("all cases", many),
		row(fmt.Sprintf("%d workflows are gone: every case is compared", gone), differing),
	})
}

// secs writes a duration in seconds.
func secs(d time.Duration) string { return fmt.Sprintf("%.2f", d.Seconds()) }
