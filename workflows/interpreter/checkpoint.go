package interpreter

import (
	"reflect"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/workflows/caserun"
)

// A Temporal history has a size limit, so a long case saves its state (a checkpoint) and continues from that in a new
// run. This file saves and restores the interpreter's part: the position in each running list of steps.

// flowCheckpoint is the checkpoint of an interpreted case. Its format is part of histories and of the store.
type flowCheckpoint struct {
	caserun.SavedCase
	Entered []flow.Entry             `json:"entered,omitempty"`
	Grants  []procedure.IssuedLetter `json:"grants,omitempty"`
	Sets    flow.Sets                `json:"sets"`

	Track  *flow.Track        `json:"track"`
	Frames map[int]savedFrame `json:"frames"` // by Track.ID
	Begun  int                `json:"begun"`
}

// savedFrame is the state of a frame, apart from its track.
type savedFrame struct {
	caserun.SavedLane
	Form       *flow.Values            `json:"form,omitempty"` // nil: that of the case
	Learnt     flow.Values             `json:"learnt,omitempty"`
	Repetition repetition              `json:"repetition,omitzero"`
	Round      *caserun.SavedLineRound `json:"round,omitempty"`
	Last       *caserun.SavedLineRound `json:"last,omitempty"`
	LastFrom   flow.Walk               `json:"last_from,omitzero"`
}

// maxSearchableWalks is the number of parallel branches up to which package recovery can reliably reconstruct the
// inputs of a case from its events. That search has failed at twenty.
const maxSearchableWalks = 8

// hasTooManyLanesToRecover reports whether the case, if it has no journal, could not be rebuilt from its event log.
func (c flowCase) hasTooManyLanesToRecover() bool { return len(c.frames.active) > maxSearchableWalks }

// canSave reports whether every lane waits for a stage or a date. It is false while a lane waits for a notice's display
// period, a child case, a lead case (并案) or a call to another system.
func (c flowCase) canSave() bool {
	for _, f := range c.frames.active {
		line := f.line()
		savable := (line.Ask != nil && f.round != nil) ||
			line.Wait != nil ||
			line.Every != nil ||
			line.Each != nil ||
			len(line.Side) > 0
		if !savable || f.rewound != nil {
			return false
		}
	}
	return len(c.frames.active) > 0
}

// saveCheckpoint returns the filing with which the next run starts.
func (c flowCase) saveCheckpoint() (procedure.Filing, error) {
	s := flowCheckpoint{
		Entered: *c.entered,
		Grants:  *c.grants,
		Sets:    *c.sets,
		Track:   c.frames.active[0].Track,
		Frames:  map[int]savedFrame{},
		Begun:   c.frames.begun,
	}

	form := c.formValues()
	s.SavedCase = c.Save(func(save func(*caserun.Round) *caserun.SavedLineRound) {
		for _, f := range c.frames.active {
			saved := savedFrame{
				SavedLane:  f.lane.Save(),
				Learnt:     f.learnt,
				Repetition: f.repetition,
				Round:      save(f.round),
				Last:       save(f.last.round),
				LastFrom:   f.last.from,
			}
			if !reflect.DeepEqual(f.form, form) {
				saved.Form = &f.form
			}
			s.Frames[f.ID] = saved
		}
	})

	next, err := c.NextFiling(s)
	next.Text = *c.text
	return next, err
}

// restoreCheckpoint restores the case without emitting an event, and returns the root frame.
func (c flowCase) restoreCheckpoint(s *flowCheckpoint) (root *frame) {
	*c.sets = s.Sets
	*c.entered = s.Entered
	*c.grants = s.Grants
	c.frames.begun = s.Begun
	c.EarlyEnd().SetCleanup(c.flow.Cleanup(s.Entered))
	watched := c.Restore(s.SavedCase, func() { root = c.restoreFrame(s, s.Track, c.flow.Order, c.Lane()) })
	for _, name := range watched {
		if def := c.flow.Clock(name); def != nil {
			c.watchClock(c.RunningClock(name), *def)
		}
	}
	return root
}

// restoreFrame rebuilds and registers the frame of track t and its nested frames. outer is the enclosing frame's lane.
func (c flowCase) restoreFrame(s *flowCheckpoint, t *flow.Track, list []flow.Line, outer *caserun.Lane) *frame {
	saved := s.Frames[t.ID]
	l := saved.Restore(outer)
	f := &frame{
		Track:      t,
		list:       list,
		form:       c.formValues(),
		lane:       l,
		learnt:     saved.Learnt,
		repetition: saved.Repetition,
		restored:   true,
	}

	if saved.Form != nil {
		f.form = *saved.Form
	}
	f.last = answeredStep{from: saved.LastFrom, round: c.RestoreRound(saved.Last, l)}

	f.round = c.RestoreRound(saved.Round, l)
	c.frames.active = append(c.frames.active, f)
	lists := f.line().Lists()
	for i, inner := range t.Done[len(t.Done)-1].Inner {
		if inner.ID != 0 {
			c.restoreFrame(s, inner, lists[min(i, len(lists)-1)], l).outer = f
		}
	}

	return f
}
