package polls

import (
	"slices"
	"testing"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

var family = &wt.Family{
	Workflows: Catalog(),
	Procedures: map[procedure.Kind]wt.BuiltIn{
		consent.Kind:    {Declare: consent.Procedure, Intake: consent.Intake(nil)},
		convention.Kind: {Declare: convention.Procedure, Intake: convention.Intake(nil)},
	},
	Scripts:  mainScripts,
	Variants: variants,
	Fake:     &fakePoll{},
}

func TestScripts(t *testing.T) {
	t.Parallel()
	family.Check(t)
}

func mainScripts() []wt.Script {
	return slices.Concat(consentScripts(), besideScripts(), []wt.Script{voidScript(), standingScript()},
		conventionScripts(), formerScripts())
}

func variants(main []wt.Script) []wt.Script {
	set := wt.NewScriptSet(main)
	return []wt.Script{
		set.Get("consent").AskedAgain("consent-back", 1),
		set.Get("convention").AskedAgain("convention-back", 0),
		namedEntryScript(),
		correctedCostScript(),
		refusedCostScript(),
		heldOpeningScript(),
		freshCostScript(),
		correctedMeetingScript(),
	}
}
