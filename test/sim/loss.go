package sim

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"

	"gongzhi/internal/record"
)

// mayLoseEngine deletes the engine's data before the first step and then at random, and rebuilds the open cases from
// the record as gongzhi recover does.
func (w *World) mayLoseEngine() {
	if w.Model.Losses == 0 || (w.lost > 0 && w.losses.IntN(100) >= w.Model.Losses) {
		return
	}
	w.LoseEngine()
}

// mayLoseEngineSoon loses the engine after one in four of the rare writes that a rebuilt case must repeat.
func (w *World) mayLoseEngineSoon() {
	if w.Model.Losses > 0 && w.losses.IntN(4) == 0 {
		w.LoseEngine()
	}
}

// LoseEngine drops all data of the engine, and rebuilds the open cases from their record.
func (w *World) LoseEngine() {
	var numbers []string
	for _, c := range w.Cases {
		if c.Open() {
			numbers = append(numbers, c.Number)
		}
	}
	w.recoverCases(numbers)
}

// recoverCases deletes the engine's data, and rebuilds some cases in random order.
func (w *World) recoverCases(numbers []string) {
	ctx := context.Background()
	w.Engine.Erase()
	w.lost++
	batch := w.Program.Recovery.Batch(record.RepairRequest{}, false)
	for _, i := range w.losses.Perm(len(numbers)) {
		if err := batch.Recover(ctx, numbers[i]); err != nil {
			w.Fatalf("recover.failed", numbers[i], "%v", err)
		}
	}
	if err := batch.Finish(ctx); err != nil {
		w.Fatalf("recover.signals", "", "%v", err)
	}
}

// varying matches what differs between two runs of a seed: the random ids of files and posts, the digests of rolls, and
// fractions of a second.
var varying = regexp.MustCompile(`[A-Z2-7]{26}|[0-9a-f]{64}|(:\d\d)\.\d+`)

func steady(line string) string { return varying.ReplaceAllString(line, "$1") }

// records returns the events of all cases as lines, by case.
func (w *World) records(ctx context.Context) map[string][]string {
	all := map[string][]string{}
	for _, c := range w.Cases {
		events, err := w.Program.Store.Events(ctx, c.Number, 0, 0)
		if err != nil {
			w.Failf("record.unreadable", c.Number, "%v", err)
		}
		for _, e := range events[min(1, len(events)):] { // the filing has the wall clock
			line := fmt.Sprintf("%d %s %s %s %s",
				e.Seq, e.At.Format("2006-01-02 15:04:05"), e.Type, e.Actor.Name, e.Data)
			all[c.Number] = append(all[c.Number], steady(line))
		}
	}
	return all
}

// CompareWith adds a violation if a case of a run with losses has another record than in a run of the same
// seed without them.
func (r *Result) CompareWith(undisturbed Result) {
	same := 0 // steps
	for same < min(len(r.Steps), len(undisturbed.Steps)) && steady(r.Steps[same]) == steady(undisturbed.Steps[same]) {
		same++
	}
	for _, number := range slices.Sorted(maps.Keys(r.Records)) {
		got, want := append(r.Records[number], "the end"), append(undisturbed.Records[number], "the end")
		for i := range min(len(got), len(want)) {
			if got[i] != want[i] {
				r.Violations = append(r.Violations, Violation{
					Rule:    "recover.differs",
					Seed:    r.Seed,
					Model:   r.Model,
					Case:    number,
					Message: fmt.Sprintf("with the loss of the engine:\n%s\nwithout:\n%s", got[i], want[i]),
					Steps:   r.Steps[:min(same+1, len(r.Steps))],
				})
				return
			}
		}
	}
}
