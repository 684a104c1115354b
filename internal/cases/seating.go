package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file keeps open tasks assigned to people who can do them, which is called reseating. A task belongs to a post
// (a role in a unit), and a post may be filled or vacated, or its holders may become parties to the case. The server
// compares the tasks with today's posts, and sends the workflow a command for each difference. It does so after each
// change that it makes itself, and in periodic sweeps for all others. Package reseating chooses the cases.

// Incumbents returns the people who hold a post on a day. It implements procedure.Staffing.
func (s *Service) Incumbents(ctx context.Context, h procedure.Holder, day string) ([]procedure.Person, error) {
	return s.People.Incumbents(ctx, h, day)
}

// Parties returns the parties that a case's form names, and their units' staff; nil if no stage excludes parties.
// It reads no event.
func (s *Service) Parties(
	ctx context.Context, kind procedure.Kind, version int, number string,
) ([]procedure.Party, error) {
	p, err := s.ProcedureOf(ctx, kind, version)
	if err != nil {
		return nil, err
	}
	return s.loadParties(ctx, p, number, s.lazyForm(ctx, number))
}

// reseatAfterChange reconciles the open tasks of a case whose parties or clerks may have changed. A failure is only
// logged.
func (s *Service) reseatAfterChange(ctx context.Context, number string) {
	if err := s.reseatCase(ctx, number, s.People); err != nil {
		s.Logger.WarnContext(ctx, "open tasks are not reseated yet", "case", number, "error", err)
	}
}

// hasConfirmingTask reports whether an open task confirms or judges other stages, so that its recusals depend on
// who answered those.
func (s *Service) hasConfirmingTask(desk record.Desk) bool {
	return slices.ContainsFunc(desk.Tasks, func(t record.Task) bool {
		stage, _ := s.ProcedureOfTask(t).Stage(t.Stage)
		return (len(stage.Confirms) > 0 || slices.Contains(stage.Excludes, procedure.Electing)) && t.Unfinished()
	})
}

// CompareWithStaff brings a case up to date with the staff, given its open tasks. It also ends the tasks that are
// ready, and reports a subject that has gone.
func (s *Service) CompareWithStaff(ctx context.Context, desk record.Desk, staffing procedure.Staffing) error {
	number := desk.Case.Number
	changes, err := s.seatChanges(ctx, desk, staffing)
	if len(changes) > 0 || s.hasConfirmingTask(desk) { // the tasks that have been answered matter too
		err = s.reseatCase(ctx, number, staffing)
	}

	s.sweepReadyTasks(ctx, desk)
	return errors.Join(err, s.reportGone(ctx, desk.Case.Kind, number))
}

// reseatCase sends the reseat commands that bring one case's tasks up to date with today's posts and recusals.
func (s *Service) reseatCase(ctx context.Context, number string, staffing procedure.Staffing) error {
	desk, err := s.Reader.CurrentDesk(ctx, access.Everything, number)
	if err != nil {
		return err
	}
	if err := s.endNamingsOfParties(ctx, desk.Case); err != nil {
		return err
	}

	changes, err := s.seatChanges(ctx, desk, staffing)
	if err != nil {
		return err
	}
	for _, c := range changes {
		if err := s.sendReseat(ctx, c); err != nil {
			return err
		}
	}
	return nil
}

// sendReseat stores and sends a reseat command, whose id is derived from its content so that it runs once
// across processes. A refusal is stored, not returned; the command is tried again on the next day, or after the
// case's next event.
func (s *Service) sendReseat(ctx context.Context, c procedure.Command) error {
	seats, err := json.Marshal(c.Seats)
	if err != nil {
		return err
	}
	key := "seat." + idempotency.SubKey(c.Task, fmt.Sprint(c.Head, s.Clock.Today(), string(seats)))
	return s.sendAsSystem(ctx, key, c)
}

// sendAsSystem stores and sends a command that no user has given, once for a key. A refusal is stored, not returned.
func (s *Service) sendAsSystem(ctx context.Context, key string, c procedure.Command) error {
	return s.sendWithInputAsSystem(ctx, key, record.Command{Command: c})
}

// sendWithInputAsSystem is sendAsSystem for a command with an opinion or a form.
func (s *Service) sendWithInputAsSystem(ctx context.Context, key string, c record.Command) error {
	stored, err := s.Store(ctx, idempotency.ForKey(key), c)
	if err != nil || stored.State != record.CommandPending {
		return err
	}

	budget, cancel := context.WithTimeout(ctx, SendBudget)
	defer cancel()
	_, err = s.Engine.Send(budget, *stored)
	if no, refused := errors.AsType[*procedure.Error](err); refused {
		return s.Commands.SettleCommand(ctx, key, record.Refused(no))
	}
	if err != nil {
		return err
	}

	// Settle the command here, because one that only queues a signer emits no event that would settle it.
	return s.Commands.SettleCommand(ctx, key, record.CommandEnd{State: record.CommandDone})
}

