package election

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file keeps a nominee from being typed twice. It tells the Party election what this one knows, and tells the
// user what no record knows.

// profiles returns what the form says of each candidate, by name.
func (f Form) profiles() map[string]elections.Profile {
	all := map[string]elections.Profile{}
	for _, p := range f.People {
		card, _ := f.findCard(p)
		all[p.Name] = elections.Profile{
			Sex:       p.Sex,
			Party:     p.Party,
			Hukou:     p.Hukou,
			No:        p.No,
			Born:      p.Born,
			Card:      card,
			Education: p.Education,
		}
	}
	return all
}

// findResidents returns what a community's latest election with a roll or with nominees knows of some names.
func (i Shared) findResidents(ctx context.Context, community string, names []string) (elections.Residents, error) {
	all, err := i.Mentioning(ctx, community, Kind)
	if err != nil {
		return elections.Residents{}, err
	}

	for _, filed := range slices.Backward(all) {
		f := readForm(filed.Form)
		if f.Community != community {
			continue
		}
		voters, err := i.VotersOn(ctx, filed.Number)
		if err != nil {
			return elections.Residents{}, err
		}
		if voters == 0 && len(f.People) == 0 {
			continue
		}

		lines, err := i.Bearers(ctx, filed.Number, names)
		return elections.Residents{
			Case:           filed.Number,
			Title:          f.caseTitle(""),
			Roll:           elections.IndexRoll(lines),
			ListsEverybody: f.Mode == rules.AllVoters && voters > 0,
			Nominees:       f.profiles(),
		}, err
	}
	return elections.Residents{}, nil
}

// completeNominees proposes the sex that an identity number or another record tells. If the other records know
// anything, it also says what they leave open, so that the user types only that. Their values are not copied into the
// form, which more people read than the roll. It warns of an identity number that contradicts the roll.
func (ch *checker) completeNominees(ctx context.Context, r Records, _ *history) error {
	names := slicex.Map(ch.form.People, Person.typedName)
	lines, err := r.Bearers(ctx, ch.number, names)
	if err != nil {
		return err
	}
	party, err := r.PartyResult(ctx, ch.form.Community)
	if err != nil {
		return err
	}

	entered, roll := ch.form.profiles(), elections.IndexRoll(lines)
	var described []elections.Resident
	isHelped := false
	for _, p := range ch.form.People {
		known := elections.DescribeResident(p.Name, entered[p.Name], roll, party)
		described = append(described, known)
		isHelped = isHelped || known.Born != p.Born

		ch.noteKnownCells(p, entered[p.Name], roll, known.Profile)
		if p.Sex == "" && known.Sex != "" {
			ch.propose(ch.form.personCell(p, "sex"), known.Sex)
		}
		if known.DiffersFromRoll {
			_, row := ch.form.findCard(p)
			ch.Warn("election.card", row, "%s的身份证号与选民名单不符，请核对", p.Name)
		}
	}

	if isHelped {
		ch.Findings = append(ch.Findings, ch.form.describeGaps(described)...)
	}
	return nil
}

// noteKnownCells says of each empty cell of a nominee which record has its value. known is what all records say.
func (ch *checker) noteKnownCells(
	p Person,
	typed elections.Profile,
	roll elections.RollIndex,
	known elections.Profile,
) {
	// The identity numbers have a row for each entered person with a name.
	named := slicex.Filter(ch.form.entered, func(p Person) bool { return p.Name != "" })
	at := indexOfPerson(named, p)
	if at < 0 {
		return
	}

	ofCard := elections.ProfileOfCard(typed.Card)
	withRoll := elections.DescribeResident(p.Name, typed, roll, nil).Profile
	note := func(cell string, value func(elections.Profile) string) {
		source := "党组织选举"
		switch {
		case value(typed) != "", value(known) == "":
			return
		case value(ofCard) != "":
			source = "身份证号"
		case value(withRoll) != "":
			source = "选民名单"
		}
		ch.Findings = append(ch.Findings, elections.NoteKnown(cell, source)...)
	}

	note(ch.form.personCell(p, "party"), func(p elections.Profile) string { return p.Party })
	note(ch.form.personCell(p, "hukou"), func(p elections.Profile) string { return p.Hukou })
	note(ch.form.personCell(p, "born"), func(p elections.Profile) string { return p.Born })
	note(ch.form.personCell(p, "education"), func(p elections.Profile) string { return p.Education })
	if !ch.form.Has(NoParticulars) {
		note(rowField(particularsField, at)+".card", func(p elections.Profile) string { return p.Card })
	}
}

// describeGaps returns a note on which particulars of whom no record has.
func (f Form) describeGaps(people []elections.Resident) (found procedure.Findings) {
	var gaps []string
	add := func(title string, value func(elections.Resident) string) {
		names := slicex.FilterMap(people, func(p elections.Resident) (string, bool) { return p.Name, value(p) == "" })
		switch {
		case len(names) == len(people):
			gaps = append(gaps, "全部人选的"+title)
		case len(names) > 0:
			gaps = append(gaps, strings.Join(names, "、")+"的"+title)
		}
	}
	if !f.Has(NoParticulars) {
		add("身份证号", func(p elections.Resident) string { return p.Card })
	}
	add("政治面貌", func(p elections.Resident) string { return p.Party })
	add("户籍", func(p elections.Resident) string { return p.Hukou })
	add("学历", func(p elections.Resident) string { return p.Education })

	text := "选民名单、党组织选举或身份证号中已有的信息，系统自动填入联审表、备案表和统计，无需再填"
	if len(gaps) > 0 {
		text += "。尚缺（选填）：" + strings.Join(gaps, "；")
	}
	found.Fine("election.particulars", "people", "%s", text)
	return found
}
