package interpreter_test

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	wt "gongzhi/workflows/workflowtest"
)

// signedScript files an agreement of January in September. Its first check is due at once, and its second a year after
// the signing.
func signedScript() wt.Script {
	form := flow.Values{{Name: "signed", Is: "2026-01-15", Text: "1月15日"}}
	return wt.Script{
		Name:   "flow-counted-from-signing",
		Start:  wt.Monday,
		Filing: flowFiling(testDefinition("signed"), wt.Director("0101"), form),
		State:  procedure.Completed,
		Street: "XW-01",
		Scenes: []wt.Scene{
			wt.Says("2026-09-08 10:00", "check", procedure.Submit, wt.Street("XW-01")),
			wt.Says("2027-01-18 10:00", "check", procedure.Submit, wt.Street("XW-01")),
		},
	}
}
