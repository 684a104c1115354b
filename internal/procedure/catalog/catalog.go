// Package catalog lists all built-in procedures, which are the types of case that users can file. A new one must be
// added both here and in the catalog.go of its package below workflows. A conformance test compares the two.
package catalog

import (
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/admissions/revision"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/byelection"
	"gongzhi/internal/elections/departure"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/elections/programme"
	"gongzhi/internal/elections/recall"
	"gongzhi/internal/elections/ruling"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/grant/project"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/remedy"
	"gongzhi/internal/purchases/small"
	"gongzhi/internal/slicex"
)

// The names of the features. A feature is a family of procedures with its own tables, routes and pages.
const (
	Polls     = "polls"
	Elections = "elections"
	Purchases = "purchases"
)

// Reads is the stored data that procedures can read: that of the core, and what each feature adds.
type Reads interface {
	polls.Reads
	elections.Reads
	purchases.Reads
}

// entry is a procedure with its intake, the functions that validate its form and start a case from it.
type entry struct {
	procedure func() procedure.Procedure
	intake    hook.Intake
	feature   string // the module that its cases need; empty: none
}

// entries lists every built-in procedure in the order of the catalogue. r may be nil if no intake is called.
func entries(r Reads) []entry {
	return []entry{
		{procedure: admission.Procedure, intake: admission.Intake(r), feature: ""},
		{procedure: refusal.Procedure, intake: refusal.Intake(r), feature: ""},
		{procedure: revision.Procedure, intake: revision.Intake(r), feature: ""},
		{procedure: consent.Procedure, intake: consent.Intake(r), feature: Polls},
		{procedure: convention.Procedure, intake: convention.Intake(r), feature: ""},
		{procedure: programme.Procedure, intake: programme.Intake(r), feature: Elections},
		{procedure: party.Procedure, intake: party.Intake(r), feature: ""},
		{procedure: election.Procedure, intake: election.Intake(r), feature: Elections},
		{procedure: recall.Procedure, intake: recall.Intake(r), feature: Elections},
		{procedure: departure.Procedure, intake: departure.Intake(r), feature: Elections},
		{procedure: byelection.Procedure, intake: byelection.Intake(r), feature: Elections},
		{procedure: ruling.Complaints, intake: ruling.ComplaintIntake(r), feature: Elections},
		{procedure: ruling.Annulments, intake: ruling.AnnulmentIntake(r), feature: Elections},
		{procedure: ruling.Postponements, intake: ruling.PostponementIntake(r), feature: Elections},
		{procedure: small.Procedure, intake: small.Intake(r), feature: Purchases},
		{procedure: purchase.Procedure, intake: purchase.Intake(r), feature: Purchases},
		{procedure: remedy.Inquiries, intake: remedy.InquiryIntake(r), feature: Purchases},
		{procedure: remedy.Challenges, intake: remedy.ChallengeIntake(r), feature: Purchases},
		{procedure: remedy.Complaints, intake: remedy.ComplaintIntake(r), feature: Purchases},
		{procedure: grant.Procedure, intake: grant.Intake(r), feature: Purchases},
		{procedure: project.Procedure, intake: project.Intake(r), feature: Purchases},
	}
}

// PollHooks returns the hooks that the polls module calls, by kind.
func PollHooks(r Reads) map[procedure.Kind]polls.Hooks {
	return map[procedure.Kind]polls.Hooks{consent.Kind: consent.Hooks(r)}
}

// ElectionHooks returns the hooks that the elections module calls, by kind.
func ElectionHooks(r Reads) map[procedure.Kind]elections.Hooks {
	return map[procedure.Kind]elections.Hooks{
		party.Kind:             party.Hooks(r), // it runs without the feature, which only prints its documents
		programme.Kind:         programme.Hooks(r),
		election.Kind:          election.Hooks(r),
		recall.Kind:            recall.Hooks(r),
		departure.Kind:         departure.Hooks(r),
		byelection.Kind:        byelection.Hooks(r),
		elections.Postponement: ruling.PostponementHooks(r),
	}
}

// PurchaseHooks returns the hooks that the purchases module calls, by kind.
func PurchaseHooks(r Reads) map[procedure.Kind]purchases.Hooks {
	return map[procedure.Kind]purchases.Hooks{
		small.Kind:         small.Hooks(r),
		purchase.Kind:      purchase.Hooks(r),
		purchase.Inquiry:   remedy.Hooks(r),
		purchase.Challenge: remedy.Hooks(r),
		purchase.Complaint: remedy.Hooks(r),
		grant.Kind:         grant.Hooks(r),
		grant.Project:      project.Hooks(r),
	}
}

// All returns the procedures in the order of the catalogue.
func All() []procedure.Procedure {
	return slicex.Map(entries(nil), func(e entry) procedure.Procedure { return e.procedure() })
}

// Intakes returns the intake of each procedure, by kind. If r is nil, only intake functions that read no
// data may be called.
func Intakes(r Reads) map[procedure.Kind]hook.Intake {
	return slicex.Index(entries(r), func(e entry) (procedure.Kind, hook.Intake) {
		return e.procedure().Kind, e.intake
	})
}

// Find finds a procedure by its kind.
func Find(kind procedure.Kind) (procedure.Procedure, bool) {
	return slicex.Find(All(), func(p procedure.Procedure) bool { return p.Kind == kind })
}

// Features returns, by kind, the feature without which a procedure cannot run. Procedures that need none are left out.
func Features() map[procedure.Kind]string {
	all := map[procedure.Kind]string{}
	for _, e := range entries(nil) {
		if e.feature != "" {
			all[e.procedure().Kind] = e.feature
		}
	}
	return all
}

// Topic returns the kinds of procedure that the overview groups under a feature: those that need it; for
// Elections also party.Kind.
func Topic(feature string) (kinds []procedure.Kind) {
	for _, e := range entries(nil) {
		if kind := e.procedure().Kind; e.feature == feature || (feature == Elections && kind == party.Kind) {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

// AdmissionTopic returns the kinds of procedure that the overview groups under the admission of community work
// (社区工作准入), which needs no feature.
func AdmissionTopic() []procedure.Kind {
	return []procedure.Kind{admission.Kind}
}
