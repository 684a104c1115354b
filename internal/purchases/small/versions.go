package small

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// A case keeps the version of the steps under which it was filed. This file lists how the earlier versions of a small
// purchase differ from the current one.

// TierOfYear is a difference of earlier versions: the tier follows the year's total of the item, not
// the single purchase.
const TierOfYear procedure.Difference = "tier of the year"

// DatedFromTasks is a difference of earlier versions: an acceptance or a payment cannot name a day before the case
// came to its stage.
const DatedFromTasks procedure.Difference = "dated from tasks"

var versions = procedure.Versions{
	{TierOfYear, purchases.LedgerByHand, purchases.NoCashier},                            // version 1
	{purchases.UnreviewedDepartures, purchases.UncountedPassedDeadlines, DatedFromTasks}, // version 2
}

// declareVersion changes today's stages into those of the version whose differences p has.
func declareVersion(p *procedure.Procedure) {
	purchases.DeclareVersion(p)
	p.EditStage(purchases.LedgerByHand, Performance, func(s *procedure.Stage) {
		s.Editing, s.EndsWhenReady = procedure.Editing{}, false
		s.Options = slices.DeleteFunc(s.Options, func(o procedure.Option) bool { return o.Answer == Booked })
	})
}

// differencesOf returns how the version of a form differs from today's steps. Form is a type of another package, so it
// cannot have the method Has.
func differencesOf(f Form) procedure.Differences { return versions.Of(f.Version) }

// Has reports whether the case's version differs from today's steps by d.
func (f Facts) Has(d procedure.Difference) bool { return versions.Of(f.Version).Has(d) }
