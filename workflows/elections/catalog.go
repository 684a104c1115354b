// Package elections has the workflows that elect a community's residents' committee and its Party organisation
// (两委换届), rule on those elections, and change the residents' committee between two elections.
package elections

import (
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/byelection"
	"gongzhi/internal/elections/departure"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/elections/programme"
	"gongzhi/internal/elections/recall"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// Catalog maps each procedure of this family to its workflow.
func Catalog() map[procedure.Kind]caserun.Func {
	return map[procedure.Kind]caserun.Func{
		election.Kind:          Election,
		party.Kind:             Party,
		programme.Kind:         ElectionProgramme,
		recall.Kind:            Recall,
		departure.Kind:         Departure,
		byelection.Kind:        ByElection,
		elections.Complaint:    ElectionComplaint,
		elections.Annulment:    ElectionAnnulment,
		elections.Postponement: ElectionPostponement,
	}
}
