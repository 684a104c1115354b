package projection

import (
	"slices"
	"time"

	"gongzhi/internal/procedure"
)

// This file finds the answers that send a case back to an earlier stage, and counts them. A case that keeps going back
// and forth between two stages is reported as stuck.

// returnTarget returns the stage to which answer p of task t sends the case back, or "". For an explicit return (退回)
// that is p.ReturnTo. Otherwise it is a stage to which the answer leads, if the case first entered it earlier than the
// answering stage. Examples are a request for missing documents, funds that have not arrived, and a recount.
func (f *Fold) returnTarget(t *TaskDoc, p procedure.Answered) (string, error) {
	if p.Answer == procedure.Return {
		return p.ReturnTo, nil
	}

	i := slices.IndexFunc(t.Options, func(o procedure.Option) bool { return o.Answer == p.Answer })
	if i < 0 || len(t.Options[i].Then) == 0 {
		return "", nil
	}
	here, err := f.stages.Get(StageKey(p.Stage, 1))
	if err != nil || here == nil {
		return "", err
	}

	for _, next := range t.Options[i].Then {
		there, err := f.stages.Get(StageKey(next, 1))
		if err != nil {
			return "", err
		}
		if there != nil && there.Seq < here.Seq {
			return next, nil
		}
	}

	return "", nil
}

// findReturns returns the counter of the case's returns from one stage to another, or nil.
func (c *CaseDoc) findReturns(from, to string) *returnCount {
	i := slices.IndexFunc(c.Returns, func(r returnCount) bool { return r.From == from && r.To == to })
	if i < 0 {
		return nil
	}
	return &c.Returns[i]
}

// countReturn counts a return of the case from one stage to another, unless it has counted one for this round
// of the stage from.
func (c *CaseDoc) countReturn(from, to string, round int, at time.Time) {
	r := c.findReturns(from, to)
	switch {
	case r == nil:
		c.Returns = append(c.Returns, returnCount{From: from, To: to, N: 1, Round: round, Since: at})
	case round > r.Round:
		r.N++
		r.Round = round
	}
}

// uncountReturn undoes countReturn for an answer that was taken back (撤回).
func (c *CaseDoc) uncountReturn(from, to string, round int) {
	if r := c.findReturns(from, to); r != nil && r.Round == round && r.N > 0 {
		r.N--
		r.Round--
	}
}

// maxReturns returns the highest number of times that the case was returned between the same two stages.
func (c CaseDoc) maxReturns() int {
	most := 0
	for _, r := range c.Returns {
		most = max(most, r.N)
	}
	return most
}
