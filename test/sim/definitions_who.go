package sim

import (
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/rules"
)

// narrow sometimes names the departments that a stage asks, asks each of their people, and counts their votes.
func (a *author) narrow(s *flow.Stage) {
	if a.Chance(50) {
		for _, u := range a.Departments {
			if len(a.Holders(u.Code, s.Who.Role)) > 0 && len(s.Who.Units) < 2 {
				s.Who.Units = append(s.Who.Units, flow.NamedUnit{Code: u.Code, Name: u.Name})
			}
		}
	}
	if a.Chance(60) {
		s.Sign, s.Who.Everyone = procedure.ByQuorum, a.Chance(40)
		s.Quorum = Pick(a.World, []*procedure.Quorum{{Count: 1}, {Share: &rules.MoreThanHalf}, {Share: &rules.AtLeast2of3}})
	}
}

// checkVotes counts the tasks of a stage with a quorum again: it passes with enough votes of different people, and fails only without.
func (c *Case) checkVotes(left procedure.Left) {
	q := c.stage(left.Stage).Quorum
	if q == nil || left.Answer != procedure.Agree && left.Answer != procedure.Object {
		return
	}
	var seats, against int64
	var agreed []string
	for _, t := range c.Tasks {
		if t.Stage != left.Stage || t.Round != left.Round || t.Added != "" || c.seat(t.ID).IsMissing() {
			continue
		}
		seats++
		switch {
		case t.State != record.TaskDone:
		case t.Answer == procedure.Object:
			against++
		case !slices.Contains(agreed, t.ActorUser):
			agreed = append(agreed, t.ActorUser)
		}
	}
	enough := func(n int64) bool {
		if q.Share == nil {
			return n >= q.Count
		}
		surplus := n*q.Share.Den - seats*q.Share.Num
		return surplus > 0 || surplus == 0 && !q.Share.Strict
	}
	if left.Answer == procedure.Agree && !enough(int64(len(agreed))) || left.Answer == procedure.Object && enough(seats-against) {
		c.Failf("quorum.miscounted", "%s ended with %s: of %d, %d agreed and %d objected", left.Title, left.Answer, seats, len(agreed), against)
	}
}
