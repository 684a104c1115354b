package ops

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/slicex"
)

// IncidentStore stores incidents.
type IncidentStore interface {
	// Fold reads the incidents of a kind that are unresolved or ended after endedAfter, passes them to f and stores
	// the changes, in one transaction that excludes other folds of the kind. It assigns ids to new incidents and
	// stores the run.
	Fold(ctx context.Context, kind Kind, endedAfter time.Time, run Run, f func(known []Incident) []Change) error
	// Runs returns the last run of each detector.
	Runs(ctx context.Context) ([]Run, error)
}

// Sweep runs all detectors of stuck work, and updates the list of incidents from what they find.
type Sweep struct {
	Detectors []Detector
	Store     IncidentStore
	Now       func(ctx context.Context) (time.Time, error) // case time
	Watch     func() time.Time                             // real time, to measure how long a detector takes
	Logger    *slog.Logger
	// Duties returns the work that no task asks for, and with an error the part of it that could be
	// read. It may be nil.
	Duties func(context.Context) (awaited.DutyBatch, error)
	// Suspect is given the cases that the sweep could not read, for UnreadableDetector. It may be nil.
	Suspect func(ctx context.Context, numbers []string) error
}

const detectorTimeout = 20 * time.Second

// slowFailure is the time after which a failed run counts as timed out. The engine's client has shorter timeouts of its
// own, and their errors do not always wrap the context's.
const slowFailure = 5 * time.Second

// Run runs the detectors and merges their findings into the stored incidents; it skips those that need a stopped
// engine. A failed detector does not stop the others, and becomes an incident unless it is only delayed. The incidents
// of a failed or skipped detector stay unchanged. If only some items were bad, its findings are stored, but no incident
// is resolved whose cause they may hide.
func (s *Sweep) Run(ctx context.Context) error {
	now, err := s.Now(ctx)
	if err != nil {
		return err
	}

	ctx = damage.WithNotes(ctx)
	readDuties := sync.OnceValues(func() (awaited.DutyBatch, []Finding) { return s.readDuties(ctx, now) })
	var detections, ahead []func() detection
	for _, d := range s.Detectors {
		detect := sync.OnceValue(func() detection { return s.detect(ctx, d, now) })
		detections = append(detections, detect)
		if runsAhead(d.Kind()) {
			ahead = append(ahead, detect)
		}
	}

	// The first detectors mostly wait for the engine, so what does not depend on them is read meanwhile.
	go func() {
		readDuties()
		for _, detect := range ahead {
			detect()
		}
	}()

	isUnread := func(i Incident) bool {
		if i.Facts[FactDuty] == "" {
			return false
		}
		duties, unread := readDuties()
		return len(unread) > 0 || slices.Contains(duties.Skipped, i.Facts[factDistrict])
	}

	var failed []Finding
	var errs []error
	noEngine := false
	for i, d := range s.Detectors {
		if noEngine && d.Kind().NeedsEngine() {
			errs = append(errs,
				s.Store.Fold(ctx, d.Kind(), now, Run{Kind: d.Kind(), At: now, Error: NoEngine.Title()}, noChanges))
			continue
		}

		var duties awaited.DutyBatch
		if includesDuties(d.Kind()) {
			duties, _ = readDuties()
		}

		detected := detections[i]()
		found, err := addDutyFindings(detected.found, d.Kind(), duties, now), detected.err
		noEngine = noEngine || (d.Kind() == NoEngine && len(found) > 0)

		run := Run{Kind: d.Kind(), At: now, Took: detected.took, Found: len(found)}
		if err := skipUnreadable(ctx, err); err != nil {
			s.Logger.ErrorContext(ctx, "detector failed", "kind", d.Kind(), "error", err)
			run.Error = err.Error()
			if !s.isDelayed(ctx, run, err) {
				failed = append(failed, newFailureFinding(string(d.Kind()), d.Kind().Title(), err, now))
			}
		}

		switch {
		case err == nil:
			errs = append(errs, s.saveFindings(ctx, run, found, isUnread))
		case each.IgnoreBadItems(err) == nil:
			errs = append(errs, s.saveFindings(ctx, run, found, mayBeHiddenBy(err)))
		default:
			errs = append(errs, s.Store.Fold(ctx, d.Kind(), now, run, noChanges))
		}
	}

	_, unread := readDuties()
	if s.Suspect != nil {
		errs = append(errs, s.Suspect(ctx, damage.Noted(ctx)))
	}

	failed = slices.Concat(unread, failed)
	run := Run{Kind: Sweeping, At: now, Found: len(failed)}
	return errors.Join(append(errs, s.saveFindings(ctx, run, failed, isUnread))...)
}

// runsAhead reports whether the detector of a kind runs before its turn. Those that do read much of the database, and
// need neither the engine nor the incidents that the same sweep stores.
func runsAhead(kind Kind) bool { return kind == Unmanned || kind == Clock }

// detection is the result of one detector.
type detection struct {
	found []Finding
	err   error
	took  time.Duration
}

func (s *Sweep) detect(ctx context.Context, d Detector, now time.Time) detection {
	began := s.Watch()
	found, err := runGuarded(ctx, func(ctx context.Context) ([]Finding, error) { return d.Detect(ctx, now) })
	return detection{found: found, err: err, took: s.Watch().Sub(began)}
}

// isDelayed reports whether a run that failed with cause has timed out either for the first time, or within
// LostAfter of the detector's last success. That happens while the engine works off a backlog of reminders, and
// needs no operator.
func (s *Sweep) isDelayed(ctx context.Context, run Run, cause error) bool {
	if !errors.Is(cause, context.DeadlineExceeded) && run.Took < slowFailure {
		return false
	}
	runs, err := s.Store.Runs(ctx)
	if err != nil {
		return false
	}
	failedBefore := slices.ContainsFunc(runs, func(r Run) bool { return r.Kind == run.Kind && r.Error != "" })
	return !failedBefore || run.At.Sub(lastSuccess(runs, run.Kind)) < LostAfter
}

func noChanges([]Incident) []Change { return nil }

// saveFindings stores a detector's run and merges its findings into the incidents of its kind. An incident that was not
// found stays unchanged if isUnread reports that the sweep may not have read its subject.
func (s *Sweep) saveFindings(ctx context.Context, run Run, found []Finding, isUnread func(Incident) bool) error {
	isChecked := func(i Incident) bool { return !isUnread(i) || hasCause(found, i.Cause) }
	err := s.Store.Fold(ctx, run.Kind, run.At.Add(-reopenWindow), run, func(known []Incident) []Change {
		return Merge(run.Kind, slicex.Filter(known, isChecked), found, run.At)
	})
	if err != nil {
		return fmt.Errorf("fold %s: %w", run.Kind, err)
	}
	return nil
}

// runGuarded calls read with a timeout. It turns a panic into an error, so that the other detectors still run.
func runGuarded[T any](ctx context.Context, read func(context.Context) (T, error)) (found T, err error) {
	ctx, cancel := context.WithTimeout(ctx, detectorTimeout)
	defer cancel()
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("panic: %v", p)
		}
	}()
	return read(ctx)
}

func newFailureFinding(cause, title string, err error, now time.Time) Finding {
	return Finding{
		Cause:       cause,
		Sentence:    plainSentence("「"+title+"」的检测未能完成，该类卡点的状态暂无法更新。", wording.ToneRed),
		Since:       now,
		Responsible: "运维",
		Facts:       map[string]string{"error": err.Error()},
	}
}
