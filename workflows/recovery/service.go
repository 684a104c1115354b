package recovery

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/workflows/caserun"
)

// Store reads the stored events, inputs and commands of cases.
type Store interface {
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
	// LastWorkflowEvent returns the last event up to the end of the case, or the zero event if it has none.
	LastWorkflowEvent(ctx context.Context, number string) (procedure.Event, error)
	Inputs(ctx context.Context, number string) ([]record.RecordedInputs, error)
	Command(ctx context.Context, id string) (record.Command, error)
	WithDefinitionText(ctx context.Context, f procedure.Filing) (procedure.Filing, error)
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
}

// Engine starts and signals workflows in Temporal.
type Engine interface {
	// Recover starts the workflow of a case from a script, in the place of any that it has.
	Recover(ctx context.Context, filing procedure.Filing, head int64, script []byte) error
	Tell(ctx context.Context, numbers []string, signal string, payload any) error
}

// Inspector reads and terminates workflows.
type Inspector interface {
	Inside(ctx context.Context, number string) (in record.Inside, ok bool, err error)
	Progress(ctx context.Context, in record.Inside, seq int64, whole bool) (record.Progress, error)
	Terminate(ctx context.Context, in record.Inside, by record.RepairRequest) error
}

// Service compares the workflow of a case in Temporal with its event log (its "record"), and rebuilds the workflow.
type Service struct {
	Store     Store
	Engine    Engine
	Inspector Inspector
	// Workflow returns the workflow of a filing, or nil.
	Workflow func(procedure.Filing) caserun.Func
	// Plan is the activity. PastActivityResults answers for all others that have a result: see module.Module.
	Plan                func(context.Context, activities.PlanRequest) (activities.Plan, error)
	PastActivityResults func(context.Context, record.PastCall) ([]any, error)
	Clock               func() procedure.Clock
	Now                 func() time.Time // case time
	Logger              *slog.Logger
}

// Compare says how the workflow of a case differs from its record. It reads only the end of the history.
func (s *Service) Compare(ctx context.Context, number string) (record.Drift, error) {
	return s.compare(ctx, number, false)
}

// Examine says how the workflow of a case differs from its record. Unlike Compare it reads the whole history, and so
// finds any damage.
func (s *Service) Examine(ctx context.Context, number string) (record.Drift, error) {
	return s.compare(ctx, number, true)
}

// compare does the work of Compare and, with whole, of Examine.
func (s *Service) compare(ctx context.Context, number string, whole bool) (record.Drift, error) {
	last, err := s.Store.LastWorkflowEvent(ctx, number) // first: the engine has every event before the record does
	if err != nil {
		return record.InStep, err
	}
	if last.Seq == 0 {
		return record.Unrecorded, nil
	}

	closed := last.Type == procedure.CaseClosed
	in, known, err := s.Inspector.Inside(ctx, number)
	if err != nil {
		return record.InStep, err
	}

	var p record.Progress
	if in.Running() {
		if p, err = s.Inspector.Progress(ctx, in, last.Seq, whole); err != nil {
			return record.InStep, err
		}
		if p.Damaged && !closed {
			return record.Damaged, nil
		}

		// The sender of the later command will record its events, unless the database has lost that command.
		if p.Later != "" && p.Reached && !closed {
			if _, err := s.Store.Command(ctx, p.Later); procedure.AsError(err) != nil {
				return record.Ahead, nil
			} else if err != nil {
				return record.InStep, err
			}
		}

		if !p.Reached || (p.Type != "" && (p.Type != last.Type || !p.At.Truncate(time.Microsecond).Equal(last.At))) {
			if closed {
				return record.Outlived, nil
			}
			return record.Behind, nil
		}
	}

	if closed || (in.Running() && p.Recorded <= last.Seq) {
		return record.InStep, nil
	}

	switch last, err = s.Store.LastWorkflowEvent(ctx, number); { // the case may have gone on meanwhile
	case err != nil || last.Type == procedure.CaseClosed || (in.Running() && p.Recorded <= last.Seq):
		return record.InStep, err
	case in.Running():
		return record.Ahead, nil
	case known:
		return record.Ended, nil
	}

	return record.Missing, nil
}

// Batch recovers cases that may be linked with each other. It is not safe for concurrent use.
type Batch struct {
	replayer
	by      record.RepairRequest
	dry     bool
	signals []Signal
}

// Batch returns an empty Batch for recovering cases. by is passed on when it terminates a workflow. A dry batch only
// checks the cases.
func (s *Service) Batch(by record.RepairRequest, dry bool) *Batch {
	return &Batch{replayer: replayer{Service: s, known: map[string]*replayResult{}}, by: by, dry: dry}
}

// SetDry sets whether Recover only checks cases (dry) or rebuilds them. The batch keeps the results of the
// replays that it has run.
func (b *Batch) SetDry(dry bool) { b.dry = dry }

// Recover gives an open case a new workflow that continues after its last event, and terminates that of a closed case.
// The record does not change. If the case cannot be rebuilt, the error is a *procedure.Error that says why, and its
// workflow is left as it is.
func (b *Batch) Recover(ctx context.Context, number string) error {
	c, err := b.replay(ctx, number)
	if err != nil {
		return err
	}

	if c.detail != nil {
		b.Logger.WarnContext(ctx, "a case cannot be replayed", "case", number, "status", c.why, "error", c.detail)
	}
	if c.closed {
		return b.terminateClosedCase(ctx, c)
	}
	if why := cmp.Or(c.why, c.doubt); why != nil || b.dry {
		return why
	}

	c.filing.Clock = b.Clock()
	if err := b.Engine.Recover(ctx, c.filing, c.head, c.script); err != nil {
		return err
	}

	cal, err := b.Store.Calendar(ctx, "")
	if err != nil {
		return err
	}
	isEarlier := func(version string) bool { return version != cal.Version() }
	if slices.ContainsFunc(c.provisional, isEarlier) { // that year's days off may have been loaded since
		news := procedure.CalendarNews{Version: cal.Version()}
		b.signals = append(b.signals, Signal{
			Outgoing: caserun.Outgoing{To: number, Name: procedure.CalendarSignal, Payload: news},
		})
	}

	b.signals = append(append(b.signals, c.missed...), currentSignals(c.sent, false)...)
	return nil
}

// terminateClosedCase terminates the workflow that a closed case still has, and queues the case's signals for Finish. A
// dry batch does neither.
func (b *Batch) terminateClosedCase(ctx context.Context, c *replayResult) error {
	if b.dry {
		return nil
	}
	b.signals = append(b.signals, currentSignals(c.sent, true)...)
	in, _, err := b.Inspector.Inside(ctx, c.filing.Case)
	if err != nil || !in.Running() {
		return err
	}
	return b.Inspector.Terminate(ctx, in, b.by)
}

// Finish sends again the signals between linked cases that the engine may have lost. Call it last, when their
// receivers are back.
func (b *Batch) Finish(ctx context.Context) error {
	var errs []error
	for _, s := range b.signals {
		errs = append(errs, b.Engine.Tell(ctx, []string{s.To}, s.Name, s.Payload))
	}
	b.signals = nil
	return errors.Join(errs...)
}
