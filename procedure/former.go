package procedure

import "strings"

// formerDropCause returns the cause that the words of an earlier release stand for. Those releases recorded no code.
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
