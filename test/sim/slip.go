package sim

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/procedure"
)

// The property of corrections: a slip is caught at its entry, or its correction is refused as final, or the case ends
// as it does without it. A CleanRun plays a seed once and keeps its tape. Each slip is a replay from the snapshot
// before its entry.

// Verdict is how a slip has ended.
type Verdict string

// The first three verdicts satisfy the property.
const (
	Caught    Verdict = "caught"
	Corrected Verdict = "corrected"
	Final     Verdict = "final"
	Failed    Verdict = "failed"
	Untested  Verdict = "untested" // the replay cannot tell: see Slip.Why
)

// Slip is one wrong value, and what came of it.
type Slip struct {
	Seed             uint64
	Model            string
	ID               string // repeats it within its seed
	Procedure, Field string
	Story            string // the entry, both values, and the moment of the correction
	Verdict          Verdict
	Why              string    // the refusal of a final slip, or the reason of an untested one
	Violation        Violation // the violation of a failed one
}

// Target is a value of a clean run that can be spoiled.
type Target struct {
	Procedure, Field string
	step             int    // the position of its entry on the tape
	number           string // the number of the case whose form has it
	value            typedValue
}

// generatedProcedure is the name under which the slips of all random definitions are counted, by the
// type of their field.
const generatedProcedure = "generated"

// CleanRun is a seed that has been played without a slip.
type CleanRun struct {
	Targets []Target
	// Violations are those of the clean run itself. It has no targets then.
	Violations []Violation
	// Losses is after how many of 100 writes the engine loses its data, in every second replay.
	Losses int

	w      *World
	tape   *tape
	ending ending
	// controls has, by position, why the tape does not lead to the same ending from there even without a
	// slip; "": it does.
	controls map[int]string
	prepare  func(*slipRun) // lets a test choose the moment, and plant a fault; it may be nil
}

// livelySteps is for how many steps the people of an odd seed take detours, so that the fields of returns and
// amendments are written.
const livelySteps = 60

// PlayClean plays the first round of a seed in the migrated SQLite database of dir, and hands the run to use.
func PlayClean(
	ctx context.Context, seed uint64, model Model, models []Model, dir string, use func(*CleanRun) error,
) (err error) {
	w := newWorld(seed, model, models)
	defer func() { err = errors.Join(err, w.close()) }()
	if err := w.open(ctx, "sqlite:"+filepath.Join(dir, DatabaseFile), dir); err != nil {
		return fmt.Errorf("seed %d: %w", seed, err)
	}

	run := &CleanRun{w: w, tape: &tape{dir: dir, revealed: map[string]*tapedStep{}}, controls: map[int]string{}}
	w.Platform.Fails = func(string) bool { return false }
	w.guard(func() {
		w.Calm = true
		if model.Precede != nil {
			model.Precede(w)
		}
		w.Tape, w.Calm = run.tape, seed%2 == 0
		model.File(w)
		w.Observe()
		w.playUntilClosed(int(seed%2) * livelySteps)
		run.tape.stop(w)
		run.ending = w.readEnding(run.tape.lastStates())
	})

	if run.Violations = w.Violations; len(run.Violations) == 0 {
		run.findTargets()
	}
	return use(run)
}

// findTargets lists every value that a filing or an answer has written.
func (run *CleanRun) findTargets() {
	for position, s := range run.tape.steps {
		c := run.caseOfEntry(position)
		if c == nil {
			continue
		}

		var schema valueSchema
		c.Decode(c.Filing.Schema, &schema)
		for _, v := range listWritten(typedValue{schema: schema, value: s.form}, s.before[c.Number].form) {
			t := Target{Procedure: string(c.Case.Kind), Field: v.field(), step: position, number: c.Number, value: v}
			if c.Driver.Coverage == NoCoverage {
				t.Procedure, t.Field = generatedProcedure, fmt.Sprint(v.schema.Type, " ", v.schema.Format)
			}
			if v.path[0] == procedure.VersionField && c.Driver.Coverage != NoCoverage {
				continue
			}
			if s.task.Case != c.Number || slices.Contains(c.Stage(s.task.Stage).Writes, v.path[0]) {
				run.Targets = append(run.Targets, t)
			}
		}
	}
}

