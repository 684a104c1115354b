// Package polls has the workflows in which owners or residents vote on a renovation (改造事项表决, named consent), and
// in which a community revises its code of conduct (the residents' convention).
package polls

import (
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// Catalog maps each procedure of this family to its workflow.
func Catalog() map[procedure.Kind]caserun.Func {
	return map[procedure.Kind]caserun.Func{
		consent.Kind:    Consent,
		convention.Kind: Convention,
	}
}
