package procedure

import "strings"

// formerDropCause converts the Chinese reason for closing a task, which is all that earlier releases recorded,
// to its DropCause.
func formerDropCause(why string) DropCause {
	switch {
	case why == "逾期未反馈":
		return DropSilent
	case why == "决定已撤回，本环节重新办理":
		return DropTakenBack
	case why == "岗位已经任命，改交任职的单位办理":
		return DropSeated
	case why == "事项已结束":
		return DropMoot
	case strings.HasPrefix(why, "办件已结束"):
		return DropCaseEnded
	}
	return DropUnneeded
}
