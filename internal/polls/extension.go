package polls

import (
	"slices"

	"gongzhi/rules"
)

// DescribeLowTurnout says in Chinese when so few have taken part that a vote is extended, as
// rules.ConsentRule.HasEnoughTurnout decides it. A rule without a quorum needs as many participants as must agree.
func DescribeLowTurnout(rule rules.ConsentRule) string {
	if slices.ContainsFunc(rule.Tests, rules.ConsentTest.Quorum) {
		return "参与表决未达到规定比例"
	}
	return "参与表决的过少，即使全部同意也达不到通过比例"
}
