package consent

import (
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/consent/polling"
)

// A case keeps the version of the steps under which it was filed. This file lists how the earlier versions of a vote
// differ from the current one. The differences of its poll are in package polling.

// The ways in which version 1 differs from version 2.
const (
	// EveryRollRestarts means that each new version of the roll starts its display again.
	EveryRollRestarts procedure.Difference = "every roll restarts"
)

// The ways in which version 2 differs from today's steps.
const (
	// EveryAdviceIsAwaited means that a Party secretary is asked about a proposal that she has filed herself, and that
	// the vote waits for the opinion of the residents' committee.
	EveryAdviceIsAwaited procedure.Difference = "every advice is awaited"
	// EmptySettlementIsLate means that the task for the objections to the result can earn a red card although nobody
	// has objected.
	EmptySettlementIsLate procedure.Difference = "an empty settlement is late"
	// CoolOffIsReckoned means that the workflow of a vote that has not passed computes the end of a cooling-off period.
	CoolOffIsReckoned procedure.Difference = "the cooling-off period is reckoned"
)

var versions = procedure.Versions{
	slices.Concat(polling.Versions[0], procedure.Differences{EveryRollRestarts}),
	slices.Concat(polling.Versions[1], procedure.Differences{
		EveryAdviceIsAwaited, EmptySettlementIsLate, CoolOffIsReckoned,
	}),
}

// Has reports whether the form's version of the steps has a difference.
func (f Form) Has(d procedure.Difference) bool { return versions.Of(f.Version).Has(d) }

// Has reports whether the case's version of the steps has a difference.
func (f Facts) Has(d procedure.Difference) bool { return versions.Of(f.Version).Has(d) }

// declareVersion changes today's declaration into that of the version with p's differences.
func declareVersion(p *procedure.Procedure) {
	declareEarlierAnnouncement(p)
	declareEarlierDecisions(p)
}