// caseOfEntry returns the case whose form the step at a position has written: that of its task, or else a new
// one. It may be nil.
func (run *CleanRun) caseOfEntry(position int) *Case {
	s := run.tape.steps[position]
	if s.snapshot == "" {
		return nil
	}

	after := run.tape.writeFrom(position + 1).before
	if len(listChanges(s.before[s.task.Case].form, after[s.task.Case].form)) > 0 {
		return run.w.Case(s.task.Case)
	}

	for _, c := range run.w.Cases {
		isNew := s.before[c.Number].Number == "" && after[c.Number].Number != ""
		// as a complaint is under its election
		isFiledUnderAnother := s.task.Case == "" && s.before[c.Case.Parent].Number != ""
		if isNew && (c.Case.Parent == s.task.Case || isFiledUnderAnother) {
			return c
		}
	}

	return nil
}

// slipID names the slips that a draw makes of a target.
func slipID(t Target, draw uint64) string {
	return fmt.Sprintf("%d:%s:%d", t.step, strings.Join(t.value.path, "."), draw)
}

// Repeat plays the slip with an id again.
func (run *CleanRun) Repeat(ctx context.Context, id string) ([]Slip, error) {
	draw, _ := strconv.ParseUint(id[strings.LastIndex(id, ":")+1:], 10, 64) // a wrong one matches no target
	i := slices.IndexFunc(run.Targets, func(t Target) bool { return slipID(t, draw) == id })
	if i < 0 {
		return nil, fmt.Errorf("seed %d has no slip %s", run.w.Seed, id)
	}
	return run.Spoil(ctx, run.Targets[i], draw)
}

// Spoil enters wrong values for a target until one is accepted, and plays that to its end. draw decides the
// values and the moment.
func (run *CleanRun) Spoil(ctx context.Context, t Target, draw uint64) ([]Slip, error) {
	s := &slipRun{clean: run, Target: t}
	s.slip = Slip{
		Seed:      run.w.Seed,
		Model:     run.w.Model.Name,
		ID:        slipID(t, draw),
		Procedure: t.Procedure,
		Field:     t.Field,
	}

	violations, err := run.replayFrom(ctx, t.step, draw, func(r *replay) {
		s.replay = r
		if run.prepare != nil {
			run.prepare(s)
		}
		s.play()
	})
	if err != nil || (len(violations) == 0 && s.slip.Verdict == "") {
		return s.caught, err
	}

	if len(violations) > 0 {
		s.slip.Verdict, s.slip.Violation = Failed, violations[0]
		why, err := run.control(ctx, t.step)
		if err != nil {
			return nil, err
		}
		if why != "" {
			s.slip.Verdict, s.slip.Why = Untested, "the tape does not replay without a slip: "+why
		}
	}

	return append(s.caught, s.slip), nil
}

// control replays the tape from a position without a slip, and returns the first difference or "".
func (run *CleanRun) control(ctx context.Context, position int) (string, error) {
	if why, known := run.controls[position]; known {
		return why, nil
	}

	violations, err := run.replayFrom(ctx, position, 0, func(r *replay) {
		for _, step := range run.tape.steps[position:] {
			r.reach(step)
			if no := r.take(step, nil); no != nil {
				r.Fatalf("slip.misfit."+no.code, "", "%s", no.text)
			}
		}
		r.seatStaff()
		comparison{w: r.World}.compare(run.ending, r.readEnding(r.states))
	})

	run.controls[position] = ""
	if len(violations) > 0 {
		run.controls[position] = violations[0].Rule + ": " + violations[0].Message
	}
	return run.controls[position], err
}

// replayFrom hands play a replay that stands before the step at a position, and returns what it violates.
func (run *CleanRun) replayFrom(
	ctx context.Context, position int, draw uint64, play func(*replay),
) (_ []Violation, err error) {
	dir, err := os.MkdirTemp(run.tape.dir, "replay")
	if err != nil {
		return nil, err
	}
	r := newReplay(run.w, run.tape, position, draw)
	defer func() { err = errors.Join(err, r.close(), os.RemoveAll(dir)) }()
	if err := r.start(ctx, run.w, dir); err != nil {
		return nil, err
	}
	r.guard(func() {
		r.rebuildCases()
		play(r)
	})
	return r.Violations, nil
}
