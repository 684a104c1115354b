package workflows

import (
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/small"
)

// purchaseSectionScripts go back in the Repeatable sections of purchases and grants, in both versions of the steps.
func purchaseSectionScripts(set scriptSet) (all []script) {
	office := street("XW-01")
	for _, version := range []string{"", "-v2"} {
		// The finance department has decided on a wrong value. The later reviews stand.
		s := set.get("purchase" + version)
		start := slip{by: office, before: s.filing.Facts, right: map[string]any{"from": "2026-12-02"},
			rework: askingAgain("funding"), confirmer: streetHead}
		all = append(all, s.branch(s.name+"-back-to-funding", "2026-09-01", procedure.Terminated,
			start.corrected("2026-09-01 10:00"),
			start.confirmed("2026-09-02 10:00", procedure.Agree),
			says("2026-09-03 10:00", "funding", procedure.Accept, purchaseOffice),
			passes("2026-09-24 01:00"),
			says("2026-09-24 10:00", "start", procedure.Publish, office),
			terminates("2026-09-25 10:00")))

		// A price was mistyped, and another supplier is first once the result is published.
		ranking := slip{by: office, before: s.filing.Facts, right: map[string]any{"order": []string{"乙", "丙", "甲"}, "first": "乙"},
			rework: askingAgain("decide", "result"), confirmer: streetHead}
		all = append(all, s.branch(s.name+"-back-to-award", "2026-10-26", procedure.Terminated,
			ranking.corrected("2026-10-26 10:00"),
			ranking.confirmed("2026-10-26 11:00", procedure.Agree),
			says("2026-10-27 10:00", "decide", procedure.Agree, streetHead),
			says("2026-10-28 10:00", "result", procedure.Publish, office),
			terminates("2026-10-29 10:00")))

		s = set.get("small-purchase" + version)
		day := slip{by: office, before: s.filing.Facts, right: map[string]any{"last_day": "2026-09-09"}, rework: askingAgain("approval")}
		all = append(all, s.branch(s.name+"-back", "2026-09-08", procedure.Completed,
			day.corrected("2026-09-08 09:00"),
			says("2026-09-08 10:00", "approval", procedure.Agree, streetHead),
			s.scenes[1], s.scenes[2]))

		s = set.get("grant-project" + version + "-cut")
		instalment := slip{by: office, before: s.filing.Facts, right: map[string]any{"second": 16_000_00}, rework: askingAgain("second")}
		all = append(all, s.branch("grant-project"+version+"-back", "2027-04-15", procedure.Terminated,
			instalment.corrected("2027-04-15 10:00"),
			says("2027-04-16 10:00", "second", procedure.Paid, office),
			terminates("2027-04-19 10:00")))

		all = append(all, set.get("grant"+version+"-declined").askedAgain("grant"+version+"-back", 4))
	}
	return all
}

// pendingScripts have corrections that are refused, withdrawn and reconsidered, and one that still waits when the case
// ends.
func pendingScripts(set scriptSet) []script {
	office, s := street("XW-01"), set.get("purchase-v2")
	light := slip{by: office, before: s.filing.Facts, right: map[string]any{"from": "2026-12-02"}, confirmer: streetCounsel, review: "counsel"}
	holding := light
	holding.rework = askingAgain("funding")
	review := says("2026-08-17 11:00", "review", procedure.Agree, purchaseReview)
	return []script{
		s.branch("purchase-v2-correction-pending", "2026-08-14 11:00", procedure.Terminated,
			holding.corrected("2026-08-17 10:00"),
			refused("correction.holds", review),
			refused("correction.pending", light.corrected("2026-08-17 12:00")),
			passes("2026-09-01 01:00"),
			terminates("2026-09-01 10:00")),
		s.branch("purchase-v2-correction-dropped", "2026-08-14 11:00", procedure.Terminated,
			holding.corrected("2026-08-14 14:00"),
			says("2026-08-14 15:00", procedure.ConfirmationStage, procedure.Object, streetCounsel),
			light.corrected("2026-08-14 16:00"),
			does("2026-08-14 17:00", "", procedure.Command{Action: procedure.ActDropCorrection, Actor: office}),
			review,
			terminates("2026-08-18 10:00")),
		s.branch("purchase-v2-correction-reconsidered", "2026-08-14 11:00", procedure.Terminated,
			light.corrected("2026-08-14 14:00"),
			light.confirmed("2026-08-14 15:00", procedure.Reconsider),
			says("2026-08-17 10:00", "counsel", procedure.Agree, streetCounsel),
			review,
			terminates("2026-08-18 10:00")),
	}
}

