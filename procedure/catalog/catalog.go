// Package catalog lists every procedure there is. Whoever adds one adds it here and in workflows/catalog.go; a conformance
// test compares the two.
package catalog

import (
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/consent/polling"
	"gongzhi/procedure/convention"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/byelection"
	"gongzhi/procedure/election/departure"
	"gongzhi/procedure/election/electing"
	"gongzhi/procedure/election/programme"
	"gongzhi/procedure/election/recall"
	"gongzhi/procedure/election/ruling"
	"gongzhi/procedure/party"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/grant"
	"gongzhi/procedure/purchase/grant/project"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/procedure/purchase/remedy"
	"gongzhi/procedure/purchase/small"
	"gongzhi/procedure/refusal"
	"gongzhi/procedure/revision"
)

// The names of the features (internal/features).
const (
	Polls     = "polls"
	Elections = "elections"
	Purchases = "purchases"
)

// Reads is the read access of all procedures: that of the core, and what each feature adds.
type Reads interface {
	polling.Reads
	electing.Reads
	purchasing.Reads
}

// entry is a procedure with the validator of its applications.
type entry struct {
	procedure func() procedure.Procedure
	intake    func(Reads) procedure.Intake
	feature   string // the module that its cases need; empty: none

	// Only those of its feature are set.
	pollHooks     func(polling.Reads) polling.Hooks
	electionHooks func(electing.Reads) electing.Hooks
	purchaseHooks func(purchasing.Reads) purchasing.Hooks
}

// coreEntry registers a procedure that needs no feature.
func coreEntry(p func() procedure.Procedure, intake func(procedure.Reads) procedure.Intake) entry {
	return entry{procedure: p, intake: func(r Reads) procedure.Intake { return intake(r) }}
}

// pollEntry registers a procedure of the polls feature.
func pollEntry(p func() procedure.Procedure, intake func(polling.Reads) procedure.Intake,
	hooks func(polling.Reads) polling.Hooks) entry {
	return entry{procedure: p, intake: func(r Reads) procedure.Intake { return intake(r) }, feature: Polls, pollHooks: hooks}
}

// electionEntry registers a procedure of the elections feature. hooks may be nil.
func electionEntry(p func() procedure.Procedure, intake func(electing.Reads) procedure.Intake,
	hooks func(electing.Reads) electing.Hooks) entry {
	return entry{procedure: p, intake: func(r Reads) procedure.Intake { return intake(r) }, feature: Elections, electionHooks: hooks}
}

// partyEntry registers Party elections. They run without the elections feature, which only prints their papers.
func partyEntry() entry {
	e := coreEntry(party.Procedure, party.Intake)
	e.electionHooks = party.Hooks
	return e
}

// purchaseEntry registers a procedure of the purchases feature.
func purchaseEntry(p func() procedure.Procedure, intake func(purchasing.Reads) procedure.Intake,
	hooks func(purchasing.Reads) purchasing.Hooks) entry {
	return entry{procedure: p, intake: func(r Reads) procedure.Intake { return intake(r) }, feature: Purchases, purchaseHooks: hooks}
}

// entries are in the order of the catalogue.
var entries = []entry{
	coreEntry(admission.Procedure, admission.Intake),
	coreEntry(refusal.Procedure, refusal.Intake),
	coreEntry(revision.Procedure, revision.Intake),
	pollEntry(consent.Procedure, consent.Intake, consent.Hooks),
	coreEntry(convention.Procedure, convention.Intake),
	electionEntry(programme.Procedure, programme.Intake, nil),
	partyEntry(),
	electionEntry(election.Procedure, election.Intake, election.Hooks),
	electionEntry(recall.Procedure, recall.Intake, recall.Hooks),
	electionEntry(departure.Procedure, departure.Intake, departure.Hooks),
	electionEntry(byelection.Procedure, byelection.Intake, byelection.Hooks),
	electionEntry(ruling.Complaints, ruling.ComplaintIntake, nil),
	electionEntry(ruling.Annulments, ruling.AnnulmentIntake, nil),
	electionEntry(ruling.Postponements, ruling.PostponementIntake, ruling.PostponementHooks),
	purchaseEntry(small.Procedure, small.Intake, small.Hooks),
	purchaseEntry(purchase.Procedure, purchase.Intake, purchase.Hooks),
	purchaseEntry(remedy.Inquiries, remedy.InquiryIntake, remedy.Hooks),
	purchaseEntry(remedy.Challenges, remedy.ChallengeIntake, remedy.Hooks),
	purchaseEntry(remedy.Complaints, remedy.ComplaintIntake, remedy.Hooks),
	purchaseEntry(grant.Procedure, grant.Intake, grant.Hooks),
	purchaseEntry(project.Procedure, project.Intake, project.Hooks),
}

// All returns the procedures in the order of the catalogue.
func All() []procedure.Procedure {
	all := make([]procedure.Procedure, len(entries))
	for i, e := range entries {
		all[i] = e.procedure()
	}
	return all
}

// Intakes returns the validators of applications, by kind. Without reads they can only produce the texts of their own
// cases.
func Intakes(r Reads) map[procedure.Kind]procedure.Intake {
	all := map[procedure.Kind]procedure.Intake{}
	for _, e := range entries {
		all[e.procedure().Kind] = e.intake(r)
	}
	return all
}

// PollHooks returns the hooks of the procedures of the polls feature, by kind.
func PollHooks(r Reads) map[procedure.Kind]polling.Hooks {
	all := map[procedure.Kind]polling.Hooks{}
	for _, e := range entries {
		if e.pollHooks != nil {
			all[e.procedure().Kind] = e.pollHooks(r)
		}
	}
	return all
}

// ElectionHooks returns the hooks that the elections feature calls, by kind.
func ElectionHooks(r Reads) map[procedure.Kind]electing.Hooks {
	all := map[procedure.Kind]electing.Hooks{}
	for _, e := range entries {
		if e.electionHooks != nil {
			all[e.procedure().Kind] = e.electionHooks(r)
		}
	}
	return all
}

// PurchaseHooks returns the hooks of the procedures of the purchases feature, by kind.
func PurchaseHooks(r Reads) map[procedure.Kind]purchasing.Hooks {
	all := map[procedure.Kind]purchasing.Hooks{}
	for _, e := range entries {
		if e.purchaseHooks != nil {
			all[e.procedure().Kind] = e.purchaseHooks(r)
		}
	}
	return all
}

// Find finds a procedure by its kind.
func Find(kind procedure.Kind) (procedure.Procedure, bool) {
	for _, p := range All() {
		if p.Kind == kind {
			return p, true
		}
	}
	return procedure.Procedure{}, false
}

// Features returns, by kind, the feature without which a procedure cannot run. Procedures that need none are left out.
func Features() map[procedure.Kind]string {
	all := map[procedure.Kind]string{}
	for _, e := range entries {
		if e.feature != "" {
			all[e.procedure().Kind] = e.feature
		}
	}
	return all
}

// Topic returns the kinds that the overview shows under a feature: those that need it, and Party elections among the elections.
func Topic(feature string) (kinds []procedure.Kind) {
	for _, e := range entries {
		if kind := e.procedure().Kind; e.feature == feature || feature == Elections && kind == party.Kind {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}
