package project

import (
	"encoding/json"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/grant"
)

// A case keeps the version of the steps under which it was filed. This file adapts a funded project to the earlier
// versions, which grant.Versions lists.

// declareVersion changes today's stages into those of the version whose differences p has.
func declareVersion(p *procedure.Procedure) {
	purchases.DeclareVersion(p)
	for _, stage := range []procedure.Stage{First, Second, Acceptance, Rest} {
		p.EditStage(purchases.EarlyEntriesByHand, stage, func(s *procedure.Stage) { s.EndsWhenReady = false })
	}
	p.EditStage(purchases.EarlyEntriesByHand, Refund, func(s *procedure.Stage) { s.EndsOnlyIfPrompted = true })
}

// Has reports whether the case's version differs from today's steps by d.
func (f Form) Has(d procedure.Difference) bool { return grant.Versions.Of(f.Version).Has(d) }

// Has reports whether the case's version differs from today's steps by d.
func (f Facts) Has(d procedure.Difference) bool { return grant.Versions.Of(f.Version).Has(d) }

// quotesOpinions reports whether the public notice of the result prints the communities' comments. A project of
// version 1 that an earlier release filed may have asked for them without saying that they would be published. The
// code that writes a notice does not get the tasks, so it cannot find that out from them.
func (s State) quotesOpinions() bool {
	var filed Facts
	_ = json.Unmarshal(s.Pinned.Facts, &filed) // facts that cannot be read quote nothing
	return filed.Quoted || !filed.Has(grant.UnquotedOpinions)
}
