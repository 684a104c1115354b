package cases

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// This file chooses the clerks with whom a community's case begins (see clerks_community.go), and tells whoever files
// such a case who they will be.

// clerksForm is what a form says about clerks.
type clerksForm struct {
	Community   string   `json:"community"`
	Communities []string `json:"communities"` // those of a case that opens one for each
	Clerks      []string `json:"clerks"`      // see procedure.ClerksField
}

func readClerksForm(raw json.RawMessage) (form clerksForm) {
	_ = json.Unmarshal(raw, &form) // a field of another type names nobody
	return form
}

// nameFirstClerks names the clerks whom the street has typed, or else the default ones, and returns the case with
// them.
func (s *Service) nameFirstClerks(ctx context.Context, loaded Loaded) (Loaded, error) {
	typed, namer, err := s.readTypedClerks(ctx, loaded)
	if err != nil {
		return loaded, err
	}
	units, err := s.Access.Units(ctx)
	if err != nil {
		return loaded, err
	}
	fit, err := s.listFitClerks(ctx, loaded, units)
	if err != nil {
		return loaded, err
	}

	chosen := matchClerks(fit, typed)
	if len(chosen) == 0 {
		namer = procedure.SystemEngine
		if chosen, err = s.findDefaultClerks(ctx, fit); err != nil || len(chosen) == 0 {
			return loaded, err
		}
	}

	change := record.ClerkChange{Case: loaded.Case, Unit: loaded.clerkUnit.Code}
	for _, user := range chosen {
		change.Named = append(change.Named, loaded.newNaming(user, user.Posts, namer))
	}
	if err := s.Commands.ChangeClerks(ctx, change); err != nil {
		return loaded, err
	}
	return s.loadClerks(ctx, loaded)
}

// readTypedClerks returns the clerks in the form of a case or of its parent, and who has named them: the filer, or
// whoever has answered Clerking.NamedAt. It returns none if that filer may not name clerks, or a deputy has answered.
func (s *Service) readTypedClerks(ctx context.Context, loaded Loaded) ([]string, procedure.Actor, error) {
	filed, form, err := s.FiledForm(ctx, loaded.Case.Number)
	naming := loaded.lastAnswered(loaded.Proc.Clerks.NamedAt)
	if typed := readClerksForm(form).Clerks; len(typed) > 0 && naming.ID != "" {
		if naming.ActorFor != "" {
			return nil, procedure.Actor{}, err
		}
		return typed, namerOf(naming), err
	}

	// The parent has the same filer. Its form is stored with its filing, but its events may not be stored yet.
	if err == nil && filed.Parent != nil {
		form, err = s.Reader.CaseForm(ctx, filed.Parent.Case)
	}
	if err != nil || !slices.Contains(loaded.Proc.Clerks.NamedBy, filed.Initiator.Role) {
		return nil, procedure.Actor{}, err
	}
	return readClerksForm(form).Clerks, filed.Initiator, nil
}

// namerOf returns the actor who has answered a task.
func namerOf(t record.Task) procedure.Actor {
	return procedure.Actor{User: t.ActorUser, Name: t.ActorName, Unit: t.Holder.Unit, Role: t.Holder.Role}
}

// listFitClerks returns the users who could be clerks of a case today, each with only the posts in the clerks' unit.
func (s *Service) listFitClerks(ctx context.Context, loaded Loaded, units record.Tree) ([]record.User, error) {
	unit, today := loaded.clerkUnit.Code, loaded.today()
	users, err := s.People.Users(ctx, record.UserFilter{Unit: unit, InUse: true})
	return slicex.FilterMap(users, func(user record.User) (record.User, bool) {
		isFit := loaded.whyNoClerk(user, today, units) == ""
		user.Posts = access.HeldOn(access.WorkingPosts(user.Posts, unit, units), today)
		return user, isFit
	}), err
}

// matchClerks returns those of some users whom typed logins or names mean. A name that two of them have means nobody.
func matchClerks(users []record.User, typed []string) (matched []record.User) {
	for _, user := range users {
		isNamesake := func(other record.User) bool { return identity.SameName(other.Name, user.Name) }
		means := func(text string) bool {
			return text == user.ID || (identity.SameName(text, user.Name) && slicex.Count(users, isNamesake) == 1)
		}
		if slices.ContainsFunc(typed, means) {
			matched = append(matched, user)
		}
	}
	return matched
}

// findDefaultClerks returns those of the fit users who are clerks of another running election of their community. If
// there are none, it returns the community's worker if it has only one.
func (s *Service) findDefaultClerks(ctx context.Context, fit []record.User) (found []record.User, _ error) {
	for _, user := range fit {
		numbers, err := s.Reader.CasesListingClerk(ctx, user.ID)
		if err != nil {
			return nil, err
		}
		for _, number := range numbers {
			other, err := s.LoadUnscoped(ctx, number)
			if err != nil {
				return nil, err
			}
			isSameCommunity := slices.ContainsFunc(user.Posts, func(p record.Post) bool {
				return p.Unit == other.clerkUnit.Code
			})
			if other.Proc.Clerks.HoldTasks && isSameCommunity && isActiveClerk(other.clerks, user.ID) {
				found = append(found, user)
				break
			}
		}
	}

	if workers := slicex.Filter(fit, isCommunityWorker); len(found) == 0 && len(workers) == 1 {
		return workers, nil
	}
	return found, nil
}

