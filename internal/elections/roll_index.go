package elections

import (
	"fmt"
	"slices"
	"strconv"

	"gongzhi/rules/identity"
)

// This file looks people up by name on the roll, the official list of voters (选民名单).

// RollLine is one voter's entry on the roll, with the fields that checks of a form need.
type RollLine struct {
	No, Name, Group, Home string
	// Party is "member", "none" or empty. Only the papers about a nominee or a winner, and statistics, use it.
	Party string
	// Hukou says where the voter's household is registered: "here", "elsewhere" or empty.
	Hukou string
	// Sex is "female", "male" or empty.
	Sex string
	// ID is the identity number without the date of birth. Born is that date's month, as in 1978-05, or empty.
	ID, Born string
	// Education is as the roll writes it, or empty.
	Education   string
	Affiliation Affiliation
}

// RollNumber pads a typed roll number to five digits: 12 becomes 00012. Other text is only normalised by
// identity.FoldName.
func RollNumber(typed string) string {
	folded := identity.FoldName(typed)
	if n, err := strconv.Atoi(folded); err == nil {
		return fmt.Sprintf("%05d", n)
	}
	return folded
}

// WithRollNumber returns a name with its roll number, if there is one: 王芳（00012）.
func WithRollNumber(name, no string) string {
	if no == "" {
		return name
	}
	return fmt.Sprintf("%s（%s）", name, RollNumber(no))
}

// HasName reports whether names contains name, compared by identity.SameName.
func HasName(names []string, name string) bool {
	return slices.ContainsFunc(names, func(other string) bool { return identity.SameName(name, other) })
}

// RollIndex holds lines of a roll by their bare names.
type RollIndex map[string][]RollLine

// IndexRoll groups the lines of a voters' roll by identity.BareName, the name without a remark in brackets.
func IndexRoll(lines []RollLine) RollIndex {
	index := RollIndex{}
	for _, l := range lines {
		name := identity.BareName(l.Name)
		index[name] = append(index[name], l)
	}
	return index
}

// Find returns the roll's lines with a name; if no is given, only the one with that roll number. Otherwise a
// remark that matches a number, group or home, as in 王芳（3-1-201）, narrows the result. A remark that matches
// nobody is ignored.
func (index RollIndex) Find(name, no string) []RollLine {
	lines := index[identity.BareName(name)]
	if no != "" {
		return slices.DeleteFunc(slices.Clone(lines), func(l RollLine) bool { return l.No != RollNumber(no) })
	}
	if meant := index.FindByRemark(name); len(meant) > 0 {
		return meant
	}
	return lines
}

// IsWoman reports whether a name is on the roll, and everybody whom it may mean is a woman.
func (index RollIndex) IsWoman(name string) bool {
	meant := index.Find(name, "")
	return len(meant) > 0 && !slices.ContainsFunc(meant, func(l RollLine) bool { return l.Sex != "female" })
}

// FindByRemark returns the lines that the remark after a name points to; none for a name without one.
func (index RollIndex) FindByRemark(name string) []RollLine {
	_, remark := identity.SplitRemark(name)
	return slices.DeleteFunc(slices.Clone(index[identity.BareName(name)]), func(l RollLine) bool {
		return remark == "" ||
			!(identity.SameName(l.Name, name) || RollNumber(remark) == l.No || identity.SameName(remark, l.Group) ||
				identity.SameName(remark, l.Home) || identity.SameName(remark, l.Group+l.Home))
	})
}
