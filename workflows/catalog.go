package workflows

import (
	"maps"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/admissions"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/elections"
	"gongzhi/workflows/polls"
	"gongzhi/workflows/purchases"
)

// Catalog maps each procedure to its workflow. The kind is the workflow's type name in Temporal.
func Catalog() map[procedure.Kind]caserun.Func {
	all := admissions.Catalog()
	maps.Copy(all, polls.Catalog())
	maps.Copy(all, elections.Catalog())
	maps.Copy(all, purchases.Catalog())
	return all
}
