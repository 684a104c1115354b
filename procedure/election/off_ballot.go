package election

import (
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/procedure"
)

// This file takes back a mistaken withdrawal or death of somebody who is not on the ballot: a reserve or a write-in, a candidate who was
// struck off before ballot papers were issued, and a candidate of a void election. For those on it, see restore and reinstate.

// unseatable are those whose votes give them no seat.
func (f Form) unseatable() []string { return union(f.Retired, f.Died...) }

// leftOffBallot follows who leaves with an answer without being on the ballot, and whose record the answer takes back.
func (h *history) leftOffBallot(stage string, before, form Form) {
	h.struck = except(h.struck, except(h.struck, form.unseatable()))
	if stage != Final.Name && !restores(stage) {
		return
	}
	h.struck = union(h.struck, except(form.unseatable(), before.unseatable())...)
	if restores(stage) {
		back := except(h.offList, form.Withdrawn)
		h.offList, h.withdrawn = except(h.offList, back), except(h.withdrawn, back)
	}
	h.offList = union(h.offList, Form{People: h.standing}.notStanding(except(form.Withdrawn, h.withdrawn))...)
}

// restoreOffList takes a reserve or a write-in off the lists of those who have left. A reserve replaces whoever has stepped in with fewer
// votes.
func (k *checker) restoreOffList(h history, name string) history {
	names := []string{name}
	h.offList, h.withdrawn, h.died = except(h.offList, names), except(h.withdrawn, names), except(h.died, names)
	k.form.Died, k.form.Retired = except(k.form.Died, names), except(k.form.Retired, names)
	k.derive("retired", nil)
	if len(k.form.Retired) > 0 {
		k.derive("retired", k.form.Retired)
	}
	k.setLeft(except(k.form.Withdrawn, union(k.form.Died, name)))
	then := "可以按得票成为候选人"
	if at := slices.IndexFunc(h.vetted, func(p Person) bool { return p.among(names) }); at >= 0 && !h.decided && indexOf(k.form.People, h.vetted[at]) < 0 {
		reserve := h.vetted[at]
		behind := slices.DeleteFunc(slices.Clone(k.form.People), func(p Person) bool {
			_, ranked := k.form.rankOf(p)
			return !ranked || p.Office != reserve.Office || k.form.compareRanks(reserve, p) >= 0
		})
		if _, ranked := k.form.rankOf(reserve); ranked && len(behind) > 0 {
			out := slices.MaxFunc(behind, k.form.compareRanks)
			isOut := func(p Person) bool { return p.is(out.written(), out.No) }
			k.keepPeople(func(p Person) bool { return !isOut(p) })
			k.setPeople(append(slices.Clone(k.form.entered), reserve))
			h.standing = append(slices.DeleteFunc(slices.Clone(h.standing), isOut), reserve)
			then = "由他递补，得票较少的" + out.Name + "不再是候选人"
		}
	}
	k.Warn("election.reinstated", "reinstated", "%s的登记撤销以后，%s", name, then)
	return h
}

// correctDeaths lets a repeated election nominate those whose death the void one has recorded by mistake.
func (k *checker) correctDeaths(h history, stage string) {
	if stage != Nomination.Name && stage != Renomination.Name {
		return
	}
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
	if stage == Nomination.Name && len(others) > 0 {
		k.Block("election.reinstated", "reinstated", "%s没有在原来的选举里登记去世，不用撤销", strings.Join(others, "、"))
	}
}

// offBallotCorrections returns whose record the latest answers have taken back without putting them on the ballot: before ballot papers
// were issued, and with the last answer after that.
func offBallotCorrections(events []procedure.Event) (early, late []string) {
	var h history
	var before Form
	for _, e := range events {
		var a procedure.Answered
		if e.Type != procedure.TaskAnswered || json.Unmarshal(e.Data, &a) != nil {
			continue
		}
		late = nil
		if slices.Contains([]string{Final.Name, StandDown.Name, EarlyLeave.Name, Arrange.Name}, a.Stage) {
			early = nil
		}
		offList, struck := h.offList, h.struck
		form, err := h.answered(e, before)
		if err != nil {
			continue
		}
		before, early = form, union(early, form.notStanding(except(offList, h.offList))...)
		if a.Stage == LateLeave.Name {
			late = except(struck, h.struck)
		}
	}
	return early, late
}
