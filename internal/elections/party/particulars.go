package party

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// This file handles the personal details of the candidates, such as their identity numbers. The departments that
// check whether a candidate is eligible (the vetting bodies) need them.

// particularsField is the private field with what vetting bodies need to know of each candidate.
const particularsField = "particulars"

// Particulars is what the vetting bodies need to know of a candidate.
type Particulars struct {
	Name      string `json:"name"`
	Card      string `json:"card,omitempty"`   // 身份证号
	Joined    string `json:"joined,omitempty"` // 入党时间, as it was written
	Post      string `json:"post,omitempty"`   // 单位及职务
	Education string `json:"education,omitempty"`
}

// findParticulars returns a candidate's row and its index, or an empty row and -1.
func (f Form) findParticulars(name string) (Particulars, int) {
	i := slices.IndexFunc(f.Particulars, func(p Particulars) bool { return identity.SameName(p.Name, name) })
	if i < 0 {
		return Particulars{}, i
	}
	return f.Particulars[i], i
}

// withKnownCards returns a copy of f for the check of a stage that lists candidates. It has the identity numbers that
// the community's other election knows, so that nobody is asked for them again. The copy is not stored. notes
// mark the cells that need no typing, in a table with one row for each candidate.
func (i intake) withKnownCards(
	ctx context.Context, f Form, stage string, s State,
) (_ Form, notes procedure.Findings, _ error) {
	listsCandidates := stage == Request.Name || stage == Recommend.Name
	if !listsCandidates || len(f.People) == 0 {
		return f, nil, nil
	}
	known, err := i.Residents(ctx, f.electingCommunity(s.Pinned.Initiator.Unit), f.People)

	f.Particulars = slices.Clone(f.Particulars)
	for row, name := range f.People {
		notes = append(notes, f.noteKnownCells(row, known)...)
		card := known.DescribePartyCandidate(elections.PartyCandidate{Name: name}).Card
		switch p, at := f.findParticulars(name); {
		case at < 0:
			f.Particulars = append(f.Particulars, Particulars{Name: name, Card: card})
		case strings.TrimSpace(p.Card) == "":
			f.Particulars[at].Card = card
		}
	}
	return f, notes, err
}

// noteKnownCells says which empty cells of the candidate in a row the residents' election completes.
func (f Form) noteKnownCells(row int, known elections.Residents) (notes procedure.Findings) {
	if f.Has(NoParticulars) {
		return nil
	}
	typed, _ := f.findParticulars(f.People[row])
	all := known.DescribePartyCandidate(elections.PartyCandidate{Name: f.People[row], Card: typed.Card})

	path := fmt.Sprintf("%s.%d.", particularsField, row)
	if typed.Card == "" && all.Card != "" {
		notes = elections.NoteKnown(path+"card", "居委会选举")
	}
	if typed.Education == "" && all.Education != "" {
		notes = append(notes, elections.NoteKnown(path+"education", "居委会选举")...)
	}
	return notes
}

// checkParticulars blocks a mistyped identity number, and warns of the candidates who have none.
func (ch *checker) checkParticulars() {
	var unknown []string
	for _, name := range ch.form.standing() {
		p, i := ch.form.findParticulars(name)
		if strings.TrimSpace(p.Card) == "" {
			unknown = append(unknown, name)
		} else if _, why := identity.ParseCard(p.Card); why != "" {
			ch.Block("party.card", fmt.Sprintf("%s.%d", particularsField, i), "%s的身份证号%s", name, why)
		}
	}
	if len(unknown) > 0 {
		ch.Warn("party.particulars", particularsField, "%s未填写身份证号，联审部门仅凭姓名难以核查",
			strings.Join(unknown, "、"))
	}
}

// deriveParticulars returns the change that drops the particulars with NoParticulars, where they are not private.
func (f Form) deriveParticulars() map[string]any {
	if !f.Has(NoParticulars) || f.Particulars == nil {
		return nil
	}
	return map[string]any{particularsField: nil}
}

// listLockedFields locks the particulars in the recommendation if the case does not store them (NoParticulars),
// and the fields of lockClerks in the reply.
func (i intake) listLockedFields(ctx context.Context, number, stage string) ([]string, error) {
	if stage != Recommend.Name && stage != Reply.Name {
		return nil, nil
	}
	filed, err := i.Filed(ctx, number)
	if err != nil || filed == nil {
		return nil, err
	}
	f, err := Parse(filed.Form)
	if err == nil && stage == Reply.Name {
		return f.lockClerks(), nil
	}
	if err != nil || !f.Has(NoParticulars) {
		return nil, err
	}
	return []string{particularsField}, nil
}

// describeCandidates returns the candidates in stroke order, with their particulars and what their
// identity numbers tell.
func (f Form) describeCandidates() []elections.PartyCandidate {
	return slicex.Map(f.standing(), func(name string) elections.PartyCandidate {
		p, _ := f.findParticulars(name)
		ofCard := elections.ProfileOfCard(p.Card)
		return elections.PartyCandidate{
			Name:      name,
			Sex:       ofCard.SexLabel(),
			Born:      ofCard.Born,
			Card:      ofCard.Card,
			Joined:    formatJoined(p.Joined),
			Post:      p.Post,
			Education: p.Education,
		}
	})
}

// briefOfCandidates returns the candidates to those who vet and approve them.
func (f Form) briefOfCandidates() (b hook.Brief) {
	b.Headline = fmt.Sprintf("应选委员 %d 人，预备人选 %d 人", f.Seats, len(f.standing()))
	table := hook.BriefTable{
		Columns: []hook.BriefColumn{
			{Title: "姓名", Main: true},
			{Title: "性别"},
			{Title: "身份证号"},
			{Title: "入党时间"},
			{Title: "单位及职务"},
		},
	}

	if len(f.Particulars) == 0 {
		table.Columns = table.Columns[:1]
	}
	for _, c := range f.describeCandidates() {
		table.AddRow([]string{c.Name, c.Sex, c.Card, c.Joined, c.Post}[:len(table.Columns)]...)
	}

	b.AddTable(table)
	return b
}
