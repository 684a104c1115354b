package election

import (
	"slices"
	"strings"

	"gongzhi/internal/elections"
)

const codeBoxSecrecy = "election.box_secrecy"

// warnOfRevealedVotes warns before mobile boxes alone are taken out of a total that has been shown, since the
// difference between the two totals reveals their votes.
func (k *incidentChecker) warnOfRevealedVotes() {
	isTotalShown := k.submitted || k.poll.Counted
	isStation := func(b elections.BallotBox) bool { return !b.Mobile }
	mayHaveVotes := func(b elections.BallotBox) bool { return b.Issued > 0 || !b.Entered }
	if !isTotalShown || slices.ContainsFunc(k.boxes, isStation) || !slices.ContainsFunc(k.boxes, mayHaveVotes) {
		return
	}

	k.Warn(codeBoxSecrecy, "boxes",
		"%s的得票已计入此前显示的合计票数，比对前后两次合计即可推算该票箱选民的投票意向。"+
			"计数有疑问的，请改为重新清点；选票不能计入的，建议该票箱与一个投票站一并重新投票",
		strings.Join(k.decision.Stations, "、"))
}
