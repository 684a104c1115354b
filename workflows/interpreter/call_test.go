package interpreter_test

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	wt "gongzhi/workflows/workflowtest"
)

// callScript has a call that arrives at once, one that arrives after a post was told, and a stage that a post
// answers for a system.
func callScript() wt.Script {
	filing := flowFiling(testDefinition("work-order"), wt.Director("0101"), flow.Values{{Name: "matter", Is: "路灯不亮"}})
	return wt.Script{
		Name:   "flow-call",
		Start:  wt.Monday,
		Filing: filing,
		State:  procedure.Completed,
		Street: "XW-01",
		Scenes: []wt.Scene{wt.Says("2026-09-08 10:00", "result", "done", wt.Street("XW-01"))},
	}
}
