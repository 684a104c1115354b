package procedure

import (
	"fmt"
	"slices"
	"strconv"

	"gongzhi/internal/identity"
)

// RollLine is a voter on the roll of an election (选民名单), as far as a form refers to one.
type RollLine struct {
	No, Name, Group, Home string
}

// RollNumber writes a typed number as the roll does: 12 is 00012. What is no number is only folded.
func RollNumber(typed string) string {
	folded := identity.FoldName(typed)
	if n, err := strconv.Atoi(folded); err == nil {
		return fmt.Sprintf("%05d", n)
	}
	return folded
}

// WithRollNumber is a name with its number on the roll, where one is given: 王芳（00012）.
func WithRollNumber(name, no string) string {
	if no == "" {
		return name
	}
	return fmt.Sprintf("%s（%s）", name, RollNumber(no))
}

// RollIndex holds lines of a roll by their bare names.
type RollIndex map[string][]RollLine

// IndexRoll indexes lines of a roll.
func IndexRoll(lines []RollLine) RollIndex {
	index := RollIndex{}
	for _, l := range lines {
		name := identity.BareName(l.Name)
		index[name] = append(index[name], l)
	}
	return index
}

// Find returns the lines that a name can mean. A number picks one of the namesakes, or none. So does a remark after the name that gives
// the number, the group or the home of one of them: 王芳（3-1-201）.
func (index RollIndex) Find(name, no string) []RollLine {
	lines := index[identity.BareName(name)]
	only := func(keep func(RollLine) bool) []RollLine {
		return slices.DeleteFunc(slices.Clone(lines), func(l RollLine) bool { return !keep(l) })
	}
	if no != "" {
		return only(func(l RollLine) bool { return l.No == RollNumber(no) })
	}
	_, remark := identity.SplitRemark(name)
	if remark == "" {
		return lines
	}
	if meant := only(func(l RollLine) bool {
		return identity.SameName(l.Name, name) || remark == l.No || remark == l.Group || remark == l.Home
	}); len(meant) > 0 {
		return meant
	}
	return lines
}
