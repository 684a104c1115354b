package activities

import (
	"context"
	"errors"
	"time"

	"gongzhi/internal/record"
	"gongzhi/procedure"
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

// Commands younger than relayGrace are left to the request that stored them. One call resends at most
// relayBatch commands.
const (
	relayGrace = 5 * time.Second
	relayBatch = 500
)

// Swept counts the outcomes of one RelayCommands call.
type Swept struct {
	Done    int `json:"done"`
	Refused int `json:"refused"`
	Unknown int `json:"unknown"` // commands without an outcome, which the next call resends
}

// RelayCommands resends up to relayBatch pending commands older than relayGrace, once each, and stores and
// counts the outcomes.
func (r *Housekeeping) RelayCommands(ctx context.Context) (Swept, error) {
	var s Swept
	pending, err := r.Commands.PendingCommands(ctx, r.Now().Add(-relayGrace), relayBatch)
	if err != nil {
		return s, err
	}
	for _, c := range pending {
		if err := ctx.Err(); err != nil {
			return s, err
		}
		if err := r.resendCommand(ctx, c, &s); err != nil {
			return s, err
		}
	}
	return s, nil
}

// resendCommand sends one stored command again and counts the outcome in s. It marks the command as done or refused; a
// command with an unknown outcome stays pending. Only errors of the store are returned.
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
	return nil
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

// FileScheduled files the cases of scheduled definitions (按期发起) whose day has come. It is idempotent.
func (r *Housekeeping) FileScheduled(ctx context.Context) error { return runIfSet(ctx, r.Scheduled) }

// RemindTerms notifies each street of its communities' committees whose terms of office end soon.
func (r *Housekeeping) RemindTerms(ctx context.Context) error { return runIfSet(ctx, r.TermReminders) }

// RemindContracts does nothing, because contracts are reminded of as duties. Recorded histories call it.
func (r *Housekeeping) RemindContracts(context.Context) error { return nil }

// RemindPolls tells the organisers of polls the turnout, announces the time for late entries, and updates the tasks
// of second entries.
func (r *Housekeeping) RemindPolls(ctx context.Context) error { return runIfSet(ctx, r.PollReminders) }

func runIfSet(ctx context.Context, run func(context.Context) error) error {
	if run == nil {
		return nil
	}
	return run(ctx)
}
