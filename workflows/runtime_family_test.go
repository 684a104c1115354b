package workflows

import (
	"testing"

	"gongzhi/procedure"
	"gongzhi/workflows/caserun"
)

var runtimeFamily = &family{
	Workflows: map[procedure.Kind]caserun.Func{trialKind: dispatched, familyKind: renewal},
	Scripts:   func() []script { return append(familyScripts(), trialScript()) },
}

func TestRuntimeScripts(t *testing.T) {
	t.Parallel()
	runtimeFamily.check(t)
}
