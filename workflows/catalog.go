// Package workflows holds the workflows of the built-in procedures. Each has a file that reads like its regulation, and
// is written with the verbs of package caserun. The files beside it have its longer parts, what follows from its
// corrections, and the paths of earlier releases.
package workflows

import (
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/convention"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/byelection"
	"gongzhi/procedure/election/departure"
	"gongzhi/procedure/election/electing"
	"gongzhi/procedure/election/programme"
	"gongzhi/procedure/election/recall"
	"gongzhi/procedure/party"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/grant"
	"gongzhi/procedure/purchase/small"
	"gongzhi/procedure/refusal"
	"gongzhi/procedure/revision"
	"gongzhi/workflows/caserun"
)

// Catalog maps each procedure to its workflow. The kind is the workflow's type name in Temporal.
func Catalog() map[procedure.Kind]caserun.Func {
	return map[procedure.Kind]caserun.Func{
		admission.Kind:        Admission,
		refusal.Kind:          Refusal,
		revision.Kind:         Revision,
		consent.Kind:          Consent,
		convention.Kind:       Convention,
		election.Kind:         Election,
		party.Kind:            Party,
		programme.Kind:        ElectionProgramme,
		recall.Kind:           Recall,
		departure.Kind:        Departure,
		byelection.Kind:       ByElection,
		electing.Complaint:    ElectionComplaint,
		electing.Annulment:    ElectionAnnulment,
		electing.Postponement: ElectionPostponement,
		purchase.Kind:         Purchase,
		purchase.Inquiry:      PurchaseInquiry,
		purchase.Challenge:    PurchaseChallenge,
		purchase.Complaint:    PurchaseComplaint,
		small.Kind:            SmallPurchase,
		grant.Kind:            Grant,
		grant.Project:         GrantProject,
	}
}
