package interpreter_test

import (
	"slices"
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/interpreter"
	wt "gongzhi/workflows/workflowtest"
)

var family = &wt.Family{
	Workflows: map[procedure.Kind]caserun.Func{procedure.Interpreter: interpreter.Flow},
	Scripts:   flowScripts,
	Variants:  variants,
}

func TestScripts(t *testing.T) {
	t.Parallel()
	family.Check(t)
}

func variants(main []wt.Script) []wt.Script {
	set := wt.NewScriptSet(main)
	all := slices.Concat(flowTimeScripts(set), rewindScripts(set))
	return append(all, standardScript(), set.Get("flow-verbs").ContinuedFrom("2026-10-20 03:30"))
}
