package caserun_test

import (
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

var family = &wt.Family{
	Workflows: map[procedure.Kind]caserun.Func{trialKind: dispatched, linkedKind: renewal},
	Scripts:   func() []wt.Script { return append(linkedScripts(), trialScript()) },
}

func TestScripts(t *testing.T) {
	t.Parallel()
	family.Check(t)
}
