package election

import (
	"slices"
	"strings"
)

// This file takes back a mistaken withdrawal or death of a person who is not on the ballot: a reserve or a write-in, a candidate who was
// struck off before ballot papers were issued, and a candidate of a void election. For those on it, see restoreLeavers and reinstate.

// retiredOrDead returns the people whose votes cannot win them a seat.
func (f Form) retiredOrDead() []string { return union(f.Retired, f.Died...) }

// restoreReserveOrWriteIn cancels the recorded withdrawal or death of a reserve or a write-in, in the form and in h. A restored
// reserve replaces a candidate who was promoted with fewer votes.
func (k *checker) restoreReserveOrWriteIn(h *history, name string) {
	names := []string{name}
	h.offList, h.withdrawn, h.recorded.Died = except(h.offList, names), except(h.withdrawn, names), except(h.recorded.Died, names)
	k.form.Died, k.form.Retired = except(k.form.Died, names), except(k.form.Retired, names)
	deriveList(k, "retired", k.form.Retired)
	k.setLeavers(except(k.form.Withdrawn, union(k.form.Died, name)))
	then := "可以按得票成为候选人"
	at := slices.IndexFunc(h.vetted, func(p Person) bool { return p.isAmong(names) })
	if at >= 0 && !h.decided && indexOfPerson(k.form.People, h.vetted[at]) < 0 {
		reserve := h.vetted[at]
		behind := slices.DeleteFunc(slices.Clone(k.form.People), func(p Person) bool {
			_, ranked := k.form.rankOf(p)
			return !ranked || p.Office != reserve.Office || k.form.compareRanks(reserve, p) >= 0
		})
		if _, ranked := k.form.rankOf(reserve); ranked && len(behind) > 0 {
			out := slices.MaxFunc(behind, k.form.compareRanks)
			isOut := func(p Person) bool { return p.matches(out.typedName(), out.No) }
			k.filterPeople(func(p Person) bool { return !isOut(p) })
			k.setPeople(append(slices.Clone(k.form.entered), reserve))
			h.standing = append(slices.DeleteFunc(slices.Clone(h.standing), isOut), reserve)
			then = "由他递补，得票较少的" + out.Name + "不再是候选人"
		}
	}
	k.Warn("election.reinstated", "reinstated", "%s的登记撤销以后，%s", name, then)
}

// correctDeaths cancels deaths that the void election recorded by mistake: it removes the reinstated from k.form.Deceased and
// k.form.Reinstated. It blocks such a person who is not in k.form.People and, at Nomination, a reinstated name with no such death.
func (k *checker) correctDeaths(h *history) {
	k.derive("reinstated", nil)
	others := except(k.form.Reinstated, h.diedBefore)
	for _, name := range except(k.form.Reinstated, others) {
		if len(k.form.notStanding([]string{name})) > 0 {
			k.Block("election.reinstated", "people", "撤销%s的去世登记，须同时把他加进名单", name)
		}
		k.form.Deceased = except(k.form.Deceased, []string{name})
		k.Warn("election.reinstated", "reinstated", "%s在原来的选举里登记为去世：撤销以后可以被提名，仍须经街道审查", name)
	}
	k.form.Reinstated = others
	if k.stage == Nomination.Name && len(others) > 0 {
		k.Block("election.reinstated", "reinstated", "%s没有在原来的选举里登记去世，不用撤销", strings.Join(others, "、"))
	}
}
