package sim

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime/debug"
	"slices"
)

// Result is what one seed came to.
type Result struct {
	Seed       uint64
	Model      string
	Cases      map[string]int // by kind; definitions by the name of their model
	Violations []Violation
	Coverage   Coverage
	Steps      []string
	Records    map[string][]string // by case
	Losses     int                 // the losses of the engine's data
}

// Run plays one seed with one model, on a migrated database that is empty or has only the district of that seed.
// Files are kept in dir.
func Run(ctx context.Context, seed uint64, model Model, models []Model, databaseURL, dir string) (_ Result, err error) {
	w := newWorld(seed, model, models)
	defer func() { err = errors.Join(err, w.close()) }()
	if err := w.open(ctx, databaseURL, dir); err != nil {
		return Result{}, fmt.Errorf("seed %d: %w", seed, err)
	}

	w.guard(func() {
		w.play()
		w.verifyResults(ctx)
		w.checkPictures()
	})

	w.checkPaths(ctx) // also of a script, which ends its seed early
	records := w.records(ctx)
	r := Result{
		Seed:       seed,
		Model:      model.Name,
		Cases:      map[string]int{},
		Violations: w.Violations,
		Coverage:   w.Coverage,
		Steps:      w.trace,
		Records:    records,
		Losses:     w.lost,
	}

	for _, c := range w.Cases {
		if c.Model.Kinds == nil {
			r.Cases[c.Model.Name]++
		} else {
			r.Cases[string(c.Case.Kind)]++
		}
	}

	return r, nil
}

func newWorld(seed uint64, model Model, models []Model) *World {
	w := &World{
		Seed:     seed,
		Rand:     rand.New(rand.NewPCG(seed, 0)),
		Memory:   map[string]any{},
		Model:    model,
		Coverage: Coverage{},
	}
	w.models = append(slices.DeleteFunc(slices.Clone(models), func(m Model) bool { return m.Name == model.Name }),
		model)
	return w
}

// guard calls play, which Fatalf may end. Any other panic becomes a violation.
func (w *World) guard(play func()) {
	defer func() {
		if p := recover(); p != nil && p != (Abort{}) {
			w.Failf("sim.panic", "", "%v\n%s", p, debug.Stack())
		}
	}()
	play()
}

// ModelFor is the model that a seed picks, by the weights.
func ModelFor(seed uint64, models []Model) Model {
	var weighted []Model
	for _, m := range models {
		weighted = append(weighted, slices.Repeat([]Model{m}, m.Weight)...)
	}
	return weighted[rand.New(rand.NewPCG(seed, 1)).IntN(len(weighted))]
}
