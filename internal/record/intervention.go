package record

import "gongzhi/internal/procedure"

// IsIntervention reports whether an action is an operator's that cannot be undone: ending a case, or sending it back.
// It needs a second person, no party to the case may use it, and each use is audited and reported.
func IsIntervention(a procedure.Action) bool {
	return a == procedure.ActTerminate || a == procedure.ActSendBack
}
