package cases

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file has the action with which the admission office sets a community's refusal of work aside (撤销拒绝).

// setAsideActions returns a list with that one action, or nil if the case is no refusal.
func (loaded Loaded) setAsideActions() []Action {
	if !loaded.Proc.Refuses {
		return nil
	}

	o := loaded.caseAction(procedure.ActSetAside, Needs{Opinion: true},
		"下一步：回执不再有效，社区、街道、布置单位和督查收到通知。撤销后无法恢复。")
	o.Danger = true

	who := loaded.Who
	if why := loaded.describeInterest(newPerson(who.User.ID, who.User.Name, who.Posts)); why != "" {
		o = o.withRefusal(procedure.Errorf(procedure.Forbidden, "case.recused",
			"您%s，应当回避，不得撤销该拒绝。布置单位提出异议的，改由上级处理。", why))
	}
	return []Action{o}
}

// addSetAsideArguments names in command the office that acts, and the posts that are told: the community, its street,
// and all that have had a task or a copy.
func (s *Service) addSetAsideArguments(ctx context.Context, loaded Loaded, command *procedure.Command) error {
	c, by := loaded.Case, command.Actor
	command.Target = &procedure.Holder{Unit: by.Unit, UnitName: loaded.Who.Units()[by.Unit].Name, Role: by.Role}

	var concerned []procedure.Holder
	for _, role := range []procedure.Role{procedure.CommunityDirector, procedure.StreetOffice} {
		holders, err := s.People.Holders(ctx, procedure.HolderQuery{
			District:      c.District,
			InitiatorUnit: c.Unit,
			Seat:          procedure.Seat{Role: role, Where: procedure.AtInitiator},
			Day:           calendar.DateOf(loaded.Now).String(),
		})
		if err != nil {
			return err
		}
		concerned = append(concerned, holders...)
	}

	copies, err := s.Reader.CaseCopies(ctx, c.Number)
	if err != nil {
		return err
	}
	for _, sent := range copies {
		concerned = append(concerned, sent.To)
	}
	for _, t := range loaded.Tasks {
		concerned = append(concerned, t.Post())
	}

	isManned := func(h procedure.Holder) (bool, error) {
		people, err := s.Incumbents(ctx, h, s.Clock.Today())
		return len(people) > 0, err
	}
	for _, post := range concerned {
		h, err := procedure.PostOrHead(post, isManned)
		if err != nil {
			return err
		}

		isDuty := post.Role.IsDistrictRole() && post.Role != procedure.DepartmentClerk
		if isDuty && !h.IsSame(post) {
			switch isInTerm, err := s.People.IsInTerm(ctx, post, s.Clock.Today()); {
			case err != nil:
				return err
			case !isInTerm: // the unit has lost the duty
				continue
			}
		}

		if !h.IsMissing() && !h.IsHeldBy(by) && !slices.ContainsFunc(command.AlsoTo, h.IsSame) {
			command.AlsoTo = append(command.AlsoTo, h)
		}
	}
	return nil
}
