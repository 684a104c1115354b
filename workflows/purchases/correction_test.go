package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/small"
	wt "gongzhi/workflows/workflowtest"
)

// sectionScripts go back in the Repeatable sections of purchases and grants.
func sectionScripts(set wt.ScriptSet) (all []wt.Script) {
	office := wt.Street("XW-01")

	// The finance department has decided on a wrong value. The later reviews stand.
	s := set.Get("purchase")
	start := wt.Slip{
		By:        office,
		Before:    s.Filing.Facts,
		Right:     map[string]any{"from": "2026-12-02"},
		Rework:    wt.AskingAgain("funding"),
		Confirmer: streetHead,
	}
	all = append(all, s.Branch(s.Name+"-back-to-funding", "2026-09-01", procedure.Terminated,
		start.Corrected("2026-09-01 10:00"),
		start.Confirmed("2026-09-02 10:00", procedure.Agree),
		wt.Says("2026-09-03 10:00", "funding", procedure.Accept, purchaseOffice),
		wt.Passes("2026-09-24 01:00"),
		wt.Says("2026-09-24 10:00", "start", procedure.Publish, office),
		wt.Terminates("2026-09-25 10:00")))

	// A price was mistyped, and another supplier is first once the result is published.
	ranking := wt.Slip{
		By:        office,
		Before:    s.Filing.Facts,
		Right:     map[string]any{"order": []string{"乙", "丙", "甲"}, "first": "乙"},
		Rework:    wt.AskingAgain("decide", "result"),
		Confirmer: streetHead,
	}
	all = append(all, s.Branch(s.Name+"-back-to-award", "2026-10-26", procedure.Terminated,
		ranking.Corrected("2026-10-26 10:00"),
		ranking.Confirmed("2026-10-26 11:00", procedure.Agree),
		wt.Says("2026-10-27 10:00", "decide", procedure.Agree, streetHead),
		wt.Says("2026-10-28 10:00", "result", procedure.Publish, office),
		wt.Terminates("2026-10-29 10:00")))

	s = set.Get("small-purchase")
	day := wt.Slip{
		By:     office,
		Before: s.Filing.Facts,
		Right:  map[string]any{"last_day": "2026-09-09"},
		Rework: wt.AskingAgain("approval"),
	}
	all = append(all, s.Branch(s.Name+"-back", "2026-09-08", procedure.Completed,
		day.Corrected("2026-09-08 09:00"),
		wt.Says("2026-09-08 10:00", "approval", procedure.Agree, streetHead),
		s.Scenes[1], s.Scenes[2]))

	s = set.Get("grant-project-cut")
	instalment := wt.Slip{
		By:     office,
		Before: s.Filing.Facts,
		Right:  map[string]any{"second": 16_000_00},
		Rework: wt.AskingAgain("second"),
	}
	all = append(all, s.Branch("grant-project-back", "2027-04-15", procedure.Terminated,
		instalment.Corrected("2027-04-15 10:00"),
		wt.Says("2027-04-16 10:00", "second", procedure.Paid, office),
		wt.Terminates("2027-04-19 10:00")))

	return append(all, set.Get("grant-declined").AskedAgain("grant-back", 4))
}

// pendingScripts have corrections that are refused, withdrawn and reconsidered, and one that still waits when the case
// ends.
func pendingScripts(set wt.ScriptSet) []wt.Script {
	office, s := wt.Street("XW-01"), set.Get("purchase")
	light := wt.Slip{
		By:        office,
		Before:    s.Filing.Facts,
		Right:     map[string]any{"from": "2026-12-02"},
		Confirmer: streetCounsel,
		Review:    "counsel",
	}

	holding := light
	holding.Rework = wt.AskingAgain("funding")
	review := wt.Says("2026-08-17 11:00", "review", procedure.Agree, purchaseReview)

	return []wt.Script{
		s.Branch("purchase-correction-pending", "2026-08-14 11:00", procedure.Terminated,
			holding.Corrected("2026-08-17 10:00"),
			wt.Refused("correction.holds", review),
			wt.Refused("correction.pending", light.Corrected("2026-08-17 12:00")),
			wt.Passes("2026-09-01 01:00"),
			wt.Terminates("2026-09-01 10:00")),
		s.Branch("purchase-correction-dropped", "2026-08-14 11:00", procedure.Terminated,
			holding.Corrected("2026-08-14 14:00"),
			wt.Says("2026-08-14 15:00", procedure.ConfirmationStage, procedure.Object, streetCounsel),
			light.Corrected("2026-08-14 16:00"),
			wt.Does("2026-08-14 17:00", "", procedure.Command{Action: procedure.ActDropCorrection, Actor: office}),
			review,
			wt.Terminates("2026-08-18 10:00")),
		s.Branch("purchase-correction-reconsidered", "2026-08-14 11:00", procedure.Terminated,
			light.Corrected("2026-08-14 14:00"),
			light.Confirmed("2026-08-14 15:00", procedure.Reconsider),
			wt.Says("2026-08-17 10:00", "counsel", procedure.Agree, streetCounsel),
			review,
			wt.Terminates("2026-08-18 10:00")),
	}
}

