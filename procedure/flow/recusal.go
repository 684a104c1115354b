package flow

import (
	"slices"

	"gongzhi/procedure"
)

// markJudging finds the stages at which the post that files a case would approve it: the applicant recuses himself from them, although
// the post is his own. Such a stage can turn the application down, or agrees to it where no other post is ever asked.
//
// One exception is a first check that another post follows, by a post that files for others: a community's committees, whoever enters
// what residents bring, or one of several posts that may file.
func (d *Definition) markJudging(p *procedure.Procedure) {
	for i := range p.Stages {
		s := &p.Stages[i]
		if !p.Opens(s.Seat.Role) {
			continue
		}
		other := func(o procedure.Stage) bool { return o.Seat.Role != s.Seat.Role }
		forOthers := d.Public || len(d.Starts) > 1 || s.Seat.Role.Level() == procedure.Community
		_, agrees := s.Option(procedure.Agree)
		s.Judges = d.rejects(s.Name) && !(forOthers && slices.ContainsFunc(p.Stages[i+1:], other)) ||
			agrees && !slices.ContainsFunc(p.Stages, other)
	}
}

// rejects tells whether an answer of a stage ends the case with the application turned down.
func (d *Definition) rejects(stage string) bool {
	line := d.Line(stage)
	return line != nil && line.Ask != nil && slices.ContainsFunc(line.Ask.Answers, func(a Answer) bool {
		to := d.Line(a.Then)
		return a.Then != "" && to != nil && to.End != nil && (to.End.State == procedure.Rejected || to.End.State == procedure.Refused)
	})
}
