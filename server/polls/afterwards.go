package polls

import (
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
)

// describeAfterwards says what has become of a proposal since its vote has passed, or "" if there is nothing to add
// to the result. The reason for ending a case early is not public.
func describeAfterwards(p ballot.Poll, published polls.Published) string {
	switch {
	case !p.HasEndedAs(ballot.OutcomePassed):
		return ""
	case published.End.State == procedure.Rejected:
		return published.End.Result + "。"
	case published.End.State == procedure.Withdrawn:
		return "表决通过，但不再实施。"
	case published.End.State == procedure.Terminated:
		return "表决通过后办理已终止，详情请咨询组织单位。"
	case p.Meeting && published.Meeting == "":
		return "尚须经居民会议或居民代表会议决定。"
	}
	return published.Meeting
}
