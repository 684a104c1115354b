package election

import (
	"context"
	"slices"
)

// listLockedFields returns the form fields that are read-only at a stage of a case, because the user has nothing to
// enter there. For example, the list of candidates is locked if the votes of a pre-selection already determine it.
func (i Shared) listLockedFields(ctx context.Context, number, stage string) (locked []string, err error) {
	stage = continuedStage(stage)
	if stage == CorrectRoll.Name {
		imported, err := i.VotersOn(ctx, number)
		if imported > 0 {
			locked = CorrectRoll.Asks
		}
		return locked, err
	}

	if stage == AddMobileVoters.Name {
		stations, err := i.readStations(ctx, number)
		if !slices.ContainsFunc(stations, func(s Station) bool { return s.Added && s.Mobile > 0 }) {
			locked = []string{"added"}
		}
		return locked, err
	}

	if !slices.Contains([]string{
		Nomination.Name, Preselection.Name, Final.Name, StandDown.Name, EarlyLeave.Name, Renomination.Name,
		Arrange.Name,
	}, stage) {
		return nil, nil
	}

	h, err := Form{Partial: i.partial}.loadHistory(ctx, i, number)
	if err != nil {
		return nil, err
	}
	struck, err := h.recorded.findStruckPeople(ctx, i, number, h.standing)
	if err != nil {
		return nil, err
	}

	if h.votesDecideList(stage) && (stage != Final.Name || len(struck) == 0) {
		locked = append(locked, "people")
	}
	if stage == Nomination.Name && len(h.standing)+len(h.withdrawn) == 0 {
		locked = append(locked, "withdrawn", "deceased")
	}

	nominates := stage == Nomination.Name || stage == Renomination.Name
	if nominates {
		unused, err := i.lockUnusedParticulars(ctx, number)
		if err != nil {
			return nil, err
		}
		locked = append(locked, unused...)
	}

	mayReinstate := nominates || canRestoreAt(stage)
	hasLeavers := canRestoreAt(stage) && len(h.leaverNames()) > 0
	hasDeceased := nominates && len(h.diedBefore) > 0
	if mayReinstate && !hasLeavers && !hasDeceased {
		locked = append(locked, "reinstated")
	}
	if stage == Arrange.Name && (h.last == nil || len(h.last.listRunnersUp(h.withdrawn)) == 0) {
		locked = append(locked, "runners")
	}

	return locked, nil
}

// votesDecideList reports whether pre-selection votes determine the list of people at a stage, so that the answer may
// omit it. At Final, StandDown and EarlyLeave they do not if any reserve was in no pre-selection, is tied with another,
// or would join after a valid ballot.
func (h *history) votesDecideList(stage string) bool {
	switch {
	case len(h.recorded.entered) == 0:
		return false
	case stage == Preselection.Name:
		return true
	case stage == Final.Name && h.recorded.needsPreselection(h.figures):
		// The pre-selection was answered without its result, so the recorded list still has too many nominees.
		return false
	case stage != Final.Name && stage != StandDown.Name && stage != EarlyLeave.Name:
		return false
	}

	f := Form{Selection: Selection{Ranking: h.recorded.Ranking}}
	reserves := slices.DeleteFunc(slices.Clone(h.vetted), func(p Person) bool {
		return indexOfPerson(h.standing, p) >= 0 || p.isAmong(h.withdrawn) || p.isAmong(h.recorded.Disqualified)
	})
	for i, p := range reserves {
		_, ranked := f.rankOf(p)
		if !ranked || h.decided ||
			slices.ContainsFunc(reserves[:i], func(o Person) bool {
				return o.Office == p.Office && f.compareRanks(o, p) == 0
			}) {
			return false
		}
	}

	return true
}
