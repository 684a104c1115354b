package activities

import (
	"context"
	"errors"
	"time"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Housekeeping holds the dependencies of the scheduled maintenance activities.
type Housekeeping struct {
	Commands  Commands
	Engine    Engine
	Leftovers Leftovers
	Opinions  Opinions
	// These send the reminders of the modules of elections and polls. Each is nil if the program lacks its module.
	TermReminders, PollReminders func(context.Context) error
	// Scheduled files the cases of definitions that start on a schedule; optional.
	Scheduled func(context.Context) error
	Now       func() time.Time // engine time
}

// Leftovers deletes expired data, such as sessions that have ended.
type Leftovers interface {
	ClearLeftovers(ctx context.Context) error
}

// Opinions saves the comment of a refused command as its author's draft.
type Opinions interface {
	KeepOpinion(ctx context.Context, c record.Command) error
}

// ClearLeftovers deletes expired rows from the database, such as sessions that have ended.
func (r *Housekeeping) ClearLeftovers(ctx context.Context) error {
	return r.Leftovers.ClearLeftovers(ctx)
}

const (
	// relayGrace is how long a command is left to the request that stored it.
	relayGrace = 5 * time.Second
	// relayBatch is how many commands one call resends at most.
	relayBatch = 500
	// relayShare is the time after which a call begins no further command. Cases that do not answer would otherwise use
	// up the time limit of the activity.
	relayShare = time.Minute
)

// Swept counts the outcomes of one RelayCommands call.
type Swept struct {
	Done    int `json:"done"`
	Refused int `json:"refused"`
	Unknown int `json:"unknown"` // commands without an outcome, which the next call resends
}

// RelayCommands resends pending commands older than relayGrace, once each, and stores and counts the outcomes. Its
// error names those that cannot be read or got no answer. The next call begins with the cases that this one has left.
func (r *Housekeeping) RelayCommands(ctx context.Context) (Swept, error) {
	began := r.Now()
	pending, unread := r.Commands.PendingCommands(ctx, began.Add(-relayGrace), relayBatch)

	var swept Swept
	name := func(c record.Command) string { return "办件 " + c.Case + " 的操作" }
	unsent := each.Do(ctx, pending, name, func(c record.Command) error {
		if r.Now().Sub(began) > relayShare {
			return nil
		}
		return r.resendCommand(ctx, c, &swept)
	})
	return swept, errors.Join(unread, unsent)
}

// resendCommand sends one stored command again and counts the outcome in s. It marks the command as done or refused; a
// command with an unknown outcome stays pending, which is an error unless its case waits for a recovery.
func (r *Housekeeping) resendCommand(ctx context.Context, c record.Command, s *Swept) error {
	if err := r.Commands.TouchCommand(ctx, c.ID); err != nil {
		return err
	}

	one, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()

	_, err := r.Engine.Send(one, c)
	var refusal *procedure.Error
	switch {
	case err == nil:
		s.Done++
		return r.Commands.SettleCommand(ctx, c.ID, record.CommandEnd{State: record.CommandDone})
	case errors.As(err, &refusal) && !record.AwaitsRecovery(refusal):
		s.Refused++
		end, err := r.saveDraftOnRefusal(ctx, c, refusal)
		if err != nil {
			return err
		}
		return r.Commands.SettleCommand(ctx, c.ID, end)
	}

	s.Unknown++
	if refusal != nil { // the lost case is an incident already
		return nil
	}
	return err
}

// saveDraftOnRefusal saves the user's input in c as a draft if c was refused for a conflict and is not a filing, as the
// HTTP request would have done. For every refusal it returns the command's final state, which the caller stores.
func (r *Housekeeping) saveDraftOnRefusal(
	ctx context.Context, c record.Command, refusal *procedure.Error,
) (record.CommandEnd, error) {
	end := record.Refused(refusal)
	if refusal.Kind != procedure.Conflict || c.Action == procedure.ActStart || !c.HasUserInput() {
		return end, nil
	}
	var unkept *procedure.Error
	switch err := r.Opinions.KeepOpinion(ctx, c); {
	case errors.As(err, &unkept): // a retry would not save it either; the refused command still holds the opinion
		return end, nil
	case err != nil:
		return end, err
	}
	end.Kept = record.OpinionKept
	end.Reason += end.Kept
	return end, nil
}

// FileScheduled files the cases of scheduled definitions (定期发起) whose day has come. It is idempotent.
func (r *Housekeeping) FileScheduled(ctx context.Context) error { return runIfSet(ctx, r.Scheduled) }

// RemindTerms notifies each street of its communities' committees whose terms of office end soon.
func (r *Housekeeping) RemindTerms(ctx context.Context) error { return runIfSet(ctx, r.TermReminders) }

// RemindPolls tells the organisers of polls the turnout, announces the time for late entries, and updates the tasks
// of second entries.
func (r *Housekeeping) RemindPolls(ctx context.Context) error { return runIfSet(ctx, r.PollReminders) }

func runIfSet(ctx context.Context, run func(context.Context) error) error {
	if run == nil {
		return nil
	}
	return run(ctx)
}
