package electorate

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// An import leaves out people who are too young on election day, or have not lived or worked in the community long
// enough. They are deferred: the roll keeps them apart, to offer them for adding if the election is put off.

// deferredMonths is how long after election day a person must become eligible at the latest to be kept. So nothing is
// stored of children.
const deferredMonths = 12

// listDeferred returns the people of the table who are deferred, each once, and notes that they are kept.
func (r *reader) listDeferred() (deferred []Elector) {
	if r.Mode == rules.ResidentReps {
		return nil
	}

	for _, d := range r.drafts {
		isSoon := d.eligibleOn.After(r.Day) && !d.eligibleOn.After(r.Day.AddMonths(deferredMonths))
		if !isSoon || d.isBarred || d.row.Rejected() {
			continue
		}

		isListed := slices.ContainsFunc(r.drafts, func(o *draft) bool {
			return o.voter.Same(d.voter.Prints) && (o.row.IsStored() || o.row.Good())
		})
		if !isListed && !slices.ContainsFunc(deferred, func(v Elector) bool { return v.Same(d.voter.Prints) }) {
			d.voter.EligibleOn = d.eligibleOn.String()
			deferred = append(deferred, d.voter)
		}
	}

	if len(deferred) > 0 {
		r.Note("", 0, "未列入的人员中，%d 人在选举日后 %d 个月内符合条件。其信息加密保存，仅用于选举推迟时补登",
			len(deferred), deferredMonths)
	}
	return deferred
}

// ListEligible returns the deferred people of a roll who may vote on day. An election by households takes one of each
// household that has no representative yet, and one by representatives takes nobody.
func ListEligible(
	ctx context.Context, r Reader, number string, day calendar.Date, mode rules.ElectionMode,
) ([]Elector, error) {
	if mode == rules.ResidentReps {
		return nil, nil
	}
	deferred, err := r.DeferredVoters(ctx, number)
	eligible := slices.DeleteFunc(deferred, func(v Elector) bool { return v.EligibleOn > day.String() })
	if err != nil || len(eligible) == 0 || mode != rules.HouseholdReps {
		return eligible, err
	}

	voters, err := AllVoters(ctx, r, number)
	represented := map[string]bool{}
	isRepresented := func(v Elector) bool {
		home := identity.Place{Room: v.Home}.Key()
		was := represented[home]
		represented[home] = true
		return was
	}
	for _, v := range voters {
		isRepresented(v)
	}
	return slices.DeleteFunc(eligible, isRepresented), err
}
