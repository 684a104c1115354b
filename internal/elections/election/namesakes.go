package election

import (
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/rules/identity"
)

// This file keeps people of the same name apart in public notices. It adds their number on the roll, which is the
// official list of voters.

// noteNamesakes adds to the stored field "namesakes" the nominees and staff who gave a roll number and share their
// name with a voter.
func (ch *checker) noteNamesakes(roll elections.RollIndex) {
	all := ch.form.Namesakes
	for _, p := range ch.form.People {
		if p.No != "" && len(roll.Find(p.typedName(), "")) > 1 {
			all = union(all, p.numberedName())
		}
	}
	for _, s := range ch.form.Staff {
		if s.No != "" && len(roll.Find(s.Name, "")) > 1 {
			all = union(all, elections.WithRollNumber(s.Name, s.No))
		}
	}
	if len(all) > 0 {
		ch.derive("namesakes", all)
	}
}

// namesakeNote returns the sentence of a notice that says which of several voters of one name stands, or "". Nominees
// who share their name with each other have the number in their name already.
func (f Form) namesakeNote() string {
	var notes []string
	for _, p := range f.People {
		if p.Typed == "" && p.No != "" && p.isAmong(f.Namesakes) {
			notes = append(notes, p.Name+"是选民名单第 "+elections.RollNumber(p.No)+" 号")
		}
	}
	if len(notes) == 0 {
		return ""
	}
	return "本社区有同名选民。本公告中的" + strings.Join(notes, "，") + "。"
}

// staffName returns a staff member's name, with the roll number if the name could be taken for a candidate
// or another voter.
func (f Form) staffName(name, no string) string {
	numbered := elections.WithRollNumber(name, no)
	if slices.Contains(f.Namesakes, numbered) || f.hasNomineeNamed(name) {
		return numbered
	}
	return name
}

func (f Form) hasNomineeNamed(name string) bool {
	return slices.ContainsFunc(f.People, func(p Person) bool { return identity.SameName(p.typedName(), name) })
}
