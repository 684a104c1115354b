package sim

import (
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
)

// waitsForInterruption reports whether a task must wait for the street's decision on whether its case goes on.
func (c *Case) waitsForInterruption(task cases.TaskView) bool {
	interrupts := func(t cases.TaskView) bool { return c.Stage(t.Stage).Interrupts }
	exempt := interrupts(task) || c.Stage(task.Stage).Amends != nil || task.Stage == procedure.ConfirmationStage
	return !exempt && slices.ContainsFunc(c.OpenTasks(), interrupts)
}

// checkMergedVotes checks that the street is asked about each running vote of a community that has just been merged,
// unless it has accepted the result.
func (w *World) checkMergedVotes(change UnitChange) {
	isAccepted := func(t cases.TaskView) bool {
		return (t.Stage == "review" || t.Stage == "approval") && t.Answer == procedure.Agree
	}
	isAsked := func(t cases.TaskView) bool { return t.Stage == "merged" }
	for _, c := range w.Cases {
		votes := slices.Contains([]procedure.Kind{"election", "by-election", "recall", "party"}, c.Case.Kind)
		if change.Action != "merge" || !votes || !c.Open() || c.Community() != change.Unit {
			continue
		}
		if !slices.ContainsFunc(c.Tasks, isAccepted) && !slices.ContainsFunc(c.Tasks, isAsked) {
			c.Failf("unit.vote-goes-on", "%s is merged, and nobody decides whether its vote goes on", change.Unit)
		}
	}
}

// Community returns the community that the form of a case names, or else the unit that has filed it.
func (c *Case) Community() string {
	if community, named := c.Form()["community"].(string); named {
		return community
	}
	return c.Case.Unit
}
