package workflows

import (
	"slices"
	"testing"

	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/convention"
)

var pollFamily = &family{
	Workflows: pollCatalog(),
	Procedures: map[procedure.Kind]builtIn{
		consent.Kind:    {Declare: consent.Procedure, Intake: consent.Intake(nil)},
		convention.Kind: {Declare: convention.Procedure, Intake: convention.Intake(nil)},
	},
	Scripts:  pollMainScripts,
	Variants: pollVariants,
	Fake:     &fakePoll{},
}

func TestPollScripts(t *testing.T) {
	t.Parallel()
	pollFamily.check(t)
}

func pollMainScripts() []script {
	return slices.Concat(consentScripts(), conventionScripts())
}

func pollVariants(main []script) []script {
	set := newScriptSet(main)
	return []script{
		set.get("consent").askedAgain("consent-back", 0),
		set.get("convention").askedAgain("convention-back", 0),
		namedEntryScript(),
	}
}
