package workflows

import (
	"go.temporal.io/sdk/workflow"

	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

const own = "own"

func run(name string) {
	caserun.UsesNewPath(gate.Listed)
	caserun.UsesNewPath("a literal")        // want `not listed`
	caserun.UsesNewPath(own)                // want `not listed`
	caserun.UsesNewPath(gate.ID(name))      // want `not listed`
	caserun.UsesNewPath(gate.Listed + "-2") // want `not listed`
	gate.Listed.IsNewInHistory()            // want `journal`
	workflow.GetVersion(name)               // want `journal`
}
