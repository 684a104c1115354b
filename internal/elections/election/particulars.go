package election

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules/identity"
)

// particularsField is the private field with the identity numbers that the vetting needs.
const particularsField = "particulars"

// Particulars is a nominee's row in that field.
type Particulars struct {
	Name string `json:"name"`
	No   string `json:"no,omitempty"`   // the number on the voters' roll, which tells namesakes apart
	Card string `json:"card,omitempty"` // 身份证号
}

// findCard returns the identity number that was typed for p, and the path of its row. Both are empty if p has no row.
func (f Form) findCard(p Person) (card, row string) {
	i := slices.IndexFunc(f.Particulars, func(r Particulars) bool { return p.matches(r.Name, r.No) })
	if i < 0 || f.Has(NoParticulars) {
		return "", ""
	}
	return strings.TrimSpace(f.Particulars[i].Card), rowField(particularsField, i)
}

// dropUnusedParticulars removes the particulars with NoParticulars, where they are not private.
func (ch *checker) dropUnusedParticulars() {
	if ch.form.Has(NoParticulars) && ch.form.Particulars != nil {
		ch.derive(particularsField, nil)
	}
}

// lockUnusedParticulars returns the field of the particulars if a case does not store them, and otherwise nothing.
func (i Shared) lockUnusedParticulars(ctx context.Context, number string) ([]string, error) {
	filed, err := i.Filed(ctx, number)
	if err != nil || filed == nil {
		return nil, err
	}

	version := procedure.Filing{Facts: filed.Form}.StepsVersion()
	if !versionsOf(i.partial).Of(version).Has(NoParticulars) {
		return nil, nil
	}
	return []string{particularsField}, nil
}

// checkCard blocks a nominee's mistyped identity number, and warns if it tells another sex than the nomination.
func (ch *checker) checkCard(p Person) {
	card, row := ch.form.findCard(p)
	if card == "" {
		return
	}

	if _, why := identity.ParseCard(card); why != "" {
		ch.Block("election.card", row, "%s的身份证号%s", p.Name, why)
	} else if p.Sex != "" && p.Sex != elections.ProfileOfCard(card).Sex {
		ch.Warn("election.card", row, "%s的性别与身份证号不符，请核对", p.Name)
	}
}

// checkParticulars checks a nominee's identity number, date of birth and list of nominators.
func (ch *checker) checkParticulars(p Person) {
	ch.checkCard(p)
	card, _ := ch.form.findCard(p)
	if month := cmp.Or(p.Born, elections.ProfileOfCard(card).Born); month != "" {
		const adult = 18 // art. 16
		born, err := time.Parse(elections.MonthLayout, month)
		if err != nil || born.Year() < 1900 {
			ch.Block("election.born", "people", "%s的出生年月格式有误，正确格式如 1978-05", p.Name)
		} else if !ch.form.Day.IsZero() && born.AddDate(adult, 0, 0).Format(time.DateOnly) > ch.form.Day.String() {
			ch.Block("election.born", "people", "%s至选举日不满 %d 周岁，不得被提名（%s第十六条）",
				p.Name, adult, elections.LawCommittee)
		}
	}
	for i, name := range p.Nominators {
		if elections.HasName(p.Nominators[:i], name) {
			ch.Block("election.nominators", "people", "联名提名%s的选民中，“%.30s”重复", p.Name, name)
		}
	}
	if n := int64(len(p.Nominators)); n > 0 && (p.By != ByVoters || n != p.Signed) {
		ch.Block("election.nominators", "people", "已为%s列出 %d 位联名提名的选民：提名方式应为选民联合，联名人数应为 %[2]d",
			p.Name, n)
	}
}
