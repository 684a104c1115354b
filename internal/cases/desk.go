package cases

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
)

// This file has the counters on a user's start page (the workbench), and the "desk" of a case, which is its open
// tasks and its deadlines.

// Counts returns the counters of a principal's workbench, including unread messages.
func (s *Service) Counts(ctx context.Context, who *access.Principal) (record.Counts, error) {
	c, err := s.Lists.Counts(ctx, who.Scope, s.Clock.Today())
	if err == nil {
		c.OverdueOfOthers, err = s.Lists.CountLateOfOthers(ctx, who.Scope, s.Clock.Now())
	}
	if err != nil {
		return c, err
	}
	if c.Todo > 0 {
		if c.Optional, err = s.Lists.CountOptionalTasks(ctx, who.Scope); err != nil {
			// Signing in needs the counts, and one damaged task must not prevent it.
			s.Logger.WarnContext(ctx, "optional tasks are not counted", "error", err)
		}
	}
	c.Messages, err = s.Inbox.UnreadMessages(ctx, who.User.ID)
	return c, err
}

// Desk returns a case's current state for the session: its deadlines, and its open tasks with their blocked answers.
func (s *Service) Desk(ctx context.Context, number string) (Desk, error) {
	loaded, err := s.Load(ctx, number)
	loaded = loaded.WithSnapshot()
	d := Desk{Deadlines: loaded.deadlines}
	for _, t := range loaded.Tasks {
		if !t.Unfinished() {
			continue
		}
		stage, _ := loaded.Proc.Stage(t.Stage)
		open := OpenTask{Task: t, Next: stage.Next, Mine: loaded.answersTask(t)}
		open.Preparable = loaded.signerForTask(t) != nil
		for _, option := range t.Answers() {
			if !open.Mine {
				break
			}
			if o := loaded.answerAction(t, option); o.refusal != nil {
				open.Refused = append(open.Refused, Blocker{Why: o.refusal, First: o.First})
			}
		}
		d.Tasks = append(d.Tasks, open)
	}

	return d, err
}

// Desk is the current state of a case: its deadlines and open tasks.
type Desk struct {
	Deadlines []record.Deadline
	Tasks     []OpenTask
}

// OpenTask is an open task. If it is the session's own, Refused lists the blockers of its answers.
type OpenTask struct {
	record.Task
	Next    string // what its holder does next, as a button says it
	Mine    bool
	Refused []Blocker
	// Preparable means that the user may draft its answer for the holder (代拟).
	Preparable bool
}

// CountsWithDuties returns Counts with the number of the user's duties.
func (s *Service) CountsWithDuties(ctx context.Context, who *access.Principal) (record.Counts, error) {
	counts, err := s.Counts(ctx, who)
	if err != nil {
		return counts, err
	}
	return s.Duties().AddToCounts(ctx, who, counts), nil
}