// isCommunityWorker reports whether a user holds none of a community's built-in offices, such as the director's.
func isCommunityWorker(user record.User) bool {
	return !slices.ContainsFunc(user.Posts, func(p record.Post) bool {
		return p.Role != procedure.Member && p.Role != procedure.Assistant && !p.Role.Own()
	})
}

// describeFirstClerks returns the findings that say who would be the clerks of a new case of p, or of the cases that it
// opens, and which of the typed names mean nobody.
func (s *Service) describeFirstClerks(
	ctx context.Context, p procedure.Procedure, who procedure.Filer, raw json.RawMessage,
) (found procedure.Findings, _ error) {
	if !p.Clerks.HoldTasks && !p.Clerks.ForChildren {
		return nil, nil
	}

	form, units := readClerksForm(raw), access.From(ctx).Units()
	mayName := p.Clerks.ForChildren || slices.Contains(p.Clerks.NamedBy, who.Actor.Role)
	if !mayName {
		if len(form.Clerks) > 0 {
			found.Warn("clerk.forbidden", procedure.ClerksField, "经办人由街道指定，此处填写的人员不会生效")
		}
		return found, nil
	}

	unknown := form.Clerks
	for _, code := range record.AppendOnce(form.Communities, form.Community) {
		if code == "" || units.StreetOf(code) != who.Actor.Unit {
			continue
		}
		planned := Loaded{Now: s.Clock.Now(), Proc: p, clerkUnit: units[code]}
		fit, err := s.listFitClerks(ctx, planned, units)
		if err != nil {
			return nil, err
		}

		unknown = listUnmatched(fit, unknown)
		ofCommunity, err := s.describeClerksOf(ctx, units[code], fit, form.Clerks)
		if err != nil {
			return nil, err
		}
		found = append(found, ofCommunity...)
	}
	return append(found, warnOfUnknownClerks(unknown)...), nil
}

// describeClerksOfAnswer is describeFirstClerks for the form of the stage Clerking.NamedAt. Once the case has had a
// clerk, or if a deputy answers, it only warns of typed names that will have no effect.
func (s *Service) describeClerksOfAnswer(
	ctx context.Context, loaded Loaded, t record.Task, raw json.RawMessage,
) (found procedure.Findings, _ error) {
	if t.Stage != loaded.Proc.Clerks.NamedAt {
		return nil, nil
	}
	fit, err := s.listFitClerks(ctx, loaded, loaded.Who.Units())
	if err != nil {
		return nil, err
	}

	typed := readClerksForm(raw).Clerks
	if len(loaded.clerks) > 0 {
		return loaded.warnOfLateClerks(fit, typed), nil
	}
	if len(typed) > 0 && loaded.ActorForTask(t).For != "" {
		found.Warn("clerk.forbidden", procedure.ClerksField, "代理他人办理时不能指定经办人，此处填写的人员不会生效")
		return found, nil
	}

	found, err = s.describeClerksOf(ctx, loaded.clerkUnit, fit, typed)
	return append(found, warnOfUnknownClerks(listUnmatched(fit, typed))...), err
}

// warnOfLateClerks warns if typed logins or names mean anybody but the present clerks, who are among the fit users.
func (loaded Loaded) warnOfLateClerks(fit []record.User, typed []string) (found procedure.Findings) {
	present := slicex.Filter(fit, func(user record.User) bool { return isActiveClerk(loaded.clerks, user.ID) })
	if len(listUnmatched(present, typed)) > 0 {
		found.Warn("clerk.settled", procedure.ClerksField,
			"本件已指定过经办人，此处填写的人员不会生效。请在办件页的「经办人」中更换")
	}
	return found
}

// listUnmatched returns the typed logins or names that mean none of some users.
func listUnmatched(users []record.User, typed []string) []string {
	return slicex.Filter(typed, func(text string) bool { return len(matchClerks(users, []string{text})) == 0 })
}

func warnOfUnknownClerks(unknown []string) (found procedure.Findings) {
	for _, text := range unknown {
		found.Warn("clerk.unknown", procedure.ClerksField,
			"「%s」不是社区可指定的人员，不会成为经办人。请核对姓名；同名的，请填写账号", text)
	}
	return found
}

// describeClerksOf returns the finding that names a community's typed or default clerks, or else those who could be
// named.
func (s *Service) describeClerksOf(
	ctx context.Context, community record.Unit, fit []record.User, typed []string,
) (found procedure.Findings, err error) {
	chosen := matchClerks(fit, typed)
	if len(chosen) == 0 {
		if chosen, err = s.findDefaultClerks(ctx, fit); err != nil {
			return nil, err
		}
	}

	names := func(users []record.User) string {
		return strings.Join(slicex.Map(users, func(user record.User) string { return user.Name }), "、")
	}
	if len(chosen) > 0 {
		found.Fine("clerk.named", procedure.ClerksField, "%s的经办人：%s", community.Name, names(chosen))
		return found, nil
	}

	choice := ""
	if workers := slicex.Filter(fit, isCommunityWorker); len(workers) > 0 {
		choice = "可指定：" + names(workers) + "。"
	}
	found.Fine("clerk.unnamed", procedure.ClerksField, "%s尚未指定经办人。%s指定前，社区无人办理的待办由街道办理",
		community.Name, choice)
	return found, nil
}
