package workflows

import (
	"slices"
	"testing"

	"gongzhi/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/interpreter"
)

var flowFamily = &family{
	Workflows: map[procedure.Kind]caserun.Func{procedure.Interpreter: interpreter.Flow},
	Scripts:   flowScripts,
	Variants:  flowVariants,
}

func TestFlowScripts(t *testing.T) {
	t.Parallel()
	flowFamily.check(t)
}

func flowVariants(main []script) []script {
	set := newScriptSet(main)
	all := slices.Concat(flowTimeScripts(set), rewindScripts(set))
	return append(all, set.get("flow-verbs").continuedFrom("2026-10-20 03:30"))
}