// timeScripts have corrections that meet deadlines: a confirmation that is due with the task that it holds, a proposal
// that is withdrawn after its proposer's own deadline, a late payment whose day is corrected, a corrected day of
// signing, and answers that are typed late.
func timeScripts(set wt.ScriptSet) []wt.Script {
	office, s := wt.Street("XW-01"), set.Get("small-purchase")
	holding := wt.Slip{
		By:        office,
		Before:    s.Filing.Facts,
		Right:     map[string]any{"title": "更正以后"},
		Rework:    wt.AskingAgain("approval"),
		Confirmer: streetHead,
	}

	accepted := wt.Slip{By: office, Before: s.Filing.Facts, Right: map[string]any{"accepted_on": "2026-09-02"}}
	delivered := s.Scenes[1]
	delivered.At = "2026-11-20 14:00"
	bought := set.Get("purchase")

	redated := wt.Slip{By: purchaseOffice, Before: bought.Filing.Facts}.Corrected("2026-08-25 10:00").WithCommands(
		func(cmd *procedure.Command) {
			day := procedure.CorrectedDay{Was: wt.Date("2026-08-13"), Is: wt.Date("2026-08-24"), SameText: true}
			cmd.Correction.Opinions = []procedure.CorrectedOpinion{{Stage: "funding", Title: "预算和实施计划", Day: &day}}
		},
	)

	signedOn := wt.Slip{
		By:     wt.Street("XW-01"),
		Before: bought.Filing.Facts,
		Right:  map[string]any{"signed_on": "2026-11-19"},
	}

	toConfirm := func(c wt.Scene) wt.Scene {
		return c.WithCommands(func(cmd *procedure.Command) { cmd.Confirmer = new(wt.AsConfirmer(streetHead)) })
	}

	return []wt.Script{
		bought.Branch("purchase-earlier-day", "2026-08-13", procedure.Terminated,
			wt.Says("2026-08-25 09:00", "funding", procedure.Accept, purchaseOffice).HappenedOn("2026-08-13"),
			toConfirm(wt.Says("2026-08-25 10:00", "counsel", procedure.Agree, streetCounsel).HappenedOn("2026-08-13")),
			wt.Says("2026-08-25 11:00", procedure.ConfirmationStage, procedure.Object, streetHead),
			toConfirm(wt.Says("2026-08-25 14:00", "counsel", procedure.Agree, streetCounsel).HappenedOn("2026-08-14")),
			wt.Says("2026-08-25 15:00", procedure.ConfirmationStage, procedure.Agree, streetHead),
			wt.Says("2026-08-26 10:00", "review", procedure.Agree, purchaseReview),
			wt.Terminates("2026-08-27 10:00")),
		bought.Branch("purchase-redated", "2026-11-23", procedure.Terminated,
			signedOn.Corrected("2026-11-23 10:00"),
			wt.Terminates("2026-11-23 11:00")),
		s.Branch("small-purchase-held", "2026-09-08", procedure.Terminated,
			holding.Corrected("2026-09-08 09:00"),
			wt.Passes("2026-10-20 01:00"),
			wt.Does("2026-10-20 10:00", "", procedure.Command{Action: procedure.ActDropCorrection, Actor: office}),
			holding.Corrected("2026-10-20 11:00"),
			wt.Terminates("2026-10-20 14:00")),
		s.Branch("small-purchase-stays-late", s.Scenes[2].At, procedure.Terminated,
			wt.Passes("2026-11-20 01:00"),
			accepted.Corrected("2026-11-20 10:00"),
			wt.Says("2026-11-20 11:00", "payment", small.Redo, office),
			delivered,
			wt.Terminates("2026-11-20 15:00")),
		bought.Branch("purchase-day-corrected", "2026-08-13", procedure.Terminated,
			wt.Says("2026-08-25 09:00", "funding", procedure.Accept, purchaseOffice).HappenedOn("2026-08-13"),
			redated,
			wt.Terminates("2026-08-25 11:00")),
	}
}

// The rules of correction name only the award as the stage to ask again. The later answers were about another supplier.
func TestPurchase_ACorrectedWinnerNeedsANewResultNotice(t *testing.T) {
	t.Parallel()
	s := family.Script("purchase")
	ranking := wt.Slip{
		By:     wt.Street("XW-01"),
		Before: s.Filing.Facts,
		Right:  map[string]any{"order": []string{"乙", "丙", "甲"}, "first": "乙"},
		Rework: wt.AskingAgain("decide"),
	}
	c := family.Perform(t, s.Branch("another-winner", "2026-10-26", procedure.Terminated,
		ranking.Corrected("2026-10-26 10:00"),
		wt.Says("2026-10-27 10:00", "decide", procedure.Agree, streetHead),
		wt.Terminates("2026-10-28 10:00")))
	require.Len(t, c.EnteredAt("result"), 2)
}
