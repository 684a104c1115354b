package election

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file has the part of Fold, which computes an election's State from its events, that tracks the candidates who
// withdraw or die. It also handles such records that are later undone as mistakes.

// leaver is a candidate who has left the list since the last count, with the list as it was until then.
type leaver struct {
	Person
	before []Person
}

// applyLeavers updates the lists of people who have left, from the form of an answer. s.recorded must still be
// the previous form.
func (s *State) applyLeavers(stage string, form Form) {
	if stage == Nomination.Name { // nothing is published yet, so the form's lists replace the earlier ones
		s.withdrawn, s.offList = nil, form.Withdrawn
	}
	offList, struck := s.offList, s.struck
	s.updateOffBallotLeavers(stage, form)
	s.updateLateLeavers(stage, form)
	s.updateEarlyLeavers(stage, form)
	s.withdrawn = union(s.withdrawn, form.Withdrawn...)
	s.changes.applyForm(stage, form, except(offList, s.offList), except(struck, s.struck))
}

// canLeaveEarlyAt reports whether a stage records people who leave before the next ballot's papers are issued.
func canLeaveEarlyAt(stage string) bool {
	return stage == Final.Name || stage == Arrange.Name || canRestoreAt(stage)
}

// updateOffBallotLeavers adds those who leave while not on the ballot to s.struck and s.offList, and removes those
// who are restored.
func (s *State) updateOffBallotLeavers(stage string, form Form) {
	s.struck = except(s.struck, except(s.struck, form.retiredOrDead()))
	if !canLeaveEarlyAt(stage) {
		return
	}
	s.struck = union(s.struck, except(form.retiredOrDead(), s.recorded.retiredOrDead())...)
	if canRestoreAt(stage) {
		back := except(s.offList, form.Withdrawn)
		s.offList, s.withdrawn = except(s.offList, back), except(s.withdrawn, back)
	}
	s.offList = union(s.offList, Form{People: s.standing}.notStanding(except(form.Withdrawn, s.withdrawn))...)
}

// updateLateLeavers updates s.reinstatable, and moves the people whom a LateLeave reinstates from
// s.withdrawn to s.standing.
func (s *State) updateLateLeavers(stage string, form Form) {
	switch stage {
	case EarlyLeave.Name: // the ballot is opened again without them
		s.reinstatable = nil
	case LateLeave.Name:
		back := except(s.reinstatable, form.Withdrawn)
		s.reinstatable = union(except(s.reinstatable, back), except(form.Withdrawn, s.withdrawn)...)
		s.withdrawn = except(s.withdrawn, back)
		for _, p := range form.People {
			if p.isAmong(back) {
				s.standing = append(slices.Clone(s.standing), p)
			}
		}
	}
}

// updateEarlyLeavers adds the candidates who leave with an answer to s.leavers, and moves those whom it
// restores to s.standing.
func (s *State) updateEarlyLeavers(stage string, form Form) {
	var still []leaver
	for _, l := range s.leavers {
		if !canRestoreAt(stage) || indexOfPerson(form.People, l.Person) < 0 {
			still = append(still, l)
			continue
		}
		s.withdrawn = slices.DeleteFunc(slices.Clone(s.withdrawn), func(name string) bool {
			return l.isAmong([]string{name})
		})
		s.standing = append(slices.DeleteFunc(slices.Clone(s.standing), func(p Person) bool {
			return indexOfPerson(form.People, p) < 0 && !p.isAmong(form.Withdrawn)
		}), l.Person)
	}

	for _, p := range s.standing {
		if p.isAmong(form.Withdrawn) && canLeaveEarlyAt(stage) {
			still = append(still, leaver{p, s.standing})
		}
	}

	s.leavers = still
}

// candidateChanges is what notices say about the latest changes of the candidates.
type candidateChanges struct {
	// These fields describe the last answer.
	leftBefore       []string // who had left before it
	leftWith         []string // who has left according to its form
	reinstated       []string // whose LateLeave it has taken back
	reinstatedStruck []string // like reinstated, for people who are not on the ballot

	// These fields cover the last answer that published a list of candidates, and all answers since.
	restored        []string // who stands again
	restoredOffList []string // whose record was taken back without putting them on the ballot
	leftMeanwhile   []string // who has left during a further nomination

	left     []string // everybody who has left and does not stand again
	leftLate []string // everybody who has left by LateLeave

	ballotAnnounced bool // another ballot is announced, and nobody has left since
	// calledOffOn is the day on which the last EarlyLeave or LateLeave cancelled an announced ballot. It is zero if
	// that answer cancelled none.
	calledOffOn calendar.Date
}

// beginAnswer resets the changes that a new answer supersedes, and records whether it cancels an announced ballot.
func (c *candidateChanges) beginAnswer(a procedure.TaskAnswer) {
	c.leftBefore, c.leftWith = union(c.leftBefore, c.leftWith...), nil
	c.reinstated, c.reinstatedStruck = nil, nil
	if slices.Contains([]string{Final.Name, StandDown.Name, EarlyLeave.Name, Arrange.Name}, a.Stage) {
		c.restored = nil
		c.restoredOffList = nil
		c.leftMeanwhile = nil
	}

	if a.Answer != procedure.Submit {
		return
	}

	switch a.Stage {
	case Arrange.Name:
		c.ballotAnnounced = true
	case EarlyLeave.Name, LateLeave.Name:
		c.calledOffOn = calendar.Date{}
		if c.ballotAnnounced {
			c.calledOffOn = calendar.DateOf(a.At)
		}
		c.ballotAnnounced = false
	}
}

// applyForm records who leaves and who returns with an answer's form. offList and struck are the people whom the answer
// has removed from State.offList and State.struck.
func (c *candidateChanges) applyForm(stage string, form Form, offList, struck []string) {
	c.leftBefore, c.leftWith = form.notStanding(c.leftBefore), form.Withdrawn
	c.restoredOffList = union(c.restoredOffList, form.notStanding(offList)...)
	stillOut := form.notStanding(c.left)
	if canRestoreAt(stage) {
		c.restored = union(c.restored, except(c.left, stillOut)...)
	}

	switch stage {
	case Renomination.Name:
		c.leftMeanwhile = union(form.notStanding(c.leftMeanwhile), except(form.Withdrawn, c.left)...)
	case LateLeave.Name:
		c.reinstated, c.reinstatedStruck = except(c.leftLate, c.leftWith), struck
		c.leftLate = union(except(c.leftLate, c.reinstated), except(c.leftWith, c.leftBefore)...)
		c.leftBefore = except(c.leftBefore, c.reinstated)
	}

	c.left = union(stillOut, form.Withdrawn...)
}
