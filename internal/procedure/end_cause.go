package procedure

import "cmp"

// EndCause says why a case has ended, where its state does not.
type EndCause string

// The causes.
const (
	FinishedEarly EndCause = "finished"  // the applicant has declared that the work is done
	Delisted      EndCause = "delisted"  // a revision has removed the work from the district's list
	NoQuorum      EndCause = "no_quorum" // too few took part in a vote, which has therefore decided nothing
	SetAside      EndCause = "set_aside" // a refusal of work has been set aside, perhaps after its case had ended
)

// Title returns what pages and messages call an end with this cause, in place of the name of the case's state. It is
// empty if there is no cause.
func (c EndCause) Title() string {
	return map[EndCause]string{
		FinishedEarly: "提前完成",
		Delisted:      "已移出清单",
		NoQuorum:      "不成立",
		SetAside:      "拒绝已被撤销",
	}[c]
}

// The grounds (Command.Ground) on which an applicant withdraws work that is being carried out. A withdrawal without a
// ground counts as GroundGivenUp.
const (
	GroundFinished = "finished"
	GroundGivenUp  = "given_up"
)

// GroundDelisted is the ground that the server gives to the termination of a case whose work has left the list.
const GroundDelisted = "delisted"

// OnGround returns the outcome of a withdrawal or a termination that has this ground.
func (o Outcome) OnGround(ground string) Outcome {
	switch {
	case o.State == Cancelled && ground == GroundFinished:
		o.Cause = FinishedEarly
		o.Result = "申请单位确认工作已完成，事项提前结束"
	case o.State == Terminated && ground == GroundDelisted:
		o.Cause = Delisted
	}
	return o
}

// RemovalReason returns the reason that the public notice gives when this early end takes work off the list.
func (o Outcome) RemovalReason() string {
	if o.State == Terminated {
		return "事项停止执行"
	}
	return cmp.Or(o.Cause.Title(), o.Result)
}

// AwaitsLastReports is the Waiting.What of a case whose work has run to its end, and which stays open for reports.
const AwaitsLastReports = "reports"