// seatChanges returns the reseat commands that reconcile a case's tasks with today's posts and parties.
func (s *Service) seatChanges(
	ctx context.Context, desk record.Desk, staffing procedure.Staffing,
) ([]procedure.Command, error) {
	loaded, err := s.loadFrom(ctx, desk)
	if err != nil {
		return nil, err
	}

	var changes []procedure.Command
	var substitutes []procedure.Holder
	for _, t := range loaded.Tasks {
		var seats []procedure.Assignment
		seating := s.newSeating(loaded, t.Stage, staffing)
		switch {
		case t.Holder.IsMissing() && (t.Unfinished() || t.ClosedFor() == procedure.DropSeated):
			seats, err = s.planNewAssignments(ctx, loaded, seating, t)
		case loaded.isClerkedTask(t):
			seats, err = s.planClerkedMove(ctx, loaded, seating, t, substitutes)
		case t.Unfinished():
			seats, err = s.planReturnFromClerk(ctx, loaded, t)
			if err == nil && len(seats) == 0 {
				seats, err = s.planReassignment(ctx, loaded, seating, t, substitutes)
			}
		}

		if err != nil {
			return nil, err
		}
		if len(seats) == 0 {
			continue
		}

		if r := seats[0].Recused; r != nil && r.To != nil {
			substitutes = append(substitutes, *r.To)
		}

		changes = append(changes, procedure.Command{
			Case:   t.Case,
			Task:   t.ID,
			Action: procedure.ActReseat,
			Actor:  procedure.SystemEngine,
			Seats:  seats,
			Head:   loaded.Case.Seq,
		})
	}

	return changes, nil
}

// planReturnFromClerk returns the assignment that takes a clerical task back from a former clerk who cannot do it any
// more, or nil. The task goes to the post for which it was opened, or else to the organiser.
func (s *Service) planReturnFromClerk(
	ctx context.Context, loaded Loaded, t record.Task,
) ([]procedure.Assignment, error) {
	login := t.Holder.User
	if !loaded.wasClerk(login) || !loaded.isClerical(t) || isActiveClerk(loaded.clerks, login) {
		return nil, nil
	}

	posts, err := s.People.PostsOf(ctx, login, s.Clock.Today())
	if err != nil {
		return nil, err
	}
	units, err := s.Access.Units(ctx)
	if err != nil || loaded.isAbleByPost(t, posts, units) {
		return nil, err
	}

	back := t.Post()
	if back.User != "" {
		back = loaded.organiser()
	}
	recused := &procedure.Recused{From: t.Holder, To: &back, Why: "已不再担任本件经办人", Returned: true}
	return []procedure.Assignment{{Holder: t.Holder, Recused: recused}}, nil
}

// postsInRound returns the posts that have or had a task in t's round, and whether the round is still open.
func (loaded Loaded) postsInRound(t record.Task) (posts []procedure.Holder, open bool) {
	for _, o := range loaded.Tasks {
		if o.Stage != t.Stage || o.Round != t.Round || o.Lane != t.Lane {
			continue
		}
		open = open || o.Unfinished()
		if o.Added != "" || o.Holder.IsMissing() {
			continue
		}
		posts = append(posts, o.Post())
		if o.Recused != nil {
			posts = append(posts, o.Recused.From)
		}
	}
	return posts, open
}

// planNewAssignments returns assignments for the holders of t's stage who have no task in its open round; nil unless
// its seat can grow.
func (s *Service) planNewAssignments(
	ctx context.Context, loaded Loaded, seating procedure.Seating, t record.Task,
) ([]procedure.Assignment, error) {
	stage, _ := loaded.Proc.Stage(t.Stage)
	seated, open := loaded.postsInRound(t)
	if !open || !stage.Seat.CanGrow() {
		return nil, nil
	}

	query := procedure.HolderQuery{
		District:      seating.District,
		InitiatorUnit: loaded.Case.Unit,
		Seat:          stage.Seat,
		Day:           seating.Day,
	}

	var err error
	if stage.Seat.Everyone {
		if query.Communities, err = s.concernedCommunities(ctx, loaded); err != nil {
			return nil, err
		}
	}

	holders, err := seating.Staffing.Holders(ctx, query)
	if err != nil {
		return nil, err
	}
	return seating.Assign(ctx, slices.DeleteFunc(holders, func(h procedure.Holder) bool {
		return slices.ContainsFunc(seated, h.IsSame)
	}), seated)
}

