package workflows

import (
	"encoding/json"
	"reflect"
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/workflows/gate"
)

// A checkpoint is the state of an interpreted case as data. It holds what is open and little of the past, so a case can run for any time.
// Its format is part of histories and of the store.

type flowCheckpoint struct {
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

	Entered []flow.Entry  `json:"entered,omitempty"`
	Sets    flow.Sets     `json:"sets"`
	Clocks  []*savedClock `json:"clocks,omitempty"`
	Order   []string      `json:"order,omitempty"` // ids of the saved tasks, as they were opened

	Track  *flow.Track        `json:"track"`
	Frames map[int]savedFrame `json:"frames"` // by Track.ID
	Begun  int                `json:"begun"`
}

// savedFrame is the state of a frame, apart from its track.
type savedFrame struct {
	Lane       string             `json:"lane"`
	Opened     int                `json:"opened,omitempty"`
	Chain      []string           `json:"chain,omitempty"`
	Wait       *procedure.Waiting `json:"wait,omitempty"`
	Form       *flow.Values       `json:"form,omitempty"` // nil: that of the case
	Learnt     flow.Values        `json:"learnt,omitempty"`
	Repetition repetition         `json:"repetition,omitzero"`
	Round      *savedFlowRound    `json:"round,omitempty"`
	Last       *savedFlowRound    `json:"last,omitempty"`
	LastFrom   flow.Walk          `json:"last_from,omitzero"`
}

// savedFlowRound is a round with what its line has changed in its stage.
type savedFlowRound struct {
	savedRound
	ClockNo int                `json:"clock_no,omitempty"` // in Clocks, from 1: rounds may share one
	Seat    procedure.Seat     `json:"seat"`
	Silence procedure.Silence  `json:"silence,omitempty"`
	Within  *procedure.Span    `json:"within,omitempty"`
	Answers []procedure.Answer `json:"answers"`
}

// checkpointWhenLong waits until the history is long, or an unjournalled case has too many lanes, and the state can be saved. It
// then saves a checkpoint and continues the case in a new run.
func (c flowCase) checkpointWhenLong(ctx workflow.Context) {
	c.Case = Case{ctx: ctx, lane: &lane{}, caseState: c.caseState}
	for workflow.Await(ctx, func() bool { return (c.isHistoryLong() || c.hasTooManyLanesToRecover()) && c.canSave() }) == nil {
		if c.journal() == nil && !c.prepareUnjournalledEnd() {
			continue
		}
		next, err := c.saveCheckpoint()
		if err == nil {
			err = c.continueWith(next)
		}
		c.fail(err) // every lane ends, and records nothing
		return
	}
}

// maxSearchableWalks is the number of parallel walks up to which the search for a script is reliable. It has failed at twenty.
const maxSearchableWalks = 8

// hasTooManyLanesToRecover reports whether a case without a journal has too many lanes to be rebuilt from its event log.
func (c flowCase) hasTooManyLanesToRecover() bool {
	return len(c.frames.active) > maxSearchableWalks && !c.player.isPlaying() && c.ctx.Value(earlierRunKey{}) != nil
}

// prepareUnjournalledEnd records the events of a run without a journal, awaits its handlers, and reports whether it can save a checkpoint.
func (c flowCase) prepareUnjournalledEnd() bool {
	info := workflow.GetInfo(c.ctx)
	length := info.GetCurrentHistoryLength()
	if !c.usesNewPath(gate.Checkpoint.At(length)) {
		_ = workflow.Await(c.ctx, func() bool { return info.GetCurrentHistoryLength() != length })
		return false
	}
	c.recordEvents(c.ctx)
	_ = workflow.Await(c.ctx, func() bool { return workflow.AllHandlersFinished(c.ctx) })
	yield(c.ctx) // signals of this task are read first
	return c.recorded == c.seq && c.canSave()
}

// canSave reports whether a checkpoint can be saved now: the case is idle, and every lane waits for a stage or a date. It is false while
// a lane waits for a notice's display period, a child case, a lead case (并案) or a call to another system.
func (c flowCase) canSave() bool {
	if c.isOver() || c.busyLanes > 0 || c.carriers > 0 || c.runningWatches > 0 || c.redating || c.correction.pending != nil || len(c.frames.active) == 0 ||
		c.isChanging() {
		return false
	}
	if j := c.journal(); j != nil && (j.acting || len(j.blocked.Calls) > 0) {
		return false
	}
	for _, f := range c.frames.active {
		line := f.line()
		savable := line.Ask != nil && f.round != nil || line.Wait != nil || line.Every != nil || line.Each != nil || len(line.Side) > 0
		if !savable || f.rewound != nil {
			return false
		}
	}
	return !c.isAnyLaneWaking(func(*lane) bool { return true })
}

