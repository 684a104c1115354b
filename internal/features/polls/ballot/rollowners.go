package ballot

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/identity"
	"gongzhi/internal/table"
	"gongzhi/rules"
)

// maxOwners is how many owners one unit may have.
const maxOwners = 100

// lineBreak is what stands around the end of a line in a cell, with the mark between two entries that may be there too.
var lineBreak = regexp.MustCompile(`\s*[;；,，、/|\\]?\s*[\r\n]\s*[;；,，、/|\\]?\s*`)

// joinLines writes a cell whose entries stand on a line each with marks between them.
func joinLines(text string) string {
	if !strings.ContainsAny(text, "\r\n") {
		return text
	}
	return lineBreak.ReplaceAllStringFunc(strings.TrimSpace(text), func(end string) string {
		return string([]rune(strings.TrimSpace(end) + "；")[:1])
	})
}

// readOwners reads the names with their ids and shares, which stand one to one.
func (r *rowReader) readOwners() {
	numbers, why := identity.ReadNumbers(r.text[fieldIDs])
	shares := identity.Parts(r.text[fieldShares])
	names := r.readNames(max(len(numbers), len(shares)))
	if len(shares) == 1 && strings.HasPrefix(shares[0], "各") { // 各占二分之一
		shares = slices.Repeat(shares, min(len(names), maxOwners))
	}
	if len(names) == 0 {
		return // blamed by readText
	}
	if slices.Contains(names, "") {
		r.blame(fieldNames, "分号之间没有姓名")
		return
	}
	if !r.named(names) {
		return
	}
	switch {
	case r.counting != rules.ByOwner && len(names) > 1:
		r.blame(fieldNames, "只能填一人")
		return
	case len(names) > maxOwners:
		r.blame(fieldNames, "超过 %d 人", maxOwners)
		return
	}
	owners := make([]Owner, len(names))
	for i, name := range names {
		owners[i].Name = name
	}
	r.draft.line.Owners, r.draft.numbers = owners, make([]identity.Number, len(names))
	switch {
	case why != "":
		r.blame(fieldIDs, "%s", why)
	case len(numbers) == len(names):
		for i, n := range numbers {
			owners[i].ID, r.draft.numbers[i] = n.Shown(), n
		}
	case len(numbers) > 0:
		r.blame(fieldIDs, "有 %d 个，与 %d 名业主不对应；几个人之间请用分号隔开", len(numbers), len(names))
	}
	if len(shares) == len(names) {
		r.readShares(owners, shares)
	} else if len(shares) > 0 {
		r.blame(fieldShares, "有 %d 份，与 %d 名业主不对应", len(shares), len(names))
	}
	for i, o := range owners {
		for j, earlier := range owners[:i] {
			if identity.SameName(earlier.Name, o.Name) && r.draft.numbers[j] == r.draft.numbers[i] {
				r.blame(fieldNames, "“%s”重复", o.Name)
				return
			}
		}
	}
}

// readNames reads the names of as many people as have numbers or shares. Where there are none, a space or 和 may part two names or stand
// within one.
func (r *rowReader) readNames(people int) []string {
	cell := r.text[fieldNames]
	names, more := identity.ReadNames(cell, people)
	if more == nil {
		return names
	}
	const several = "several"
	answer, _ := r.ask(table.Question{
		Row: r.draft.row, Column: r.head(fieldNames), About: "people\n" + cell,
		Text:    "“" + shorten(cell) + "”是一个人的姓名，还是几个人的（" + shorten(strings.Join(more, "、")) + "）？",
		Choices: []table.Choice{{Value: "one", Label: "一个人"}, {Value: several, Label: "几个人"}},
	})
	if answer == several {
		return more
	}
	return names
}

// readHolding checks that the owners fit the way they hold the unit, that one can tell who the buyer is, and who votes.
func (r *rowReader) readHolding() {
	l := r.draft.line
	if len(l.Owners) == 0 {
		return
	}
	switch joint := len(l.Owners) > 1; r.text[fieldHolding] {
	case "单独":
		if joint {
			r.blame(fieldHolding, "单独所有却有 %d 名业主", len(l.Owners))
		}
	case "共同":
		if !joint {
			r.blame(fieldHolding, "共同共有却只有一名业主")
		}
	case "按份":
		if !joint || l.Owners[0].Den == 0 {
			r.blame(fieldHolding, "按份共有须有两名以上业主，并填写份额")
		}
	}
	named := func(o Owner) bool { return identity.SameName(o.Name, l.Voter) }
	if len(l.Owners) > 1 && l.Voter != "" && !slices.ContainsFunc(l.Owners, named) {
		r.blame(fieldVoter, "不是这个单元的业主")
	}
	if !byDeveloper(l) && l.Buyer == "" && !identified(l) {
		r.blame(fieldIDs, "没有证件号码，也没有买受人标识，无法判断是否同一买受人")
	}
}

// keepNumbersOut refuses an identity number or a day of birth wherever it would be stored as it is written.
func (r *rowReader) keepNumbersOut() {
	for _, c := range r.known {
		reveals := identity.HasNumber
		switch c.field {
		case fieldIDs, fieldArea, fieldShares, fieldAddress:
			continue // they are not stored as they are written
		case fieldNames, fieldVoter, fieldGuardian:
			reveals = identity.Reveals
		case fieldContact:
			reveals = identity.ContactReveals
		}
		if reveals(r.text[c.field]) {
			r.blame(c.field, "含有证件号码或者出生日期，这里不能填；证件号码只填在“%s”一列", r.head(fieldIDs))
		}
	}
}

// byDeveloper reports whether the developer votes for a unit: it is unsold, or sold and not yet delivered (最高法建筑物区分所有权解释第九条).
func byDeveloper(l Line) bool { return l.Developer || !l.Delivered }

// identified reports whether every owner has an id.
func identified(l Line) bool {
	return !slices.ContainsFunc(l.Owners, func(o Owner) bool { return o.ID == "" })
}
