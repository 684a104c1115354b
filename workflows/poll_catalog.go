package workflows

import (
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/convention"
	"gongzhi/workflows/caserun"
)

// pollCatalog maps each procedure of this family to its workflow.
func pollCatalog() map[procedure.Kind]caserun.Func {
	return map[procedure.Kind]caserun.Func{
		consent.Kind:    Consent,
		convention.Kind: Convention,
	}
}