// saveCheckpoint returns the filing with which the next run starts. Its Resume holds the case's compressed state.
func (c flowCase) saveCheckpoint() (procedure.Filing, error) {
	s := flowCheckpoint{
		Resume: c.saveCommon(), State: c.state, Sealed: c.irrevocable, Approved: c.approved, Amends: c.corrections, Amended: c.amended, AsOf: c.asOf,
		Early: c.early, Followers: c.followers, Objections: c.objections, Entered: *c.entered, Sets: *c.sets,
		Track: c.frames.active[0].Track, Frames: map[int]savedFrame{}, Begun: c.frames.begun,
	}
	clocks := slices.DeleteFunc(slices.Clone(c.clocks), func(k *clock) bool { return k.stopped })
	kept := map[*round]bool{}
	saveRound := func(r *round) *savedFlowRound {
		if r == nil {
			return nil
		}
		kept[r] = true
		saved := &savedFlowRound{savedRound: r.save(), Seat: r.stage.Seat, Silence: r.stage.Silence, Within: r.stage.Within}
		for _, o := range r.stage.Options {
			saved.Answers = append(saved.Answers, o.Answer)
		}
		if r.clock != nil && !slices.Contains(clocks, r.clock) {
			clocks = append(clocks, r.clock)
		}
		saved.ClockNo = slices.Index(clocks, r.clock) + 1
		return saved
	}
	form := c.formValues()
	for _, f := range c.frames.active {
		saved := savedFrame{
			Lane: f.lane.name, Opened: f.lane.children, Chain: f.lane.chain, Wait: f.lane.wait, Learnt: f.learnt, Repetition: f.repetition,
			Round: saveRound(f.round), Last: saveRound(f.last.round), LastFrom: f.last.from,
		}
		if !reflect.DeepEqual(f.form, form) {
			saved.Form = &f.form
		}
		s.Frames[f.ID] = saved
	}
	for _, k := range clocks {
		s.Clocks = append(s.Clocks, k.save())
	}
	s.Order = slices.DeleteFunc(slices.Clone(c.order), func(id string) bool { return !kept[c.tasks[id].round] })

	next := c.filing
	next.Text = *c.text
	packed, err := compress(s)
	if err != nil {
		return next, err
	}
	next.Resume = &procedure.Resume{Seq: c.seq, Flow: packed}
	next.Facts, err = json.Marshal(c.matter)
	return next, err
}

// restoreCheckpoint restores the case without emitting an event, and returns the root frame.
func (c flowCase) restoreCheckpoint(s *flowCheckpoint) *frame {
	c.state = s.State
	c.irrevocable = s.Sealed
	c.approved = s.Approved
	c.corrections = s.Amends
	c.amended = s.Amended
	c.asOf = s.AsOf
	c.early = s.Early
	c.followers = s.Followers
	c.objections = s.Objections
	*c.sets = s.Sets
	*c.entered = s.Entered
	c.OnAbort(c.flow.Cleanup(s.Entered))
	if len(s.Followers) > 0 && c.joinNews == nil {
		c.receiveJoins()
	}
	for _, k := range s.Clocks {
		c.clocks = append(c.clocks, k.restore())
	}
	c.frames.begun = s.Begun
	root := c.restoreFrame(s, s.Track, c.flow.Order, c.lane)
	c.order = s.Order
	for _, k := range c.clocks {
		if def := c.flow.Clock(k.name); def != nil && k.watched && !k.expired && !k.stopped {
			c.watchClock(k, *def)
		}
	}
	return root
}

// restoreFrame rebuilds and registers the frame of track t and its nested frames. outer is the enclosing frame's lane.
func (c flowCase) restoreFrame(s *flowCheckpoint, t *flow.Track, list []flow.Line, outer *lane) *frame {
	saved := s.Frames[t.ID]
	l := outer
	if saved.Lane != outer.name {
		l = &lane{name: saved.Lane, parent: outer}
	}
	l.children = saved.Opened
	l.chain = saved.Chain
	l.wait = saved.Wait
	f := &frame{Track: t, list: list, form: c.formValues(), lane: l, learnt: saved.Learnt, repetition: saved.Repetition, restored: true}
	if saved.Form != nil {
		f.form = *saved.Form
	}
	f.last = answeredStep{from: saved.LastFrom, round: c.restoreFlowRound(saved.Last, l)}
	f.round = c.restoreFlowRound(saved.Round, l)
	c.frames.active = append(c.frames.active, f)
	lists := f.line().Lists()
	for i, inner := range t.Done[len(t.Done)-1].Inner {
		if inner.ID != 0 {
			c.restoreFrame(s, inner, lists[min(i, len(lists)-1)], l).outer = f
		}
	}
	return f
}

// restoreFlowRound rebuilds a saved round on lane l and registers its tasks with the case. It returns nil if saved is nil.
func (c flowCase) restoreFlowRound(saved *savedFlowRound, l *lane) *round {
	if saved == nil {
		return nil
	}
	r := c.restoreRound(saved.savedRound)
	r.lane = l
	r.stage.Seat = saved.Seat
	r.stage.Silence = saved.Silence
	r.stage.Within = saved.Within
	r.stage.Options = slices.DeleteFunc(slices.Clone(r.stage.Options), func(o procedure.Option) bool {
		return !slices.Contains(saved.Answers, o.Answer)
	})
	if saved.ClockNo > 0 {
		r.clock = c.clocks[saved.ClockNo-1]
	}
	return r
}
