package evaluation

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
)

// A sign is an indication that bidders have colluded. The evaluation committee must decide on each sign in its
// report, and this file checks that it has.

// CodeSign is the code of findings on signs of collusion.
const CodeSign = "purchase.sign"

// CheckSigns adds a finding of the level undecided for each sign of collusion that lacks the committee's decision or
// reason. If the committee found collusion, it blocks the report unless at least two of the named bidders are excluded.
// strike is the advice on how to exclude a bidder.
func CheckSigns(
	signs []purchases.Sign, s purchases.Standings, undecided procedure.Weight, strike string,
) (found procedure.Findings) {
	for _, sign := range signs {
		out := slicex.Count(s.Bidders, func(b purchases.Standing) bool {
			return b.Status != purchases.BidValid && slices.Contains(sign.Bidders, b.Label)
		})
		switch {
		case sign.Decision == purchases.Colluded && out < 2:
			found.Block(CodeSign, "signs", "被认定串通的供应商不得参加排名：对%s中参与串通的各方，请%s并写明理由",
				strings.Join(sign.Bidders, "、"), strike)
		case sign.Decision.Title() == "" || strings.TrimSpace(sign.Reason) == "":
			found.Add(undecided, CodeSign, "signs", "%s。请评审人员认定是否构成串通，并写明理由", sign.Text)
			if undecided != procedure.Block {
				found.Doubt(CodeSign, "signs", "存在疑似串通情形，评审人员未写明认定结论和理由，请先核实")
			}
		}
	}
	return found
}

// DescribeSign returns a sign of collusion and the committee's decision on it as sentences.
func DescribeSign(sign purchases.Sign) string {
	if sign.Decision.Title() == "" {
		return sign.Text + "。尚未认定。"
	}
	return sign.Text + "。" + sign.Decision.Title() + "：" + procedure.FullStop(sign.Reason)
}
