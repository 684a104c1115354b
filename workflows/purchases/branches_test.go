package purchases

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/small"
	wt "gongzhi/workflows/workflowtest"
)

// purchaseBranches returns the paths that leave the plain purchase at its invitation or its contract.
func purchaseBranches(set wt.ScriptSet) []wt.Script {
	office, plain := wt.Street("XW-01"), set.Get("purchase")

	// The contract has an advance, and an agreement leaves nothing of its second part.
	advance := plain.Branch("purchase-advance", "2027-12-02", procedure.Completed,
		wt.Says("2027-12-14 10:00", "archive", procedure.Submit, office))
	advance = advance.WithFacts("2026-11-20", map[string]any{"advance": true, "cancelled": []int{2}})

	// Nobody at the finance department receives the contract.
	unfiled := plain.Branch("purchase-unfiled", "2026-11-25", procedure.Terminated,
		wt.Terminates("2026-11-25 10:00"))
	unfiled.Vacant = purchaseOffice.Unit

	// The invitation raises the budget, so the funding and the reviews are asked again.
	lapsed := plain.Branch("purchase-lapsed", "2026-09-25", procedure.Terminated,
		wt.Says("2026-09-28 09:00", "funding", procedure.Accept, purchaseOffice),
		wt.Says("2026-09-28 10:00", "counsel", procedure.Agree, streetCounsel),
		wt.Says("2026-09-28 11:00", "review", procedure.Agree, purchaseReview),
		wt.Says("2026-09-29 10:00", "start", procedure.Publish, office),
		wt.Terminates("2026-09-30 10:00"))
	lapsed = lapsed.WithFacts("2026-09-24", map[string]any{"lapse": purchase.Lapse{Reviews: true, Funding: true}})
	return []wt.Script{advance, unfiled, lapsed}
}

// smallContractBranches returns the ways in which the contract of a small purchase is paid.
func smallContractBranches(set wt.ScriptSet) []wt.Script {
	office, cashier := wt.Street("XW-01"), wt.Person("钱出", "XW-01", procedure.StreetCashier)

	// It is accepted, the acceptance is reversed and entered again, and the cashier pays.
	contract := set.Get("small-purchase-contract")
	books := func(moment, stage string, payBy any) wt.Scene {
		return amends(moment, stage, small.Booked, "重阳节活动",
			wt.SetFacts(contract.Filing.Facts, map[string]any{"pay_by": payBy}))
	}
	paid := contract.Branch(
		"small-purchase-due",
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
	closed := contract.Branch("small-purchase-paid", "2026-11-02", procedure.Completed,
		wt.Says("2026-11-02 10:00", small.Performance.Name, procedure.Paid, office))

	// The head reviews a departure from the approved terms before the first payment is due.
	reviewed := paid.WithFacts("2026-11-02 10:00", map[string]any{"pay_step": "review"}).
		WithFacts("2026-11-02 11:00", map[string]any{"pay_step": nil})
	reviewed.Name = "small-purchase-reviewed"
	return []wt.Script{paid, closed, reviewed}
}
