package caserun

import (
	"fmt"
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// A checkpoint is the saved state of a case whose procedure is defined as data. The case continues from it in a new
// Temporal run when its history gets long. It holds what is open and little of the past, so a case can run for any
// time. Its format is stored in workflow histories and in the database.

// SavedCase is the case's own part of a checkpoint. The interpreter adds its position.
type SavedCase struct {
	procedure.Resume
	State      procedure.CaseState          `json:"state"`
	Sealed     bool                         `json:"sealed,omitempty"`
	Approved   bool                         `json:"approved,omitempty"`
	Amends     int                          `json:"amends,omitempty"`
	Amended    int64                        `json:"amended,omitempty"`
	AsOf       procedure.AsOf               `json:"as_of"`
	Early      map[string]procedure.Outcome `json:"early,omitempty"`
	Followers  []string                     `json:"followers,omitempty"`
	Objections procedure.Objections         `json:"objections"`
	Clocks     []*savedClock                `json:"clocks,omitempty"`
	Order      []string                     `json:"order,omitempty"` // ids of the saved tasks, as they were opened
}

// SavedLane is a parallel branch of the case in a checkpoint.
type SavedLane struct {
	Lane   string             `json:"lane"`
	Opened int                `json:"opened,omitempty"`
	Chain  []string           `json:"chain,omitempty"`
	Wait   *procedure.Waiting `json:"wait,omitempty"`
}

// SavedLineRound is the saved state of a stage that a step of the definition has opened, with the settings of the stage
// that the step has overridden.
type SavedLineRound struct {
	savedRound
	ClockNo int                `json:"clock_no,omitempty"` // in Clocks, from 1: rounds may share one
	Seat    procedure.Seat     `json:"seat"`
	Silence procedure.Silence  `json:"silence,omitempty"`
	Within  *procedure.Span    `json:"within,omitempty"`
	Answers []procedure.Answer `json:"answers"`

	MustReach bool `json:"must_reach,omitempty"`
}

// CheckpointWhenLong returns at once. When the history is long, the case is idle and canSave is true, the case
// continues in a new run with the filing that save returns. A run without a journal also does so as soon as
// isHardToRecover is true.
func (c Control) CheckpointWhenLong(isHardToRecover, canSave func() bool, save func() (procedure.Filing, error)) {
	workflow.Go(c.ctx, func(ctx workflow.Context) {
		c := Control{c.inCoroutine(ctx, &Lane{})}
		isDue := func() bool {
			return c.isHistoryLong() ||
				(isHardToRecover() && !c.player.isPlaying() && ctx.Value(earlierRunKey{}) != nil)
		}

		isPossible := func() bool {
			return c.isAtRest() && canSave() && !c.isAnyLaneWaking(func(*Lane) bool { return true })
		}
		for workflow.Await(ctx, func() bool { return isDue() && isPossible() }) == nil {
			if c.journal() == nil && !c.prepareUnjournalledEnd(isPossible) {
				continue
			}
			next, err := save()
			if err == nil {
				err = c.continueWith(next)
			}
			c.Fail(err) // every lane ends, and records nothing
			return
		}
	})
}

// Continuation returns the error that the workflow must return if the case continues in a new run, and otherwise nil.
func (c Control) Continuation() error {
	if c.continued == nil {
		return nil
	}
	return c.err
}

// prepareUnjournalledEnd prepares a run without a journal for continue-as-new. It stores the pending events, waits for
// the update handlers to finish, and reports whether a checkpoint can be saved.
func (c Control) prepareUnjournalledEnd(canSave func() bool) bool {
	info := workflow.GetInfo(c.ctx)
	length := info.GetCurrentHistoryLength()
	if !c.UsesNewPath(gate.Checkpoint.At(length)) {
		_ = workflow.Await(c.ctx, func() bool { return info.GetCurrentHistoryLength() != length })
		return false
	}
	c.recordEvents(c.ctx)
	_ = workflow.Await(c.ctx, func() bool { return workflow.AllHandlersFinished(c.ctx) })
	yield(c.ctx) // signals of this task are read first
	return c.recorded == c.seq && canSave()
}

// isAtRest reports whether the case is open and has no work in progress that a checkpoint could not save, such as a
// running call, a pending correction or an amendment.
func (c Control) isAtRest() bool {
	if j := c.journal(); j != nil && (j.acting || len(j.blocked.Calls) > 0) {
		return false
	}
	isBusy := c.busyLanes > 0 || c.carriers > 0 || c.runningWatches > 0 || c.redating
	return !c.IsOver() && !isBusy && c.correction.pending == nil && !c.isAmending()
}

// Save returns the state of the case for a checkpoint. It calls saveRounds with a function that saves a round, or nil.
// Only the tasks of those rounds are kept.
func (c Control) Save(saveRounds func(save func(*Round) *SavedLineRound)) SavedCase {
	s := SavedCase{
		Resume:     c.saveCommon(),
		State:      c.state,
		Sealed:     c.irrevocable,
		Approved:   c.approved,
		Amends:     c.corrections,
		Amended:    c.amended,
		AsOf:       c.asOf,
		Early:      c.early,
		Followers:  c.followers,
		Objections: c.objections,
	}

	clocks := slices.DeleteFunc(slices.Clone(c.clocks), func(clock *Clock) bool { return clock.stopped })
	kept := map[*Round]bool{}
	saveRounds(func(r *Round) *SavedLineRound {
		if r == nil {
			return nil
		}

		kept[r] = true
		saved := &SavedLineRound{
			savedRound: r.save(),
			Seat:       r.stage.Seat,
			Silence:    r.stage.Silence,
			Within:     r.stage.Within,
			MustReach:  r.stage.MustReach,
		}

		for _, o := range r.stage.Options {
			saved.Answers = append(saved.Answers, o.Answer)
		}
		if r.clock != nil && !slices.Contains(clocks, r.clock) {
			clocks = append(clocks, r.clock)
		}

		saved.ClockNo = slices.Index(clocks, r.clock) + 1
		return saved
	})

	for _, clock := range clocks {
		s.Clocks = append(s.Clocks, clock.save())
	}
	s.Order = slices.DeleteFunc(slices.Clone(c.order), func(id string) bool { return !kept[c.tasks[id].round] })
	return s
}

// Save returns the lane for a checkpoint.
func (l *Lane) Save() SavedLane {
	return SavedLane{Lane: l.name, Opened: l.children, Chain: l.chain, Wait: l.wait}
}

// NextFiling returns the filing with which the next run starts. Its Resume holds the compressed checkpoint.
func (c Control) NextFiling(checkpoint any) (procedure.Filing, error) {
	packed, err := compress(checkpoint)
	next := c.filing
	next.Resume = &procedure.Resume{Seq: c.seq, Flow: packed}
	next.Facts = c.encodeFacts()
	return next, err
}

// ReadCheckpoint decodes the checkpoint of a filing that NextFiling has returned.
func ReadCheckpoint(filing procedure.Filing, into any) error {
	if err := decompress(filing.Resume.Flow, into); err != nil {
		return fmt.Errorf("checkpoint of %s: %w", filing.Case, err)
	}
	return nil
}

// Restore restores the case without emitting an event. It calls restoreRounds when the clocks are back, and returns
// the names of those that must be watched again.
func (c Control) Restore(s SavedCase, restoreRounds func()) (watched []string) {
	c.state = s.State
	c.irrevocable = s.Sealed
	c.approved = s.Approved
	c.corrections = s.Amends
	c.amended = s.Amended
	c.asOf = s.AsOf
	c.early = s.Early
	c.followers = s.Followers
	c.objections = s.Objections
	if len(s.Followers) > 0 {
		c.ReceiveJoins()
	}

	for _, k := range s.Clocks {
		c.clocks = append(c.clocks, k.restore())
		if k.Watched && !k.Expired && !k.Stopped {
			watched = append(watched, k.Name)
		}
	}

	restoreRounds()
	c.order = s.Order
	return watched
}

// Restore returns the saved lane: outer itself if it has that name, and otherwise a new lane below it.
func (s SavedLane) Restore(outer *Lane) *Lane {
	l := outer
	if s.Lane != outer.name {
		l = &Lane{name: s.Lane, parent: outer}
	}
	l.children = s.Opened
	l.chain = s.Chain
	l.wait = s.Wait
	return l
}

// RestoreRound rebuilds a saved round on lane l and registers its tasks with the case. It returns nil if saved is nil.
func (c Control) RestoreRound(saved *SavedLineRound, l *Lane) *Round {
	if saved == nil {
		return nil
	}

	r := c.restoreRound(saved.savedRound)
	r.lane = l
	r.stage.Seat = saved.Seat
	r.stage.Silence = saved.Silence
	r.stage.Within = saved.Within
	r.stage.MustReach = saved.MustReach
	r.stage.Options = slices.DeleteFunc(slices.Clone(r.stage.Options), func(o procedure.Option) bool {
		return !slices.Contains(saved.Answers, o.Answer)
	})
	if saved.ClockNo > 0 {
		r.clock = c.clocks[saved.ClockNo-1]
	}

	return r
}
