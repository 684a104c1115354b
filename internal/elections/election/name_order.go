package election

import (
	"strings"

	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity/strokes"
)

// inBallotOrder returns the candidates for an office in the order in which notices and ballot papers list them: by
// their votes in a pre-selection if there was one, and otherwise by the strokes of their Chinese names (Sichuan's
// election rules, arts. 21, 22).
func (f Form) inBallotOrder(names []string) []string {
	return f.sortByPreselection(strokes.Sorted(names))
}

// orderNote returns the sentence of a notice that says how the candidates are ordered.
func (f Form) orderNote() string {
	byVotes := slicex.FilterMap(f.offices(), func(c rules.Contest) (string, bool) {
		return c.Office.Label(), f.Preselected(c.Office)
	})
	switch len(byVotes) {
	case 0:
		return "按姓氏笔画排列。"
	case len(f.offices()):
		return "按预选得票数排列。"
	}
	return strings.Join(byVotes, "、") + "候选人按预选得票数排列，其他按姓氏笔画排列。"
}
