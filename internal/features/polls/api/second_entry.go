package api

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// A vote has one task for all paper ballots that wait for their second entry. The sheets decide who holds it: updateSecondEntry
// compares them with the case's tasks and signals the difference. It runs after each entry and with the reminders.

// secondEntryPause is the least time between two such tasks. Two people who enter side by side would otherwise open one for each ballot.
const secondEntryPause = time.Hour

// sampledSheets is how many waiting sheets decide who holds the task.
const sampledSheets = 50

// afterEntry updates the task after a sheet has changed. A failure is only logged: the reminders repeat the update.
func (h *Handlers) afterEntry(ctx context.Context, m loadedPoll) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	if err := h.updateSecondEntry(ctx, m.kase, m.poll, true); err != nil {
		h.Logger.WarnContext(ctx, "the task of the second entry is not up to date", "case", m.poll.Number, "error", err)
	}
}

// updateSecondEntry opens, moves or closes the task. After an entry, a task that was just opened may not be recorded yet.
func (h *Handlers) updateSecondEntry(ctx context.Context, kase record.Case, p ballot.Poll, justEntered bool) error {
	if h.Signal == nil {
		return nil
	}
	sheets, err := h.Store.WaitingSheets(ctx, p.Number, sampledSheets)
	if err != nil {
		return err
	}
	tasks, err := h.Reader.CaseTasks(ctx, p.Number)
	if err != nil {
		return err
	}
	var last record.Task
	for _, t := range tasks {
		if t.Stage == procedure.SecondEntryStage && t.Parent == "" {
			last = t
		}
	}
	open := last.ID != "" && last.Unfinished()
	paused := last.ID != "" && h.Clock.Now().Sub(last.OpenedAt) < secondEntryPause
	var holder procedure.Holder
	switch {
	case len(sheets) > 0 && (paused || open && !misplaced(last.Holder, kase, sheets)):
		return nil
	case len(sheets) > 0:
		holder = procedure.Holder{Unit: kase.Unit, Role: secondEnterer(kase, sheets[0])}
	case !open && (paused || !justEntered):
		return nil
	}
	return h.Signal(ctx, []string{p.Number}, procedure.SheetSignal, holder)
}

// secondEnterer returns the post that is asked to enter a sheet again: the witness of the count. The organiser is asked if that witness
// has entered it first, if two entries differ, and for a door ballot, whose own witness gets a message and need not see the case.
func secondEnterer(kase record.Case, s ballot.WaitingSheet) procedure.Role {
	if s.State == ballot.SheetOnce && s.Channel != ballot.Door && s.By.Role != procedure.Witness {
		return procedure.Witness
	}
	return kase.InitiatorRole
}

// misplaced reports whether the task is with one of the two posts, and no sheet waits for that one. A task that was passed on stays.
func misplaced(h procedure.Holder, kase record.Case, sheets []ballot.WaitingSheet) bool {
	if h.User != "" || h.Role != procedure.Witness && h.Role != kase.InitiatorRole {
		return false
	}
	return !slices.ContainsFunc(sheets, func(s ballot.WaitingSheet) bool { return secondEnterer(kase, s) == h.Role })
}

func organiserOf(kase record.Case) procedure.Holder {
	role := kase.InitiatorRole
	return procedure.Holder{Unit: kase.Unit, UnitName: kase.UnitName, Role: role, RoleName: role.Title()}
}
