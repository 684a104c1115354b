package catalog

import (
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// TakesOffers reports whether suppliers submit encrypted offers in the cases of a kind.
func TakesOffers(kind procedure.Kind) bool {
	_, tenders := Intakes(nil)[kind].(purchasing.Tenderer)
	return tenders
}
