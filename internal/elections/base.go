package elections

import (
	"cmp"
	"fmt"
	"slices"

	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file says who may vote in a ballot: its base. If the residents' representatives (居民代表) elect, that is their
// list, whoever else is on the roll. Otherwise it is the whole roll.

// Base is what a form says about who may vote. In its methods, imported is the size of the imported roll, or 0.
type Base struct {
	Mode            rules.ElectionMode `json:"mode"`
	Voters          int64              `json:"voters"` // the number that was published last
	Representatives []string           `json:"representatives"`
}

// Listed returns how many representatives are listed as those who vote. It is 0 in the other modes.
func (b Base) Listed() int64 {
	if b.Mode != rules.ResidentReps {
		return 0
	}
	return int64(len(b.Representatives))
}

// IsList reports whether the listed representatives are the base. An election by representatives that an earlier
// release has published may lack the list, or have another number: see DescribeMismatch.
func (b Base) IsList() bool { return b.Listed() > 0 && b.Voters == b.Listed() }

// Count returns how many people may vote. Where representatives are listed, only a published answer changes that
// number, and never the size of the roll.
func (b Base) Count(imported int64) int64 {
	if b.Listed() > 0 {
		return b.Voters
	}
	return cmp.Or(imported, b.Voters)
}

// MayVote reports whether the person with this roll number gets a ballot paper. roll has the lines with his name.
func (b Base) MayVote(no string, roll RollIndex) bool {
	return !b.IsList() || slices.ContainsFunc(b.Representatives, func(name string) bool {
		return slices.ContainsFunc(roll.FindListed(name), func(l RollLine) bool { return l.No == no })
	})
}

// FindListed is Find for a listed representative. A name with a remark, such as 王芳（1组）, means only the lines that
// the remark points to, since a namesake would otherwise take her place once she is struck off.
func (index RollIndex) FindListed(name string) []RollLine {
	if _, remark := identity.SplitRemark(name); remark != "" {
		return index.FindByRemark(name)
	}
	return index.Find(name, "")
}

// LinesIn returns one line for each listed representative, in the order of the list. It has only the name unless
// exactly one line of the roll is meant.
func (b Base) LinesIn(roll RollIndex) []RollLine {
	lines := make([]RollLine, len(b.Representatives))
	for i, name := range b.Representatives {
		lines[i].Name = name
		if meant := roll.FindListed(name); len(meant) == 1 && !slices.Contains(lines[:i], meant[0]) {
			lines[i] = meant[0]
		}
	}
	return lines
}

// DescribeMismatch says that an election by representatives has published a number that is not that of their list,
// or returns "".
func (b Base) DescribeMismatch(imported int64) string {
	switch {
	case b.Mode != rules.ResidentReps || b.Voters == 0 || b.IsList():
		return ""
	case b.Listed() == 0:
		return fmt.Sprintf("本次由居民代表选举，但未列出居民代表，选举是否有效按名单人数 %d 人计算。", b.Count(imported))
	}
	return fmt.Sprintf("本次由居民代表选举，列出的居民代表为 %d 人，选举是否有效却按名单人数 %d 人计算。", b.Listed(), b.Voters)
}

// CountVoters is Base.Count for a form of the procedure. It returns imported if the procedure has no roll.
func (h Hooks) CountVoters(form []byte, imported int64) (int64, error) {
	if h.Base == nil || imported == 0 {
		return imported, nil
	}
	base, err := h.Base(form)
	return base.Count(imported), err
}
