package interpreter

import (
	"slices"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
	"gongzhi/workflows/caserun"
)

// frame is the interpreter's stack frame for one running list of steps (lines). When the case moves to a new version of
// its definition, the frame's list and position (Track) are replaced while its coroutine is blocked.
type frame struct {
	*flow.Track
	list  []flow.Line
	form  flow.Values  // the form's values when the current line began
	last  answeredStep // the answer that can be taken back
	lane  *caserun.Lane
	outer *frame         // the list around it, or nil
	round *caserun.Round // the current line's round, while it is open

	learnt     flow.Values // values set by the current line's lanes that have ended
	repetition repetition  // the progress of the current line, if it repeats
	restored   bool        // the current line was under way at a checkpoint, and has not been taken up yet
	waitMoved  bool        // an update has changed the day that the current line waits for

	rewound  *flow.Track   // the track with which it goes back after a correction; nil: it goes on
	standing flow.Standing // what an earlier walk has left of the current line
}

// takeRestored reports whether the current line was restored and must be resumed, and clears that flag.
func (f *frame) takeRestored() bool {
	restored := f.restored
	f.restored = false
	return restored
}

// framesWithin returns the active frames directly nested in f's current line, such as its parallel branches.
func (c flowCase) framesWithin(f *frame) []*frame {
	var within []*frame
	for _, t := range f.Done[len(f.Done)-1].Inner {
		if inner := c.frameOf(t); inner != nil {
			within = append(within, inner)
		}
	}
	return within
}

func (f *frame) line() flow.Line { return f.list[f.Walk.At] } // the current line
// the form's values and those set by earlier lines
func (f *frame) values() flow.Values { return f.form.With(f.Walk.Known...) }

// frames holds the frames that are being run, and counts those begun. The first active frame runs the
// definition's top-level lines.
type frames struct {
	active []*frame
	begun  int
}

// pushFrame registers and returns a frame for list, nested in the current line of c.frame. known holds the
// values set so far.
func (c flowCase) pushFrame(list []flow.Line, known flow.Values) *frame {
	c.frames.begun++
	f := &frame{
		Track: &flow.Track{ID: c.frames.begun, Walk: flow.Walk{Known: known}},
		list:  list,
		lane:  c.Lane(),
		outer: c.frame,
	}

	if outer := c.frame; outer != nil {
		done := &outer.Done[len(outer.Done)-1]
		if outer.line().Every != nil {
			done.Inner = nil
		}
		f.Own = known.Since(outer.Walk.Known)
		done.Inner = append(done.Inner, f.Track)
	}

	c.frames.active = append(c.frames.active, f)
	return f
}

func (c flowCase) popFrame(f *frame) {
	f.ID = 0
	c.frames.active = slices.DeleteFunc(c.frames.active, func(o *frame) bool { return o == f })
}

// frameOf returns the active frame that has the track's ID, or nil.
func (c flowCase) frameOf(t *flow.Track) *frame {
	return slicex.First(c.frames.active, func(f *frame) bool { return f.ID == t.ID })
}
