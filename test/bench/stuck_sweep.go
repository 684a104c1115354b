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
	"gongzhi/server/opsapi"
	"gongzhi/store/stores"
)

// sweepsEach is how often a sweep is measured.
const sweepsEach = 5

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
	closed int
	first  time.Duration // it may find much that is new
	took   sample
	slow   string // the slowest detectors of the last one
	// timedOut is true if a detector of the last one ran out of time.
	timedOut bool
}

// noteDetectors keeps the slow detectors of a sweep. One that timed out misses the target, which depends on the machine. Any other
// failure is an error.
func (s *swept) noteDetectors(runs []opsapi.RunView) error {
	var parts []string
	for _, r := range runs {
		switch {
		case strings.Contains(r.Error, "deadline exceeded"): // from a context, or from the engine
			s.timedOut = true
			parts = append(parts, fmt.Sprintf("%s TIMED OUT after %d", r.Kind, r.TookMS))
		case r.Error != "":
			return fmt.Errorf("the detector %s failed: %s", r.Kind, r.Error)
		case r.TookMS >= 20:
			parts = append(parts, fmt.Sprintf("%s %d", r.Kind, r.TookMS))
		}
	}
	s.slow = strings.Join(parts, ", ")
	return nil
}

// sweeps asks for sweeps one after the other.
func (x *standstill) sweeps(ctx context.Context, closed int) (swept, error) {
	out := swept{closed: closed, first: x.first}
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
	}
	var runs opsapi.RunsView
	if err := x.operator.Get(ctx, "/incidents/runs", &runs); err != nil {
		return out, err
	}
	if err := out.noteDetectors(runs.Runs); err != nil {
		return out, err
	}
	fmt.Fprintf(x.out, "sweeps over %d open and %d closed cases: first %s s, then %s s at most\n",
		x.open, closed, secs(out.first), secs(out.took.at(100)))
	return out, nil
}

// sweep asks for one sweep and waits until it is done. The API waits for ten seconds at most, and a second request would start another
// sweep, so the end of a longer one is read from the store.
func (x *standstill) sweep(ctx context.Context) (time.Duration, error) {
	began := time.Now()
	r, err := x.operator.Send(ctx, apiclient.Request{Method: http.MethodPost, Path: "/incidents/sweep", Key: rand.Text(), Body: map[string]any{}})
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
		return []string{name, strconv.Itoa(x.open), strconv.Itoa(s.closed), secs(s.first), secs(s.took.at(50)), secs(s.took.at(100)),
			fmt.Sprintf("< %s: %s", maxSweep, verdict(worst < maxSweep && !s.timedOut)), s.slow}
	}
	fmt.Fprintf(x.out, "\nA sweep: POST /incidents/sweep until it is done, with all that it stores; %d, one after the other. The first one\n"+
		"is that of the program's start; over few closed cases it finds everything anew.\n", sweepsEach)
	return x.table("sweeps|open|closed|first s|p50 s|max s|required|detectors that took 20 ms and more, ms", [][]string{
		row("few closed", few), row("ten times as many", many), row(fmt.Sprintf("%d workflows are gone: every case is compared", gone), differing),
		{"ratio of the second to the first", "", "", "", fmt.Sprintf("%.2f", many.took.at(50).Seconds()/few.took.at(50).Seconds())},
	})
}

// secs writes a duration in seconds.
func secs(d time.Duration) string { return fmt.Sprintf("%.2f", d.Seconds()) }
