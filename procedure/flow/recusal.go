package flow

import (
	"slices"

	"gongzhi/procedure"
)

// markJudging finds the stages at which the post that files a case would approve it: the applicant recuses himself from them, although
// the post is his own. Such a stage can turn the application down, or agrees to it where no other post is ever asked.
//
// One exception is a first check that a post follows which cannot file or is of another level, by a post that files for others:
// a community's committees, whoever enters
// what residents bring, or one of several posts that may file. That check is still not for somebody who filed the case in
// another post.
func (d *Definition) markJudging(p *procedure.Procedure) {
	for i := range p.Stages {
		s := &p.Stages[i]
		line := d.Line(s.Name)
		if !p.Opens(s.Seat.Role) || line == nil || !byPerson(line) {
			continue
		}
		other := func(o procedure.Stage) bool { return o.Seat.Role != s.Seat.Role }
		outside := func(o procedure.Stage) bool { return !p.Opens(o.Seat.Role) }
		independent := func(o procedure.Stage) bool { return outside(o) || o.Seat.Role.Level() != s.Seat.Role.Level() }
		forOthers := d.Public || len(d.Starts) > 1 || s.Seat.Role.Level() == procedure.Community
		agrees := line.Ask.Answer(procedure.Agree) != nil || slices.ContainsFunc(line.Ask.Answers, Answer.saysYes)
		decides := (d.rejects(line) || d.choosesEnd(line)) && (agrees || !d.resubmits(line))
		s.Judges = decides && !(forOthers && slices.ContainsFunc(p.Stages[i+1:], independent)) || agrees && !slices.ContainsFunc(p.Stages, other)
		s.Screens = decides && (agrees || !slices.ContainsFunc(p.Stages[:i], outside))
	}
}

// markCallBacks keeps a call back (回访), the stage that a resident may answer himself, from those whose work it asks about: the stages
// of other posts that reply to the resident.
func markCallBacks(stages []procedure.Stage) {
	for i := range stages {
		s := &stages[i]
		if !slices.ContainsFunc(s.Options, procedure.Option.CallsBack) {
			continue
		}
		for _, work := range stages {
			if work.Seat.Role != s.Seat.Role && slices.ContainsFunc(work.Options, func(o procedure.Option) bool { return o.Told }) {
				s.Confirms = append(s.Confirms, work.Name)
			}
		}
	}
}

// resubmits reports whether a stage corrects the application and sends it back to an earlier stage (补正). To give the application up there is
// no decision on it.
func (d *Definition) resubmits(stage *Line) bool {
	return stage.Ask.Corrects && slices.ContainsFunc(stage.Ask.Answers, func(a Answer) bool {
		to := d.Line(a.Then)
		return a.Then == Back || to != nil && to.Ask != nil && d.later(stage.Name, a.Then)
	})
}

// rejects reports whether an answer of a stage ends the case with the application turned down.
func (d *Definition) rejects(stage *Line) bool {
	return slices.ContainsFunc(stage.Ask.Answers, func(a Answer) bool {
		to := d.Line(a.Then)
		if to != nil && to.Issue != nil {
			to = &Line{End: refusalBehind(to, d.lists()...)}
		}
		return a.Then != "" && to != nil && to.End != nil && (to.End.State == procedure.Rejected || to.End.State == procedure.Refused)
	})
}

// choosesEnd reports whether a stage decides how the case ends, whatever state the ends have: an answer ends it otherwise than consent does,
// or all answers end it, and not in the same way.
func (d *Definition) choosesEnd(stage *Line) bool {
	g, answers := newRoutes(d, stage, nil), stage.Ask.Answers
	ends := make([][]*Line, len(answers))
	for i, a := range answers {
		ends[i] = slices.DeleteFunc(g.reach(a, func(l *Line) bool { return l.Ask != nil }), func(l *Line) bool { return l.End == nil })
	}
	last := !slices.ContainsFunc(ends, func(reached []*Line) bool { return len(reached) == 0 })
	for i, a := range answers {
		differs := func(end *Line) bool { return !slices.Contains(ends[i], end) }
		if (last || a.saysYes()) && slices.ContainsFunc(slices.Concat(ends...), differs) {
			return true
		}
	}
	return false
}
