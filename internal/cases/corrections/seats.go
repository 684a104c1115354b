package corrections

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// Corrections of wrong values are confirmed by posts (roles in units). This file finds for each wanted confirmer a
// post in which somebody can really confirm, that is, one that is held by a person who is not recused.

// seatConfirmers returns the wanted confirmers, each in a post in which somebody can confirm. One person confirms once:
// a post is merged into another if all who can confirm in that one hold it too.
func (a *assessment) seatConfirmers(
	ctx context.Context, wanted []procedure.Confirmer,
) (seated []procedure.Confirmer, err error) {
	var people [][]procedure.Person
	for _, c := range wanted {
		post := c.Holder
		if c.Holder, err = a.findAvailable(ctx, post); err != nil {
			return nil, err
		}
		if !c.Holder.IsSame(post) {
			c.Why += "；原确认岗位空缺或须回避，由上级代为确认"
		}

		own, err := a.listAvailable(ctx, c.Holder)
		if err != nil {
			return nil, err
		}

		i := slices.IndexFunc(seated, func(o procedure.Confirmer) bool { return o.Holder.IsSame(c.Holder) })
		if i < 0 && a.formerConfirmers == nil {
			i = slices.IndexFunc(people, func(others []procedure.Person) bool {
				return areAmong(others, own) || areAmong(own, others)
			})
		}

		if i < 0 {
			seated, people = append(seated, c), append(people, own)
			continue
		}
		if len(own) < len(people[i]) {
			seated[i].Holder = c.Holder
			seated[i].Review = c.Review
			people[i] = own
		}
		if !strings.Contains(seated[i].Why, c.Why) {
			seated[i].Why += "；" + c.Why
		}
	}
	return seated, nil
}

// areAmong reports whether there are some people, and all of them are among the others.
func areAmong(some, others []procedure.Person) bool {
	return len(some) > 0 && !slices.ContainsFunc(some, func(p procedure.Person) bool {
		return !slices.ContainsFunc(others, func(o procedure.Person) bool { return o.User == p.User })
	})
}

// listAvailable returns the people in a post who can confirm.
func (a *assessment) listAvailable(ctx context.Context, post procedure.Holder) ([]procedure.Person, error) {
	seating := a.core.SeatingOfConfirmers(a.Loaded, a.by)
	people, err := a.people.Incumbents(ctx, post, seating.Day)
	return slices.DeleteFunc(people, func(p procedure.Person) bool {
		return seating.Recusal.Reason(p, post.Unit) != ""
	}), err
}

// findHolder returns the first post that a seat has in the case, or a placeholder if there is none.
func (a *assessment) findHolder(ctx context.Context, seat procedure.Seat) (procedure.Holder, error) {
	holders, err := a.people.Holders(ctx, procedure.HolderQuery{
		District:      a.Case.District,
		InitiatorUnit: a.Case.Unit,
		Communities:   []string{a.by.Unit},
		Seat:          seat,
		Day:           a.clock.Today(),
		Filer:         a.Case.Initiator,
	})
	return append(holders, procedure.NoPost(a.Case.District, seat.Role))[0], err
}

// findSuperior returns the post above the corrector's, for what he has entered at a stage.
func (a *assessment) findSuperior(ctx context.Context, stage string) (procedure.Holder, error) {
	return a.core.FindConfirmerAbove(ctx, a.Loaded, a.by, procedure.Holder{Unit: a.by.Unit, Role: a.by.Role}, stage)
}

// nameConfirmers returns the confirmers, each with the people in its post who can confirm.
func (a *assessment) nameConfirmers(ctx context.Context) ([]procedure.Confirmer, error) {
	named := []procedure.Confirmer{}
	for _, c := range a.Confirmers {
		people, err := a.listAvailable(ctx, c.Holder)
		if err != nil {
			return nil, err
		}
		c.People = slicex.Map(people, func(p procedure.Person) string { return p.Name })
		named = append(named, c)
	}
	return named, nil
}

// findAvailable returns post if somebody in it can confirm, and otherwise the nearest post above it.
func (a *assessment) findAvailable(ctx context.Context, post procedure.Holder) (procedure.Holder, error) {
	if post.IsMissing() {
		return post, nil
	}
	vacant, recused, err := a.core.SeatingOfConfirmers(a.Loaded, a.by).Check(ctx, post, post.Unit)
	if err != nil || (!vacant && recused == "") {
		return post, err
	}
	return a.core.FindConfirmerAbove(ctx, a.Loaded, a.by, post, "")
}
