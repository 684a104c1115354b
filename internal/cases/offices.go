package cases

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// An office (科室) is a section within an organisational unit. While it has no members, the head of the unit handles
// its tasks. This file moves tasks between the two as the office loses or gains members. The head also takes over
// from a post that falls vacant, if silence would end its task, until a successor is appointed.

// findOfficeMove returns the head for a task whose office has lost its last member, and the office or post for a
// task that is with the head or his substitute although somebody in it can act. Otherwise it returns nil. A task that
// was handed on stays where it is.
func (loaded Loaded) findOfficeMove(
	ctx context.Context, seating procedure.Seating, t record.Task,
) (*procedure.Holder, error) {
	if !t.IsDeciding() || !t.Holder.IsSame(t.Post()) {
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
	stage, _ := loaded.Proc.Stage(t.Stage)

	// the head has added a signer, or has opened the stage himself
	hasBegun := t.State != record.TaskOpen || stage.Amends != nil
	post, standsIn := loaded.findPostBehindHead(stage, asked)
	if hasBegun || !standsIn {
		return nil, nil
	}

	seated, _ := loaded.postsInRound(t)
	isInPost := func(h procedure.Holder) bool { return h.Unit == post.Unit && h.Role == post.Role }
	if slices.ContainsFunc(seated, isInPost) {
		return nil, nil // nobody signs twice
	}
	vacant, why, err := seating.Check(ctx, post, post.Unit)
	if err != nil || vacant || why != "" {
		return nil, err
	}

	return &post, nil
}

// findPostBehindHead returns the office or post that a stage asks in the unit of asked, and whether asked is a head
// who stands in for it.
func (loaded Loaded) findPostBehindHead(stage procedure.Stage, asked procedure.Holder) (procedure.Holder, bool) {
	role := loaded.Proc.SeatOf(stage, loaded.Case.InitiatorRole).Role
	if loaded.Proc.Refuses && role == procedure.DepartmentClerk && asked.Role == procedure.StreetHead {
		role = procedure.StreetOffice // it answers for a street that has assigned the work
	}

	hasFallen := stage.FallsToHead() && asked.User == "" && slices.Contains(role.Heads(), asked.Role)
	if hasFallen && stage.Seat.Where == procedure.AtTarget {
		hasFallen = !loaded.mayNameOtherPost(role, asked.Role)
	}
	return asked.InRole(role), hasFallen || asked.Role.StandsInFor(role)
}

// mayNameOtherPost reports whether an answer can name head himself, or a post below him other than role.
// A stage's seat has only the first post that is named for it, so it does not tell whose the task is.
func (loaded Loaded) mayNameOtherPost(role, head procedure.Role) bool {
	namesOther := func(o procedure.Option) bool {
		if o.To == nil || o.To.People > 0 || o.To.Role == role {
			return false
		}
		return o.To.Role == head || slices.Contains(o.To.Role.Heads(), head)
	}
	return slices.ContainsFunc(loaded.Proc.Stages, func(s procedure.Stage) bool {
		return slices.ContainsFunc(s.Options, namesOther)
	})
}

// findHeadOfVacantPost returns the head for a task whose post is vacant, if its stage FallsToHead. Otherwise it
// returns nil.
func (s *Service) findHeadOfVacantPost(
	ctx context.Context, loaded Loaded, seating procedure.Seating, t record.Task,
) (*procedure.Holder, error) {
	stage, _ := loaded.Proc.Stage(t.Stage)
	if !stage.FallsToHead() || !t.IsDeciding() || !t.Holder.IsSame(t.Post()) {
		return nil, nil
	}

	head, err := procedure.PostOrHead(t.Holder, func(h procedure.Holder) (bool, error) {
		vacant, _, err := seating.Check(ctx, h, h.Unit)
		return !vacant, err
	})
	if err != nil || head.IsSame(t.Holder) {
		return nil, err
	}

	if hasMoved, err := s.hasDutyMoved(ctx, seating, stage.Seat, t.Holder); err != nil || hasMoved {
		return nil, err
	}
	return &head, nil
}

// hasDutyMoved reports whether a vacant post had a duty of the district that its unit has lost. That is so once
// the post's term has ended and, unless every unit signs, also if another unit has somebody for the duty.
func (s *Service) hasDutyMoved(
	ctx context.Context, seating procedure.Seating, seat procedure.Seat, post procedure.Holder,
) (bool, error) {
	if seat.Where != procedure.AtDistrict || seat.EveryUnit {
		return false, nil
	}
	eachSigns := seating.Sign != procedure.Single && seating.Sign != procedure.Any
	if isInTerm, err := s.People.IsInTerm(ctx, post, seating.Day); err != nil || !isInTerm || eachSigns {
		return !isInTerm, err
	}

	query := record.HolderQuery{District: seating.District, Seat: seat, Day: seating.Day}
	holders, err := seating.Staffing.Holders(ctx, query)
	if err != nil {
		return false, err
	}
	for _, h := range holders {
		if people, err := seating.Staffing.Incumbents(ctx, h, seating.Day); err != nil || len(people) > 0 {
			return true, err
		}
	}
	return false, nil
}

// findStandIns returns, by stage, the head as whom the user may open an amendment that belongs to an empty office.
func (s *Service) findStandIns(ctx context.Context, loaded Loaded) (map[string]procedure.Actor, error) {
	standIns := map[string]procedure.Actor{}
	for _, stage := range loaded.Proc.Amendments() {
		for _, level := range procedure.OwnLevels() {
			head := procedure.HeadAt(level)
			seat := stage.DeciderFor(loaded.amendState.figures, head)
			if !head.StandsInFor(seat.Role) {
				continue
			}

			for _, unit := range loaded.amendState.decidingUnits(seat) {
				by, isHead := loaded.Who.ActorFor(procedure.Holder{Unit: unit, Role: head}, loaded.Case.Kind)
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
