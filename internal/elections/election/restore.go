package election

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure/blocks"
)

// This file undoes a candidate's withdrawal or death that was recorded by mistake before ballot papers were issued.
// It puts the person back on the list of candidates. For a mistake after that time, see reinstate.

// canRestoreAt reports whether a stage can put a candidate who has left back on the list.
func canRestoreAt(stage string) bool {
	return stage == StandDown.Name || stage == EarlyLeave.Name || stage == Renomination.Name
}

// leaverNames returns the candidates, reserves and write-ins who have withdrawn or died since the last count.
func (h *history) leaverNames() (names []string) {
	for _, l := range h.leavers {
		names = append(names, l.Name)
	}
	return union(names, h.offList...)
}

// restoreLeavers puts those whom the form reinstates back on the list in place of their replacements, and changes h as
// if they had not left. It blocks a name that is not among leaverNames.
func (ch *checker) restoreLeavers(h *history) {
	ch.derive("reinstated", nil)
	if wrong := except(ch.form.Reinstated, h.leaverNames()); len(wrong) > 0 {
		ch.Block("election.reinstated", "reinstated", "%s的登记无法在此撤销。可撤销的人员：%s",
			strings.Join(wrong, "、"), cmp.Or(strings.Join(h.leaverNames(), "、"), "无"))
		return
	}

	if len(ch.form.entered) == 0 && len(ch.form.Reinstated) > 0 {
		ch.setPeople(h.recorded.entered)
	}

	for _, l := range h.leavers {
		if !elections.HasName(ch.form.Reinstated, l.Name) {
			continue
		}

		others := func(names []string) []string {
			return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return l.isAmong([]string{name}) })
		}
		h.withdrawn, h.recorded.Died = others(h.withdrawn), others(h.recorded.Died)
		h.standing = append(slices.Clone(h.standing), l.Person)
		ch.form.Died, ch.form.Retired = others(ch.form.Died), others(ch.form.Retired)
		deriveList(ch, "retired", ch.form.Retired)
		ch.setLeavers(except(others(ch.form.Withdrawn), ch.form.Died))
		if indexOfPerson(ch.form.People, l.Person) < 0 {
			ch.setPeople(append(slices.Clone(ch.form.entered), l.Person))
		}

		then := ""
		if out, found := ch.findReplacement(h, l); found {
			ch.filterPeople(func(p Person) bool { return indexOfPerson([]Person{out}, p) < 0 })
			h.standing = slices.DeleteFunc(h.standing, func(p Person) bool {
				return indexOfPerson([]Person{out}, p) >= 0
			})
			then = "，递补的" + out.Name + "不再是候选人"
		}

		ch.Warn("election.reinstated", "reinstated", "%s的登记撤销后，仍为候选人%s", l.Name, then)
	}

	for _, name := range h.offList {
		if elections.HasName(ch.form.Reinstated, name) {
			ch.restoreReserveOrWriteIn(h, name)
		}
	}
}

// findReplacement returns the lowest ranked candidate who joined a leaver's office after the leaver left. It returns
// false if there is none, or too few candidates would remain without that candidate.
func (ch *checker) findReplacement(h *history, l leaver) (Person, bool) {
	standing := slices.DeleteFunc(slices.Clone(h.standing), func(p Person) bool {
		return p.Office != l.Office || p.isAmong(ch.form.Withdrawn)
	})
	joined := slices.DeleteFunc(slices.Clone(standing), func(p Person) bool { return indexOfPerson(l.before, p) >= 0 })
	slices.SortStableFunc(joined, ch.form.compareRanks)
	for _, c := range ch.form.offices() {
		if c.Office == l.Office && len(joined) > 0 && int64(len(standing)) > c.Seats+1 {
			return joined[len(joined)-1], true
		}
	}
	return Person{}, false
}

// restoreHint returns the advice on how to put a leaver back, or "" if there is no leaver.
func (h *history) restoreHint() string {
	names := slices.DeleteFunc(h.leaverNames(), func(name string) bool { return !elections.HasName(h.withdrawn, name) })
	if len(names) == 0 {
		return ""
	}
	return strings.Join(names, "、") +
		"已登记退出或去世，即使列入名单也不作为候选人；登记有误的，请在“撤销误登记”中选择"
}

// restoredAndLeftRows returns a notice's rows for the people whom the latest change of candidates has put back, and for
// those who left during its further nomination.
func (f Form) restoredAndLeftRows(c candidateChanges) blocks.Body {
	withdrew := except(c.leftMeanwhile, f.Died)
	return blocks.Join(
		blocks.NamesRow("退出", withdrew),
		blocks.NamesRow("去世", except(c.leftMeanwhile, withdrew)),
		blocks.NamesRow("此前登记退出或去世有误，现予撤销，仍是候选人", c.restored),
		blocks.NamesRow("此前登记退出或去世有误，现予撤销", c.restoredOffList))
}

// notStanding returns the names that match nobody in f.People.
func (f Form) notStanding(names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		return slices.ContainsFunc(f.People, func(p Person) bool { return p.isAmong([]string{name}) })
	})
}
