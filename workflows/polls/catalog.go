// Package polls has the workflows of consent votes (改造事项表决) and residents' conventions.
package polls

import (
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/convention"
	"gongzhi/workflows/caserun"
)

// Catalog maps each procedure of this family to its workflow.
func Catalog() map[procedure.Kind]caserun.Func {
	return map[procedure.Kind]caserun.Func{
		consent.Kind:    Consent,
		convention.Kind: Convention,
	}
}
