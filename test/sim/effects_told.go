package sim

import (
	"slices"
	"strings"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/notifyapi"
)

// isTold reports whether a post has had a task or a copy of the case since a moment, or one of its holders a message.
// A post without holders needs none.
func (a *effectsAudit) isTold(post procedure.Holder, since time.Time) bool {
	for _, e := range EventsOf[procedure.Opened](a.Case, procedure.TaskOpened) {
		if !e.At.Before(since) && isSamePost(e.Value.Holder, post) {
			return true
		}
	}

	for _, e := range EventsOf[procedure.Copied](a.Case, procedure.CaseCopied) {
		if !e.At.Before(since) && isSamePost(e.Value.To, post) {
			return true
		}
	}

	holders := a.W.Holders(post.Unit, post.Role)
	a.W.deliverMessages()
	return len(holders) == 0 || slices.ContainsFunc(a.listDeliveries(), func(d notifyapi.DeliveryView) bool {
		return !d.At.Before(since) && slices.ContainsFunc(holders, func(h *Actor) bool { return h.User == d.User })
	})
}

// isOwnAct reports whether an act was done by a holder of a post, who needs no message about it.
func (a *effectsAudit) isOwnAct(by procedure.Actor, post procedure.Holder) bool {
	return slices.ContainsFunc(a.W.Holders(post.Unit, post.Role), func(h *Actor) bool {
		return h.User == by.User || h.User == by.For
	})
}

// checkApproversTold holds that whoever has approved a value hears of its correction.
func (a *effectsAudit) checkApproversTold(made *change, field string, approvers []signature) {
	for _, s := range approvers {
		if !a.isOwnAct(made.proposal.Actor, s.post) && !a.isTold(s.post, made.proposal.At) {
			a.Failf("told.approver", "%s has approved %s, and is not told of its correction", s.post.Post(), field)
		}
	}
}

// removal is an open task that has closed with a correction which its post has not confirmed.
type removal struct {
	task cases.TaskView
	at   time.Time
}

// noteRemovals keeps the tasks that a correction has closed. The case may still come back to their stages.
func (a *effectsAudit) noteRemovals(made *change) {
	if made.task != "" {
		return
	}

	a.removals = nil // this correction may have changed the path again
	// If the server cannot tell which tasks go, the superior confirms in the place of their posts.
	saysUnknown := func(t cases.TaskView) bool {
		return !t.OpenedAt.Before(made.proposal.At) && strings.Contains(t.Subject, "更正可能影响当前待办")
	}
	if slices.ContainsFunc(a.Tasks, saysUnknown) && a.hasSuperiorConfirmed(made) {
		return
	}

	for _, was := range a.before {
		now := a.TaskByID(was.ID)
		isAwaited := was.Stage != procedure.ConfirmationStage &&
			was.Added == "" &&
			!was.Optional &&
			!a.Stage(was.Stage).Optional

		// A case that has only waited for the confirmation ends, and with it the question whether it goes on.
		isMoot := was.Stage == "merged" && now.ClosedFor() == procedure.DropCaseEnded
		if was.State != record.TaskOpen || now.ClosedAt == nil || now.State == record.TaskDone || !isAwaited || isMoot {
			continue
		}
		post := a.Seat(was.ID)
		isAsked := func(s signature) bool { return isSamePost(s.post, post) || isSamePost(s.post, was.Holder) }
		isReplaced := was.Unmanned ||
			was.Recused != nil ||
			was.Holder.Role == procedure.Service ||
			len(a.W.Holders(post.Unit, post.Role)) == 0

		// A community is a party to its own election, so the street confirms for its posts.
		isParty := a.Procedure.Board == procedure.Elections && post.Role.Level() == procedure.Community
		isReplaced = isReplaced || (isParty && len(made.confirmed) > 0)
		if !slices.ContainsFunc(made.confirmed, isAsked) && !isReplaced && !a.isOwnAct(made.proposal.Actor, post) {
			a.removals = append(a.removals, removal{task: was, at: *now.ClosedAt})
		}
	}

	if a.isOver {
		a.checkRemovals()
	}
}

// checkRemovals holds that a completed case has come back to each stage whose task was closed without its post.
func (a *effectsAudit) checkRemovals() {
	for _, r := range a.removals {
		isAskedAgain := func(t cases.TaskView) bool { return t.Stage == r.task.Stage && !t.OpenedAt.Before(r.at) }
		if a.Case.Case.State == procedure.Completed && !slices.ContainsFunc(a.Tasks, isAskedAgain) {
			a.Failf("told.task", "a correction has removed %s of %s, who has not confirmed it",
				r.task.Title, r.task.Holder.Post())
		}
	}
}

// earlyEnds are the states of a case that has ended before its time, and not by a decision on it.
var earlyEnds = []procedure.CaseState{procedure.Withdrawn, procedure.Cancelled, procedure.Lapsed}

// checkEndTold holds that whoever has approved money, or was told of the case by a copy, hears of its early end.
func (a *effectsAudit) checkEndTold(e cases.EventView) {
	if !slices.Contains(earlyEnds, a.Case.Case.State) {
		return
	}

	posts := slicex.Map(a.approvals, func(given approval) procedure.Holder { return given.post })
	for _, copied := range EventsOf[procedure.Copied](a.Case, procedure.CaseCopied) {
		if copied.Actor.User == "" && copied.Value.To.Role != "" && copied.Value.To.Role != procedure.Supervision {
			posts = append(posts, copied.Value.To)
		}
	}

	by := e.Actor
	for _, answered := range EventsOf[procedure.Answered](a.Case, procedure.TaskAnswered) {
		if e.Actor.IsSystem() && Simultaneous(answered.At, e.At) { // the case has ended with this answer
			by = answered.Actor
		}
	}

	for _, post := range posts {
		if !a.isOwnAct(by, post) && !a.isTold(post, e.At.Add(-SameMoment)) {
			a.Failf("told.end", "%s is not told that the case has ended (%s)", post.Post(), a.Case.Case.State)
			return
		}
	}
}

// checkOwnTask holds that nobody gets a message about a task that his own answer has just opened.
func (a *effectsAudit) checkOwnTask(events []cases.EventView) {
	i := slices.IndexFunc(events, func(e cases.EventView) bool { return e.Type == procedure.TaskAnswered })
	if i < 0 || a.hasOwnTask {
		return
	}

	by := events[i].Actor
	for _, t := range a.OpenTasks() {
		if !Simultaneous(t.OpenedAt, events[i].At) ||
			!isSamePost(t.Holder, procedure.Holder{Unit: by.Unit, Role: by.Role}) {
			continue
		}
		a.hasOwnTask = true
		a.W.deliverMessages()
		for _, d := range a.listDeliveries() {
			if d.Kind == notify.Opened && d.Task == t.ID && d.User == by.User {
				a.Failf("told.own-task", "%s is told of %s, which his own answer has opened", by.Title(), t.Title)
			}
		}
	}
}
