package polls

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
)

// A paper ballot counts only after a second person has entered it too. A vote has one task for all paper ballots
// that wait for this, and who gets the task depends on those paper ballots. signalSecondEntryTask compares them with
// the
// case's tasks, and signals any difference to the workflow. It runs after each entry and with the reminders.

// secondEntryPause is the least time between two such tasks. Two people who enter side by side would otherwise open
// one for each ballot.
const secondEntryPause = time.Hour

// sampledPapers is how many waiting paper ballots decide who holds the task.
const sampledPapers = 50

// refreshSecondEntryTask updates a poll's task for second entries after a paper ballot has changed.
// A failure is only logged: the reminders repeat it.
func (h *Handlers) refreshSecondEntryTask(ctx context.Context, m loadedPoll) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	err := h.signalSecondEntryTask(ctx, m.kase, m.poll, true)
	if err != nil {
		h.Logger.WarnContext(ctx, "the task of the second entry is not up to date", "case", m.poll.Number, "error", err)
	}
}

// signalSecondEntryTask signals the workflow to open, reassign or close the task for second entries, to match the
// waiting paper ballots. It opens or reassigns at most one per secondEntryPause. Outside that pause, justEntered closes
// even a
// task not yet recorded as open.
func (h *Handlers) signalSecondEntryTask(ctx context.Context, kase record.Case, p ballot.Poll, justEntered bool) error {
	if h.Signal == nil {
		return nil
	}

	sheets, err := h.Store.WaitingPapers(ctx, p.Number, sampledPapers)
	if err != nil {
		return err
	}
	tasks, err := h.Reader.CaseTasks(ctx, p.Number)
	if err != nil {
		return err
	}

	var last record.Task
	for _, t := range tasks {
		if t.Stage == voting.SecondEntryStage && t.Parent == "" {
			last = t
		}
	}

	open := last.ID != "" && last.Unfinished()
	paused := last.ID != "" && h.Clock.Now().Sub(last.OpenedAt) < secondEntryPause
	if len(sheets) == 0 {
		// If ballots can wait without a task, no pause would limit the signals for a task that is not recorded yet.
		mayBeOpening := justEntered && !paused && p.Has(polls.EverySheetOpensTask)
		if !open && !mayBeOpening {
			return nil
		}
		return h.Signal(ctx, []string{p.Number}, procedure.SheetSignal, procedure.Holder{})
	}

	if (paused && !open) || (open && isHandedOn(last)) {
		return nil
	}
	staff, err := h.loadEntryStaff(ctx, kase, p)
	if err != nil {
		return err
	}

	needsNoTask := !p.Has(polls.EverySheetOpensTask) && staff.areAskedWithoutTask(sheets)
	holders := staff.chooseHolders(sheets)
	switch {
	case needsNoTask && !open:
		return nil
	case open && slices.ContainsFunc(holders, last.Holder.IsSame):
		return nil
	case !paused:
		return h.Signal(ctx, []string{p.Number}, procedure.SheetSignal, holders[0])
	case staff.reachesFirstEnterer(last.Holder, sheets): // the next task opens after the pause
		return h.Signal(ctx, []string{p.Number}, procedure.SheetSignal, procedure.Holder{})
	}

	return nil
}

// isHandedOn reports whether somebody has given a task to another holder than the one for whom it was opened.
func isHandedOn(t record.Task) bool {
	return t.Transferred != nil || t.Recused != nil || !t.Holder.IsSame(t.Post())
}

// organiserOf returns the post that filed a poll's case.
func organiserOf(kase record.Case) procedure.Holder {
	role := kase.InitiatorRole
	return procedure.Holder{Unit: kase.Unit, UnitName: kase.UnitName, Role: role, RoleName: role.Title()}
}
