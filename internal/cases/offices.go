package cases

import (
	"context"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// An office (科室) is a section within an organisational unit. While it has no members, the head of the unit handles
// its tasks. This file moves tasks between the two as the office loses or gains members. The head also takes over
// from a post that falls vacant, if silence would end its task.

// findOfficeMove returns the head for a task whose office has lost its last member, and the office for a task that
// is with the head or his substitute although a member can act. Otherwise it returns nil. A task that was handed on
// stays where it is.
func (loaded Loaded) findOfficeMove(
	ctx context.Context, seating procedure.Seating, t record.Task,
) (*procedure.Holder, error) {
	if !isDecidingTask(t) || !t.Holder.IsSame(t.Post()) {
		return nil, nil
	}

	if t.Holder.Role.IsOffice() {
		vacant, _, err := seating.Check(ctx, t.Holder, t.Holder.Unit)
		if err != nil || !vacant {
			return nil, err
		}
		return new(t.Holder.HeadOfUnit()), nil
	}

	asked := t.Holder
	if t.Recused != nil {
		asked = t.Recused.From
	}
	stage, _ := loaded.proc.Stage(t.Stage)

	// the head has added a signer, or has opened the stage himself
	hasBegun := t.State != record.TaskOpen || stage.Amends != nil
	if hasBegun || !asked.Role.StandsInFor(stage.Seat.Role) {
		return nil, nil
	}
	office := asked.InRole(stage.Seat.Role)
	vacant, why, err := seating.Check(ctx, office, office.Unit)
	if err != nil || vacant || why != "" {
		return nil, err
	}

	return &office, nil
}

// findHeadOfVacantPost returns the head for a task whose post is vacant, if its stage FallsToHead. Otherwise it
// returns nil.
func (loaded Loaded) findHeadOfVacantPost(
	ctx context.Context, seating procedure.Seating, t record.Task,
) (*procedure.Holder, error) {
	stage, _ := loaded.proc.Stage(t.Stage)
	if !stage.FallsToHead() || !isDecidingTask(t) || !t.Holder.IsSame(t.Post()) {
		return nil, nil
	}

	head, err := procedure.PostOrHead(t.Holder, func(h procedure.Holder) (bool, error) {
		vacant, _, err := seating.Check(ctx, h, h.Unit)
		return !vacant, err
	})
	if err != nil || head.IsSame(t.Holder) {
		return nil, err
	}
	return &head, nil
}

// findStandIns returns, by stage, the head as whom the user may open an amendment that belongs to an empty office.
func (s *Service) findStandIns(ctx context.Context, loaded Loaded) (map[string]procedure.Actor, error) {
	standIns := map[string]procedure.Actor{}
	for _, stage := range loaded.proc.Amendments() {
		for _, level := range procedure.OwnLevels() {
			head := procedure.HeadAt(level)
			seat := stage.DeciderFor(loaded.amendState.figures, head)
			if !head.StandsInFor(seat.Role) {
				continue
			}

			for _, unit := range loaded.amendState.decidingUnits(seat) {
				by, isHead := loaded.who.ActorFor(procedure.Holder{Unit: unit, Role: head}, loaded.Case.Kind)
				if !isHead {
					continue
				}
				members, err := s.Incumbents(ctx, procedure.Holder{Unit: unit, Role: seat.Role}, s.Clock.Today())
				if err != nil {
					return nil, err
				}
				if len(members) == 0 {
					standIns[stage.Name] = by
					break
				}
			}
		}
	}
	return standIns, nil
}