// hasOnlyNewHolders reports whether t is a mandatory task that is overdue, and all its holders were appointed
// after its last day.
func (loaded Loaded) hasOnlyNewHolders(ctx context.Context, seating procedure.Seating, t record.Task) (bool, error) {
	if stage, _ := loaded.Proc.Stage(t.Stage); t.Day == "" || t.Day >= seating.Day || stage.Silence != procedure.Duty {
		return false, nil
	}
	people, err := seating.Staffing.Incumbents(ctx, t.Holder, seating.Day)
	return len(people) > 0 &&
		!slices.ContainsFunc(people, func(p procedure.Person) bool { return p.Since <= t.Day }), err
}

// postToRestore returns the recused post whose task a substitute holds, if a holder of that post can act again;
// otherwise nil. A task that the substitute has transferred, or that awaits a signer, stays where it is.
func (loaded Loaded) postToRestore(
	ctx context.Context, seating procedure.Seating, t record.Task,
) (*procedure.Holder, error) {
	if t.Recused == nil || t.State != record.TaskOpen || !t.IsDeciding() || !t.Holder.IsSame(t.Post()) {
		return nil, nil
	}
	from := t.Recused.From
	stage, _ := loaded.Proc.Stage(t.Stage)
	isOfStage := from.Role == stage.Seat.Role || from.Role.StandsInFor(stage.Seat.Role)
	if from.User != "" || !isOfStage || from.Role == t.Holder.Role {
		return nil, nil // the party was a transferee, and the task is with its own post
	}
	vacant, why, err := seating.Check(ctx, from, from.Unit)
	if err != nil || vacant || why != "" {
		return nil, err
	}
	return &from, nil
}

// planReassignment returns the assignment that brings an open task up to date with vacancies and recusals, or nil if
// nothing changed. taken are the substitutes already chosen for other tasks.
func (s *Service) planReassignment(
	ctx context.Context, loaded Loaded, seating procedure.Seating, task record.Task, taken []procedure.Holder,
) ([]procedure.Assignment, error) {
	switch to, err := loaded.findOfficeMove(ctx, seating, task); {
	case err != nil:
		return nil, err
	case to != nil:
		return []procedure.Assignment{{Holder: task.Holder, Restored: to}}, nil
	}

	switch restored, err := loaded.postToRestore(ctx, seating, task); {
	case err != nil:
		return nil, err
	case restored != nil:
		return []procedure.Assignment{{Holder: task.Holder, Restored: restored}}, nil
	}

	switch head, err := s.findHeadOfVacantPost(ctx, loaded, seating, task); {
	case err != nil:
		return nil, err
	case head != nil:
		return []procedure.Assignment{{Holder: task.Holder, Vacant: true, Restored: head}}, nil
	}

	post := assignedPost(loaded.Tasks, task)
	vacant, why, err := seating.Check(ctx, task.Holder, post.Unit)
	if err != nil {
		return nil, err
	}

	if why == "" {
		newcomer, err := loaded.hasOnlyNewHolders(ctx, seating, task)
		if err != nil || (vacant == task.Unmanned && !task.AllRecused && !newcomer) {
			return nil, err
		}
		return []procedure.Assignment{{Holder: task.Holder, Vacant: vacant, Newcomer: newcomer}}, nil
	}

	recused := &procedure.Recused{From: task.Holder, Why: why}
	// A task that was handed to a party to the case goes back to its owner, or else to its original post.
	for _, back := range []*procedure.Holder{task.Owner, &post} {
		if back == nil || recused.To != nil || task.Added != "" {
			continue
		}
		vacant, why, err := seating.Check(ctx, *back, post.Unit)
		if err != nil {
			return nil, err
		}
		if !vacant && why == "" {
			recused.To = back
		}
	}

	if recused.To == nil {
		seated, _ := loaded.postsInRound(task)
		stage, _ := loaded.Proc.Stage(task.Stage)
		post.Role = cmp.Or(post.Role, stage.Seat.Role) // a person whom an answer has named has no role
		if recused.To, err = seating.FindSubstitute(ctx, post, append(seated, taken...)); err != nil {
			return nil, err
		}
	}

	if recused.To == nil && task.AllRecused {
		return nil, nil
	}
	return []procedure.Assignment{{Holder: task.Holder, Recused: recused}}, nil
}
