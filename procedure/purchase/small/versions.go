package small

import (
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// TierOfYear is a difference of earlier versions: the tier follows the year's total of the item, not the single purchase.
const TierOfYear procedure.Difference = "tier of the year"

var versions = procedure.Versions{
	{TierOfYear, purchasing.LedgerByHand, purchasing.NoCashier, purchasing.NetAcceptances}, // version 1
}

// differencesOf returns how the version of a form differs from today's steps. Form is a type of another package, so it
// cannot have the method Has.
func differencesOf(f Form) procedure.Differences { return versions.Of(f.Version) }

// Has reports whether the case's version differs from today's steps by d.
func (f Facts) Has(d procedure.Difference) bool { return versions.Of(f.Version).Has(d) }
