package workflows

import (
	"slices"
	"time"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/grant"
	"gongzhi/procedure/purchase/small"
)

// Scripts in version 2 of the steps. Most are scripts of version 1 without the tasks that version 2 does not have.

// purchaseVersion2Scripts derives the scripts of version 2 from the main paths.
func purchaseVersion2Scripts(first []script) (all []script) {
	for _, s := range first {
		if s.filing.StepsVersion() > 1 {
			continue
		}
		switch s.filing.Kind {
		case small.Kind, grant.Kind, grant.Project:
			all = append(all, askingForVersion2(s))
		case purchase.Kind:
			all = append(all, purchaseInVersion2(s))
		}
	}
	set := newScriptSet(slices.Concat(first, all))
	return slices.Concat(all, purchaseBranchesOfVersion2(set))
}

// purchaseInVersion2 has one review follow the counsel, and a termination published at once. The deposit of a supplier
// who does not sign is kept. Nobody publishes the intention, files the contract or evaluates the service.
func purchaseInVersion2(s script) script {
	var scenes []scene
	isReviewed := false
	for _, c := range s.withoutStages("intent", "general", "focused", "contract_filing", "termination_notice", "performance").scenes {
		switch {
		case c.stage == "counsel" && isReviewed:
		case c.stage == "counsel":
			isReviewed = true
			scenes = append(scenes, reviewsPurchase(c.at[:len(time.DateOnly)])...)
		case c.stage == "signed" && c.answer == purchase.Declined:
			scenes = append(scenes, c, says(c.shifted(30*time.Minute), "bond_declined", procedure.Keep, street("XW-01")))
		case c.stage == "termination" && c.answer != procedure.Abandon:
			scenes = append(scenes, c.withCommands(func(cmd *procedure.Command) { cmd.Answer = procedure.Publish }))
		default:
			scenes = append(scenes, c)
		}
	}
	s.scenes = scenes
	return askingForVersion2(s)
}

// reviewsPurchase returns the scenes in which the counsel and the review group of version 2 agree on a day.
func reviewsPurchase(day string) []scene {
	return []scene{
		says(day+" 10:00", "counsel", procedure.Agree, streetCounsel),
		says(day+" 11:00", "review", procedure.Agree, purchaseReview),
	}
}

// purchaseBranchesOfVersion2 returns the paths of purchases that no script of version 1 leads to.
func purchaseBranchesOfVersion2(set scriptSet) []script {
	office, cashier := street("XW-01"), person("钱出", "XW-01", procedure.StreetCashier)
	plain := set.get("purchase-v2")

	// The contract has an advance, and an agreement leaves nothing of its second part.
	advance := plain.branch("purchase-v2-advance", "2027-12-02", procedure.Completed, says("2027-12-14 10:00", "archive", procedure.Submit, office))
	advance = advance.withFacts("2026-11-20", map[string]any{"advance": true, "cancelled": []int{2}})

	// Nobody at the finance department receives the contract.
	unfiled := plain.branch("purchase-v2-unfiled", "2026-11-25", procedure.Terminated, terminates("2026-11-25 10:00"))
	unfiled.vacant = purchaseOffice.Unit

	// The invitation raises the budget, so the funding and the reviews are asked again.
	lapsed := plain.branch("purchase-v2-lapsed", "2026-09-25", procedure.Terminated, slices.Concat(
		[]scene{says("2026-09-28 09:00", "funding", procedure.Accept, purchaseOffice)},
		reviewsPurchase("2026-09-28"),
		[]scene{says("2026-09-29 10:00", "start", procedure.Publish, office), terminates("2026-09-30 10:00")})...)
	lapsed = lapsed.withFacts("2026-09-24", map[string]any{"lapse": purchase.Lapse{Reviews: true, Funding: true}})

	// A small purchase with a contract is accepted, the acceptance is reversed and entered again, and the cashier pays.
	contract := set.get("small-purchase-v2-contract")
	books := func(moment, stage string, payBy any) scene {
		return amends(moment, stage, small.Booked, "重阳节活动", setFacts(contract.filing.Facts, map[string]any{"pay_by": payBy}))
	}
	paid := contract.branch("small-purchase-v2-due", "2026-11-02", procedure.Completed,
		books("2026-11-02 10:00", small.Performance.Name, "2026-12-02"),
		books("2026-11-02 11:00", small.Performance.Name, nil),
		books("2026-11-02 14:00", small.Performance.Name, "2026-11-30"),
		passes("2026-12-01 10:00"),
		scene{at: "2026-12-01 11:00", acts: func(c *harness) []procedure.Command {
			tasks := c.openedAt(small.Performance.Name, "")
			return []procedure.Command{{Action: procedure.ActAnswer, Task: tasks[len(tasks)-1].Task, Actor: cashier, Answer: procedure.Paid}}
		}})
	// The clerk closes one whose entries have not answered its task.
	closed := contract.branch("small-purchase-v2-paid", "2026-11-02", procedure.Completed,
		says("2026-11-02 10:00", small.Performance.Name, procedure.Paid, office))
	return []script{advance, unfiled, lapsed, paid, closed}
}
