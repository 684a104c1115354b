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

var endings = map[CaseState]string{
	Completed: "已办结", Rejected: "未通过", Refused: "不予受理", Withdrawn: "已撤销", Cancelled: "批准后撤销",
	Revoked: "撤销批准", Lapsed: "已失效", Terminated: "已终止",
}

// Ending returns the label of a final state: 已办结. It is empty while the case is open.
func (s CaseState) Ending() string { return endings[s] }

// Ending returns the procedure's own label of a final state (申请单位终止), or else the default one.
func (p Procedure) Ending(s CaseState) string { return cmp.Or(p.Ends[s], endings[s]) }

// StateName returns the Chinese label of a case's state, as programs read it.
func (p Procedure) StateName(s CaseState) string {
	switch {
	case p.AtOnce && (s.Open() || s == Completed): // what is open is that others take note
		return "已生效"
	case s == Running:
		return "办理中"
	case s == Executing:
		return cmp.Or(p.ExecutionName, "执行中")
	}
	return cmp.Or(p.ExportedEnds[s], p.Ending(s))
}

// EndName returns what pages show in place of StateName. It is empty if they show the same.
func (p Procedure) EndName(s CaseState) string {
	if p.ExportedEnds[s] == "" {
		return ""
	}
	return p.Ending(s)
}
