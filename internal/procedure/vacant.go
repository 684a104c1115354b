package procedure

import "slices"

// A task for a vacant post waits until somebody is appointed. But no case waits for a copy, or for a task that silence
// ends, so nobody would ever see those. They go to the head of the post's unit instead.

// WhyUnreached is the wording of DropSilent for a task that nobody could answer.
const WhyUnreached = "到期时该岗位无人可办"

// Heads returns the roles that stand in for a vacant post of the role, the first choice first. A body that is
// independent of its community's leaders has none, and neither has somebody outside the staff.
func (r Role) Heads() []Role {
	switch r {
	case Witness, OwnersCommittee, ElectionCommittee, Resident, Supplier, Service, "":
		return nil
	}

	heads := []Role{HeadAt(r.Level())}
	switch r.Level() {
	case Community:
		heads = append(heads, PartySecretary)
	case Department: // a street without a district has the district's posts itself
		heads = append(heads, StreetHead)
	}
	return slices.DeleteFunc(heads, func(head Role) bool { return head == r })
}

// PostOrHead returns the first of the post's Heads that somebody holds, if the post is vacant. Otherwise it returns
// post. A person who is asked by name has no stand-in.
func PostOrHead(post Holder, isManned func(Holder) (bool, error)) (Holder, error) {
	if post.User != "" || post.IsMissing() {
		return post, nil
	}
	if manned, err := isManned(post); err != nil || manned {
		return post, err
	}

	for _, role := range post.Role.Heads() {
		head := post.InRole(role)
		if manned, err := isManned(head); err != nil || manned {
			return head, err
		}
	}
	return post, nil
}

// FallsToHead reports whether the stage's task for a vacant post goes to the unit's head. It does if silence ends the
// stage, unless the resident can answer himself, or the stage needs a second person's confirmation.
func (s Stage) FallsToHead() bool {
	return s.Seat.OrHead || (s.Silence != Duty && !s.asksResident() && s.Name != ConfirmationStage)
}

func (s Stage) asksResident() bool {
	return slices.ContainsFunc(s.Options, func(o Option) bool { return o.Resident != "" })
}
