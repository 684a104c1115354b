package purchases

import (
	"slices"
	"time"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/grant"
	"gongzhi/procedure/purchase/small"
	wt "gongzhi/workflows/workflowtest"
)

// Scripts in version 2 of the steps. Most are scripts of version 1 without the tasks that version 2 does not have.

// version2Scripts derives the scripts of version 2 from the main paths.
func version2Scripts(first []wt.Script) (all []wt.Script) {
	for _, s := range first {
		if s.Filing.StepsVersion() > 1 {
			continue
		}
		switch s.Filing.Kind {
		case small.Kind, grant.Kind, grant.Project:
			all = append(all, wt.AskingForVersion2(s))
		case purchase.Kind:
			all = append(all, purchaseInVersion2(s))
		}
	}
	set := wt.NewScriptSet(slices.Concat(first, all))
	return slices.Concat(all, purchaseBranchesOfVersion2(set))
}

// purchaseInVersion2 has one review follow the counsel, and a termination published at once. The deposit of a supplier
// who does not sign is kept. Nobody publishes the intention, files the contract or evaluates the service.
func purchaseInVersion2(s wt.Script) wt.Script {
	var scenes []wt.Scene
	isReviewed := false
	for _, c := range s.WithoutStages(
		"intent", "general", "focused", "contract_filing", "termination_notice", "performance",
	).Scenes {
		switch {
		case c.Stage == "counsel" && isReviewed:
		case c.Stage == "counsel":
			isReviewed = true
			scenes = append(scenes, reviewsPurchase(c.At[:len(time.DateOnly)])...)
		case c.Stage == "signed" && c.Answer == purchase.Declined:
			scenes = append(scenes, c,
				wt.Says(c.Shifted(30*time.Minute), "bond_declined", procedure.Keep, wt.Street("XW-01")))
		case c.Stage == "termination" && c.Answer != procedure.Abandon:
			scenes = append(scenes, c.WithCommands(func(cmd *procedure.Command) { cmd.Answer = procedure.Publish }))
		default:
			scenes = append(scenes, c)
		}
	}

	s.Scenes = scenes
	return wt.AskingForVersion2(s)
}

// reviewsPurchase returns the scenes in which the counsel and the review group of version 2 agree on a day.
func reviewsPurchase(day string) []wt.Scene {
	return []wt.Scene{
		wt.Says(day+" 10:00", "counsel", procedure.Agree, streetCounsel),
		wt.Says(day+" 11:00", "review", procedure.Agree, purchaseReview),
	}
}

// purchaseBranchesOfVersion2 returns the paths of purchases that no script of version 1 leads to.
func purchaseBranchesOfVersion2(set wt.ScriptSet) []wt.Script {
	office, cashier := wt.Street("XW-01"), wt.Person("钱出", "XW-01", procedure.StreetCashier)
	plain := set.Get("purchase-v2")

	// The contract has an advance, and an agreement leaves nothing of its second part.
	advance := plain.Branch("purchase-v2-advance", "2027-12-02", procedure.Completed,
		wt.Says("2027-12-14 10:00", "archive", procedure.Submit, office))
	advance = advance.WithFacts("2026-11-20", map[string]any{"advance": true, "cancelled": []int{2}})

	// Nobody at the finance department receives the contract.
	unfiled := plain.Branch("purchase-v2-unfiled", "2026-11-25", procedure.Terminated,
		wt.Terminates("2026-11-25 10:00"))
	unfiled.Vacant = purchaseOffice.Unit

	// The invitation raises the budget, so the funding and the reviews are asked again.
	lapsed := plain.Branch(
		"purchase-v2-lapsed",
		"2026-09-25",
		procedure.Terminated,
		slices.Concat(
			[]wt.Scene{wt.Says("2026-09-28 09:00", "funding", procedure.Accept, purchaseOffice)},
			reviewsPurchase("2026-09-28"),
			[]wt.Scene{
				wt.Says("2026-09-29 10:00", "start", procedure.Publish, office),
				wt.Terminates("2026-09-30 10:00"),
			},
		)...,
	)
	lapsed = lapsed.WithFacts("2026-09-24", map[string]any{"lapse": purchase.Lapse{Reviews: true, Funding: true}})

	// A small purchase with a contract is accepted, the acceptance is reversed and entered again, and the cashier pays.
	contract := set.Get("small-purchase-v2-contract")
	books := func(moment, stage string, payBy any) wt.Scene {
		return amends(moment, stage, small.Booked, "重阳节活动",
			wt.SetFacts(contract.Filing.Facts, map[string]any{"pay_by": payBy}))
	}
	paid := contract.Branch(
		"small-purchase-v2-due",
		"2026-11-02",
		procedure.Completed,
		books("2026-11-02 10:00", small.Performance.Name, "2026-12-02"),
		books("2026-11-02 11:00", small.Performance.Name, nil),
		books("2026-11-02 14:00", small.Performance.Name, "2026-11-30"),
		wt.Passes("2026-12-01 10:00"),
		wt.Scene{
			At: "2026-12-01 11:00",
			Acts: func(c *wt.Harness) []procedure.Command {
				tasks := c.OpenedAt(small.Performance.Name, "")
				return []procedure.Command{{
					Action: procedure.ActAnswer,
					Task:   tasks[len(tasks)-1].Task,
					Actor:  cashier,
					Answer: procedure.Paid,
				}}
			},
		},
	)
	// The clerk closes one whose entries have not answered its task.
	closed := contract.Branch("small-purchase-v2-paid", "2026-11-02", procedure.Completed,
		wt.Says("2026-11-02 10:00", small.Performance.Name, procedure.Paid, office))
	return []wt.Script{advance, unfiled, lapsed, paid, closed}
}
