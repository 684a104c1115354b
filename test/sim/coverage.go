package sim

import (
	"cmp"
	"maps"
	"slices"

	"gongzhi/internal/procedure"
)

// Coverage counts how often each stage ("admission/decision") and each answer ("admission/decision/agree") was reached.
type Coverage map[string]int

// What is counted beside stages and answers: the actions that belong to no procedure.
const (
	refusedUnitChange   = "unit/refused"
	customPostHeld      = "post/custom"
	secondPostHeld      = "post/second"
	postChanged         = "post/changed"
	leaderWrites        = "post/read-only"
	filingSigned        = "preparation/filing"
	answerSigned        = "preparation/answer"
	preparationReturned = "preparation/returned"
	overlapped          = "commands/overlap"
	urgedMany           = "urge/many"
)

var commonActions = []string{
	"unit/rename", "unit/move", "unit/merge", refusedUnitChange, customPostHeld, secondPostHeld, postChanged,
	leaderWrites, filingSigned, answerSigned, preparationReturned, urgedMany, overlapped, aloneOfficers, AloneCount,
	AloneResult, AloneSupplier, CorrectionAtOnce, correctionConfirmed, correctionRefused, correctionWithdrawn,
	correctionForbidden, earlierDayTaken, slipMade, slipCorrected, schemeByAnswer, schemeByCorrection, schemeOfDeadline,
	schemerInBuiltInPost, schemerInCustomPost, schemerAsDeputy,
}

// What is counted of purchases beside their stages and answers.
const (
	LotSigned         = "purchase/signed/lot"
	RenewalSigned     = "purchase/signed/renewal"
	ConsortiumBid     = "purchase/consortium/bid"
	ConsortiumWon     = "purchase/consortium/won"
	FinalPriceOnline  = "purchase/final_prices/online"
	PlacementRecorded = "purchase/placement/recorded"
	PlacementRefused  = "purchase/placement/refused"
	PaperFilled       = "paper/filled"
	PaperAwaited      = "paper/awaited"
)

// PurchaseActions are what a run of the purchase model is expected to reach.
var PurchaseActions = []string{
	LotSigned, RenewalSigned, ConsortiumBid, ConsortiumWon, FinalPriceOnline, PlacementRecorded, PlacementRefused,
	PaperFilled, PaperAwaited,
}

// Reach counts one occurrence of an action.
func (cov Coverage) Reach(action string) { cov[action]++ }

// expect lists the stages and answers of a procedure as not reached.
func (cov Coverage) expect(name string, stages []procedure.Stage) {
	for _, s := range stages {
		cov[name+"/"+s.Name] += 0
		for _, o := range s.Options {
			cov[name+"/"+s.Name+"/"+string(o.Answer)] += 0
		}
	}
}

// note counts the events of a case that are new.
func (cov Coverage) note(c *Case) {
	name := cmp.Or(c.Driver.Coverage, string(c.Case.Kind))
	if name == NoCoverage {
		return
	}

	if c.checked == 0 {
		cov.expect(name, c.Procedure.Stages)
	}

	for _, e := range c.Events[c.checked:] {
		if e.Type != procedure.StageEntered && e.Type != procedure.TaskAnswered {
			continue
		}
		var p struct{ Stage, Answer string }
		c.Decode(e.Data, &p)
		key := name + "/" + p.Stage
		if p.Answer != "" {
			key += "/" + p.Answer
		}
		if _, declared := cov[key]; declared { // an added signer has answers of his own
			cov[key]++
		}
	}
}

// Missed are the stages and answers that were never reached.
func (cov Coverage) Missed() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(cov)), func(key string) bool { return cov[key] > 0 })
}