// timeScripts have corrections that meet deadlines: a confirmation that is due with the task that it holds, a proposal
// that is withdrawn after its proposer's own deadline, a late payment whose day is corrected, a corrected day of signing, and
// answers that are typed late.
func timeScripts(set scriptSet) []script {
	office, s := street("XW-01"), set.get("small-purchase-v2")
	holding := slip{by: office, before: s.filing.Facts, right: map[string]any{"title": "更正以后"}, rework: askingAgain("approval"),
		confirmer: streetHead}
	accepted := slip{by: office, before: s.filing.Facts, right: map[string]any{"accepted_on": "2026-09-02"}}
	delivered := s.scenes[1]
	delivered.at = "2026-11-20 14:00"
	bought := set.get("purchase-v2")
	redated := slip{by: purchaseOffice, before: bought.filing.Facts}.corrected("2026-08-25 10:00").withCommands(func(cmd *procedure.Command) {
		day := procedure.CorrectedDay{Was: date("2026-08-13"), Is: date("2026-08-24"), SameText: true}
		cmd.Correction.Opinions = []procedure.CorrectedOpinion{{Stage: "funding", Title: "预算和实施计划", Day: &day}}
	})
	signedOn := slip{by: street("XW-01"), before: bought.filing.Facts, right: map[string]any{"signed_on": "2026-11-19"}}
	toConfirm := func(c scene) scene {
		return c.withCommands(func(cmd *procedure.Command) { cmd.Confirmer = new(asConfirmer(streetHead)) })
	}
	return []script{
		set.get("purchase-v2").branch("purchase-v2-earlier-day", "2026-08-13", procedure.Terminated,
			says("2026-08-25 09:00", "funding", procedure.Accept, purchaseOffice).happenedOn("2026-08-13"),
			toConfirm(says("2026-08-25 10:00", "counsel", procedure.Agree, streetCounsel).happenedOn("2026-08-13")),
			says("2026-08-25 11:00", procedure.ConfirmationStage, procedure.Object, streetHead),
			toConfirm(says("2026-08-25 14:00", "counsel", procedure.Agree, streetCounsel).happenedOn("2026-08-14")),
			says("2026-08-25 15:00", procedure.ConfirmationStage, procedure.Agree, streetHead),
			says("2026-08-26 10:00", "review", procedure.Agree, purchaseReview),
			terminates("2026-08-27 10:00")),
		bought.branch("purchase-v2-redated", "2026-11-23", procedure.Terminated,
			signedOn.corrected("2026-11-23 10:00"),
			terminates("2026-11-23 11:00")),
		s.branch("small-purchase-v2-held", "2026-09-08", procedure.Terminated,
			holding.corrected("2026-09-08 09:00"),
			passes("2026-10-20 01:00"),
			does("2026-10-20 10:00", "", procedure.Command{Action: procedure.ActDropCorrection, Actor: office}),
			holding.corrected("2026-10-20 11:00"),
			terminates("2026-10-20 14:00")),
		s.branch("small-purchase-v2-stays-late", s.scenes[2].at, procedure.Terminated,
			passes("2026-11-20 01:00"),
			accepted.corrected("2026-11-20 10:00"),
			says("2026-11-20 11:00", "payment", small.Redo, office),
			delivered,
			terminates("2026-11-20 15:00")),
		bought.branch("purchase-v2-day-corrected", "2026-08-13", procedure.Terminated,
			says("2026-08-25 09:00", "funding", procedure.Accept, purchaseOffice).happenedOn("2026-08-13"),
			redated,
			terminates("2026-08-25 11:00")),
	}
}
