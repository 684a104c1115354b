package recovery

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// When a case is rebuilt from its event log, this file reconstructs the results of its calls to external systems.

// callSystemActivity is the activity that calls another system. It may be retried for days, and an event
// records when it returns.
const callSystemActivity = "CallSystem"

// callSystemOptions returns the move that completes a CallSystem activity if the event next is its
// CallEnded, and otherwise nil. It takes the latest call of the definition's step, because the earlier
// calls of that step were cancelled.
func callSystemOptions(calls []*caserun.Call, next procedure.Event) []option {
	if next.Type != procedure.CallEnded {
		return nil
	}

	ended := procedure.PayloadOf[procedure.Called](next)
	for _, c := range slices.Backward(calls) {
		if activityName(c) == callSystemActivity && c.Args[0].(procedure.SystemCall).Line == ended.Line {
			failure, _ := json.Marshal(ended.Failure) // a string can be encoded
			return []option{
				func(string) (caserun.Move, bool) {
					return caserun.Move{At: next.At, Call: c.ID, Value: failure}, true
				},
			}
		}
	}

	return nil
}
