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
func (h *Handlers) updateSecondEntry(ctx context.Context, kase record.Case, p ballot.Poll, afterEntry bool) error {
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
	case open && slices.ContainsFunc(sheets, func(s ballot.WaitingSheet) bool { return maySecond(last.Holder, kase, s) }):
		return nil
	case len(sheets) > 0 && !paused:
		if holder, err = h.named(ctx, secondEnterer(kase, sheets[0])); err != nil {
			return err
		}
	case !open && (paused || !afterEntry):
		return nil
	}
	return h.Signal(ctx, []string{p.Number}, procedure.SheetSignal, holder)
}

// secondEnterer returns who is asked to enter a sheet again: the other person at the door, else the witness of the count. The organiser
// is asked if that witness has entered it first, or if two entries differ.
func secondEnterer(kase record.Case, s ballot.WaitingSheet) procedure.Holder {
	user := secondAtDoor(s.Sheet)
	switch {
	case s.State == ballot.SheetOnce && user != "":
		return procedure.Holder{Unit: kase.Unit, User: user}
	case s.State == ballot.SheetOnce && s.Channel != ballot.Door && s.By.Role != procedure.Witness:
		return procedure.Holder{Unit: kase.Unit, Role: procedure.Witness}
	}
	return organiserOf(kase)
}

// maySecond reports whether a sheet is work for the holder of the task. If he has passed the task on, the workflow ignores
// the repeated signal.
func maySecond(h procedure.Holder, kase record.Case, s ballot.WaitingSheet) bool {
	asked := secondEnterer(kase, s)
	if h.User == "" {
		return h.Role == asked.Role
	}
	return h.User == asked.User
}

// named fills in the names of a holder who is a person. The workflow finds those of a post.
func (h *Handlers) named(ctx context.Context, holder procedure.Holder) (procedure.Holder, error) {
	if holder.User == "" {
		return holder, nil
	}
	users, err := h.Reader.Users(ctx, record.UserFilter{ID: holder.User})
	if err != nil || len(users) == 0 {
		return holder, err
	}
	holder.UserName = users[0].Name
	if posts := users[0].Posts; len(posts) > 0 {
		holder.Unit, holder.UnitName = posts[0].Unit, posts[0].UnitName
	}
	return holder, nil
}

func organiserOf(kase record.Case) procedure.Holder {
	role := kase.InitiatorRole
	return procedure.Holder{Unit: kase.Unit, UnitName: kase.UnitName, Role: role, RoleName: role.Title()}
}
