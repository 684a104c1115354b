package election

import (
	"slices"
	"strings"
)

// This file undoes a withdrawal or death that was recorded by mistake, for a person who is not printed on the ballot
// paper. That can be a reserve candidate, a write-in (somebody whose name voters have added by hand), a candidate who
// was removed before ballot papers were issued, or a candidate of a void election. For people on the ballot paper,
// see restoreLeavers and reinstate.

// retiredOrDead returns the people whose votes cannot win them a seat.
func (f Form) retiredOrDead() []string { return union(f.Retired, f.Died...) }

// restoreReserveOrWriteIn cancels the recorded withdrawal or death of a reserve or a write-in, in the form and in h. A
// restored reserve replaces a candidate who was promoted with fewer votes.
func (ch *checker) restoreReserveOrWriteIn(h *history, name string) {
	names := []string{name}
	h.offList = except(h.offList, names)
	h.withdrawn = except(h.withdrawn, names)
	h.recorded.Died = except(h.recorded.Died, names)
	ch.form.Died, ch.form.Retired = except(ch.form.Died, names), except(ch.form.Retired, names)
	deriveList(ch, "retired", ch.form.Retired)
	ch.setLeavers(except(ch.form.Withdrawn, union(ch.form.Died, name)))
	then := "该人员可以按得票成为候选人"

	at := slices.IndexFunc(h.vetted, func(p Person) bool { return p.isAmong(names) })
	if at >= 0 && !h.decided && indexOfPerson(ch.form.People, h.vetted[at]) < 0 {
		reserve := h.vetted[at]
		behind := slices.DeleteFunc(slices.Clone(ch.form.People), func(p Person) bool {
			_, ranked := ch.form.rankOf(p)
			return !ranked || p.Office != reserve.Office || ch.form.compareRanks(reserve, p) >= 0
		})
		if _, ranked := ch.form.rankOf(reserve); ranked && len(behind) > 0 {
			out := slices.MaxFunc(behind, ch.form.compareRanks)
			isOut := func(p Person) bool { return p.matches(out.typedName(), out.No) }
			ch.filterPeople(func(p Person) bool { return !isOut(p) })
			ch.setPeople(append(slices.Clone(ch.form.entered), reserve))
			h.standing = append(slices.DeleteFunc(slices.Clone(h.standing), isOut), reserve)
			then = "由其递补，得票较少的" + out.Name + "不再是候选人"
		}
	}

	ch.Warn("election.reinstated", "reinstated", "%s的登记撤销后，%s", name, then)
}

// correctDeaths cancels deaths that the void election recorded by mistake: it removes the reinstated from
// ch.form.Deceased and ch.form.Reinstated. It blocks such a person who is not in ch.form.People and, at Nomination, a
// reinstated name with no such death.
func (ch *checker) correctDeaths(h *history) {
	ch.derive("reinstated", nil)
	others := except(ch.form.Reinstated, h.diedBefore)
	for _, name := range except(ch.form.Reinstated, others) {
		if len(ch.form.notStanding([]string{name})) > 0 {
			ch.Block("election.reinstated", "people", "撤销%s的去世登记，须同时将其列入名单", name)
		}
		ch.form.Deceased = except(ch.form.Deceased, []string{name})
		ch.Warn("election.reinstated", "reinstated", "%s在原选举中登记为去世：撤销后可以被提名，仍须经街道审查",
			name)
	}

	ch.form.Reinstated = others
	if ch.stage == Nomination.Name && len(others) > 0 {
		ch.Block("election.reinstated", "reinstated", "%s在原选举中未登记为去世，无需撤销",
			strings.Join(others, "、"))
	}
}
